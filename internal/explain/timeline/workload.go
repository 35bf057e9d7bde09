package timeline

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// workload describes what sets the streams apart from one partition whose consumers keep up. The modes decide safety, and the rest the load.
func (s *system) workload() (modes, load []i18n.Text) {
	if s.run.External {
		return nil, nil // how real applications consume is not known
	}
	var consumers []models.ConsumerGroup
	for _, stream := range s.run.Streams {
		consumers = append(consumers, stream.Consumers...)
	}
	assumed := slices.Concat(s.assumedThreads(consumers), s.assumedPublishing())
	return slices.Concat(s.ordering(), s.modes(consumers), assumed), slices.Concat(s.layout(), s.processing(consumers), s.failuresAndStarts(consumers))
}

// assumedThreads marks mqsim's default for RocketMQ's consumers, if they take time for a message. It then decides their capacity.
func (s *system) assumedThreads(consumers []models.ConsumerGroup) []i18n.Text {
	takesTime := func(g models.ConsumerGroup) bool { return g.Process > 0 }
	isAssumed := func(set *models.Resolved) bool { return !set.IsSet(models.ConsumerSection, "consumeThreadMin") }
	if s.run.Model != "rocketmq" || !slices.ContainsFunc(consumers, takesTime) || !slices.ContainsFunc(s.scopes(models.ConsumerSection), isAssumed) {
		return nil
	}
	return []i18n.Text{annotate(i18n.Raw("consumeThreadMin=1"), i18n.T("mqsim's default; RocketMQ's is 20"))}
}

// assumedPublishing marks mqsim's defaults for RabbitMQ's producers, which the client libraries do not have. They decide what can be lost.
func (s *system) assumedPublishing() []i18n.Text {
	isAssumed := func(name string) bool {
		return slices.ContainsFunc(s.scopes(models.ProducerSection), func(set *models.Resolved) bool { return !set.IsSet(models.ProducerSection, name) })
	}
	if s.run.Model != "rabbitmq" {
		return nil
	}

	var assumed []i18n.Text
	if isAssumed("confirms") {
		assumed = append(assumed, i18n.T("confirms"))
	}
	if isAssumed("delivery_mode") {
		assumed = append(assumed, i18n.T("persistent messages"))
	}
	if len(assumed) == 0 {
		return nil
	}
	return []i18n.Text{annotate(i18n.List(assumed), i18n.T("mqsim's default"))}
}

// layout describes the partitions and what they hold at the start.
func (s *system) layout() (parts []i18n.Text) {
	var partitions int
	var backlog int64
	var keyed []string // streams
	for _, stream := range s.run.Streams {
		partitions, backlog = partitions+stream.Partitions, backlog+stream.Backlog
		if slices.ContainsFunc(stream.Producers, func(g models.ProducerGroup) bool { return g.Keys > 0 }) {
			keyed = append(keyed, stream.Name)
		}
	}
	switch {
	case partitions < 2:
	case s.run.Model == "kafka" && len(s.run.Streams) > 1:
		parts = append(parts, i18n.Textf("%d topics with %d partitions in all", len(s.run.Streams), partitions))
	case s.run.Model == "rocketmq" && len(s.run.Streams) > 1:
		parts = append(parts, i18n.Textf("%d topics with %d queues per group in all", len(s.run.Streams), partitions))
	case s.run.Model == "kafka":
		parts = append(parts, i18n.Textf("%d partitions", partitions))
	case s.run.Model == "rocketmq":
		parts = append(parts, i18n.Textf("%d queues per group", partitions))
	case s.onlyHome() != "":
		parts = append(parts, i18n.Textf("%d queues, all on %s", partitions, s.onlyHome()))
	default:
		parts = append(parts, i18n.Textf("%d queues", partitions))
	}
	if len(keyed) > 0 && s.run.Model == "rocketmq" { // without keys, sends move to another broker
		parts = append(parts, s.only(keyed, "the key selects a queue from the current route"))
	}
	if backlog > 0 {
		parts = append(parts, i18n.Textf("initial backlog %s", i18n.Number(backlog)))
	}
	return parts
}

// processing describes consumers that take time for a message.
func (s *system) processing(consumers []models.ConsumerGroup) []i18n.Text {
	var slowest sim.Time
	for _, g := range consumers {
		slowest = max(slowest, g.Process)
	}
	if slowest == 0 {
		return nil
	}
	parts := []i18n.Text{i18n.Textf("processing time %s", exact(slowest))}
	if slices.ContainsFunc(consumers, func(g models.ConsumerGroup) bool { return g.Process < slowest }) {
		parts[0] = i18n.Textf("processing time up to %s", exact(slowest))
	}
	return append(parts, s.prefetch())
}

func (s *system) prefetch() i18n.Text {
	var limits, all []string // the latter of all consumers, with or without a limit
	for _, stream := range s.run.Streams {
		for _, g := range stream.Consumers {
			all = sliceutil.AppendNew(all, i18n.Number(g.Prefetch))
			if g.Prefetch > 0 {
				limits = sliceutil.AppendNew(limits, i18n.Number(g.Prefetch)+s.ofStream(stream.Name))
			}
		}
	}
	switch {
	case len(limits) == 0:
		return i18n.Text{}
	case len(all) == 1:
		limits = all
	case len(s.run.Streams) == 1 && len(all) > len(limits):
		limits = append(limits, "0") // some consumers have no limit
	}
	return i18n.Raw("prefetch: " + strings.Join(limits, " / "))
}

func (s *system) ordering() (parts []i18n.Text) {
	var orderly []string // streams
	for _, stream := range s.run.Streams {
		if slices.ContainsFunc(stream.Consumers, func(g models.ConsumerGroup) bool { return g.Orderly }) {
			orderly = append(orderly, stream.Name)
		}
	}
	switch {
	case len(orderly) > 0 && s.run.Model == "rabbitmq":
		parts = append(parts, s.only(orderly, "single active consumer"))
	case len(orderly) > 0 && s.run.Model == "rocketmq":
		parts = append(parts, s.only(orderly, "orderly consumption"))
	}
	return parts
}

// failuresAndStarts describes consumers that fail on messages, or start during the load.
func (s *system) failuresAndStarts(consumers []models.ConsumerGroup) (parts []i18n.Text) {
	var fails, poisonPPM int64
	var poison []string
	late := map[sim.Time]int{} // consumers by their start
	for _, g := range consumers {
		fails, poisonPPM = max(fails, g.FailPPM), max(poisonPPM, g.PoisonPPM)
		if g.Start > 0 && g.Start < s.run.Duration {
			late[g.Start] += g.Count
		}
		for _, id := range g.Poison {
			poison = sliceutil.AppendNew(poison, id.String())
		}
	}
	if fails > 0 {
		parts = append(parts, i18n.Textf("a consumer fails to process %s of its deliveries", percent(fails)))
	}
	if len(poison) > 0 {
		parts = append(parts, i18n.Pluralf(len(poison), "poison message %s", "poison messages %s", names(poison)))
	}
	if poisonPPM > 0 {
		parts = append(parts, i18n.Textf("%s poison messages", percent(poisonPPM)))
	}
	for _, start := range slices.Sorted(maps.Keys(late)) {
		if late[start] == 1 {
			parts = append(parts, i18n.Textf("a consumer starts at %s", exact(start)))
		} else {
			parts = append(parts, i18n.Textf("%d consumers start at %s", late[start], exact(start)))
		}
	}
	return parts
}

// modes names the ways of sending and acknowledging, unless they are the defaults.
func (s *system) modes(consumers []models.ConsumerGroup) (parts []i18n.Text) {
	var sends, acks []string
	for _, stream := range s.run.Streams {
		for _, g := range stream.Producers {
			sends = sliceutil.AppendNew(sends, [...]string{models.Async: "async", models.Sync: "sync", models.OneWay: "oneway"}[g.Send])
		}
	}
	for _, g := range consumers {
		acks = sliceutil.AppendNew(acks, [...]string{models.AckAfter: "after", models.AckBefore: "before", models.AckAuto: "auto"}[g.Ack])
	}
	if len(sends) > 0 && !slices.Equal(sends, []string{"async"}) {
		parts = append(parts, i18n.Raw("send: "+strings.Join(sends, "/")))
	}
	if len(acks) > 0 && !slices.Equal(acks, []string{"after"}) {
		parts = append(parts, i18n.Raw("ack: "+strings.Join(acks, "/")))
	}
	return parts
}

// ofStream returns the suffix that ties a value to one of a few streams.
func (s *system) ofStream(name string) string {
	if n := len(s.run.Streams); n < 2 || n > maxNames {
		return ""
	}
	return " (" + name + ")"
}

// only returns a trait, with the streams that have it unless all do.
func (s *system) only(streams []string, trait i18n.Msg) i18n.Text {
	if len(streams) == len(s.run.Streams) {
		return i18n.T(trait)
	}
	return annotate(i18n.T(trait), names(streams))
}

// onlyHome returns the one of several nodes that leads all queues at the start, or "".
func (s *system) onlyHome() string {
	leaders := s.run.Start.Leaders
	if len(leaders) == 0 || len(s.run.HostsOf(runview.Broker)) < 2 ||
		slices.ContainsFunc(leaders, func(l runview.Leader) bool { return l.Host != leaders[0].Host }) {
		return ""
	}
	return leaders[0].Host
}
