//go:build !race

package cli

import (
	"context"
	"fmt"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// runLimited runs mqsim in a directory under the options of ulimit, and returns its exit code and all that it prints.
func runLimited(t *testing.T, dir, limit, args string) (code int, out string) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", "ulimit "+limit+" && exec mqsim --lang en "+args)
	cmd.Dir = dir
	printed, err := cmd.CombinedOutput()
	require.NotNil(t, cmd.ProcessState, "%v", err)
	return cmd.ProcessState.ExitCode(), string(printed[:min(len(printed), 2000)])
}

// The limits, in blocks of 512 bytes, stop the marker, the first files, and a log in the middle of the load.
func TestAFullDataDirectoryEndsTheRun(t *testing.T) {
	testflag.Long(t)
	for _, system := range []string{
		`kafka: {version: "4.1", broker: {log.index.size.max.bytes: 4096}}`, `rocketmq: {version: "5.3"}`, `rabbitmq: {version: "3.12"}`,
	} {
		dir := filetree.New(t, filetree.Files{"s.yaml": "{name: s, duration: 5s, workload: {producerRate: 400, partitionsPerTopic: 1}, systems: {" + system + "}}"})
		for _, blocks := range []int{0, 1, 64, 1024} {
			code, out := runLimited(t, dir, fmt.Sprint("-f ", blocks), "run s.yaml -q --data-dir disks")
			require.Equal(t, codeInvalid, code, "%s, %d blocks: %s", system, blocks, out)
			require.Regexp(t, `^mqsim: the data directory has failed: \w+ disks/\S+: file too large\n$`, out)
		}
		code, out := runLimited(t, dir, "-f unlimited", "run s.yaml -q --data-dir disks --advice off --other-seeds 0")
		require.Equal(t, codeOK, code, "the directory can be used again: %s", out)
	}
}

func TestARunThatExceedsAMemoryLimitIsRefused(t *testing.T) {
	t.Setenv("GOMAXPROCS", "2") // with cgo, each thread takes 72 MiB of addresses
	dir := filetree.New(t, map[string]string{
		"large.yaml": `{name: large, duration: 10m, hardware: nvme, workload: {producerRate: 10000}, systems: {kafka: {version: "4.1"}}}`,
		"small.yaml": `{name: small, duration: 2s, workload: {producerRate: 100}, systems: {kafka: {version: "4.1"}, rocketmq: {version: "5.3"}}}`,
	})
	for _, limit := range []string{"-v 2600000", "-d 600000"} {
		code, out := runLimited(t, dir, limit, "run large.yaml -q")
		require.Equal(t, codeUsage, code, out)
		const refusal = `^mqsim: large, kafka needs about [\d.]+ GiB of memory and does not fit into the [\d.]+ [MG]iB that ulimit `
		require.Regexp(t, refusal+limit[:2]+` leaves; .*\n$`, out)

		code, out = runLimited(t, dir, limit, "run small.yaml -q --other-seeds 0 --data-dir disks")
		require.Equal(t, codeOK, code, out)
	}
}
