package gate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

func TestARepairIsJudgedAsANewCluster(t *testing.T) {
	halt, split := suffer("freezes", auditrecord.AllKinds, auditrecord.Writes, result.Never), suffer("freezes", auditrecord.AllKinds, "stuck", 0)
	servers := func(n int) func(*auditedCluster) {
		return func(c *auditedCluster) { c.Hosts, c.Record.WithObjections = make([]auditrecord.Host, n), true }
	}
	failsAt := func(file string) func(*auditedCluster) {
		return func(c *auditedCluster) {
			c.Reading.Unread = []auditrecord.Item{{Name: i18n.Raw("kafka.yaml"), At: auditrecord.Place{File: file, Line: 1}}}
		}
	}
	reads := func(c *auditedCluster) { c.Reading.Files = []string{"kafka.yaml"} }

	editsAnother := func(c *auditedCluster) { c.Source.BesideRepair = "compose.yml" }
	losesMessages := func(c *auditedCluster) {
		c.Findings = append(c.Findings, auditrecord.Finding{ID: "topic-copies", Severity: auditrecord.Critical})
	}

	for name, c := range map[string]struct {
		base, now     edits
		verdict, line string
	}{
		"a single server becomes a cluster": {edits{servers(1), halt}, edits{servers(3), halt, split}, "ok", "not fully recover; the baseline was a single server"},
		"a cluster grows":                   {edits{servers(2), halt}, edits{servers(3), halt, split}, "regression", "not fully recover"},
		"a broken file is read":             {edits{failsAt("kafka.yaml")}, edits{reads, find("no-volume", false)}, "ok", "now has 1 finding"},
		"it has a critical finding":         {edits{failsAt("kafka.yaml")}, edits{reads, losesMessages}, "regression", "repaired cluster has a critical"},
		"another file has changed too":      {edits{failsAt("kafka.yaml")}, edits{reads, editsAnother, find("no-volume", false)}, "regression", "no-volume"},
		"a missing file is added":           {edits{failsAt("compose.yml")}, edits{reads, find("no-volume", false)}, "regression", "no-volume"},
	} {
		comparison := CompareAudits(auditWith(c.base), auditWith(c.now))
		var b strings.Builder
		require.NoError(t, comparison.Write(&b, "table", "en", false))
		require.Equal(t, c.verdict, comparison.Verdict, "%s\n%s", name, &b)
		require.Contains(t, strings.Join(strings.Fields(b.String()), " "), c.line, name)
	}
}

// The defaults that stood in for a broken file gave rates that the cluster never had.
func TestARepairHasNoFormerRates(t *testing.T) {
	cluster := auditedCluster{Name: "shop", Model: "kafka", Record: &auditrecord.Record{}, Findings: []auditrecord.Finding{{ID: "defect", Healthy: true}}}
	cluster.Source.IsRepaired = true
	c := &Comparison{}
	c.judgeNewCluster(cluster)
	c.AddThroughput([]auditrecord.Throughput{{Name: "shop", Model: "kafka", Base: makeRates(0, 200, 100), New: makeRates(0, 20, 10)}}, nil)
	c.Enforce(nil, true)

	require.Equal(t, "ok", c.Verdict)
	require.Contains(t, c.Markdown("en", false, CommentLimit), "| kafka | 20/s | 10/s |")
}
