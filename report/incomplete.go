package report

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// incomplete says that the command was interrupted; "" if it was not. Single runs that were cut off say so themselves.
func incomplete(f *result.File, lang string) string {
	if f.Incomplete == nil {
		return ""
	}
	return i18n.Sprintf(lang, "INTERRUPTED: the report is incomplete. %d of %d runs finished.",
		f.Incomplete.Runs, f.Incomplete.Of)
}
