package runner

import (
	"runtime"
	"testing"
	"weak"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Audits, sweeps and reports keep thousands of results. None may point into the run that it describes.
func TestResultDoesNotKeepItsRunInMemory(t *testing.T) {
	testflag.Long(t)
	for i, entry := range lightLibrary(t) {
		if i%testflag.Size(40, 15) != 0 {
			continue
		}
		sc := load(t, entry.Name)
		for _, sys := range sc.Systems {
			x, err := executeAs(manner{picture: true}, sc, lighter(sys, job{sc: sc, sys: sys}.lightDivisor()), 1, "", nil)
			require.NoError(t, err)
			judged, err := x.judge()
			require.NoError(t, err)
			kept, world, history := judged.res, weak.Make(x.w), weak.Make(x.driver.History())
			runtime.GC()
			require.True(t, world.Value() == nil && history.Value() == nil, "%s on %s", sc.Name, sys.Name)
			runtime.KeepAlive(kept)
		}
	}
}
