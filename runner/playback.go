package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/explain/playback"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file connects a run with package playback.

// playbackRun returns what playback reads of the run; ok is false if the model does not report its replicas.
func (x *execution) playbackRun() (run playback.Run, ok bool) {
	cluster, ok := x.cluster.(playback.Cluster)
	return playback.Run{
		Model: x.sys.Model, World: x.w, Cluster: cluster, Driver: x.driver, Injector: x.inject, Origin: x.origin,
		Describe: x.describeFault,
	}, ok
}

// startPlayback starts to record a first run, or to follow the example messages in its replay.
func (x *execution) startPlayback() {
	switch run, ok := x.playbackRun(); {
	case !ok || !x.how.picture:
	case !x.repeats:
		x.recorder = playback.Record(run)
	case x.tracer != nil:
		x.tracer.Follow(run)
	}
}

// pollPlayback is called between the events of the drain, where the kernel does not call its After hook.
func (x *execution) pollPlayback() {
	x.recorder.Poll()
	if x.repeats && x.tracer != nil {
		x.tracer.Poll()
	}
	x.sequencers.Poll()
}

// picture returns the playback data of a run, or nil if it was not recorded.
func (d *judged) picture() *result.Picture {
	x := d.first
	return x.recorder.Picture(playback.Outcome{
		Timeline: d.res.Story, Lost: x.lost, Replay: d.watched, Findings: d.findings, Tracer: x.tracer, Copies: x.copies,
	})
}

// Film records the last minute of a served run for its page. Recording does not change the trace hash.
type Film struct {
	x        *execution
	recorder *playback.LiveRecorder
}

// Film starts to record the run. It returns nil if the model does not report its replicas.
func (l *Live) Film() *Film {
	run, ok := l.x.playbackRun()
	if !ok {
		return nil
	}
	return &Film{l.x, playback.RecordLive(run, l.x.viewSoFar)}
}

// Look takes a sample between two steps of the run, and returns the last minute as a result.
func (f *Film) Look(a playback.Gateway) *result.Result {
	r := f.recorder.Sample(a)
	r.Scenario, r.System, r.Seed = f.x.sc.Name, f.x.sys.Name, f.x.seed
	return r
}

// viewSoFar returns the view of a served run as if it ended now.
func (x *execution) viewSoFar(leaders []playback.InitialLeader) *runview.Run {
	y, now := *x, x.w.Now()
	y.ended = max(now, x.origin+1) // roles of no length are left out
	y.load.Duration = now - x.origin + sim.Second
	y.start.Leaders = slices.Clone(x.start.Leaders)
	for _, l := range leaders {
		y.place(l.Partition, func() *sim.Host { return l.Host })
	}
	return y.view()
}
