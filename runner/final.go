package runner

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file tests whether writes have recovered. It comes after all that a result tells of a run, and changes none of that.

// endState is what the checker needs of a cluster, as it was before the final sends.
type endState struct {
	metrics     []models.Metric
	promises    []models.Promise
	needsRepair bool
}

// readEndState returns the present state, or that from before the final sends if they have begun.
func (x *execution) readEndState() *endState {
	if x.end != nil {
		return x.end
	}
	return &endState{x.cluster.Metrics(), x.cluster.Promises(), x.needsRepair()}
}

// sendFinal lets the producers send once to each partition that they can still choose, and notes what blocks those that fail.
// These messages are not part of the trace hash, but they do appear in the files of --data-dir.
func (x *execution) sendFinal() {
	x.end = x.readEndState()
	x.w.Unrecorded(func() {
		f := x.driver.StartFinalSends()
		x.awaitFinal(f)
		for f.NeedsRepeat() && !x.stopped() {
			x.w.K.Run(x.w.Now() + f.Pause())
			f.Repeat()
			x.awaitFinal(f)
		}

		if !x.stopped() {
			f.Record()
			x.sampler.NoteFinalSends()
		}
	})
}

// awaitFinal waits for the responses to the final sends, and then for the arrival of those that get no acknowledgement.
func (x *execution) awaitFinal(f *workload.FinalSends) {
	for !f.Answered() && x.w.Now() < f.Deadline() && !x.stopped() {
		x.w.K.RunUntil(f.Deadline(), f.Answered)
	}

	for _, wait := range []sim.Time{sim.Second, workload.FinalArrival} { // there may be no consumer to wait for
		if x.w.K.RunUntil(x.w.Now()+wait, f.Arrived) {
			return
		}
		x.cluster.Serve(func(_ int, _ int32, _ int64, body sim.Ref) {
			if id, ok := x.w.Arena.BodyID(body); ok {
				f.NoteRead(id)
			}
		})
	}
	if f.Arrived() {
		return
	}

	for _, host := range x.cluster.Servers() { // a log can have records that no reader gets, and then only reads are down
		x.cluster.Scan(host, func(body []byte) {
			if id, ok := sim.BodyID(body); ok {
				f.NoteRead(id)
			}
		})
	}
}
