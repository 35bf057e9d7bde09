package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// A picture has at most maxExamples example messages, of which at most maxLostExamples are lost ones.
const (
	maxExamples     = 16
	maxLostExamples = 4
)

// Tracer records the exact state of an example message's partition at each step of that message. It works in the
// instrumented replay, where the first run has already told it when each message is acknowledged and delivered.
type Tracer struct {
	examples []*example
	replay   Run
	notes    int      // how many of the replay's notes have been read
	next     sim.Time // no example needs attention before this time, unless it gets a note
}

// example is a message that can be followed. Its times are those of the world.
type example struct {
	id                  sim.MsgID
	stream              int
	partition           int32  // -1 if its producer never learnt it
	group, consumer     string // that received it first
	offset              int64  // -1 if unknown
	due, answered, read sim.Time
	alarms              []sim.Time // the times at which a snapshot is still to be taken
	pollFrom, pollTo    sim.Time   // the time in which the high watermark is expected to pass it
	polls               int
	snapshots           []result.PictureSnapshot
	appending           bool // it got a note in the last event
}

// The replicas of an example's partition are polled after every event around its acknowledgement, at most maxPolls times.
const (
	pollBefore = 50 * sim.Millisecond
	pollAfter  = 20 * sim.Millisecond
	maxPolls   = 4000
)

// NewTracer picks the examples of a finished run: some lost messages, and others from all parts of the run.
func (r *Recorder) NewTracer(lost []sim.MsgID) *Tracer {
	h := r.Driver.History()
	byDue := func(a, b sim.MsgID) int { return cmp.Compare(h.Send(a).Due, h.Send(b).Due) }
	var all []sim.MsgID
	for p := range h.Producers {
		for seq, s := range h.Sends(p) {
			if !s.Backlog() {
				all = append(all, sim.NewMsgID(uint32(p), uint32(seq)))
			}
		}
	}
	slices.SortStableFunc(all, byDue)
	ids := pickEvenly(slices.SortedStableFunc(slices.Values(lost), byDue), maxLostExamples)
	for _, id := range pickEvenly(all, maxExamples-len(ids)) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	t := &Tracer{}
	for _, id := range ids {
		t.examples = append(t.examples, r.newExample(id))
	}
	return t
}

func pickEvenly(list []sim.MsgID, n int) []sim.MsgID {
	if len(list) <= n {
		return list
	}
	out := make([]sim.MsgID, n)
	for i := range out {
		out[i] = list[(2*i+1)*len(list)/(2*n)]
	}
	return out
}

func (r *Recorder) newExample(id sim.MsgID) *example {
	h := r.Driver.History()
	s := h.Send(id)
	e := &example{
		id: id, stream: int(s.Stream), partition: -1, offset: -1,
		due: s.Due + r.Origin, answered: workload.Never, read: workload.Never,
	}
	part := s.Part
	if s.Done != workload.Never && s.Outcome() != models.Pending {
		e.answered = s.Done + r.Origin
		e.pollFrom, e.pollTo = max(e.due, e.answered-pollBefore), e.answered+pollAfter
	}
	for g := range h.Groups {
		if i := h.Received(g, id); i > 0 && h.Deliveries[i-1].At+r.Origin < e.read {
			d := &h.Deliveries[i-1]
			e.read, e.offset, part = d.At+r.Origin, d.Offset, d.Part
			e.group, e.consumer = h.Groups[g].Name, h.Consumers[d.Consumer].Name
		}
	}
	if part != workload.NoPart {
		e.stream = h.Parts()[part].Stream
		e.partition = int32(part - h.Part(e.stream, 0))
	}
	if i := slices.IndexFunc(h.Consumers, func(c workload.ConsumerInfo) bool { return c.Stream == e.stream }); i >= 0 {
		e.group = cmp.Or(e.group, h.Groups[h.Consumers[i].Group].Name)
	}
	e.alarms = []sim.Time{e.due, e.answered, e.read}
	slices.Sort(e.alarms)
	return e
}

// IDs returns the messages that the replay has to instrument; nil for a nil Tracer.
func (t *Tracer) IDs() (ids []sim.MsgID) {
	if t != nil {
		for _, e := range t.examples {
			ids = append(ids, e.id)
		}
	}
	return ids
}

// Follow starts to follow the examples in a replay whose load is about to start.
func (t *Tracer) Follow(replay Run) {
	t.replay = replay
	replay.World.K.After = t.Poll
}

// Poll takes the snapshots that the last event of the replay calls for.
func (t *Tracer) Poll() {
	now, notes := t.replay.World.Now(), t.replay.World.Notes()
	if now < t.next && len(notes) == t.notes {
		return
	}
	fresh := notes[t.notes:]
	t.notes, t.next = len(notes), workload.Never
	for _, e := range t.examples {
		// The event of a note may append the message only after the note, so the next event is recorded too.
		wanted := e.appending
		e.appending = slices.ContainsFunc(fresh, func(n sim.Note) bool { return n.ID == e.id })
		for ; len(e.alarms) > 0 && e.alarms[0] <= now; e.alarms = e.alarms[1:] {
			wanted = true
		}
		polling := now <= e.pollTo && e.polls < maxPolls
		if wanted || e.appending || (polling && now >= e.pollFrom) {
			e.polls++
			t.snapshot(e)
		}
		if len(e.alarms) > 0 {
			t.next = min(t.next, e.alarms[0])
		}
		if polling {
			t.next = min(t.next, e.pollFrom)
		}
		if e.appending {
			t.next = now
		}
	}
}

// snapshot records the replicas of an example's partition, if they have changed.
func (t *Tracer) snapshot(e *example) {
	r := &t.replay
	s := result.PictureSnapshot{T: r.seconds(r.World.Now()), Committed: result.Never, Replicas: []result.PictureLog{}}
	known := func(n int64) result.Number {
		if n < 0 {
			return result.Never
		}
		return result.Int(n)
	}
	r.Cluster.Holdings(func(h models.Holding) {
		if h.Stream == e.stream && h.Partition == max(e.partition, 0) {
			log := result.PictureLog{
				Host: h.Host.Name, Leads: h.Leader == h.Host, End: h.End, Confirmed: known(h.Confirmed), Epoch: known(h.Epoch),
			}
			if r.Model == "rocketmq" {
				log.Written, log.Flushed = h.Written, h.Durable
			}
			s.Replicas = append(s.Replicas, log)
		}
	})
	if c, ok := r.Cluster.(models.Inspectable); ok && e.group != "" {
		s.Committed = known(c.CommittedOffset(e.group, e.stream, max(e.partition, 0)))
	}
	if n := len(e.snapshots); n == 0 || e.snapshots[n-1].Committed != s.Committed ||
		!slices.Equal(e.snapshots[n-1].Replicas, s.Replicas) || r.World.Now() > e.pollTo {
		e.snapshots = append(e.snapshots, s)
	}
}

// messages returns the examples with their replicas and snapshots.
func (r *Recorder) messages(o *Outcome) (out []result.PictureMessage) {
	if o.Tracer == nil || o.Replay == nil {
		return nil
	}
	h := r.Driver.History()
	optional := func(t sim.Time) result.Number {
		if t == workload.Never {
			return result.Never
		}
		return r.seconds(t)
	}
	for _, e := range o.Tracer.examples {
		m := result.PictureMessage{
			ID: e.id.String(), Producer: h.Producers[e.id.Producer()].Name, Consumer: e.consumer, Group: e.group,
			Sent: r.seconds(e.due), Told: h.Send(e.id).Outcome().String(), Answered: optional(e.answered),
			Read: optional(e.read), Lost: slices.Contains(o.Lost, e.id), Offset: result.Never, Copies: []result.Copy{},
		}
		if e.partition >= 0 {
			m.Stream = h.Parts()[h.Part(e.stream, e.partition)].Name
		}
		if replayed := o.Tracer.replay.Driver.History(); e.offset < 0 && replayed.Send(e.id) != nil {
			e.offset = replayed.Detail(e.id).Offset
		}
		if e.offset >= 0 {
			m.Offset = result.Int(e.offset)
		}
		for _, c := range o.Copies(o.Replay.Biography(nil, e.id)) {
			if !c.Process.IsNever() || !c.Cache.IsNever() {
				m.Copies = append(m.Copies, c)
			}
		}
		m.Snapshots = atSteps(e.snapshots, &m)
		out = append(out, m)
	}
	return out
}

// atSteps keeps the snapshots that show a step of the message: the last one at each time at which something happened
// to it, and those in which the end or the high watermark of the leader passes its offset.
func atSteps(all []result.PictureSnapshot, m *result.PictureMessage) (kept []result.PictureSnapshot) {
	steps := []result.Number{m.Sent, m.Answered, m.Read}
	for _, c := range m.Copies {
		steps = append(steps, c.Cache)
		if c.Cache.IsNever() {
			steps = append(steps, c.Process)
		}
		if m.Read.IsNever() {
			steps = append(steps, c.Gone)
		}
	}
	beyond := func(s *result.PictureSnapshot) (n int) {
		for _, l := range s.Replicas {
			for _, position := range []result.Number{result.Int(l.End), l.Confirmed} {
				if l.Leads && !m.Offset.IsNever() && !position.IsNever() && position > m.Offset {
					n++
				}
			}
		}
		return n
	}
	for i := range all {
		s := &all[i]
		current := func(t result.Number) bool {
			return !t.IsNever() && (s.T <= t || i == 0) && (i == len(all)-1 || t < all[i+1].T)
		}
		if slices.ContainsFunc(steps, current) || (i > 0 && beyond(s) != beyond(&all[i-1])) {
			kept = append(kept, *s)
		}
	}
	return kept
}
