package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/scenarios"
)

// Each concept's command is one that the program takes, for a scenario that teaches the concept's question; those that look at
// files are run.
func TestConceptsAreShown(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range study.Concepts() {
		words := strings.Fields(c.Run)
		if words[0] == "run" {
			e, _, ok := scenarios.Find(words[1])
			require.True(t, ok, c.Run)
			s, problems := e.Load()
			require.Empty(t, problems)
			require.Contains(t, s.Teaches, c.Question, c.Run)
		}
		if !strings.Contains(c.Run, "&&") {
			continue
		}
		var out, errs strings.Builder
		for command := range strings.SplitSeq(c.Run, " && ") {
			out.Reset()
			command = strings.TrimPrefix(command, "mqsim ")
			if strings.HasPrefix(command, "run ") {
				command += " --advice=off" // the disks are the same
			}
			require.Equal(t, codeOK, run(realEngine{}, strings.Fields(command), streams{out: &out, err: &errs, env: func(string) string { return "" }}), "%s\n%s", command, errs.String())
		}
		switch {
		case strings.Contains(c.Run, "/zookeeper/"):
			require.Regexp(t, `create /controller \(ephemeral\) \{.*"brokerid":4`, out.String())
			require.Regexp(t, `/partitions/0/state \{.*"isr":\[2,3\]`, out.String())
		case c.Question == "K20": // the answer names these figures
			require.Contains(t, out.String(), "00000000000000000000.index 239 entries")
			require.Contains(t, out.String(), "958 records")
			answer := study.Lookup("K20").Answer("")
			require.Contains(t, answer.En, "958 messages has an index of 239 entries")
		}
	}
}
