package timeline

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// The first screen tells at most maxCauses reasons of an incident or a harm, and none that has less than one part in
// minorShare. Minor reasons are the ones that samples most often get wrong, and they bury the main one. Downtime
// gets one more reason if much of it would otherwise have none.
const (
	maxCauses  = 3
	minorShare = 7
)

// share is all occurrences of one reason in an incident. From and To are those of the first and the last one.
type share struct {
	result.Reason
	total result.Number
}

// sharesOf adds up the reasons of an incident, in the order of their first occurrence.
func sharesOf(reasons []result.Reason) (all []share) {
	for k, r := range reasons {
		if k > 0 && r.Blocker == string(blocker.ServerStarting) && r.Host == reasons[k-1].Host && r.Setting == reasons[k-1].Setting {
			r.Setting = "" // the previous reason has named it
		}
		i := slices.IndexFunc(all, func(s share) bool { return s.Text == r.Text })
		if i < 0 {
			i, all = len(all), append(all, share{Reason: r})
		}
		all[i].total, all[i].To = all[i].total+r.To-r.From, r.To
	}
	return all
}

// maxCohorts is for how many groups of partitions the causes of an incident are told.
const maxCohorts = 3

// incidentCause tells the reasons of an incident, for each group of partitions that has its own.
func (b *builder) incidentCause(in *result.Incident) (text i18n.Text) {
	cohorts, shared := splitSharedEnd(in)
	same := (in.Kind != result.Down || len(shared) == 0 && len(mainShares(in.Reasons)) == 1) && !slices.ContainsFunc(cohorts, func(c result.PartitionReasons) bool {
		return !slices.EqualFunc(mainShares(c.Reasons), mainShares(cohorts[0].Reasons), func(x, y share) bool { return x.Text == y.Text })
	})
	if len(cohorts) == 0 || same {
		text, cohorts = cause(in.Kind, in.Length(), in.Reasons, false), nil
	}
	var told []string
	spent := 0
	for i, c := range alikeCohorts(cohorts) {
		if i == maxCohorts {
			text = chain(fullStop, text, i18n.T("The remaining ones have other causes, which -v shows"))
			break
		}
		var format i18n.Msg = "For %s: %s"
		if i == 0 {
			format = "for %s: %s"
		}
		reasons, timed := abridged(c[0].Reasons, &told), len(shared) > 0
		main := mainShares(reasons)
		if spent += len(main); i > 0 && len(main) > 1 && spent > maxCauses+1 && in.Kind == result.Down {
			longest := slices.MaxFunc(main, func(x, y share) int { return x.total.Cmp(y.total) })
			longest.To = longest.From + longest.total
			format, reasons, timed = "For %s, the longest of the waits that -v lists: %s", []result.Reason{longest.Reason}, true
		}
		text = chain(fullStop, text, i18n.Textf(format, b.partitions(c[0].Partitions), timedCause(in.Kind, reasons, timed)))
		var others []i18n.Text
		for _, o := range c[1:] {
			other := b.partitions(o.Partitions)
			if own := without(hostsIn(o.Reasons), hostsIn(c[0].Reasons)); len(own) > 0 {
				other = i18n.Textf("%s with %s", other, names(own))
			}
			others = append(others, other)
		}
		if len(others) > 0 {
			text = i18n.Textf("%s. The same causes apply to %s", text, i18n.List(others))
		}
	}
	if len(shared) > 0 {
		text = i18n.Textf("%s. Then, for all of them: %s", text, timedCause(in.Kind, shared, true))
	}
	if !in.HeadOfLine.IsZero() {
		text = i18n.Textf("%s. In addition, %s", text, in.HeadOfLine)
	}
	return text
}

// abridged leaves out the last clause of long reasons if an earlier cohort has told it, and adds its own to told.
func abridged(reasons []result.Reason, told *[]string) []result.Reason {
	reasons = slices.Clone(reasons)
	earlier, main := *told, mainShares(reasons)
	for i, r := range reasons {
		en, zh := strings.LastIndex(r.Text.En, "; "), strings.LastIndex(r.Text.Zh, "\uff1b")
		switch {
		case en < 0 || zh < 0 || len(r.Text.En)-en < minRepetition:
		case slices.Contains(earlier, r.Text.En[en:]):
			reasons[i].Text = i18n.Text{En: r.Text.En[:en], Zh: r.Text.Zh[:zh]}
		case slices.ContainsFunc(main, func(s share) bool { return s.Text == r.Text }):
			*told = append(*told, r.Text.En[en:])
		}
	}
	return reasons
}

// timedCause is cause for a part of an incident.
func timedCause(kind result.IncidentKind, reasons []result.Reason, timed bool) i18n.Text {
	return cause(kind, extentOf(reasons), reasons, timed)
}

// splitSharedEnd cuts the reasons of downtime at the point from which all of its cohorts have the same main ones.
func splitSharedEnd(in *result.Incident) (cohorts []result.PartitionReasons, shared []result.Reason) {
	if len(in.ByPartition) < 2 || in.Kind != result.Down {
		return in.ByPartition, nil
	}
	first := in.ByPartition[0].Reasons
	for k := 1; k < len(first); k++ {
		if first[k].To-first[k].From < least(in.Length()) || first[k].Blocker == string(blocker.ServerStarting) {
			continue
		}
		cohorts = nil
		for _, c := range in.ByPartition {
			i := slices.IndexFunc(c.Reasons, func(r result.Reason) bool { return r.Text == first[k].Text })
			same := func(x, y share) bool {
				return x.Text == y.Text && max(x.total-y.total, y.total-x.total) <= result.Int(2)
			}
			if i > 0 && slices.EqualFunc(mainShares(first[k:]), mainShares(c.Reasons[i:]), same) {
				cohorts = append(cohorts, result.PartitionReasons{Partitions: c.Partitions, Reasons: c.Reasons[:i]})
			}
		}
		if len(cohorts) == len(in.ByPartition) {
			return cohorts, first[k:]
		}
	}
	return in.ByPartition, nil
}

// extentOf returns the length of consecutive reasons.
func extentOf(reasons []result.Reason) result.Number {
	if len(reasons) == 0 {
		return 0
	}
	return reasons[len(reasons)-1].To - reasons[0].From
}

var hostName = regexp.MustCompile(`\b(broker-([a-z]-)?|n|producer-|consumer-)\d+\b`)

// mainShares returns the reasons of a cohort that last for more than a moment.
func mainShares(reasons []result.Reason) []share {
	return slices.DeleteFunc(sharesOf(reasons), func(s share) bool {
		return s.total < least(extentOf(reasons)) || s.Blocker == string(blocker.Idle)
	})
}

// hostsIn returns the servers and clients that the main reasons name.
func hostsIn(reasons []result.Reason) (hosts []string) {
	for _, s := range mainShares(reasons) {
		hosts = appendNew(hosts, hostName.FindAllString(s.Text.En, -1)...)
	}
	return hosts
}

// alikeCohorts groups the cohorts whose reasons differ only in their lengths, or in a server or client that they name.
func alikeCohorts(cohorts []result.PartitionReasons) (groups [][]result.PartitionReasons) {
	for _, c := range cohorts {
		i := slices.IndexFunc(groups, func(g []result.PartitionReasons) bool {
			one, other := hostsIn(g[0].Reasons), hostsIn(c.Reasons)
			renamed := len(one) == len(other) && len(one) <= 2 && len(without(one, other)) > 0 &&
				slices.EqualFunc(one, other, func(x, y string) bool { return x == y || !slices.Contains(one, y) }) // no host changes its part
			return slices.EqualFunc(mainShares(g[0].Reasons), mainShares(c.Reasons), func(x, y share) bool {
				return x.Text == y.Text || renamed && hostName.ReplaceAllString(x.Text.En, "") == hostName.ReplaceAllString(y.Text.En, "")
			})
		})
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], c)
	}
	return groups
}

// least is the time for which a reason has to apply in an incident of some length in order to be told.
func least(length result.Number) result.Number { return min(length/minorShare, result.Int(10)) }

// noteworthy is the part of an incident of some length that the durations of its causes may not leave out silently.
func noteworthy(length result.Number) result.Number {
	return max(min(length/20, 4*slack), min(result.Int(1), length/4))
}

// cause tells the reasons that account for a substantial part of an incident, in order of time. If there are several,
// if one covers only a part, or if timed is set, each has its duration, and the durations add up to nearly the whole. Reasons of slow
// service that alternate have none: they apply together, and which one a sample finds is chance.
func cause(kind result.IncidentKind, length result.Number, reasons []result.Reason, timed bool) (text i18n.Text) {
	if kind == result.Down {
		reasons = withoutOutlasted(throughout(reasons))
	}
	all := sharesOf(reasons)
	ranked := slices.SortedStableFunc(slices.Values(all), func(x, y share) int { return y.total.Cmp(x.total) })
	links := slices.DeleteFunc(slices.Clone(all), func(s share) bool { return s.Blocker != string(blocker.SlowNetwork) || s.total < least(length) })
	if len(links) > 1 && links[1].From < links[0].To {
		kind = result.Degraded // several links of one host are impaired, and which of them a sample finds is chance
	}
	if kind != result.Down {
		ranked = withoutEchoes(ranked, length)
	}
	told := slices.DeleteFunc(slices.Clone(ranked[:min(len(ranked), maxCauses)]), func(s share) bool {
		return s != ranked[0] && (s.total < least(length) || s.Blocker == string(blocker.Unknown) && s.total < result.Int(1))
	})
	for kind == result.Down && len(told) < min(len(ranked), maxCauses+1) && length-totalOf(told) > max(min(length/10, result.Int(10)), result.Int(5)) &&
		!slices.Contains(told, ranked[len(told)]) {
		told = append(told, ranked[len(told)]) // too much would remain without a reason
	}
	// The reason of a server's startup relies on that of its failure to say why the server is needed, so they go together.
	for _, s := range ranked {
		if !slices.Contains(told, s) && slices.ContainsFunc(told, func(o share) bool { return restarts(s, o) || restarts(o, s) }) {
			told = append(told, s)
		}
	}
	all = slices.DeleteFunc(all, func(s share) bool { return !slices.Contains(told, s) })
	if kind == result.Down {
		all = inOrderOfBulk(all, reasons)
	}
	rest, until, alternate := length, result.Number(0), false
	for i, s := range all {
		rest, alternate = rest-s.total, alternate || i > 0 && s.From < all[i-1].To
		if i > 0 && s.From < all[i-1].To && s.total > all[i-1].total && kind != result.Down { // of two that alternate, the main one comes first
			all[i-1], all[i] = all[i], all[i-1]
		}
	}
	together := kind != result.Down && (alternate || rest > length/5) // durations would leave much unaccounted for
	remains := rest >= noteworthy(length) && (kind == result.Down && len(told) > 0 || len(told) > 1 && !together && rest > length/20)
	for k, s := range all {
		var duration i18n.Text
		if (len(told) > 1 || remains || timed) && !together {
			duration = Length(s.total)
		}
		if k > 0 {
			s.Text = withoutRepetition(s.Text, all[k-1].Text)
		}
		promisesEnd := strings.Contains(s.Text.En, " until ") // it would seem to have ended that way
		if !s.Until.IsZero() && (s.total >= length/3 || s.Incidental && (k == len(all)-1 || promisesEnd)) && !slices.ContainsFunc(all[k+1:], func(o share) bool { return o.Until == s.Until }) {
			s.Text = chain(semicolon, s.Text, s.Until)
		}
		next := annotate(s.Text, duration, setting(&s.Reason))
		switch {
		case text.IsZero():
			text = next
		case together:
			text = i18n.Textf(also, text, next)
		case s.From >= until:
			text = i18n.Textf(then, text, next)
		default:
			text = i18n.Textf("%s; at other times, %s", text, next)
		}
		until = max(until, s.To)
	}
	if remains {
		text = i18n.Textf("%s; further waits, which -v lists, take the other %s", text, Length(rest))
	}
	return text
}

func totalOf(shares []share) (total result.Number) {
	for _, s := range shares {
		total += s.total
	}
	return total
}

// restarts reports whether one reason is the downtime of a server, and another the startup that follows.
func restarts(down, start share) bool {
	gone := down.Blocker == string(blocker.ServerDown) || down.Blocker == string(blocker.ServerStopping) && down.total >= result.Int(1)
	return gone && start.Blocker == string(blocker.ServerStarting) && down.Host == start.Host && down.To == start.From
}

// minRepetition is the length of an ending that two consecutive reasons do not both spell out.
const minRepetition = 70

// withoutRepetition shortens a reason that begins or ends with the same long clauses as the previous one.
func withoutRepetition(t, previous i18n.Text) i18n.Text {
	if en, ok := strings.CutPrefix(t.En, previous.En+"; "); ok {
		return i18n.Textf("that goes on, and %s", i18n.Text{En: en, Zh: strings.TrimPrefix(t.Zh, previous.Zh+"\uff1b")})
	}
	if lead, rest, ok := strings.Cut(t.En, ": "); ok && len(lead) >= minRepetition/2 && strings.HasPrefix(previous.En, lead+": ") {
		if leadZh, restZh, ok := strings.Cut(t.Zh, "\uff1a"); ok && strings.HasPrefix(previous.Zh, leadZh+"\uff1a") {
			return i18n.Text{En: rest, Zh: restZh}
		}
	}
	head, tail, _ := strings.Cut(t.En, ", and ")
	if _, other, _ := strings.Cut(previous.En, ", and "); tail != other || len(tail) < minRepetition {
		return t
	}
	for i, r := range t.Zh {
		if r == '\uff0c' && strings.HasSuffix(previous.Zh, t.Zh[i:]) {
			return i18n.Textf("%s, with the same effect", i18n.Text{En: head, Zh: t.Zh[:i]})
		}
	}
	return t
}

// withoutOutlasted gives the time of the reasons that decided nothing to those that outlasted them. One that
// lasted nearly as long is named, because little is gained without removing it too.
func withoutOutlasted(reasons []result.Reason) (deciding []result.Reason) {
	for _, r := range slices.Backward(reasons) {
		if len(deciding) == 0 || !r.Outlasted && r.Text != deciding[0].Text {
			deciding = slices.Insert(deciding, 0, r)
		}
		d := &deciding[0]
		if d.From = r.From; r.Outlasted && r.Blocker != d.Blocker && r.To-r.From >= max(result.Int(10), (d.To-d.From)/3*2) {
			d.Text, d.Setting = i18n.Textf("%s; for most of that time there is a second cause: %s", annotate(d.Text, setting(d)), r.Text), ""
		}
	}
	return deciding
}

// lasting are the blockers that do not come and go. Each ends with a timeout or with the end of its fault.
var lasting = []blocker.Kind{
	blocker.DeadMember, blocker.MemoryAlarm, blocker.DiskAlarm, blocker.OpenTransaction, blocker.Undetected, blocker.Partitioned,
	blocker.DeadConnection, blocker.IdleDropped, blocker.QueueFull, blocker.Unroutable, blocker.Redelivery, blocker.Eviction,
}

// throughout joins the occurrences of a lasting reason between which other failures came and went. A sample shows only
// one blocker, but the first one held all the time and decided the length.
func throughout(reasons []result.Reason) []result.Reason {
	for i, r := range reasons {
		same := func(o result.Reason) bool { return o.Text == r.Text }
		if isEffect(share{Reason: r}) || ofClient(r) && r.Blocker != string(blocker.DeadMember) || slices.ContainsFunc(reasons[:i], same) {
			continue
		}
		last, count, own := i, 0, result.Number(0)
		for k := i; k < len(reasons); k++ {
			if same(reasons[k]) {
				last, count, own = k, count+1, own+reasons[k].To-reasons[k].From
			}
		}
		if count > 2 && last+1 < len(reasons) && reasons[last+1].Text == reasons[last-1].Text {
			last++ // the last turn of a loop
		}
		if count > 2 && i > 0 && reasons[i-1].Text == reasons[i+1].Text {
			i-- // its first turn
		}
		if end := reasons[last]; same(end) && !end.Until.IsZero() { // it tells how the wait ended
			r.Until, r.Setting, r.Value, r.Incidental, r.Unexpired = end.Until, end.Setting, end.Value, end.Incidental, end.Unexpired
		}
		r.From, r.To = reasons[i].From, reasons[last].To
		between := slices.DeleteFunc(slices.Clone(reasons[i:last+1]), same)
		loop := r.Blocker == string(blocker.Redelivery) || r.Blocker == string(blocker.Eviction) // two turns need not be connected
		recovers := r.Blocker != string(blocker.Eviction) && slices.ContainsFunc(between, func(o result.Reason) bool { return isEffect(share{Reason: o}) && o.To-o.From >= result.Int(1) })
		holds := slices.Contains(lasting, blocker.Kind(r.Blocker)) || !mayOnlyDelay(r) && !slices.ContainsFunc(between, func(o result.Reason) bool { return !ofClient(o) })
		if millis, _ := result.ParseNumber(r.Value); r.Blocker == string(blocker.Undetected) && r.To-r.From > millis/1000/2*3 &&
			slices.ContainsFunc(between, stopsDetection) {
			continue
		}
		if len(between) > 0 && holds && !recovers && (count == 2 && !loop || own >= (r.To-r.From)/3*2) {
			return slices.Concat(reasons[:i], []result.Reason{r}, reasons[last+1:])
		}
	}
	return reasons
}

// mayOnlyDelay reports whether a reason is one with which there can be progress.
func mayOnlyDelay(r result.Reason) bool {
	return r.Blocker == string(blocker.SlowNetwork) || r.Blocker == string(blocker.Overloaded)
}

// stopsDetection reports whether a reason leaves nobody to detect a failure, so that the timeout starts over afterwards.
func stopsDetection(r result.Reason) bool {
	return r.Blocker == string(blocker.NoController) || r.Blocker == string(blocker.NoMajority)
}

// ofClient reports whether a reason is the failure of a client, which ends no condition of the servers.
func ofClient(r result.Reason) bool {
	return r.Blocker == string(blocker.ClientDown) || r.Blocker == string(blocker.DeadMember) || r.Blocker == string(blocker.Rebalance)
}

// isEffect reports whether a reason only follows from another one, or is none at all.
func isEffect(s share) bool {
	return slices.Contains([]blocker.Kind{blocker.SlowConsumer, blocker.InFlightLimit, blocker.CatchingUp, blocker.Unknown, blocker.Idle}, blocker.Kind(s.Blocker))
}

// inOrderOfBulk orders the reasons of downtime by when they mostly applied, so that a brief early appearance does not
// put a side effect before the root cause. A busy client is always a side effect.
func inOrderOfBulk(all []share, reasons []result.Reason) []share {
	for i, s := range all {
		for _, r := range reasons {
			if r.Text == s.Text && r.To-r.From >= s.total/4*3 {
				all[i].From, all[i].To = r.From, r.To
			}
		}
	}
	slices.SortStableFunc(all, func(x, y share) int { return x.From.Cmp(y.From) })
	if i := slices.IndexFunc(all, func(s share) bool { return !isEffect(s) }); i > 0 && all[0].Blocker != string(blocker.Idle) {
		all = slices.Concat(all[i:], all[:i])
	}
	return all
}

// withoutEchoes removes from the reasons of slow service, the longest first, those that only interrupt a longer one and
// add nothing to it: the same kind of blocker, catching up, and the moments in which no message happened to wait.
func withoutEchoes(ranked []share, length result.Number) []share {
	idle := func(s share) bool {
		return s.Blocker == string(blocker.Unknown) || s.Blocker == string(blocker.CatchingUp) || s.Blocker == string(blocker.Idle)
	}
	return slices.DeleteFunc(slices.Clone(ranked), func(s share) bool {
		if s.Blocker == string(blocker.Unknown) && s.total >= max(result.Int(5), length/4) {
			return false // too long to be the moments between two messages
		}
		return slices.ContainsFunc(ranked, func(o share) bool {
			return !idle(o) && o.From < s.To && s.From < o.To &&
				(idle(s) && o.total >= length/5 || o.Blocker == s.Blocker && o.total > s.total)
		})
	})
}

// also joins causes without saying in which order they applied.
const also i18n.Msg = "%s; also, %s"

// harmCause tells the reasons of a harm in order of time, each with its number of messages if there are several. Sends
// that fail in an incident with several causes refer to that incident, because each may have waited through any of them.
func harmCause(h *result.Harm, incidents []result.Incident) (text i18n.Text) {
	var counted int64
	for _, r := range h.Reasons {
		counted += r.Count
	}
	reasons := slices.SortedStableFunc(slices.Values(byIncident(h, incidents)), func(x, y result.Reason) int { return cmp.Compare(y.Count, x.Count) })
	itemise, rest := len(reasons) > 1 && counted == h.Count, h.Count
	if h.Kind != result.HarmLost { // every loss has its reason
		for n := len(reasons); n > maxCauses || n > 1 && itemise && reasons[n-1].Count*minorShare < h.Count; n-- {
			reasons = reasons[:n-1]
		}
	}
	slices.SortStableFunc(reasons, func(x, y result.Reason) int { return x.From.Cmp(y.From) })
	var shared i18n.Text
	if itemise && len(reasons) > 1 {
		shared = cutSharedEnd(reasons)
	}
	for i := range reasons {
		r := &reasons[i]
		switch next := annotate(r.Text, setting(r)); {
		case itemise:
			text, rest = chain(semicolon, text, i18n.Textf("for %s of them, %s", i18n.Number(r.Count), next)), rest-r.Count
		case i > 0:
			text = i18n.Textf(also, text, next)
		default:
			text = next
		}
	}
	if !shared.IsZero() {
		text = i18n.Textf("%s. In each case, %s", text, shared)
	}
	if itemise && rest > 0 {
		text = i18n.Pluralf(rest, "%s; %s more has another cause, which --format json lists", "%s; %s more have other causes, which --format json lists", text, i18n.Number(rest))
	}
	return text
}

// cutSharedEnd removes the last clause from reasons that all have the same, with a setting that they share, and returns it.
func cutSharedEnd(reasons []result.Reason) (shared i18n.Text) {
	heads := make([]i18n.Text, len(reasons))
	for i, r := range reasons {
		en, zh := strings.LastIndex(r.Text.En, "; "), strings.LastIndex(r.Text.Zh, "\uff1b")
		if en < 0 || zh < 0 {
			return i18n.Text{}
		}
		heads[i] = i18n.Text{En: r.Text.En[:en], Zh: r.Text.Zh[:zh]}
		end := i18n.Text{En: r.Text.En[en+len("; "):], Zh: r.Text.Zh[zh+len("\uff1b"):]}
		if i > 0 && end != shared || strings.HasPrefix(end.En, "the same ") || strings.HasPrefix(end.En, "then ") {
			return i18n.Text{}
		}
		shared = end
	}
	common := setting(&reasons[0])
	same := !slices.ContainsFunc(reasons, func(r result.Reason) bool { return setting(&r) != common })
	for i := range reasons {
		if reasons[i].Text = heads[i]; same {
			reasons[i].Setting = ""
		}
	}
	if same {
		return annotate(shared, common)
	}
	return shared
}

// slack is the inaccuracy of the times of reasons.
const slack = result.Number(500_000)

// byIncident returns the reasons of a harm to sends, with one reference to an incident on the first screen in place of
// several reasons that all applied in it.
func byIncident(h *result.Harm, incidents []result.Incident) []result.Reason {
	reasons := slices.Clone(h.Reasons)
	if h.Kind != result.HarmFailed && h.Kind != result.HarmUnknown && h.Kind != result.HarmWeak {
		return reasons
	}
	groups := foldSatellites(incidents)
	for k, g := range groups {
		in := g.main
		if place, _ := placeOf(groups, k); in.Side != result.WriteSide || place >= maxIncidents {
			continue
		}
		if h.Kind == result.HarmWeak && in.Weak > 0 && len(in.ByPartition) > 0 {
			continue // the causes of each partition do not say which of them gave the weak status
		}
		inside := func(r result.Reason) bool {
			known := func(o result.Reason) bool { return o.Blocker == r.Blocker }
			return r.Blocker != "" && r.Blocker != string(blocker.ClientDown) && r.From >= in.From-slack && r.To <= in.To+slack && (r.Count > 0 && r.Count*20 < h.Count ||
				slices.ContainsFunc(in.Reasons, known) ||
				slices.ContainsFunc(in.ByPartition, func(p result.PartitionReasons) bool { return slices.ContainsFunc(p.Reasons, known) }))
		}
		rest := slices.DeleteFunc(slices.Clone(reasons), inside)
		// The count of a reference must not leave out messages of the incident that another reason counts.
		straddles := func(r result.Reason) bool { return r.From < in.To-slack && r.To > in.From+slack }
		told := func(r result.Reason) bool {
			return inside(r) && slices.ContainsFunc(cohortsOf(in), func(list []result.Reason) bool {
				return slices.ContainsFunc(mainShares(list), func(s share) bool { return s.Blocker == r.Blocker })
			})
		}
		if len(reasons)-len(rest) < 2 || slices.ContainsFunc(rest, straddles) || !slices.ContainsFunc(reasons, told) {
			continue
		}
		joint := result.Reason{From: in.From, To: in.To, Text: i18n.Textf("the write downtime %s (see above)", period(in.From, in.To))}
		if in.Kind != result.Down {
			joint.Text = i18n.Textf("the period of degraded writes %s (see above)", period(in.From, in.To))
		}
		for _, r := range reasons {
			if inside(r) {
				joint.Count += r.Count
			}
		}
		reasons = append(rest, joint)
	}
	return reasons
}

// setting returns the setting that decides a reason as name=value, unless its text has that already.
func setting(r *result.Reason) i18n.Text {
	name := r.Setting
	if _, rest, ok := strings.Cut(name, "."); ok {
		name = rest
	}
	if name == "" || r.Value == "" || r.Incidental || strings.Contains(r.Text.En, name+"="+r.Value) {
		return i18n.Text{}
	}
	if r.Unexpired {
		return i18n.Textf("before %s expires", name+"="+r.Value)
	}
	return i18n.Raw(name + "=" + r.Value)
}
