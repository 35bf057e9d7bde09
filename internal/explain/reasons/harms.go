package reasons

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict"
)

// causesOf returns the causes of a harm, the most important first; one span without a blocker if none is known.
func (f *facts) causesOf(h *result.Harm, victims []ledger.Victim, r *result.Result) []span {
	first, last := timeOf(h.First), timeOf(h.Last)
	var observed []span
	cause := f.allowedBy(h, r)
	if f.h.External != nil && (h.Kind == result.HarmDuplicate || h.Kind == result.HarmReordered) {
		return []span{{Blocker: cause, from: first, to: last}} // real clients record no readings
	}
	switch h.Kind {
	case result.HarmFailed, result.HarmUnknown, result.HarmWeak:
		cause = f.clientRule(h)
		observed = f.causesOfSends(h, cause)
	case result.HarmWaiting:
		if h.Status == result.Retrying {
			cause = blocker.New(blocker.Redelivery, nil,
				"the application failed to process the message, and its next retry had not come when the run ended: the delay grows with each attempt")
			observed = f.missingRetries(h, cause)
			break
		}
		end := max(last+Interval, timeOf(r.Ended))
		observed = lasting(longestFirst(f.observed(scope{read: true, group: h.Subscriber, partitions: h.Partitions}, last, end)))
		if slices.ContainsFunc(observed, func(x span) bool { return x.Kind == blocker.Eviction }) { // the rebalances follow from the evictions
			observed = slices.DeleteFunc(observed, func(x span) bool { return x.Kind == blocker.Rebalance })
		}
		if f.keepFailing(h) && !slices.ContainsFunc(observed, func(x span) bool { return x.Kind != blocker.SlowConsumer }) {
			observed, cause = nil, blocker.New(blocker.Redelivery, nil, "the application fails to process these messages again and again, and they keep coming back")
		}
	case result.HarmSkipped:
		observed = f.count(h, victims, f.skips(h, f.byQueue(h, f.byTopic(h, afterTruncation(h, r, f.byRetention(h, r, cause))))))
	case result.HarmDuplicate:
		observed = f.count(h, victims, f.duplicates(h, victims, cause))
	case result.HarmReordered:
		observed = f.count(h, victims, f.reorderings(h, victims, cause))
	case result.HarmDiscarded:
		if !strings.HasPrefix(h.By, "unclean") && !strings.HasPrefix(h.By, "retention.") && cause.Quirk == "" {
			observed = f.count(h, victims, f.discards(cmp.Or(f.adjacentLoss(h, r), cause)))
		}
	case result.HarmLost:
		cause = f.byRetention(h, r, cause)
		observed = f.count(h, victims, f.losses(h, victims, cause))
	}
	if len(observed) > 0 {
		return observed
	}
	return []span{{Blocker: cause, from: first, to: last}}
}

// keepFailing reports whether the examples of a harm have failed repeatedly, and enough messages have failed to account for it.
func (f *facts) keepFailing(h *result.Harm) bool {
	return len(h.Examples) > 0 && int64(len(f.failed)) >= h.Count && !slices.ContainsFunc(h.Examples, func(name string) bool {
		id, known := f.message(name)
		return !known || len(f.failed[id]) < 3
	})
}

// count gives each message of a harm its own cause, and adds up those that have the same.
func (f *facts) count(h *result.Harm, victims []ledger.Victim, causeOf func(ledger.Victim) blocker.Blocker) []span {
	var causes attribution
	for _, v := range victims {
		if h.Kind == result.HarmDuplicate || h.Kind == result.HarmReordered {
			causes.add(causeOf(v), f.h.Deliveries[v.Delivery].At)
		} else {
			causes.add(causeOf(v), f.h.Send(v.ID).Done)
		}
	}
	return causes.spans()
}

// byTopic names the topics of a group whose members subscribe to different ones, if that was seen while messages waited.
func (s *Sampler) byTopic(h *result.Harm, rule blocker.Blocker) blocker.Blocker {
	if h.By == "inconsistent subscriptions" {
		for _, x := range longestFirst(s.observed(scope{read: true, group: h.Subscriber, partitions: h.Partitions}, timeOf(h.First), timeOf(h.Last)+resolution)) {
			if x.Kind == blocker.Inconsistent {
				return x.Blocker
			}
		}
	}
	return rule
}

// lasting returns the blockers that still occurred in the last quarter of the time in which any did.
func lasting(spans []span) []span {
	if len(spans) == 0 {
		return nil
	}
	from, to := spans[0].from, spans[0].to
	for _, x := range spans {
		from, to = min(from, x.from), max(to, x.to)
	}
	return slices.DeleteFunc(spans, func(x span) bool { return x.to < to-(to-from)/4 })
}

// maxExamined is how many items of a long list are examined.
const maxExamined = 32

// spread returns at most maxExamined items, evenly spaced, with the first and the last.
func spread[T any](all []T) (some []T) {
	for k, n := 0, min(len(all), maxExamined); k < n; k++ {
		some = append(some, all[k*(len(all)-1)/max(n-1, 1)])
	}
	return some
}

// afterTruncation says how a rule by which Kafka shortens a log makes a group skip messages that were written later.
func afterTruncation(h *result.Harm, r *result.Result, b blocker.Blocker) blocker.Blocker {
	earlier := func(o result.Harm) bool { return o.Kind == result.HarmDiscarded && o.Last <= h.First }
	if r.Model != "kafka" || !strings.Contains(b.Text.En, "truncate") && h.By != "unclean-election" || !slices.ContainsFunc(r.Harms, earlier) {
		return b
	}
	return b.Within("they were stored at offsets that the group had passed before the log lost its tail: %s")
}

// adjacentLoss returns the cause of the lost messages that were acknowledged right after some discarded ones. One
// failure took both, and only the lost ones are traced.
func (s *Sampler) adjacentLoss(h *result.Harm, r *result.Result) blocker.Blocker {
	for i := range r.Harms {
		if o := &r.Harms[i]; o.Kind == result.HarmLost && o.First <= h.Last+result.Int(1) && o.Last >= h.Last && len(o.Reasons) > 0 {
			return s.allowedBy(o, r)
		}
	}
	return blocker.Blocker{}
}

// message returns the message with a name such as p0-100.
func (s *Sampler) message(name string) (sim.MsgID, bool) {
	var producer, seq uint32
	_, err := fmt.Sscanf(name, "p%d-%d", &producer, &seq)
	id := sim.NewMsgID(producer, seq)
	return id, err == nil && s.h.Send(id) != nil
}

// allowedBy returns the line of the guarantee table to which the checker has attributed a harm.
func (s *Sampler) allowedBy(h *result.Harm, r *result.Result) blocker.Blocker {
	if len(h.Reasons) == 0 {
		return blocker.Blocker{}
	}
	b := blocker.Blocker{Kind: blocker.NotGuaranteed, Text: clause(h.Reasons[0].Text), Source: h.Reasons[0].Source}
	if h.Class == result.Known {
		b.Kind = blocker.KnownDefect
		for _, l := range slices.Concat(r.Losses, r.Anomalies) {
			if l.Cause == h.Cause && l.By == h.By {
				b.Quirk = l.Quirk
			}
		}
	}
	// Offsets that the application commits itself lag behind its processing too, so that setting does not decide.
	if name, value, ok := strings.Cut(h.By, "="); ok && !strings.ContainsAny(h.By, " ,") && name != "enable.auto.commit" {
		for section := range models.NumSections {
			if set := s.Settings.Table().Find(section, name); set != nil {
				b.Setting, b.Value = set.Key(), value
			}
		}
	}
	if h.By == "offsets.retention.minutes" {
		b = b.Set(s.Settings, models.Broker, h.By)
	}
	return b
}

// clientRule returns the rule by which the client library gave up the messages of a harm.
func (s *Sampler) clientRule(h *result.Harm) blocker.Blocker {
	if h.Kind == result.HarmWeak || h.Status == result.Unsent || h.Status == "" {
		return blocker.Blocker{}
	}
	why, source := s.whyGivenUp(h.Status)
	if why.IsZero() {
		return blocker.Blocker{}
	}
	return blocker.Blocker{Kind: blocker.ClientRule, Text: clause(why), Source: source}
}

// explainGivenUp says by which rule of the client library each group of messages was given up.
func (s *Sampler) explainGivenUp(groups []result.GivenUp) {
	for i := range groups {
		groups[i].Why, groups[i].Source = s.whyGivenUp(groups[i].Status)
	}
}

func (s *Sampler) whyGivenUp(status string) (why i18n.Text, source string) {
	if status == verdict.Unanswered {
		return i18n.T("The run ended, or the producer died, before a response arrived."), ""
	}
	c, ok := s.Cluster.(models.GivesUp)
	if !ok {
		return why, ""
	}
	rule := c.WhyGivenUp(status)
	return i18n.Text{En: rule.EN, Zh: rule.ZH}, rule.Source
}

// properNouns are the capitalised words that keep their capital inside a sentence.
var properNouns = []string{"Kafka", "Raft", "Mnesia", "Khepri", "Erlang", "Java"}

// clause makes a sentence fit after a colon: without its full stop, and with a small initial unless it begins with a name.
func clause(t i18n.Text) i18n.Text {
	t.En, t.Zh = strings.TrimSuffix(t.En, "."), strings.TrimSuffix(t.Zh, "。")
	word, _, _ := strings.Cut(t.En, " ")
	if word != "" && !strings.ContainsFunc(word[1:], unicode.IsUpper) && !slices.Contains(properNouns, strings.TrimSuffix(word, "'s")) {
		t.En = strings.ToLower(t.En[:1]) + t.En[1:]
	}
	return t
}
