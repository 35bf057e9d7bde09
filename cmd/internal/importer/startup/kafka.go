package startup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file warns where the servers of a Kafka cluster contradict each other, so that they would not form the cluster
// that is simulated.

const noZooKeeperMode i18n.Msg = "Kafka %s does not start with ZooKeeper; an earlier version is simulated"

// kafkaCheck checks a Kafka cluster.
type kafkaCheck struct {
	r *Runner
	Kafka
}

// lacksZooKeeperMode says that a server uses ZooKeeper, and that the files or --version give it Kafka 4.
func (k kafkaCheck) lacksZooKeeperMode(m *deployment.Machine) (byFiles, byFlag bool) {
	if k.KRaft {
		return false, false
	}
	connects := m.Items.Has("zookeeper.connect")
	return (connects || (m.Wired() && m.Version.Image != "")) && m.Version.From == "" && models.CompareVersions(m.Version.Number, "4.0") >= 0,
		connects && models.CompareVersions(k.r.Options.Version, "4.0") >= 0
}

// mixesModes says that a broker uses ZooKeeper among servers that use KRaft.
func (k kafkaCheck) mixesModes(m *deployment.Machine) bool {
	return k.KRaft && m.Items.Get("zookeeper.connect") != "" && len(k.Controllers) > 0 && m.Items.Get("process.roles") == ""
}

// checkMode reports a server whose version or whose peers do not have its kind of coordination.
func (k kafkaCheck) checkMode(m *deployment.Machine) {
	if it := m.Items.Find("process.roles"); it != nil && source.Unset(it.Value) {
		k.r.Deviates(*it, "the roles cannot be determined from the files, so the server is assumed to be a broker")
	}
	connect := m.Items.Find("zookeeper.connect")
	switch byFiles, byFlag := k.lacksZooKeeperMode(m); {
	case byFiles:
		k.r.broken(m, *cmp.Or(connect, &source.Item{Name: "image", At: m.Version.At}), noZooKeeperMode, m.Version.Number)
	case byFlag:
		k.r.suspect(m, *connect, noZooKeeperMode, k.r.Options.Version)
	case m.Wired():
	case k.mixesModes(m):
		k.r.suspect(m, *connect, "this broker uses ZooKeeper and other servers use KRaft; all are simulated with KRaft")
	case k.KRaft && connect != nil && connect.Value != "" && connect.From == "" && !m.Items.Has("zookeeper.metadata.migration.enable"):
		k.r.Log.Warn(connect.At, connect.Spelling(), "process.roles is set, so the server uses KRaft and not ZooKeeper")
	}
}

// checkKRaftVersion reports a KRaft server that is older than KRaft.
func (r *Runner) checkKRaftVersion(m *deployment.Machine) {
	number := cmp.Or(r.Options.Version, m.Version.Number)
	if m.Model == "kafka" && m.Items.Get("process.roles") != "" && strings.Contains(number, ".") && models.CompareVersions(number, "2.8") < 0 {
		r.broken(m, *m.Items.Find("process.roles"), "Kafka %s has no KRaft mode and does not start without ZooKeeper; a later version is simulated", number)
	}
}

// checkVoters compares controller.quorum.voters with the servers that it names (KafkaConfig.validateValues).
func (k kafkaCheck) checkVoters(m *deployment.Machine) {
	if !k.KRaft || m.Wired() || k.mixesModes(m) {
		return
	}
	machines := k.Servers
	it := deployment.Voters(m.Items)
	links := deployment.LinksOf(it)
	k.r.checkLinks(m, links, slices.DeleteFunc(slices.Clone(machines), func(o *deployment.Machine) bool {
		return !deployment.IsController(o) && o.Items.Has("process.roles")
	}))
	if it != nil && m.Complete && !m.Items.Has("process.roles") {
		k.r.Deviates(*it, "process.roles is not set, without which current images do not start a KRaft server; the voters are assumed to be brokers and controllers")
	}
	if it == nil || it.Name != "controller.quorum.voters" || source.Unset(it.Value) {
		return
	}
	id := deployment.BrokerID(m)
	k.checkOwnVote(m, it, links, id)
	for i, l := range links {
		if !source.PlaceholderHost.MatchString(l.Host) &&
			slices.ContainsFunc(links[:i], func(o deployment.Link) bool { return o.Host == l.Host && o.Port == l.Port }) && !k.r.Log.WarnedAt(it.At) {
			k.r.suspect(m, *it, "several voters have the address %s; the quorum is simulated with distinct ones", source.Short(l.Host+":"+l.Port))
		}
		k.checkVoterPort(m, it, links, id, l)
		k.checkVoterID(m, machines, it, l)
	}
}

// checkOwnVote reports a server whose role and whose place among the voters disagree.
func (k kafkaCheck) checkOwnVote(m *deployment.Machine, it *source.Item, links []deployment.Link, id string) {
	switch listed := slices.ContainsFunc(links, func(l deployment.Link) bool { return l.ID == id }); {
	case !source.Digits.MatchString(id) || m.Items.Get("process.roles") == "" || source.Unset(m.Items.Get("process.roles")):
	case deployment.IsController(m) && !listed:
		k.r.broken(m, *it, "%s is a controller, and its id %s is not among the voters, so it does not start; it is simulated as running", m.Label(), id)
	case !deployment.IsController(m) && listed:
		k.r.broken(m, *it, "%s is not a controller, and its id %s is among the voters, so it does not start; it is simulated as running", m.Label(), id)
	}
}

// checkVoterPort reports a controller whose own entry has another port than its listener.
func (k kafkaCheck) checkVoterPort(m *deployment.Machine, it *source.Item, links []deployment.Link, id string, l deployment.Link) {
	if l.ID == id && deployment.IsController(m) && (m.Loose || (m.Network != nil && (deployment.Loopback(l.Host) || deployment.AnswersTo(m.Hosts, l.Host)))) &&
		source.Digits.MatchString(l.Port) && (len(links) > 1 || deployment.IsBroker(m)) {
		name, _, _ := strings.Cut(strings.ToUpper(m.Items.Get("controller.listener.names")), ",")
		if slices.ContainsFunc(m.Binds(), func(b deployment.Link) bool {
			return b.ID == name && source.Digits.MatchString(b.Port) && b.Port != l.Port
		}) &&
			(m.Loose || slices.Contains(m.Listens(), l.Port)) {
			k.r.broken(m, *it, "port %s is not that of the controllers' listener of %s; the quorum is simulated as if it were", l.Port, m.Label())
		}
	}
}

// checkVoterID reports a voter whose address leads to a server with another id.
func (k kafkaCheck) checkVoterID(m *deployment.Machine, machines []*deployment.Machine, it *source.Item, l deployment.Link) {
	if target, direct := m.Reached(l, machines); direct && target != nil && !deployment.Loopback(l.Host) && source.Digits.MatchString(l.ID) &&
		source.Digits.MatchString(deployment.BrokerID(target)) && deployment.BrokerID(target) != l.ID {
		k.r.broken(m, *it,
			"the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.ID, source.Short(l.Host), deployment.BrokerID(target))
	}
}

// checkCoordinators warns of servers of one cluster that name different voters or chroot paths.
func (k kafkaCheck) checkCoordinators() {
	machines := k.Servers
	ids := func(it *source.Item) (out []string) {
		for _, l := range deployment.LinksOf(it) {
			out = append(out, l.ID)
		}
		slices.Sort(out)
		return out
	}
	for _, m := range machines[min(1, len(machines)):] {
		first := machines[0]
		a, b := first.Items.Find("controller.quorum.voters"), m.Items.Find("controller.quorum.voters")
		if a != nil && b != nil && !source.Unset(a.Value+b.Value) && !slices.Equal(ids(a), ids(b)) {
			k.r.broken(m, *b, "%s and %s have different voters; they are simulated as one cluster", m.Label(), first.Label())
		}
		a, b = first.Items.Find("zookeeper.connect"), m.Items.Find("zookeeper.connect")
		if a != nil && b != nil && !source.Unset(a.Value+b.Value) && first.Chroot() != m.Chroot() {
			first.Complete, m.Complete = false, false // they may be two clusters, each of which works
			k.r.suspect(m, *b,
				"%s and %s have different chroot paths in ZooKeeper, so they do not form one cluster; they are simulated as if they did", m.Label(), first.Label())
		}
	}
}

// checkClusterIDs warns of KRaft servers whose storage is formatted with different cluster ids.
func (k kafkaCheck) checkClusterIDs() {
	if !k.KRaft {
		return
	}
	machines := k.Servers
	var first *deployment.Machine
	for _, m := range machines {
		switch id := m.ClusterID; {
		case id.At.IsZero() || source.Unset(id.Value):
		case id.Value == "" && slices.ContainsFunc(machines, func(o *deployment.Machine) bool { return source.Unset(o.ClusterID.Value) }): // it may pass its id on
		case id.Value == "" && len(deployment.EachServer(machines)) > 1:
			k.r.broken(m, id, "each server generates its own cluster id, so they reject each other; they are simulated as one cluster")
		case first == nil:
			first = m
		case first.ClusterID.Value != id.Value:
			k.r.broken(m, id, "%s and %s have different cluster ids, so they reject each other; they are simulated as one cluster", m.Label(), first.Label())
		}
	}
}

// checkConnect compares zookeeper.connect with the ZooKeeper servers in the files.
func (k kafkaCheck) checkConnect(m *deployment.Machine) {
	if byFiles, byFlag := k.lacksZooKeeperMode(m); k.KRaft || m.Wired() || byFiles || byFlag {
		return
	}
	connect := m.Items.Find("zookeeper.connect")
	links := deployment.LinksOf(connect)
	k.r.checkLinks(m, links, k.Keepers)
	if strings.Contains(m.Chroot(), ",") {
		k.r.Deviates(*connect, "all after the first slash is the chroot path, so the broker does not use the servers that follow it; it is simulated as if it did")
	} else if len(links) > 0 && strings.Count(strings.Trim(connect.Value, ", "), ",") >= len(links) {
		k.r.Deviates(*connect, "an address is repeated or empty, so a ZooKeeper server may be missing from the list")
	}
	if len(links) != 1 || k.Ensemble < 2 || source.Unset(connect.Value) || (m.InKubernetes && k.r.addressed(links[0].Host, k.Keepers) == nil) {
		return
	}
	sharedName := 0 // a name that several containers answer to
	for _, keeper := range deployment.EachServer(k.Keepers) {
		if deployment.AnswersTo(keeper.Hosts, links[0].Host) {
			sharedName++
		}
	}
	if sharedName < 2 {
		k.r.Deviates(*connect,
			"only one of the ZooKeeper servers is listed, so the broker loses its session if that one fails; it is simulated as if all were listed")
	}
}

const usualSession = 18_000 // the default of zookeeper.session.timeout.ms

// checkEnsemble warns of ZooKeeper servers that cannot reach each other, share an id, do not vote, or have a setting that
// is not simulated.
func (k kafkaCheck) checkEnsemble() {
	if k.KRaft {
		return
	}
	ids := map[string]bool{}
	for _, m := range k.Keepers {
		k.checkKeeperSettings(m)
		links := m.Links()
		if len(links) > 1 {
			k.r.checkLinks(m, links, k.Keepers)
			k.checkServerList(m)
		}
		for _, l := range links {
			if strings.Contains(l.Item.Value, ":observer") {
				k.r.Deviates(l.Item, "ZooKeeper observers do not vote and were left out")
			}
		}
		if m.Complete && m.Network != nil && len(links) > 1 && !m.Items.Has("myid") &&
			!slices.ContainsFunc(links, func(l deployment.Link) bool { return l.Item.As == "" }) {
			k.r.suspect(m, links[0].Item, "%s has a server list and no id, so it does not join the ensemble; it is simulated as a member", m.Label())
		}
		if id := m.Items.Find("myid"); id != nil && (len(links) > 1 || m.Items.Has("server.")) && source.Digits.MatchString(id.Value) {
			if ids[id.Value] {
				k.r.suspect(m, *id, "several ZooKeeper servers have the id %s, so not all of them join the ensemble; they are simulated with distinct ids", id.Value)
			}
			ids[id.Value] = true
		}
	}
}

// checkKeeperSettings names the settings of a ZooKeeper server that matter and are not simulated.
func (k kafkaCheck) checkKeeperSettings(m *deployment.Machine) {
	for _, it := range m.Items {
		if limit, _ := strconv.Atoi(strings.TrimSpace(it.Value)); (it.Name == "forceSync" && strings.TrimSpace(it.Value) == "no") ||
			(it.Name == "maxSessionTimeout" && limit > 0 && limit < usualSession) || (it.Name == "minSessionTimeout" && limit > usualSession) {
			k.r.Deviates(it, "this setting can change the result, and it is not simulated")
		}
	}
}

// checkListeners warns of brokers that the others cannot reach at the address that they advertise.
func (k kafkaCheck) checkListeners() {
	taken := map[string]*deployment.Machine{}
	for _, m := range k.Brokers {
		l, ok := m.InterBroker()
		other := taken[l.Host+":"+l.Port]
		switch {
		case k.advertisesOnlyLocalhost(m, l, ok):
			k.r.Deviates(l.Item, "the broker advertises only localhost, so clients in other pods do not reach it; it is simulated as reachable")
		case k.missesItself(m, l, ok):
			k.r.broken(m, l.Item,
				"the controller connects to its own broker at this address, and nothing listens on port %s in the container; it is simulated as reachable", l.Port)
		case !ok, len(k.Brokers) == 1 && (deployment.Loopback(l.Host) || strings.Contains(l.Host, ".")):
		default:
			k.checkPeerAddress(m, l, other)
		}
		if ok {
			taken[l.Host+":"+l.Port] = m
		}
	}
}

// advertisesOnlyLocalhost says that the only broker is a pod that no other pod can find.
func (k kafkaCheck) advertisesOnlyLocalhost(m *deployment.Machine, l deployment.Link, ok bool) bool {
	return len(k.Brokers) == 1 && m.InKubernetes && ok && deployment.Loopback(l.Host) && l.Item.Name == "advertised.listeners" &&
		!slices.ContainsFunc(deployment.ListenersOf(l.Item.Value), func(o deployment.Listener) bool { return !deployment.Loopback(o.Host) || o.Host == "" })
}

// missesItself says that the controller in the only broker does not reach that broker.
func (k kafkaCheck) missesItself(m *deployment.Machine, l deployment.Link, ok bool) bool {
	return len(k.Brokers) == 1 && !k.KRaft && ok && m.Isolated() && deployment.Loopback(l.Host) &&
		source.Digits.MatchString(l.Port) && len(m.Listens()) > 0 && !slices.Contains(m.Listens(), l.Port)
}

// checkPeerAddress checks the address l at which the others look for a broker. other has advertised it before.
func (k kafkaCheck) checkPeerAddress(m *deployment.Machine, l deployment.Link, other *deployment.Machine) {
	switch {
	case deployment.Loopback(l.Host) && (m.Isolated() || m.InKubernetes):
		k.r.broken(m, l.Item,
			"the listener between the brokers advertises localhost, which is each container itself, so replicas cannot fetch; the cluster is simulated as if they could")
	case deployment.Localhost(l.Host) && slices.ContainsFunc(k.Brokers, func(o *deployment.Machine) bool { return k.r.apart(m, o) }):
		k.r.broken(m, l.Item,
			"the listener between the brokers advertises localhost, so replicas on other hosts cannot fetch; the cluster is simulated as if they could")
	case other == m && m.Network != nil && m.Count > 1, other != nil && other.At == m.At && m.InKubernetes:
		k.r.broken(m, l.Item, sharedAddress, m.Label())
	case other != nil && (other.At != m.At || (k.r.apart(m, other) && l.Host != "")) && l.Port != "":
		k.r.broken(m, l.Item, "%s advertises the same address as %s, so the others reach only one of them; both are simulated as reachable", m.Label(), other.Label())
	case m.NamesAnother(l, k.Brokers):
		k.r.broken(m, l.Item, "%s advertises the name of another broker, so the others do not reach it; it is simulated as reachable", m.Label())
	case !deployment.Loopback(l.Host):
		k.r.checkLinks(m, []deployment.Link{l}, k.Brokers)
	}
}

// checkCommonListener warns of a broker that lacks the listener on which another one connects to it.
func (k kafkaCheck) checkCommonListener() {
	for _, m := range k.Brokers {
		it := cmp.Or(m.Items.Find("inter.broker.listener.name"), m.Items.Find("security.inter.broker.protocol"),
			&source.Item{Name: "inter.broker.listener.name", Value: "PLAINTEXT", At: m.At})
		name := strings.ToUpper(strings.TrimSpace(it.Value))
		i := slices.IndexFunc(k.Brokers, func(o *deployment.Machine) bool { return len(o.Endpoints()) > 0 && !hasListener(o.Endpoints(), name) })
		if i >= 0 && hasListener(m.Endpoints(), name) {
			k.r.broken(m, *it, "%s connects to other brokers on the listener %s, which %s lacks, so they cannot replicate; they are simulated as if they could",
				m.Label(), source.Short(name), k.Brokers[i].Label())
			return
		}
	}
}

// checkBrokerIDs reports brokers that share an id.
func (k kafkaCheck) checkBrokerIDs() {
	var ids []string
	for _, m := range k.Described {
		id := deployment.BrokerID(m)
		if source.Digits.MatchString(id) && slices.Contains(ids, id) && (m.Deployed() || (m.Loose && !m.Counted)) && k.r.Options.Nodes == 0 {
			it := cmp.Or(m.Items.Find("node.id"), m.Items.Find("broker.id"))
			k.r.broken(m, *it, "several brokers have the id %s, so only one of them can register; they are simulated with distinct ids", id)
		}
		ids = append(ids, id)
	}
}
