package sweep

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// Shrunk is a finding made as small as it got.
type Shrunk struct {
	Plan   *random.Plan
	Class  string
	Runs   int // that it took
	Was    int // faults before
	Result *result.Result
	Line   Line
	// Summary says in one sentence what was found after which faults.
	Summary result.Text
	// Reproduced: mqsim run of the file shows the class.
	Reproduced bool
}

// shrinker tries smaller plans while the class persists.
type shrinker struct {
	ctx    context.Context
	opt    Options
	class  string
	best   *random.Plan
	random bool
	runs   int
	budget int
}

// Shrink makes a plan smaller as long as a run of it shows the same class: fewer faults, fewer messages and
// clients, an earlier end, fewer settings, shorter and rounder faults. budget bounds the runs. The result is checked
// as mqsim run runs it.
func Shrink(ctx context.Context, p *random.Plan, class string, opt Options, budget int) (*Shrunk, error) {
	if opt.Run == nil {
		opt.Run = runner.Run
	}
	s := &shrinker{ctx: ctx, opt: opt, class: class, best: p, budget: budget}
	out := &Shrunk{Class: class, Was: len(p.Faults)}
	// As a written scenario a fault on something dead makes a run INVALID; that is fine as long as the class is there.
	if ok, err := s.shows(p); err != nil {
		return nil, err
	} else if !ok {
		s.random = true
	}
	for changed := true; changed && s.runs < s.budget; {
		changed = false
		for _, pass := range []func(*shrinker) (bool, error){dropFaults, dropEntries, endEarlier, lessLoad, fewerSettings, simplerFaults} {
			better, err := pass(s)
			if err != nil {
				return nil, err
			}
			changed = changed || better
		}
	}
	out.Plan, out.Runs = s.best, s.runs
	f, err := s.run(s.best)
	if err != nil {
		return nil, err
	}
	out.Line = f.line
	out.Result = f.result
	out.Reproduced = !s.random && slices.Contains(f.line.classes(), class)
	out.Summary = out.summary()
	return out, nil
}

type outcomeOf struct {
	line   Line
	result *result.Result
}

func (s *shrinker) run(p *random.Plan) (outcomeOf, error) {
	sc, err := p.Scenario()
	if err != nil {
		return outcomeOf{}, err
	}
	s.runs++
	var kept *result.Result
	opt := s.opt
	opt.Run = func(ctx context.Context, o runner.Options) (*result.File, error) {
		f, err := s.opt.Run(ctx, o)
		if err == nil && len(f.Results) == 1 {
			kept = f.Results[0]
		}
		return f, err
	}
	lines, err := runUnit(s.ctx, Unit{Scenario: sc, Seed: p.Seed, Random: s.random}, opt, strings.Contains(s.class, "determinism"))
	if err != nil {
		return outcomeOf{}, err
	}
	return outcomeOf{lines[0], kept}, nil
}

// shows says whether a plan shows the class; a plan that does not load does not.
func (s *shrinker) shows(p *random.Plan) (bool, error) {
	o, err := s.run(p)
	var problems scenarios.Problems
	switch {
	case errors.As(err, &problems):
		return false, nil
	case err != nil:
		return false, err
	}
	return slices.Contains(o.line.classes(), s.class), nil
}

// try keeps what change makes of the best plan if the class persists.
func (s *shrinker) try(change func(p *random.Plan)) (bool, error) {
	if s.runs >= s.budget {
		return false, nil
	}
	p := s.best.Clone()
	change(p)
	if p.YAML() == s.best.YAML() {
		return false, nil
	}
	ok, err := s.shows(p)
	if ok {
		s.best = p
	}
	return ok, err
}

func dropFaults(s *shrinker) (changed bool, err error) {
	if len(s.best.Faults) > 3 { // halves first
		half := len(s.best.Faults) / 2
		for _, keep := range [][2]int{{0, half}, {half, len(s.best.Faults)}} {
			ok, err := s.try(func(p *random.Plan) { p.Faults = p.Faults[keep[0]:keep[1]] })
			if err != nil || ok {
				return ok, err
			}
		}
	}
	for i := len(s.best.Faults) - 1; i >= 0; i-- {
		ok, err := s.try(func(p *random.Plan) { p.Faults = slices.Delete(p.Faults, i, i+1) })
		if err != nil {
			return changed, err
		}
		changed = changed || ok
	}
	return changed, nil
}

// dropEach tries to remove each element of the list that at finds in a plan, from the last to the first.
func dropEach[T any](s *shrinker, at func(p *random.Plan) *[]T) error {
	for i := len(*at(s.best)) - 1; i >= 0; i-- {
		if _, err := s.try(func(p *random.Plan) { *at(p) = slices.Delete(*at(p), i, i+1) }); err != nil {
			return err
		}
	}
	return nil
}

// dropEntries removes what only wide scenarios have: operations, top-level keys, streams, clients and their keys.
func dropEntries(s *shrinker) (changed bool, err error) {
	before := s.best
	err = errors.Join(
		dropEach(s, func(p *random.Plan) *[]random.Operation { return &p.Operations }),
		dropEach(s, func(p *random.Plan) *[]random.Stream { return &p.Streams }),
		dropEach(s, func(p *random.Plan) *[]random.Pair { return &p.Keys }))
	for i := 0; i < len(s.best.Streams) && err == nil; i++ {
		err = dropEach(s, func(p *random.Plan) *[]random.Setting { return &p.Streams[i].Settings })
		for _, groups := range []func(*random.Plan) *[][]random.Pair{
			func(p *random.Plan) *[][]random.Pair { return &p.Streams[i].Producers },
			func(p *random.Plan) *[][]random.Pair { return &p.Streams[i].Consumers },
		} {
			err = errors.Join(err, dropEach(s, groups))
			for g := range *groups(s.best) {
				err = errors.Join(err, dropEach(s, func(p *random.Plan) *[]random.Pair { return &(*groups(p))[g] }))
			}
		}
	}
	return s.best != before, err
}

func endEarlier(s *shrinker) (changed bool, err error) {
	last := int64(0)
	for _, o := range s.best.Operations {
		last = max(last, o.At)
	}
	for i := range s.best.Faults {
		last = max(last, s.best.Faults[i].End())
	}
	for _, at := range []int64{last + 1000, last + 5000, last + 10_000} {
		at = (at + 999) / 1000 * 1000
		if at < s.best.Duration {
			ok, err := s.try(func(p *random.Plan) { p.Duration = at })
			if err != nil || ok {
				return ok, err
			}
		}
	}
	return false, nil
}

func lessLoad(s *shrinker) (changed bool, err error) {
	if s.best.Hardware != "" {
		ok, err := s.try(func(p *random.Plan) { p.Hardware = "" })
		if err != nil {
			return changed, err
		}
		changed = changed || ok
	}
	for i, pair := range s.best.Load {
		least := "1"
		switch pair.Key {
		case "messageSize":
			least = "100B"
		case "producerRate":
			least = "10"
			if n, err := strconv.Atoi(pair.Value); err == nil && n > 20 {
				ok, err := s.try(func(p *random.Plan) { p.Load[i].Value = strconv.Itoa(n / 2) })
				if err != nil {
					return changed, err
				}
				changed = changed || ok
				continue
			}
		}
		if pair.Value != least {
			ok, err := s.try(func(p *random.Plan) { p.Load[i].Value = least })
			if err != nil {
				return changed, err
			}
			changed = changed || ok
		}
	}
	return changed, nil
}

func fewerSettings(s *shrinker) (changed bool, err error) {
	for i := len(s.best.Settings) - 1; i >= 0; i-- {
		set := s.best.Settings[i]
		if set.Section == "" {
			if n, err := strconv.Atoi(set.Value); err == nil && n > 1 {
				ok, err := s.try(func(p *random.Plan) { p.Settings[i].Value = strconv.Itoa(n - 1) })
				if err != nil {
					return changed, err
				}
				changed = changed || ok
			}
			continue
		}
		ok, err := s.try(func(p *random.Plan) { p.Settings = slices.Delete(p.Settings, i, i+1) })
		if err != nil {
			return changed, err
		}
		changed = changed || ok
	}
	return changed, nil
}

func simplerFaults(s *shrinker) (changed bool, err error) {
	note := func(ok bool, e error) bool {
		changed = changed || ok
		if e != nil {
			err = e
		}
		return e == nil
	}
	for i := range s.best.Faults {
		if n := s.best.Faults[i].Length; n > 500 && !note(s.try(func(p *random.Plan) { p.Faults[i].Length = n / 2 })) {
			return changed, err
		}
		for _, unit := range []int64{1000, 100} {
			if !note(s.try(func(p *random.Plan) {
				f := &p.Faults[i]
				f.At = (f.At + unit/2) / unit * unit
				if f.Length > 0 {
					f.Length = max(unit, (f.Length+unit/2)/unit*unit)
				}
			})) {
				return changed, err
			}
		}
		for k := len(s.best.Faults[i].Keys) - 1; k > 0; k-- { // the first says where and stays
			if !note(s.try(func(p *random.Plan) { p.Faults[i].Keys = slices.Delete(p.Faults[i].Keys, k, k+1) })) {
				return changed, err
			}
		}
	}
	return changed, nil
}

// summary says in one sentence what happened.
func (s *Shrunk) summary() i18n.Text {
	what := i18n.Raw(s.Class)
	var events []i18n.Text
	if r := s.Result; r != nil {
		for _, f := range r.Faults {
			events = append(events, i18n.Textf("%s of %s at %s s for %s s",
				f.Action, strings.Join(f.Hosts, "+"), f.From.String(), lengthOf(s.Plan, f.Name)))
		}
		for _, o := range r.Operations {
			events = append(events, i18n.Textf("the operation %s at %s s", o.Do, o.At.String()))
		}
		for _, l := range slices.Concat(r.Losses, r.Anomalies) {
			if l.Class == result.Violation && "violation "+l.Cause == s.Class {
				what = i18n.Pluralf(l.Count, "%d message is %q although no setting allows it (%s)",
					"%d messages are %q although no setting allows it (such as %s)",
					l.Count, l.Cause, strings.Join(l.Examples, ", "))
			}
		}
	}
	if detail := s.Line.example(s.Class); detail != "" {
		what = i18n.Raw(s.Class + " (" + detail + ")")
	}
	if len(events) == 0 {
		return i18n.Textf("%s without any fault.", what)
	}
	return i18n.Textf("%s after %s.", what, i18n.List(events))
}

func lengthOf(p *random.Plan, name string) string {
	i, err := strconv.Atoi(strings.TrimPrefix(name, "f"))
	if err != nil || i < 1 || i > len(p.Faults) {
		return "?"
	}
	return result.Seconds(p.Faults[i-1].Length * 1_000_000).String()
}

// File returns the finding as a scenario file, headed by comments with its class, summary and message traces.
func (s *Shrunk) File() string {
	var b strings.Builder
	by := s.Plan.Drawing
	by.Model = s.Plan.Model
	fmt.Fprintf(&b, "# Found by: %s\n# %d of %d faults are left after %d runs.\n", drawCommand(by, s.Plan.Seed), len(s.Plan.Faults), s.Was, s.Runs)
	fmt.Fprintf(&b, "# class: %s\n# summary: %s\n", s.Class, strings.ReplaceAll(s.Summary.En, "\n", " "))
	if !s.Reproduced {
		b.WriteString("# mqsim run shows the finding but calls the run INVALID, because a fault or operation here has no effect.\n")
	}
	if s.Result != nil {
		for _, l := range s.Result.Losses {
			for i, step := range l.Story {
				if i == 0 {
					fmt.Fprintf(&b, "# trace of message %s (%s):\n", strings.Join(l.Examples[:1], ""), l.Cause)
				}
				fmt.Fprintf(&b, "#   %s s  %s  %s  %s\n", step.T, step.Host, step.What, step.Detail)
			}
		}
	}
	return b.String() + s.Plan.YAML()
}
