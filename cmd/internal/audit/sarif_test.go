package audit

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

// GitHub shows one alert for each rule, file and primaryLocationLineHash. Without that key, it hashes the line.
func TestSARIFResultsOnOneLineStaySeparate(t *testing.T) {
	fingerprints := func(line int) (out []string) {
		r, at := cleanSample(), auditrecord.Place{File: "compose.yaml", Line: line, Column: 1}
		r.Clusters[0].Reading.Unread = []auditrecord.Item{
			{Name: name("a"), Text: name("not found"), At: at},
			{Name: name("b"), Text: name("not found"), At: at},
			{Name: name("b"), Text: name("not valid"), At: auditrecord.Place{File: "compose.yaml", Line: line, Column: 9}},
			{Name: name("alone"), Text: name("not found"), At: auditrecord.Place{File: "compose.yaml", Line: line + 1, Column: 1}},
		}
		twin := *r.Clusters[0] // the clusters of a directory all list what was left out of it
		twin.Name = "twin"
		r.Clusters = append(r.Clusters, &twin)
		for _, res := range r.sarif("en").Runs[0].Results {
			require.Equal(t, "rabbitmq/unread", res.RuleID)
			out = append(out, res.Fingerprints[githubFingerprint])
		}
		return out
	}
	got := fingerprints(3)
	require.Len(t, got, 4)
	require.Len(t, map[string]bool{got[0]: true, got[1]: true, got[2]: true, "": true}, 4)
	require.Empty(t, got[3], "the action's own fingerprint causes no warning")
	require.Equal(t, got, fingerprints(30), "an alert survives when its line moves")
}
