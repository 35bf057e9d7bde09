package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// isAssignment reports whether an event says which partitions a consumer reads from now on.
func (b *builder) isAssignment(e runview.Event) bool {
	return e.Kind == "queues-assigned" || (e.Kind == "consumer-assigned" && b.run.Model == "kafka")
}

// initialShares notes which consumer reads what at a time, and tells it if a group has several members.
func (b *builder) initialShares(at sim.Time) {
	shares := map[string][]string{}
	var consumers []string
	for _, e := range b.run.Events {
		if e.At < at && b.isAssignment(e) {
			shares[e.Host], consumers = e.About, sliceutil.AppendNew(consumers, e.Host)
		}
	}
	text, _ := b.describeShares("%s reads %s", consumers, shares)
	several := false
	for _, s := range b.run.Streams {
		for _, g := range s.Consumers {
			several = several || g.Count > 1 || len(s.Consumers) > 1
		}
	}
	if at == 0 && several && len(consumers) > 1 {
		weight := relevant
		if len(b.run.Faults) == 0 {
			weight = notable
		}
		b.add(entry{host: consumers[0], kind: result.MomentReads, weight: weight, text: text})
	}
}

// rebalance adds the assignments that follow event i without a pause, if they differ from those told before.
func (b *builder) rebalance(i int) {
	events := b.run.Events
	if !b.isAssignment(events[i]) {
		return
	}
	shares := map[string][]string{}
	var consumers []string
	last := i
	for j := i; j < len(events) && events[j].At-events[last].At < simultaneous; j++ {
		if e := events[j]; b.isAssignment(e) {
			last, b.merged[j] = j, true
			shares[e.Host], consumers = e.About, sliceutil.AppendNew(consumers, e.Host)
		}
	}
	if text, changed := b.describeShares("%s is assigned %s", consumers, shares); changed {
		text = i18n.Textf("rebalance: %s", text)
		b.add(entry{at: events[last].At, host: consumers[0], kind: result.MomentReads, weight: relevant, text: text, repeats: text})
	}
}

func (b *builder) describeShares(format i18n.Msg, consumers []string, shares map[string][]string) (text i18n.Text, changed bool) {
	slices.Sort(consumers)
	var idle []string
	reading := 0
	for _, c := range consumers {
		share := strings.Join(shares[c], " ")
		changed = changed || b.shares[c] != share
		b.shares[c] = share
		if share == "" {
			idle = append(idle, c)
			continue
		}
		reading++
		if reading <= maxConsumers {
			text = i18n.Chain(semicolon, text, i18n.Textf(format, b.member(c), b.partitions(shares[c])))
		}
	}
	if reading > maxConsumers {
		text = i18n.Textf("%d consumers share the partitions", reading)
	}
	if len(idle) > 0 {
		text = i18n.Chain(semicolon, text, i18n.Pluralf(len(idle), "%s is assigned nothing", "%s are assigned nothing", names(idle)))
	}
	return text, changed
}

// member names a consumer, with its group if the run has several.
func (b *builder) member(consumer string) i18n.Text {
	group := b.run.Groups[consumer]
	for _, other := range b.run.HostsOf(runview.Client) {
		if g := b.run.Groups[other]; g != "" && g != group && !strings.Contains(group, consumer) {
			return annotate(i18n.Raw(consumer), b.subscriber(group))
		}
	}
	return i18n.Raw(consumer)
}
