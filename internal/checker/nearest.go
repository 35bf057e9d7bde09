package checker

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// didYouMean ends an error about a mistyped word with the nearest known one; it is empty if none is near.
func didYouMean(word string, words []string) i18n.Text {
	if w := models.Nearest(word, words); w != "" {
		return i18n.Textf(" (did you mean %s?)", w)
	}
	return i18n.Text{}
}
