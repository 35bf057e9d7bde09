package scenarios

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// IsHidden is the credential.Rule of reports and recordings: some broker accepts the setting, and none knows its value to be harmless.
// No run depends on such a value. Credentials have a mark of their own.
func IsHidden(name, value string) bool {
	isSimulated := func(t *models.Table) bool { return len(t.SectionsOf(name)) > 0 } // the usual case, and quick to tell
	if slices.ContainsFunc(tables(), isSimulated) || credential.IsSetting(name, value) {
		return false
	}

	isAccepted := false
	for _, t := range tables() {
		if t.IsShowable(name, value) {
			return false
		}
		for s := range models.NumSections {
			isAccepted = isAccepted || t.Knows(s, name)
		}
	}
	return isAccepted
}

// HideArguments returns a copy of some arguments of --set as a report or a recording may have them.
func HideArguments(arguments []string) []string {
	return credential.Rule(IsHidden).HideArguments(arguments)
}

// WithoutHiddenValues is WithoutCredentials for a recording, which also lacks the values that reports hide.
func WithoutHiddenValues(data []byte) []byte {
	root, _ := new(Scenario).parse("", textfile.Decode(data)) // Load reports the problems
	if root != nil {
		doc := root.withoutOwnKeys("").document()
		if credential.Rule(IsHidden).HideYAML(doc) {
			return encodeDocument(doc)
		}
	}
	return WithoutCredentials(data)
}

// ReadResult is result.Read without the hidden values, which files from before 0.9.0 have.
func ReadResult(name string, data []byte) (*result.File, error) {
	f, err := result.Read(name, data)
	if err == nil {
		f.Redact(IsHidden)
	}
	return f, err
}
