package claims

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n/zh"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file rejects claims that no run could satisfy. As prohibitions, they would pass forever.

const reasonKeys = " rule blocker host setting unexpired for fault until text names"

// shapes has the keys of each kind of fact, beside system.
var shapes = []string{
	"side kind entry from to length wait partition partitions client count failed" +
		" open uneven quiet head-of-line unexplained needs remains" + reasonKeys,
	"harm count from to partition client status cause by expired needs" + reasonKeys,
	"outage scope open from to length",
	"event host at text names",
	"fix setting after",
	"metric value",
	"verdict text names",
}

var (
	numericKeys = strings.Fields("from to length wait partitions count failed remains for at after value")
	booleanKeys = strings.Fields("open uneven quiet head-of-line unexplained unexpired expired")
)

// Vocabulary has, for each key, the values that exist in a scenario.
type Vocabulary map[string][]string

// NewVocabulary collects the names in a scenario and its results, and those that the program declares.
func NewVocabulary(sc *scenarios.Scenario, results []*result.Result) Vocabulary {
	v := Vocabulary{}
	v.addDeclared()

	for _, r := range results {
		v.addSystem(sc.System(r.System))
		v.addRun(r)
	}
	for _, op := range sc.Operations {
		v.add("fault", op.Name)
	}

	v["needs"] = slices.Concat(v["needs"], v["fault"], v["setting"])
	v["names"] = slices.Concat(v["names"], v["host"], v["partition"])
	v["client"] = slices.Concat(v["client"], v["host"])
	return v
}

func (v Vocabulary) add(key string, values ...any) {
	for _, value := range values {
		v[key] = append(v[key], fmt.Sprint(value))
	}
}

func (v Vocabulary) addDeclared() {
	v.add("side", result.WriteSide, result.ReadSide)
	v.add("outage", result.WriteSide, result.ReadSide)
	v.add("scope", "full", "partial")
	v.add("kind", result.Down, result.Degraded, result.Lagging)
	v.add("entry", result.MomentResumed, result.MomentStands, result.MomentImpaired)
	v.add("harm", result.HarmLost, result.HarmSkipped, result.HarmCorrupted, result.HarmPhantom, result.HarmDiscarded, result.HarmFailed,
		result.HarmUnknown, result.HarmWeak, result.HarmWaiting, result.HarmDuplicate, result.HarmReordered)
	v.add("event", result.MomentScene, result.MomentFault, result.MomentOperation, result.MomentFailure, result.MomentNoticed,
		result.MomentUndone, result.MomentBack, result.MomentTakesOver, result.MomentInSync, result.MomentReads, result.MomentResumed,
		result.MomentStands, result.MomentImpaired, result.MomentLost, result.MomentHarm)

	for _, key := range booleanKeys {
		v.add(key, true, false)
	}
	for _, rule := range blocker.Rules() {
		v["rule"], v["blocker"] = append(v["rule"], rule.ID), append(v["blocker"], string(rule.Kind))
	}
}

func (v Vocabulary) addSystem(sys *scenarios.System) {
	v.add("system", sys.Name)
	v["host"] = append(v["host"], sys.Hosts...)

	for _, s := range slices.Concat(sys.Table.Settings, sys.Table.Topology) {
		v["setting"], v["names"] = append(v["setting"], s.Key()), append(v["names"], s.Name)
	}
	for _, q := range sys.Table.Quirks {
		v.add("needs", q.Name)
	}

	for _, s := range sys.Streams {
		v.add("names", s.Name)
		v.addNumbered("partition", s.Name, s.Partitions)
	}
}

func (v Vocabulary) addRun(r *result.Result) {
	v.addNumbered("host", "producer", r.Load.Producers)
	v.addNumbered("host", "consumer", r.Load.Consumers)

	for name := range r.Metrics {
		v.add("metric", name)
		v.add("fix", name)
	}
	for _, f := range r.Faults {
		v.add("fault", f.Name)
	}
	for _, p := range r.Promises {
		v.add("cause", p.Cause)
		v.add("by", p.By)
	}
}

func (v Vocabulary) addNumbered(key, prefix string, n int) {
	for i := range n {
		v.add(key, prefix+"-"+strconv.Itoa(i))
	}
}

// Check returns the mistakes in a claim: keys that no fact has together, a malformed range, or an unknown rule.
func (v Vocabulary) Check(c Claim) error {
	var errs []error
	keys := slices.Sorted(maps.Keys(c))
	hasAll := func(shape string) bool {
		return !slices.ContainsFunc(keys, func(key string) bool { return key != "system" && !slices.Contains(strings.Fields(shape), key) })
	}
	if len(keys) == 0 || !slices.ContainsFunc(shapes, hasAll) {
		errs = append(errs, fmt.Errorf("no kind of fact has the keys %v", keys))
	}

	for _, key := range keys {
		if len(c[key]) == 0 {
			errs = append(errs, fmt.Errorf("%s has no value", key))
		}
		for _, value := range c[key] {
			if _, _, ok := parseRange(value); !ok && slices.Contains(numericKeys, key) {
				errs = append(errs, fmt.Errorf("%s: %q is no range", key, value))
			}
			if key == "rule" && !slices.Contains(v[key], value) {
				errs = append(errs, fmt.Errorf("there is no rule %s", value))
			}
		}
	}
	return errors.Join(errs...)
}

// CheckProhibition is Check for a claim that must not hold. Everything that it names must exist, and it may forbid only a
// range, since a wrong figure of 15.1 can return as 15.2.
func (v Vocabulary) CheckProhibition(c Claim) error {
	if err := v.Check(c); err != nil {
		return err
	}

	var errs []error
	for _, key := range slices.Sorted(maps.Keys(c)) {
		for _, value := range c[key] {
			if !v.canForbid(key, value) {
				errs = append(errs, fmt.Errorf("%s: %q is unknown, or a single figure", key, value))
			}
		}
	}
	return errors.Join(errs...)
}

func (v Vocabulary) canForbid(key, value string) bool {
	switch {
	case slices.Contains(numericKeys, key):
		low, high, _ := parseRange(value)
		return low < high
	case key == "text" || key == "until":
		return strings.Contains(readMessages(), value)
	case key == "setting" || key == "names":
		value, _, _ = strings.Cut(value, "=")
	}
	return slices.Contains(v[key], value)
}

// readMessages returns every English message that the report of a run can print, one on each line. The catalogue of
// translations lists them by package.
var readMessages = sync.OnceValue(func() string {
	var all strings.Builder
	for _, pattern := range []string{"report.po", "runner*", "models*", "internal-advice*", "internal-checker*", "internal-explain-*"} {
		names, _ := fs.Glob(zh.Files(), pattern) // the patterns are valid
		for _, name := range names {
			data, _ := zh.Files().ReadFile(name) // Glob has found it
			for line := range strings.Lines(string(data)) {
				if strings.HasPrefix(line, "msgid") {
					all.WriteString(line)
				}
			}
		}
	}
	return all.String()
})
