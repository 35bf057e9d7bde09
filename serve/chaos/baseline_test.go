package chaos

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestOnlyWhatTheBaselineDrainedIsUnfinished(t *testing.T) {
	early, late := result.Int(3), result.Int(12)
	dead, slow := result.Absence{Name: "billing", Left: early, Unread: 5}, result.Absence{Name: "billing", Left: late, Unread: 5}
	renamed := result.Absence{Name: "test-4711", Left: early, Unread: 5}
	r := &result.Result{NeverReturned: []result.Absence{dead, slow, renamed, {Name: "billing", Left: early}, {Name: "sampler", Left: early, Unread: 9}}}

	gaveUp, outlasted := Baseline{map[string]int64{"billing": 0, "sampler": 7}, result.Int(10)}.Unfinished(r)
	require.Equal(t, []result.Absence{dead}, gaveUp)
	require.Equal(t, []result.Absence{slow}, outlasted)

	gaveUp, _ = Baseline{map[string]int64{"test-1234": 0}, result.Int(10)}.Unfinished(&result.Result{NeverReturned: []result.Absence{renamed}})
	require.Equal(t, []result.Absence{renamed}, gaveUp)
}
