package playback

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/result"
)

// faultEdge is the start or the end of a fault on all the hosts that it hits at once.
type faultEdge struct {
	faults.Window
	ends bool
}

// absorb adds the hosts of a window that has the same edge, and reports whether it has. The injector opens a window for each host.
func (f *faultEdge) absorb(w *faults.Window, ends bool) bool {
	if f == nil || f.Name != w.Name || f.ends != ends || f.From != w.From || len(w.Sides) > 0 {
		return false
	}
	f.Hosts = slices.Concat(f.Hosts, w.Hosts)
	return true
}

// effect names a host only if the fault has just one.
func (f *faultEdge) effect(kind string, text i18n.Text) result.SequenceEffect {
	e := result.SequenceEffect{Kind: kind, Text: text}
	if hosts := slices.Compact(slices.Clone(f.Hosts)); len(hosts) == 1 {
		e.Host = hosts[0]
	}
	return e
}

// readEvents adds a step for each fault that has begun or ended.
func (s *sequencer) readEvents() {
	for ; s.events < len(s.World.Trace.Events); s.events++ {
		e := &s.World.Trace.Events[s.events]
		if e.Kind != "fault-start" && e.Kind != "fault-end" {
			continue
		}
		for _, w := range slices.Backward(s.Injector.Windows) {
			if w.Name == e.Text && slices.Equal(w.Hosts, e.About) {
				s.addFault(w, e.Kind == "fault-end")
				break
			}
		}
	}
}

func (s *sequencer) addFault(w *faults.Window, ends bool) {
	if !w.TookHold || (ends && timeline.FaultEnd(w).IsZero()) {
		return
	}
	s.findCuts()
	clear(s.repeated)
	for _, x := range slices.Backward(s.steps) {
		if x.at == s.World.Now() && x.fault.absorb(w, ends) {
			s.makeLatest(x, w.Hosts...)
			return
		}
	}
	s.addStep(w.Hosts...).fault = &faultEdge{*w, ends}
}

// wordFaults words the steps of faults, and returns steps for those that already hold when the sequence begins.
func (s *sequencer) wordFaults() (holding []*step) {
	for _, x := range s.steps {
		switch f := x.fault; {
		case f == nil:
		case f.ends:
			x.Effects = slices.Insert(x.Effects, 0, f.effect(result.EffectHeal, i18n.Textf("The fault ends: %s.", timeline.FaultEnd(&f.Window))))
		default:
			x.Effects = slices.Insert(x.Effects, 0, f.effect(result.EffectFault, i18n.Textf("Fault: %s.", s.Describe(&f.Window))))
		}
	}
	for _, w := range s.Injector.Windows {
		holds := !w.Operation && w.TookHold && w.From < s.from && (w.To < 0 || w.To >= s.from)
		if holds && !slices.ContainsFunc(holding, func(x *step) bool { return x.fault.absorb(w, false) }) {
			holding = append(holding, &step{at: s.from, fault: &faultEdge{Window: *w}})
		}
	}
	for _, x := range holding {
		text := i18n.Textf("Fault, since %s s: %s.", s.seconds(x.fault.From).Fixed(1), s.Describe(&x.fault.Window))
		x.Effects = []result.SequenceEffect{x.fault.effect(result.EffectFault, text)}
	}
	return holding
}
