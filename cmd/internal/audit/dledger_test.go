package audit

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

const dledgerMember = "broker.conf\nbrokerName=a\nenableDLegerCommitLog=true\ndLegerGroup=a\ndLegerPeers=n0-a:1;n1-b:1;n2-c:1\ndLegerSelfId=n0\n"

func readDLedger(t *testing.T, version string) *plan {
	t.Helper()
	return read(t, importer.Options{Version: version}, dledgerMember)
}

// runFailure runs a failure with a timing, on the first seeds.
func runFailure(t *testing.T, p *plan, id string, timing timing, seeds int) []outcome {
	t.Helper()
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
		for i, o := range runFailure(t, readDLedger(t, version), "dies", usual, 2) {
			assert.Positive(t, o.worst(writes), "the master of %s, seed %d", version, i+1)
			masters = append(masters, o.runs[0].Faults[0].Hosts...)
		}
		for i, o := range runFailure(t, readDLedger(t, version), "slave-dies", usual, 2) {
			assert.Zero(t, o.worst(writes), "a slave of %s, seed %d", version, i+1)
		}
	}
	assert.Subset(t, masters, []string{"broker-a-0", "broker-a-1", "broker-a-2"})
}

func TestOnlyASoleMemberOfADLedgerGroupIsSelectedByRole(t *testing.T) {
	p := readDLedger(t, "5.3")
	for _, c := range []struct{ id, hosts, want string }{
		{"dies", "namesrv-1 broker-a-0", "namesrv-1 master(a)"},
		{"slave-freezes", "broker-a-1", "slave(a)"},
		{"slave-broker-a-1-dies", "broker-a-1", "broker-a-1"},
		{"dies", "broker-a-0 broker-a-1", "broker-a-0 broker-a-1"},
	} {
		assert.Equal(t, strings.Fields(c.want), p.selectByRole(&failure{id: c.id}, strings.Fields(c.hosts)))
	}
	assert.Equal(t, "the DLedger leader of broker-b", p.nameVictim("broker-b-0").En)
}

// apache/rocketmq#7355 was fixed in 5.2.0.
func TestAPowerLossLeavesGapsInTheConsumeQueuesOfADLedgerMaster(t *testing.T) {
	isGap := func(h result.Harm) bool { return h.Kind == result.HarmSkipped && h.By == "#7355" }
	for version, want := range map[string]bool{"4.9": true, "5.3": false} {
		o := runFailure(t, readDLedger(t, version), "loses-power", quickRepair, 1)[0]
		assert.Equal(t, want, slices.ContainsFunc(o.runs[0].Harms, isGap), version)
		assert.True(t, !want || o.worst(skipped) > 0, version)
	}
}

// Either default of 5.1 hides the gap: a slave rejects pulls, and dispatch resumes at a checkpoint that the power loss has erased.
func TestTwoDefaultsOfRocketMQ5HideTheGaps(t *testing.T) {
	const slaveReads, recheck = "slaveReadEnable=true\n", "recheckReputOffsetFromCq=true\n"
	for settings, want := range map[string]bool{slaveReads: false, recheck: false, slaveReads + recheck: true} {
		p := read(t, importer.Options{Version: "5.1"}, dledgerMember+settings)
		o := runFailure(t, p, "loses-power", quickRepair, 1)[0]
		require.Zero(t, o.unplayed)
		assert.Equal(t, want, o.worst(skipped) > 0, settings)
	}
}

// The simulated upgrade of the clients is one of the brokers too, and these then leave no gap.
func TestAnUpgradeOfClientsIsNoPlanAgainstALossOnTheBrokers(t *testing.T) {
	testflag.Long(t)
	p := only(readDLedger(t, "4.8"), "loses-power", rollingID)

	loss, outage, found := strings.Cut(printInOneLine(t, audited(t, p, maxFixes), false), "Rolling restart")
	require.True(t, found, loss)
	assert.Regexp(t, "skip acknowledged messages.* ConsumeQueues are not rebuilt", loss)
	assert.NotContains(t, loss, "client libraries")
	assert.Contains(t, outage, "this defect is fixed in version 5.1.3", "the clients have a defect, so their upgrade is a candidate")
}

func TestConsumersThatStartAtTheLastOffsetAreNoLossOfADLedgerGroup(t *testing.T) {
	const text = `{name: s, duration: 1s, workload: {producerRate: 1},
  systems: {rocketmq: {mode: dledger, version: "5.1", consumer: {messageModel: BROADCASTING}}}}`
	sc, problems := scenarios.Load("s.yaml", []byte(text))
	require.Empty(t, problems)
	p, err := newPlan(importer.Of(sc.Systems[0]), Options{})
	require.NoError(t, err)

	o := runFailure(t, p, "loses-power", quickRepair, 1)[0]
	require.Zero(t, o.unplayed)
	assert.Zero(t, o.worst(lost, skipped))
}
