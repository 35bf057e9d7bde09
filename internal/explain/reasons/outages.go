package reasons

import (
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/explain/wait"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner/causes"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict"
	"github.com/mqsim/mqsim/workload"
)

// This file splits up the time of a result's Outages, the gaps between two successes, by the causal walk.

// Waiter is a cluster whose programs name what they wait for.
type Waiter interface {
	// Waits lists every reason for which its programs wait.
	Waits() []models.Wait
	// Endings are the rules behind the ways in which outages end in this configuration.
	Endings() []models.Rule
}

// SplitOutages fills in what each outage was spent on and how it ended. endings correspond to r.Outages.
func (s *Explainer) SplitOutages(endings []verdict.Ending) {
	c, ok := s.Cluster.(Waiter)
	r := s.r
	if !ok || s.Record == nil {
		return
	}
	for i, e := range endings {
		o := &r.Outages[i]
		if e.Open {
			if b := s.lastBlocker(&e, e.To); b.Found() {
				o.Waits = b.Message()
			} else if e.Later > 0 {
				o.Waits = s.beyond(e, o.To)
			}
			continue
		}
		why := s.Record.Explain(s.outage(&e), s.Origin)
		o.Budget = why.Parts
		for k := range o.Budget {
			p := &o.Budget[k]
			if p.Kind == result.PartFault {
				if b := s.lastBlocker(&e, timeOf(p.To)); b.Found() {
					p.Text = i18n.Textf("%s: %s", p.Text, b.Message())
					if b.Kind != blocker.DiskFull { // a threshold does not decide how long the disk stays full
						p.Setting = b.Setting
					}
				}
			}
			s.resolveSetting(p, why.Subjects[k])
		}
		o.EndedHow = s.endedHow(r.Model, o, &why)
		if o.Scope == "full" {
			addRules(r, o, why.Waits, c.Endings())
		}
	}
	s.borrow(r, endings)
}

// lastBlocker returns what an outage waited for just before an instant.
func (s *Explainer) lastBlocker(e *verdict.Ending, before sim.Time) (last sample.Span) {
	of := sample.Scope{Read: e.Read}
	client, part, narrow := strings.Cut(e.Scope, " to ")
	if e.Read {
		client, part, narrow = strings.Cut(e.Scope, " from ")
	}
	if narrow {
		of.Partitions = []string{part}
	}
	if e.Scope != "full" {
		of.Group, of.Producers = client, []string{client}
	}
	if spans := wait.Observed(s.ev, of, max(e.From, before-sample.Recent), before); len(spans) > 0 {
		return spans[len(spans)-1]
	}
	return last
}

// borrow explains the gaps between the messages that a group still reads while some of its partitions are stalled: they
// have the cause of that stall.
func (s *Explainer) borrow(r *result.Result, endings []verdict.Ending) {
	var single []*result.Outage // of one partition; a result has few
	for i := range r.Outages {
		if strings.Contains(r.Outages[i].Scope, " from ") {
			single = append(single, &r.Outages[i])
		}
	}
	for i, e := range endings {
		o := &r.Outages[i]
		if e.Open || !e.Read || strings.Contains(o.Scope, " from ") {
			continue
		}
		read := &s.ev.History.Deliveries[e.Delivery]
		own := " from " + s.partitionName(read.Part)
		stalledToo := func(p *result.Outage) bool { return p.To == o.To && strings.HasSuffix(p.Scope, own) }
		if s.ev.History.Send(read.ID).Due <= e.From || slices.ContainsFunc(single, stalledToo) {
			continue
		}
		for _, p := range single {
			if p.Kind != o.Kind || p.From > o.From || p.To < o.To || p.To == o.To && !p.Open {
				continue
			}
			o.EndedHow, o.Budget = result.OthersRead, clipped(p, o.From, o.To)
			break
		}
	}
}

// clipped returns the parts of an outage between two instants.
func clipped(o *result.Outage, from, to result.Number) (parts []result.Part) {
	if o.Open {
		text := i18n.T("until a message arrived in another partition")
		if !o.Waits.IsZero() {
			text = i18n.Textf("%s: %s", text, o.Waits)
		}
		return []result.Part{{Kind: result.PartSilence, From: from, To: to, Text: text}}
	}
	for _, p := range o.Budget {
		if p.From, p.To = max(p.From, from), min(p.To, to); p.From < p.To {
			parts = append(parts, p)
		}
	}
	return parts
}

// beyond says what an outage waited for at the end of the load, as its later end shows.
func (s *Explainer) beyond(e verdict.Ending, at result.Number) i18n.Text {
	e.To = e.Later
	why := s.Record.Explain(s.outage(&e), s.Origin)
	for k, p := range why.Parts {
		if p.To <= at || p.Kind == result.PartUnexplained || p.Kind == result.PartService {
			continue
		}
		s.resolveSetting(&p, why.Subjects[k])
		if _, name, ok := strings.Cut(p.Setting, "."); ok {
			p.Text = i18n.Textf("%s (%s)", p.Text, name)
		}
		return i18n.Textf("it continues after the load, %s", p.Text)
	}
	return i18n.Text{}
}

// outage finds the step in which an outage ended.
func (s *Explainer) outage(e *verdict.Ending) causes.Outage {
	o := causes.Outage{From: s.Origin + e.From, To: s.Origin + e.To, Read: e.Read}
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
func (s *Explainer) endedHow(model string, o *result.Outage, why *causes.Explanation) string {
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
		if how = "new leader"; s.ledBefore(turn, min(turn.At, from)) {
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
