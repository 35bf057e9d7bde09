package result

import "github.com/mqsim/mqsim/internal/base/i18n"

// Text is a sentence in English (field En) and, if it has a translation, in Chinese (field Zh). Its method In picks
// a language. In JSON it is {"en": ..., "zh": ...}, or a plain string without the Chinese, as in the scenario language.
type Text = i18n.Text

// The formats store some texts under two keys, such as note and note_zh. Each key is a field, because encoding/json cannot
// spread one field over two keys, and marshalers on these types would decode and encode every result a second time.
// Only this package touches the Chinese halves: all other code reads and writes a Text through the methods below.

// InvalidTexts returns Invalid in both languages.
func (r *Result) InvalidTexts() []Text { return joinLanguages(r.Invalid, r.InvalidZH) }

// SetInvalid sets Invalid in both languages.
func (r *Result) SetInvalid(reasons ...Text) { r.Invalid, r.InvalidZH = splitLanguages(reasons) }

// FidelityTexts returns Fidelity in both languages.
func (r *Result) FidelityTexts() []Text { return joinLanguages(r.Fidelity, r.FidelityZH) }

// SetFidelity sets Fidelity in both languages.
func (r *Result) SetFidelity(notes ...Text) { r.Fidelity, r.FidelityZH = splitLanguages(notes) }

// StuckText returns Stuck in both languages.
func (r *Result) StuckText() Text { return Text{En: r.Stuck, Zh: r.StuckZH} }

// SetStuck sets Stuck in both languages.
func (r *Result) SetStuck(t Text) { r.Stuck, r.StuckZH = t.En, t.Zh }

// WhyText returns Why in both languages.
func (b *Biography) WhyText() Text { return Text{En: b.Why, Zh: b.WhyZH} }

// SetWhy sets Why in both languages.
func (b *Biography) SetWhy(t Text) { b.Why, b.WhyZH = t.En, t.Zh }

// WhyText returns Why in both languages.
func (p Promise) WhyText() Text { return Text{En: p.Why, Zh: p.WhyZH} }

// WithWhy returns the promise with Why set in both languages.
func (p Promise) WithWhy(t Text) Promise {
	p.Why, p.WhyZH = t.En, t.Zh
	return p
}

// NoteText returns Note in both languages.
func (f Fault) NoteText() Text { return Text{En: f.Note, Zh: f.NoteZH} }

// WithNote returns the fault with Note set in both languages.
func (f Fault) WithNote(t Text) Fault {
	f.Note, f.NoteZH = t.En, t.Zh
	return f
}

// AnswerText returns Answer in both languages.
func (o Operation) AnswerText() Text { return Text{En: o.Answer, Zh: o.AnswerZH} }

// WithAnswer returns the operation with Answer set in both languages.
func (o Operation) WithAnswer(t Text) Operation {
	o.Answer, o.AnswerZH = t.En, t.Zh
	return o
}

// ActualText returns Actual in both languages.
func (e Expectation) ActualText() Text { return Text{En: e.Actual, Zh: e.ActualZH} }

// WithActual returns the expectation with Actual set in both languages.
func (e Expectation) WithActual(t Text) Expectation {
	e.Actual, e.ActualZH = t.En, t.Zh
	return e
}

// Message returns Text in both languages.
func (e Event) Message() Text { return Text{En: e.Text, Zh: e.TextZH} }

// WithText returns the event with Text set in both languages.
func (e Event) WithText(t Text) Event {
	e.Text, e.TextZH = t.En, t.Zh
	return e
}

// DetailText returns Detail in both languages.
func (s Step) DetailText() Text { return Text{En: s.Detail, Zh: s.DetailZH} }

// WithDetail returns the step with Detail set in both languages.
func (s Step) WithDetail(t Text) Step {
	s.Detail, s.DetailZH = t.En, t.Zh
	return s
}

// ByText returns By in both languages.
func (c Copy) ByText() Text { return Text{En: c.By, Zh: c.ByZH} }

// WithBy returns the copy with By set in both languages.
func (c Copy) WithBy(t Text) Copy {
	c.By, c.ByZH = t.En, t.Zh
	return c
}

// joinLanguages pairs two lists entry by entry. The files of older releases have only the English.
func joinLanguages(en, zh []string) (texts []Text) {
	for i := range en {
		texts = append(texts, Text{En: en[i]})
		if i < len(zh) {
			texts[i].Zh = zh[i]
		}
	}
	return texts
}

func splitLanguages(texts []Text) (en, zh []string) {
	for _, t := range texts {
		en, zh = append(en, t.In("en")), append(zh, t.In("zh"))
	}
	return en, zh
}
