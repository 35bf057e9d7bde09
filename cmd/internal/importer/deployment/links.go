package deployment

import (
	"cmp"
	"maps"
	"net"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Localhost says that an address names the loopback interface. Unlike loopback, it leaves out those for all interfaces.
func Localhost(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

var scheme = lazyregexp.New(`\w+://`)

var chroot = lazyregexp.New(`/[^,]*`)

// HostsOf are the hosts of a list of host:port, without the path at its end.
func HostsOf(list string) []string {
	list = chroot.ReplaceAllString(scheme.ReplaceAllString(list, ""), "")
	var out []string
	for _, word := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		if host, _, err := net.SplitHostPort(word); err == nil {
			word = host
		}
		out = append(out, word)
	}
	return out
}

// Loopback says that an address is that of a machine to itself, as in files to try a cluster with: it tells nothing about who
// shares a machine.
func Loopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "" || host == "localhost" || (ip != nil && (ip.IsLoopback() || ip.IsUnspecified()))
}

// Addresses are the names by which others reach the machine.
func (m *Machine) Addresses() []string {
	out := slices.Clone(m.Hosts)
	if l, ok := m.InterBroker(); ok {
		out = append(out, l.Host)
	}
	for _, name := range []string{"advertised.listeners", "listeners"} {
		for _, listener := range strings.Split(m.Items.Get(name), ",") {
			if _, address, ok := strings.Cut(listener, "://"); ok {
				out = append(out, HostsOf(address)...)
			}
		}
	}
	for _, l := range LinksOf(m.Items.Find("dLegerPeers")) {
		if l.ID == m.Items.Get("dLegerSelfId") {
			out = append(out, l.Host)
		}
	}
	return slices.DeleteFunc(append(out, m.Items.Get("advertised.host.name"), m.Items.Get("host.name"), m.Items.Get("brokerIP1")),
		source.PlaceholderHost.MatchString)
}

// InterBrokerName returns the name of the listener between the brokers.
func (m *Machine) InterBrokerName() string {
	return strings.ToUpper(cmp.Or(m.Items.Get("inter.broker.listener.name"), m.Items.Get("security.inter.broker.protocol"), "PLAINTEXT"))
}

// InterBroker returns the address that a broker advertises to the others. ok is false if it is not known.
func (m *Machine) InterBroker() (l Link, ok bool) {
	it := m.Items.Find("advertised.listeners")
	if host := m.Items.Find("advertised.host.name"); it == nil && host != nil {
		port := m.Items.Get("advertised.port")
		if port == "" && !m.AsksForPort && !m.Items.Has("listeners") {
			port = m.Port
		}
		return Link{Host: strings.TrimSpace(host.Value), Port: port, Item: *host}, !source.Unset(host.Value) &&
			!source.PlaceholderHost.MatchString(strings.TrimSpace(host.Value))
	}
	for _, listener := range strings.Split(m.Items.Get("advertised.listeners"), ",") {
		if address, found := strings.CutPrefix(strings.ToUpper(strings.TrimSpace(listener)), m.InterBrokerName()+"://"); found {
			host, port, _ := strings.Cut(strings.ToLower(address), ":")
			return Link{Host: host, Port: port, Item: *it}, !source.PlaceholderHost.MatchString(host) && !source.Unset(listener) && !strings.Contains(host, "{")
		}
	}
	return Link{}, false
}

// Listener is an entry of listeners or advertised.listeners.
type Listener struct{ Name, Host, Port string }

// ListenerAddress matches what follows the name of a listener.
var ListenerAddress = lazyregexp.New(`://[^,]*`)

// ListenersOf splits the value of listeners or advertised.listeners.
func ListenersOf(value string) (out []Listener) {
	for _, entry := range strings.Split(value, ",") {
		if name, address, ok := strings.Cut(strings.Trim(entry, " \t\n\"'"), "://"); ok {
			host, port, _ := strings.CutLast(address, ":")
			out = append(out, Listener{Name: strings.ToUpper(name), Host: host, Port: port})
		}
	}
	return out
}

// Link is an address by which a server names a coordinator or a peer.
type Link struct {
	ID, Host, Port string
	Item           source.Item
}

// LinkSettings list the coordinators of a server.
var LinkSettings = []string{"controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect", "namesrvAddr"}

var keeperServer = lazyregexp.New(`^([^:]*):\d+`)

// LinksOf splits a list of [ID@]HOST[:PORT].
func LinksOf(it *source.Item) []Link {
	if it == nil {
		return nil
	}
	var out []Link
	list := chroot.ReplaceAllString(scheme.ReplaceAllString(source.Unquoted(strings.TrimSpace(it.Value)), ""), "")
	addresses := strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(",; \n\t", r) })
	for i, address := range addresses {
		l := Link{Host: address, Item: *it}
		if id, rest, ok := strings.Cut(address, "@"); ok {
			l.ID, l.Host = id, rest
		} else if id, rest, ok := strings.Cut(address, "-"); ok && strings.HasSuffix(it.Name, "LegerPeers") {
			l.ID, l.Host = id, rest
		}
		if host, port, err := net.SplitHostPort(l.Host); err == nil {
			l.Host, l.Port = shortAddress.ReplaceAllString(host, "$1.0.$2"), port
		}
		// a repeated one is no further server
		if it.Name != "zookeeper.connect" || source.Unset(address) || !slices.Contains(addresses[:min(i, source.MaxServers)], address) {
			out = append(out, l)
		}
	}
	return out
}

// shortAddress matches an IPv4 address of three parts. Java takes the last one for two bytes.
var shortAddress = lazyregexp.New(`^(\d+\.\d+)\.(1?\d?\d|2[0-4]\d|25[0-5])$`)

// Links returns the addresses that a server names as members or coordinators of its cluster.
func (m *Machine) Links() []Link {
	out := slices.Clone(m.Node.Targets)
	for _, it := range m.Items {
		if strings.HasPrefix(it.Name, "cluster_formation.classic_config.nodes.") {
			id, host, _ := strings.Cut(it.Value, "@")
			out = append(out, Link{ID: id, Host: cmp.Or(host, id), Item: it})
		} else if found := keeperServer.FindStringSubmatch(it.Value); found != nil && m.Role == "zookeeper" &&
			strings.HasPrefix(it.Name, "server.") && it.Name != "server." {
			out = append(out, Link{ID: strings.TrimPrefix(it.Name, "server."), Host: strings.TrimSpace(found[1]), Item: it})
		}
	}
	for _, name := range LinkSettings {
		out = append(out, LinksOf(m.Items.Find(name))...)
	}
	return out
}

// Peers returns the hosts of links, reduced to the names of services.
func (m *Machine) Peers() []string {
	var out []string
	for _, l := range m.Links() {
		out = append(out, ShortHost(l.Host))
	}
	return out
}

// Listens returns the ports on which a server listens; none if they are not known.
func (m *Machine) Listens() []string {
	switch {
	case m.Role == "zookeeper" && m.Items.Has("clientPort"):
		if m.Items.Get("clientPort") == "0" { // it has only a port for TLS, which may be set in another way
			return nil
		}
		return strings.Fields(m.Items.Get("clientPort") + " " + m.Items.Get("secureClientPort"))
	case m.Role == "zookeeper" && m.Network != nil && m.Network.Publishes("2181"):
		return slices.Compact(slices.Sorted(maps.Values(m.Network.Published))) // the ports in the container
	case m.Role == "namesrv":
		return []string{cmp.Or(m.Items.Get("listenPort"), "9876")}
	}
	if !m.Items.Has("listeners") {
		return strings.Fields(m.Port)
	}
	var out []string
	for _, l := range LinksOf(m.Items.Find("listeners")) {
		if !source.Digits.MatchString(l.Port) {
			return nil
		}
		out = append(out, l.Port)
	}
	return out
}

// HostLabel matches a host name without dots.
var HostLabel = lazyregexp.New(`^[\w-]{1,63}$`)

// DottedNumber matches what is meant as an IPv4 address.
var DottedNumber = lazyregexp.New(`^[\d.]{1,20}$`)

// Sets is a union-find structure over names.
type Sets map[string]string

// Root returns the name that stands for the set of a name.
func (s Sets) Root(name string) string {
	for s[name] != "" {
		name = s[name]
	}
	return name
}

// Join puts names into one set.
func (s Sets) Join(names []string) {
	for _, name := range names {
		if a, b := s.Root(names[0]), s.Root(name); a != b {
			s[b] = a
		}
	}
}

// Ordinal matches the host name of a pod, and captures the name of its StatefulSet.
var Ordinal = lazyregexp.New(`^([\w-]+)-\d+\.`)

// ShortHost reduces an address to the name of a service or StatefulSet.
func ShortHost(host string) string {
	if _, after, ok := strings.Cut(host, "@"); ok {
		host = after
	}
	if m := Ordinal.FindStringSubmatch(host); m != nil {
		return m[1]
	}
	if net.ParseIP(host) == nil {
		host, _, _ = strings.Cut(host, ".")
	}
	return host
}

// HasNamesake says that a container on another host has one of the further names of m, which then identifies neither.
func (m *Machine) HasNamesake(name string, machines []*Machine) bool {
	if peers := m.Peers(); m.Role == "zookeeper" && !m.Standalone && (len(peers) == 0 || slices.ContainsFunc(peers, source.Unset)) {
		return false // its ensemble is not known, so namesakes are taken as its members
	}
	return m.Contained && m.Network == nil && !m.InKubernetes && slices.ContainsFunc(machines, func(o *Machine) bool {
		return slices.Contains(o.Hosts, name) && o.Hosts[0] != m.Hosts[0]
	})
}

// Chroot returns the path in ZooKeeper below which a broker keeps the state of its cluster.
func (m *Machine) Chroot() string {
	_, path, _ := strings.Cut(scheme.ReplaceAllString(m.Items.Get("zookeeper.connect"), ""), "/")
	return strings.TrimSpace(path)
}

// DottedName matches a host name or an IPv4 address.
var DottedName = lazyregexp.New(`^[\w.-]+$`)
