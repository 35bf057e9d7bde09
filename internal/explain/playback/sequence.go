package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// maxSteps bounds the recording, before its repetitions are folded.
	maxSteps = 2000
	// A change on a host within settleTime of a step there is an effect of that step.
	settleTime = 2 * sim.Millisecond
	// The hosts are polled after every event for busyTime after a step, and otherwise once in idlePoll.
	busyTime = 5 * sim.Millisecond
	idlePoll = 20 * sim.Millisecond
	// A request that takes longer than stuckAfter is shown as held up.
	stuckAfter = sim.Second
	// The initial state is taken during the leadIn before a sequence, because its first event may already be a step.
	leadIn = 200 * sim.Millisecond
)

// Sequencers record several sequences in one repetition of a run. They implement sim.Tap.
type Sequencers []*sequencer

// sequencer records one sequence. Its times are those of the world.
type sequencer struct {
	Run
	plan        *Plan
	viewer      models.Viewer
	from, until sim.Time
	truncated   bool

	steps    []*step
	inFlight map[*sim.Conn][]*transfer // by the receiver's end
	stuck    []*transfer               // all that are shown; some may turn out to be stuck
	fetches  map[call]*transfer        // that have no response yet
	receipts []receipt
	repeated map[repetition]*result.SequenceRequest // since the last step that concerned a message or had an effect
	routed   map[int]models.Routing                 // the last routing of each message

	hosts                []*hostWatch
	events               int              // how many domain events have been read
	notes                int              // how many notes of the world have been read
	deliveries, failures int              // how many deliveries and failures of the history have been read
	sends                []models.Outcome // of the followed messages, as last read
	busyUntil, nextPoll  sim.Time
	changed              sim.Time // when the state of a host last did
	fresh                *step    // the last step that was added since the last poll
}

// step is a step with the states of the hosts that it changed.
type step struct {
	result.SequenceStep
	at     sim.Time
	states []hostState
	fault  *faultEdge // its effect is worded last
	// operation is the name of the operation that it shows, if any.
	operation string
}

// transfer is a request on its way.
type transfer struct {
	m             any
	to            *sim.Conn
	request       result.SequenceRequest
	aborted       []int // see models.Request
	shown         bool
	sent, arrived sim.Time
}

// call identifies a request by the server's end of its connection.
type call struct {
	conn        *sim.Conn
	correlation int32
}

// receipt says that a message was sent to a host, which has not yet referred to it.
type receipt struct {
	models.Receipt
	in *transfer
}

// repetition is what makes requests equal that concern no followed message.
type repetition struct{ kind, from, to, detail string }

// RecordSequences records plans in a repetition of their run, which has not begun yet.
func RecordSequences(run Run, cluster models.Viewable, plans []*Plan) (all Sequencers) {
	var followed []sim.MsgID
	for _, p := range plans {
		followed = append(followed, p.ids...)
		s := &sequencer{
			Run: run, plan: p, from: run.Origin + p.from, until: run.Origin + min(p.until, workload.Never/2),
			inFlight: map[*sim.Conn][]*transfer{}, fetches: map[call]*transfer{},
			repeated: map[repetition]*result.SequenceRequest{}, routed: map[int]models.Routing{}, sends: make([]models.Outcome, len(p.ids)),
		}
		numbers := map[sim.MsgID]int{}
		for i, id := range p.ids {
			numbers[id] = i + 1
		}
		s.viewer = cluster.NewViewer(&models.Focus{
			Arena: &run.World.Arena, Numbers: numbers, Partitions: p.partitions, CommitLog: p.selection.CommitLog, Omit: p.selection.Omit, Routed: s.route,
		})
		all = append(all, s)
	}
	run.World.WatchAlso(followed)
	run.World.SetTap(all)
	run.World.K.After = all.Poll
	return all
}

// Sent implements sim.Tap.
func (all Sequencers) Sent(c *sim.Conn, m any) {
	for _, s := range all {
		if s.World.Now() <= s.until {
			s.sent(c, m)
		}
	}
}

// Received implements sim.Tap.
func (all Sequencers) Received(c *sim.Conn, m any) {
	for _, s := range all {
		s.received(c, m)
	}
}

// Poll looks at the hosts after an event, if that is due.
func (all Sequencers) Poll() {
	for _, s := range all {
		now := s.World.Now()
		due := s.hosts == nil || now <= s.busyUntil || now >= s.nextPoll || s.hasNews()
		switch {
		case !due:
			continue
		case s.recording():
			s.readEvents()
			s.poll()
		case max(s.Origin, s.from-leadIn) < now && now < s.from:
			s.takeInitialState()
		}

		s.nextPoll = now + idlePoll
		if s.plan.selection.Whole { // such a run is mostly idle, so the longer nothing changes, the less often it is polled
			s.nextPoll += min(sim.Second, (now-max(s.from, s.changed))/16)
		}
	}
}

// hasNews reports whether the run has recorded something since the last poll.
func (s *sequencer) hasNews() bool {
	notes := s.notes
	s.notes = len(s.World.Notes())
	return notes < s.notes || s.events < len(s.World.Trace.Events) || s.readHistory()
}

// Done reports whether the rest of the run can add nothing.
func (all Sequencers) Done() bool {
	return !slices.ContainsFunc(all, func(s *sequencer) bool { return s.World.Now() <= s.until+stuckAfter })
}

// recording reports whether the present time is within the sequence. It takes the initial state if that is still missing.
func (s *sequencer) recording() bool {
	now := s.World.Now()
	if now < s.from || now > s.until {
		return false
	}
	if s.hosts == nil {
		s.takeInitialState()
	}
	return true
}

func (s *sequencer) sent(c *sim.Conn, m any) {
	r := s.viewer.Describe(c, m)
	now := s.World.Now()
	t := &transfer{m: m, to: c.Other(), sent: now, arrived: workload.Never, aborted: r.Aborted, request: result.SequenceRequest{
		Kind: r.Kind, From: c.Host().Name, To: c.Peer.Name, Sent: s.seconds(now), Detail: r.Detail, Failed: r.Failed,
		Messages: append(r.Names, s.settle(c, r.Settles)...), Carries: len(r.Carries) > 0, Others: r.Others,
	}}
	for _, carried := range r.Carries {
		s.receipts = append(s.receipts, receipt{carried, t})
		t.request.Messages = append(t.request.Messages, carried.Message)
	}
	if r.Response {
		s.answer(call{c, r.Correlation}, t.request.Carries)
	}
	if r.Kind == "" {
		return
	}
	if r.CommittedLocally && s.recording() {
		s.commitLocally(r.Names)
	}
	t.shown = (len(t.request.Messages) > 0 || slices.Contains(s.plan.selection.Requests, r.Kind)) && s.recording()
	if t.shown {
		s.busyUntil, s.stuck = now+busyTime, append(s.stuck, t)
	}
	if r.Kind == result.RequestFetch {
		s.fetches[call{t.to, r.Correlation}] = t
	}
	if t.shown || t.request.Carries || r.Kind == result.RequestFetch {
		word(&t.request, cmp.Or(r.WordedAs, r.Kind))
		s.inFlight[t.to] = append(s.inFlight[t.to], t)
	}
}

// settle returns the messages that a host refers to, and forgets their receipts.
func (s *sequencer) settle(c *sim.Conn, settlements []models.Settlement) (messages []int) {
	for _, x := range settlements {
		s.receipts = slices.DeleteFunc(s.receipts, func(r receipt) bool {
			own := r.in.arrived != workload.Never && (r.in.to == c || (r.Scope != "" && r.in.to.Host() == c.Host()))
			found := own && r.Scope == x.Scope && x.From <= r.Position && r.Position <= x.To
			if found && !slices.Contains(messages, r.Message) {
				messages = append(messages, r.Message)
			}
			return found
		})
	}
	return messages
}

// answer ends a fetch. If the response has followed messages, the fetch becomes a step in hindsight.
func (s *sequencer) answer(c call, carries bool) {
	t := s.fetches[c]
	delete(s.fetches, c)
	if t != nil && carries && !t.shown && t.arrived != workload.Never && s.recording() {
		s.steps = append(s.steps, &step{at: t.arrived, SequenceStep: result.SequenceStep{Request: &t.request}})
	}
}

func (s *sequencer) received(c *sim.Conn, m any) {
	list := s.inFlight[c]
	i := slices.IndexFunc(list, func(t *transfer) bool { return t.m == m })
	if i < 0 {
		return
	}
	// Those before it have arrived too, although the server may still be spending CPU time on them.
	s.inFlight[c] = list[i+1:]
	for _, t := range list[:i+1] {
		s.arrive(t)
	}
}

func (s *sequencer) arrive(t *transfer) {
	t.arrived = s.World.Now()
	if !t.shown || !s.recording() || s.repeats(&t.request) {
		return
	}
	s.poll() // what has changed so far is no effect of this request
	s.addStep(t.request.To).Request = &t.request
	if w := s.host(t.request.To); w != nil && t.request.Kind == result.RequestDeliver {
		w.receive(t.request.Messages, t.aborted)
	}
}

// repeats reports whether a request only repeats an earlier one, and counts it there.
func (s *sequencer) repeats(r *result.SequenceRequest) bool {
	if len(r.Messages) > 0 {
		clear(s.repeated)
		return false
	}
	key := repetition{r.Kind, r.From, r.To, r.Detail}
	if !slices.Contains([]string{result.RequestZooKeeper, result.RequestVote, result.RequestGroup, result.RequestMetadata, result.RequestTransaction}, r.Kind) {
		key.detail = "" // it has only positions
	}
	if first := s.repeated[key]; first != nil && r.Kind != result.RequestTransaction {
		first.Repeats++
		return true
	}
	s.repeated[key] = r
	return false
}

// addStep adds a step at the present time, and makes it the latest one of some hosts.
func (s *sequencer) addStep(hosts ...string) *step {
	now := s.World.Now()
	added := &step{at: now}
	s.steps, s.fresh, s.busyUntil = append(s.steps, added), added, now+busyTime
	s.makeLatest(added, hosts...)
	if len(s.steps) >= maxSteps {
		s.until, s.truncated = now, true
	}
	return added
}

func (s *sequencer) makeLatest(x *step, hosts ...string) {
	for _, name := range hosts {
		if w := s.host(name); w != nil {
			w.latest = x
		}
	}
}

// route adds what an exchange does as a step. Several nodes may report the same.
func (s *sequencer) route(r models.Routing) {
	if s.routed[r.Message] == r || !s.recording() {
		return
	}
	s.routed[r.Message] = r
	s.addStep(r.Host.Name).Effects = []result.SequenceEffect{routingEffect(r)}
}

// stuckSteps returns a step for each request that was held up or never arrived, at the time when it was sent.
func (s *sequencer) stuckSteps() (steps []*step) {
	clear(s.repeated)
	for _, t := range s.stuck {
		if min(t.arrived, s.World.Now())-t.sent < stuckAfter && (t.arrived != workload.Never || t.to.Open()) {
			continue
		}
		r := t.request
		r.Stuck, r.Repeats = true, 0
		if !s.repeats(&r) {
			r.Text = i18n.Textf("%s %s", r.Text, s.describeFate(t))
			steps = append(steps, &step{at: t.sent, SequenceStep: result.SequenceStep{Request: &r}})
		}
	}
	return steps
}

// describeFate says what becomes of a request that does not get through.
func (s *sequencer) describeFate(t *transfer) i18n.Text {
	switch {
	case s.plan.selection.Whole: // on the front page, a repair may yet let it arrive
		return i18n.T("This does not get through.")
	case t.arrived == workload.Never && !t.to.Open():
		return i18n.T("This never arrives.")
	}
	return i18n.T("This is held up on the way.")
}

// Sequences returns what has been recorded, in the order of the plans.
func (all Sequencers) Sequences() (out []*result.Sequence) {
	for _, s := range all {
		steps := slices.Concat(s.wordFaults(), s.operationSteps(), s.steps, s.stuckSteps())
		slices.SortStableFunc(steps, func(a, b *step) int { return cmp.Compare(a.at, b.at) })
		out = append(out, s.edit(steps))
	}
	return out
}
