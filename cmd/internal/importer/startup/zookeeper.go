package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file checks that ZooKeeper's servers agree on their list.

var quorumPorts = lazyregexp.New(`:\d+:\d+`)

// checkServerList compares the list of a ZooKeeper server with its own id and with the list of the first server.
func (k kafkaCheck) checkServerList(m *deployment.Machine) {
	numbered := func(m *deployment.Machine) []deployment.Link {
		if links := m.Links(); len(links) > 1 && !slices.ContainsFunc(links, func(l deployment.Link) bool {
			return !source.Digits.MatchString(l.ID) || source.Unset(l.Item.Value)
		}) {
			return links
		}
		return nil
	}
	members := func(links []deployment.Link) (out []string) {
		for _, l := range links {
			out = append(out, l.ID+quorumPorts.FindString(l.Item.Value))
		}
		return sliceutil.SortedSet(out)
	}
	links, first, id := numbered(m), k.Keepers[0], m.Items.Get("myid")
	if links == nil {
		return
	}
	if others := numbered(first); others != nil && !slices.Equal(members(links), members(others)) {
		k.r.suspect(m, links[0].Item, "%s and %s list different ids or ports for the ensemble; they are simulated as if they agreed", m.Label(), first.Label())
	}
	for i, l := range links {
		if slices.ContainsFunc(links[:i], func(o deployment.Link) bool {
			return (o.ID == l.ID && o.Item.Value != l.Item.Value) || (o.ID != l.ID && o.Item.Value == l.Item.Value)
		}) {
			k.r.suspect(m, l.Item, "the server list has an id or an address twice; the ensemble is simulated with distinct ones")
		}
	}
	k.checkQuorumSettings(m, links)
	if !source.Digits.MatchString(id) {
		return
	}
	own := slices.IndexFunc(links, func(l deployment.Link) bool { return l.ID == id })
	if own < 0 || m.NamesAnother(links[own], k.Keepers) || cmp.Or(k.r.addressed(links[own].Host, k.Keepers), m) != m {
		k.r.suspect(m, links[max(own, 0)].Item,
			"the list does not name %s under its id %s, so it does not join the others; it is simulated as a member", m.Label(), id)
	}
}

// checkQuorumSettings warns of what a member of an ensemble needs to start (QuorumPeerConfig.checkValidity).
func (k kafkaCheck) checkQuorumSettings(m *deployment.Machine, links []deployment.Link) {
	for _, l := range links {
		address, _, _ := strings.Cut(strings.TrimSpace(l.Item.Value), ";")
		if ports := strings.Split(address, ":")[1:]; len(ports) == 1 && l.Item.As == "" {
			k.r.suspect(m, l.Item, stops, i18n.T("the entry has no port for leader election"))
		} else if port := m.Items.Get("clientPort"); l.ID == m.Items.Get("myid") && port != "" && slices.Contains(ports[:min(2, len(ports))], port) {
			k.r.suspect(m, l.Item, portOfClients, port)
		}
	}
	for _, name := range []string{"initLimit", "syncLimit"} {
		if links[0].Item.As == "" && m.Items.Has("dataDir") && !m.Items.Has(name) && (m.Complete || m.Loose || k.r.installedWhole(m)) {
			k.r.suspect(m, links[0].Item, stops, i18n.Textf("an ensemble needs %s", name))
		}
	}
}

const portOfClients i18n.Msg = "port %s is also the one for clients, and the server cannot open it twice; it is simulated with distinct ports"

// useOneKeeper reports whether all brokers reach the same ZooKeeper server and no other, so that they need no ensemble.
func (k kafkaCheck) useOneKeeper() bool {
	used := map[*deployment.Machine]bool{}
	for _, m := range k.Brokers {
		for _, l := range deployment.LinksOf(m.Items.Find("zookeeper.connect")) {
			i := slices.IndexFunc(k.Keepers, func(z *deployment.Machine) bool { return z.Name == l.Host && z.Count == 1 })
			if i < 0 || m.Network == nil {
				return false
			}
			if z := k.Keepers[i]; z.FixedPort == "" || z.FixedPort == l.Port || !source.Digits.MatchString(l.Port) {
				used[z] = true
			}
		}
	}
	return len(used) == 1
}

// checkStandalone reports several ZooKeeper servers that form no ensemble.
func (k kafkaCheck) checkStandalone() {
	keepers := deployment.EachServer(k.Keepers)
	if k.KRaft || !deployment.AllStandalone(keepers) {
		return
	}
	why := i18n.Textf(deployment.NoEnsemble, len(keepers))
	if k.useOneKeeper() {
		k.r.Log.Assume("kafka", keepers[0].At, keepers[0].Name, "%s", why)
	} else {
		k.r.suspect(keepers[0], source.Item{Name: keepers[0].Name}, "%s", why)
	}
}
