package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// terms are the words in which the brokers' manuals differ.
type terms struct {
	product  string
	someOf   i18n.Msg // a number of partitions out of all
	leaderOf i18n.Msg
}

func termsOf(model string) *terms {
	const queues i18n.Msg = "%d of %d queues"
	switch model {
	case "rocketmq":
		return &terms{"RocketMQ", queues, masterOf}
	case "rabbitmq":
		return &terms{"RabbitMQ", queues, leaderOf}
	}
	return &terms{"Kafka", "%d of %d partitions", leaderOf}
}

const (
	leaderOf i18n.Msg = "leader of %s"
	masterOf i18n.Msg = "master of %s"

	comma     i18n.Msg = "%s, %s"
	semicolon i18n.Msg = "%s; %s"
	then      i18n.Msg = "%s; then %s"
	also      i18n.Msg = "%s; also, %s"
	fullStop  i18n.Msg = "%s. %s"
	brackets  i18n.Msg = "%s (%s)"
)

// annotate adds notes in brackets, if there are any.
func annotate(text i18n.Text, notes ...i18n.Text) i18n.Text {
	if all := i18n.Chain(comma, notes...); !all.IsZero() {
		return i18n.Textf(brackets, text, all)
	}
	return text
}

// names enumerates hosts or partitions; of many, only the first ones.
func names(list []string) i18n.Text {
	if len(list) <= maxNames {
		return i18n.Names(list)
	}
	first := make([]i18n.Text, maxNames-1)
	for i := range first {
		first[i] = i18n.Raw(list[i])
	}
	return i18n.Textf("%s and %d others", i18n.Join(first, ", "), len(list)-len(first))
}

// partitions enumerates partitions or queues. RocketMQ's queue a/t0-1 is queue t0-1 of broker-a, and its broker
// group a is broker-a.
func (b *builder) partitions(list []string) i18n.Text {
	if b.run.Model != "rocketmq" {
		return names(list)
	}
	var groups []string
	queues := map[string][]string{}
	for _, name := range list {
		group, queue, ok := strings.Cut(name, "/")
		if !ok && !slices.Contains(b.leaders.partitions, name) {
			return names(list) // a topic: the producer had no route
		}
		groups = sliceutil.AppendNew(groups, group)
		if ok {
			queues[group] = append(queues[group], queue)
		}
	}
	texts := make([]i18n.Text, len(groups))
	for i, group := range groups {
		texts[i] = i18n.Raw("broker-" + group)
		if len(queues[group]) > 0 {
			texts[i] = i18n.Textf("%s on %s", names(queues[group]), texts[i])
		}
	}
	return i18n.List(texts)
}

// sortNames puts names with numbers in their natural order.
func sortNames(list []string) {
	stem := func(name string) string { return strings.TrimRight(name, "0123456789") }
	slices.SortFunc(list, func(a, b string) int { return cmp.Or(cmp.Compare(stem(a), stem(b)), len(a)-len(b), cmp.Compare(a, b)) })
}

// hosts enumerates the hosts of a fault, in a few words if they are many and are all of their kind.
func (b *builder) hosts(list []string) i18n.Text {
	brokers := b.run.HostsOf(runview.Broker)
	servers := slices.Concat(brokers, b.run.HostsOf(runview.Coordinator))
	switch {
	case len(list) <= maxNames || len(sliceutil.Without(list, servers)) > 0:
	case len(sliceutil.Without(servers, list)) == 0:
		return i18n.T("all servers")
	case len(list) == len(brokers) && len(sliceutil.Without(brokers, list)) == 0:
		return i18n.T("all brokers")
	}
	return names(list)
}

// Length formats a duration as reports do: 621 ms, 16.1 s, 153 s.
func Length(n result.Number) i18n.Text {
	switch {
	case n < result.Int(1):
		return i18n.Textf("%s ms", (n * 1000).Fixed(0))
	case n < result.Int(100):
		return clock(n)
	}
	return i18n.Textf("%s s", n.Fixed(0))
}

// clock formats a time since the start of the load.
func clock(n result.Number) i18n.Text { return i18n.Textf("%s s", n.Fixed(1)) }

// exact formats a duration that a scenario gives, without rounding it.
func exact(t sim.Time) i18n.Text {
	if t < sim.Second {
		return i18n.Textf("%s ms", decimal(int64(t), int64(sim.Millisecond)))
	}
	return i18n.Textf("%s s", decimal(int64(t), int64(sim.Second)))
}

// decimal formats n/unit without trailing zeros.
func decimal(n, unit int64) string {
	fraction := result.Ratio(n%unit, unit).Fixed(6)
	return i18n.Number(n/unit) + strings.TrimRight(fraction[1:], ".0")
}

// percent formats a share in millionths.
func percent(ppm int64) string { return decimal(ppm, 10_000) + "%" }

// size formats a number of bytes in the unit in which it was most likely written.
func size(n int64) string {
	units := []struct {
		bytes int64
		name  string
	}{{1e9, "GB"}, {1 << 30, "GiB"}, {1e6, "MB"}, {1 << 20, "MiB"}, {1e3, "kB"}, {1 << 10, "KiB"}}
	for _, u := range units {
		if n >= u.bytes && n%u.bytes == 0 {
			return i18n.Number(n/u.bytes) + " " + u.name
		}
	}
	return i18n.Number(n) + " B"
}
