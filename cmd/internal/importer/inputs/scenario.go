package inputs

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// This file tells the scenarios of mqsim from other YAML and JSON.

var (
	scenarioKeys = []string{"duration", "workload", "streams", "faults", "operations", "expect", "cases"}
	foreignKeys  = []string{"schema", "spring"} // of a report, and of an application's settings
	brokerName   = lazyregexp.New(`^(kafka|rocketmq|rabbitmq)`)

	// scenarioWord spares most files the parser.
	scenarioWord = lazyregexp.New(`(systems|duration)["']?\s*:`)
	// anyKey finds the keys of a file that cannot be parsed: those at the top of YAML, and all of JSON.
	anyKey = lazyregexp.New(`(?m)^(\w+)\s*:|"(\w+)"\s*:`)
)

// maxParsed is the size of the largest scenario.
const maxParsed = 1 << 20

// IsScenario reports whether a file that the user has named is meant as a scenario, also if it has a misspelled key or a syntax error.
// A key that only resembles systems takes a second sign, because the settings of many applications have a system.
func IsScenario(data []byte) bool {
	signs, isExact := countSigns(data)
	return signs >= 2 || (signs == 1 && isExact)
}

// holdsScenario is stricter, for the files of a directory: other tools have systems, durations and workloads too. A valid scenario has two signs.
func holdsScenario(file importer.File) bool {
	if !slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(file.Name)) {
		return false
	}
	signs, _ := countSigns(file.Data)
	return signs >= 2
}

// countSigns counts the typical keys at the top level, and a broker among the systems. A file without systems has none.
// isExact says that the key systems is spelled correctly.
func countSigns(data []byte) (signs int, isExact bool) {
	text := string(textfile.Decode(data))
	if !scenarioWord.MatchString(text) {
		return 0, false
	}

	top := map[string]yaml.Node{}
	if len(text) > maxParsed || yaml.Unmarshal([]byte(text), &top) != nil {
		top = map[string]yaml.Node{}
		for _, m := range anyKey.FindAllStringSubmatch(text, -1) {
			top[m[1]+m[2]] = yaml.Node{}
		}
	}

	hasSystems := false
	for key, value := range top {
		if slices.Contains(foreignKeys, key) {
			return 0, false
		}

		isSystems := edlib.OSADamerauLevenshteinDistance(strings.ToLower(key), "systems") <= 2 && key != "systemd" // also misspelled
		if slices.Contains(scenarioKeys, key) || (isSystems && namesBroker(&value, 2)) {
			signs++
		}
		hasSystems = hasSystems || isSystems
	}
	if !hasSystems {
		return 0, false
	}
	_, isExact = top["systems"]
	return signs, isExact
}

// namesBroker reports whether a node, or one up to some levels below it, names a broker: as the key of a system, or as its model.
// An alias may do so.
func namesBroker(n *yaml.Node, levels int) bool {
	return n.Kind == yaml.AliasNode || brokerName.MatchString(n.Value) ||
		(levels > 0 && slices.ContainsFunc(n.Content, func(child *yaml.Node) bool { return namesBroker(child, levels-1) }))
}
