package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file words the reasons of incidents and harms. It leaves out minor ones, and changes none.

// share is all occurrences of one reason. From and To are those of the first and the last one, and Count is their sum.
type share struct {
	result.Reason
	total result.Number
}

// sharesOf adds up equal reasons, in the order of their first occurrence. The time of one that was outlasted belongs to
// the next, which held already.
func sharesOf(reasons []result.Reason) (all []share) {
	var outlasted result.Number
	for k, r := range reasons {
		if r.Outlasted && k < len(reasons)-1 {
			outlasted += r.To - r.From
			continue
		}
		r.From, outlasted = r.From-outlasted, 0
		i := slices.IndexFunc(all, func(s share) bool { return s.Text == r.Text })
		if i < 0 {
			all = append(all, share{r, r.To - r.From})
			continue
		}
		earlier := all[i]
		all[i] = share{r, earlier.total + r.To - r.From} // the last occurrence says how the wait ended
		all[i].From, all[i].Count = min(earlier.From, r.From), earlier.Count+r.Count
	}
	return all
}

func totalOf(shares []share) (total result.Number) {
	for _, s := range shares {
		total += s.total
	}
	return total
}

// heaviest keeps, in their order, the heaviest share and the few next ones that have at least some weight.
func heaviest[W cmp.Ordered](all []share, weight func(share) W, least W) []share {
	ranked := slices.SortedStableFunc(slices.Values(all), func(x, y share) int { return cmp.Compare(weight(y), weight(x)) })
	return slices.DeleteFunc(slices.Clone(all), func(s share) bool {
		rank := slices.Index(ranked, s)
		return rank >= few || (rank > 0 && weight(s) < least)
	})
}

// mainWaits returns the reasons that account for a substantial part of an incident, and the time of the others.
func mainWaits(reasons []result.Reason) (main []share, rest result.Number) {
	all := sharesOf(reasons)
	main = heaviest(all, func(s share) result.Number { return s.total }, min(totalOf(all)/sample.MinorShare, result.Seconds(prolonged)))
	return main, totalOf(all) - totalOf(main)
}

// ListMainWaits returns those reasons that the timeline tells, in order of time. Each spans all occurrences of its sentence.
func ListMainWaits(reasons []result.Reason) []result.Reason {
	main, _ := mainWaits(reasons)
	return sliceutil.Map(main, func(s share) result.Reason { return s.Reason })
}

// incidentCause tells the reasons of an incident, for each group of partitions that has its own.
func (b *builder) incidentCause(in *result.Incident) i18n.Text {
	text := waits(in.Kind, in.Reasons)
	if differByPartition(in) {
		first := in.ByPartition[0]
		text = i18n.Textf("for %s: %s", b.partitions(first.Partitions), waits(in.Kind, first.Reasons))
		for _, p := range in.ByPartition[1:min(len(in.ByPartition), few)] {
			text = i18n.Chain(fullStop, text, i18n.Textf("For %s: %s", b.partitions(p.Partitions), waits(in.Kind, p.Reasons)))
		}
		if len(in.ByPartition) > few {
			text = i18n.Chain(fullStop, text, i18n.T("The remaining ones have other causes, which -v shows"))
		}
	}
	if in.FinalReason != nil {
		text = i18n.Chain(fullStop, text, i18n.Textf("At the end, a test message fails: %s", in.FinalReason.Text))
	}
	return i18n.Chain("%s. In addition, %s", text, in.HeadOfLine)
}

func differByPartition(in *result.Incident) bool {
	common, _ := mainWaits(in.Reasons)
	return slices.ContainsFunc(in.ByPartition, func(p result.PartitionReasons) bool {
		own, _ := mainWaits(p.Reasons)
		return !slices.EqualFunc(own, common, func(x, y share) bool { return x.Text == y.Text })
	})
}

// waits tells the main reasons of an incident in order of time. Those of downtime have durations that add up to the
// whole. Those of slow service have none, because they apply together and a sample finds only one.
func waits(kind result.IncidentKind, reasons []result.Reason) (text i18n.Text) {
	waiting := slices.DeleteFunc(slices.Clone(reasons), func(r result.Reason) bool { return r.Blocker == string(blocker.Idle) })
	if kind != result.Down && len(waiting) > 0 {
		reasons = waiting
	}
	main, rest := mainWaits(reasons)
	remains := kind == result.Down && rest >= result.Seconds(transition)
	var until result.Number
	for _, s := range main {
		var duration i18n.Text
		if remains || (kind == result.Down && len(main) > 1) {
			duration = Length(s.total)
		}
		joint := also
		if s.From >= until {
			joint = then
		}
		text, until = i18n.Chain(joint, text, annotate(i18n.Chain(semicolon, s.Text, s.Until), duration, setting(&s.Reason))), max(until, s.To)
	}
	// The entry of downtime stands at its end, when its cause may no longer hold.
	if endsEarlier := kind == result.Down && len(main) == 1 && reasons[len(reasons)-1].To-until >= result.Seconds(slack); endsEarlier && !remains {
		return i18n.Textf("for %s of that time, %s", Length(main[0].total), text)
	}
	if remains {
		text = i18n.Textf("%s; further waits, which -v lists, take the other %s", text, Length(rest))
	}
	return text
}

// harmCause tells the reasons of a harm in order of time, each with its number of messages if there are several.
func harmCause(h *result.Harm) (text i18n.Text) {
	reasons := sharesOf(h.Reasons)
	var counted int64
	for _, r := range reasons {
		counted += r.Count
	}
	itemise, rest := len(reasons) > 1 && counted == h.Count, h.Count
	if h.Kind != result.HarmLost { // every loss has its reason
		reasons = heaviest(reasons, func(s share) int64 { return s.Count * sample.MinorShare }, counted)
	}
	slices.SortStableFunc(reasons, func(x, y share) int { return x.From.Cmp(y.From) })
	for _, r := range reasons {
		if next := annotate(r.Text, setting(&r.Reason)); itemise {
			text, rest = i18n.Chain(semicolon, text, i18n.Textf("for %s of them, %s", i18n.Number(r.Count), next)), rest-r.Count
		} else {
			text = i18n.Chain(also, text, next)
		}
	}
	if itemise && rest > 0 {
		text = i18n.Pluralf(rest, "%s; %s more has another cause, which --format json lists",
			"%s; %s more have other causes, which --format json lists", text, i18n.Number(rest))
	}
	return text
}

// HarmCause returns the cause of a harm as the timeline words it.
func HarmCause(h *result.Harm) i18n.Text { return i18n.Typeset(harmCause(h)) }

// setting returns the setting that decides a reason as name=value.
func setting(r *result.Reason) i18n.Text {
	name := r.Setting
	if _, rest, ok := strings.Cut(name, "."); ok {
		name = rest
	}
	switch {
	case name == "" || r.Value == "" || r.Incidental:
		return i18n.Text{}
	case r.Unexpired:
		return i18n.Textf("before %s expires", name+"="+r.Value)
	}
	return i18n.Raw(name + "=" + r.Value)
}
