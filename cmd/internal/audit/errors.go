package audit

import (
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// AddError notes a deployment that could not be audited because of a bug of mqsim.
func (r *Report) AddError(name string, at importer.Place, err error) {
	item := auditrecord.Item{Name: i18n.Raw(name), Text: firstLine(i18n.ErrorText(err)), At: placeOf(at)}
	result.MakePlain(&item)
	r.Errors = append(r.Errors, item)
}

// firstLine leaves out the stack that follows the message of a panic.
//
//mqsim:typography it only shortens a message
func firstLine(t result.Text) result.Text {
	t.En, _, _ = strings.Cut(t.En, "\n")
	t.Zh, _, _ = strings.Cut(t.Zh, "\n")
	return t
}

// errorSections lists the deployments that could not be audited, if there are any.
func (r *Report) errorSections(t translator) []section {
	return t.list("No verdict on these deployments, because mqsim failed", r.Errors)
}
