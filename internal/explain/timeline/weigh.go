package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// seriesOf returns a value of entry.repeats for occurrences whose texts may differ.
func seriesOf(kind string, hosts ...string) i18n.Text {
	return i18n.Raw(kind + " " + strings.Join(hosts, " "))
}

// foldRepeats adds the count to the first occurrence of whatever repeats, and makes the later ones details.
func (b *builder) foldRepeats() {
	type series struct {
		count, seen int
		last        sim.Time
		first       i18n.Text
		varies      bool // later ones name other hosts or figures
	}
	all := map[i18n.Text]*series{}
	for _, e := range b.entries {
		if e.repeats.IsZero() {
			continue
		}
		if all[e.repeats] == nil {
			all[e.repeats] = &series{first: e.text}
		}
		s := all[e.repeats]
		s.count, s.last = s.count+1, e.at
		s.varies = s.varies || e.text != s.first
	}
	kept := b.entries[:0]
	for _, e := range b.entries {
		if s := all[e.repeats]; s != nil && s.count >= few {
			s.seen++
			switch {
			case s.seen == 1 && s.varies:
				e.text = i18n.Textf("%s (the first of %s such events; the last is at %s)", e.text, i18n.Number(s.count), clock(result.Seconds(s.last)))
			case s.seen == 1:
				e.text = i18n.Textf("%s (the first of %s times; the last is at %s)",
					e.text, i18n.Number(s.count), clock(result.Seconds(s.last)))
			case s.seen > maxRepeats:
				continue
			default:
				e.weight = detail
			}
		}
		kept = append(kept, e)
	}
	b.entries = kept
}

// weigh chooses the entries of the first screen: afterwards they are notable or essential.
func (b *builder) weigh(incidents []result.Incident) {
	during := func(at sim.Time) bool {
		return slices.ContainsFunc(incidents, func(in result.Incident) bool {
			return at >= timeOf(in.From)-simultaneous && (in.Open || at <= timeOf(in.To)+sim.Millisecond)
		})
	}
	roomy := len(incidents) == 0 || b.count(func(e *entry) bool { return e.weight == relevant || e.weight == notable }) <= few+1
	last := b.lastConsequence()
	for i := range b.entries {
		switch e := &b.entries[i]; {
		case e.weight == incidental && during(e.at),
			e.weight == relevant && (during(e.at) || e.at <= last || (roomy && e.at < b.run.Duration)):
			e.weight = notable
		case e.weight == notable && e.at >= b.run.Duration && !during(e.at):
			e.weight = detail // no client was waiting for it
		}
	}
	// Too many: keep what happened during incidents, and among those the changes of leader.
	outside := func(e *entry) bool { return !during(e.at) }
	for _, expendable := range []func(*entry) bool{
		func(e *entry) bool { return outside(e) && e.kind == result.MomentNoticed },
		func(e *entry) bool { return outside(e) && e.kind != result.MomentTakesOver },
		func(e *entry) bool { return e.kind == result.MomentNoticed },
		func(e *entry) bool { return e.kind == result.MomentInSync },
		outside,
		func(*entry) bool { return true },
	} {
		b.demote(notable, maxNotable, expendable)
	}
	b.demote(essential, MaxCauses+b.count(func(e *entry) bool { return e.weight == essential && !isCause(e) }), isCause)
}

// isCause reports whether an entry is a fault, an operation or a failure, rather than what clients suffered.
func isCause(e *entry) bool {
	return e.kind == result.MomentFault || e.kind == result.MomentOperation || e.kind == result.MomentFailure
}

// lastConsequence returns the time of the last entry that may follow from earlier events: a change of leader, an
// incident or a harm. Whatever the cluster did until then may be needed to understand it.
func (b *builder) lastConsequence() sim.Time {
	for _, e := range slices.Backward(b.entries) {
		if e.at < b.run.Duration && ((e.weight == essential && !isCause(&e)) || (e.weight == notable && e.kind == result.MomentTakesOver)) {
			return e.at + instant
		}
	}
	return -1
}

// demote makes expendable entries of one weight details, the latest first, until no more than limit have that weight.
func (b *builder) demote(w weight, limit int, expendable func(*entry) bool) {
	excess := b.count(func(e *entry) bool { return e.weight == w }) - limit
	for i := len(b.entries) - 1; i >= 0 && excess > 0; i-- {
		if e := &b.entries[i]; e.weight == w && expendable(e) {
			e.weight = detail
			excess--
		}
	}
}

func (b *builder) count(match func(*entry) bool) (n int) {
	for i := range b.entries {
		if match(&b.entries[i]) {
			n++
		}
	}
	return n
}
