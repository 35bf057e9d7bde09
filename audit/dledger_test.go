package audit

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/importer"
)

const dledgerMember = "broker.conf\nbrokerName=a\nenableDLegerCommitLog=true\ndLegerGroup=a\ndLegerPeers=n0-a:1;n1-b:1;n2-c:1\ndLegerSelfId=n0\n"

// runDLedger runs a failure of a DLedger group with a timing, on the first seeds.
func runDLedger(t *testing.T, version, id string, timing timing, seeds int) []outcome {
	t.Helper()
	p := read(t, importer.Options{Version: version}, dledgerMember)
	failures := p.failures()
	f := failures[slices.IndexFunc(failures, func(f failure) bool { return f.id == id })].timed(timing)

	var trials []trial
	for seed := range seeds {
		trials = append(trials, trial{p, f, uint64(seed + 1)})
	}
	outcomes, err := sharedPlayer.run(t.Context(), trials...)
	require.NoError(t, err)
	return outcomes
}

// With these seeds, each of the three members wins an election.
func TestADLedgerMemberFailsInItsRole(t *testing.T) {
	var masters []string
	for _, version := range []string{"4.9", "5.3"} {
		for i, o := range runDLedger(t, version, "dies", usual, 2) {
			assert.Positive(t, o.worst(writes), "the master of %s, seed %d", version, i+1)
			masters = append(masters, o.runs[0].Faults[0].Hosts...)
		}
		for i, o := range runDLedger(t, version, "slave-dies", usual, 2) {
			assert.Zero(t, o.worst(writes), "a slave of %s, seed %d", version, i+1)
		}
	}
	assert.Subset(t, masters, []string{"broker-a-0", "broker-a-1", "broker-a-2"})
}

func TestOnlyASoleMemberOfADLedgerGroupIsSelectedByRole(t *testing.T) {
	p := read(t, importer.Options{}, dledgerMember)
	for _, c := range []struct{ hosts, want []string }{
		{[]string{"namesrv-1", "broker-a-0"}, []string{"namesrv-1", "master(a)"}},
		{[]string{"broker-a-1"}, []string{"slave(a)"}},
		{[]string{"broker-a-2"}, []string{"broker-a-2"}},
		{[]string{"broker-a-0", "broker-a-1"}, []string{"broker-a-0", "broker-a-1"}},
	} {
		assert.Equal(t, c.want, p.selectByRole(c.hosts))
	}
}
