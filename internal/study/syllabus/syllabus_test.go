package syllabus

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

func TestChaptersNameLibraryScenariosOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, chapter := range chapters {
		for name := range strings.FieldsSeq(chapter.scenarios) {
			_, _, ok := scenarios.Find(name)
			require.True(t, ok, "%s is not in the library", name)
			require.False(t, seen[name], "%s is named twice", name)
			seen[name] = true
		}
	}
}

func TestArrange(t *testing.T) {
	require.Equal(t, []Subject{
		{chapters[0].title, []string{"comparison.freeze", "comparison.crash"}},
		{chapters[1].title, []string{"more-consumers", "acks-ladder"}},
		{"Message loss", []string{"bit-rot"}},
		{"More scenarios", []string{"new"}},
		{"Publicly reported failures of real brokers", []string{"hw-truncation"}},
	}, Arrange([]string{"acks-ladder", "bit-rot", "comparison.freeze", "comparison.crash", "hw-truncation", "more-consumers", "new"}))
}
