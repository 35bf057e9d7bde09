package audit

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

func TestErrorsAreNamedInEveryFormat(t *testing.T) {
	for _, r := range []*Report{sample(), cleanSample(), reportOf()} {
		r.AddError("prod\x1b[1m<b>", importer.Place{File: "prod/kafka.yaml"}, errors.New("index out of range\ngoroutine 1"))
		for _, format := range Formats {
			for _, lang := range []string{"en", "zh"} {
				page := rendered(t, r, format, lang)
				require.Regexp(t, `(?s)prod.*index out of range`, page, format)
				require.NotContains(t, page, "goroutine", format)
				require.NotContains(t, page, "\x1b", format)
			}
		}
		require.Contains(t, rendered(t, r, "html", "en"), "&lt;b&gt;</code>")
		require.Contains(t, rendered(t, r, "junit", "en"), `errors="1"`)
		require.False(t, r.sarif("en").Runs[0].Invocations[0].ExecutionSuccessful)
		require.Contains(t, r.Failures(&Gate{}, "en")[0], "index out of range")
	}
}
