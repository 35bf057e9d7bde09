package helmtemplate

import (
	"slices"
	"strings"
)

// maxAligned limits the product of the numbers of lines that sourceLines compares.
const maxAligned = 1 << 21

// sourceLines returns, for each rendered line, the number of the template's line that most likely produced it. It aligns
// the lines in their order, so that as much as possible of the text before the first action of each matches.
func sourceLines(rendered, source string) []int {
	var starts []string
	for line := range strings.Lines(source) {
		start, _, _ := strings.Cut(line, "{{")
		starts = append(starts, strings.TrimSpace(start))
	}
	lines := strings.Split(rendered, "\n")
	if len(starts) == 0 || len(lines)*len(starts) > maxAligned {
		return slices.Repeat([]int{1}, len(lines))
	}
	best := [][]int32{make([]int32, len(starts))} // best[i][j] is the score of i lines with the template up to its line j
	for i, line := range lines {
		line, row := strings.TrimSpace(line), slices.Clone(best[i])
		for j, start := range starts {
			if strings.HasPrefix(line, start) {
				row[j] += int32(min(len(start), 100))
			}
			row[j] = max(row[j], row[max(j-1, 0)])
		}
		best = append(best, row)
	}
	out, j := make([]int, len(lines)), len(starts)-1
	for i := range slices.Backward(lines) {
		j = slices.Index(best[i+1], best[i+1][j])
		out[i] = j + 1
	}
	return out
}
