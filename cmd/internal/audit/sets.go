package audit

import (
	"errors"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// clientSet matches a --set of an audit. As in run, it begins with a system, which can also be a broker or *.
var clientSet = lazyregexp.New(`^(.+?)\.((?:producer|consumer)\.[^=]+=.*\S.*)$`)

// ApplySets gives the settings of --set to the clients of the clusters. Each has to apply to at least one cluster.
func ApplySets(clusters []*importer.Cluster, sets []string) (all error) {
	for _, set := range sets {
		if why := applySet(clusters, set); !why.IsZero() {
			all = errors.Join(all, exit.Errorf(exit.Usage, "--set %s: %s", set, why))
		}
	}
	return all
}

// applySet replaces the clusters that can have a setting. If there is none, it returns why.
func applySet(clusters []*importer.Cluster, set string) i18n.Text {
	m := clientSet.FindStringSubmatch(set)
	if m == nil {
		return i18n.T("expected BROKER.producer.NAME=VALUE or BROKER.consumer.NAME=VALUE; the settings of servers come from their files")
	}

	change, applied := spelling.Parse(m[2]), false
	why := i18n.Textf("no cluster is named %s or runs that broker", m[1])
	for i, c := range clusters {
		if !slices.Contains([]string{"*", c.Model, c.Name}, m[1]) {
			continue
		}

		c = c.With(change.Section, change.Name, change.Value)
		c.Settings[change.Section][len(c.Settings[change.Section])-1].From = importer.FromFlag
		if problem := checkSetting(c, change); problem.IsZero() {
			clusters[i], applied = c, true
		} else {
			why = problem
		}
	}
	if applied {
		return i18n.Text{}
	}
	return why
}

// checkSetting returns what is wrong with one setting of a cluster. The audit reports the problems of the others.
func checkSetting(c *importer.Cluster, change spelling.Change) i18n.Text {
	inv := importer.Inventory{Clusters: []*importer.Cluster{c}}
	_, problems := inv.Scenario([]importer.File{{}}, "en").Load("--set")
	for _, p := range problems {
		if strings.HasSuffix(p.Path, change.Section.String()+"."+change.Name) {
			p.Path = ""
			return p.Description()
		}
	}
	return i18n.Text{}
}
