package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file turns the recorded steps into a sequence: it leaves out what adds nothing, and adds what only hindsight shows.

const (
	// afterLoss is how many steps are kept after the last one that concerns a lost message, to show a failover that follows.
	afterLoss = 6
	// promptSend is the time within which a message must leave for its hand-over to need no step of its own.
	promptSend = 100 * sim.Millisecond
	// maxIdleConsumers is the number of consumers up to which those that get no followed message are shown too.
	maxIdleConsumers = 4
)

func (s *sequencer) edit(steps []*step) *result.Sequence {
	out := &result.Sequence{
		Name: s.plan.selection.Name, Messages: s.plan.messages, From: s.seconds(s.from), Truncated: s.truncated,
		Hosts: []result.SequenceHost{}, Steps: []result.SequenceStep{},
	}
	if s.plan.selection.For == 0 {
		steps = s.plan.trim(steps)
	}
	if s.plan.selection.Whole {
		steps = append(steps, s.makeRestStep())
	}
	s.dropImplied(steps)
	for i := range out.Messages {
		findDuplicates(steps, i+1)
	}
	shown := s.shownHosts(steps)
	exchanges := routingHosts(steps)
	visible := func(h result.SequenceHost) result.SequenceHost {
		h.Cut = slices.DeleteFunc(slices.Clone(h.Cut), func(peer string) bool { return !shown[peer] })
		h.Rows = slices.DeleteFunc(slices.Clone(h.Rows), func(r result.SequenceRow) bool { return r.Kind == result.RowExchange && !exchanges[h.Name] })
		if h.Kind == kindConsumer {
			h.Rows[0] = foldCells(h.Rows[0])
		}
		return h
	}
	for _, w := range s.hosts {
		if shown[w.host.Name] {
			out.Hosts = append(out.Hosts, visible(w.initial.SequenceHost))
		}
	}
	versions := map[string]int{}
	var changed []result.SequenceHost // since the last step that was kept
	for _, x := range steps {
		for _, state := range x.states {
			if shown[state.Name] && state.version > versions[state.Name] {
				versions[state.Name] = state.version
				changed = withStates(changed, visible(state.SequenceHost))
			}
		}
		if x.restrict(shown) {
			x.T, x.Hosts, changed = s.seconds(x.at), changed, nil
			out.Steps, out.From = append(out.Steps, x.SequenceStep), min(out.From, x.T)
		}
	}
	if s.plan.isComplete() && len(out.Steps) > 0 {
		out.Steps = foldSteps(out.Steps)
	}
	if len(s.plan.outcomes) > 0 {
		last := result.SequenceStep{T: out.From, Effects: s.plan.outcomes}
		if n := len(out.Steps); n > 0 {
			last.T = out.Steps[n-1].T
		}
		out.Steps = append(out.Steps, last)
	}
	return out
}

// makeRestStep returns a step with the last state of every host, at the time of the last change. A change without an effect
// waits for the next step, and would otherwise never be shown.
func (s *sequencer) makeRestStep() *step {
	rest := &step{at: max(s.from, s.changed)}
	rest.Effects = []result.SequenceEffect{{Kind: result.EffectRest, Text: i18n.T("Nothing changes after this.")}}
	for _, w := range s.hosts {
		rest.states = append(rest.states, w.state)
	}
	return rest
}

// restrict removes what concerns hidden hosts, and reports whether anything is left of the step.
func (x *step) restrict(shown map[string]bool) bool {
	x.Effects = slices.DeleteFunc(x.Effects, func(e result.SequenceEffect) bool { return e.Host != "" && !shown[e.Host] })
	if r := x.Request; r != nil && (!shown[r.From] || !shown[r.To]) {
		x.Request = nil
	}
	return x.Request != nil || len(x.Effects) > 0
}

func (x *step) concernsMessages() bool {
	return (x.Request != nil && len(x.Request.Messages) > 0) ||
		slices.ContainsFunc(x.Effects, func(e result.SequenceEffect) bool { return len(e.Messages) > 0 })
}

func (x *step) has(kind string) bool {
	return slices.ContainsFunc(x.Effects, func(e result.SequenceEffect) bool { return e.Kind == kind })
}

// findCause returns the index of the step by which what a cause names has happened: its operation, and the takeover by its
// host. It returns -1 if the steps have neither.
func findCause(steps []*step, cause result.Reason) int {
	takesOver := func(e result.SequenceEffect) bool { return e.Kind == result.EffectRole && e.Host == cause.Host }
	return max(
		slices.IndexFunc(steps, func(x *step) bool { return x.operation != "" && x.operation == cause.Fault }),
		slices.IndexFunc(steps, func(x *step) bool { return slices.ContainsFunc(x.Effects, takesOver) }),
	)
}

// trim returns the steps up to the last one that concerns a followed message, or the cause of its loss.
func (p *Plan) trim(steps []*step) []*step {
	end := len(steps)
	for end > 0 && !steps[end-1].concernsMessages() {
		end--
	}
	for _, cause := range p.lossCauses {
		end = max(end, findCause(steps, cause)+1)
	}

	lost := len(p.withOutcome(result.EffectLost)) > 0
	explains := func(x *step) bool { return x.has(result.EffectRole) || x.has(result.EffectRemove) }
	if !lost || slices.ContainsFunc(steps[:end], explains) {
		return steps[:end]
	}
	// A lost message is followed on to the failover, if there is one.
	if next := slices.IndexFunc(steps[end:], explains); next >= afterLoss {
		return append(steps[:end+afterLoss], steps[end+next])
	}
	return steps[:min(len(steps), end+afterLoss)]
}

// dropImplied removes the effects that a request says anyway: the hand-over of a message that leaves at once, and the
// producer's note of an acknowledgement.
func (s *sequencer) dropImplied(steps []*step) {
	leaves := map[int]result.Number{} // when each message was first sent
	for _, x := range slices.Backward(steps) {
		if r := x.Request; r != nil && r.Kind == result.RequestProduce {
			for _, m := range r.Messages {
				leaves[m] = r.Sent
			}
		}
	}
	for _, x := range steps {
		waits := func(m int) bool {
			at, ok := leaves[m]
			return !ok || at > s.seconds(x.at+promptSend)
		}
		x.Effects = slices.DeleteFunc(x.Effects, func(e result.SequenceEffect) bool {
			return (e.Kind == result.EffectSend && !slices.ContainsFunc(e.Messages, waits)) ||
				(e.Kind == result.EffectAcked && x.Request != nil && x.Request.Kind == result.RequestAck)
		})
	}
}

// findDuplicates marks the requests that a server acknowledges without storing a message again.
func findDuplicates(steps []*step, message int) {
	only := []int{message}
	stored := map[string]bool{}
	resent := map[string]*step{} // to a host that has the message, and has not appended it since
	for _, x := range steps {
		switch r := x.Request; {
		case r == nil || !slices.Contains(r.Messages, message):
		case r.Kind == result.RequestProduce && !r.Stuck && stored[r.To]:
			resent[r.To] = x
		case r.Kind == result.RequestAck && resent[r.From] != nil:
			text := i18n.Textf("%s already has %s, and does not append it again.", r.From, messagesText(only))
			effect := result.SequenceEffect{Kind: result.EffectDuplicate, Host: r.From, Messages: only, Text: text}
			resent[r.From].Effects = append(resent[r.From].Effects, effect)
			delete(resent, r.From)
		}
		for _, e := range x.Effects {
			if (e.Kind == result.EffectAppend || e.Kind == result.EffectRemove) && slices.Contains(e.Messages, message) {
				stored[e.Host] = e.Kind == result.EffectAppend
				delete(resent, e.Host)
			}
		}
	}
}

// shownHosts returns the hosts that take part in a step or hold a replica, and the running consumers if they are few.
func (s *sequencer) shownHosts(steps []*step) map[string]bool {
	active, selection := s.activeHosts(steps), &s.plan.selection
	consumers := slices.DeleteFunc(slices.Clone(s.hosts), func(w *hostWatch) bool { return w.state.Kind != kindConsumer })
	shown := map[string]bool{}
	for _, w := range s.hosts {
		holds := slices.ContainsFunc(slices.Concat(w.initial.Rows, w.state.Rows), func(r result.SequenceRow) bool {
			return r.Kind == result.RowLog || r.Kind == result.RowQueue
		})
		reads := w.state.Kind == kindConsumer && len(consumers) <= maxIdleConsumers && w.initial.Status != statusDown
		name := w.host.Name
		shown[name] = (active[name] || holds || reads || slices.Contains(selection.Show, name)) && !slices.Contains(selection.Hide, name)
	}
	return shown
}

// activeHosts returns the hosts that exchange a request, handle a followed message, or change roles or metadata. All
// NameServers learn the same routes, so the first one stands for the others.
func (s *sequencer) activeHosts(steps []*step) map[string]bool {
	active, nameServer := map[string]bool{}, ""
	for _, x := range steps {
		if r := x.Request; r != nil && s.host(r.From) != nil && s.host(r.To) != nil {
			active[r.From], active[r.To] = true, true
		}
		for _, e := range x.Effects {
			if e.Row == rowRoute {
				nameServer = cmp.Or(nameServer, e.Host)
				active[nameServer] = true
			} else if len(e.Messages) > 0 || e.Kind == result.EffectRole || (e.Kind == result.EffectFact && e.Row != result.RowProcessed) {
				active[e.Host] = true
			}
		}
	}
	return active
}

// routingHosts returns the hosts on which an exchange handles a followed message.
func routingHosts(steps []*step) map[string]bool {
	hosts := map[string]bool{}
	for _, x := range steps {
		for _, e := range x.Effects {
			hosts[e.Host] = hosts[e.Host] || e.Kind == result.EffectRoute || e.Kind == result.EffectUnroutable || e.Kind == result.EffectDeadLetter
		}
	}
	return hosts
}
