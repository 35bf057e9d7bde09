package cli

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRevision(t *testing.T) {
	of := func(version string, settings ...debug.BuildSetting) string {
		return revisionOf(&debug.BuildInfo{Main: debug.Module{Version: version}, Settings: settings})
	}
	commit, changed := debug.BuildSetting{Key: "vcs.revision", Value: "288dc35"}, debug.BuildSetting{Key: "vcs.modified", Value: "true"}
	require.Equal(t, "288dc35", of("v0.0.0-20261222-288dc35", commit))
	require.Equal(t, "288dc35, with changes that are not committed", of("(devel)", commit, changed))
	require.Equal(t, "v0.2.0", of("v0.2.0"), "go install of a released module")
	require.Contains(t, of("(devel)"), "unknown")
	require.Contains(t, of(""), "unknown")
}
