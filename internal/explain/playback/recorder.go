package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Recorder samples a simulated run after each domain event and at each step of the series. It runs between events and
// never stops the event loop, because the points at which the loop stops are part of the trace hash. Poll and Stop
// accept a nil Recorder.
type Recorder struct {
	samples
	clients *clients
	events  int      // the number of domain events at the last sample
	next    sim.Time // when the next sample is due
	// streams are the partitions that are shown, as they were at the last sample. The test messages that follow would prolong a split brain.
	streams []result.PictureStream
}

// Record starts to record a run whose load is about to start.
func Record(run Run) *Recorder {
	n := len(run.Driver.History().Parts())
	r := &Recorder{samples: samples{
		Run: run, replicas: make([][]*replica, n), leaders: make([]*sim.Host, n), cuts: map[result.Number][]cut{},
	}}
	r.clients = newClients(&r.samples)
	run.World.K.After = r.Poll
	r.sample()
	return r
}

// Poll takes a sample if one is due.
func (r *Recorder) Poll() {
	if r != nil && (r.World.Now() >= r.next || len(r.World.Trace.Events) != r.events) {
		r.sample()
	}
}

// Stop takes the last sample.
func (r *Recorder) Stop() {
	if r == nil {
		return
	}
	r.sample()
	r.World.K.After = nil

	h := r.Driver.History()
	for i, part := range h.Parts()[:min(len(h.Parts()), maxPartitions)] {
		r.streams = append(r.streams, r.stream(part.Name, part.Stream, int32(i)-int32(h.Part(part.Stream, 0))))
	}
}

func (r *Recorder) sample() {
	w, h := r.World, r.Driver.History()
	fresh := w.Trace.Events[min(r.events, len(w.Trace.Events)):]
	if slices.ContainsFunc(fresh, func(e sim.DomainEvent) bool { return e.Kind == "fault-start" }) {
		r.cuts[r.seconds(w.Now())] = currentCuts(w)
	}
	r.events, r.next = len(w.Trace.Events), w.Now()+checker.Step
	r.begin(w.Now())
	r.Cluster.Holdings(func(v models.Holding) {
		if partition := h.Part(v.Stream, v.Partition); partition != workload.NoPart {
			r.add(int(partition), &v)
			if c, ok := r.Cluster.(segmented); ok && partition < maxPartitions {
				r.replicaOn(int(partition), v.Host).segments.set(r.seconds(w.Now()), c.SegmentBases(v.Host, v.Stream, v.Partition))
			}
		}
	})
	r.finish()
	r.clients.sample()
}

// Outcome is what is known about a run only after it has ended.
type Outcome struct {
	Timeline []result.Moment
	Lost     []sim.MsgID
	// Replay is the world of the instrumented replay, and Findings are the causes of loss that it found. Tracer
	// followed the examples through it. Each is nil if that did not take place.
	Replay   *sim.World
	Findings []autopsy.Finding
	Tracer   *Tracer
	// Copies converts the trace of a message to its replicas.
	Copies func([]sim.Note) []result.Copy
}

// Picture returns the playback data of the run; nil for a nil Recorder.
func (r *Recorder) Picture(o Outcome) *result.Picture {
	if r == nil {
		return nil
	}
	h := r.Driver.History()
	p := r.newPicture(r.clients.result(), o.Timeline)
	p.Troubles, p.Harms, p.Messages = r.troubles(), r.harms(&o), r.messages(&o)
	shown := h.Parts()[:len(r.streams)]
	p.StreamsOmitted = len(h.Parts()) - len(shown)
	dueMessages, positions := r.dueMessages(&o, len(shown)), r.positions()
	for i, part := range shown {
		stream := r.streams[i]
		stream.Of, stream.Queue, stream.Gaps = h.Streams[part.Stream].Name, r.isQueue(i), gaps(dueMessages[i])
		p.Streams = append(p.Streams, stream)
		due, consumed := r.dueBySample(dueMessages[i]), make([]int64, len(r.times))
		for group, position := range positions[i] {
			if position == nil {
				continue
			}
			p.Reads = append(p.Reads, result.PictureRead{
				Stream: part.Name, Group: h.Groups[group].Name, Points: r.readPoints(position, due),
			})
			for k := range consumed {
				consumed[k] = max(consumed[k], position[min(k, len(position)-1)])
			}
		}
		r.addReplicas(p, i, part.Name, r.published(i, consumed, due), due)
	}
	return p
}

// stream returns a partition with the history of its in-sync replicas and its split brains.
func (r *Run) stream(name string, stream int, partition int32) result.PictureStream {
	out := result.PictureStream{Name: name}
	for _, c := range r.World.Trace.InSync {
		if c.Part != name {
			continue
		}
		if c.At <= r.Origin {
			out.InSync = nil // only the last change of the setup counts
		}
		out.InSync = append(out.InSync, result.PictureSet{From: r.seconds(max(c.At, r.Origin)), Hosts: c.Hosts})
	}
	if c, ok := r.Cluster.(models.Inspectable); ok {
		for _, s := range c.SplitBrains(stream, partition) {
			out.SplitBrains = append(out.SplitBrains, [2]result.Number{r.seconds(s[0]), r.seconds(s[1])})
		}
	}
	return out
}

// positions returns how far each group has read, by partition, group and sample. A list ends with the group's last
// delivery, and is nil if there was none.
func (r *Recorder) positions() [][][]int64 {
	h := r.Driver.History()
	all := make([][][]int64, maxPartitions)
	for i := range all {
		all[i] = make([][]int64, len(h.Groups))
	}
	index := 0
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		if d.Part >= maxPartitions || d.Flags&workload.First == 0 {
			continue
		}
		for index < len(r.times)-1 && r.times[index] < d.At+r.Origin {
			index++
		}
		list := &all[d.Part][h.Consumers[d.Consumer].Group]
		if *list == nil {
			*list = []int64{0}
		}
		for len(*list) <= index {
			*list = append(*list, (*list)[len(*list)-1])
		}
		if position := &(*list)[index]; d.Offset >= 0 {
			*position = max(*position, d.Offset+1)
		} else {
			*position++
		}
	}
	return all
}

// published returns by sample how many messages a queue has received: those that were consumed and those that its
// fullest replica holds. It returns nil for a log.
func (r *Recorder) published(partition int, consumed, due []int64) (out []int64) {
	if !r.isQueue(partition) {
		return nil
	}
	for i := range r.times {
		out = append(out, min(due[i], consumed[i]+r.deepest(partition, int32(i))))
	}
	return out
}

// dueMessage is a message that the workload was to send.
type dueMessage struct {
	at     sim.Time
	stored bool
}

// dueMessages returns the messages of the first n partitions, in order of due time.
func (r *Recorder) dueMessages(o *Outcome, n int) [][]dueMessage {
	h := r.Driver.History()
	lists := make([][]dueMessage, n)
	add := func(producer int, routed uint32, m dueMessage) {
		for s := range h.Streams {
			partition := routed
			switch {
			case !h.Producers[producer].Reached(s):
				continue
			case len(h.Streams[s].Partitions) == 1:
				partition = h.Part(s, 0)
			case routed == workload.NoPart || h.Parts()[routed].Stream != s:
				continue
			}
			if int(partition) < n {
				lists[partition] = append(lists[partition], m)
			}
		}
	}
	dropped := map[sim.MsgID]bool{}
	for _, f := range o.Findings {
		switch f.Cause {
		case autopsy.ProcessBuffer, autopsy.AckedWhileHomeDown, autopsy.Unroutable, autopsy.TakenForRepeated:
			dropped[f.ID] = true
		}
	}
	for p := range h.Producers {
		for seq, s := range h.Sends(p) {
			id := sim.NewMsgID(uint32(p), uint32(seq))
			kept := s.Outcome() == models.Acked && !dropped[id] && r.World.WhyDropped(id) == ""
			add(p, s.Part, dueMessage{s.Due, kept || s.Served() || s.OnDisk() || h.ReceivedByAny(id)})
		}
	}
	for _, m := range h.Missed {
		add(int(m.Producer), m.Part, dueMessage{at: m.Due})
	}
	for _, list := range lists {
		slices.SortStableFunc(list, func(a, b dueMessage) int { return cmp.Compare(a.at, b.at) })
	}
	return lists
}

// dueBySample counts the messages that were due by each sample.
func (r *Recorder) dueBySample(list []dueMessage) []int64 {
	out, n := make([]int64, len(r.times)), 0
	for i, t := range r.times {
		for n < len(list) && list[n].at+r.Origin <= t {
			n++
		}
		out[i] = int64(n)
	}
	return out
}

// gaps returns the ranges of messages that no server stored. It joins ranges that lie close together.
func gaps(list []dueMessage) (out [][2]int64) {
	near := int64(len(list)) / resolution
	for i, m := range list {
		switch n := len(out); {
		case m.stored:
		case n > 0 && int64(i)-out[n-1][1] <= near:
			out[n-1][1] = int64(i) + 1
		default:
			out = append(out, [2]int64{int64(i), int64(i) + 1})
		}
	}
	return out
}
