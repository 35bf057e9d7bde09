package importer

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// origin is the deployment from which a cluster was read. It is zero for the cluster of a scenario.
type origin struct {
	checks   *startup.Runner
	ignore   []string // see Options.Ignore
	cluster  string   // its name in the deployment
	machines []*deployment.Machine
	asRead   *Cluster

	// What Trace needs: the arguments of Read, the cluster's index in the result, the files by their names, and the places of its parts.
	files   []File
	options Options
	index   int
	texts   map[string]string
	places  []Place
	// receivers are its servers and resources, with what each gets.
	receivers []*receiver
	// allPlaces are those of the servers and topics of all clusters in the same files.
	allPlaces []Place
	failures  int // see countFailures

	// What AlignAssumptions needs besides.
	policies         string // see describePolicies
	defaultType      Value  // of RabbitMQ's queues
	sharesOwnFactors bool   // see AssumesOwnFactors
	keepsUnnamed     bool   // see KeepsUnnamed
}

// Recheck runs the start-up checks on the deployment as it would be with the cluster's present version, mode, broker settings
// and number of brokers, and returns their faults. The number is changed only where a workload, a chart, an operator or a
// service creates the servers: other servers need files of their own, which do not exist yet.
func (c *Cluster) Recheck() []Fact {
	was := c.origin.asRead
	if was == nil {
		return nil
	}
	change := startup.Change{Servers: c.origin.machines, Settings: c.changedSettings(was)}
	if c.Version.Value != was.Version.Value {
		change.Version = c.Version.Value
	}
	if mode := c.Topological("mode"); mode != was.Topological("mode") {
		change.Mode = mode
	}
	for _, key := range []string{"brokers", "nodes"} {
		now, _ := strconv.Atoi(c.Topological(key))
		before, _ := strconv.Atoi(was.Topological(key))
		change.MoreBrokers += now - before
	}
	faults := slices.DeleteFunc(c.origin.checks.Rerun(change, c.Model, c.origin.cluster), func(f Fact) bool { return slices.Contains(c.origin.ignore, f.Check) })
	result.MakePlain(&faults)
	return faults
}

// ModeSettings returns what the brokers of RocketMQ must set to run in a mode: the setting that selects it, and those
// that it needs and some broker lacks, with placeholders as their values. It returns nil for any other word.
func (c *Cluster) ModeSettings(mode string) []Value {
	key := deployment.RocketModeKeys[mode]
	if key == "" {
		return nil
	}
	values := []Value{{Name: key, Value: "true"}}
	for _, it := range deployment.RocketModeLacks(mode, nil) {
		lacks := func(m *deployment.Machine) bool { return m.Role == "broker" && m.Items.Get(it.Name) == "" }
		if c.origin.asRead == nil || slices.ContainsFunc(c.origin.machines, lacks) {
			values = append(values, Value{Name: it.Name, Value: it.Value})
		}
	}
	return values
}

// changedSettings returns the settings of all brokers that an earlier state of the cluster lacks.
func (c *Cluster) changedSettings(was *Cluster) (items source.Items) {
	for _, v := range c.Settings[models.Broker] {
		if v.Value != valueOf(was.Settings[models.Broker], v.Name) {
			items = append(items, source.Item{Name: v.Name, Value: v.Value, At: c.At})
		}
	}
	return items
}
