package sweep

import (
	"context"
)

// catch is the first schedule of a hunt that showed what was looked for.
type catch struct {
	Schedules int    // that it took, this one included
	Class     string // what it showed
	Line      Line
}

// huntFor goes through a source until a run shows something that shows names; nil if none does. The answer is the
// first such unit in the source's order, whatever the number of workers.
func huntFor(ctx context.Context, src Source, opt Options, shows func(*Line) string) (*catch, error) {
	opt.Stop = func(lines []Line) bool {
		for i := range lines {
			if shows(&lines[i]) != "" {
				return true
			}
		}
		return false
	}
	lines, err := Run(ctx, src, opt)
	if err != nil {
		return nil, err
	}
	place := map[unit]int{}
	for i := range src.Len {
		name, seed := src.Key(i)
		place[unit{name, seed}] = i
	}
	var best *catch
	for i := range lines {
		l := &lines[i]
		at := place[unit{l.Scenario, l.Seed}] + 1
		if best != nil && at >= best.Schedules {
			continue
		}
		if class := shows(l); class != "" {
			best = &catch{Schedules: at, Class: class, Line: *l}
		}
	}
	return best, nil
}
