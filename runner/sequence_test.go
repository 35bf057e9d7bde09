package runner

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/explain/playback"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

func librarySystem(t *testing.T, name, system string, sets ...string) (*scenarios.Scenario, *scenarios.System) {
	t.Helper()
	e, _, ok := scenarios.Find(name)
	require.True(t, ok, name)
	sc, problems := e.Load()
	require.Empty(t, problems)
	require.NoError(t, sc.SetAll(sets))
	require.NotNil(t, sc.System(system), system)
	return sc, sc.System(system)
}

func kindsOf(s *result.Sequence) (kinds []string) {
	for _, step := range s.Steps {
		if r := step.Request; r != nil && r.Stuck {
			kinds = append(kinds, "stuck "+r.Kind)
		} else if r != nil {
			kinds = append(kinds, r.Kind)
		}
		for _, e := range step.Effects {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

// checkSequence follows messages from just before the first fault to the end of the run, which recordSequences refuses
// if it changes the trace. What the sequence shows of the clients must be what the history has.
func checkSequence(t *testing.T, sc *scenarios.Scenario, sys *scenarios.System) *result.Sequence {
	t.Helper()
	x, err := execute(sc, sys, sc.Seed, "", nil)
	require.NoError(t, err)
	defer x.release()
	d, err := x.judge()
	require.NoError(t, err)
	selection := result.Selection{Count: 6, For: result.Int(24 * 3600), CommitLog: true}
	if len(x.inject.Windows) > 0 {
		selection.From = max(0, x.seconds(x.inject.Windows[0].From)-result.Ratio(1, 5))
	}
	selection.From = min(selection.From, findLastSend(x.driver.History())) // a fault may come after it

	plan, err := d.planSequence(selection)
	require.NoError(t, err)
	checkEndings(t, d)
	all, err := x.recordSequences([]*playback.Plan{plan})
	require.NoError(t, err)
	s := all[0]
	require.True(t, slices.IsSortedFunc(s.Steps, func(a, b result.SequenceStep) int { return a.T.Cmp(b.T) }))
	if s.Truncated {
		return s
	}
	cells := map[string][]int{} // the messages by kind of row and state
	for _, h := range s.After(len(s.Steps) - 1) {
		for _, row := range h.Rows {
			for _, c := range row.Cells {
				cells[row.Kind+" "+c.State] = append(cells[row.Kind+" "+c.State], c.Message)
			}
		}
	}
	h := x.driver.History()
	for i, m := range s.Messages {
		id, err := ParseMessage(m.ID)
		require.NoError(t, err)
		require.Equal(t, h.Send(id).Outcome() == models.Acked, slices.Contains(append(cells["sent acked"], cells["sent sent"]...), i+1), m.ID)
		require.Equal(t, h.ReceivedByAny(id), slices.Contains(cells["processed "], i+1), m.ID)
		repeated := slices.ContainsFunc(h.Deliveries, func(d workload.Delivery) bool { return d.ID == id && d.Flags&workload.First == 0 })
		require.Equal(t, repeated, slices.Contains(cells["processed duplicate"], i+1), m.ID)
	}
	return s
}

// findLastSend returns when the last message was due, rounded down to a millisecond. A backlog is due at 0.
func findLastSend(h *workload.History) result.Number {
	var last sim.Time
	for producer := range h.Producers {
		for _, s := range h.Sends(producer) {
			last = max(last, s.Due)
		}
	}
	return result.Seconds(int64(last - last%sim.Millisecond))
}

// outcomeOf is the effect with which a sequence ends for a message of a harm.
var outcomeOf = map[result.HarmKind]string{
	result.HarmLost: result.EffectLost, result.HarmDiscarded: result.EffectErased, result.HarmSkipped: result.EffectSkipped,
	result.HarmFailed: result.EffectRejected, result.HarmWeak: result.EffectWeak, result.HarmPhantom: result.EffectPhantom,
	result.HarmUnknown: result.EffectUnknown, result.HarmDuplicate: result.EffectRepeated, result.HarmReordered: result.EffectReordered,
}

// checkEndings follows the first example of each harm in a run's result. Its sequence must end with that harm, and show each
// removal of a missing message at the time that the message's trace has for it.
func checkEndings(t *testing.T, d *judged) {
	t.Helper()
	x := d.first
	for _, harm := range d.res.Harms {
		want := outcomeOf[harm.Kind]
		if harm.Expired() {
			want = result.EffectExpired
		}
		if want == "" || len(harm.Examples) == 0 {
			continue
		}
		plan, err := d.planSequence(result.Selection{First: harm.Examples[0], Count: 1})
		require.NoError(t, err)
		all, err := x.recordSequences([]*playback.Plan{plan})
		require.NoError(t, err)
		s := all[0]
		require.NotEmpty(t, s.Steps, harm.Examples[0])
		require.Contains(t, kindsOf(&result.Sequence{Steps: s.Steps[len(s.Steps)-1:]}), want, harm.Examples[0])
		require.Equal(t, want == result.EffectLost, s.Messages[0].Lost, harm.Examples[0])
		if (harm.Kind == result.HarmLost || harm.Kind == result.HarmDiscarded) && !s.Truncated && s.Messages[0].Sent >= 0 {
			checkRemovals(t, x, s)
		}
	}
}

// checkRemovals compares when each host last removes the first message of a sequence with the message's trace.
func checkRemovals(t *testing.T, x *execution, s *result.Sequence) {
	t.Helper()
	if slices.Contains(kindsOf(s), result.EffectDeadLetter) {
		return // a queue gives up a dead letter long before the files that the trace follows
	}
	id, err := ParseMessage(s.Messages[0].ID)
	require.NoError(t, err)
	trace, err := Trace(x.sc, x.sys, x.seed, id)
	require.NoError(t, err)
	stored, removed := map[string]bool{}, map[string][]result.Number{}
	for _, step := range s.Steps {
		for _, e := range step.Effects {
			stored[e.Host] = stored[e.Host] || e.Kind == result.EffectAppend
			if e.Kind == result.EffectRemove {
				removed[e.Host] = append(removed[e.Host], step.T)
			}
		}
	}
	for _, c := range trace.Copies {
		if stored[c.Host] && !c.Gone.IsNever() {
			require.Contains(t, removed[c.Host], c.Gone, "%s on %s: %s", id, c.Host, c.By)
		}
	}
}

func TestSequencesTellTheFateOfAMessage(t *testing.T) {
	for _, c := range []struct {
		scenario, message string
		want              []string // parts of the effects, in their order
		never             string
	}{
		{"power-loss", "p0-0", []string{
			"5.000000 Fault: broker-1, broker-2 and broker-3 lose power.",
			"5.000000 broker-1 no longer has message A in pay-0: power loss before the page cache was flushed.", "but lost",
		}, "loses power"},
		{"offsets-lost", "p0-30", []string{"Fault, since 5.0 s", "power returns to broker-1, broker-2 and broker-3", "Skipped", "auto.offset.reset"}, "lost"},
		{"unclean-election", "p0-40", []string{"broker-1 no longer has message A in pay-0: truncated", "but lost", "unclean"}, "Expired"},
		{"unclean-election", "p0-59", []string{"has processed", "Out of order"}, "lost"},
		{"erased", "p0-80",
			[]string{"has processed", "broker-a-0 no longer has message A in a/pay-0: the log diverges", "Lost after delivery"}, "but lost"},
		{"dead-letter", "p0-4", []string{"%DLQ%", "Skipped", "dead-letter queue"}, "has processed"},
		{"unknown-send", "p0-11", []string{"with an unknown outcome: Remoting", "Outcome unknown", "the cluster still has"}, "A, A"},
		{"two-duplicates", "p0-10", []string{"Duplicated", "Cause: consumer-0 lost its connection when n1 crashed"}, "to n2 broke"},
		{"two-duplicates", "p0-50", []string{"Duplicated", "Cause: the connection of consumer-0 to n2 broke"}, "when n1 crashed"},
		{"drop-head", "p0-5", []string{"n1 no longer has", "Expired or deleted", "x-max-length=5"}, "lost"},
		{"delivery-limit", "p0-4", []string{"n1 no longer has", "but lost", "delivery limit"}, "has processed"},
		{"pause-minority", "p0-12", []string{"network partition", "n1 is paused", "n1 no longer has", "Neither acknowledged"}, "but lost"},
	} {
		t.Run(c.scenario+"/"+c.message, func(t *testing.T) {
			sc := followedScenario(t, c.scenario)
			s, err := Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{First: c.message, Count: 1})
			require.NoError(t, err)
			text := effectsText(s.Steps)
			require.NotContains(t, text, c.never)
			for _, part := range c.want {
				require.Contains(t, text, part)
				_, text, _ = strings.Cut(text, part)
			}
		})
	}
}

func effectsText(steps []result.SequenceStep) (text string) {
	for _, step := range steps {
		for _, e := range step.Effects {
			text += step.T.Fixed(6) + " " + e.Text.En + "\n"
		}
	}
	return text
}

func TestTheWorstHarmIsFoundAndExplained(t *testing.T) {
	testflag.Long(t)
	for scenario, ending := range map[string]string{
		"erased":           `Lost after delivery.*\n.*Cause: .*replaced it as master did not have them`,
		"unconfirmed":      `Sent, but lost.*\n.*Cause: .*acks=0`,
		"two-causes":       `but lost.*\n\S+ Cause: broker-1 crashed, and broker-2, which took over, never received`,
		"queue-full":       `nor delivered: no consumer processes message A.*\n.*Cause: the queue is at its length limit`,
		"one-duplicate":    `Duplicated.*\n.*Cause: consumer-0 lost its connection when n1 crashed`,
		"evicted-consumer": `Duplicated.*\n.*Cause: .*max\.poll\.interval\.ms=5000`,
		"added-partitions": `Out of order.*\n.*Cause: adding partitions`,
	} {
		t.Run(scenario, func(t *testing.T) {
			sc := followedScenario(t, scenario)
			s, err := Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{First: result.FirstHarmed, Count: 1})
			require.NoError(t, err)
			require.Regexp(t, ending, effectsText(s.Steps[len(s.Steps)-1:]))
			require.Less(t, len(s.Steps), 40, "repetitions are folded")
			if scenario == "added-partitions" {
				require.Len(t, s.Messages, 2)
				require.Equal(t, s.Messages[0].Key, s.Messages[1].Key, "the overtaker has the same key")
			}
			if scenario == "unconfirmed" {
				require.NotContains(t, effectsText(s.Steps), "as acknowledged")
			}
		})
	}
}

func TestStepsBeforeAHarm(t *testing.T) {
	for scenario, steps := range map[string]string{
		"suspended-master": `(?s)n1 is down.*no longer has message A in orders-0: discarded when the node rejoined`,
		"resent":           `(?s)as failed.*\d steps since 15\.\d s only repeat.*message B.*1\d steps since 16\..*The fault ends`, // a failure every 100 ms

		"requeued-out-of-order": `(?s)fails to process message A.*has processed message B.*has processed message A.*Out of order`,
		"new-partition-skipped": `(?s)^\S+ Earlier, at 3\.0 s: [^\n]*partitions.*appends message A to orders-1.*Skipped`,
		"promoted-slave":        `(?s)loses its disk.*12\.0+ Operation: .*broker-a-1 is now the master.*Lost after delivery`,
	} {
		sc := followedScenario(t, scenario)
		s, err := Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{First: result.FirstHarmed, Count: 1})
		require.NoError(t, err)
		require.Regexp(t, steps, effectsText(s.Steps))
	}
}

func TestAnOutageIsFollowedIfNoMessageWasHarmed(t *testing.T) {
	sc, sys := librarySystem(t, "failover", "kafka")
	s, err := Follow(t.Context(), sc, sys, sc.Seed, result.Selection{First: result.FirstHarmed, Count: 1})
	require.NoError(t, err)
	require.Regexp(t, `(?s)is killed.*is now the leader.*appends message A.*Delayed: message A waits while writes are down.*Cause: `, effectsText(s.Steps))
}

func TestABacklogCanBeFollowed(t *testing.T) {
	testflag.Long(t)
	sc := followedScenario(t, "evicted-consumer")
	s, err := Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{Count: 1})
	require.NoError(t, err)
	require.Equal(t, "p1-0", s.Messages[0].ID)
	_, err = Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{First: "p0-0", Count: 1})
	require.ErrorContains(t, err, "producer-0 sent no message")
}

func TestAConsumerListsAllItsPartitions(t *testing.T) {
	sc := followedScenario(t, "two-consumers")
	s, err := Follow(t.Context(), sc, sc.Systems[0], sc.Seed, result.Selection{From: result.Int(5), Count: 1})
	require.NoError(t, err)
	var reads []string
	for _, h := range s.After(len(s.Steps) - 1) {
		if h.Kind == "consumer" {
			reads = append(reads, h.Rows[0].Facts[0].Value)
		}
	}
	require.Equal(t, []string{"t0-0", "t0-1"}, reads)
}

func followedScenario(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	data, err := os.ReadFile("testdata/followed/" + name + ".yaml")
	require.NoError(t, err)
	sc, problems := scenarios.Load(name+".yaml", data)
	require.Empty(t, problems)
	return sc
}

func TestTraceClaimsOnlyWhatItsRowsShow(t *testing.T) {
	sc := followedScenario(t, "erased")
	erased, err := Trace(sc, sc.Systems[0], sc.Seed, sim.NewMsgID(0, 80))
	require.NoError(t, err)
	require.Equal(t, "consumed", erased.Stored)

	sc = followedScenario(t, "reject-publish")
	rejected, err := Trace(sc, sc.Systems[0], sc.Seed, sim.NewMsgID(0, 16))
	require.NoError(t, err)
	require.Equal(t, "received, but never stored", rejected.Copies[1].By)
}

func TestSequencesAgreeWithTheirRuns(t *testing.T) {
	for _, c := range []struct {
		scenario, system string
		want             []string
	}{
		{"leader-then-controller", "zookeeper", []string{"produce", "append", "replicate", "readable", "ack", "deliver", "commit", "down", "role"}},
		{"groups-or-failover", "dledger", []string{"produce", "replicate", "replicated", "index", "ack", "deliver", "failed", "role"}},
		{"groups-or-failover", "controller", []string{"produce", "replicate", "replicated", "ack", "deliver", "committed", "failed"}},
		{"split-brain", "quorum", []string{"forward", "replicate", "stuck replicate", "replicated", "ack", "deliver", "commit", "remove"}},
		{"split-brain", "mirrored", []string{"produce", "replicate", "ack", "deliver", "commit", "fault", "heal"}},
	} {
		t.Run(c.scenario+"/"+c.system, func(t *testing.T) {
			sc, sys := librarySystem(t, c.scenario, c.system)
			require.Subset(t, kindsOf(checkSequence(t, sc, sys)), c.want)
		})
	}
}

var sequenceLibrary = flag.Int("sequences", 0, "follow messages in each system of the library that sends at most `N` messages")

// `make sequences` runs this.
func TestSequencesOfTheLibrary(t *testing.T) {
	if *sequenceLibrary == 0 {
		t.Skip("runs only with -sequences")
	}
	for _, e := range scenarios.LibraryCases() {
		sc, problems := e.Load()
		require.Empty(t, problems)
		for _, sys := range sc.Systems {
			if EstimateOf(sc, sys).Messages <= int64(*sequenceLibrary) {
				t.Run(sc.Name+"/"+sys.Name, func(t *testing.T) { checkSequence(t, sc, sys) })
			}
		}
	}
}

func TestFollowALostMessage(t *testing.T) {
	lost := result.Selection{First: result.FirstLost, Count: 1}
	sc, sys := librarySystem(t, "split-brain", "mirrored")
	s, err := Follow(t.Context(), sc, sys, sc.Seed, lost)
	require.NoError(t, err)
	require.True(t, s.Messages[0].Lost)
	story := slices.DeleteFunc(kindsOf(s), func(kind string) bool { return !slices.Contains([]string{"ack", "deliver", "remove", "lost"}, kind) })
	require.Equal(t, []string{"ack", "remove", "lost"}, story)

	_, err = Follow(t.Context(), sc, sc.System("quorum"), sc.Seed, lost)
	require.ErrorIs(t, err, ErrNoLoss)
}
