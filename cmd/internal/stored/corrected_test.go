package stored_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// differences are what a test found to differ from the old commit, by run. When the test ends they are held
// against corrected.txt.
type differences struct {
	numbers map[string][]string
	details map[string][]string
}

// newDifferences is for a test that alone looks at the runs of its concern.
func newDifferences(t *testing.T, concerns func(run string) bool) *differences {
	d := &differences{map[string][]string{}, map[string][]string{}}
	lines := correctedLines(t)
	t.Cleanup(func() {
		for _, l := range lines {
			if concerns(l.run) && !l.excuse(d) {
				t.Errorf("%scorrected.txt: nothing differs like this any more, remove the line:\n%s", old, l.text)
			}
		}
		for _, run := range slices.Sorted(maps.Keys(d.numbers)) {
			if numbers := d.numbers[run]; len(numbers) > 0 {
				t.Errorf("%s: %s\nIf this corrects a wrong result, say why in %scorrected.txt:\n%s %s: REASON",
					run, strings.Join(d.details[run], ", "), old, run, strings.Join(numbers, ","))
			}
		}
	})
	return d
}

// add notes a difference.
func (d *differences) add(run, number string, was, is any) {
	d.numbers[run] = append(d.numbers[run], number)
	d.details[run] = append(d.details[run], fmt.Sprintf("%s was %v, is %v", number, was, is))
}

// correction is a line of corrected.txt.
type correction struct {
	run, text string
	numbers   []string
}

func correctedLines(t *testing.T) (out []correction) {
	for line := range strings.Lines(string(read(t, "corrected.txt"))) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		what, reason, ok := strings.Cut(line, ": ")
		run, numbers, both := strings.Cut(what, " ")
		require.True(t, ok && both && reason != "", "corrected.txt: want SCENARIO/SYSTEM NUMBER,NUMBER: reason, not %q", line)
		out = append(out, correction{run, line, strings.Split(numbers, ",")})
	}
	return out
}

// excuse takes away the differences that the line is about; false if there is none.
func (c correction) excuse(d *differences) (used bool) {
	every, isEvery := strings.CutSuffix(c.run, "*")
	for run, numbers := range d.numbers {
		if run != c.run && (!isEvery || !strings.HasPrefix(run, every)) {
			continue
		}
		left := slices.DeleteFunc(slices.Clone(numbers), func(n string) bool { return slices.Contains(c.numbers, n) || c.numbers[0] == "*" })
		used = used || len(left) < len(numbers)
		d.numbers[run] = left
	}
	return used
}
