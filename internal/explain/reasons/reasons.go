// Package reasons gives the incidents, harms and outages of a result their reasons. It decides nothing itself: it turns a
// finished run into the plain data that packages wait, backlog and harm take, and words what they find.
package reasons

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/backlog"
	"github.com/mqsim/mqsim/internal/explain/cited"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/explain/wait"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Run is what the package reads of a finished run. It changes none of it.
type Run struct {
	sample.Run
	Settings *models.Resolved
	Sampled  *sample.Evidence
	// Record has the steps of the run for the causal walk; nil if they were not recorded.
	Record *criticalpath.Record
}

// Explainer adds reasons to one result.
type Explainer struct {
	Run
	r    *result.Result
	ev   *sample.Evidence // after wait.Follow
	work *backlog.Work    // nil if there is no read incident

	// These are made when they are first needed.
	expired []wait.Stretch                // all timers that expired
	leaders map[string][]*sim.DomainEvent // the elections and losses of leaders, by partition
}

// New returns the explainer of a run's result.
func New(run Run, r *result.Result) *Explainer {
	s := &Explainer{Run: run, r: r}
	var busy sample.Log
	if slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return in.Side == result.ReadSide }) {
		s.work = backlog.New(run.Sampled, s.consumers())
		busy = s.work.Busy()
	}
	s.ev = wait.Follow(run.Sampled, busy)
	return s
}

// Incidents fills in the reasons of the incidents, and returns the quirks that are the main cause of one.
func (s *Explainer) Incidents() (defects []string) {
	for i := range s.r.Incidents {
		in := &s.r.Incidents[i]
		if in.IsFinalSend() {
			s.explainFinalSends(in)
			continue
		}

		wait.Widen(s.Sampled, in, s.r.Incidents)
		var groups []result.PartitionReasons
		for _, p := range wait.Propose(s.ev, in) {
			for _, x := range p.Spans {
				if x.Quirk != "" && sample.Most(x.Length(), timeOf(in.Length())) && !slices.Contains(defects, x.Quirk) {
					defects = append(defects, x.Quirk)
				}
			}
			groups = append(groups, s.decide(in, p))
		}
		if len(groups) > 1 {
			in.ByPartition = groups
		}
		wait.AddAvoided(s.Sampled, in, s.r.Incidents)
		in.Reasons = slices.Clone(groups[0].Reasons)
		if len(in.Reasons) > 0 {
			in.Reasons[0].From, in.Reasons[len(in.Reasons)-1].To = in.From, in.To
		}
		if in.Side == result.WriteSide && in.Open {
			in.FinalReason = s.findFinalReason(in, groups)
		}
	}
	return defects
}

// explainFinalSends fills in the reasons of an incident that only the final sends show.
func (s *Explainer) explainFinalSends(in *result.Incident) {
	groups := s.groupFinalReasons(in)
	if len(groups) > 0 {
		in.Reasons = groups[0].Reasons
	}
	if len(groups) > 1 {
		in.ByPartition = groups
	}
}

// findFinalReason returns why the final sends of an incident failed; nil if that is among the reasons of its load.
func (s *Explainer) findFinalReason(in *result.Incident, ofLoad []result.PartitionReasons) *result.Reason {
	groups := s.groupFinalReasons(in)
	if len(groups) == 0 {
		return nil
	}

	final := &groups[0].Reasons[0]
	for _, g := range ofLoad {
		if slices.ContainsFunc(g.Reasons, func(why result.Reason) bool { return why.Rule == final.Rule && why.Because == final.Because }) {
			return nil
		}
	}
	return final
}

// groupFinalReasons returns what blocks the final sends of an incident, for the most partitions first.
func (s *Explainer) groupFinalReasons(in *result.Incident) (groups []result.PartitionReasons) {
	index := s.Sampled.Index()
	producers := index.Producers(in.Clients...)
	for _, part := range index.Parts(in.Partitions...) {
		var cause blocker.Cause
		for i := 0; i < len(producers) && !cause.Found(); i++ {
			cause = s.Sampled.Final[sample.Lane{Client: producers[i], Part: part}]
		}
		if !cause.Found() {
			continue
		}

		why := s.reason(cause, timeOf(in.To), timeOf(in.To))
		i := slices.IndexFunc(groups, func(g result.PartitionReasons) bool { return g.Reasons[0].Text == why.Text })
		if i < 0 {
			i = len(groups)
			groups = append(groups, result.PartitionReasons{Reasons: []result.Reason{why}})
		}
		groups[i].Partitions = append(groups[i].Partitions, s.partitionName(part))
	}

	slices.SortStableFunc(groups, func(a, b result.PartitionReasons) int { return len(b.Partitions) - len(a.Partitions) })
	return groups
}

// decide returns the reasons of an incident on the partitions of one proposal.
func (s *Explainer) decide(in *result.Incident, p wait.Proposal) (out result.PartitionReasons) {
	for _, k := range p.Lanes {
		out.Partitions = append(out.Partitions, s.partitionName(k.Part))
	}
	out.Partitions = slices.Compact(out.Partitions)
	if in.Side == result.ReadSide {
		p.Spans = s.work.Explain(in, s.r.Incidents, p.Lanes, p.Spans)
	}
	for _, f := range wait.Decide(s.caseOf(in, p)) {
		r := s.reason(f.Cause, f.From, f.To)
		r.Until, r.Unexpired, r.Outlasted = f.Until.Clause(), f.Role == wait.Unexpired, f.Role == wait.Outlasted
		r.Incidental = f.Role == wait.Incidental || r.Outlasted
		out.Reasons = append(out.Reasons, r)
	}
	return out
}

// reason words a cause for the version that ran.
func (s *Explainer) reason(c blocker.Cause, from, to sim.Time) result.Reason {
	r, version := c.Reason(), s.Settings.Version()
	r.From = result.Seconds(from)
	r.To = result.Seconds(to)
	r.Source = cited.In(s.r.Model, version, r.Source)
	if q := s.Settings.Table().FindQuirk(c.Quirk); q != nil && q.FixedAfter(version) != "" {
		r.Text = i18n.Textf("%s; this defect is fixed in version %s", r.Text, q.FixedAfter(version))
	}
	return r
}

// consumers returns what the model and the settings say about each consumer.
func (s *Explainer) consumers() []backlog.Consumer {
	h, table := s.Sampled.History, blocker.TableOf(s.Cluster)
	queues, _ := s.Cluster.(blocker.Competition)
	all := make([]backlog.Consumer, len(h.Consumers))
	for i, info := range h.Consumers {
		c, state, name := &all[i], s.Driver.ConsumerState(i), blocker.Named(info.Name)
		c.Competes = queues != nil && slices.ContainsFunc(h.Streams[info.Stream].Partitions, queues.Competes)
		limit := table.For(blocker.Throttled).On(info.Name, name).Under(state.Set)
		if queues != nil && state.Prefetch >= 0 { // the workload overrides the setting
			limit.Value = strconv.Itoa(state.Prefetch)
		}
		c.Hoarding = table.For(blocker.Hoarding).On(info.Name, name, info.Process)
		if limit.Setting == "" || (c.Competes && state.AutoAck) { // without acknowledgements no limit applies
			continue
		}
		c.Hoarding.Setting, c.Hoarding.Value = limit.Setting, limit.Value
		if limit.Value != "0" {
			c.Throttled = limit
		}
	}
	return all
}

func timeOf(n result.Number) sim.Time { return sim.Time(n.Nanoseconds()) }
