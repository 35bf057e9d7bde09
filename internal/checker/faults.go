package checker

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// reach is how far from the edge of a fault an outage may begin and still be its doing: acks that
// were under way hide the first moments.
const reach = sim.Second

// fired says whether the window began and belongs to the load: what an operator did during setup was
// over before anything is measured.
func (f *FaultWindow) fired() bool { return f.From != never && (f.From >= 0 || f.To > 0) }

// firstFault is the start of the first fault, or where there is none of the first operation.
func (in *Input) firstFault() (sim.Time, bool) {
	for _, kind := range []WindowKind{Fault, Operation} {
		first := never
		for i := range in.Faults {
			if in.Faults[i].Kind == kind && in.Faults[i].fired() {
				first = min(first, in.Faults[i].From)
			}
		}
		if first != never {
			return first, true
		}
	}
	return 0, false
}

// edge is the start or the undo of a fault.
type edge struct {
	fault *FaultWindow
	at    sim.Time
	heal  bool
	rank  int // in order of the list of faults, starts before undos
}

// edges are in order of time. Of simultaneous ones there is only the first by rank.
func (in *Input) edges() []edge {
	var list []edge
	for i := range in.Faults {
		f := &in.Faults[i]
		if !f.fired() {
			continue
		}
		list = append(list, edge{f, f.From, false, len(list)})
		if f.To != never && f.To > f.From {
			list = append(list, edge{f, f.To, true, len(list)})
		}
	}
	slices.SortStableFunc(list, func(a, b edge) int { return cmp.Compare(a.at, b.at) })
	return slices.CompactFunc(list, func(a, b edge) bool { return a.at == b.at })
}

// causeOf finds the edge to which an outage belongs: the nearest within reach of its begin, else the
// latest before it, else the first within it.
func causeOf(g period, edges []edge) (edge, bool) {
	next := sort.Search(len(edges), func(i int) bool { return edges[i].at > g.from })
	neighbours := edges[max(0, next-1):min(len(edges), next+1)]
	if len(neighbours) == 0 {
		return edge{}, false
	}
	distance := func(e edge) sim.Time { return max(e.at-g.from, g.from-e.at) }
	nearest := slices.MinFunc(neighbours, func(a, b edge) int { return cmp.Or(cmp.Compare(distance(a), distance(b)), a.rank-b.rank) })
	if distance(nearest) <= reach {
		return nearest, true
	}
	if first := neighbours[0]; first.at <= g.from || first.at < g.to {
		return first, true
	}
	return edge{}, false
}

// phases are steady (before the first fault or operation), fault (while one holds) and recovery (the
// rest), of all time: what comes before the load is steady, the drain is recovery.
func (in *Input) phases() (steady, fault, recovery periods) {
	var held []period
	first := never
	for i := range in.Faults {
		if f := &in.Faults[i]; f.fired() {
			held = append(held, period{f.From, f.To})
			first = min(first, f.From)
		}
	}
	fault = union(held)
	steady = periods{{before, first}}
	recovery = periods{}
	at := first
	for _, s := range fault {
		if at < s.from {
			recovery = append(recovery, period{at, s.from})
		}
		at = max(at, s.to)
	}
	if at < never {
		recovery = append(recovery, period{at, never})
	}
	return steady, fault, recovery
}

// named are the stretches in which the faults or operations of a name held.
func (in *Input) named(name string) (periods, bool) {
	var held []period
	found := false
	for i := range in.Faults {
		if f := &in.Faults[i]; f.Name == name {
			found = true
			if f.fired() {
				held = append(held, period{f.From, f.To})
			}
		}
	}
	return union(held), found
}

// within resolves `during` and `after` to periods; nil is all time. The text says what is wrong.
func (in *Input) within(during, after string) (periods, i18n.Text) {
	var when periods
	switch steady, fault, recovery := in.phases(); during {
	case "":
	case "steady":
		when = steady
	case "fault":
		when = fault
	case "recovery":
		when = recovery
	default:
		held, found := in.named(during)
		if !found {
			return nil, i18n.Textf("there is no phase, fault or operation named %s", during)
		}
		when = held
	}
	if after == "" {
		return when, i18n.Text{}
	}
	end, found := before, false
	for i := range in.Faults {
		if f := &in.Faults[i]; f.Name == after && f.fired() {
			found = true
			end = max(end, f.To)
		}
	}
	if !found {
		return nil, i18n.Textf("no fault or operation named %s occurred", after)
	}
	return when.clip(end, never), i18n.Text{}
}
