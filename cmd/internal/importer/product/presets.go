package product

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Preset is what an image, a chart or an operator adds to a configuration: one entry of defaults.yaml.
type Preset struct {
	Name   string
	Kind   string // image, abandoned (image), chart, umbrella, operator, resource, service, assumption, or sample for a file that a distribution ships
	Model  string // kafka, zookeeper, rabbitmq or rocketmq
	Match  string // a pattern for the name of the image, chart or file
	Source string // where the entry can be checked

	Settings     string // the defaults, as properties
	Unconfigured string // the settings of an image that gets neither variables nor a file; those that are assumed for a service
	Version      string // the broker's version if no file names one
	Newest       string // the version that the tag latest is assumed to have, if the settings allow it
	Releases     string // FIRST=BROKER pairs in ascending order: the broker's version by that of the image or chart

	VerifiesSince string `yaml:"verifiesSince"` // the version from which a chart rejects other images than its own

	Limits      string // the default resourcesPreset of a chart
	LimitsSince string `yaml:"limitsSince"` // the version of the chart that introduced that default

	Tags map[string]string // the broker's version in the tags without a number that are no longer updated

	Prefix         string            // of the variables that an image turns into settings
	Unprefixed     string            // variables that the image also accepts with the prefix KAFKA_
	Variables      map[string]string // other variables, each with its setting
	Fixed          map[string]string // variables that the image ignores, each with the value that holds in its place
	DefaultID      string            `yaml:"defaultID"` // of a ZooKeeper server that has neither a variable nor a file for it
	Topics         string            // the variable that lists topics to create
	Files          []string          // mounted files that the image reads, and to which it adds the variables
	Reads          string            // of a chart: those of the usual keys for settings that its templates use; "" if that is not known
	ExclusiveSince string            `yaml:"exclusiveSince"` // the version since which Files are exclusive too
	ExclusiveFiles []string          `yaml:"exclusiveFiles"` // mounted files that make the image ignore the variables
	ClusterID      string            `yaml:"clusterID"`      // the variable with the id of a KRaft cluster
	OwnFolder      string            `yaml:"ownFolder"`      // hostname or id, if the image names a folder in Data after it
	NoCommand      bool              `yaml:"noCommand"`      // the image starts no server unless it gets a command
	Start          string            // a part of the path of the image's start script
	Log            string            // the directory of ZooKeeper's transaction log, if that is not in Data
	Data           []string          // the data directory, then those that it can be in other releases
	Volume         string            // the data directory, if the image declares it as a volume

	Writable   []string // if the image does not run as root, the directories in which its user can write to a new volume
	UserSince  string   `yaml:"userSince"`  // the broker's version from which Writable holds
	ServerList string   `yaml:"serverList"` // a pattern for the list of ZooKeeper servers

	Port string // on which the server listens unless a setting names another

	// Programs are patterns for all paths that reach the broker's programs in an image (see programFile), with VERSION for its version.
	Programs string

	Exits []exit // the variables with or without which the image's start script exits

	Marks   string // keys that identify the values of a chart; files that identify a Dockerfile of an image
	Foreign string // keys of other charts that have some of the same marks
	Values  string // the chart's own values

	Parts []ResourcePart // the groups of servers in a resource of an operator

	Pattern *lazyregexp.Regexp
}

// exit is a check in the start script of an image.
type exit struct {
	With         string // a pattern for NAME=VALUE of a variable that is set; "" for any container
	And          string // a variable that is set too, and is the one at fault
	Without      string // variables of which none is set
	Since, Until string // versions of the broker
}

//go:embed defaults.yaml
var defaultsYAML []byte

// Presets returns the entries of defaults.yaml. A test checks that the file decodes.
var Presets = sync.OnceValue(func() []*Preset {
	var out []*Preset
	if err := yaml.Unmarshal(defaultsYAML, &out); err != nil {
		panic(err)
	}
	for _, p := range out {
		if p.Match != "" {
			p.Pattern = lazyregexp.New(p.Match)
		}
	}
	return out
})

// PresetFor returns the first preset of a kind that matches name, or nil.
func PresetFor(kind, name string) *Preset {
	for _, p := range Presets() {
		if p.Kind == kind && p.Pattern != nil && p.Pattern.MatchString(name) {
			return p
		}
	}
	return nil
}

// PresetNamed returns the preset with that kind and name, or nil.
func PresetNamed(kind, name string) *Preset {
	for _, p := range Presets() {
		if p.Kind == kind && p.Name == name {
			return p
		}
	}
	return nil
}

// Origin says where the preset's values come from.
func (p *Preset) Origin() (source.Origin, result.Text) {
	switch p.Kind {
	case "image":
		return source.FromImage, i18n.Textf("the default of the image %s", p.Name)
	case "sample":
		return source.FromImage, i18n.T("from the sample file in the image")
	case "chart":
		return source.FromChart, i18n.Textf("the default of %s", strings.Fields(p.Name)[0])
	}
	return source.FromOperator, i18n.Textf("the default of %s", strings.TrimSuffix(p.Name, " in two zones"))
}

// Items returns properties as defaults of the preset. at is where the files choose the image, chart or operator.
func (p *Preset) Items(properties string, at source.Place) source.Items {
	out := (&source.Notes{}).ReadProperties(properties, at)
	for i := range out {
		out[i].At = at
		out[i].From, out[i].Why = p.Origin()
	}
	return out
}

// Release returns the broker's version in a version of the image or chart, or "".
func (p *Preset) Release(number string) string {
	found := ""
	for _, pair := range strings.Fields(p.Releases) {
		if first, broker, _ := strings.Cut(pair, "="); number != "" && models.CompareVersions(number, first) >= 0 {
			found = broker
		}
	}
	return found
}

// WithDefaults returns the chart's values merged with the user's. Those of the chart have no place.
func (p *Preset) WithDefaults(user *source.Tree) *source.Tree {
	docs := (&source.Notes{}).ReadYAML(p.Values, source.Place{})
	if len(docs) == 0 {
		return user
	}
	docs[0].Walk(func(t *source.Tree) {
		t.At, t.From = source.Place{}, source.Place{}
		for i := range t.Keys {
			t.Keys[i].At = source.Place{}
		}
	})
	return docs[0].Overlay(user)
}

// ResourcePart says where the spec of a resource has a group of servers.
type ResourcePart struct {
	Model string
	Path  string // keys below spec, of which * stands for each key or element
	Named string // a pattern for the name or the definition of the group
	With  string // a key that the group must have
	Roles string // process.roles, if the cluster has controllers
}

// Groups returns the groups of a part in a spec. Each is a list of the group itself and of the mappings around it.
func (p ResourcePart) Groups(spec *source.Tree) [][]*source.Tree {
	found := [][]*source.Tree{{spec}}
	for _, step := range strings.Fields(strings.ReplaceAll(p.Path, ".", " ")) {
		var next [][]*source.Tree
		for _, around := range found {
			inner := []*source.Tree{around[0].Peek(step)}
			if step == "*" {
				inner = slices.Clone(around[0].Items())
				for _, k := range around[0].Pairs() {
					inner = append(inner, k.Value)
				}
			}
			for _, t := range sliceutil.Filter(inner, func(t *source.Tree) bool { return t != nil }) {
				next = append(next, append([]*source.Tree{t}, around...))
			}
		}
		found = next
	}
	return slices.DeleteFunc(found, func(g []*source.Tree) bool {
		name := cmp.Or(g[0].Str("componentDef"), g[0].Str("componentDefRef"), g[0].Str("name"))
		return g[0] == nil || (p.With != "" && !g[0].Has(p.With)) || !lazyregexp.New(p.Named).MatchString(name)
	})
}
