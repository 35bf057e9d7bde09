package result

import "github.com/mqsim/mqsim/internal/base/i18n"

// Text is a sentence in English (field En) and, if it has a translation, in Chinese (field Zh). Its method In picks
// a language. In JSON it is {"en": ..., "zh": ...}, or a plain string without the Chinese, as in the scenario language.
type Text = i18n.Text
