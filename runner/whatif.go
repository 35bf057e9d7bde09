package runner

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// WhatIf runs the same systems with the same seeds in two configurations, before and after a change, and
// compares each pair: the first event at which they part, and the metrics that differ.
func WhatIf(ctx context.Context, before, after *scenarios.Scenario, opt Options, change []string) (*result.WhatIf, error) {
	out := &result.WhatIf{Schema: result.WhatIfSchema, Version: result.Version, Scenario: before.Name, Change: credential.RedactArguments(change),
		Pairs: []result.WhatIfPair{}}
	seeds := opt.Seeds
	if len(seeds) == 0 {
		seeds = []uint64{before.Seed}
	}
	type comparison struct {
		before, after job
		task          *task
	}
	var list []comparison
	opt.Meter.stage()
	for _, sys := range before.Systems {
		if len(opt.Systems) > 0 && !slices.Contains(opt.Systems, sys.Name) {
			continue
		}
		changed := after.System(sys.Name)
		if changed == nil || after.Digest(sys.Name) == before.Digest(sys.Name) {
			continue // the case no longer applies to this system, or the change does not concern it
		}
		first, second := EstimateOf(before, sys), EstimateOf(after, changed)
		both := Estimate{Time: first.Time + second.Time, isBound: first.isBound || second.isBound}
		for _, seed := range seeds {
			a, b := job{before, sys, seed, nil}, job{after, changed, seed, nil}
			list = append(list, comparison{a, b, opt.Meter.plan(both, 2)})
		}
	}
	for _, c := range list {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		c.task.begin()
		pair, err := compareRuns(manner{stop: stopOf(ctx), task: c.task}, c.before, c.after)
		c.task.end()
		if errors.Is(err, errStopped) {
			return nil, ctx.Err()
		}
		if err != nil {
			return nil, err
		}
		out.Pairs = append(out.Pairs, *pair)
	}
	if len(out.Pairs) == 0 {
		return nil, &InputError{i18n.Errorf("the change has no effect: the selected systems already have these settings, or the change applies to another system")}
	}
	return out, nil
}

func compareRuns(how manner, a, b job) (*result.WhatIfPair, error) {
	x, err := executeAs(how, a.sc, a.sys, a.seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer x.release()
	if x.stopped() {
		return nil, errStopped
	}
	first, err := x.judge()
	if err != nil {
		return nil, err
	}
	y, err := executeAs(how, b.sc, b.sys, b.seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer y.release()
	if y.stopped() {
		return nil, errStopped
	}
	second, err := y.judge()
	if err != nil {
		return nil, err
	}
	check([]job{a}, []*judged{first})
	check([]job{b}, []*judged{second})
	pair := &result.WhatIfPair{System: a.sys.Name, Seed: a.seed, Before: first.res.Verdict, After: second.res.Verdict, Changes: []result.Change{}}
	for key, value := range second.res.Config.Set { //mqsim:unordered put into a map
		if first.res.Config.Set[key] != value {
			if pair.Settings == nil {
				pair.Settings = map[string]string{}
			}
			pair.Settings[key] = value
		}
	}
	for i, e := range second.res.Expectations {
		if !e.Pass && (i >= len(first.res.Expectations) || first.res.Expectations[i].Pass) {
			pair.Failed = append(pair.Failed, e)
		}
	}
	pair.FirstEvent = parting(x, y)
	pair.DowntimeBefore, pair.DowntimeAfter = impact.MeasureSides(first.res), impact.MeasureSides(second.res)
	names := maps.Clone(first.res.Metrics)
	maps.Copy(names, second.res.Metrics) // a cause of losses may appear on one side only: there it is 0
	for _, name := range names.Names() {
		if was, is := first.res.Metrics[name], second.res.Metrics[name]; was != is {
			m, _ := result.LookupMetric(name)
			pair.Changes = append(pair.Changes, result.Change{Metric: name, Before: was, After: is, Better: m.Better})
		}
	}
	return pair, nil
}

// parting is the first event after t = 0 that happens in only one of two runs, or at another moment. Where
// no event of the clusters differs it is the first answer to a producer that does; nil if none does either.
func parting(x, y *execution) *result.Parting {
	end := min(x.ended-x.origin, y.ended-y.origin) // a run ends when nobody waits for anything any more
	a, b := during(x, end), during(y, end)
	onlyA, onlyB := unmatched(x, y, a, b)
	first := func(x *execution, list []sim.DomainEvent) sim.Time {
		if len(list) == 0 {
			return workload.Never
		}
		return list[0].At - x.origin
	}
	atA, atB := first(x, onlyA), first(y, onlyB)
	switch {
	case atA == workload.Never && atB == workload.Never:
		return firstAnswer(x, y)
	case atA <= atB:
		return &result.Parting{Before: eventOf(x, onlyA[0]), After: moved(y, onlyB, onlyA[0])}
	}
	return &result.Parting{Before: moved(x, onlyA, onlyB[0]), After: eventOf(y, onlyB[0])}
}

// moved finds the same event among those of the other run that have no partner: there it happens at
// another moment.
func moved(x *execution, list []sim.DomainEvent, like sim.DomainEvent) *result.Event {
	for _, e := range list {
		if sameEvent(e, like) {
			return eventOf(x, e)
		}
	}
	return nil
}

func during(x *execution, end sim.Time) (out []sim.DomainEvent) {
	for _, e := range x.w.Trace.Events {
		if e.At >= x.origin && e.At-x.origin <= end {
			out = append(out, e)
		}
	}
	return out
}

// sameTime is how far apart events of two runs may be to count as one: another size of a request shifts
// everything by microseconds.
const sameTime = 10 * sim.Millisecond

// unmatched are the events of each run that the other does not have at that time.
func unmatched(x, y *execution, a, b []sim.DomainEvent) (onlyA, onlyB []sim.DomainEvent) {
	taken := make([]bool, len(b))
	from := 0
	for _, e := range a {
		at := e.At - x.origin
		for from < len(b) && b[from].At-y.origin <= at-sameTime {
			from++
		}
		found := false
		for j := from; j < len(b) && b[j].At-y.origin < at+sameTime && !found; j++ {
			if !taken[j] && sameEvent(e, b[j]) {
				taken[j], found = true, true
			}
		}
		if !found {
			onlyA = append(onlyA, e)
		}
	}
	for j, e := range b {
		if !taken[j] {
			onlyB = append(onlyB, e)
		}
	}
	return onlyA, onlyB
}

func sameEvent(a, b sim.DomainEvent) bool {
	return a.Kind == b.Kind && a.Part == b.Part && hostName(a.Host) == hostName(b.Host)
}

// firstAnswer is the earliest answer to a producer that is another one, or comes at least a millisecond apart.
func firstAnswer(x, y *execution) *result.Parting {
	h, k := x.driver.History(), y.driver.History()
	var out *result.Parting
	first := workload.Never
	for p, info := range h.Producers {
		for seq := range min(len(h.Sends(p)), len(k.Sends(p))) {
			was, is := &h.Sends(p)[seq], &k.Sends(p)[seq]
			if (max(was.Done-is.Done, is.Done-was.Done) < sim.Millisecond && was.Outcome() == is.Outcome()) || min(was.Done, is.Done) >= first {
				continue
			}
			first = min(was.Done, is.Done)
			event := func(s *workload.Send) *result.Event {
				return &result.Event{T: result.Seconds(int64(s.Done)), Host: info.Name, Kind: s.Outcome().String(), Text: sim.NewMsgID(uint32(p), uint32(seq)).String()}
			}
			out = &result.Parting{Before: event(was), After: event(is)}
		}
	}
	return out
}

func eventOf(x *execution, e sim.DomainEvent) *result.Event {
	text := e.Message()
	if e.Part != "" {
		text = i18n.Textf("%s: %s", e.Part, text)
	}
	return new(result.Event{T: x.seconds(e.At), Host: hostName(e.Host), Kind: e.Kind}.WithText(text))
}
