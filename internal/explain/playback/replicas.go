package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// samples holds the state of all replicas at a series of times.
type samples struct {
	Run
	times    []sim.Time
	replicas [][]*replica // by partition
	leaders  []*sim.Host  // by partition, at the last sample
	// cuts holds the network paths that were cut when a fault started, by the time of its start.
	cuts map[result.Number][]cut
}

// replica is the history of one server's replica of a partition or queue.
type replica struct {
	host    *sim.Host
	queue   bool
	samples []sample
	last    models.Holding

	progressed  sim.Time // when it last received a message or had all of the leader's
	flushed     int      // the last sample whose messages are all on disk
	floor       int64    // the messages on disk before the first sample; -1 if unknown
	leading     periods[bool]
	replicating periods[link]
	segments    segments
}

// sample is the state of a replica at one time. The end of a queue is its depth.
type sample struct {
	index          int32 // into samples.times
	end, confirmed int64
	durable        int64 // -1 if unknown
	written        int64 // bytes
}

// link is the server that a replica copies from.
type link struct {
	leader *sim.Host
	inSync bool
}

// begin starts a sample and returns its index. A second sample of the same instant replaces the first.
func (s *samples) begin(now sim.Time) int {
	if n := len(s.times); n == 0 || s.times[n-1] != now {
		s.times = append(s.times, now)
	}
	clear(s.leaders)
	return len(s.times) - 1
}

func (s *samples) now() sim.Time { return s.times[len(s.times)-1] }

// add records a replica in the current sample.
func (s *samples) add(partition int, h *models.Holding) {
	if h.Leads {
		s.leaders[partition] = h.Host
	}
	if partition >= maxPartitions {
		return
	}
	r := s.replicaOn(partition, h.Host)
	if r == nil {
		r = &replica{host: h.Host, queue: h.Queue, floor: min(h.Durable, 0)}
		s.replicas[partition] = append(s.replicas[partition], r)
	}
	next, n := sample{int32(len(s.times) - 1), h.End, h.Confirmed, -1, h.Written}, len(r.samples)
	if n == 0 || h.End != r.last.End {
		r.progressed = s.now()
	}
	if n > 0 && r.samples[n-1].index == next.index {
		n--
	}
	r.samples, r.last = append(r.samples[:n], next), *h
	if h.Durable >= 0 {
		r.samples[n].durable = r.durable(h)
	}
}

func (s *samples) replicaOn(partition int, host *sim.Host) *replica {
	for _, r := range s.replicas[partition] {
		if r.host == host {
			return r
		}
	}
	return nil
}

// isQueue reports whether a partition deletes the messages that were consumed.
func (s *samples) isQueue(partition int) bool {
	return len(s.replicas[partition]) > 0 && s.replicas[partition][0].queue
}

// durable returns how many messages are certainly on disk: those that the log held when it was no longer than its
// flushed part is now.
func (r *replica) durable(h *models.Holding) int64 {
	for r.flushed+1 < len(r.samples) && r.samples[r.flushed+1].written <= h.Durable {
		r.flushed++
	}
	for r.flushed > 0 && r.samples[r.flushed].written > h.Durable {
		r.flushed--
	}
	if at := r.samples[r.flushed]; at.written <= h.Durable {
		return min(at.end, h.End)
	}
	return min(r.floor, h.End)
}

// stalledAfter is how long a lagging replica may receive nothing before it counts as not replicating.
const stalledAfter = 500 * sim.Millisecond

// finish ends a sample: it notes which replicas act as leader, and from which leader the others copy.
func (s *samples) finish() {
	now, index := s.now(), int32(len(s.times)-1)
	for partition, list := range s.replicas {
		for _, r := range list {
			running := r.samples[len(r.samples)-1].index == index
			r.leading.set(now, running && r.last.Leader == r.host)
			var from link
			if leader := s.replicaOn(partition, r.last.Leader); running && leader != nil && leader != r {
				if r.last.End == leader.last.End {
					r.progressed = now
				}
				if leader.samples[len(leader.samples)-1].index == index && now-r.progressed <= stalledAfter {
					from = link{leader.host, r.last.InSync}
				}
			}
			r.replicating.set(now, from)
		}
	}
}

// drop forgets the first n samples. Each replica keeps its last state before the remaining ones.
func (s *samples) drop(n int) {
	s.times = slices.Delete(s.times, 0, n)
	for _, r := range slices.Concat(s.replicas...) {
		gone := 0
		for i := range r.samples {
			r.samples[i].index -= int32(n)
			if r.samples[i].index <= 0 {
				r.samples[i].index, gone = 0, i
			}
		}
		if r.flushed < gone {
			r.floor = max(r.floor, r.samples[gone].durable)
		}
		r.samples, r.flushed = slices.Delete(r.samples, 0, gone), max(r.flushed-gone, 0)
		r.leading.dropBefore(s.times[0])
		r.replicating.dropBefore(s.times[0])
	}
}

// addReplicas adds the replicas of a partition, and the replication between them, to a picture. By sample, due is
// the number of messages that were due, and published the number that a queue has received.
func (s *samples) addReplicas(p *result.Picture, partition int, name string, published, due []int64) {
	for _, r := range s.replicas[partition] {
		out := result.PictureReplica{Stream: name, Host: r.host.Name, Points: s.points(partition, r, published, due), Segments: r.segments.result()}
		for _, term := range r.leading {
			out.Leads = append(out.Leads, term.span(&s.Run, "leader"))
		}
		for i := 1; i < len(r.samples) && !r.queue; i++ {
			if before, after := r.samples[i-1], r.samples[i]; after.end < before.end {
				out.Truncations = append(out.Truncations,
					[3]result.Number{s.seconds(s.times[after.index]), result.Int(before.end), result.Int(after.end)})
			}
		}
		p.Replicas = append(p.Replicas, out)
		first := len(p.Copies)
		for _, period := range r.replicating {
			from, state := period.value.leader.Name, "copying"
			if period.value.inSync {
				state = "in-sync"
			}
			i := slices.IndexFunc(p.Copies[first:], func(c result.PictureCopies) bool { return c.From == from })
			if i < 0 {
				i = len(p.Copies) - first
				p.Copies = append(p.Copies, result.PictureCopies{Stream: name, From: from, To: r.host.Name})
			}
			p.Copies[first+i].Spans = append(p.Copies[first+i].Spans, period.span(&s.Run, state))
		}
	}
}

// The columns of a replica's points.
const (
	timeColumn = iota
	endColumn
	confirmedColumn
	durableColumn
	dueColumn
)

// points returns the history of a replica as a line.
func (s *samples) points(partition int, r *replica, published, due []int64) (out [][5]result.Number) {
	var rows [][]int64
	flush := func() {
		for _, row := range simplify(rows) {
			p := [5]result.Number{s.seconds(sim.Time(row[timeColumn]))}
			for k := endColumn; k <= dueColumn; k++ {
				p[k] = result.Int(row[k])
				if row[k] < 0 && (k == confirmedColumn || k == durableColumn) {
					p[k] = result.Never
				}
			}
			out = append(out, p)
		}
		rows = nil
	}
	// hold draws the time in which the server was down, up to a sample.
	hold := func(last []int64, index int32) {
		flush()
		last[timeColumn], last[dueColumn] = int64(s.times[index]), due[index]
		rows = append(rows, last)
		flush()
	}
	for i, at := range r.samples {
		row := []int64{int64(s.times[at.index]), at.end, at.confirmed, at.durable, due[at.index]}
		if r.queue {
			row[endColumn] = max(0, published[at.index]-s.deepest(partition, at.index)+at.end)
		}
		if i > 0 && at.index != r.samples[i-1].index+1 {
			last := slices.Clone(rows[len(rows)-1])
			from, to := s.times[r.samples[i-1].index], s.times[at.index]
			if last[durableColumn] >= 0 && s.lostPower(r.host, from, to) { // only what was on disk remains
				flush()
				if s.wiped(r.host, from, to) {
					last[durableColumn] = 0
				}
				last[endColumn] = min(last[endColumn], last[durableColumn])
				last[confirmedColumn] = min(last[confirmedColumn], last[endColumn])
				rows = append(rows, slices.Clone(last))
			}
			hold(last, at.index)
		}
		rows = append(rows, row)
	}
	if last := rows[len(rows)-1]; last[timeColumn] < int64(s.now()) {
		hold(slices.Clone(last), int32(len(s.times)-1))
	}
	flush()
	return out
}

// deepest returns the depth of the fullest replica of a queue in a sample.
func (s *samples) deepest(partition int, index int32) (depth int64) {
	for _, r := range s.replicas[partition] {
		i, ok := slices.BinarySearchFunc(r.samples, index, func(a sample, b int32) int { return cmp.Compare(a.index, b) })
		if ok {
			depth = max(depth, r.samples[i].end)
		}
	}
	return depth
}

// readPoints returns a group's positions, which are given by sample, as a line.
func (s *samples) readPoints(positions, due []int64) (out [][3]result.Number) {
	rows := make([][]int64, len(s.times))
	for i, t := range s.times {
		rows[i] = []int64{int64(t), positions[min(i, len(positions)-1)], due[i]}
	}
	for _, row := range simplify(rows) {
		out = append(out, [3]result.Number{s.seconds(sim.Time(row[0])), result.Int(row[1]), result.Int(row[2])})
	}
	return out
}
