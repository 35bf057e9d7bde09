package group

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/models"
)

// UsedZooKeepers leaves out the standalone ZooKeeper servers of a Compose project that no broker names, if the brokers name others.
func (r *Grouper) UsedZooKeepers(keepers, brokers []*deployment.Machine) []*deployment.Machine {
	named := map[*deployment.Machine]bool{}
	for _, m := range brokers {
		for _, l := range deployment.LinksOf(m.Items.Find("zookeeper.connect")) {
			target, _ := m.Reached(l, keepers)
			named[target] = true
		}
	}
	if len(named) == 0 || named[nil] {
		return keepers
	}
	return slices.DeleteFunc(keepers, func(m *deployment.Machine) bool {
		unused := m.Standalone && !named[m]
		if unused {
			r.Log.Warn(m.At, m.Name, "this coordinator belongs to no broker in the files; it was left out")
		}
		return unused
	})
}

// dropKRaftSettings removes the settings of KRaft from a server older than Kafka 2.8, which ignores them.
func (r *Grouper) dropKRaftSettings(m *deployment.Machine) {
	ofKRaft := func(it source.Item) bool { return product.KraftSetting.MatchString(it.Name) && it.Value != "" }
	number, first := cmp.Or(r.Options.Version, m.Version.Number), slices.IndexFunc(m.Items, ofKRaft)
	if m.Model != "kafka" || first < 0 || !strings.Contains(number, ".") || models.CompareVersions(number, "2.8") >= 0 {
		return
	}
	switch it := cmp.Or(m.Items.Find("process.roles"), &m.Items[first]); {
	case m.Items.Get("zookeeper.connect") != "":
		r.Log.Warn(it.At, it.Spelling(), "Kafka %s has no KRaft mode, so it ignores the settings for it and uses ZooKeeper", number)
		m.Items = slices.DeleteFunc(m.Items, ofKRaft)
	case r.Options.Version == "" && (m.UnreadImage || m.Version.From == source.Assumed):
		m.Version.Number = "" // the settings show that this is not Kafka's version
	}
}

// Changed adds the settings that were given to running brokers: they count more than those of files, and those of one broker
// more than those of all.
func (r *Grouper) Changed(brokers []*deployment.Machine) []*deployment.Machine {
	if len(r.Out.Dynamic) == 0 {
		return brokers
	}
	if len(brokers) == 0 { // nothing but what kafka-configs.sh prints
		for _, d := range r.Out.Dynamic {
			id := source.Item{Name: "broker.id", Value: d.ID, At: d.At}
			if d.ID != "" && !slices.ContainsFunc(brokers, func(m *deployment.Machine) bool { return m.Items.Get("broker.id") == d.ID }) {
				brokers = append(brokers, &deployment.Machine{Model: "kafka", Role: "broker", Items: source.Items{id}, Counted: true, Loose: true, At: d.At})
			}
		}
	}
	if len(brokers) == 0 { // only the defaults of the cluster, which stand for all brokers as a file of settings does
		brokers = []*deployment.Machine{{Model: "kafka", Role: "broker", Loose: true, At: r.Out.Dynamic[0].At}}
	}
	out := make([]*deployment.Machine, len(brokers))
	for i, m := range brokers {
		one := *m
		one.Items = slices.Clone(m.Items)
		own := deployment.BrokerID(m)
		for _, id := range []string{"", own} {
			for _, d := range r.Out.Dynamic {
				if d.ID == id {
					one.Items = append(one.Items, d.Items...)
				}
			}
			if own == "" {
				break
			}
		}
		out[i] = &one
	}
	return out
}

// ListedKeepers returns the length of the longest server list of ZooKeeper servers; 0 if that is not known.
func ListedKeepers(keepers []*deployment.Machine) (n int) {
	for _, m := range keepers {
		if slices.ContainsFunc(m.Items, func(it source.Item) bool {
			return strings.HasPrefix(it.Name, "server.") && source.Unset(it.Name+it.Value)
		}) {
			return 0
		}
		n = max(n, len(m.Links()))
	}
	return n
}
