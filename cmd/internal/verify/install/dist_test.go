package install

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

func write(t *testing.T, path, text string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(t, os.WriteFile(path, []byte(text), 0o700))
}

func TestOpenReadsProductAndVersion(t *testing.T) {
	for file, want := range map[string]string{
		"libs/kafka_2.13-3.9.0.jar":            "kafka 3.9.0",
		"lib/rocketmq-broker-4.9.8.jar":        "rocketmq 4.9.8",
		"plugins/rabbit-3.13.2/ebin":           "rabbitmq 3.13.2",
		"lib/rabbitmq/plugins/rabbit-4.2.5.ez": "rabbitmq 4.2.5",
	} {
		home := t.TempDir()
		write(t, filepath.Join(home, file), "")
		d, err := Open(home)
		require.NoError(t, err)
		require.Equal(t, want, d.Model+" "+d.Version)
	}
	_, err := Open(t.TempDir())
	require.ErrorContains(t, err, "is not a distribution")
}

func TestOnlyAFinishedDownloadCounts(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the stand-in for Maven is a shell script")
	}
	tools, cache := t.TempDir(), Cache(t.TempDir())
	t.Setenv("PATH", tools+":"+os.Getenv("PATH"))
	const download = "#!/bin/sh\nmkdir libs && : >libs/kafka_2.13-4.1.0.jar\n"
	write(t, filepath.Join(tools, "mvn"), download+"echo connection reset; exit 1")
	_, err := cache.Fetch(t.Context(), "kafka", "4.1")
	require.ErrorContains(t, err, "connection reset")
	d, _ := cache.Pinned("kafka", "4.1")
	require.False(t, d.Installed())

	for _, script := range []string{download, "#!/bin/sh\nexit 1"} { // the second is not run
		write(t, filepath.Join(tools, "mvn"), script)
		d, err = cache.Fetch(t.Context(), "kafka", "4.1")
		require.NoError(t, err)
		require.True(t, d.Installed())
	}
}

func TestMissingToolsAreNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	d, _ := Cache(t.TempDir()).Pinned("rocketmq", "5.3")
	missing := d.MissingTools()
	require.Len(t, missing, 2)
	require.Contains(t, missing[0].En, "install a JDK")
	require.Contains(t, missing[1].En, "install Maven")
}
