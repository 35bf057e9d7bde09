package deployment

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// Placement says how the servers of a machine are spread over availability zones.
type Placement struct {
	Spread    bool     // the files say something about zones
	Zones     []string // their names; nil if the files do not list them
	RackAware bool     // the brokers get their zone as broker.rack
	Managed   bool     // a service runs the coordinators and keeps their quorum through the loss of a zone
	Node      string   // the node to which the pods are pinned
	At        source.Place
}

// AssumedZones is the number of zones of a cluster that is spread over zones which no file lists.
const AssumedZones = 3

// ZoneNames returns names for n zones that the files do not name.
func ZoneNames(n int) []string {
	var out []string
	for i := range min(n, 26) {
		out = append(out, "zone-"+string(rune('a'+i)))
	}
	return out
}

// IsZoneLabel says that a label of Kubernetes nodes holds their zone.
func IsZoneLabel(label string) bool { return strings.Contains(strings.ToLower(label), "zone") }

const nodeLabel = "kubernetes.io/hostname"

// PlacementOf reads the scheduling constraints of a pod: topology spread, anti-affinity, and the choice of nodes.
func PlacementOf(pod *source.Tree) Placement {
	p := Placement{Node: cmp.Or(pod.Str("nodeName"), pod.Str("nodeSelector", nodeLabel))}
	section := func(name string) *source.Tree { // charts accept a template in place of the YAML
		if t := pod.Get(name); t.Str() != "" {
			return cmp.Or((&source.Notes{}).ReadYAML(source.TemplateExpression.ReplaceAllLiteralString(source.TemplateLine.ReplaceAllString(t.Text, ""),
				"$"+source.TemplateVariable), t.From)...)
		}
		return pod.Get(name)
	}
	spreads := func(t *source.Tree) {
		if IsZoneLabel(t.Str("topologyKey")) {
			p.Spread, p.At = true, t.Get("topologyKey").At
		}
	}
	chooses := func(t *source.Tree, required bool) {
		switch values := t.Get("values").Texts(); {
		case IsZoneLabel(t.Str("key")):
			p.Spread, p.At, p.Zones = true, t.At, append(p.Zones, values...)
		case t.Str("key") == nodeLabel && len(values) == 1 && required:
			p.Node = values[0]
		}
	}
	affinity := cmp.Or(section("affinity"), section("affinityOverride"))
	section("topologySpreadConstraints").Walk(spreads)
	affinity.Get("podAntiAffinity").Walk(spreads)
	for _, k := range affinity.Pairs("nodeAffinity") {
		k.Value.Walk(func(t *source.Tree) {
			if t.Str("operator") == "In" {
				chooses(t, strings.HasPrefix(k.Name, "required") && len(k.Value.Items("nodeSelectorTerms")) == 1)
			}
		})
	}
	if preset := pod.Get("nodeAffinityPreset"); len(affinity.Pairs()) == 0 { // Bitnami's charts
		spreads(pod)
		if preset.Str("type") != "" {
			chooses(preset, preset.Str("type") == "hard")
		}
	}
	for _, k := range pod.Pairs("nodeSelector") {
		if IsZoneLabel(k.Name) {
			p.Spread, p.At, p.Zones = true, k.At, []string{k.Value.Str()}
		}
	}
	p.Zones = source.Distinct(p.Zones)
	if slices.ContainsFunc(p.Zones, source.Unset) {
		p.Zones = nil
	}
	return p
}

// Place says where the servers of a machine run.
func (m *Machine) Place(p Placement) { m.Placement, m.Host = p, p.Node }

// WithRacks adds a setting, if there is one, that gives brokers the value of a node label as their rack. Racks count as
// zones, unless each node is one or all are in one region.
func (p Placement) WithRacks(setting *source.Tree, label string) Placement {
	if setting != nil && label != "" && !strings.HasSuffix(label, "hostname") && !strings.HasSuffix(label, "region") {
		p.Spread, p.RackAware, p.At = true, true, setting.At
	}
	return p
}
