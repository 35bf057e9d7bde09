package models

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// Fidelity is Cluster.Fidelity in both languages.
func Fidelity(c Cluster) []i18n.Text {
	var out []i18n.Text
	for _, note := range c.Fidelity() {
		out = append(out, i18n.T(i18n.Msg(note)))
	}
	return out
}

// Notes returns fidelity notes in the form that Cluster.Fidelity has.
func Notes(notes ...i18n.Msg) []string {
	out := make([]string, len(notes))
	for i, note := range notes {
		out[i] = string(note)
	}
	return out
}

// Succeeded is the answer to an operation that was carried out.
func Succeeded(d sim.Detail) OpAnswer { return Answered(true, d) }

// Refused is the answer to an operation that was refused or failed.
func Refused(d sim.Detail) OpAnswer { return Answered(false, d) }

// Answered is the answer to an operation.
func Answered(ok bool, d sim.Detail) OpAnswer { return OpAnswer{OK: ok, Text: d.String(), detail: &d} }

// Detail returns the text of the answer in both its forms.
func (a OpAnswer) Detail() sim.Detail {
	if a.detail == nil {
		return sim.Verbatim(a.Text)
	}
	return *a.detail
}

// Message returns the text of the answer as users read it.
func (a OpAnswer) Message() i18n.Text { return a.Detail().Text() }

// With returns the problem with a message.
func (p Problem) With(t i18n.Text) Problem {
	p.Text = t
	return p
}

// Detail returns the path and the text of the problem, for the answer to an operation.
func (p Problem) Detail() sim.Detail {
	return sim.Detailf("%s: %s", p.Path, problemText{p})
}

// problemText formats as English with fmt, and in either language with i18n.
type problemText struct{ p Problem }

func (t problemText) String() string  { return t.p.Text.En }
func (t problemText) Text() i18n.Text { return t.p.Text }
