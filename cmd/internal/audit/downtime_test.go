package audit

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	cells "github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	webui "github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// runAsUser runs the scenario of a failure as mqsim run --picture does.
func runAsUser(t *testing.T, p *plan, f *failure) *result.File {
	sc, problems := p.scenario(f, f.seconds).Load(p.Name)
	require.Empty(t, problems)
	sc.Seed = 1
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Picture: true})
	require.NoError(t, err)
	return file
}

// tellInPage returns what the web UI says about a change between two runs.
func tellInPage(t *testing.T, before, after *result.File) string {
	if _, err := exec.LookPath("node"); err != nil && os.Getenv("CI") != "true" {
		t.Skip("this machine lacks Node.js")
	}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, webui.Files()))
	require.NoError(t, os.CopyFS(filepath.Join(dir, "test"), os.DirFS(repo.Path("report/page/test"))))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"type": "module"}`), 0o600))
	input, err := json.Marshal([]*result.Result{before.Results[0], after.Results[0]})
	require.NoError(t, err)

	node := exec.CommandContext(t.Context(), "node", filepath.Join(dir, "test", "downtime.js"))
	node.Stdin = bytes.NewReader(input)
	out, err := node.CombinedOutput()
	require.NoError(t, err, string(out))
	return strings.Join(strings.Fields(string(out)), " ")
}

// In each of these failures, the consumers are idle while writes are down, which counts as read downtime although no stored message waits.
func TestEveryCommandGivesTheSameDowntime(t *testing.T) {
	testflag.Long(t)
	quorum := rabbitFiles(3, "4.1", queue("orders", true, `"x-queue-type": "quorum"`), "")
	quorum[0] += "heartbeat = 10\n"
	for id, p := range map[string]*plan{
		"dies":        read(t, importer.Options{Nodes: 3}, kraft+"default.replication.factor=3\n"),
		"loses-power": read(t, importer.Options{Version: "5.3"}, dledgerMember),
		"freezes":     read(t, importer.Options{}, quorum...),
	} {
		t.Run(p.Model, func(t *testing.T) {
			p, err := newPlan(p.Cluster, Options{Ignore: []string{blockedPublish}})
			require.NoError(t, err)
			s, err := examine(t.Context(), sharedPlayer, only(p, id), 0)
			require.NoError(t, err)
			audit := s.report()
			want := audit.Events[1].Downtime
			require.Greater(t, want.Writes, result.Int(5))
			require.Greater(t, want.Reads, audit.Events[1].Reads)
			healthy, failed := runAsUser(t, p, s.failures[0]), runAsUser(t, p, s.failures[1])
			m := failed.Results[0].Metrics
			require.Equal(t, result.Downtime{Writes: m["write_downtime"], Reads: m["read_downtime"]}, want)
			require.Equal(t, max(m["write_outage"], m["read_outage"]), audit.Events[1].LongestOutage)
			writes, reads := regexp.QuoteMeta(cells.FormatSeconds(want.Writes)), regexp.QuoteMeta(cells.FormatSeconds(want.Reads))

			assert.Contains(t, printInOneLine(t, audit, true), duration(want.Writes).En+" "+duration(want.Reads).En, "audit")

			var table strings.Builder
			require.NoError(t, report.WriteTable(&table, failed, report.Options{}))
			assert.Regexp(t, `% +`+writes+`.s +`+reads+`.s `, table.String(), "run")

			c := gate.Compare(healthy, failed, gate.Budgets(result.Int(5), nil), true)
			c.AddAudits(&auditrecord.Report{}, &reportOf(audit).Report)
			c.AddThroughput([]auditrecord.Throughput{{Name: audit.Name, Model: audit.Model}}, nil)
			c.Enforce(nil, false)
			ofRuns, ofAudits := result.Metrics{}, result.Metrics{}
			for _, row := range c.Rows {
				ofRuns[row.Metric] = row.New
			}
			for _, f := range c.Benchmarks[0].Figures {
				if f.Situation == id {
					ofAudits[f.Metric] = *f.New
				}
			}
			for _, got := range []result.Metrics{ofRuns, ofAudits} {
				assert.Equal(t, want, result.Downtime{Writes: got["write_downtime"], Reads: got["read_downtime"]}, "compare")
			}

			assert.Regexp(t, "write downtime 0 s → "+writes+" s .*read downtime 0 s → "+reads+" s .*write downtime "+writes+" s", tellInPage(t, healthy, failed))
		})
	}
}
