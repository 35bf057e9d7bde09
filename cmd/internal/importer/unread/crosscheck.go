package unread

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/scenarios"
)

// This file compares the clusters with the text of their files. It knows no format, so it finds a deciding setting that
// any reader has dropped.

// decidingSetting is a setting that decides whether a failure loses messages or stops the service.
type decidingSetting struct {
	model, name string
	assignment  *lazyregexp.Regexp // in lower case; it captures the value
}

// deciding describes a setting whose words are joined in any way, and that gets a literal value as a property, a key, a
// variable, or an entry with name: and value:.
func deciding(model, name, values string) decidingSetting {
	words := strings.NewReplacer(".", "[._-]?", "_", "[._-]?").Replace(product.Dotted(name))
	return decidingSetting{model, name, lazyregexp.New(words + `["']?(?:[ \t]*[:=,]|,?\s+"?value"? *[:=])[ \t]*["']?(` + values + `)\b`)}
}

var decidingSettings = []decidingSetting{
	deciding("kafka", "default.replication.factor", `\d+`),
	deciding("kafka", "offsets.topic.replication.factor", `\d+`),
	deciding("kafka", "min.insync.replicas", `\d+`),
	deciding("kafka", "unclean.leader.election.enable", `true|false`),
	deciding("rocketmq", "brokerRole", `a?sync_master|slave`),
	deciding("rocketmq", "flushDiskType", `a?sync_flush`),
	deciding("rocketmq", "enableDLegerCommitLog", `true`),
	deciding("rocketmq", "enableControllerMode", `true`),
	deciding("rabbitmq", "cluster_partition_handling", `ignore|autoheal|pause_minority`),
}

// CrossCheck names, for each deciding setting, the first assignment of a value that no reader took or warned of.
// simulated returns the values that the clusters have for a setting.
func (r *Accountant) CrossCheck(products []string, simulated func(name string) []string) {
	files := r.FilesInUse()
	for i := range files {
		files[i].Text = strings.ToLower(files[i].Text)
	}
	for _, s := range decidingSettings {
		if !slices.Contains(products, s.model) {
			continue
		}
		// A value from the files may have overridden the others. Roles, however, differ from broker to broker.
		if s.name != "brokerRole" &&
			slices.ContainsFunc(deployment.Written(r.Out.Machines), func(it source.Item) bool { return it.Name == s.name && it.From == "" }) {
			continue
		}
		taken := append(r.valuesTaken(s), simulated(s.name)...)
		for _, f := range files {
			if at := r.dropped(s, f, taken); !at.IsZero() {
				r.Log.Unread(s.model, at, s.name, "this value is not in the simulated cluster, because nothing that was read applies it; check whether your servers get it")
				break
			}
		}
	}
}

// valuesTaken returns the values of a setting that the readers found, overridden or not.
func (r *Accountant) valuesTaken(s decidingSetting) (out []string) {
	all := deployment.Written(r.Out.Machines)
	for _, t := range r.Out.Topics {
		all = append(all, t.Items...)
	}
	for _, it := range all {
		if it.Name == s.name {
			out = append(out, strings.ToLower(source.Unquoted(strings.TrimSpace(it.Value))))
		}
	}
	return out
}

// commentStart also matches the start of the overridden values that kafka-configs.sh lists after a setting.
var commentStart = lazyregexp.New(`(^|\s)(#|//|%|;|synonyms=\{)`)

// dropped returns the place at which a file assigns a value that was not taken, or zero. A warning about its line,
// or about a block that contains it, accounts for it.
func (r *Accountant) dropped(s decidingSetting, f source.File, taken []string) source.Place {
	for _, span := range s.assignment.FindAllStringSubmatchIndex(f.Text, source.MaxServers) {
		before := f.Text[:span[0]]
		if slices.Contains(taken, f.Text[span[2]:span[3]]) || commentStart.MatchString(before[strings.LastIndexByte(before, '\n')+1:]) {
			continue
		}
		at, lines := f.At.Below(strings.Count(before, "\n"), ""), enclosingLines(f.Text[:span[0]+1])
		hasFault := slices.ContainsFunc(r.Out.Faults, func(f deployment.Fault) bool { return f.At.File == at.File && f.At.Line == at.Line })
		if !hasFault && !slices.ContainsFunc(r.Log.Warnings, func(p scenarios.Problem) bool {
			return slices.Contains(lines, p.Line) && source.SameFile(p.File, at.File)
		}) {
			return at
		}
	}
	return source.Place{}
}

// enclosingLines returns the number of the last line of a text, and those of the lines under which it is indented.
func enclosingLines(text string) (numbers []int) {
	depth := len(text)
	for i, line := range slices.Backward(strings.Split(text, "\n")) {
		if rest := strings.TrimLeft(line, " \t-"); rest != "" && rest[0] != '#' && len(line)-len(rest) < depth {
			numbers, depth = append(numbers, i+1), len(line)-len(rest)
		}
	}
	return numbers
}
