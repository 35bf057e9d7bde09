package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file tells what reruns have shown an incident or a harm to depend on.

// faultNouns name a fault by its action, with the hosts as the argument.
var faultNouns = map[string]i18n.Msg{
	"kill": "the crash of %s", "client-crash": "the crash of %s", "stop": "the shutdown of %s", "pause": "the freeze of %s",
	"power-loss": "the power loss of %s", "wipe": "the disk loss of %s", "memory": "the memory pressure on %s",
	"cpu": "the CPU shortage on %s", "clock-jump": "the clock jump on %s", "clock-drift": "the clock drift on %s",
	"disk-slow": "the slow disk of %s", "disk-stall": "the disk stall on %s", "disk-error": "the disk errors on %s",
	"disk-full": "the full disk of %s", "disk-lie": "the ineffective fsync on %s", "disk-corrupt": "the disk corruption on %s",
	"restart": "the restart of %s", "restart-client": "the restart of %s",
}

// networkNouns are faultNouns for faults between hosts.
var networkNouns = map[string]i18n.Msg{
	"partition": "the network partition", "delay": "the network delay", "loss": "the packet loss",
	"bandwidth": "the bandwidth limit", "reset": "the connection reset",
}

// WithoutFault describes a rerun that lacks all occurrences of a fault or operation, given the first of them.
func WithoutFault(f *faults.Window, all []faults.Window) i18n.Text {
	var hosts []string
	when := i18n.Textf("at %s", clock(result.Seconds(f.From)))
	for i := range all {
		if o := &all[i]; o.Name == f.Name {
			if o.Op != nil {
				hosts = sliceutil.AppendNew(hosts, o.Op.Order...)
			}
			hosts = sliceutil.AppendNew(hosts, o.Hosts...)
			if o.From > f.From {
				when = i18n.Textf("from %s on", clock(result.Seconds(f.From)))
			}
		}
	}
	what := i18n.Textf("the operation %s", f.Action)
	if noun, ok := faultNouns[f.Action]; ok && processOf(f) != "" {
		what = i18n.Textf(noun, i18n.Textf("the %s process on %s", processOf(f), names(hosts)))
	} else if ok && len(hosts) > 0 {
		what = i18n.Textf(noun, names(hosts))
	} else if noun, ok = networkNouns[f.Action]; ok && !f.Operation {
		what = i18n.T(noun)
		if slices.ContainsFunc(all, func(o faults.Window) bool { return o.Name != f.Name && o.Action == f.Action && o.From == f.From }) {
			what = annotate(what, names(hosts))
		}
	}
	if slices.ContainsFunc(all, func(o faults.Window) bool { return o.Spec != nil && o.Spec.When != nil && o.Spec.When.After == f.Name }) {
		when = annotate(when, i18n.T("and the later fault whose trigger depends on it"))
	}
	return i18n.Textf("without %s %s", what, when)
}

// WithoutQuirk describes a rerun in which a quirk of a version is turned off.
//
//mqsim:typography the description goes into a sentence without its full stop
func WithoutQuirk(q *models.Quirk, version string) i18n.Text {
	doc := i18n.Text{En: strings.TrimSuffix(q.Doc.In("en"), "."), Zh: strings.TrimSuffix(q.Doc.In("zh"), "\u3002")}
	if fixed := q.FixedAfter(version); fixed != "" {
		doc = i18n.Textf("%s; changed in version %s", doc, fixed)
	}
	return i18n.Textf("without the quirk %s (%s)", q.Name, doc)
}

// tellReruns adds to the entries that are not minor the conditions that their causes leave out. Each is told once for
// each kind of entry.
func (b *builder) tellReruns() {
	told := map[string][]string{}
	for i := range b.entries {
		e := &b.entries[i]
		needs := slices.DeleteFunc(slices.Clone(e.needs), func(c result.Condition) bool { return b.isEvident(c, e) })
		if e.weight < notable || !slices.ContainsFunc(needs, func(c result.Condition) bool { return !slices.Contains(told[e.kind], c.Name) }) {
			continue
		}
		for _, c := range needs[:min(len(needs), few)] {
			told[e.kind] = append(told[e.kind], c.Name)
		}
		e.reruns = WordConditions(needs)
	}
}

// WordConditions says what the reruns without the first few of some conditions have shown.
func WordConditions(needs []result.Condition) (text i18n.Text) {
	var absent []i18n.Text
	for _, c := range needs[:min(len(needs), few)] {
		if c.Remains == 0 {
			absent = append(absent, c.Text)
		} else {
			text = i18n.Chain(semicolon, text, i18n.Textf("%s, it lasts at most %s in this period", c.Text, Length(c.Remains)))
		}
	}
	if len(absent) == 0 {
		return text
	}
	return i18n.Chain(semicolon, i18n.Textf("this does not occur %s", i18n.Join(absent, ", nor ")), text)
}

// isEvident reports whether the reader of an entry knows a condition already: it is the only fault of the run, or a
// reason has its setting or its host.
func (b *builder) isEvident(c result.Condition, e *entry) bool {
	if c.Kind != result.ConditionFault {
		return slices.ContainsFunc(e.reasons, func(r result.Reason) bool { return r.Setting == c.Name })
	}
	if c.Remains > 0 || slices.ContainsFunc(e.needs, func(o result.Condition) bool { return o.Kind == c.Kind && o.Name != c.Name }) {
		return false // it takes more than this fault
	}
	other := func(f faults.Window) bool { return f.Name != c.Name && f.From >= 0 }
	named := func(f faults.Window) bool {
		return f.Name == c.Name && len(f.Hosts) == 1 && slices.ContainsFunc(e.reasons, func(r result.Reason) bool { return r.Host == f.Hosts[0] })
	}
	return !slices.ContainsFunc(b.run.Faults, other) || slices.ContainsFunc(b.run.Faults, named)
}
