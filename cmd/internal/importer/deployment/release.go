package deployment

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var setStep = lazyregexp.New(`\[\d+\]|(?:\\+\.|[^.\[])+`)

// Set changes a value as helm --set does. A name can have indexes and escaped dots.
func (rel *Release) Set(name string, value *source.Tree) {
	steps := setStep.FindAllString(name, source.MaxNesting)
	if value == nil || len(steps) == 0 {
		return
	}
	value = value.Clone()
	if value.Kind == source.Scalar { // Helm infers the type
		if _, err := strconv.Atoi(value.Text); err == nil {
			value.Tag = "!!int"
		} else if value.Text == "true" || value.Text == "false" {
			value.Tag = "!!bool"
		}
	}
	rel.Values = cmp.Or(rel.Values, source.Object(rel.At)).Clone()
	t := rel.Values
	for _, step := range steps {
		if i, err := strconv.Atoi(strings.Trim(step, "[]")); err == nil && step[0] == '[' && i < source.MaxLoop {
			for t.Kind = source.List; len(t.List) <= i; {
				t.List = append(t.List, &source.Tree{Kind: source.Null, At: value.At})
			}
			t = t.List[i]
			continue
		}
		step, t.Kind = strings.ReplaceAll(step, `\`, ""), source.Mapping
		if t.Find(step) < 0 {
			t.Set(source.Key{Name: step, At: value.At, Value: &source.Tree{Kind: source.Null, At: value.At}})
		}
		t = t.Peek(step)
	}
	*t = *value
}

// Release is a chart with its values.
type Release struct {
	Name, Namespace string // under which it is installed; "" if no file says so

	Chart   string       // repository and name; "" if no file names the chart
	Version string       // of the chart
	Pin     source.Place // of version, if that is not at
	Hint    string       // the key or file name under which the values stand
	At      source.Place
	Values  *source.Tree
	Folder  source.Place // of Chart.yaml, if the chart is among the user's files

	Before7   bool // it is one of Bitnami's chart for RabbitMQ before version 7
	Copied    bool // that folder holds a copy of a known chart
	Installed bool // its parent chart installs it, whatever the key enabled says

	SiblingZooKeeper *source.Tree // the values of a ZooKeeper chart in the same parent chart

	LacksValues bool // its command names a values file that was not found
}

// MaxReleases ends the reading of releases that install each other.
const MaxReleases = 500
