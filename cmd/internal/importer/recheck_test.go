package importer

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
)

func TestRecheckLeavesTheDeploymentAsItWas(t *testing.T) {
	archive, files := deployments(t)
	wants := slices.DeleteFunc(archive.Files, func(f txtar.File) bool { return !strings.HasSuffix(f.Name, "/want") })
	affected := 0
	for _, f := range testflag.Sample(wants, 8) {
		names, want, _ := strings.Cut(strings.TrimSpace(string(f.Data)), "\n")
		inv, err := Read(givenFiles(files, strings.TrimSuffix(f.Name, "/want"), names), inFolder(files))
		if err != nil {
			require.Regexp(t, `(?m)^error: `, want, "%s: %v", f.Name, err)
			continue
		}
		for _, c := range inv.Clusters {
			before := c.Recheck()
			changed := c.With(models.Topology, "brokers", "7").With(models.Broker, "process.roles", "none").With(models.Topology, "mode", "dledger")
			changed.Version.Value = "4.1"
			if !slices.Equal(before, changed.Recheck()) {
				affected++
			}
			require.Equal(t, before, c.Recheck(), f.Name)
		}
	}
	require.Positive(t, affected)
}
