package runner

import (
	"context"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// WhatIf judges a changed scenario as Run does, and runs the original on the same seeds. Options.Set lacks the change.
func WhatIf(ctx context.Context, before, after *scenarios.Scenario, opt Options, change []string) (*result.WhatIf, error) {
	changed := listChanged(before, after, opt.Systems)
	if len(changed) == 0 {
		return nil, &InputError{i18n.Errorf("the change has no effect: the selected systems already have these settings, or the change applies to another system")}
	}

	opt.Scenarios, opt.Set = []*scenarios.Scenario{after}, slices.Concat(opt.Set, change)
	runs, err := Judge(ctx, opt)
	if err != nil {
		return nil, err
	}

	out := &result.WhatIf{
		Schema: result.WhatIfSchema, Version: result.Version, Scenario: before.Name, Change: scenarios.HideArguments(change),
		Verdict: runs.Worst(), Pairs: []result.WhatIfPair{}, Before: new(result.File), After: runs,
	}
	if len(opt.Seeds) == 0 {
		opt.Seeds = []uint64{after.Seed} // the change may include it
	}
	for _, name := range changed {
		is := slices.DeleteFunc(slices.Clone(runs.Results), func(r *result.Result) bool { return r.System != name })
		opt.Scenarios, opt.Systems = []*scenarios.Scenario{before}, []string{name}
		opt.OtherSeeds = len(is[0].OtherRuns())
		was, err := Judge(ctx, opt)
		if err != nil {
			return nil, err
		}

		out.Before.Results = append(out.Before.Results, was.Results...)
		for i := range is {
			out.Pairs = append(out.Pairs, pairSeeds(was.Results[i], is[i])...)
		}
	}
	if out.Before.Worst() == result.Invalid {
		out.Verdict = result.Invalid
	}
	return out, nil
}

// listChanged names those of the selected systems that differ between two scenarios. A case may no longer apply to a changed system.
func listChanged(before, after *scenarios.Scenario, selected []string) (names []string) {
	for _, name := range before.Names() {
		isSelected := len(selected) == 0 || slices.Contains(selected, name)
		if isSelected && after.System(name) != nil && after.Digest(name) != before.Digest(name) {
			names = append(names, name)
		}
	}
	return names
}

// pairSeeds compares two results, and those of their other seeds that are valid on both sides.
func pairSeeds(before, after *result.Result) (pairs []result.WhatIfPair) {
	changed := after.WithOtherSeeds()
	for _, was := range before.WithOtherSeeds() {
		if i := slices.IndexFunc(changed, func(r *result.Result) bool { return r.Seed == was.Seed }); i >= 0 {
			pairs = append(pairs, compareRuns(was, changed[i]))
		}
	}
	return pairs
}

func compareRuns(before, after *result.Result) result.WhatIfPair {
	pair := result.WhatIfPair{
		System: before.System, Seed: before.Seed, Before: before.Verdict, After: after.Verdict, Changes: []result.Change{},
		DowntimeBefore: impact.MeasureSides(before), DowntimeAfter: impact.MeasureSides(after), Settings: maps.Clone(after.Config.Set),
	}
	maps.DeleteFunc(pair.Settings, func(key, value string) bool { return before.Config.Set[key] == value })

	for _, e := range after.Expectations {
		failedBefore := slices.ContainsFunc(before.Expectations, func(was result.Expectation) bool { return was.IsSame(e) && !was.Pass })
		if !e.Pass && !failedBefore {
			pair.Failed = append(pair.Failed, e)
		}
	}

	names := result.Metrics{}
	maps.Copy(names, before.Metrics)
	maps.Copy(names, after.Metrics) // a cause of losses may appear on one side only: there it is 0
	for _, name := range names.Names() {
		if was, is := before.Metrics[name], after.Metrics[name]; was != is {
			m, _ := result.LookupMetric(name)
			pair.Changes = append(pair.Changes, result.Change{Metric: name, Before: was, After: is, Better: m.Better})
		}
	}
	return pair
}

// FindPartings gives the first pair of each system the event at which its runs part. That takes both runs again, in memory at once.
func FindPartings(ctx context.Context, f *result.WhatIf, before, after *scenarios.Scenario) (err error) {
	for i := range f.Pairs {
		pair := &f.Pairs[i]
		if i > 0 && pair.System == f.Pairs[i-1].System {
			continue
		}

		pair.FirstEvent, err = findParting(ctx, pair, before, after)
		if err != nil {
			return err
		}
	}
	return nil
}

func findParting(ctx context.Context, pair *result.WhatIfPair, before, after *scenarios.Scenario) (*result.Parting, error) {
	var runs [2]*execution
	for i, sc := range []*scenarios.Scenario{before, after} {
		x, err := executeAs(manner{stop: stopOf(ctx), plain: true}, sc, sc.System(pair.System), pair.Seed, "", nil)
		if err != nil {
			return nil, err
		}
		defer x.release()
		if x.stopped() {
			return nil, ctx.Err()
		}
		runs[i] = x
	}
	return parting(runs[0], runs[1]), nil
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
