package gate

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Doubt is why something was not judged.
type Doubt string

// The doubts.
const (
	NotSimulated Doubt = "not-simulated" // the changed keys have no effect in the simulation
	NotExercised Doubt = "not-exercised" // the runs do not show what the changed keys do
	AllowsLoss   Doubt = "allows-loss"   // the changed key newly allows a loss
	Unsteady     Doubt = "noise"         // a figure or the verdict is worse, but chance could explain that
	InvalidRuns  Doubt = "invalid"       // a side has no valid run

	AllowsDuplicates Doubt = "allows-duplicates" // the changed key newly lets the producer's retries duplicate messages
	notAudited       Doubt = "not-audited"       // an audit could not read or simulate something
	NotRecorded      Doubt = "not-recorded"      // a new run has an objection, and the baseline is too old to have recorded any
	OtherMeasure     Doubt = "other-measure"     // only one file is from before 0.9.0, so availability and downtime were not compared

	newCluster Doubt = "new"       // the cluster was read whole and has no baseline, so only its critical findings count
	unchanged  Doubt = "unchanged" // something was not read, or only with an assumption, and is the same on both sides
)

// NotJudged is a change about which the runs of some systems of a scenario prove nothing.
type NotJudged struct {
	Scenario string   `json:"scenario"`
	Systems  []string `json:"systems"`
	Reason   Doubt    `json:"reason"`
	// Keys are the changed keys that it is about, as --set takes them.
	Keys []string    `json:"keys,omitempty"`
	Why  Explanation `json:"why"`
	// Accepted is set if the file of --accept lists it. That can be a setting that allows a loss, or what was not audited.
	Accepted bool `json:"accepted,omitempty"`

	acceptance    []string // the lines of Accepted that it lacks
	fails         bool
	needsApproval bool   // see RequireSimulated
	at            string // see Run.at
	// parent is set if it stands for some cases of that scenario; see foldDoubts.
	parent string
	cases  int
}

// weight is what a NotJudged means for the reader.
type weight int

const (
	remark weight = iota
	warning
	failing
)

func (n NotJudged) weight() weight {
	switch {
	case n.fails:
		return failing
	case n.Reason == NotExercised || n.Reason == unchanged || n.Accepted: // most harmless changes are not exercised
		return remark
	}
	return warning
}

func (c *Comparison) notJudged(w weight) []NotJudged {
	return slices.DeleteFunc(c.foldDoubts(), func(n NotJudged) bool { return n.weight() != w })
}

// isRisk reports whether it is about a setting that the file of --accept can list.
func (n NotJudged) isRisk() bool { return n.Reason == AllowsLoss || n.Reason == AllowsDuplicates }

// leavesIncomplete reports whether it makes the verdict incomplete, unless it is accepted.
func (n NotJudged) leavesIncomplete() bool {
	return n.Reason == notAudited || n.Reason == OtherMeasure || n.needsApproval
}

// newLosses counts the changes that newly allow a loss and are not accepted.
func (c *Comparison) newLosses() int { return c.countDoubts(AllowsLoss) }

func (c *Comparison) countDoubts(reason Doubt) int {
	return len(slices.DeleteFunc(c.foldDoubts(), func(n NotJudged) bool { return n.Reason != reason || n.Accepted }))
}

func (n NotJudged) text() i18n.Text {
	why, systems := n.Why.Text(), strings.Join(n.Systems, ", ")
	subject := i18n.Raw(strings.TrimSpace(n.Scenario + " " + systems))
	if n.parent != "" && n.cases > 0 {
		subject = i18n.Pluralf(n.cases, "%s %s, in %d case", "%s %s, in %d cases", n.parent, systems, n.cases)
	}

	switch text := i18n.Textf(colon, subject, why); {
	case n.Reason == unchanged || n.Reason == OtherMeasure:
		return why
	case n.Accepted:
		return i18n.Textf("accepted: %s", text)
	case n.isRisk():
		return text
	case n.Reason == NotExercised:
		return i18n.Textf("not exercised: %s", text)
	default:
		return i18n.Textf("not judged: %s", text)
	}
}

// decline notes that something about the system of r was not judged. Systems with the same note share it.
// The changed keys accept it, or else the given lines.
func (c *Comparison) decline(r Run, reason Doubt, keys []Difference, why i18n.Text, acceptance ...string) {
	if len(keys) > 0 {
		why = i18n.Textf(colon, commas(listKeys(keys, false)), why)
	}
	n := NotJudged{Scenario: r.Scenario, Systems: []string{r.System}, Reason: reason, Why: Explanation(why), acceptance: acceptance, at: r.at}
	for _, d := range keys {
		n.Keys, n.at = append(n.Keys, d.Key), cmp.Or(n.at, d.at)
		n.acceptance = append(n.acceptance, d.acceptance())
	}

	isSame := func(o NotJudged) bool {
		return o.Scenario == n.Scenario && o.Why == n.Why && slices.Equal(o.Keys, n.Keys)
	}
	if i := slices.IndexFunc(c.NotJudged, isSame); i >= 0 {
		known := &c.NotJudged[i]
		known.acceptance = append(known.acceptance, n.acceptance...)
		if !slices.Contains(known.Systems, r.System) {
			known.Systems = append(known.Systems, r.System)
		}
		return
	}
	c.NotJudged = append(c.NotJudged, n)
}

// declineFigures names the figures that may have got worse. Beside a regression they would only distract.
func (c *Comparison) declineFigures(p pair, rows []Row) {
	first := runOf(p.base.results[0])
	if slices.ContainsFunc(rows, func(r Row) bool { return r.Class == Regression }) {
		return
	}
	for _, r := range rows {
		switch {
		case !r.doubtful || r.explained(rows):
		case r.figure().kind == latency && r.byDefault && p.saturated():
			c.decline(first, Unsteady, nil, i18n.Textf("%s. At the rate max, latency is mostly queueing; judge it at a fixed rate", r.move()))
		case p.sampled():
			c.decline(first, Unsteady, nil, i18n.Textf("%s. Too few seeds show this to rule out chance; more (--other-seeds 29) would decide it", r.move()))
		default:
			c.decline(first, Unsteady, nil, i18n.Textf("%s. Another seed can move this figure as far", r.move()))
		}
	}
}

// effect is the most that the runs show of a change.
type effect int

const (
	noEffect     effect = iota // the runs are identical
	onlyNoise                  // they differ, but no figure does
	otherGain                  // the cluster is faster or has another cost, or repeats or rejects fewer messages
	milderFaults               // there is less downtime or loss
	regression
)

func effectOf(p pair, rows []Row, worseVerdict bool) effect {
	most := onlyNoise
	for _, r := range rows {
		switch {
		case r.Class == Regression:
			return regression
		case r.Class == Improvement && (r.figure().kind == loss || r.figure().kind == outage):
			most = milderFaults
		case r.Class == Improvement || r.Class == Cost:
			most = max(most, otherGain)
		}
	}
	switch {
	case worseVerdict:
		return regression
	case p.identical():
		return noEffect
	}
	return most
}

// ownDifferences returns the changed keys that can concern the system of a result, except for changed names and defaults
// that are only written out.
func ownDifferences(base, now *result.File, b, n *result.Result) []Difference {
	var others []string
	for _, r := range slices.Concat(base.Results, now.Results) {
		if system := entryName(r.System); r.Scenario == b.Scenario && system != entryName(b.System) {
			others = append(others, system)
		}
	}
	keys, _ := differences(base, now, b, n)
	zones := renamedZones(keys)
	return slices.DeleteFunc(keys, func(d Difference) bool {
		owner, _, _ := strings.Cut(d.Key, ".")
		if isHidden(d.Base, d.New) { // neither its two values nor the digest tell anything
			return slices.Contains(others, owner)
		}
		if d.isRename() || zones.Replace(d.Base) == d.New || d.spellsDefault(b, n) {
			return true
		}
		// The digest covers every key that has an effect, so with equal digests only the system's idle settings can matter.
		return slices.Contains(others, owner) || (b.Digest == n.Digest && !d.ofSystem(b))
	})
}

// entryName is the name under which the scenario lists the system of a result.
func entryName(system string) string {
	name, _ := result.SplitVariant(withoutState(system))
	return name
}

// ofSystem reports whether the key stands in the entry of a result's system.
func (d Difference) ofSystem(r *result.Result) bool {
	return strings.HasPrefix(d.Key, entryName(r.System)+".") || strings.HasPrefix(d.Key, withoutState(r.System)+".")
}

// declineKeys names the changed keys for which the runs do not vouch. Settings usually trade safety for speed, so
// only less downtime or loss shows that the scenario exercises one.
func (c *Comparison) declineKeys(p pair, keys []Difference, shown effect) {
	b, n := p.base.results[0], p.now.results[0]
	decline := func(reason Doubt, why i18n.Text, concerns func(Difference) bool) {
		keys = c.declineSome(runOf(b), keys, reason, why, concerns)
	}
	decline(NotSimulated, i18n.T("not simulated, although it can change the outcome on a real cluster"), func(d Difference) bool {
		return slices.ContainsFunc(slices.Concat(b.Config.NotSimulated, n.Config.NotSimulated), d.names)
	})
	keys = c.declineRisks(runOf(b), keys, b.Promises, n.Promises, n.Config.Set)
	if shown == milderFaults {
		decline(NotExercised, i18n.T("the faults are not the same, so better figures need not mean a better cluster"), func(d Difference) bool {
			return strings.HasPrefix(d.Key, "faults") || strings.HasPrefix(d.Key, "operations")
		})
	}
	all, setting := func(Difference) bool { return true }, func(d Difference) bool { return d.ofSystem(b) || entryOf(d.Key) != "" }
	switch {
	case shown == noEffect:
		decline(NotExercised, i18n.T("the runs are identical, so the scenario does not exercise this change"), all)
	case shown == onlyNoise:
		decline(NotExercised, i18n.T("no figure clearly moved, so the change is either harmless or not exercised by the scenario"), all)
	case shown == otherGain:
		decline(NotExercised, i18n.T("neither downtime nor loss clearly moved, so the scenario may not exercise what this change risks in a failure"), setting)
	case shown == milderFaults && len(keyTexts(keys)) > 1:
		decline(NotExercised, i18n.T("changed together, so the runs do not show whether the scenario exercises each of them"), all)
	}
}

// declineSome notes those of some keys that a doubt concerns, and returns the others.
func (c *Comparison) declineSome(r Run, keys []Difference, reason Doubt, why i18n.Text, concerns func(Difference) bool) []Difference {
	if found := slices.DeleteFunc(slices.Clone(keys), func(d Difference) bool { return !concerns(d) }); len(found) > 0 {
		c.decline(r, reason, found, why)
	}
	return slices.DeleteFunc(keys, concerns)
}

// declineRisks notes the keys that newly allow a loss or duplicates, by the guarantees before and after, and returns the others.
func (c *Comparison) declineRisks(r Run, keys []Difference, was, is []result.Promise, set map[string]string) []Difference {
	isNew := func(line func(result.Promise) bool) bool {
		return slices.ContainsFunc(is, line) && !slices.ContainsFunc(was, line)
	}

	all := slices.Clone(keys)
	keys = c.declineSome(r, keys, AllowsLoss, i18n.T("with this value a failure can lose acknowledged messages"),
		func(d Difference) bool { return isNew(d.allowsLoss) })
	keys = c.declineSome(r, keys, AllowsLoss, i18n.T("with this limit a backlog loses acknowledged messages sooner"),
		func(d Difference) bool { return d.inOneUnit(all, set).tightensLimit(set) })
	keys = c.declineSome(r, keys, AllowsLoss,
		i18n.T("compaction discards unread messages that have a later one with the same key, and rejects those without a key"),
		func(d Difference) bool { return d.addsCleanup("compact") })
	keys = c.declineSome(r, keys, AllowsLoss, i18n.T("retention then deletes the latest message of a key, which compaction kept"),
		func(d Difference) bool { return d.addsCleanup("delete") })
	return c.declineSome(r, keys, AllowsDuplicates, i18n.T("with this value a retry can duplicate messages"),
		func(d Difference) bool {
			return d.names("enable.idempotence") && isNew(result.Promise.AllowsDuplicates)
		})
}

// allowsLoss reports whether a line of the guarantees blames the key for a possible loss, as in "acks=1" or "confirms: false".
func (d Difference) allowsLoss(p result.Promise) bool {
	end := strings.IndexAny(p.By, "=: ")
	isReplicated := d.names("replication.factor") && cmp.Or(d.New, "1") != "1" // the guarantees do not say which topic has one replica
	return p.AllowsLoss() && !isReplicated && end > 0 && d.names(p.By[:end])
}

// addsCleanup reports whether Kafka's cleanup policy newly includes a way to remove messages.
func (d Difference) addsCleanup(policy string) bool {
	has := func(value string) bool { return strings.Contains(cmp.Or(value, "delete"), policy) }
	return d.names("cleanup.policy") && has(d.New) && !has(d.Base)
}

// deletingLimits are the settings by which a broker deletes messages that nobody has consumed.
var deletingLimits = regexp.MustCompile(`\.(retention\.(ms|bytes|minutes|hours)|fileReservedTime|(x-)?(max-length(-bytes)?|message-ttl|expires))$`)

// inOneUnit returns a change of a Kafka broker's retention time with the milliseconds that are in force before and after all
// changes. Three settings can give it, and the finest unit wins. Any other change is returned as it is.
func (d Difference) inOneUnit(all []Difference, set map[string]string) Difference {
	const prefix, week = "broker.log.retention.", "604800000"
	if !strings.Contains(d.Key, prefix) || d.names("bytes") {
		return d
	}

	d.Base, d.New = week, week
	for _, unit := range []struct {
		name   string
		millis int64
	}{{"hours", 3_600_000}, {"minutes", 60_000}, {"ms", 1}} {
		was, is := set[prefix+unit.name], set[prefix+unit.name]
		if i := slices.IndexFunc(all, func(o Difference) bool { return o.names(prefix + unit.name) }); i >= 0 {
			was = all[i].Base
		}
		for value, text := range map[*string]string{&d.Base: was, &d.New: is} {
			if n, err := strconv.ParseInt(text, 10, 64); err == nil {
				*value = strconv.FormatInt(n*unit.millis, 10)
			}
		}
	}
	return d
}

// tightensLimit reports whether the change sets or lowers such a limit. set has the new settings of the system.
func (d Difference) tightensLimit(set map[string]string) bool {
	rejects := strings.HasPrefix(cmp.Or(set["queue.x-overflow"], set["policy.overflow"]), "reject-publish")
	if !deletingLimits.MatchString(d.Key) || (rejects && strings.Contains(d.Key, "max-length")) {
		return false
	}
	before, _ := strconv.ParseInt(d.Base, 10, 64) // 0 if there was none
	after, _ := strconv.ParseInt(d.New, 10, 64)
	return after > 0 && (before <= 0 || after < before)
}
