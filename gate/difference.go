package gate

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Difference is a key of a scenario that the two files have with different values.
type Difference struct {
	Scenario string `json:"scenario"`
	// Key is what --set takes.
	Key string `json:"key"`
	// Base and New are the values; empty where the scenario does not write the key.
	Base string `json:"base"`
	New  string `json:"new"`

	ofWholeEntry bool   // the key's stream, fault or operation is in only one of the files
	at, topic    string // in an audit: the file:line of the new value, and the topic or queue whose own it is
	path         string // see Run.path
}

// redundancyKeys match the keys that decide the number of servers or replicas.
var redundancyKeys = regexp.MustCompile(`\.(brokers|controllers|zookeepers|brokerGroups|slaves|nameservers|nodes|mode|replication\.factor|` +
	`x-queue-type|x-quorum-initial-group-size|x-initial-cluster-size|ha-mode|ha-params)$`)

func (d Difference) changesRedundancy() bool { return redundancyKeys.MatchString(d.Key) }

// changedScenario is one that is another one in the new file.
type changedScenario struct {
	scenario string
	systems  []string
	keys     []Difference
	known    bool // false: a file is too old to tell all of them
}

// changed notes how a run's scenario changed.
func (c *Comparison) changed(base, now *result.File, b, n *result.Result) changedScenario {
	this := changedScenario{scenario: b.Scenario, systems: []string{b.System}}
	this.keys, this.known = differences(base, now, b, n)
	i := slices.IndexFunc(c.changes, func(o changedScenario) bool { return o.scenario == b.Scenario })
	if i < 0 {
		i = len(c.changes)
		c.changes = append(c.changes, changedScenario{scenario: b.Scenario, known: true})
	}
	all := &c.changes[i]
	all.known = all.known && this.known
	if !slices.Contains(all.systems, b.System) {
		all.systems = append(all.systems, b.System)
	}
	for _, d := range this.keys {
		if !slices.Contains(all.keys, d) {
			all.keys, c.Differences = append(all.keys, d), append(c.Differences, d)
		}
	}
	return this
}

// differences are those of one run whose scenario changed: settings of its system, and what the scenario says beside
// them. known says that both files tell both.
func differences(base, now *result.File, b, n *result.Result) (out []Difference, known bool) {
	known = true
	add := func(prefix string, was, is map[string]string) {
		if len(was) == 0 || len(is) == 0 {
			known = false
			return
		}
		before, after := entries(was), entries(is)
		for _, key := range slices.Sorted(maps.Keys(merged(was, is))) {
			if entry := entryOf(key); was[key] != is[key] {
				whole := (before[entry] == nil) != (after[entry] == nil)
				out = append(out, Difference{Scenario: b.Scenario, Key: prefix + key, Base: was[key], New: is[key], ofWholeEntry: whole})
			}
		}
	}
	old, fresh := base.ScenarioNamed(b.Scenario), now.ScenarioNamed(b.Scenario)
	is := merged(fresh.Keys, fresh.HiddenKeys)
	was, renamed := followRenames(b.Scenario, merged(old.Keys, old.HiddenKeys), is)
	add("", was, is)
	hidden := merged(old.HiddenKeys, fresh.HiddenKeys)
	for i := range out {
		out[i].hideValues(hidden)
	}

	add(withoutState(b.System)+".", settings(b, n), settings(n, b))
	return append(renamed, out...), known
}

// merged returns the keys of two maps. The second wins.
func merged(a, b map[string]string) map[string]string {
	out := map[string]string{}
	maps.Copy(out, a)
	maps.Copy(out, b)
	return out
}

// hideValues hides both values if the setting is that of a hidden key. The keys themselves can differ, since a stream can be renamed.
func (d *Difference) hideValues(hidden map[string]string) {
	isSameSetting := func(key string) bool { return credential.SettingAt(key) == credential.SettingAt(d.Key) }
	if !slices.ContainsFunc(slices.Sorted(maps.Keys(hidden)), isSameSetting) {
		return
	}

	for _, value := range []*string{&d.Base, &d.New} {
		if *value != "" {
			*value = credential.Hidden
		}
	}
}

// withoutState is the system of a result. A result of capacity is named SYSTEM/STATE.
func withoutState(name string) string {
	system, _, _ := strings.Cut(name, "/")
	return system
}

// followRenames returns the baseline's keys with the names that its streams and faults have now, and a difference for
// each that was renamed. An entry counts as renamed if a new one of the same list has the same keys.
func followRenames(scenario string, was, is map[string]string) (keys map[string]string, renamed []Difference) {
	before, after := entries(was), entries(is)
	keys = maps.Clone(was)
	for _, old := range slices.Sorted(maps.Keys(before)) {
		list, oldName, _ := strings.Cut(old, ".")
		for _, entry := range slices.Sorted(maps.Keys(after)) {
			name, sameList := strings.CutPrefix(entry, list+".")
			if after[old] != nil || before[entry] != nil || !sameList || !slices.Equal(before[old], after[entry]) {
				continue
			}
			for _, rest := range before[old] {
				keys[entry+rest] = was[old+rest]
				delete(keys, old+rest)
			}
			before[entry] = before[old]
			renamed = append(renamed, Difference{Scenario: scenario, Key: old + ".name", Base: oldName, New: name})
			break
		}
	}
	return keys, renamed
}

// entries returns the sorted keys below each named entry of a list, such as ".at" below "faults.crash".
func entries(keys map[string]string) map[string][]string {
	below := map[string][]string{}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if entry := entryOf(key); entry != "" {
			below[entry] = append(below[entry], key[len(entry):])
		}
	}
	return below
}

// isRename reports whether only a name has changed: that of a stream, a fault, a consumer group or zones.
func (d Difference) isRename() bool {
	switch d.Key[strings.LastIndexByte(d.Key, '.')+1:] {
	case "name", "group":
		return d.Base != "" && d.New != ""
	case "zones":
		return d.Base != "" && d.New != "" && slices.Equal(pattern(d.Base), pattern(d.New))
	}
	return false
}

// renamedZones returns what replaces each zone in a selector by its new name.
func renamedZones(keys []Difference) *strings.Replacer {
	var oldNew []string
	for _, d := range keys {
		if d.isRename() && strings.HasSuffix(d.Key, "zones") {
			names := wordsOf(d.New)
			for i, old := range wordsOf(d.Base) {
				oldNew = append(oldNew, "zone("+old+")", "zone("+names[i]+")")
			}
		}
	}
	return strings.NewReplacer(oldNew...)
}

// wordsOf splits a list such as "[a, b, a]".
func wordsOf(list string) []string { return strings.Split(strings.Trim(list, "[]"), ", ") }

// spellsDefault reports whether the key is a setting that one of two runs writes with its default, and the other omits.
func (d Difference) spellsDefault(b, n *result.Result) bool {
	writer := n
	if d.New == "" {
		writer = b
	}
	key := strings.TrimPrefix(d.Key, withoutState(b.System)+".")
	_, differs := writer.Config.Instead[key]
	return (d.Base == "" || d.New == "") && writer.Config.Set[key] != "" && !differs && sameTrace(b, n)
}

// pattern replaces each word of a list by the index at which it first occurs.
func pattern(list string) (first []int) {
	words := wordsOf(list)
	for _, word := range words {
		first = append(first, slices.Index(words, word))
	}
	return first
}

// names reports whether the key is that of a setting, in whichever section, stream or client.
func (d Difference) names(setting string) bool { return strings.HasSuffix(d.Key, "."+setting) }

// settings are those that a run's scenario writes, with the defaults in the place of those that only the other one writes.
func settings(r, other *result.Result) map[string]string {
	out := maps.Clone(r.Config.Set)
	for key := range other.Config.Set {
		if usual := other.Config.Instead[key]; len(out) > 0 && out[key] == "" && usual != "" {
			out[key] = usual
		}
	}
	return out
}

// maxKeys is how many keys of a scenario a line names.
const maxKeys = 8

// keyTexts names changed keys with their values. A stream, fault or operation that was added or removed is only named.
func keyTexts(list []Difference) (out []i18n.Text) {
	for _, d := range list {
		out = append(out, d.describe())
	}
	return slices.Compact(out)
}

func (d Difference) describe() i18n.Text {
	name := d.Key
	if d.ofWholeEntry {
		name = d.entry()
	}

	switch {
	case !d.ofWholeEntry && !isHidden(d.Base, d.New):
		return i18n.Textf("%s %s -> %s", name, valueText(d.Base), valueText(d.New))
	case d.Base == "":
		return i18n.Textf("%s is new", name)
	case d.ofWholeEntry || d.New == "":
		return i18n.Textf("%s was removed", name)
	}
	return i18n.Textf("%s has changed", name)
}

// listKeys returns keyTexts, up to maxKeys unless all are wanted.
func listKeys(keys []Difference, all bool) []i18n.Text {
	out := keyTexts(keys)
	if more := len(out) - maxKeys; more > 1 && !all {
		return append(out[:maxKeys], i18n.Textf("%d more keys", more))
	}
	return out
}

// text says how the scenario changed.
func (c changedScenario) text(all bool) i18n.Text {
	out := listKeys(c.keys, all)
	switch {
	case !c.known && len(out) == 0:
		return i18n.Textf("the configuration of %s differs, but one of the files is in an older format that does not record the details",
			i18n.Names(c.systems))
	case !c.known:
		out = append(out, i18n.T("there may be more differences: one of the files is in an older format that does not record the details"))
	case len(out) == 0:
		out = append(out, i18n.T("no key differs: either entries have changed their order, or another build of mqsim reads the scenario differently"))
	}
	return commas(out)
}

// entry is entryOf its key. The name of a deployment's topic can have dots.
func (d Difference) entry() string {
	if d.topic != "" {
		return "streams." + d.topic
	}
	return entryOf(d.Key)
}

// entryOf is faults.NAME of a key of a fault, and so for streams and operations; "" for any other key.
func entryOf(key string) string {
	list, rest, _ := strings.Cut(key, ".")
	name, _, deeper := strings.Cut(rest, ".")
	if !deeper || !slices.Contains([]string{"streams", "faults", "operations", "setup"}, list) {
		return ""
	}
	return list + "." + name
}
