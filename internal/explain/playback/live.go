package playback

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// LiveWindow is how much of a served run a LiveRecorder keeps.
const LiveWindow = 60 * sim.Second

// Gateway reports what the external clients of a served cluster do.
type Gateway interface {
	// Counts returns the messages of one tenth of a second of the run, by their outcome.
	Counts(tenth int64) (due, acked, rejected, unknown int64)
	// Clients visits each client once for each stream that it writes or reads, in order of arrival.
	Clients(visit func(ExternalClient))
	// Reads visits the next offset of each group in each partition or queue.
	Reads(visit func(group string, stream int, partition int32, next int64))
}

// ViewFunc returns the view of a served run as if it ended now. leaders are the first known leaders of its partitions.
type ViewFunc func(leaders []InitialLeader) *runview.Run

// InitialLeader is the first leader of a partition; Host is nil if it never had one.
type InitialLeader struct {
	Partition string
	Host      *sim.Host
}

// LiveRecorder keeps the last minute of a served run. It takes a sample only when asked.
type LiveRecorder struct {
	samples
	view       ViewFunc
	partitions []*livePartition
	clients    []*liveClient
	reads      []*liveRead
	outages    outages
	recent     recent
}

// livePartition is a partition or queue of a served cluster.
type livePartition struct {
	InitialLeader
	stream    int
	partition int32
	received  []int64  // the number of messages so far, by sample
	written   sim.Time // when it last received one
	unserved  sim.Time // since when no leader serves it; -1 if one does
}

// liveRead holds the positions of a group in a partition, by sample.
type liveRead struct {
	group     string
	partition int
	positions []int64
}

// recent caches the roles and the timeline of the last minute until the run has news.
type recent struct {
	roles    []result.Role
	timeline []result.Moment
	version  [6]int
	expires  sim.Time // when the first entry leaves the window
}

// RecordLive starts to record a served run.
func RecordLive(run Run, view ViewFunc) *LiveRecorder {
	return &LiveRecorder{samples: samples{Run: run, cuts: map[result.Number][]cut{}}, view: view}
}

// Sample takes a sample between two steps of the run, and returns the last minute as a result without identity.
func (l *LiveRecorder) Sample(g Gateway) *result.Result {
	now := l.World.Now()
	from := max(l.Origin, now-LiveWindow)
	if len(l.times) > 0 && l.now() < from { // no sample lies within the window
		*l = LiveRecorder{samples: samples{Run: l.Run, cuts: l.cuts}, view: l.view, outages: l.outages}
	}
	l.forget(from)
	l.sampleServers(g, from, now)
	l.finish()
	l.sampleClients(g, from)
	l.sampleOutages(g)
	l.refreshTimeline(from)
	return l.result(g, from)
}

func (l *LiveRecorder) sampleServers(g Gateway, from, now sim.Time) {
	var held []models.Holding
	l.Cluster.Holdings(func(h models.Holding) { held = append(held, h) })
	if len(l.times) == 0 && now > from { // the messages that all replicas have may be older than the window
		old := slices.Clone(held)
		for i := range old {
			for _, h := range held {
				if h.Stream == old[i].Stream && h.Partition == old[i].Partition {
					old[i].End = min(old[i].End, h.End)
				}
			}
			old[i].Confirmed = min(old[i].Confirmed, old[i].End)
		}
		l.record(g, old, from)
		l.record(g, old, now-1)
	}
	l.record(g, held, now)
}

// record adds a sample of the replicas and of the groups' positions.
func (l *LiveRecorder) record(g Gateway, held []models.Holding, now sim.Time) {
	index := l.begin(now)
	for i := range held {
		h := &held[i]
		partition := l.find(h.Stream, h.Partition)
		if partition < 0 {
			partition = len(l.partitions)
			l.partitions = append(l.partitions, &livePartition{
				InitialLeader: InitialLeader{Partition: l.Cluster.PartitionName(h.Stream, h.Partition)},
				stream:        h.Stream, partition: h.Partition, received: make([]int64, index), unserved: -1,
			})
			l.replicas, l.leaders = append(l.replicas, nil), append(l.leaders, nil)
		}
		if p := l.partitions[partition]; h.Leads && p.Host == nil {
			p.Host = h.Host
		}
		l.add(partition, h)
	}
	stored, consumed := make([]int64, len(l.partitions)), make([]int64, len(l.partitions))
	for _, h := range held {
		i := l.find(h.Stream, h.Partition)
		stored[i] = max(stored[i], h.End)
	}
	g.Reads(func(group string, stream int, partition int32, next int64) {
		if i := l.find(stream, partition); i >= 0 && i < maxPartitions {
			l.addRead(group, i, index, next)
			if l.isQueue(i) {
				consumed[i] = max(consumed[i], next)
			}
		}
	})
	for i, p := range l.partitions {
		n := stored[i] + consumed[i]
		if index > 0 {
			n = max(n, p.received[index-1])
			if n > p.received[index-1] {
				p.written = now
			}
		}
		p.received = append(p.received[:index], n)
	}
}

// find returns the index of a partition, or -1 if it has not been seen.
func (l *LiveRecorder) find(stream int, partition int32) int {
	return slices.IndexFunc(l.partitions, func(p *livePartition) bool {
		return p.stream == stream && p.partition == partition
	})
}

func (l *LiveRecorder) addRead(group string, partition, index int, next int64) {
	i := slices.IndexFunc(l.reads, func(r *liveRead) bool { return r.group == group && r.partition == partition })
	if i < 0 {
		i = len(l.reads)
		l.reads = append(l.reads, &liveRead{group, partition, []int64{next}})
	}
	r := l.reads[i]
	if len(r.positions) > index { // another member of the group
		r.positions[index] = max(r.positions[index], next)
		return
	}
	for len(r.positions) < index {
		r.positions = append(r.positions, r.positions[len(r.positions)-1])
	}
	r.positions = append(r.positions, next)
}

// forget drops the samples before a time, except for the last of them.
func (l *LiveRecorder) forget(before sim.Time) {
	n := 0
	for n+1 < len(l.times) && l.times[n+1] <= before {
		n++
	}
	if n == 0 {
		return
	}
	l.drop(n)
	for _, p := range l.partitions {
		p.received = slices.Delete(p.received, 0, n)
	}
	for _, r := range l.reads {
		r.positions = slices.Delete(r.positions, 0, min(n, len(r.positions)-1))
	}
}

func (l *LiveRecorder) refreshTimeline(from sim.Time) {
	trace, now := &l.World.Trace, l.now()
	for _, f := range l.Injector.Windows {
		if at := l.seconds(f.From); f.Action == "partition" && f.TookHold && f.To < 0 && l.cuts[at] == nil {
			l.cuts[at] = currentCuts(l.World)
		}
	}
	version := [6]int{
		len(trace.Events) + len(trace.Notices), len(trace.Roles), len(trace.InSync),
		len(l.Injector.Windows), len(l.Injector.Holding()), len(l.outages.all),
	}
	if version == l.recent.version && now < l.recent.expires {
		return
	}
	var leaders []InitialLeader
	for _, p := range l.partitions {
		leaders = append(leaders, p.InitialLeader)
	}
	view := l.view(leaders)
	l.recent = recent{version: version, expires: now + LiveWindow, roles: []result.Role{}}
	for _, role := range timeline.Roles(view) {
		if role.To == l.seconds(now) {
			role.To = result.Never
		}
		if role.To.IsNever() || role.To > l.seconds(from) {
			l.recent.roles = append(l.recent.roles, role)
		}
	}
	l.recent.timeline = timeline.Recent(view, from-l.Origin, l.outages.all)
	if len(l.recent.timeline) > 1 { // the first entry describes the system
		l.recent.expires = l.Origin + sim.Time(l.recent.timeline[1].T.Nanoseconds()) + LiveWindow
	}
}

func (l *LiveRecorder) result(g Gateway, from sim.Time) *result.Result {
	p := l.newPicture(l.clientList(from), l.recent.timeline)
	p.Troubles = slices.DeleteFunc(l.troubles(), func(t result.PictureTrouble) bool {
		return !t.To.IsNever() && t.To <= l.seconds(from)
	})
	p.StreamsOmitted = max(0, len(l.partitions)-maxPartitions)
	for i, part := range l.partitions[:len(l.partitions)-p.StreamsOmitted] {
		name := part.Partition
		stream := l.stream(name, part.stream, part.partition)
		topic := name[strings.IndexByte(name, '/')+1:] // without RocketMQ's broker group
		stream.Of, stream.Queue = topic[:max(strings.LastIndexByte(topic, '-'), 0)], l.isQueue(i)
		p.Streams = append(p.Streams, stream)
		l.addReplicas(p, i, name, part.received, part.received)
		for _, r := range l.reads {
			if r.partition == i {
				p.Reads = append(p.Reads, result.PictureRead{
					Stream: name, Group: r.group, Points: l.readPoints(r.positions, part.received),
				})
			}
		}
	}
	series, attempted := l.series(g, from)
	return &result.Result{
		Model: l.Model, Verdict: result.Pass, Window: [2]result.Number{l.seconds(from), l.seconds(from + LiveWindow)},
		Ended: l.seconds(l.now()), Metrics: result.Metrics{"attempted": result.Int(attempted)}, Phases: result.Phases{},
		Outages: l.outages.all, Roles: l.recent.roles, Series: series, Picture: p,
	}
}

// series returns the counts of the window, and the number of messages that were due in it.
func (l *LiveRecorder) series(g Gateway, from sim.Time) (s *result.Series, attempted int64) {
	s = &result.Series{
		Step: result.Ratio(1, 10), Delivered: []int64{}, P50: []result.Number{}, P99: []result.Number{}, Lag: []int64{},
	}
	for i := int64((from - l.Origin) / tenth); i <= int64((l.now()-l.Origin)/tenth); i++ {
		due, acked, rejected, unknown := g.Counts(i)
		s.Due, s.Acked = append(s.Due, due), append(s.Acked, acked)
		s.Rejected, s.Unknown = append(s.Rejected, rejected), append(s.Unknown, unknown)
		attempted += due
	}
	return s, attempted
}
