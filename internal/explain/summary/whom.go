package summary

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file says which part of the traffic a wait concerned. A RabbitMQ stream of the scenario counts as a topic.

// wordWhom is "on 1 of 3 partitions" or "for 1 of 2 producers". It is zero if a wait concerned all clients.
func (w *wait) wordWhom(r *result.Result) result.Text {
	writes := w.wordSide(r, result.WriteSide)
	reads := w.wordSide(r, result.ReadSide)
	if writes == reads || !w.has(result.WriteSide) || !w.has(result.ReadSide) {
		return cmp.Or(writes, reads)
	}
	return i18n.Textf("writes %s, and reads %s", cmp.Or(writes, i18n.T("for all producers")), cmp.Or(reads, i18n.T("for all consumers")))
}

func (w *wait) wordSide(r *result.Result, side result.Side) (text result.Text) {
	period := w.findPeriod()
	own := sliceutil.Filter(w.pieces, func(p piece) bool { return p.incident.Side == side && p.To >= period[0] && p.From <= period[1] })
	if len(own) == 0 {
		return text
	}

	in := own[0].incident
	var trickle result.Text
	if in.Trickle > 0 {
		trickle = i18n.T("apart from a trickle")
	}

	partitions, clients := map[string]bool{}, map[string]bool{}
	for _, p := range own {
		for _, name := range p.partitions {
			partitions[name] = true
		}
		for _, name := range listOwners(p.incident) {
			clients[name] = true
		}
	}

	if len(partitions) >= len(in.Partitions) && isSilent(r, side, period) { // the others only had no message waiting
		return trickle
	}

	names := slices.Sorted(maps.Keys(clients))
	switch {
	case in.Side == result.WriteSide && len(names) > 0 && len(names) < in.ClientsOf:
		text = i18n.Textf("for %d of %d producers", len(names), in.ClientsOf)
	case in.Side == result.ReadSide && r.Ledger != nil && len(names) < len(r.Ledger.Reads) && len(r.Ledger.Reads) > r.Load.Streams:
		text = i18n.Textf("for the consumers of %s", ListNames(names))
	}

	return cmp.Or(i18n.Chain(comma, text, wordPartitions(r, slices.Sorted(maps.Keys(partitions)), in.PartitionsOf)), trickle)
}

func listOwners(in *result.Incident) []string {
	if in.Side == result.ReadSide {
		return []string{in.Subscriber}
	}
	return in.Clients
}

// isSilent reports whether a side had hardly any success within a period: less than a twentieth of what was due.
func isSilent(r *result.Result, side result.Side, period [2]result.Number) bool {
	if r.Series == nil || r.Series.Step == 0 || len(r.Series.Due) == 0 {
		return false
	}
	successes := r.Series.Acked
	if side == result.ReadSide {
		successes = r.Series.Delivered
	}

	// After the load there are none anyway, and the partitions of one wait do not begin and end it in the same instant.
	margin := min(result.Int(1), (period[1]-period[0])/4)
	first, end := max(0, int((period[0]+margin)/r.Series.Step)+1), min(int(min(period[1]-margin, r.Window[1])/r.Series.Step), len(successes))

	var done, due int64
	for i := first; i < end; i++ {
		done, due = done+successes[i], due+r.Series.Due[min(i, len(r.Series.Due)-1)]
	}
	return first < end && done <= due/20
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
