package reasons

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/harm"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/explain/wait"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Harms fills in the reasons of the harms, and the rules behind failed sends. victims has the messages of each harm,
// and findings the traces of the lost ones. It returns a function that finds the reasons of each harm for some messages alone.
func (s *Explainer) Harms(faults *harm.Faults, victims [][]ledger.Victim, findings []autopsy.Finding) func([]sim.MsgID) [][]result.Reason {
	for i := range s.r.GivenUp {
		g := &s.r.GivenUp[i]
		why := s.whyGivenUp(g.Status)
		g.Why, g.Source = why.Text, why.Source
	}
	run := harm.Run{
		History: s.ev.History, Trace: &s.World.Trace, Hosts: s.World.Hosts, Origin: s.Origin, Faults: faults, Findings: findings,
		Rules: blocker.TableOf(s.Cluster), Settings: s.Settings, ClientSettings: map[string]*models.Resolved{},
		Samples: samples{s.ev, lanes{}, lanes{}}, GivenUp: map[string]result.Why{},
	}
	for _, h := range s.r.Harms {
		if (h.Kind == result.HarmFailed || h.Kind == result.HarmUnknown) && h.Status != result.Unsent && h.Status != "" {
			run.GivenUp[h.Status] = s.whyGivenUp(h.Status)
		}
	}
	for i, p := range run.History.Producers {
		run.ClientSettings[p.Name] = s.Driver.ProducerState(i).Set
	}
	for i, c := range run.History.Consumers {
		run.ClientSettings[c.Name] = s.Driver.ConsumerState(i).Set
	}
	reasonsOf := func(only []sim.MsgID) [][]result.Reason {
		run.Only = only
		return sliceutil.Map(harm.Explain(run, s.r, victims), s.reasonsOfShares)
	}
	for i, reasons := range reasonsOf(nil) {
		s.r.Harms[i].Reasons = reasons
	}
	return reasonsOf
}

func (s *Explainer) reasonsOfShares(shares []harm.Share) (reasons []result.Reason) {
	for _, x := range shares {
		r := s.reason(x.Cause, x.From, x.To)
		r.Count, r.Combined = x.Count, x.Combined
		reasons = append(reasons, r)
	}
	return reasons
}

// whyGivenUp returns the rule by which the client library gives up a send with an error.
func (s *Explainer) whyGivenUp(status string) result.Why {
	if status == ledger.Unanswered {
		return result.Why{Text: i18n.T("The run ended, or the producer died, before a response arrived.")}
	}
	library, ok := s.Cluster.(models.GivesUp)
	if !ok {
		return result.Why{}
	}
	rule := library.WhyGivenUp(status)
	return result.Why{Text: rule.Text, Source: rule.Source}
}

// samples implements harm.Samples. It prepares only the lanes that are asked for.
type samples struct {
	ev              *sample.Evidence
	waits, failures lanes
}

func (s samples) Writes(producer int, part uint32) []harm.Share {
	k := sample.Lane{Client: producer, Part: part}
	return s.waits.get(k, func() []sample.Span { return wait.OfLane(s.ev, k, -sample.Interval, s.ev.End+sample.Interval) })
}

func (s samples) Failures(producer int, part uint32) []harm.Share {
	k := sample.Lane{Client: producer, Part: part}
	return s.failures.get(k, func() []sample.Span { return s.ev.Failures[k] })
}

func (s samples) Besides(producer int, part uint32, at sim.Time) blocker.Cause {
	return s.ev.Concurrent.At(sample.Lane{Client: producer, Part: part}, at)
}

func (s samples) AtLimit(producer int, at sim.Time) bool {
	return len(sample.Within(s.ev.Producers[producer].Held, at, at+sample.Interval)) > 0
}

func (s samples) Reads(group int, part uint32) []harm.Share {
	k := sample.Lane{Read: true, Client: group, Part: part}
	return s.waits.get(k, func() []sample.Span { return s.ev.Log[k] })
}

type lanes map[sample.Lane][]harm.Share

func (l lanes) get(k sample.Lane, spans func() []sample.Span) []harm.Share {
	shares, known := l[k]
	if !known {
		for _, x := range spans() {
			shares = append(shares, harm.Share{Cause: x.Cause, From: x.From, To: x.To})
		}
		l[k] = shares
	}
	return shares
}
