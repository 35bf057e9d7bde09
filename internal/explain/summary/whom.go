package summary

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file says which part of the traffic an outage or slow service concerned. A RabbitMQ stream of the scenario counts as a topic.

// wordWhom is "on 1 of 3 partitions", "for 1 of 2 producers" or "for 55% of the load". It is zero if a period concerned all clients.
func (p *period) wordWhom(r *result.Result) (text result.Text) {
	if p.share > 0 && !impact.Exceeds(result.Int(100), p.share) {
		return text
	}
	if len(p.incidents) > 0 && !p.hasIdleReads && !p.isWiderThanIncidents() {
		text = wordAffected(r, p.incidents)
		if text.IsZero() {
			text = p.wordMostly(r)
		}
	}
	if text.IsZero() && p.share > 0 {
		return i18n.Textf("for %s of the load", FormatPercent(p.share)+"%")
	}
	return text
}

// isWiderThanIncidents reports whether an outage hit far more of the load than the partitions of its incidents suggest. Reads are also down
// on partitions to which nothing is written, and no incident has those.
func (p *period) isWiderThanIncidents() bool {
	var partitions []string
	for _, in := range p.incidents {
		partitions = sliceutil.AppendNew(partitions, in.Partitions...)
	}
	of := p.incidents[0].PartitionsOf
	return p.label == LabelReadsDown && of > 0 && p.share > 2*result.Percent(int64(len(partitions)), int64(of))
}

// wordMostly names those whom the longest incident concerned, if they were the only ones for over half of the period.
func (p *period) wordMostly(r *result.Result) (text result.Text) {
	longest := wordAffected(r, p.incidents[:1])
	wider := sliceutil.Filter(p.incidents, func(in *result.Incident) bool {
		return wordAffected(r, []*result.Incident{p.incidents[0], in}) != longest
	})
	alone := impact.ListPeriods(p.incidents[0]).Join(0).Without(impact.ListPeriods(wider...))
	if longest.IsZero() || p.incidents[0].Length() < mostOf(p.length()) || alone.Total() <= p.length()/2 {
		return text
	}
	return i18n.Textf("mostly %s", longest)
}

// wordScope names those whom a cause concerned. It is zero unless another cause held for others at the same time.
func (p *period) wordScope(r *result.Result, why *result.Reason) (text result.Text) {
	own := p.wordAffectedBy(r, why)
	holdsForOthers := func(other result.Reason) bool {
		isConcurrent := min(why.To, other.To)-max(why.From, other.From) > briefBreak
		return isConcurrent && p.wordAffectedBy(r, &other) != own
	}
	if slices.ContainsFunc(p.causes, holdsForOthers) {
		return own
	}
	return text
}

// wordAffectedBy names the clients and partitions that waited for a cause, unless they are all.
func (p *period) wordAffectedBy(r *result.Result, why *result.Reason) (text result.Text) {
	if parts := p.listAffectedBy(why); len(parts) > 0 { // there are none if consumers had nothing to read
		return wordAffected(r, parts)
	}
	return text
}

// wordAffected names the clients and partitions of some incidents of one side, unless they are all.
func wordAffected(r *result.Result, incidents []*result.Incident) (text result.Text) {
	var partitions, clients []string
	for _, in := range incidents {
		partitions, clients = append(partitions, in.Partitions...), append(clients, listOwners(in)...)
	}
	clients = sliceutil.SortedSet(clients)

	first := incidents[0]
	hasSeveralGroups := r.Ledger != nil && len(r.Ledger.Reads) > r.Load.Streams
	switch {
	case first.Side == result.WriteSide && len(clients) > 0 && len(clients) < first.ClientsOf:
		text = i18n.Textf("for %d of %d producers", len(clients), first.ClientsOf)
	case first.Side == result.ReadSide && hasSeveralGroups && len(clients) < len(r.Ledger.Reads):
		text = i18n.Textf("for the consumers of %s", ListNames(clients))
	}
	return i18n.Chain(comma, text, wordPartitions(r, sliceutil.SortedSet(partitions), first.PartitionsOf))
}

func listOwners(in *result.Incident) []string {
	if in.Side == result.ReadSide {
		return []string{in.Subscriber}
	}
	return in.Clients
}

// wordPartitions names the topics of some partitions, or counts them, unless they are all.
func wordPartitions(r *result.Result, partitions []string, of int) (text result.Text) {
	if len(partitions) == 0 || len(partitions) >= of {
		return text
	}

	if topics := listTopics(r, partitions); len(topics) < r.Load.Streams {
		text = ListNames(topics)
	}
	some := i18n.Msg("%d of %d queues")
	if r.Model == "kafka" {
		some = "%d of %d partitions"
	}
	if of > r.Load.Streams || text.IsZero() {
		text = i18n.Chain(brackets, text, i18n.Textf(some, len(partitions), of))
	}
	return i18n.Textf("on %s", text)
}

// partitionNumber ends the name of a partition or queue: payments-0, or in RocketMQ broker-a/payments-0.
var partitionNumber = regexp.MustCompile(`-\d+$`)

// listTopics returns the topics of some partitions in order of appearance; none if the run has only one.
func listTopics(r *result.Result, partitions []string) (topics []string) {
	if r.Load.Streams < 2 {
		return nil
	}
	for _, name := range partitions {
		if _, queue, ok := strings.Cut(name, "/"); ok && r.Model == "rocketmq" {
			name = queue
		}
		if topic := partitionNumber.ReplaceAllString(name, ""); !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}
	}
	return topics
}

// maxNames is how many names a list has.
const maxNames = 3

// ListNames is "a, b and c", or "a, b and 5 others".
func ListNames(names []string) result.Text {
	if n := len(names) - (maxNames - 1); n > 1 {
		return i18n.Textf("%s and %d others", strings.Join(names[:maxNames-1], ", "), n)
	}
	return i18n.Names(names)
}
