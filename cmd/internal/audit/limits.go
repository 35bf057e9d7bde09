package audit

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
	"github.com/mqsim/mqsim/result"
)

// This file adds the retention, the TTL and the length limit of a topic or queue to its kind.
//
// A limit that no run can reach, such as seven days, is left out. It would not change any result, and would cost a kind of its own.

// ownLimits is the ID with which the user says that topics and queues drop messages on purpose.
const ownLimits = "own-limits"

// longestRun bounds the seconds of a run with longLoad, including its aftermath and its drain.
const longestRun = 900

const (
	cleanupPolicy  = "cleanup.policy"
	retentionCheck = "log.retention.check.interval.ms"
)

// limitDetails are the settings that decide what happens at a limit.
var limitDetails = []string{"segment.ms", "segment.bytes", "overflow", "stream-max-segment-size-bytes"}

// plainName returns the name that an argument of a queue has in a policy.
func plainName(v importer.Value) string { return strings.TrimPrefix(v.Name, "x-") }

// reach returns the highest value of a limit that a run can exceed, and false if the setting is no limit.
func (p *plan) reach(v importer.Value) (int64, bool) {
	const backlogRate = 2 // on average, with its bursts
	messages := int64(max(p.rate(), backlogRate)*longestRun + importer.AssumedRate*p.count("nodes")*fillSeconds)

	switch plainName(v) {
	case "retention.ms", "log.retention.ms", "message-ttl", "expires", "max-age":
		return longestRun * 1000, true
	case "log.retention.minutes":
		return longestRun / 60, true
	case "log.retention.hours":
		return longestRun / 3600, true
	case "max-length":
		return messages, true
	case "retention.bytes", "log.retention.bytes", "max-length-bytes":
		return messages * (usualMessageSize + usualMessageSize/4), true // with headers
	}
	return 0, false
}

// amountOf returns the value of a limit or of a segment's size, with the largest number for "unlimited".
func (p *plan) amountOf(v importer.Value) int64 {
	if plainName(v) == "max-age" {
		age, _ := profile.MaxAge(v.Value)
		return age
	}

	table := p.set.Table()
	setting := cmp.Or(table.Find(models.Topic, v.Name), table.Find(models.Queue, v.Name), table.Find(models.Policy, v.Name), table.Find(models.Broker, v.Name))
	if _, n, err := setting.Parse(v.Value); err == nil && n >= 0 {
		return n
	}
	return math.MaxInt64
}

func (p *plan) isReachable(v importer.Value) bool {
	reach, isLimit := p.reach(v)
	return isLimit && p.amountOf(v) <= reach
}

// isAboutLimits reports whether a setting is a limit or one of limitDetails.
func (p *plan) isAboutLimits(v importer.Value) bool {
	_, isLimit := p.reach(v)
	return isLimit || slices.Contains(limitDetails, plainName(v))
}

// selectLimits returns the settings of a list that are about limits. Of several with one name, the first counts.
func (p *plan) selectLimits(list []importer.Value) (limits []importer.Value) {
	for _, v := range list {
		if p.isAboutLimits(v) && find(limits, v.Name) == nil {
			limits = append(limits, v)
		}
	}
	return limits
}

// brokersHaveLimit reports whether a run can reach the retention of some broker.
func (p *plan) brokersHaveLimit() bool {
	return slices.ContainsFunc(p.Settings[models.Broker], p.isReachable) ||
		slices.ContainsFunc(p.Hosts, func(h importer.Host) bool { return slices.ContainsFunc(h.Settings, p.isReachable) })
}

// addRetention gives a kind of topics the retention among its own settings, if that or the brokers' can be reached.
func (p *plan) addRetention(k *kind, own []importer.Value) {
	limits, policy := p.selectLimits(own), p.set.Str(models.Topic, cleanupPolicy)
	if v := find(own, cleanupPolicy); v != nil {
		policy = v.Value
	}
	if !strings.Contains(policy, "delete") { // no retention applies to a topic that is only compacted
		limits = replaced(replaced(nil, "retention.ms", "-1"), "retention.bytes", "-1")
	}

	if slices.Contains(p.opt.Ignore, ownLimits) {
		limits = p.liftLimits(limits)
	}

	isReached := slices.ContainsFunc(limits, p.isReachable)
	if isReached && p.needsKeys() { // the cleaner is switched off, and it is what applies the retention to a compacted topic
		limits = replaced(limits, cleanupPolicy, "delete")
	}
	if isReached || p.brokersHaveLimit() {
		k.settings = append(k.settings, limits...)
	}
}

// liftLimits returns some settings without a limit that a run can reach. A topic's retention becomes unlimited where the
// brokers' would take its place.
func (p *plan) liftLimits(settings []importer.Value) []importer.Value {
	if !p.brokersHaveLimit() {
		return slices.DeleteFunc(slices.Clone(settings), p.isAboutLimits)
	}
	for _, v := range settings {
		if p.isReachable(v) {
			settings = replaced(settings, v.Name, "-1")
		}
	}
	return settings
}

// listReachable returns the kind's own limits that a run can reach.
func (p *plan) listReachable(k *kind) []importer.Value {
	return slices.DeleteFunc(slices.Concat(k.settings, k.policy), func(v importer.Value) bool { return !p.isReachable(v) })
}

// raiseBeyondReach lets a mitigation that raises a limit end every expiry, because a setting is advised only once. The value is
// the default if that is such a limit, and otherwise grows tenfold until no run reaches it.
func (p *plan) raiseBeyondReach(m models.Cure) models.Cure {
	if !m.RaisesLimit || len(m.Set) != 1 {
		return m
	}
	c := parseChange(m.Set[0])
	v := importer.Value{Name: c.name, Value: c.value}
	if !p.isReachable(v) {
		return m
	}

	usual := p.recordValue(c.section, v).Default
	if n, err := strconv.ParseInt(usual, 10, 64); err == nil && n > p.amountOf(v) {
		v.Value = usual
	}
	for p.isReachable(v) && p.amountOf(v) > 0 {
		number := strings.TrimRightFunc(v.Value, unicode.IsLetter) // max-age has a unit
		v.Value = number + "0" + v.Value[len(number):]
	}
	m.Set = []string{strings.TrimSuffix(m.Set[0], c.value) + v.Value}
	return m
}

// lacksLimitToRaise reports whether a change is of a limit that a kind does not have within reach, and so would add or lower it.
func (p *plan) lacksLimitToRaise(k *kind, c change) bool {
	changed := importer.Value{Name: c.name}
	_, isLimit := p.reach(changed)
	return isLimit && !slices.ContainsFunc(p.listReachable(k), func(v importer.Value) bool { return plainName(v) == plainName(changed) })
}

// addQueueLimits gives a kind of queues the limits among its arguments and in its policy, if one can be reached.
func (p *plan) addQueueLimits(k *kind, arguments, policy []importer.Value) {
	all := slices.Concat(arguments, policy)
	reached := slices.DeleteFunc(slices.Clone(all), func(v importer.Value) bool { return !p.isReachable(v) })
	hasDeadLetters := slices.ContainsFunc(all, func(v importer.Value) bool { return plainName(v) == "dead-letter-exchange" })

	switch {
	case len(reached) == 0 || slices.Contains(p.opt.Ignore, ownLimits):
	case hasDeadLetters: // the messages move to other queues, and the load has no routes between its queues
		k.deadLettering = reached
	default:
		k.settings = append(k.settings, p.selectLimits(arguments)...)
		k.policy = append(k.policy, p.selectLimits(policy)...)
	}
}

// withLimits completes the safety of a kind. One with limits stands only for others with the same limits, at least as high,
// because its expired messages can hide a loss.
func (p *plan) withLimits(s safety, k *kind) safety {
	for _, v := range p.selectLimits(slices.Concat(k.settings, k.policy)) {
		s.family += " " + v.Name
		if plainName(v) == "overflow" {
			s.family += "=" + v.Value
		}
		s.margins = append(s.margins, p.amountOf(v))
		s.sound = true // else each value would be simulated
	}
	return s
}

// checksRetentionRarely reports whether Kafka could go a whole run without looking at a retention that the run reaches.
// A real broker's check can come at any moment of a failure.
func (p *plan) checksRetentionRarely() bool {
	hasLimit := p.brokersHaveLimit() || slices.ContainsFunc(p.kinds, func(k kind) bool { return slices.ContainsFunc(k.settings, p.isReachable) })
	return hasLimit && slices.ContainsFunc(p.values(models.Broker, retentionCheck), func(ms int64) bool { return ms > 1000 })
}

// unreadLimit is a limit that a run could reach, and that is not simulated.
type unreadLimit struct {
	importer.Value
	queues result.Text
	why    i18n.Msg
}

// The reasons of an unreadLimit. Their argument names the queues.
const (
	deadLettered i18n.Msg = "the audit does not simulate this limit together with a dead letter exchange, for %s; mqsim import writes a scenario that does"
	refused      i18n.Msg = "the broker refuses the limits of %s for this type of queue or in this version, so they were not simulated"
	tooMany      i18n.Msg = "there are too many different limits to simulate them all, so those of %s were left out"
)

func (p *plan) noteUnread(limits []importer.Value, queues result.Text, why i18n.Msg) {
	for _, v := range limits {
		p.unreadLimits = append(p.unreadLimits, unreadLimit{v, queues, why})
	}
}

// chooseKinds is weakest, except that limits never cost a kind its place: as many kinds as necessary lose theirs.
func (p *plan) chooseKinds(kinds []kind) (simulated []kind, leftOut []result.Text) {
	simulated, leftOut = p.weakest(slices.Clone(kinds))
	for room := maxKinds; len(leftOut) > 0 && room >= 0; room-- {
		limited := slices.DeleteFunc(simulated, func(k kind) bool { return len(p.listReachable(&k)) == 0 })
		keeps := map[result.Text]bool{}
		for _, k := range limited[:min(room, len(limited))] {
			for _, label := range slices.Concat(k.labels, k.safer) {
				keeps[label] = true
			}
		}

		for i := range kinds {
			k := &kinds[i]
			if limits := p.listReachable(k); len(limits) > 0 && !keeps[k.labels[0]] {
				p.noteUnread(limits, k.text, tooMany)
				k.settings, k.policy = p.liftLimits(k.settings), p.liftLimits(k.policy)
			}
		}
		simulated, leftOut = p.weakest(slices.Clone(kinds))
	}
	return simulated, leftOut
}

// dropRefusedLimits takes the limits from each kind of queues that cannot be declared with them, so that the rest is still audited.
func (p *plan) dropRefusedLimits() {
	for i := range p.kinds {
		k := &p.kinds[i]
		limits := p.selectLimits(slices.Concat(k.settings, k.policy))
		if p.Model != rabbitmq || len(limits) == 0 {
			continue
		}

		alone, healthy := *p, &p.failures()[0]
		alone.kinds = []kind{*k}
		if _, problems := alone.scenario(healthy, healthy.seconds).Load(p.Name); len(problems) > 0 {
			p.noteUnread(limits, abridged(append([]result.Text{k.text}, k.safer...)), refused)
			k.settings = slices.DeleteFunc(k.settings, p.isAboutLimits)
			k.policy = slices.DeleteFunc(k.policy, p.isAboutLimits)
		}
	}
}

// listUnreadLimits returns an item for each name and reason among the limits that are not simulated.
func (p *plan) listUnreadLimits() (items []auditrecord.Item) {
	for _, alike := range grouped(p.unreadLimits, func(u unreadLimit) string { return u.Name + string(u.why) }) {
		var queues []result.Text
		for _, u := range alike {
			queues = append(queues, u.queues)
		}
		first := alike[0]
		items = append(items, auditrecord.Item{Name: i18n.Raw(first.Name), ID: "unread:" + first.Name, At: placeOf(cmp.Or(first.At, p.At)),
			Text: i18n.Textf(first.why, abridged(queues))})
	}
	return items
}
