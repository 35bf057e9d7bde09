package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/models"
)

// leaveOut reports whether a setting that the scenario will not have can change the outcome on the real cluster, and
// if so notes it. Only its name is kept, because the value may be a secret.
func (c *Cluster) leaveOut(section models.Section, it source.Item) bool {
	t := product.Tables()[c.Model]
	// What Instead lists becomes the topology, RabbitMQ's definitions are read as files, and what a chart or an image
	// sets is not the user's choice.
	read := t.Instead[it.Name] != "" || strings.Contains(it.Name, "definitions")
	if read || it.From != "" || !it.Why.IsZero() || !t.Unsimulated(section, it.Name, it.Value) {
		return false
	}
	name := cmp.Or(t.AccessFamily(it.Name), it.Name)
	// An unknown name that does not look like a setting may be a stray line of a secret.
	named := name != it.Name || (len(name) <= 120 && (source.SettingLike.MatchString(name) || (t.Knows(section, name) && deployment.DottedName.MatchString(name))))
	if i, found := slices.BinarySearch(c.notSimulated, name); named && !found {
		c.notSimulated = slices.Insert(c.notSimulated, i, name)
	}
	return true
}

// writeNotSimulated writes the names that leaveOut has noted, so that every report on the scenario repeats them.
func (c *Cluster) writeNotSimulated(p *Page) {
	if len(c.notSimulated) > 0 {
		p.Add(2, "notSimulated: ["+strings.Join(c.notSimulated, ", ")+"]", "", Place{})
	}
}
