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

// Audience is what a gateway knows of its external clients.
type Audience interface {
	// Counts returns the messages of one tenth of a second of the run, by their outcome.
	Counts(tenth int64) (due, acked, rejected, unknown int64)
	// Clients visits each client once for each stream that it writes or reads, in order of arrival.
	Clients(visit func(OutsideClient))
	// Reads visits the next offset of each group in each partition or queue.
	Reads(visit func(group string, stream int, partition int32, next int64))
}

// OutsideClient is an external client's use of one stream.
type OutsideClient struct {
	Host   *sim.Host
	Writes bool // otherwise it reads
	Here   bool // it has a connection
	Stream int
	Group  string
	// Waits is the due time of its oldest unanswered message, relative to the start of the load; -1 if it has none.
	Waits sim.Time
}

// gateway adapts an Audience to playback.Gateway.
type gateway struct{ Audience }

func (g gateway) Clients(visit func(playback.ExternalClient)) {
	g.Audience.Clients(func(c OutsideClient) { visit(playback.ExternalClient(c)) })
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
func (f *Film) Look(a Audience) *result.Result {
	r := f.recorder.Sample(gateway{a})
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
