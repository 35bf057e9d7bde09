package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// faultyContext plants a bug in the first simulation that uses it.
type faultyContext struct {
	context.Context
	once sync.Once
}

func (c *faultyContext) Done() <-chan struct{} {
	c.once.Do(func() { panic("a bug in a simulation") })
	return c.Context.Done()
}

// One deployment panics while it is read and one while it is simulated. The third is audited, and fails the gate.
func TestBugInOneDeploymentLeavesTheOthersAudited(t *testing.T) {
	testflag.Long(t)
	t.Chdir(t.TempDir())
	for _, folder := range []string{"reading", "simulating", "working"} {
		require.NoError(t, os.Mkdir(folder, 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte("services: {mq: {image: 'rabbitmq:4.1'}}"), 0o600))
	}
	var out bytes.Buffer
	a := &app{engine: realEngine{}, streams: streams{out: &out, err: &bytes.Buffer{}, env: func(string) string { return "" }}}
	o := &auditOptions{failOn: "loss"}
	reading, err := o.confine([]string{"."})
	require.NoError(t, err)
	open := reading.Open
	reading.Open = func(name string) ([]byte, error) {
		if name == filepath.Join("reading", ".env") {
			panic("a planted bug")
		}
		return open(name)
	}
	found, err := a.deployments([]string{"."}, reading)
	require.NoError(t, err)
	require.Len(t, found.Clusters, 2)

	err = a.auditDeployments(&faultyContext{Context: t.Context()}, found, audit.Options{Gate: &audit.Gate{}}, []sink{{format: "json"}}, o)
	require.Equal(t, codeInvalid, exit.Code(err))
	require.ErrorContains(t, err, "a planted bug")
	var r auditrecord.Report
	require.NoError(t, json.Unmarshal(out.Bytes(), &r))
	require.Len(t, r.Clusters, 1)
	require.Contains(t, r.Clusters[0].Name, "working")
	require.NotEmpty(t, r.Clusters[0].Findings)
	require.Len(t, r.Errors, 2)
	require.Contains(t, r.Errors[0].Name.En, "simulating")
	require.Contains(t, r.Errors[0].Text.En, "a bug in a simulation")
	require.Contains(t, r.Errors[1].Name.En, "reading")

	found, err = a.deployments([]string{filepath.Join("reading", "compose.yaml")}, reading)
	require.NoError(t, err)
	require.Len(t, found.Crashes, 1, "a file on the command line gets a report too")
}
