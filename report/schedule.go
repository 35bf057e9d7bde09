package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file tells the faults and operations of a section once, in the words of the scenario language.

// scheduled is a fault or an operation, with all its occurrences in all systems.
type scheduled struct {
	name, action string
	systems      []string
	// The distinct values that the systems have, each for its first occurrence; hosts are those of all occurrences.
	starts, lengths []result.Number
	hosts           []string
	times           int // the most occurrences in one system
	// rolling says that it is a restart of several hosts in turn.
	rolling bool
}

// maxScheduled is how many faults and operations are named.
const maxScheduled = 5

// faultMeasures are the keys that say how much a fault does, and to what.
var faultMeasures = strings.Fields("process latency jitter rate factor by ppm free fill used error what bytes ops port direction")

// slowedByDefault are the actions that have a factor of 10 unless the scenario gives them a measure.
var slowedByDefault = []string{"cpu", "disk-slow"}

// schedule returns the line that names the faults and operations, or "" if there are none.
func (t *table) schedule() string {
	var items []string
	all := t.s.scheduled()
	for _, s := range all[:min(len(all), maxScheduled)] {
		items = append(items, t.scheduledText(s))
	}
	switch {
	case len(all) == 0:
		return ""
	case len(all) > maxScheduled:
		items = append(items, t.say("and %d more", len(all)-maxScheduled))
	}
	return t.say(labelInjected, t.join(semicolon, items...))
}

// scheduled lists what took effect in the shown runs, in order of time.
func (s *section) scheduled() (all []*scheduled) {
	byName := map[string]*scheduled{}
	for _, y := range s.systems {
		for _, windows := range occurrences(cmp.Or(shownRun(y), y.runs[0])) {
			first := windows[0]
			if byName[first.Name] == nil {
				byName[first.Name] = &scheduled{name: first.Name, action: first.Action}
				all = append(all, byName[first.Name])
			}
			byName[first.Name].add(y.name, windows)
		}
	}
	slices.SortStableFunc(all, func(a, b *scheduled) int { return slices.Min(a.starts).Cmp(slices.Min(b.starts)) })
	return all
}

// occurrences groups the faults of a run by name, and its operations by command.
func occurrences(r *result.Result) (groups [][]result.Fault) {
	windows := slices.Clone(r.Faults)
	for _, o := range r.Operations {
		if o.At >= 0 && o.Do != "wait" {
			windows = append(windows, result.Fault{Name: "do " + o.Do, Action: o.Do, Hosts: o.Hosts, From: o.At, To: o.At, TookHold: o.OK})
		}
	}
	index := map[string]int{}
	for _, w := range windows {
		if !w.TookHold {
			continue
		}
		if _, known := index[w.Name]; !known {
			index[w.Name], groups = len(groups), append(groups, nil)
		}
		groups[index[w.Name]] = append(groups[index[w.Name]], w)
	}
	return groups
}

func (s *scheduled) add(system string, windows []result.Fault) {
	var hosts []string
	var starts []result.Number
	for _, w := range windows {
		hosts = sliceutil.AppendNew(hosts, w.Hosts...) // in the scenario's order, which is that of a rolling restart
		starts = append(starts, w.From)
		s.rolling = s.rolling || (w.Name == "do restart" && len(w.Hosts) > 1)
	}
	length := result.Never
	if first := windows[0]; !first.To.IsNever() {
		length = first.To - first.From
	}
	s.systems, s.times = append(s.systems, system), max(s.times, len(sliceutil.SortedSet(starts)))
	s.starts, s.lengths = append(s.starts, windows[0].From), append(s.lengths, length)
	s.hosts = sliceutil.SortedSet(append(s.hosts, strings.Join(hosts, "+")))
}

// scheduledText is "kill primary (broker-1) at 12 s for 30 s".
func (t *table) scheduledText(s *scheduled) string {
	words := append([]string{s.action, t.target(s)}, t.s.measuresOf(s)...)
	if share := t.s.faultKey(s.name, "percent"); share != "" {
		words[0], words[1] = t.say("%[1]s %[2]s on %[3]s", s.action, strings.TrimSuffix(share, "%")+glue+"%", words[1]), ""
	}
	if s.rolling {
		words = []string{t.rollingText(s)}
	}
	text := t.say("%s at %s", strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " "), t.secondsRange(s.starts))
	switch length := statOf(s.lengths); {
	case length.min.IsNever():
		text = t.say("%s, not lifted", text)
	case length.max > 0 && !length.max.IsNever():
		text = t.say("%[1]s for %[2]s", text, t.secondsRange(s.lengths))
	}
	if s.times > 1 {
		text = t.say("%s, %d times in all", text, s.times)
	}
	switch n := len(s.systems); {
	case n == len(t.s.systems):
		return text
	case n <= 2:
		return t.say("%s (only %s)", text, t.list(s.systems))
	}
	return t.say("%s (%d of the systems)", text, len(s.systems))
}

// rollingText is "rolling restart of n1, n2 and n3". It leaves the hosts out if they differ between the systems.
func (t *table) rollingText(s *scheduled) string {
	if len(s.hosts) > 1 {
		return t.say("rolling restart")
	}
	return t.say("rolling restart of %s", summary.ListNames(strings.Split(s.hosts[0], "+")))
}

// measuresOf lists the measures of a fault: "latency=100ms".
func (s *section) measuresOf(fault *scheduled) (words []string) {
	for _, key := range faultMeasures {
		value := shortSpan(s.faultKey(fault.name, key))
		if key == "factor" && value+s.faultKey(fault.name, "latency") == "" && slices.Contains(slowedByDefault, s.faultKey(fault.name, "action")) {
			value = "10"
		}
		if value != "" {
			words = append(words, key+"="+value)
		}
	}
	return words
}

// shortSpan writes a span of time, which a result has in seconds, as a scenario would: 100ms, 720h. Other values stay.
func shortSpan(value string) string {
	d, err := time.ParseDuration(value)
	switch {
	case err != nil || d == 0:
	case d%time.Hour == 0:
		return strconv.Itoa(int(d/time.Hour)) + "h"
	case d.Abs() < time.Second && d%time.Millisecond == 0:
		return strconv.Itoa(int(d/time.Millisecond)) + "ms"
	}
	return value
}

// target is the selector of a fault as written, with its host if that is the same in all systems.
func (t *table) target(s *scheduled) string {
	hosts := ""
	if len(s.hosts) == 1 {
		hosts = s.hosts[0]
	}
	var groups []string
	for i := 0; t.s.faultKey(s.name, "groups["+strconv.Itoa(i)+"]") != ""; i++ {
		groups = append(groups, t.s.faultKey(s.name, "groups["+strconv.Itoa(i)+"]"))
	}
	selector := t.s.faultKey(s.name, "selector")
	if selector != "" && hosts != "" && hosts != selector && !strings.Contains(hosts, "+") {
		return t.say(brackets, selector, hosts)
	}
	return cmp.Or(selector, t.s.faultKey(s.name, "between"), strings.Join(groups, " | "), hosts)
}

// faultKey returns a key of a fault as the scenario has it. A fault without a name is called after its place in the list.
func (s *section) faultKey(name, key string) string {
	if place, err := strconv.Atoi(strings.TrimPrefix(name, "fault-")); err == nil && s.Keys["faults."+name+".action"] == "" {
		return s.Keys["faults["+strconv.Itoa(place-1)+"]."+key]
	}
	return s.Keys["faults."+name+"."+key]
}

// secondsRange is "12 s", or "12–14.5 s" if the values differ.
func (t *table) secondsRange(values []result.Number) string {
	s := statOf(values)
	if s.max > 0 && s.max < second/10 {
		return span(s.max)
	}
	return strings.Join(slices.Compact([]string{seconds(s.min), seconds(s.max)}), t.st.dash) + glue + "s"
}
