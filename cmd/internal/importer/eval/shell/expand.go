package shell

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file expands words.

// config returns a new configuration for each expansion, because expansions nest.
func (sh *Shell) config() *expand.Config {
	env := &expansion{Shell: sh}
	return &expand.Config{Env: env,
		ProcSubst: func(c *syntax.ProcSubst) (string, error) {
			sub := sh.subshell()
			sub.out = &source.Document{}
			sub.statements(c.Stmts) // its output is not known, but what it reads and runs counts
			return source.Opaque, nil
		},
		CmdSubst: func(w io.Writer, c *syntax.CmdSubst) error {
			sub := sh.subshell()
			sub.out = &source.Document{}
			sh.last = sub.statements(c.Stmts)
			if s := cmp.Or(c.Stmts...); s != nil && s.Cmd == nil && len(s.Redirs) == 1 && s.Redirs[0].Op == syntax.RdrIn { // $(<FILE)
				sub.out = sub.system().ReadFile(sub.literal(s.Redirs[0].Word))
			}
			text := sub.out.Text()
			if len(text) > source.MaxLine {
				text = sh.tooLarge()
			}
			if sub.out.Base != "" || !env.takes(source.Length(text)) {
				text = source.Opaque
			}
			sh.tainted = sh.tainted || strings.Contains(text, source.Opaque)
			_, err := io.WriteString(w, text)
			return err
		}}
}

// expanded applies one of the library's expansions to a word. What is computed from an opaque value is opaque.
func (sh *Shell) expanded(how func(*expand.Config, *syntax.Word) (string, error), word *syntax.Word) string {
	if !sh.mayExpand(word) {
		return source.Opaque
	}
	sh.tainted = false
	text, err := how(sh.config(), word)
	if err != nil || !sh.budget.Spend(sh.At, source.Length(text)) || (sh.tainted && !strings.Contains(text, source.Opaque)) {
		return source.Opaque
	}
	return text
}

func (sh *Shell) literal(word *syntax.Word) string { return sh.expanded(expand.Literal, word) }

// fields expands words into arguments.
func (sh *Shell) fields(words []*syntax.Word) []Word {
	var out []Word
	var size int64
	for _, w := range words {
		if !sh.mayExpand(w) {
			return []Word{{source.Opaque, sh.At}}
		}
		sh.tainted = false
		at, first, known := sh.placeOf(w), len(out), true
		for text, err := range expand.FieldsSeq(sh.config(), w) {
			size += source.Length(text)
			if len(out) >= source.MaxSteps {
				sh.tooLarge()
			}
			known = err == nil && len(out) < source.MaxSteps && sh.budget.Allows(at, size) && sh.budget.Spend(at, source.Length(text))
			if !known {
				break
			}
			out = append(out, Word{Text: text, At: at})
		}
		if !known || (sh.tainted && !strings.Contains(Joined(out[first:]), source.Opaque)) {
			out = append(out[:first], Word{Text: source.Opaque, At: at})
		}
		if sh.listsKeys(w) { // the library returns them in the order of a map
			slices.SortFunc(out[first:], func(a, b Word) int { return strings.Compare(a.Text, b.Text) })
		}
	}
	return out
}

// listsKeys says that a word expands to the keys of an associative array.
func (sh *Shell) listsKeys(w *syntax.Word) (found bool) {
	syntax.Walk(w, func(n syntax.Node) bool {
		p, ok := n.(*syntax.ParamExp)
		found = found || (ok && p.Excl && p.Param != nil && sh.vars[p.Param.Value].Kind == expand.Associative)
		return !found
	})
	return found
}

var leadingTabs = lazyregexp.New(`(?m)^\t+`)

func (sh *Shell) hereDocument(r *syntax.Redirect) *source.Document {
	text := r.Hdoc.Lit()
	if delimiter := r.Word.Lit(); delimiter != "" && !strings.Contains(delimiter, `\`) {
		text = sh.expandedText(r.Hdoc)
	}
	if r.Op == syntax.DashHdoc {
		text = leadingTabs.ReplaceAllString(text, "")
	}
	return source.DocumentOf(text, sh.source.Place(int(r.Hdoc.Pos().Line()), 1))
}

// expandedText expands a text part by part, so that an opaque value hides nothing else.
func (sh *Shell) expandedText(text *syntax.Word) string {
	var b strings.Builder
	for _, part := range text.Parts {
		if !sh.budget.Allows(sh.At, int64(b.Len())) {
			return source.Opaque
		}
		b.WriteString(sh.expanded(expand.Document, &syntax.Word{Parts: []syntax.WordPart{part}}))
	}
	return b.String()
}
