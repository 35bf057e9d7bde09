package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file warns where the servers of a Kafka cluster contradict each other, so that they would not form the cluster
// that is simulated.

const noZooKeeperMode i18n.Msg = "Kafka %s does not start with ZooKeeper; an earlier version is simulated"

// check runs all checks. machines are the brokers and controllers.
func (k *kafkaCluster) check(machines, controllers []*machine, kraft bool) {
	k.checkCoordinators(machines)
	for _, m := range machines {
		k.checkStartup(m, kraft)
		k.checkAuthorizer(m)
		if it := m.items.find("process.roles"); it != nil && unset(it.value) {
			k.deviates(*it, "the roles cannot be determined from the files, so the server is assumed to be a broker")
		}
		connect := m.items.find("zookeeper.connect")
		switch wired := m.wired(); {
		case (connect != nil || wired && m.version.image != "") && !kraft && m.version.from == "" && models.CompareVersions(m.version.number, "4.0") >= 0:
			k.broken(m, *cmp.Or(connect, &item{name: "image", at: m.version.at}), noZooKeeperMode, m.version.number)
		case connect != nil && !kraft && models.CompareVersions(k.opt.Version, "4.0") >= 0:
			k.suspect(m, *connect, noZooKeeperMode, k.opt.Version)
		case wired:
		case kraft && connect != nil && connect.value != "" && len(controllers) > 0 && m.items.get("process.roles") == "":
			k.suspect(m, *connect, "this broker uses ZooKeeper and other servers use KRaft; all are simulated with KRaft")
		case !kraft:
			k.checkConnect(m, connect)
		default:
			if connect != nil && connect.value != "" && connect.from == "" && !m.items.has("zookeeper.metadata.migration.enable") {
				k.warn(connect.at, cmp.Or(connect.as, connect.name), "process.roles is set, so the server uses KRaft and not ZooKeeper")
			}
			k.checkVoters(m, machines)
		}
	}
	if kraft {
		k.checkClusterIDs(machines)
	} else {
		k.checkEnsemble()
	}
	k.checkListeners(kraft)
	k.checkCommonListener()
	k.checkClientListeners()
	k.checkOffsetsTopic()
}

// deviates notes a setting because of which the real cluster differs from the simulated one.
func (k *kafkaCluster) deviates(it item, why i18n.Msg, args ...any) {
	k.assume("kafka", it.at, cmp.Or(it.as, it.name), why, args...)
}

// checkVoters compares controller.quorum.voters with the servers that it names (KafkaConfig.validateValues).
func (k *kafkaCluster) checkVoters(m *machine, machines []*machine) {
	it := voters(m.items)
	links := linksOf(it)
	k.checkLinks(m, links, slices.DeleteFunc(slices.Clone(machines), func(o *machine) bool { return !isController(o) && o.items.has("process.roles") }))
	if it != nil && m.complete && !m.items.has("process.roles") {
		k.deviates(*it, "process.roles is not set, without which current images do not start a KRaft server; the voters are assumed to be brokers and controllers")
	}
	if it == nil || it.name != "controller.quorum.voters" || unset(it.value) {
		return
	}
	id := brokerID(m)
	switch listed := slices.ContainsFunc(links, func(l link) bool { return l.id == id }); {
	case !digits.MatchString(id) || m.items.get("process.roles") == "" || unset(m.items.get("process.roles")):
	case isController(m) && !listed:
		k.broken(m, *it, "%s is a controller, and its id %s is not among the voters, so it does not start; it is simulated as running", m.label(), id)
	case !isController(m) && listed:
		k.broken(m, *it, "%s is not a controller, and its id %s is among the voters, so it does not start; it is simulated as running", m.label(), id)
	}
	for i, l := range links {
		if !placeholderHost.MatchString(l.host) && slices.ContainsFunc(links[:i], func(o link) bool { return o.host == l.host && o.port == l.port }) && !k.warnedAt(it.at) {
			k.suspect(m, *it, "several voters have the address %s; the quorum is simulated with distinct ones", short(l.host+":"+l.port))
		}
		if l.id == id && isController(m) && (m.loose || m.network != nil && (loopback(l.host) || answersTo(m.hosts, l.host))) && digits.MatchString(l.port) && (len(links) > 1 || isBroker(m)) {
			name, _, _ := strings.Cut(strings.ToUpper(m.items.get("controller.listener.names")), ",")
			if slices.ContainsFunc(m.binds(), func(b link) bool { return b.id == name && digits.MatchString(b.port) && b.port != l.port }) && (m.loose || slices.Contains(m.listens(), l.port)) {
				k.broken(m, *it, "port %s is not that of the controllers' listener of %s; the quorum is simulated as if it were", l.port, m.label())
			}
		}
		if target, direct := m.reached(l, machines); direct && target != nil && !loopback(l.host) && digits.MatchString(l.id) &&
			digits.MatchString(brokerID(target)) && brokerID(target) != l.id {
			k.broken(m, *it, "the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.id, short(l.host), brokerID(target))
		}
	}
}

func isController(m *machine) bool {
	return strings.Contains(m.items.get("process.roles"), "controller")
}

// checkCoordinators warns of servers of one cluster that name different voters or chroot paths.
func (k *kafkaCluster) checkCoordinators(machines []*machine) {
	ids := func(it *item) (out []string) {
		for _, l := range linksOf(it) {
			out = append(out, l.id)
		}
		slices.Sort(out)
		return out
	}
	for _, m := range machines[min(1, len(machines)):] {
		first := machines[0]
		a, b := first.items.find("controller.quorum.voters"), m.items.find("controller.quorum.voters")
		if a != nil && b != nil && !unset(a.value+b.value) && !slices.Equal(ids(a), ids(b)) {
			k.broken(m, *b, "%s and %s have different voters; they are simulated as one cluster", m.label(), first.label())
		}
		a, b = first.items.find("zookeeper.connect"), m.items.find("zookeeper.connect")
		if a != nil && b != nil && !unset(a.value+b.value) && first.chroot() != m.chroot() {
			first.complete, m.complete = false, false // they may be two clusters, each of which works
			k.suspect(m, *b, "%s and %s have different chroot paths in ZooKeeper, so they do not form one cluster; they are simulated as if they did", m.label(), first.label())
		}
	}
}

// checkClusterIDs warns of KRaft servers whose storage is formatted with different cluster ids.
func (k *kafkaCluster) checkClusterIDs(machines []*machine) {
	var first *machine
	for _, m := range machines {
		switch id := m.clusterID; {
		case id.at.IsZero() || unset(id.value):
		case id.value == "" && slices.ContainsFunc(machines, func(o *machine) bool { return unset(o.clusterID.value) }): // it may pass its id on
		case id.value == "" && len(eachServer(machines)) > 1:
			k.broken(m, id, "each server generates its own cluster id, so they reject each other; they are simulated as one cluster")
		case first == nil:
			first = m
		case first.clusterID.value != id.value:
			k.broken(m, id, "%s and %s have different cluster ids, so they reject each other; they are simulated as one cluster", m.label(), first.label())
		}
	}
}

// checkConnect compares zookeeper.connect with the ZooKeeper servers in the files.
func (k *kafkaCluster) checkConnect(m *machine, connect *item) {
	links := linksOf(connect)
	k.checkLinks(m, links, k.keepers)
	if strings.Contains(m.chroot(), ",") {
		k.deviates(*connect, "all after the first slash is the chroot path, so the broker does not use the servers that follow it; it is simulated as if it did")
	} else if len(links) > 0 && strings.Count(strings.Trim(connect.value, ", "), ",") >= len(links) {
		k.deviates(*connect, "an address is repeated or empty, so a ZooKeeper server may be missing from the list")
	}
	if n, _ := strconv.Atoi(k.Topological("zookeepers")); len(links) != 1 || n < 2 || unset(connect.value) || m.inKubernetes && k.addressed(links[0].host, k.keepers) == nil {
		return
	}
	sharedName := 0 // a name that several containers answer to
	for _, keeper := range eachServer(k.keepers) {
		if answersTo(keeper.hosts, links[0].host) {
			sharedName++
		}
	}
	if sharedName < 2 {
		k.deviates(*connect, "only one of the ZooKeeper servers is listed, so the broker loses its session if that one fails; it is simulated as if all were listed")
	}
}

const usualSession = 18_000 // the default of zookeeper.session.timeout.ms

// checkEnsemble warns of ZooKeeper servers that cannot reach each other, share an id, do not vote, or have a setting that
// is not simulated.
func (k *kafkaCluster) checkEnsemble() {
	ids := map[string]bool{}
	for _, m := range k.keepers {
		for _, it := range m.items {
			if limit, _ := strconv.Atoi(strings.TrimSpace(it.value)); it.name == "forceSync" && strings.TrimSpace(it.value) == "no" ||
				it.name == "maxSessionTimeout" && limit > 0 && limit < usualSession || it.name == "minSessionTimeout" && limit > usualSession {
				k.deviates(it, "this setting can change the result, and it is not simulated")
			}
		}
		links := m.links()
		if len(links) > 1 {
			k.checkLinks(m, links, k.keepers)
			k.checkServerList(m)
		}
		for _, l := range links {
			if strings.Contains(l.item.value, ":observer") {
				k.deviates(l.item, "ZooKeeper observers do not vote and were left out")
			}
		}
		if m.complete && m.network != nil && len(links) > 1 && !m.items.has("myid") && !slices.ContainsFunc(links, func(l link) bool { return l.item.as == "" }) {
			k.suspect(m, links[0].item, "%s has a server list and no id, so it does not join the ensemble; it is simulated as a member", m.label())
		}
		if id := m.items.find("myid"); id != nil && (len(links) > 1 || m.items.has("server.")) && digits.MatchString(id.value) {
			if ids[id.value] {
				k.suspect(m, *id, "several ZooKeeper servers have the id %s, so not all of them join the ensemble; they are simulated with distinct ids", id.value)
			}
			ids[id.value] = true
		}
	}
}

// interBroker returns the address that a broker advertises to the others. ok is false if it is not known.
func (m *machine) interBroker() (l link, ok bool) {
	it := m.items.find("advertised.listeners")
	if host := m.items.find("advertised.host.name"); it == nil && host != nil {
		port := m.items.get("advertised.port")
		if port == "" && !m.asksForPort && !m.items.has("listeners") {
			port = m.port
		}
		return link{host: strings.TrimSpace(host.value), port: port, item: *host}, !unset(host.value) && !placeholderHost.MatchString(strings.TrimSpace(host.value))
	}
	for _, listener := range strings.Split(m.items.get("advertised.listeners"), ",") {
		if address, found := strings.CutPrefix(strings.ToUpper(strings.TrimSpace(listener)), m.interBrokerName()+"://"); found {
			host, port, _ := strings.Cut(strings.ToLower(address), ":")
			return link{host: host, port: port, item: *it}, !placeholderHost.MatchString(host) && !unset(listener) && !strings.Contains(host, "{")
		}
	}
	return link{}, false
}

// checkListeners warns of brokers that the others cannot reach at the address that they advertise.
func (k *kafkaCluster) checkListeners(kraft bool) {
	taken := map[string]*machine{}
	for _, m := range k.brokers {
		l, ok := m.interBroker()
		other := taken[l.host+":"+l.port]
		switch {
		case len(k.brokers) == 1 && m.inKubernetes && ok && loopback(l.host) && l.item.name == "advertised.listeners" &&
			!slices.ContainsFunc(listenersOf(l.item.value), func(o listener) bool { return !loopback(o.host) || o.host == "" }):
			k.deviates(l.item, "the broker advertises only localhost, so clients in other pods do not reach it; it is simulated as reachable")
		case len(k.brokers) == 1 && !kraft && ok && m.isolated() && loopback(l.host) && digits.MatchString(l.port) && len(m.listens()) > 0 && !slices.Contains(m.listens(), l.port):
			k.broken(m, l.item, "the controller connects to its own broker at this address, and nothing listens on port %s in the container; it is simulated as reachable", l.port)
		case !ok, len(k.brokers) == 1 && (loopback(l.host) || strings.Contains(l.host, ".")):
		case loopback(l.host) && (m.isolated() || m.inKubernetes):
			k.broken(m, l.item, "the listener between the brokers advertises localhost, which is each container itself, so replicas cannot fetch; the cluster is simulated as if they could")
		case localhost(l.host) && slices.ContainsFunc(k.brokers, func(o *machine) bool { return k.apart(m, o) }):
			k.broken(m, l.item, "the listener between the brokers advertises localhost, so replicas on other hosts cannot fetch; the cluster is simulated as if they could")
		case other == m && m.network != nil && m.count > 1, other != nil && other.at == m.at && m.inKubernetes:
			k.broken(m, l.item, sharedAddress, m.label())
		case other != nil && (other.at != m.at || k.apart(m, other) && l.host != "") && l.port != "":
			k.broken(m, l.item, "%s advertises the same address as %s, so the others reach only one of them; both are simulated as reachable", m.label(), other.label())
		case m.namesAnother(l, k.brokers):
			k.broken(m, l.item, "%s advertises the name of another broker, so the others do not reach it; it is simulated as reachable", m.label())
		case !loopback(l.host):
			k.checkLinks(m, []link{l}, k.brokers)
		}
		if ok {
			taken[l.host+":"+l.port] = m
		}
	}
}

// endpoints returns the listeners that a broker registers; nil if their names are not known.
func (m *machine) endpoints() []listener {
	value := cmp.Or(m.items.get("advertised.listeners"), m.items.get("listeners"))
	if value == "" && m.loose {
		value = "PLAINTEXT://:9092"
	}
	if unset(listenerAddress.ReplaceAllString(value, "")) || m.wired() {
		return nil
	}
	return listenersOf(value)
}

// checkCommonListener warns of a broker that lacks the listener on which another one connects to it.
func (k *kafkaCluster) checkCommonListener() {
	for _, m := range k.brokers {
		it := cmp.Or(m.items.find("inter.broker.listener.name"), m.items.find("security.inter.broker.protocol"),
			&item{name: "inter.broker.listener.name", value: "PLAINTEXT", at: m.at})
		name := strings.ToUpper(strings.TrimSpace(it.value))
		i := slices.IndexFunc(k.brokers, func(o *machine) bool { return len(o.endpoints()) > 0 && !hasListener(o.endpoints(), name) })
		if i >= 0 && hasListener(m.endpoints(), name) {
			k.broken(m, *it, "%s connects to other brokers on the listener %s, which %s lacks, so they cannot replicate; they are simulated as if they could", m.label(), short(name), k.brokers[i].label())
			return
		}
	}
}

// checkOffsetsTopic warns if the containers are too few for the default replication factor of __consumer_offsets.
func (k *kafkaCluster) checkOffsetsTopic() {
	const name = "offsets.topic.replication.factor"
	if len(k.brokers) == 0 || models.CompareVersions(k.full, "0.11") < 0 {
		return
	}
	it := written(k.brokers).find(name)
	if k.Setting(models.Topology, "brokers").From == Assumed {
		if it == nil && len(k.ids) < 3 && k.brokers[0].loose && k.brokers[0].style == propertiesStyle {
			k.warn(k.brokers[0].at, name, "the default is 3, so consumer groups work only if there are at least three brokers; set their number with --nodes")
		}
		return
	}
	if n, _ := strconv.Atoi(written(k.brokers).get(name)); n > len(k.ids) {
		k.warn(it.at, cmp.Or(it.as, name), "the value exceeds the number of brokers in the files, so consumer groups do not work")
	} else if it == nil && len(k.ids) < 3 && (k.brokers[0].complete || k.brokers[0].installed || !k.brokers[0].contained && !k.brokers[0].loose && !k.hasUnread("kafka")) {
		k.warn(k.brokers[0].at, k.style.key(name), "the default is 3, which exceeds the number of brokers, so consumer groups do not work")
	}
}

// checkDefaultFactor warns of a default replication factor below min.insync.replicas if topics are not created
// automatically. No simulated topic need have that default then.
func (k *kafkaCluster) checkDefaultFactor() {
	factor, least := k.Setting(models.Broker, "default.replication.factor"), k.Setting(models.Broker, "min.insync.replicas")
	replicas, _ := strconv.Atoi(cmp.Or(factor.Written, factor.Value, "1"))
	if n, _ := strconv.Atoi(least.Value); !k.ExplicitTopics || replicas >= n {
		return
	}
	why := i18n.Msg("default.replication.factor is only %d, so a topic with that default rejects every write with acks=all; applications are assumed to set a higher factor")
	if models.CompareVersions(k.full, "3.7") >= 0 { // Partition.effectiveMinIsr
		why = "default.replication.factor is only %d, which caps this minimum for a topic with that default; applications are assumed to set a higher factor"
	}
	k.assume("kafka", least.At, least.Key, why, replicas)
}

// checkTopicCommands warns of kafka-topics --zookeeper if the tool of the cluster's version does not have that option.
func (k *kafkaCluster) checkTopicCommands() {
	for _, t := range k.topics {
		if models.CompareVersions(cmp.Or(k.real, k.full), "3.0") >= 0 && !k.warnedAt(t.zooKeeperAt) {
			k.assume("kafka", t.zooKeeperAt, "kafka-topics", "--zookeeper was removed in Kafka 3.0, so the command fails with the tools of %s; its topic is simulated as if it existed", cmp.Or(k.real, k.Version.Value))
		}
	}
}
