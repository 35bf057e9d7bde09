package audit

import (
	_ "embed"
	"html/template"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/htmlframe"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

//go:embed page.tmpl
var pageTemplate string

// page is one file without scripts or anything to load.
var page = htmlframe.New(pageTemplate, template.FuncMap{"cell": splitCell})

// clusterPage is the part of the page for one cluster.
type clusterPage struct {
	*view
	Zones         []zoneBox
	Caption       string
	FindingsTitle string
}

// zoneBox is a zone in the picture of a cluster. A cluster without zones has one without a name.
type zoneBox struct {
	Name string
	// Tiers are the rows of the box: coordinators, and below them the servers that store messages.
	Tiers [2][]machineBox
}

// machineBox is a machine with its servers, and the findings in which it fails.
type machineBox struct {
	name     string
	Hosts    []hostBox
	Findings []findingView
}

type hostBox struct{ Name, Alias, Role string }

func (r *Report) html(w io.Writer, t translator) error {
	var clusters []clusterPage
	for _, c := range r.Clusters {
		p := clusterPage{view: viewOf(c, t), FindingsTitle: t.say(findingsTitle)}
		p.Zones = drawZones(c, p.view, t)
		if len(c.Findings) > 0 {
			p.Caption = t.say("Each box is a machine. Its numbers are the findings in which it fails; machines with the same role and settings fail alike.")
		}
		clusters = append(clusters, p)
	}
	return page().Execute(w, map[string]any{"Lang": string(t), "Version": r.Version, "Errors": r.errorSections(t), "Clusters": clusters})
}

// drawZones arranges the hosts by zone and machine.
func drawZones(c *auditrecord.Cluster, v *view, t translator) (zones []zoneBox) {
	for _, h := range c.Hosts {
		z := slices.IndexFunc(zones, func(z zoneBox) bool { return z.Name == t.in(h.Zone) })
		if z < 0 {
			z, zones = len(zones), append(zones, zoneBox{Name: t.in(h.Zone)})
		}
		tier := &zones[z].Tiers[0]
		if slices.ContainsFunc(c.Hosts, func(o auditrecord.Host) bool { return o.Machine == h.Machine && !o.Coordinator }) {
			tier = &zones[z].Tiers[1]
		}
		m := slices.IndexFunc(*tier, func(m machineBox) bool { return m.name == h.Machine })
		if m < 0 {
			m, *tier = len(*tier), append(*tier, machineBox{name: h.Machine})
		}
		box := &(*tier)[m]
		box.Hosts = append(box.Hosts, hostBox{h.Name, h.Alias, t.in(h.Role)})
		for i := range c.Findings {
			fails := sliceutil.Overlap(c.Findings[i].Failures, h.Failures)
			if fails && !slices.ContainsFunc(box.Findings, func(f findingView) bool { return f.Number == i+1 }) {
				box.Findings = append(box.Findings, v.Findings[i])
			}
		}
	}
	return zones
}

// splitCell returns the figure of a cell now and, if it differs, with the fixes.
func splitCell(text string) []string { return strings.SplitN(text, " -> ", 2) }
