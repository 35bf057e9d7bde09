package blocker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

var hostA, hostB = &sim.Host{Name: "a"}, &sim.Host{Name: "b"}

func TestAConsequenceKeepsItsCause(t *testing.T) {
	stalled := ruleDiskStalled.At(hostA, hostA)
	c := ruleSlowRecovery.Because(stalled)
	require.True(t, c == ruleSlowRecovery.Because(ruleDiskStalled.At(hostA, hostA)))
	require.False(t, c == ruleSlowRecovery.Because(ruleDiskSlow.At(hostA, hostA)))
	require.True(t, c.Has(Stalled))
	require.Equal(t, DiskSlow, c.Kind)
	require.Equal(t, stalled, c.Root())
	require.Zero(t, ruleSlowRecovery.Because(Cause{}))
}

func TestAReasonIsNotNamedAfterAConnective(t *testing.T) {
	r := Worst(ruleDiskSlow.At(hostA, hostA), ruleDiskSlow.At(hostB, hostB)).Reason()
	require.Equal(t, "the disk of a is slow (likewise for b)", r.Text.En)
	require.Equal(t, "common.disk-slow", r.Rule)
	require.Equal(t, "a b", r.Hosts)
	require.Same(t, ruleDiskSlow, Lookup(r.Rule))
}

func TestAHostIsNamedOnce(t *testing.T) {
	a, b := ruleDiskSlow.At(hostA, hostA), ruleDiskSlow.At(hostB, hostB)
	require.Equal(t, "the disk of a is slow (likewise for b)", Together([]Cause{a, b, a, b}).Reason().Text.En)
}

func TestCausesWithOtherFiguresAreNotJoined(t *testing.T) {
	slower := ruleSlowConsumer.At(hostA, hostA, sim.Second)
	require.Equal(t, slower, Worst(slower, ruleSlowConsumer.At(hostB, hostB, sim.Millisecond)))
}

func TestAMissingRoleHasNoCause(t *testing.T) {
	c := TableOf(nil).For(Promoted).At(hostA, hostA)
	require.Equal(t, CannotTell.ID, c.Reason().Rule)
}

func TestAQuoteKeepsTheCapitalOfAName(t *testing.T) {
	for sentence, want := range map[string]string{"The log ends.": "the log ends", "ISR members vote.": "ISR members vote", "Raft waits.": "Raft waits"} {
		require.Equal(t, want, Quote{Sentence: i18n.Raw(sentence)}.Text().En)
	}
}
