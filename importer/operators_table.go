package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads the resources of the operators that defaults.yaml describes. They have the same keys at other paths.

// resourcePart says where the spec of a resource has a group of servers.
type resourcePart struct {
	Model string
	Path  string // keys below spec, of which * stands for each key or element
	Named string // a pattern for the name or the definition of the group
	With  string // a key that the group must have
	Roles string // process.roles, if the cluster has controllers
}

// groups returns the groups of a part in a spec. Each is a list of the group itself and of the mappings around it.
func (p resourcePart) groups(spec *tree) [][]*tree {
	found := [][]*tree{{spec}}
	for _, step := range strings.Fields(strings.ReplaceAll(p.Path, ".", " ")) {
		var next [][]*tree
		for _, around := range found {
			inner := []*tree{around[0].peek(step)}
			if step == "*" {
				inner = slices.Clone(around[0].items())
				for _, k := range around[0].pairs() {
					inner = append(inner, k.value)
				}
			}
			for _, t := range only(inner, func(t *tree) bool { return t != nil }) {
				next = append(next, append([]*tree{t}, around...))
			}
		}
		found = next
	}
	return slices.DeleteFunc(found, func(g []*tree) bool {
		name := cmp.Or(g[0].str("componentDef"), g[0].str("componentDefRef"), g[0].str("name"))
		return g[0] == nil || p.With != "" && !g[0].has(p.With) || !lazyregexp.New(p.Named).MatchString(name)
	})
}

// tabulatedOperator reads a resource that a preset describes. It reports false if the resource has no servers.
func (r *reader) tabulatedOperator(t *tree, p *preset) bool {
	kraft := slices.ContainsFunc(p.Parts, func(part resourcePart) bool {
		return strings.Contains(part.Roles, "controller") && len(part.groups(t.get("spec"))) > 0
	})
	model := ""
	for _, part := range p.Parts {
		for _, group := range part.groups(t.get("spec")) {
			m := r.tabulatedServers(t, part.Model, group)
			if model = part.Model; kraft {
				m.items = append(m.items, item{name: "process.roles", value: part.Roles, at: m.at})
			} else if model == "kafka" {
				m.items = append(m.items, item{name: "zookeeper.connect", value: "${servers}", at: m.at})
			}
			r.addServers(m)
		}
	}
	if model != "" {
		r.assume(model, t.at, t.str("kind"), "the settings that %s adds are not known, so the broker's defaults are assumed", p.Name)
		r.accountForKeys(model, t.get("spec"), tabulatedKeys)
	}
	return model != ""
}

var tabulatedKeys = anyOf(`deletionPolicy clusterDef\w* componentSpecs podTemplate halted storage \w+Policy`)

// tabulatedServers returns the servers of a group. A key of the group counts before one of the mappings around it.
func (r *reader) tabulatedServers(t *tree, model string, group []*tree) *machine {
	get := func(paths ...string) (found *tree) {
		for _, level := range group {
			for _, path := range paths {
				found = cmp.Or(found, level.get(strings.Split(path, ".")...))
			}
		}
		return found
	}
	m := r.machineOf(t, group[0], model, "broker")
	m.at, m.cluster, m.style = group[0].at, r.clusterName(t), map[string]style{"kafka": propertiesStyle, "rabbitmq": confStyle}[model]
	m.version = plainVersion(model, get("version", "serviceVersion", "image.productVersion"))
	m.place(placementOf(cmp.Or(get("podTemplate.spec", "schedulingPolicy", "config"), group[0])))
	size := cmp.Or(get("storage.resources.requests.storage", "config.resources.storage.logDirs.capacity"),
		cmp.Or(get("volumeClaimTemplates").items()...).get("spec", "resources", "requests", "storage"))
	if m.space, _ = bytesOf(size.str()); get("storageType").str() == "Ephemeral" {
		m.disk = diskLost
	} else if size != nil {
		m.disk = diskKept
	}
	for _, level := range slices.Backward(group) {
		for _, file := range level.pairs("configOverrides") {
			if kafkaFilePath.MatchString("kafka/" + file.name) {
				m.items = append(m.items, file.value.settings()...)
			}
		}
	}
	if name := get("configSecret.name", "configuration.secretName"); name != nil {
		files := r.secretFiles(t, name.text)
		if files == nil {
			r.notFound(model, name.at, "configSecret", "Secret "+name.text)
		}
		for _, file := range files.pairs() {
			if model == "rabbitmq" {
				m.items = append(m.items, r.readConf(file.value.text, file.value.from)...)
			} else if kafkaFilePath.MatchString("kafka/" + file.name) {
				m.items = append(m.items, r.readProperties(file.value.text, file.value.from)...)
			}
		}
	}
	return m
}
