package playback

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// harms returns how the harms of the ledger accumulated over time.
func (r *Recorder) harms(o *Outcome) []result.PictureHarm {
	h, ended := r.Driver.History(), r.now()-r.Origin
	var failed, unknown, duplicates []sim.Time
	for p := range h.Producers {
		for _, s := range h.Sends(p) {
			switch s.Outcome() {
			case models.Rejected:
				failed = append(failed, s.Done)
			case models.Unknown:
				if s.Done >= ended { // it was never answered
					s.Done = s.Due
				}
				unknown = append(unknown, s.Done)
			}
		}
	}
	for _, m := range h.Missed {
		failed = append(failed, m.Due)
	}
	for i := range h.Deliveries {
		if d := &h.Deliveries[i]; d.Flags&(workload.First|workload.Corrupted) == 0 {
			duplicates = append(duplicates, d.At)
		}
	}
	out := r.losses(o)
	add := func(kind result.HarmKind, times []sim.Time) {
		if len(times) > 0 {
			out = append(out, result.PictureHarm{Kind: kind, Gone: result.Never, Points: accumulate(times)})
		}
	}
	add(result.HarmFailed, failed)
	add(result.HarmUnknown, unknown)
	add(result.HarmDuplicate, duplicates)
	return out
}

// losses groups the lost messages by partition, by the server that stored them first, and by when it removed them.
func (r *Recorder) losses(o *Outcome) (out []result.PictureHarm) {
	h := r.Driver.History()
	var acks [][]sim.Time // by entry of out
	var notes []sim.Note
	for _, id := range o.Lost {
		loss := result.PictureHarm{Kind: result.HarmLost, Stream: r.partitionOf(id), Gone: result.Never}
		if o.Replay != nil {
			notes = o.Replay.Biography(notes[:0], id)
			first := autopsy.Never
			for _, c := range autopsy.Copies(notes, r.World.Trace.Events) {
				if c.Cache < first {
					first, loss.Host, loss.Gone = c.Cache, c.Host, result.Never
					if c.Gone != autopsy.Never {
						loss.Gone = r.seconds(c.Gone)
					}
				}
			}
		}
		i := slices.IndexFunc(out, func(x result.PictureHarm) bool {
			together := x.Gone == loss.Gone ||
				(!x.Gone.IsNever() && !loss.Gone.IsNever() && max(x.Gone-loss.Gone, loss.Gone-x.Gone) < result.Int(1))
			return x.Stream == loss.Stream && x.Host == loss.Host && together
		})
		if i < 0 {
			i, out, acks = len(out), append(out, loss), append(acks, nil)
		}
		acks[i] = append(acks[i], h.Send(id).Done)
	}
	for i := range out {
		out[i].Points = accumulate(acks[i])
	}
	return out
}

// partitionOf returns the name of the partition that a message was sent to, or "" if its producer never learnt it.
func (r *Run) partitionOf(id sim.MsgID) string {
	h := r.Driver.History()
	if s := h.Send(id); s.Part != workload.NoPart {
		return h.Parts()[s.Part].Name
	}
	return ""
}

// accumulate returns the number of times that have passed, as a line. The line is exact at both ends of every pause
// that is longer than a step of the series, so that a counter stays constant between bursts.
func accumulate(times []sim.Time) (out [][2]result.Number) {
	slices.Sort(times)
	var rows [][]int64
	flush := func() {
		for _, row := range simplify(rows) {
			out = append(out, [2]result.Number{result.Seconds(row[0]), result.Int(row[1])})
		}
		rows = nil
	}
	for i, t := range times {
		if i == 0 || t-times[i-1] > checker.Step {
			flush()
			out = append(out, [2]result.Number{result.Seconds(int64(t)), result.Int(int64(i))})
		}
		if len(rows) == 0 || i == len(times)-1 || times[i+1]/checker.Step != t/checker.Step {
			rows = append(rows, []int64{int64(t), int64(i + 1)})
		}
	}
	flush()
	return out
}
