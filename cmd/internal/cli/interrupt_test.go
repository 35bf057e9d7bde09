//go:build unix

package cli

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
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
	t.Chdir(filetree.NewRepository(t, nil))
	require.NoError(t, os.WriteFile("endless.yaml", []byte(endless), 0o600))
	require.NoError(t, os.WriteFile("old.json", []byte(`{"schema": "mqsim.result/v1", "results": []}`), 0o600))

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
			require.Contains(t, interruptCommand(t, c.line, s), c.known, c.line)
		}
	}

	old, err := os.ReadFile("old.json")
	require.NoError(t, err)
	require.Equal(t, `{"schema": "mqsim.result/v1", "results": []}`, string(old))
	require.NoFileExists(t, "trace")
	require.NoFileExists(t, "unfinished.xml")
}

// interruptCommand sends a signal to a command once that is at work, and returns its standard output.
func interruptCommand(t *testing.T, line string, s os.Signal) string {
	ready, childEnd, err := os.Pipe()
	require.NoError(t, err)
	defer func() { _ = ready.Close() }()

	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute) // only a command that hangs reaches it
	defer cancel()
	cmd := exec.CommandContext(ctx, "mqsim-notify", strings.Fields(line)...)
	var printed, problems strings.Builder
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = &printed, &problems, []*os.File{childEnd}
	require.NoError(t, cmd.Start())
	require.NoError(t, childEnd.Close())

	if _, err := ready.Read(make([]byte, 1)); err != nil {
		ended := cmd.Wait()
		t.Fatalf("%s ended before it was at work: %v\n%s", line, ended, problems.String())
	}
	require.NoError(t, cmd.Process.Signal(s))

	err = cmd.Wait()
	require.Equal(t, codeInterrupted, cmd.ProcessState.ExitCode(), "%s: %v\n%s", line, err, problems.String())
	require.Contains(t, problems.String(), "mqsim: interrupted\n", line)
	return printed.String()
}
