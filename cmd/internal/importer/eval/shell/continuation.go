package shell

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var blankAfterBackslash = lazyregexp.New(`(?m)\\[ \t]+$`)

// continued returns a script without the blanks that keep a backslash from continuing a command, and notes the first.
// Comments, quoted text and here-documents stay as they are.
func (sh *Shell) continued(text string) string {
	if !blankAfterBackslash.MatchString(text) {
		return text
	}
	file, err := syntax.NewParser().Parse(strings.NewReader(text), "")
	if err != nil {
		return text // the evaluation reports it
	}
	lines, noted := strings.Split(text, "\n"), false
	syntax.Walk(file, func(n syntax.Node) bool {
		c, ok := n.(*syntax.CallExpr)
		if !ok || len(c.Args) == 0 {
			return true
		}
		last := c.Args[len(c.Args)-1]
		if i := int(last.Pos().Line()) - 1; i >= 0 && strings.TrimSpace(last.Lit()) == `\` && blankAfterBackslash.MatchString(lines[i]) {
			lines[i] = strings.TrimRight(lines[i], " \t")
			if !noted {
				sh.At, noted = sh.placeOf(last), true
				sh.NotRead("", "a blank follows the backslash, so the command ends here and probably fails; such lines are read as if they were continued")
			}
		}
		return true
	})
	return strings.Join(lines, "\n")
}
