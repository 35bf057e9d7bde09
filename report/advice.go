package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// outcomeNames are the metrics of advice, as the object of a sentence.
var outcomeNames = map[string]i18n.Msg{
	"lost":                 "lost messages",
	"skipped":              "skipped or unread messages",
	"discarded":            "erased messages",
	"failed_sends":         "failed sends",
	"weak_acks":            "weak acknowledgements",
	"duplicates":           "duplicate deliveries",
	"reordered":            "reordered messages",
	"corrupted":            "corrupted messages",
	"phantom":              "phantom messages",
	"write_downtime":       "the write downtime",
	"read_downtime":        "the read downtime",
	"delivery_downtime":    "the time without deliveries",
	"write_degraded":       "the period of degraded writes",
	"read_degraded":        "the period of delayed deliveries",
	"read_lagging":         "the period of consumer lag",
	"write_outage_partial": "gaps between the writes to a partition",
	"read_outage_partial":  "gaps between the reads from a partition",
	"p50":                  "the median write latency",
	"p99":                  "the p99 write latency",
	"e2e_p50":              "the median end-to-end latency",
	"e2e_p99":              "the p99 end-to-end latency",
	"write_served":         "the share of writes acknowledged in time",
	"throughput":           "the throughput",
	"amplification":        "the traffic between servers per byte of payload",
}

func (l language) outcome(metric string) string {
	if name, ok := outcomeNames[metric]; ok {
		return name.In(string(l))
	}
	return metric
}

// outcomeIn is outcome, with lost messages named as in the table of a run.
func (l language) outcomeIn(r *result.Result, metric string) string {
	switch {
	case metric != "lost" || impact.Count(r, impact.Expired) == 0:
		return l.outcome(metric)
	case onlyExpired(r):
		return l.say("expired or deleted messages")
	}
	return l.say("lost, expired or deleted messages")
}

// fixLines describes the mitigations of a run, the best first: at most that many, or all if most is 0. Each loss and the outage keep theirs.
func fixLines(r *result.Result, lang string, most int) (lines []string) {
	l := languageOf(lang)
	if r.NoFix && r.SearchLimited {
		return []string{l.say("The search for a fix reached its limit before it found one; --advice=full has no limit.")}
	}
	if r.NoFix {
		return []string{l.say("No fix was found among the changes that mqsim tries.")}
	}
	unfixed := impact.ListUnfixed(r, nil)
	for rest := r.Advice; len(rest) > 0; {
		first := rest[0]
		rest = slices.DeleteFunc(slices.Clone(rest), func(a result.Advice) bool { return slices.Equal(a.Set, first.Set) })
		isFixed := func(harm impact.Figure) bool { return harm.IsFixedBy(first) }
		if most > 0 && len(lines) >= most && !slices.ContainsFunc(unfixed, isFixed) {
			continue
		}

		unfixed = slices.DeleteFunc(unfixed, isFixed)
		parts := []string{l.say("Fix: %s %s%s.", l.changeText(r, first), l.effects(r, first.Set), l.basis(first))}
		note := l.in(first.Note)
		if plan := first.Plan; plan != nil {
			parts[0] = l.say("Plan: %s. On a new cluster, %s %s%s.", plan.Goal, l.changeText(r, first), l.effects(r, first.Set), l.basis(first))
			note = l.join(sentences, note, l.say(colon, labelDocs, strings.Join(plan.Links, " ")))
		}
		if len(first.Remains) > 0 {
			parts = append(parts, l.remains(r, first))
		}
		parts = append(parts, l.recovery(r, first))
		if !first.TradeOff.IsZero() {
			parts = append(parts, l.say("Trade-off: %s.", first.TradeOff))
		}
		lines = append(lines, l.join(sentences, slices.Concat(parts, l.price(r, first), []string{note})...))
	}

	var names []string
	for _, harm := range impact.ListUnfixed(r, r.Advice) {
		helpsSomeSeeds := slices.ContainsFunc(r.Advice, func(a result.Advice) bool { return a.For == harm.Target() })
		if harm.WasSoughtInVain(r) && !helpsSomeSeeds {
			names = append(names, l.outcomeIn(r, harm.Target()))
		}
	}
	if len(lines) > 0 && len(names) > 0 {
		lines = slices.Insert(lines, 0, l.say("No fix was found for %s.", l.list(slices.Compact(names))))
	}
	return lines
}

// changeText words the changes of a mitigation as an operator makes them.
func (l language) changeText(r *result.Result, a result.Advice) string {
	if !a.Action.IsZero() {
		return l.in(a.Action)
	}
	return l.in(spelling.Describe(r.Config.Set["version"], parseChanges(r, a)))
}

func parseChanges(r *result.Result, a result.Advice) (changes []spelling.Change) {
	for _, set := range a.Set {
		changes = append(changes, spelling.Parse(strings.TrimPrefix(strings.TrimPrefix(set, r.System+"."), "*.")))
	}
	return changes
}

// effects lists all that one change improves.
func (l language) effects(r *result.Result, set []string) string {
	var gone, effects []string
	for _, a := range r.Advice {
		switch {
		case !slices.Equal(a.Set, set):
		case eliminates(a):
			gone = append(gone, l.outcomeIn(r, a.For))
		default:
			effects = append(effects, l.effect(r, a))
		}
	}
	if len(gone) > 0 {
		effects = slices.Insert(effects, 0, l.say("eliminates %s", l.list(gone)))
	}
	last := len(effects) - 1
	return l.join(alsoDoes, l.join(andThen, effects[:last]...), effects[last])
}

// recovery says that the cluster does not recover with a mitigation; "" if it does.
func (l language) recovery(r *result.Result, a result.Advice) string {
	switch {
	case !a.Stuck:
		return ""
	case r.Stuck != "":
		return l.say("The cluster still does not fully recover.")
	}
	return l.say("With it, the cluster does not fully recover.")
}

// onlyExpired reports whether the metric lost counts some messages, and only those that a limit has removed.
func onlyExpired(r *result.Result) bool {
	n := result.Int(impact.Count(r, impact.Expired))
	return n > 0 && n == r.Metrics["lost"]
}

// andThen joins the effects of a mitigation, and alsoDoes adds the last one.
const (
	andThen  i18n.Msg = "%s, %s"
	alsoDoes i18n.Msg = "%s, and %s"
)

// sentences joins two sentences of a paragraph.
const sentences i18n.Msg = "%s %s"

// remains says which other harms and incidents the run still has with a mitigation. Those that have shrunk may
// have done so by chance, so it gives only their figures in this run.
func (l language) remains(r *result.Result, a result.Advice) string {
	var list []string
	for _, c := range a.Remains {
		left := l.bound(c.Metric, c.After, c.Open)
		if (!c.Open && c.After < c.Before/5*4) || c.After > c.Before/10*11 {
			left = l.say("%s instead of %s", left, figure(c.Metric, c.Before))
		}
		list = append(list, l.say("%s (%s)", l.outcomeIn(r, c.Metric), left))
	}
	return l.say("With it, the run still has %s.", l.list(list))
}

// confirming are the changes that make a producer wait for responses.
var confirming = []string{"confirms=true", "send=sync", "acks=all"}

// price says what a mitigation has made worse. Messages that are no longer discarded wait instead, which is told apart.
func (l language) price(r *result.Result, a result.Advice) (out []string) {
	byFailure := slices.ContainsFunc(r.Harms, func(h result.Harm) bool {
		return h.Kind == result.HarmLost && h.Cause != "retention" && h.Cause != "unroutable"
	})
	rescues := ((a.For == "lost" && !byFailure) || a.For == "skipped") && a.Before >= result.Int(10) && // fewer are no backlog
		!slices.ContainsFunc(a.Price, func(c result.Change) bool { return c.Metric == "write_downtime" })
	reveals := len(a.Widens) == 0 && slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return h.Kind == result.HarmLost && h.Unconfirmed() }) &&
		slices.ContainsFunc(a.Set, func(set string) bool { return slices.Contains(confirming, settingName(r.System, set)) })
	var rises, waits, noticed, falls []string
	bySeed := map[uint64][]string{} // what gets worse only with another seed
	for _, c := range a.Price {
		switch {
		case c.Seed != 0:
			bySeed[c.Seed] = append(bySeed[c.Seed], l.cost(c))
		case c.Better > 0:
			falls = append(falls, l.cost(c))
		case reveals && (c.Metric == "write_downtime" || c.Metric == "write_degraded" || c.Metric == "failed_sends"):
			noticed = append(noticed, l.cost(c))
		case rescues && (strings.HasPrefix(c.Metric, "read_") || strings.HasPrefix(c.Metric, "e2e_")):
			waits = append(waits, l.cost(c))
		default:
			rises = append(rises, l.cost(c))
		}
	}
	add := func(format i18n.Msg, changes []string) {
		if len(changes) > 0 {
			out = append(out, l.say(format, l.list(changes)))
		}
	}
	add("The producer now notices when no broker takes its messages, and waits or fails, so the report shows more of the outage: %s.", noticed)
	add("It also raises %s.", rises)
	if r.Metrics["failed_sends"] > r.Metrics["acked"]/100 && slices.ContainsFunc(a.Price, func(c result.Change) bool { return c.Metric == "p99" && c.After > result.Int(1) }) {
		out = append(out, l.say("Sends that fail do not count towards the latency."))
	}
	if total := ledger.TimeIn(r.Incidents, func(in *result.Incident) bool { return in.Kind == result.Lagging }); total > r.Metrics["read_lagging"]/4*5 && slices.ContainsFunc(slices.Concat(a.Price, a.Remains), func(c result.Change) bool {
		return c.Metric == "read_lagging" && c.Seed == 0 && c.After > c.Before/4*5
	}) {
		out = append(out, l.say("Without the fix, the lag is divided into several incidents, which take %s s in all.", total.Fixed(0)))
	}
	out = append(out, l.widenings(r, a)...)
	add("It lowers %s.", falls)
	add("The messages that it saves have to wait instead, which raises %s.", waits)
	for _, seed := range slices.Sorted(maps.Keys(bySeed)) {
		out = append(out, l.say("In a run with --seed %d, it raises %s.", seed, l.list(bySeed[seed])))
	}
	return out
}

// widenings says which downtime reaches more partitions or queues with a mitigation.
func (l language) widenings(r *result.Result, a result.Advice) (out []string) {
	for _, s := range a.Widens {
		format := i18n.Msg("It widens %s from %d of %d queues to %d of %d.")
		if r.Model == "kafka" {
			format = "It widens %s from %d of %d partitions to %d of %d."
		}
		out = append(out, l.say(format, l.outcome(s.Metric), s.Before, s.BeforeOf, s.After, s.AfterOf))
	}
	return out
}

// cost says by how much an outcome got worse.
func (l language) cost(c result.Change) string {
	return l.say("%s from %s to %s", l.outcome(c.Metric), figure(c.Metric, c.Before), l.bound(c.Metric, c.After, c.Open))
}

// eliminates reports whether a mitigation removes an outcome. A shorter poll narrows the window of a stale route, but
// does not close it.
func eliminates(a result.Advice) bool {
	polls := slices.ContainsFunc(a.Set, func(set string) bool { return strings.Contains(set, "pollNameServerInterval=") })
	return max(a.After, a.Worst) == 0 && !polls && a.Becomes == nil
}

// milder says that downtime becomes another kind of incident, by the metric of that kind.
var milder = map[string]i18n.Msg{
	"write_degraded": "replaces %s (%s) with %s of degraded writes",
	"read_degraded":  "replaces %s (%s) with %s of delayed deliveries",
	"read_lagging":   "replaces %s (%s) with %s of consumer lag",
}

// effect says what a mitigation does to one outcome with the run's own seed, and with the worst seed if that differs.
func (l language) effect(r *result.Result, a result.Advice) string {
	name, worst := l.outcomeIn(r, a.For), max(a.After, a.Worst)
	before := l.bound(a.For, a.Before, a.Open)
	if c := a.Becomes; c != nil && a.After == 0 && c.Before < c.After/2 && (worst == 0 || (a.Gap != nil && c.After < 2*a.Gap.After)) {
		return l.say(milder[c.Metric], name, before, l.bound(c.Metric, c.After, c.Open))
	}
	text := l.say("cuts %s from %s to %s", name, before, figure(a.For, a.After))
	if a.Gap != nil {
		a.After = a.Gap.After
		text = l.say("cuts %s from %s to gaps of up to %s, which count as slow service", name, before, figure(a.For, a.After))
	}
	if a.Rate > 0 && len(a.LightSeeds) == 0 { // Before is not the figure of the report
		text = l.say("cuts %s to %s", name, figure(a.For, a.After))
	}
	if worst > a.After/10*11 {
		text = l.say("%s, or %s with the worst seed", text, figure(a.For, worst))
	}
	if a.Becomes != nil {
		return l.say("%s, while extending %s", text, l.cost(*a.Becomes))
	}
	return text
}

// bound is a figure that may be a lower bound.
func (l language) bound(metric string, v result.Number, open bool) string {
	if open {
		return l.say("more than %s", figure(metric, v))
	}
	return figure(metric, v)
}

// basis says which runs have verified a mitigation.
func (l language) basis(a result.Advice) string {
	switch {
	case len(a.LightSeeds) > 0:
		return l.say(" (tested with %d seeds, %d of them at %s msg/s)", len(a.Seeds), len(a.LightSeeds), plainNumber(a.Rate, 0))
	case a.Rate > 0: // in files of earlier builds, all figures come from the light load
		return l.say(" (tested with %d seeds at %s msg/s)", len(a.Seeds), plainNumber(a.Rate, 0))
	case len(a.Seeds) > 0:
		return l.say(" (tested with %d seeds)", len(a.Seeds))
	}
	return ""
}

// figure is the value of a metric within a sentence.
func figure(metric string, v result.Number) string {
	switch m, _ := result.LookupMetric(metric); {
	case m.Unit == result.UnitCount && !v.IsNever():
		return i18n.Number(v.Whole())
	case m.Unit == result.UnitSeconds && v == 0:
		return "0" + glue + "s"
	}
	return valueText(metric, v)
}

// ambiguous are the advised settings that more than one section has.
var ambiguous = []string{
	"rebalanceLockMaxLiveTime",
	"heartbeat", "heartbeatBrokerInterval", "pollNameServerInterval", "request.timeout.ms", "connections.max.idle.ms",
}

// settingName strips the system and the section from a change, which leaves the name that the broker's manual uses.
// The section stays where the name is ambiguous.
func settingName(system, set string) string {
	for _, prefix := range []string{system + ".", "*."} {
		set = strings.TrimPrefix(set, prefix)
	}
	section, rest, _ := strings.Cut(set, ".")
	name, _, _ := strings.Cut(rest, "=")
	if slices.Contains([]string{"broker", "topic", "producer", "consumer", "queue", "policy"}, section) &&
		!slices.Contains(ambiguous, name) {
		return rest
	}
	return set
}

// whatIf is the command that shows the first mitigation, or "" if there is none.
func (t *table) whatIf() string {
	for _, y := range t.s.systems {
		if len(y.everySeed) == 0 {
			continue
		}

		told := summary.Compose(y.allSeeds())
		if fixes := told.Fixes(); len(fixes) > 0 {
			return t.commandWith(y.name, fixes[0].Run.Seed, fixes[0].Set)
		}
		if r := shownRun(y); len(r.Advice) > 0 {
			return t.commandWith(y.name, r.Seed, r.Advice[0].Set)
		}
	}
	return ""
}
