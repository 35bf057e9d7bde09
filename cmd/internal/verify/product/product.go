// Package product knows how each real broker is configured and started, and which parts of a scenario it can run.
// It starts nothing itself: a Cluster is plain data.
package product

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Product is one broker. Its lists hold only what has been run against the real one.
type Product struct {
	Model models.Model
	// Modes lists, for each line of releases, the supported values of the topology key ModeKey.
	Modes   map[string][]string
	ModeKey string
	// Operations are those beyond starting and stopping processes, and Selectors the roles beyond primary and replica.
	Operations, Selectors []string
	// Respawn is the pause after which the simulation restarts a server that has ended by itself; 0: never.
	Respawn sim.Time

	// A setting is passed on if it is in passed and not in except. One that takes free text must be in texts too.
	passed, except models.Names
	texts          []string
	// idle returns the simulated settings that are not passed on and cannot matter under a load.
	idle  func(*Load) models.Names
	build func(*Cluster)
}

// Of returns the product of a model.
func Of(model string) *Product {
	return map[string]*Product{"kafka": &kafkaProduct, "rocketmq": &rocketProduct, "rabbitmq": &rabbitProduct}[model]
}

// Lines returns the supported lines of releases.
func (p *Product) Lines() []string {
	return slices.SortedFunc(maps.Keys(p.Modes), models.CompareVersions)
}

// Nearest returns the oldest supported line that is not older than a version, or else the newest.
func (p *Product) Nearest(version string) string {
	lines := p.Lines()
	for _, line := range lines {
		if models.CompareVersions(line, install.Line(version)) >= 0 {
			return line
		}
	}
	return lines[len(lines)-1]
}

// Mode returns how a system replicates or coordinates, or "" if the product has only one way.
func (p *Product) Mode(set *models.Resolved) string {
	if p.ModeKey == "" {
		return ""
	}
	return set.Str(models.Topology, p.ModeKey)
}

// Treatment is what becomes of a setting on a real cluster.
type Treatment int

// The treatments.
const (
	Refused  Treatment = iota
	Passed             // to the broker or the client
	Withheld           // it has its default value, or no effect in the simulation, like every path, address and credential
	Idle               // it is simulated and cannot matter in this run; the prediction must be made without it
)

// inert matches the values that mean nothing to a properties file or to rabbitmq.conf, and that cannot be a path.
var inert = regexp.MustCompile(`^[\w.,+ -]*$`)

// Treatments returns a function that decides what becomes of each setting under a load.
func (p *Product) Treatments(l *Load) func(models.Section, models.Entry) Treatment {
	idle := p.idle(l)
	return func(section models.Section, e models.Entry) Treatment {
		set := l.Table.Find(section, e.Name)
		switch {
		case set == nil || set.Ignored(l.Set.Version()):
			return Withheld
		case p.passes(set, e.Value):
			return Passed
		case !set.Effect || isDefault(l.Set, set, e.Value):
			return Withheld
		case idle.Has(section, set.Name):
			return Idle
		}
		return Refused
	}
}

func (p *Product) passes(set *models.Setting, value string) bool {
	return p.passed.Has(set.Section, set.Name) && !p.excepts(set, value) &&
		(set.Kind != models.KindString || (slices.Contains(p.texts, set.Name) && inert.MatchString(value)))
}

func isDefault(in *models.Resolved, set *models.Setting, value string) bool {
	canonical, _, err := set.Parse(value)
	usual, exists := in.Default(set)
	return err == nil && exists && canonical == usual
}

// excepts reports whether a setting, or this value of it, is in except.
func (p *Product) excepts(set *models.Setting, value string) bool {
	canonical, _, _ := set.Parse(value)
	return p.except.Has(set.Section, set.Name) || p.except.Has(set.Section, set.Name+"="+canonical)
}

// settings are values by name.
type settings = map[string]string

// written returns the settings of a section that the scenario sets and that are passed on. This is the only way from a
// scenario into a configuration file: the names are those of the model's table, and the values are in canonical form.
func (p *Product) written(set *models.Resolved, section models.Section) settings {
	out := settings{}
	set.Visit(func(s *models.Setting, value string, written bool) {
		if written && s.Section == section && p.passes(s, value) {
			out[s.Name] = value
		}
	})
	return out
}

// take removes some settings and returns them.
func take(from settings, names ...string) settings {
	out := settings{}
	for _, name := range names {
		if value, ok := from[name]; ok {
			out[name] = value
			delete(from, name)
		}
	}
	return out
}

// configFile prints settings, of which later ones replace earlier ones.
func configFile(layers ...settings) string {
	all := settings{}
	for _, layer := range layers {
		maps.Copy(all, layer)
	}
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(all)) {
		b.WriteString(name + " = " + all[name] + "\n")
	}
	return b.String()
}

func source(name string) string {
	text, err := agent.Sources.ReadFile("src/" + name)
	if err != nil {
		panic(err) // it is embedded
	}
	return string(text)
}
