package runner

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/playback"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// MaxFollowed is the most messages that a sequence follows.
const MaxFollowed = 20

// ErrNoLoss is wrapped by the error of Follow if it is asked for a lost message and the run has none.
var ErrNoLoss = i18n.Errorf("no message was lost")

// ErrNoHarm is wrapped by the error of Follow if it is asked for a harmed message and the run has neither one nor an outage.
var ErrNoHarm = i18n.Errorf("no message was lost, skipped, rejected, duplicated or reordered")

// Follow runs and judges a system, and records in a repetition what happens to the selected messages, request by request.
// A selection that finds no message is an *InputError.
func Follow(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System, seed uint64, s result.Selection) (_ *result.Sequence, err error) {
	defer job{sc: sc, sys: sys, seed: seed}.recoverPanic(&err)
	if s.Count < 1 || s.Count > MaxFollowed {
		return nil, &InputError{i18n.Errorf("the number of messages to follow must be between 1 and %d", MaxFollowed)}
	}
	x, err := executeAs(manner{stop: stopOf(ctx), plain: true}, sc, sys, seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer x.release()
	if x.stopped() {
		return nil, ctx.Err()
	}
	d, err := x.judge()
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	defer d.forget()
	plan, err := d.planSequence(s)
	if err != nil {
		return nil, err
	}
	sequences, err := x.recordSequences([]*playback.Plan{plan})
	if err != nil || ctx.Err() != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	return sequences[0], nil
}

// Examples selects a few messages from the steady part of a run, and the first of its worst harm. It is a value for Options.Follow.
func Examples(res *result.Result) []result.Selection {
	steadyUntil := res.Window[1]
	for _, f := range res.Faults {
		steadyUntil = min(steadyUntil, f.From)
	}
	return []result.Selection{{Count: 5, From: steadyUntil / 2}, {Name: result.FirstHarmed, Count: 1, First: result.FirstHarmed}}
}

// judgeAndFollow judges a run, and adds to its picture the sequences that follow asks for, except those that find no message.
func (x *execution) judgeAndFollow(follow func(*result.Result) []result.Selection) (*judged, error) {
	d, err := x.judge()
	if err != nil || d.res.Picture == nil || follow == nil {
		return d, err
	}
	var plans []*playback.Plan
	for _, s := range follow(d.res) {
		if plan, err := d.planSequence(s); err == nil {
			plans = append(plans, plan)
		}
	}
	if len(plans) > 0 {
		d.res.Picture.Sequences, err = x.recordSequences(plans)
	}
	return d, err
}

// planSequence resolves a selection in a judged run.
func (d *judged) planSequence(s result.Selection) (*playback.Plan, error) {
	x := d.first
	if !x.notReady.IsZero() {
		return nil, &InputError{i18n.Errorf("%s did not become ready: %s", x.sys.Name, x.notReady)}
	}
	var first *sim.MsgID
	if s.First != "" {
		id, err := d.firstMessage(s)
		if err != nil {
			return nil, err
		}
		first = &id
	}
	found := playback.Verdict{Lost: x.lost, Traces: d.findings, Harms: d.res.Harms, Victims: d.judge.Victims(), ReasonsOf: d.reasonsOf, Outages: d.outages()}
	plan := playback.NewPlan(x.driver.History(), s, first, found, x.keyOf)
	if plan.Empty() && s.Count > 0 {
		return nil, &InputError{i18n.Errorf("%s sent no message at or after %s s", x.sys.Name, s.From)}
	}
	return plan, nil
}

// victims returns the messages of each harm that counts, the worst harm first. A damaged message cannot be identified.
func (d *judged) victims(counts func(*result.Harm) bool) (byHarm [][]sim.MsgID) {
	for i, victims := range d.judge.Victims() {
		var ids []sim.MsgID
		for _, v := range victims {
			if d.first.driver.History().Send(v.ID) != nil {
				ids = append(ids, v.ID)
			}
		}
		if len(ids) > 0 && counts(&d.res.Harms[i]) {
			byHarm = append(byHarm, ids)
		}
	}
	return byHarm
}

// outages returns the incidents in which service was down, the longest first.
func (d *judged) outages() []result.Incident {
	down := slices.DeleteFunc(slices.Clone(d.res.Incidents), func(in result.Incident) bool { return in.Kind != result.Down })
	slices.SortStableFunc(down, func(a, b result.Incident) int { return b.Length().Cmp(a.Length()) })
	return down
}

// firstMessage resolves Selection.First.
func (d *judged) firstMessage(s result.Selection) (sim.MsgID, error) {
	x := d.first
	switch {
	case s.First == result.FirstHarmed:
		lists := d.victims(func(*result.Harm) bool { return true })
		for _, outage := range d.outages() {
			if id, err := ParseMessage(outage.Example); err == nil { // it has none if nothing could be sent
				lists = append(lists, []sim.MsgID{id})
			}
		}
		return x.earliest(lists, s, ErrNoHarm)
	case s.First == result.FirstLost && len(x.lost) > 0:
		return x.earliest([][]sim.MsgID{x.lost}, s, ErrNoLoss)
	case s.First == result.FirstLost:
		return x.earliest(d.victims(impact.IsLoss), s, ErrNoLoss)
	}
	id, err := ParseMessage(s.First)
	if err != nil {
		return 0, err
	}
	return id, x.checkSent(id)
}

// earliest returns the earliest message that a selection admits, from the first list that has one. none is the error if there is no list.
func (x *execution) earliest(lists [][]sim.MsgID, s result.Selection, none error) (sim.MsgID, error) {
	if len(lists) == 0 {
		return 0, &InputError{i18n.Errorf("%s: %w", x.sys.Name, none)}
	}
	h := x.driver.History()
	excluded := func(id sim.MsgID) bool {
		otherProducer := s.Producer != "" && s.Producer != h.Producers[id.Producer()].Name
		return otherProducer || max(0, h.Send(id).Due) < sim.Time(s.From.Nanoseconds())
	}
	for _, ids := range lists {
		if admitted := slices.DeleteFunc(slices.Clone(ids), excluded); len(admitted) > 0 {
			return slices.MinFunc(admitted, func(a, b sim.MsgID) int { return cmp.Compare(h.Send(a).Due, h.Send(b).Due) }), nil
		}
	}
	return 0, &InputError{i18n.Errorf("%s has no such message that was sent at or after %s s", x.sys.Name, s.From)}
}

// keyOf returns the key of a message, or else the routing key with which it is published to a named exchange.
func (x *execution) keyOf(id sim.MsgID) string {
	rest := int(id.Producer())
	for i := range x.sys.Streams {
		for _, g := range x.sys.Streams[i].Producers {
			if 0 <= rest && rest < g.Count && g.Keys > 0 {
				return "k" + strconv.Itoa(int(id.Seq())%g.Keys)
			}
			rest -= g.Count
		}
	}
	if c, ok := x.cluster.(models.Exchanging); ok {
		return c.ExchangeOf(int(id.Producer())).RoutingKey
	}
	return ""
}

// recordSequences repeats a finished run as far as some plans need it.
func (x *execution) recordSequences(plans []*playback.Plan) ([]*result.Sequence, error) {
	y, err := prepare(manner{random: x.how.random, shuffle: x.how.shuffle, mutate: x.how.mutate, plain: true}, x.sc, x.sys, x.seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer y.release()
	y.repeats, y.until, y.origin = true, workload.Never, x.origin
	run, _ := y.playbackRun()
	viewable, ok := y.cluster.(models.Viewable)
	if !ok {
		return nil, i18n.Errorf("the requests of %s cannot be shown", x.sys.Model)
	}
	y.sequencers = playback.RecordSequences(run, viewable, plans)
	y.w.K.Stop = func() bool { return y.sequencers.Done() || (x.how.stop != nil && x.how.stop()) }
	y.run()
	complete := len(y.digests)
	if y.stopped() {
		complete-- // the last digest is that of the moment at which it stopped
	}
	if complete > len(x.digests) || !slices.Equal(y.digests[:complete], x.digests[:complete]) {
		return nil, i18n.Errorf("internal error in %s, system %s, seed %d (please report it): following messages changed the run", x.sc.Name, x.sys.Name, x.seed)
	}
	return y.sequencers.Sequences(), nil
}
