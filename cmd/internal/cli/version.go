package cli

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/result"
)

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: a.say("print the version and the engine digest"),
		Long:  a.long("The engine digest is a hash of the source code that determines results. It does not depend on how mqsim was built, and every result records it. Two builds with the same digest produce identical results for the same run."),
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			info, _ := debug.ReadBuildInfo()
			_, err := fmt.Fprintf(a.out, "mqsim %s\nresults %s\n%s %s/%s\nengine %s\nrevision %s\n",
				result.Version, result.Schema, runtime.Version(), runtime.GOOS, runtime.GOARCH, mqsim.Engine(), revisionOf(info))
			return err
		},
	}
}

// revisionOf is the commit that was built, or the version of the module that was installed.
func revisionOf(info *debug.BuildInfo) string {
	if info == nil {
		return "unknown"
	}
	notes := map[string]string{}
	for _, s := range info.Settings {
		notes[s.Key] = s.Value
	}
	commit := notes["vcs.revision"]
	switch {
	case commit != "" && notes["vcs.modified"] == "true":
		return commit + ", with changes that are not committed"
	case commit == "" && cmp.Or(info.Main.Version, "(devel)") == "(devel)":
		return "unknown (go run and -buildvcs=false do not note it)"
	}
	return cmp.Or(commit, info.Main.Version)
}
