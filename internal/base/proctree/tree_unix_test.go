//go:build unix

package proctree

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// start runs a command, and returns a function that reads the next line of its output.
func start(t *testing.T, command string) (tree *Tree, line func() string) {
	r, w, err := os.Pipe()
	require.NoError(t, err)
	tree, err = Start(command, []string{"GREETING=hello"}, w)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	t.Cleanup(func() {
		tree.Kill()
		require.NoError(t, r.Close())
	})
	require.NoError(t, r.SetReadDeadline(time.Now().Add(time.Minute)))
	lines := bufio.NewScanner(r)
	return tree, func() string {
		require.True(t, lines.Scan(), "the output has ended: %v", lines.Err())
		return lines.Text()
	}
}

func TestNoProcessSurvives(t *testing.T) {
	children := []string{"sleep 600 & echo $!"}
	if _, err := exec.LookPath("setsid"); err == nil && runtime.GOOS == "linux" {
		children = append(children, `(setsid sh -c 'echo $$; exec sleep 600' &)`) // a daemon
	}
	for name, end := range map[string]func(*testing.T, *Tree, int){
		"kill":              func(_ *testing.T, tree *Tree, _ int) { tree.Kill() },
		"terminate":         func(_ *testing.T, tree *Tree, _ int) { tree.Pause(true); tree.Terminate() },
		"the command exits": func(t *testing.T, _ *Tree, shell int) { require.NoError(t, syscall.Kill(shell, syscall.SIGTERM)) },
		"the parent is gone": func(t *testing.T, tree *Tree, _ int) {
			tree.Pause(true)
			require.NoError(t, tree.orders.(io.Closer).Close())
		},
	} {
		for _, child := range children {
			t.Run(name, func(t *testing.T) {
				tree, line := start(t, "echo $$; "+child+"; exec sleep 600")
				shell, err := strconv.Atoi(line())
				require.NoError(t, err)
				pid, err := strconv.Atoi(line())
				require.NoError(t, err)
				end(t, tree, shell)
				require.Greater(t, tree.Wait(), 128)
				require.ErrorIs(t, syscall.Kill(pid, 0), syscall.ESRCH)
			})
		}
	}
}

func TestChildrenMayFinishTheirShutdown(t *testing.T) {
	tree, line := start(t, `sh -c 'trap "sleep 0.2; echo closed; exit" TERM; echo $GREETING; while :; do sleep 0.05; done' 2>/dev/null; true`)
	require.Equal(t, "hello", line())
	tree.Terminate()
	require.Equal(t, "closed", line())
	require.Equal(t, 128+int(syscall.SIGTERM), tree.Wait())
}

func TestPause(t *testing.T) {
	ticks := t.TempDir() + "/ticks"
	tree, line := start(t, "(while :; do echo >>'"+ticks+"'; echo tick; sleep 0.02; done) & wait")
	line()
	grows := func() bool {
		before, _ := os.ReadFile(ticks) // it exists
		time.Sleep(200 * time.Millisecond)
		after, _ := os.ReadFile(ticks)
		return len(after) > len(before)
	}
	tree.Pause(true)
	require.Eventually(t, func() bool { return !grows() }, time.Minute, time.Millisecond)
	require.Eventually(t, func() bool { return !grows() }, time.Minute, time.Millisecond, "it stays paused")
	tree.Pause(false)
	require.Eventually(t, grows, time.Minute, time.Millisecond)
	tree.Kill()
	tree.Wait()
}

func TestExitCodes(t *testing.T) {
	tree, _ := start(t, "exit 3")
	require.Equal(t, 3, tree.Wait())
	tree, _ = start(t, "no-such-program")
	require.True(t, NotRunnable(tree.Wait()))
}
