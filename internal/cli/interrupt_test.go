//go:build unix

package cli

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

const endless = `name: endless
duration: 24h
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 100, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
`

// A signal ends any command soon, with what is known by then; a report that is complete is not replaced by one that is not.
func TestSignalsEndCommands(t *testing.T) {
	testflag.Long(t)
	t.Chdir(newRepository(t, nil))
	require.NoError(t, os.WriteFile("endless.yaml", []byte(endless), 0o600))
	require.NoError(t, os.WriteFile("old.json", []byte(`{"schema": "mqsim.result/v1", "results": []}`), 0o600))
	// A process cannot handle a signal before it has started, which takes long on a busy machine.
	began := time.Now()
	require.NoError(t, exec.Command("mqsim", "version").Run())
	first := 300*time.Millisecond + 3*time.Since(began)
	for _, c := range []struct{ line, known string }{
		{"run endless.yaml -q", "INTERRUPTED: the report is incomplete. 0 of 1 runs finished."},
		{"run endless.yaml -q -f json -o new.json --trace trace", ""},
		{"run endless.yaml -q -f json -o old.json", ""},
		{"sweep endless.yaml -q --seeds 1..9 --results lines", "INTERRUPTED: these are the results so far"},
		{"trace endless.yaml --message p0-1", ""},
		{"compare --against HEAD endless.yaml -q --no-limit --out run-junit=unfinished.xml", ""},
		{"play --no-open", "http://127.0.0.1:"},
		{"run endless.yaml -q --what-if kafka.producer.acks=1", ""},
	} {
		for _, s := range testflag.Sample([]os.Signal{os.Interrupt, syscall.SIGTERM}, 2) {
			out := ""
			for wait := first; out == "" && wait < 20*time.Second; wait *= 3 { // a busy machine begins late
				cmd := exec.Command("mqsim", strings.Fields(c.line)...)
				var printed, problems strings.Builder
				cmd.Stdout, cmd.Stderr = &printed, &problems
				require.NoError(t, cmd.Start())
				time.Sleep(wait)
				require.NoError(t, cmd.Process.Signal(s))
				exit, ok := errors.AsType[*exec.ExitError](cmd.Wait())
				require.True(t, ok, c.line)
				require.Equal(t, codeInterrupted, exit.ExitCode(), "%s\n%s", c.line, problems.String())
				require.Contains(t, problems.String(), "mqsim: interrupted\n")
				out = printed.String()
				if c.known == "" {
					break
				}
			}
			require.Contains(t, out, c.known, c.line)
		}
	}
	old, err := os.ReadFile("old.json")
	require.NoError(t, err)
	require.Equal(t, `{"schema": "mqsim.result/v1", "results": []}`, string(old))
	require.NoFileExists(t, "trace")
	require.NoFileExists(t, "unfinished.xml")
}
