package compare

import (
	"fmt"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// FindChangedLine returns the first changed line of a file from some line on, or else the last one before it. The importer knows only
// where the resource begins that has a limit or a number of partitions, and a removed setting has no line at all.
func (ch *Change) FindChangedLine(file string, line int) int {
	earlier, _ := ch.tree.Locate(file)
	was, _ := ch.base.reading.Open(earlier) // every line of a new file has changed
	is, _ := ch.now.reading.Open(file)

	found, at := line, 0
	for text := range strings.Lines(string(diff.Diff("", was, "", is))) {
		switch {
		case strings.HasPrefix(text, "@@"):
			_, _ = fmt.Sscanf(text[strings.IndexByte(text, '+'):], "+%d", &at)
		case at == 0: // the head
		case text[0] == ' ':
			at++
		case text[0] == '+' || text[0] == '-':
			if at >= line {
				return at
			}
			found = at
			if text[0] == '+' {
				at++
			}
		}
	}
	return found
}
