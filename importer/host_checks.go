package importer

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/lazyregexp"
)

// This file checks that the servers which playbooks and scripts install on machines can start and find each other.

// installation is a server with the machine on which it is installed.
type installation struct {
	*reader
	h *host
	m *machine
}

// setupWord matches the steps of an installation whose absence keeps a cluster from forming.
var setupWord = lazyregexp.New(`(?i)myid|cookie|kafka-storage|ln -s`)

// noteSteps records the steps that a task or a script names, whether or not it could be evaluated.
func (h *host) noteSteps(text string) {
	for _, word := range setupWord.FindAllString(text, -1) {
		h.steps[strings.ToLower(word)] = true
	}
}

// lacks says that everything was read, and that nothing on the host names a step.
func (in installation) lacks(step string) bool {
	return !in.h.steps[step] && !in.hasUnread(in.m.model)
}

// checkInstallations runs the checks when the servers of all hosts are known.
func (r *reader) checkInstallations() {
	for _, in := range r.installations {
		for _, f := range in.h.written() {
			in.h.noteSteps(f.target + " " + f.written.text())
		}
		in.h.noteSteps(strings.Join(in.h.trace.scripts, " "))
		switch {
		case !slices.Contains(r.machines, in.m):
		case in.m.role == "zookeeper":
			in.checkMyID()
		case in.m.model == "kafka":
			in.checkKafka()
		case in.m.model == "rabbitmq":
			in.m.node.ownCookie = in.lacks("cookie") && in.m.joins == joinsSurely
		}
	}
}

// checkMyID reads the id of a member of a ZooKeeper ensemble from the file in its data directory.
func (in installation) checkMyID() {
	links, dir := in.m.links(), in.m.items.find("dataDir")
	if len(links) < 2 || dir == nil {
		return
	}
	files := slices.DeleteFunc(in.h.written(), func(f mount) bool { return path.Base(f.target) != "myid" })
	name := in.h.path(path.Join(strings.TrimSpace(dir.value), "myid"))
	i := slices.IndexFunc(files, func(f mount) bool { // Debian's package links the two
		return f.target == name || name == "/var/lib/zookeeper/myid" && strings.HasPrefix(f.target, "/etc/zookeeper/conf")
	})
	switch {
	case i >= 0:
		id := strings.TrimSpace(files[i].written.text())
		if !digits.MatchString(id) {
			return
		}
		in.m.items = append(in.m.items, item{name: "myid", value: id, at: files[i].at})
		own := slices.IndexFunc(links, func(l link) bool { return l.id == id || !digits.MatchString(l.id) })
		if other := in.hostAt(links[max(own, 0)].host); own < 0 || links[own].id == id && other != nil && other != in.h {
			in.broken(in.m, links[max(own, 0)].item, "the list does not name %s under its id %s, so it does not join the others; it is simulated as a member", in.m.label(), id)
		}
	case in.h.steps["ln -s"]:
	case in.lacks("myid") || len(files) > 0 && path.IsAbs(name) && !unset(name) && !slices.ContainsFunc(files, func(f mount) bool { return f.relative || unset(revealed(f.target)) }):
		in.suspect(in.m, *dir, "nothing writes the file myid into this directory, so the server does not start; it is simulated as running")
	}
}

// hostAt returns the only host that has a name or an address; nil if that is not known.
func (in installation) hostAt(address string) (found *host) {
	for _, other := range in.installations {
		if !loopback(address) && (other.h.name == address || other.h.address == address) {
			if found != nil && found != other.h {
				return nil
			}
			found = other.h
		}
	}
	return found
}

// checkKafka checks the storage and the addresses of a broker or a controller.
func (in installation) checkKafka() {
	m := in.m
	if roles := m.items.find("process.roles"); roles != nil && in.lacks("kafka-storage") {
		in.suspect(m, *roles, "nothing runs kafka-storage format, without which a KRaft server does not start; it is simulated as running")
	}
	if dir := cmp.Or(m.items.find("log.dirs"), m.items.find("log.dir")); dir != nil && strings.HasPrefix(dir.value, "/tmp/") {
		in.assume("kafka", dir.at, dir.name, "many systems empty /tmp when they boot; the simulated server keeps its data")
	}
	others := slices.DeleteFunc(slices.Clone(in.installations), func(o installation) bool { return o.m.model != "kafka" || o.m.role != "broker" })
	name := strings.ToUpper(cmp.Or(m.items.get("inter.broker.listener.name"), m.items.get("security.inter.broker.protocol"), "PLAINTEXT"))
	if slices.ContainsFunc(listenersOf(m.items.get("listeners")), func(l listener) bool { return l.name == name && (l.host == "localhost" || l.host == "127.0.0.1") }) &&
		slices.ContainsFunc(others, func(o installation) bool { return o.m.host != m.host }) {
		in.broken(m, *m.items.find("listeners"), "the listener between the brokers is bound to localhost, so those on other hosts do not reach it; it is simulated as reachable")
	}
	for _, l := range linksOf(m.items.find("controller.quorum.voters")) {
		target := in.hostAt(l.host)
		there := slices.DeleteFunc(slices.Clone(others), func(o installation) bool { return o.h != target || !isController(o.m) })
		if len(there) != 1 {
			continue
		}
		if id, open := brokerID(there[0].m), there[0].m.listens(); digits.MatchString(id) && digits.MatchString(l.id) && id != l.id {
			in.broken(m, l.item, "the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.id, short(l.host), id)
		} else if len(open) > 0 && digits.MatchString(l.port) && !slices.Contains(open, l.port) {
			in.broken(m, l.item, "%s, so this address reaches no server; the cluster is simulated as if it did", notListening(there[0].m, l.port))
		}
	}
}
