package harm

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const sec = sim.Second

// A made-up broker and its clients.
var (
	producer, first, second = &sim.Host{Name: "p"}, &sim.Host{Name: "c0"}, &sim.Host{Name: "c1"}
	leader, follower        = &sim.Host{Name: "s0"}, &sim.Host{Name: "s1"}

	model = blocker.NewTable("test").With(blocker.Dialect{Errors: map[string]blocker.Kind{"TIMEOUT": blocker.Waiting, "FULL": blocker.QueueFull}})
	stale = model.Add(blocker.Rule{ID: "stale", Kind: blocker.StaleRoute, Msg: "the route is stale"}).At(nil)
	full  = model.Add(blocker.Rule{ID: "full", Kind: blocker.QueueFull, Msg: "the queue is full"}).At(nil)
	_     = model.Add(blocker.Rule{ID: "twice", Kind: blocker.NotGuaranteed, Role: blocker.AppendedTwice, Explains: []string{"retries"}, Msg: "stored twice"})
)

// writes are Samples that have seen only the producer wait.
type writes []Share

func (w writes) Writes(int, uint32) []Share                { return w }
func (writes) Failures(int, uint32) []Share                { return nil }
func (writes) Reads(int, uint32) []Share                   { return nil }
func (writes) Besides(int, uint32, sim.Time) blocker.Cause { return blocker.Cause{} }
func (writes) AtLimit(int, sim.Time) bool                  { return false }

type fixture struct{ Run }

func newFixture(waits ...Share) *fixture {
	h := workload.NewHistory([]workload.StreamInfo{{Name: "t", Partitions: []string{"t-0"}}}, []workload.ProducerInfo{{Name: "p"}},
		[]workload.GroupInfo{{Name: "g"}}, []workload.ConsumerInfo{{Name: "c0"}, {Name: "c1"}}, []string{""})
	return &fixture{Run{
		History: h, Trace: &sim.Trace{}, Hosts: []*sim.Host{producer, first, second, leader, follower},
		Faults: &Faults{brokers: []*sim.Host{leader, follower}}, Rules: model, Samples: writes(waits),
	}}
}

func (f *fixture) send(due, done sim.Time, a models.Answer) sim.MsgID {
	id := f.History.NextID(0)
	f.History.BeginSend(id, due, due, 0, 0, false)
	f.History.EndSend(id, done, a)
	return id
}

func (f *fixture) store(at sim.Time) sim.MsgID {
	return f.send(at, at, models.Answer{Outcome: models.Acked})
}

func (f *fixture) deliver(at sim.Time, consumer int, offset int64, id sim.MsgID) ledger.Victim {
	f.History.Deliver(at, consumer, 0, 0, offset, id, true, false)
	return ledger.Victim{ID: id, Delivery: int32(len(f.History.Deliveries) - 1)}
}

func (f *fixture) losesPower(h *sim.Host, at sim.Time) {
	f.Trace.Events = append(f.Trace.Events, sim.DomainEvent{At: at, Host: h, Kind: "host-down"})
}

// counts maps the messages of causes to how many victims have them.
type counts map[string]int64

func (f *fixture) explain(h result.Harm, victims ...ledger.Victim) counts {
	if h.Status == "" {
		h.Reasons = []result.Reason{{Text: i18n.Raw("That is allowed.")}}
	}
	got := counts{}
	for _, s := range Explain(f.Run, &result.Result{Harms: []result.Harm{h}}, [][]ledger.Victim{victims})[0] {
		got[s.Reason().Text.En] += s.Count
	}
	return got
}

func TestUnsentMessagesOfAProducerThatIsDown(t *testing.T) {
	f := newFixture(Share{Cause: stale, To: 10 * sec})
	f.losesPower(producer, sec)
	f.store(4 * sec)
	for _, due := range []sim.Time{2 * sec, 3 * sec, 5 * sec} {
		f.History.Miss(0, due, due, 0)
	}
	require.Equal(t, counts{"p is not running when they fall due": 2, "the route is stale": 1},
		f.explain(result.Harm{Kind: result.HarmFailed, Status: result.Unsent}))
}

func TestTheErrorSelectsAmongTheSamples(t *testing.T) {
	for _, c := range []struct {
		name, status string
		outcome      models.Outcome
		kind         result.HarmKind
		due, done    sim.Time
		want         string
	}{
		{"no response: the longest wait", "TIMEOUT", models.Unknown, result.HarmUnknown, 0, 9 * sec, "the queue is full"},
		{"a refusal: what held then", "OTHER", models.Rejected, result.HarmFailed, 0, 9 * sec, "the route is stale"},
		{"an error that names its kind", "FULL", models.Rejected, result.HarmFailed, 0, 9 * sec, "the queue is full"},
		{"no sample", "OTHER", models.Rejected, result.HarmFailed, 20 * sec, 21 * sec, "mqsim cannot tell"},
	} {
		f := newFixture(Share{Cause: full, To: 8 * sec}, Share{Cause: stale, From: 8 * sec, To: 10 * sec})
		f.send(c.due, c.done, models.Answer{Outcome: c.outcome, Reason: c.status})
		require.Equal(t, counts{c.want: 1}, f.explain(result.Harm{Kind: c.kind, Status: c.status}), c.name)
	}
}

func TestDuplicateAfterATakeover(t *testing.T) {
	f := newFixture()
	f.Trace.Readings = []*sim.Reading{{Consumer: first, Part: "t-0", Start: sim.NoCommit}, {Consumer: second, Part: "t-0", Start: sim.NoCommit, From: 5 * sec}}
	id := f.store(sec)
	f.deliver(2*sec, 0, 0, id)
	again, h := f.deliver(6*sec, 1, 0, id), result.Harm{Kind: result.HarmDuplicate}
	require.Equal(t, counts{ruleUnnoticedTakeover.At(first, first).Message().En: 1}, f.explain(h, again))
	f.losesPower(first, 3*sec)
	require.Equal(t, counts{"c0 lost power before it had committed its offsets": 1}, f.explain(h, again))
}

func TestARuleOfTheModelExplainsOnlyItsLines(t *testing.T) {
	f := newFixture()
	id := f.store(sec)
	f.deliver(2*sec, 0, 0, id)
	again := f.deliver(3*sec, 0, 1, id)
	require.Equal(t, counts{"stored twice": 1}, f.explain(result.Harm{Kind: result.HarmDuplicate, By: "retries"}, again))
	require.Equal(t, counts{"that is allowed": 1}, f.explain(result.Harm{Kind: result.HarmDuplicate, By: "other"}, again))
	f.Rules = nil
	require.Equal(t, counts{"that is allowed": 1}, f.explain(result.Harm{Kind: result.HarmDuplicate, By: "retries"}, again))
}

func TestASlowerConsumerIsOvertaken(t *testing.T) {
	f := newFixture()
	f.History.Consumers[0].Process = sec
	early, late := f.store(sec), f.store(sec)
	f.deliver(sec, 1, -1, late)
	require.Equal(t, counts{ruleSlowerConsumer.At(first, first, sec).Message().En: 1},
		f.explain(result.Harm{Kind: result.HarmReordered}, f.deliver(2*sec, 0, -1, early)))
}

func TestOnlyATracedLossGetsItsEvents(t *testing.T) {
	f := newFixture()
	traced, untraced := f.store(sec), f.store(sec)
	f.losesPower(leader, 2*sec)
	f.Findings = []autopsy.Finding{{
		ID: traced, Replicas: []autopsy.Replica{{Host: "s0", State: autopsy.Removed}}, NewLeader: &autopsy.Takeover{At: 5 * sec, Host: "s1"},
	}}
	require.Equal(t, counts{"s0 lost power, and s1, which took over, never received these messages; that is allowed": 1, "that is allowed": 1},
		f.explain(result.Harm{Kind: result.HarmLost, Cause: autopsy.TruncatedByLeader}, ledger.Victim{ID: traced}, ledger.Victim{ID: untraced}))
}

func TestTheSameCauseOnTwoHostsIsOneShare(t *testing.T) {
	var all tally
	for _, c := range []blocker.Cause{stale, befell(ruleCrashed, first), befell(ruleCrashed, second), befell(ruleCrashed, second)} {
		all.add(c, 0)
	}
	shares := all.shares(func(string) bool { return false })
	require.Len(t, shares, 2)
	require.Equal(t, "c1 crashed (likewise for c0)", shares[0].Message().En)
	require.EqualValues(t, 3, shares[0].Count)
}

func TestLikewiseLeavesNoDoubtAboutTheRole(t *testing.T) {
	isServer := func(host string) bool { return host == "s0" || host == "s1" || host == "s2" }
	separated := func(a, b string) blocker.Cause { return ruleSeparated.At(nil, blocker.Named(a), blocker.Named(b)) }
	var all tally
	for _, c := range []blocker.Cause{separated("s0", "s1"), separated("s1", "s2"), separated("c0", "s0"), separated("c1", "s0")} {
		all.add(c, 0)
	}
	var texts []string
	for _, s := range all.shares(isServer) {
		texts = append(texts, s.Message().En)
	}
	require.Equal(t, []string{
		"a network partition separated c0 from s0 (likewise for c1)", "a network partition separated s0 from s1", "a network partition separated s1 from s2",
	}, texts)
}
