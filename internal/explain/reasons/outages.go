package reasons

import (
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file says how the Outages of a result have ended.

// Waiter is a cluster whose programs name what they wait for.
type Waiter interface {
	// Waits lists every reason for which its programs wait.
	Waits() []models.Wait
	// Endings are the rules behind the ways in which outages end in this configuration.
	Endings() []models.Rule
}

// EndOutages fills in how each outage ended, and adds the broker's rules behind that. endings correspond to r.Outages.
func (s *Explainer) EndOutages(endings []checker.Ending) {
	c, ok := s.Cluster.(Waiter)
	if !ok || s.Record == nil {
		return
	}

	rules := c.Endings()
	for i, e := range endings {
		o := &s.r.Outages[i]
		if e.Open {
			continue
		}

		why := s.Record.Explain(s.outage(&e), s.Origin)
		for k := range why.Parts {
			s.resolveSetting(&why.Parts[k], why.Subjects[k])
		}
		o.EndedHow = s.endedHow(s.r.Model, o, &why)
		if o.Scope == "full" {
			s.addRules(o, &why, rules)
		}
	}
}

// outage finds the step in which an outage ended.
func (s *Explainer) outage(e *checker.Ending) criticalpath.Outage {
	o := criticalpath.Outage{From: s.Origin + e.From, To: s.Origin + e.To, Read: e.Read}
	if !e.Read {
		o.Names = []string{s.partitionName(s.ev.History.Send(e.Ack).Part)}
		o.End = s.Record.StepAt(s.ev.History.Producers[e.Ack.Producer()].Name, o.To)
		return o
	}
	d := &s.ev.History.Deliveries[e.Delivery]
	consumer := &s.ev.History.Consumers[d.Consumer]
	group := s.ev.History.Groups[consumer.Group].Name
	o.Names, o.End = []string{s.partitionName(d.Part), group}, s.Record.StepAt(consumer.Name, o.To)
	if c, ok := s.Cluster.(models.Coordinated); ok {
		o.Names = append(o.Names, c.OffsetsOf(group))
	}
	return o
}

func (s *Explainer) partitionName(part uint32) string {
	if part == workload.NoPart {
		return ""
	}
	return s.ev.History.Parts()[part].Name
}

// resolveSetting completes the setting of a part with the kind of its client, and adds its value. It drops a setting
// that cannot account for the length of the part.
func (s *Explainer) resolveSetting(p *result.Part, subjects []string) {
	c := &s.r.Config
	if name, ok := strings.CutPrefix(p.Setting, "client."); ok {
		p.Setting = "producer." + name
		if s.ev.Consumer(p.Host) >= 0 {
			p.Setting = "consumer." + name
		}
	}
	p.Value = c.Defaults[p.Setting]
	if v, ok := c.Set[p.Setting]; ok {
		p.Value = v
	}
	word, name, _ := strings.Cut(p.Setting, ".")
	section, ok := models.SectionNamed(word)
	own := s.Driver.SettingsOf(p.Host)
	if own == nil && section == models.ConsumerSection && len(subjects) == 1 && s.ev.Consumer(subjects[0]) >= 0 { // a server waits for that consumer
		own = s.Driver.SettingsOf(subjects[0])
	}
	if own != nil && (section == models.ProducerSection || section == models.ConsumerSection) {
		p.Value = own.Str(section, name)
	}
	if !ok || !accountsFor(s.Settings.Table().Find(section, name), p) {
		p.Setting, p.Value = "", ""
	}
}

// accountsFor reports whether a wait can come from a setting. Brokers check for expiry in steps of up to half of a
// timeout, so a wait may be half as long again. Without enough replicas, a wait is as long as the fault.
func accountsFor(s *models.Setting, p *result.Part) bool {
	if p.Kind == result.PartFault {
		return s != nil && s.Kind == models.KindInt && p.Value != ""
	}
	return 2*(p.To-p.From) <= 3*duration(s, p.Value)
}

// late is the time after a change of leader beyond which an outage lasts only if clients have not learnt of the change.
const late = 3 * sim.Second

// endedHow names the change without which an outage would have continued. The words are values of the result format.
func (s *Explainer) endedHow(model string, o *result.Outage, why *criticalpath.Explanation) string {
	turn, from := why.Turn, s.Origin+timeOf(o.From)
	switch {
	case turn != nil:
	case why.Missed != nil:
		turn = why.Missed
	case why.Reconnected:
		return "reconnected"
	default:
		return "clients tried again"
	}
	how := ""
	switch turn.Kind {
	case "leader-elected":
		how = "new leader"
		if s.ledBefore(turn, min(turn.At, from)) {
			how = "same leader again"
		}
	case "promoted":
		how = "mirror promoted"
	case "role-changed":
		how = "slave promoted"
	case "isr-shrink":
		return "ISR shrank"
	case "isr-expand":
		return "ISR grew"
	case "group-rebalance":
		return "group rebalanced"
	case "process-ready":
		return serverBack(model, s.roleAt(turn.Host, from))
	case "process-resumed":
		return "process resumed"
	default:
		return "fault lifted"
	}
	if s.Origin+timeOf(o.To)-turn.At > late {
		return "clients discovered the new leader late"
	}
	return how
}

// serverBack names the return of a server that had a role.
func serverBack(model, role string) string {
	switch {
	case model == "kafka":
		return "same broker back"
	case model == "rocketmq" && role == "master":
		return "same master back"
	case model == "rocketmq":
		return "slave back"
	}
	return "same node back"
}

// roleAt returns the last role that a host had before an instant while it was running.
func (s *Explainer) roleAt(h *sim.Host, t sim.Time) string {
	roles := s.World.Trace.Roles
	for _, c := range slices.Backward(roles[:sort.Search(len(roles), func(i int) bool { return roles[i].At >= t })]) {
		if c.Host.Name == h.Name && c.Role != "down" && c.Role != "paused" {
			return c.Role
		}
	}
	return ""
}

// ledBefore reports whether a partition's new leader is the one that it had before an outage.
func (s *Explainer) ledBefore(elected *sim.DomainEvent, from sim.Time) bool {
	if s.leaders == nil {
		s.leaders = map[string][]*sim.DomainEvent{}
		for i := range s.World.Trace.Events {
			if e := &s.World.Trace.Events[i]; e.Kind == "leader-elected" || e.Kind == "leader-lost" {
				s.leaders[e.Part] = append(s.leaders[e.Part], e)
			}
		}
	}
	was := ""
	for _, e := range s.leaders[elected.Part] {
		if e.At < from && e.Kind == "leader-elected" {
			was = e.Host.Name
		}
		if e.At < elected.At && e.Kind == "leader-lost" {
			return e.Host.Name == elected.Host.Name
		}
	}
	return was != "" && was == elected.Host.Name
}
