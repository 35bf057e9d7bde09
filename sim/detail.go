package sim

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Detail is the text of a domain event in its two forms. String returns the traced form, which is part of the trace
// hash and must therefore never change. Text returns what users read, and is formatted only when it is called.
type Detail struct {
	traced string
	format i18n.Msg
	args   []any
}

// Verbatim returns a detail that needs no translation, such as a name or a broker's own error text.
func Verbatim(s string) Detail { return Detail{traced: s} }

// Detailf returns a detail whose English is also its traced form. To change that English, switch to [Rewordf].
// Arguments may be details themselves, and must not be modified afterwards.
func Detailf(format i18n.Msg, args ...any) Detail { return Rewordf(string(format), format, args...) }

// Rewordf returns a detail whose traced form differs from what users read. Both formats take the same arguments.
func Rewordf(traced string, format i18n.Msg, args ...any) Detail {
	return Detail{traced: fmt.Sprintf(traced, args...), format: format, args: args}
}

// ErrorDetail returns the message of an error as a detail.
func ErrorDetail(err error) Detail { return Detailf("%v", err) }

// JoinDetails lists details, separated by commas.
func JoinDetails(list []Detail) Detail {
	var all Detail
	for i, d := range list {
		if i > 0 {
			d = Detailf("%s, %s", all, d)
		}
		all = d
	}
	return all
}

// String returns the traced form.
func (d Detail) String() string { return d.traced }

// Text returns the detail as users read it.
func (d Detail) Text() i18n.Text {
	if d.format == "" {
		return i18n.Raw(d.traced)
	}
	return i18n.Textf(d.format, d.args...)
}
