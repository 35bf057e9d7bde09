// Package sweep turns one run into a distribution: the same scenario over many seeds, or schedules that
// are themselves drawn from the seed; statistics over the runs; and the smallest schedule that still fails.
//
// Every run is one line of JSON. The lines of a file may stand in any order and the file may end in the
// middle of a line: what is done is never done again, and reports sort first, so that neither the number
// of workers nor a killed process shows in a result.
//
// It may import exit, limits and the packages outside cmd, and needs no other command.
package sweep

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Unit is one scenario with one seed: all its systems run, and their expectations may look at each other.
type Unit struct {
	Scenario *scenarios.Scenario
	Seed     uint64
	Random   bool // the schedule was drawn
}

// Source gives the units of a sweep by number, so that drawn schedules need not all be in memory.
type Source struct {
	Len int
	// Key names unit i in the file of results without making it.
	Key func(i int) (scenario string, seed uint64)
	// Systems are those that unit i runs; nil: a unit that was run is done.
	Systems func(i int) []string
	// Make gives unit i.
	Make func(i int) (Unit, error)
	// What says in one line what is swept: files of different sweeps do not mix.
	What string
}

// Options say how to go through a source. The zero value of each is a sensible default.
type Options struct {
	Run     func(context.Context, runner.Options) (*result.File, error) // runner.Run
	Systems []string
	Jobs    int
	Shard   Shard
	// Store keeps the lines; nil: only in memory.
	Store *Store
	// Lean leaves in the lines that Run gives only the metrics that a Summary shows: many seeds need much memory.
	Lean bool
	// ShuffleTies and Mutate are the runner's.
	ShuffleTies bool
	Mutate      []string
	// CheckEvery repeats every so manieth run and compares; 0: never.
	CheckEvery int
	// Begin is told, before the first run, how many units there are and how many of them are skipped.
	Begin func(done, total int)
	// Each is told each new line and how many units are done, skipped ones included. One call at a time.
	Each func(lines []Line, done, total int)
	// Stop ends the sweep early when it says yes; it is asked after each unit.
	Stop func(lines []Line) bool
}

// Run goes through the units of this shard and gives all lines, those of an earlier process in the store
// included, sorted. When the context ends it gives what is known, with the context's error.
func Run(ctx context.Context, src Source, opt Options) ([]Line, error) {
	if opt.Run == nil {
		opt.Run = runner.Run
	}
	s := &state{src: src, opt: opt}
	if opt.Store != nil {
		if err := opt.Store.claim(src); err != nil {
			return nil, err
		}
	}
	again := map[unit]bool{} // held for some of its systems only
	for i := range src.Len {
		if !opt.Shard.has(i) {
			continue
		}
		s.total++
		if s.isDone(i) {
			s.done++
			continue
		}
		s.todo = append(s.todo, i)
		if name, seed := src.Key(i); opt.Store != nil && opt.Store.has(name, seed) {
			again[unit{name, seed}] = true
		}
	}
	if opt.Store != nil {
		s.lines = slices.DeleteFunc(slices.Clone(opt.Store.Lines), func(l Line) bool { return again[unit{l.Scenario, l.Seed}] })
	}
	if opt.Begin != nil {
		opt.Begin(s.done, s.total)
	}
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	s.cancel = cancel
	var wg sync.WaitGroup
	jobs := opt.Jobs
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	for range min(jobs, max(1, len(s.todo))) {
		wg.Go(func() { s.work(inner) })
	}
	wg.Wait()
	sortLines(s.lines)
	if s.err != nil {
		return s.lines, s.err
	}
	return s.lines, ctx.Err()
}

// state is a sweep under way.
type state struct {
	src    Source
	opt    Options
	total  int
	cancel func()

	mu    sync.Mutex
	todo  []int
	lines []Line
	done  int
	err   error
}

// isDone says whether the store holds unit i.
func (s *state) isDone(i int) bool {
	if s.opt.Store == nil {
		return false
	}
	name, seed := s.src.Key(i)
	var systems []string
	if s.src.Systems != nil {
		systems = slices.DeleteFunc(s.src.Systems(i), func(name string) bool {
			return len(s.opt.Systems) > 0 && !slices.Contains(s.opt.Systems, name)
		})
	}
	return s.opt.Store.hasAll(unit{name, seed}, systems)
}

func (s *state) work(ctx context.Context) {
	for ctx.Err() == nil {
		s.mu.Lock()
		if len(s.todo) == 0 {
			s.mu.Unlock()
			return
		}
		i := s.todo[0]
		s.todo = s.todo[1:]
		s.mu.Unlock()
		lines, err := s.unit(ctx, i)
		if errors.Is(err, context.Canceled) {
			return
		}
		s.take(lines, err)
	}
}

// take keeps the lines of one unit.
func (s *state) take(lines []Line, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil && s.opt.Store != nil {
		err = s.opt.Store.add(lines)
	}
	if err != nil {
		if s.err == nil {
			s.err = err
		}
		s.cancel()
		return
	}
	if s.opt.Lean {
		for i := range lines {
			lines[i].slim()
		}
	}
	s.lines = append(s.lines, lines...)
	s.done++
	if s.opt.Each != nil {
		s.opt.Each(lines, s.done, s.total)
	}
	if s.opt.Stop != nil && s.opt.Stop(lines) {
		s.todo = nil
	}
}

// unit runs unit i. An internal error of a run is a finding, not the end of the sweep.
func (s *state) unit(ctx context.Context, i int) ([]Line, error) {
	u, err := s.src.Make(i)
	if err != nil {
		return nil, err
	}
	// The seed decides, so that ranges that were run apart have checked the same as one run of all.
	check := s.opt.CheckEvery > 0 && (u.Seed+uint64(s.opt.CheckEvery)-1)%uint64(s.opt.CheckEvery) == 0
	return runUnit(ctx, u, s.opt, check)
}

func runUnit(ctx context.Context, u Unit, opt Options, check bool) ([]Line, error) {
	f, err := opt.Run(ctx, runner.Options{
		Scenarios: []*scenarios.Scenario{u.Scenario}, Systems: opt.Systems, Seeds: []uint64{u.Seed}, Jobs: 1,
		Check: check, Random: u.Random, ShuffleTies: opt.ShuffleTies, Mutate: opt.Mutate, Plain: true,
	})
	if err != nil {
		if _, input := errors.AsType[*runner.InputError](err); input || ctx.Err() != nil {
			return nil, err
		}
		first, _, _ := strings.Cut(err.Error(), "\n")
		line := Line{Scenario: u.Scenario.Name, Seed: u.Seed, Verdict: result.Invalid, Panic: first}
		for _, sys := range u.Scenario.Systems {
			if strings.Contains(first, "system "+sys.Name+",") || len(u.Scenario.Systems) == 1 {
				line.System, line.Model = sys.Name, sys.Model
			}
		}
		return []Line{line}, nil
	}
	var out []Line
	for _, r := range f.Results {
		out = append(out, lineOf(r, check))
	}
	return out, nil
}

// Scenarios is the source of written scenarios over seeds. Without seeds each runs with its own.
func Scenarios(list []*scenarios.Scenario, seeds []uint64, what string) Source {
	each := max(1, len(seeds))
	unitAt := func(i int) Unit {
		sc := list[i/each]
		if len(seeds) == 0 {
			return Unit{Scenario: sc, Seed: sc.Seed}
		}
		return Unit{Scenario: sc, Seed: seeds[i%each]}
	}
	var digests []string
	for _, sc := range list {
		for _, sys := range sc.Systems {
			digests = append(digests, fmt.Sprintf("%s/%s=%.12s", sc.Name, sys.Name, sc.Digest(sys.Name)))
		}
	}
	return Source{
		Len: len(list) * each,
		Key: func(i int) (string, uint64) { u := unitAt(i); return u.Scenario.Name, u.Seed },
		Systems: func(i int) (names []string) {
			for _, sys := range list[i/each].Systems {
				names = append(names, sys.Name)
			}
			return names
		},
		Make: func(i int) (Unit, error) { return unitAt(i), nil },
		What: strings.TrimSpace(what + " " + strings.Join(digests, " ")),
	}
}

// randomPrefix begins what is swept when schedules are drawn.
const randomPrefix = "random schedules"
