package rabbitmq_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Each scenario of these tests cites its source.

// runEdited runs a scenario of testdata in which each old text is replaced by the new one that follows it.
func runEdited(t *testing.T, name string, seed uint64, oldNew ...string) *result.Result {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name + ".yaml")
	require.NoError(t, err)
	for i := 0; i < len(oldNew); i += 2 {
		require.Contains(t, string(data), oldNew[i])
	}

	sc, problems := scenarios.Load(name, []byte(strings.NewReplacer(oldNew...).Replace(string(data))))
	require.Empty(t, problems, problems.String())
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: []uint64{seed}})
	require.NoError(t, err)
	require.Empty(t, f.Results[0].Invalid)
	return f.Results[0]
}

func TestInjectedCorruptionIsOneClassOfLossAndNoViolation(t *testing.T) {
	for _, name := range []string{"damaged-body", "damaged-expiry", "damaged-journal", "damaged-wal-one-node", "short-store-file"} {
		t.Run(name, func(t *testing.T) {
			r := runEdited(t, "damaged/"+name, 1)
			require.Equal(t, result.Pass, r.Verdict, "%+v %+v", r.Losses, r.Anomalies)
			require.NotEmpty(t, r.Losses)
			for _, loss := range r.Losses {
				require.Equal(t, autopsy.CorruptedOnDisk, loss.Cause)
			}
		})
	}
}

func TestOnlyARunThatReachesABlindSpotHasItsCaveat(t *testing.T) {
	const (
		classic = "blindspots/young-classic-queue"
		quorum  = "blindspots/young-quorum-queue"
		khepri  = "blindspots/empty-khepri-majority"
		young   = "a crash came within 3 s of declaring t-0"
	)
	for _, c := range []struct {
		name, file, want string
		edits            []string
	}{
		{"young classic queue", classic, young, nil},
		{"other nodes keep the tables", classic, "", []string{"selector: brokers, mode: all", "selector: n3"}},
		{"Khepri syncs its log", classic, "", []string{`"3.13"`, `"4.2"`}},
		{"young quorum queue", quorum, young, nil},
		{"power loss", quorum, young, []string{"action: kill", "action: power-loss"}},
		{"graceful shutdown", quorum, "", []string{"action: kill", "action: stop"}},
		{"later crash", quorum, "", []string{"at: 8450ms", "at: 12s"}},
		{"queue of the setup", khepri, "", []string{"at: 5s", "at: 100ms", "action: wipe", "action: kill"}},
		{"empty majority", khepri, "a majority of the Khepri nodes started empty", nil},
		{"empty minority", khepri, "", []string{"selector: brokers, mode: all", "selector: n2"}},
		{"all restart with their disks", khepri, "", []string{"action: wipe", "action: kill"}},
		{"cut write-ahead log", "damaged/damaged-wal-one-node", "n1 started with damaged files", []string{"what: flip", "what: truncate"}},
		{"refused write-ahead log", "damaged/damaged-wal-one-node", "", nil},
		{"damaged index", "damaged/damaged-journal", "n1 started with damaged files", nil},
		{"damaged message store", "damaged/damaged-body", "", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runEdited(t, c.file, 1, c.edits...)
			if c.want == "" {
				require.Empty(t, r.Caveats)
				return
			}
			require.Len(t, r.Caveats, 1)
			require.Contains(t, r.Caveats[0].En, c.want)
			require.NotContains(t, impact.Objections(r), r.Caveats[0], "these are the warnings of a served session")
		})
	}
}

func TestNodeThatRefusesItsLogAfterAPowerLossIsNoViolation(t *testing.T) {
	for seed := range uint64(30) { // the first hole must spare the heads of its record and of the next one
		r := runEdited(t, "damaged/holes-in-the-wal", seed+1)
		require.Equal(t, result.Pass, r.Verdict, "%+v %+v", r.Losses, r.Anomalies)
		if len(r.Exits) > 0 {
			require.NotEmpty(t, r.Stuck)
			return
		}
	}
	t.Fatal("no power loss has left such a log")
}
