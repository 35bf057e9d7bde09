package group

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
)

// RocketGroup are the brokers of one name: a master and its slaves, or peers that elect one.
type RocketGroup struct {
	Name    string
	Members []*deployment.Machine // the master first
	Guessed bool                  // no file says that its members belong together
	Peers   int                   // members that the files name, more than they describe
}

// FixedRoles says that brokerRole and brokerId decide which broker is the master, and no election does.
func FixedRoles(mode string) bool { return mode == "classic" || mode == "acting-master" }

// RocketGroups sorts brokers by their names. A broker whose file is not there is a master of its own.
func (r *Grouper) RocketGroups(brokers []*deployment.Machine, mode string) []*RocketGroup {
	var groups []*RocketGroup
	places := map[string]source.Place{}
	for i, m := range brokers {
		name, id, idAt := r.identity(mode, m)
		again := i > 0 && slices.Contains(brokers[:i], m) // --nodes, or replicas
		twin := name != "" && mode == "classic" && id != "" && !places[name+" "+id].IsZero()
		if twin && m.Deployed() && !r.Out.SharesSubstitute(m) && r.Options.Nodes == 0 && !source.Unset(name+id) {
			r.Work.Check(startup.Registration{Broker: m, Name: name, ID: id, At: idAt, Taken: true})
			continue
		}
		if name == "" || (again && mode == "classic") || twin {
			if !again && twin && places[name+" "+id] != idAt {
				r.Log.Assume("rocketmq", idAt, "brokerId",
					"%s %s also appears in %s; each is simulated as a separate group", source.Short(name), source.Short(id), places[name+" "+id])
			}
			name = fmt.Sprintf("%s-%d", cmp.Or(name, m.Name, "broker"), i)
		}
		places[name+" "+id] = idAt
		groups = addMember(mode, groups, m, name, id)
	}
	groups = r.placeOrphans(mode, groups)
	if len(groups) > 26 {
		r.Log.OverLimit("rocketmq", brokers[0].At, "%d broker groups; at most 26 are simulated", len(groups))
		groups = groups[:26]
	}
	return groups
}

// identity returns the group and the id with which a broker starts, and the place of the id.
func (r *Grouper) identity(mode string, m *deployment.Machine) (string, string, source.Place) {
	name := m.Items.Get("brokerName")
	if mode == "dledger" {
		name = cmp.Or(m.Items.Get("dLegerGroup"), name)
	}
	for _, setting := range []string{"brokerName", "brokerId"} {
		if it := m.Items.Find(setting); it != nil && source.Unset(it.Value) {
			r.Log.Unread("rocketmq", it.At, setting, "the value cannot be determined from the files, so the broker groups may differ")
		}
	}
	if role := m.Items.Find("brokerRole"); role != nil && strings.EqualFold(m.Items.Get("brokerRole"), "SLAVE") {
		m.Items = append(slices.Clone(m.Items).Without("brokerRole"), *role) // a role that it overrides is not the master's
	}
	id, idAt := m.Items.Get("brokerId"), m.Items.Find("brokerId").Where(m.Items.Find("brokerRole").Where(m.At))
	if id == "" && FixedRoles(mode) && (m.Complete || m.Loose) {
		id = "0" // the default
	}
	if role := m.Items.Get("brokerRole"); FixedRoles(mode) && source.Digits.MatchString(id) && !source.Unset(role) &&
		(id == "0") == strings.EqualFold(role, "SLAVE") {
		if id == "0" {
			r.Work.Check(startup.Registration{Broker: m, Name: name, ID: id, At: idAt})
			id = "slave"
		} else {
			r.Log.Warn(idAt, "brokerId", "a broker whose brokerRole is not SLAVE gets id 0, so this one is a master")
			id = "0"
		}
	}
	return name, id, idAt
}

// addMember puts a broker into the group of that name, a master first.
func addMember(mode string, groups []*RocketGroup, m *deployment.Machine, name, id string) []*RocketGroup {
	at := slices.IndexFunc(groups, func(g *RocketGroup) bool { return g.Name == name })
	if at < 0 {
		at, groups = len(groups), append(groups, &RocketGroup{Name: name})
	}
	g := groups[at]
	if id == "0" || (id == "" && !strings.EqualFold(m.Items.Get("brokerRole"), "SLAVE") && FixedRoles(mode)) {
		g.Members = slices.Insert(g.Members, 0, m)
	} else {
		g.Members = append(g.Members, m)
	}
	if peers := m.Items.Get("dLegerPeers"); peers != "" && mode == "dledger" {
		g.Peers = max(g.Peers, len(deployment.HostsOf(peers)))
	}
	return groups
}

// placeOrphans gives the slaves without a master to a group, or leaves them out.
func (r *Grouper) placeOrphans(mode string, groups []*RocketGroup) []*RocketGroup {
	orphan := func(g *RocketGroup) bool {
		return FixedRoles(mode) && strings.EqualFold(g.Members[0].Items.Get("brokerRole"), "SLAVE")
	}
	// An image or a script that was not read may set brokerName.
	nameless := func(g *RocketGroup) bool { return !g.Members[0].Items.Has("brokerName") && !g.Members[0].Complete }
	masters := slices.DeleteFunc(slices.Clone(groups), func(g *RocketGroup) bool { return orphan(g) || !nameless(g) })
	groups = slices.DeleteFunc(groups, func(g *RocketGroup) bool {
		if len(masters) == 0 || !orphan(g) || !nameless(g) {
			return false
		}
		master, m := slices.MinFunc(masters, func(a, b *RocketGroup) int { return len(a.Members) - len(b.Members) }), g.Members[0]
		master.Members, master.Guessed = append(master.Members, m), true
		r.Log.Assume("rocketmq", m.At, m.Name, "no file sets brokerName, so this slave is assumed to replicate %s", master.Members[0].Label())
		return true
	})
	// Among files alone, that of the master may be missing, unless another master lacks a slave.
	if len(r.Out.Missing) == 0 && slices.ContainsFunc(groups, func(g *RocketGroup) bool { return !orphan(g) && (!g.Members[0].Loose || len(g.Members) == 1) }) {
		groups = slices.DeleteFunc(groups, func(g *RocketGroup) bool {
			if m := g.Members[0]; orphan(g) {
				r.Log.Assume("rocketmq", m.Items.Find("brokerName").Where(m.At), m.Name,
					"no master has the brokerName of this slave, so it replicates nothing; it was left out")
			}
			return orphan(g)
		})
	}
	return groups
}

// MastersNameServers returns how many NameServers the masters list in all, with one of their lists. It returns 0 if a list
// is not known, or if an address may be that of a Service for several NameServers.
func (r *Grouper) MastersNameServers(groups []*RocketGroup) (n int, list *source.Item) {
	listed := map[string]bool{}
	for _, g := range groups {
		for _, m := range g.Members {
			if strings.EqualFold(m.Items.Get("brokerRole"), "SLAVE") {
				continue
			}
			list = m.Items.Find("namesrvAddr")
			if list == nil || source.Unset(list.Value) || list.Built || list.From != "" || (m.Network == nil && !m.Loose) ||
				r.Out.LacksFile(m) {
				return 0, nil
			}
			for _, l := range deployment.LinksOf(list) {
				listed[l.Host+":"+l.Port] = true
			}
		}
	}
	return len(listed), list
}

// WrongPort says that the brokers address a NameServer's container on a port on which it does not listen.
func WrongPort(m *deployment.Machine, addresses *source.Item) bool {
	return !m.InKubernetes && slices.ContainsFunc(deployment.LinksOf(addresses), func(l deployment.Link) bool {
		return source.Digits.MatchString(l.Port) && l.Port != cmp.Or(m.Items.Get("listenPort"), "9876") && slices.Contains(m.Hosts, l.Host)
	})
}

// WithoutRepeats returns a list of NameServers with each address once.
func WithoutRepeats(list string) string {
	return strings.Join(source.Distinct(strings.Split(strings.TrimSpace(list), ";")), ";")
}

// splitModes gives the broker groups that replicate in another way than the first a cluster of their own, with the same
// coordinators, because all groups of a scenario's entry have one mode.
func (r *Grouper) splitModes(machines []*deployment.Machine) []*deployment.Machine {
	modes, first := map[string]string{}, map[string]string{} // by broker group, and by cluster
	for _, m := range machines {
		if name, mode := m.Cluster+" "+m.Items.Get("brokerName"), deployment.RocketMode(m.Items); m.Role == "broker" {
			if !m.Items.Has("brokerName") || cmp.Or(modes[name], mode) != mode {
				return machines
			}
			modes[name], first[m.Cluster] = mode, cmp.Or(first[m.Cluster], mode)
		}
	}
	out, names := slices.Clone(machines), map[string]string{}
	for _, m := range machines {
		mode, cluster := deployment.RocketMode(m.Items), m.Cluster
		if m.Role != "broker" || mode == first[cluster] {
			continue
		}
		if names[cluster+" "+mode] == "" {
			names[cluster+" "+mode] = cmp.Or(source.PlainName(m.Items.Get("brokerName")), mode)
			r.Log.Assume("rocketmq", m.At, m.Name,
				"this group runs in %s mode and another in %s mode; they are simulated as separate clusters, so producers do not switch between them", mode, first[cluster])
			for _, coordinator := range machines {
				if one := *coordinator; one.Role != "broker" && one.Cluster == cluster {
					one.Cluster = names[cluster+" "+mode]
					out = append(out, &one)
				}
			}
		}
		m.Cluster = names[cluster+" "+mode]
	}
	return out
}
