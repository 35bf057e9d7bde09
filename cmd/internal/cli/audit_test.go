package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The manual's commands for a running cluster find what was wrong with real clusters, and leave nothing unread.
func TestRecipesForRunningClusters(t *testing.T) {
	manual, err := os.ReadFile(repo.Path("docs/reference/audit.md"))
	require.NoError(t, err)
	archive, err := txtar.ParseFile("testdata/running.txtar")
	require.NoError(t, err)
	recorded, err := txtar.FS(archive)
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, recorded))
	for _, c := range []struct {
		broker         string
		imported, want []string
	}{
		{"kafka", []string{"name: payments"}, []string{"min-insync payments"}},
		{"rabbitmq", []string{"x-queue-type: classic", "x-quorum-initial-group-size: 1"}, []string{"quorum-queues mail", "x-quorum-initial-group-size payments"}},
		{"rocketmq", []string{"brokerRole: ASYNC_MASTER", "nameservers: 1"},
			[]string{"sync-master all topics", "flush all topics", "nameservers all topics"}},
	} {
		t.Run(c.broker, func(t *testing.T) {
			t.Chdir(filepath.Join(dir, c.broker))
			command := regexp.MustCompile(`(?is)\n# ` + c.broker + `\n.*?\nmqsim ([^\n]*)`).FindSubmatch(manual)[1]
			code, out := runWithFiles(strings.Fields(strings.Replace(string(command), "audit", "import", 1))...)
			require.Zero(t, code, out)
			for _, want := range c.imported {
				require.Contains(t, out, want)
			}

			testflag.Long(t)
			if c.broker != "kafka" { // these search for many fixes
				testflag.Campaign(t)
			}
			code, out = runWithFiles(strings.Fields(string(command) + " -f json --fail-on none")...)
			require.Zero(t, code, out)
			var r auditrecord.Report
			require.NoError(t, json.Unmarshal([]byte(out), &r))
			require.Len(t, r.Clusters, 1)
			require.Empty(t, r.Clusters[0].Reading.Unread)
			var found []string
			for _, f := range r.Clusters[0].Findings {
				found = append(found, f.ID+" "+f.Affects.En)
			}
			require.Subset(t, found, c.want)
		})
	}
}
