package deployment

import (
	"cmp"
	"net"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file derives from the settings of a server where it listens and where it keeps its data.

// bindSetting matches the settings, other than Kafka's listeners, that name an address of the server's own host.
var bindSetting = source.AnyOf(`host\.name bindAddress clientPortAddress ((stream|mqtt|stomp)\.)?listeners\.(tcp|ssl)\.\w+
	(management|prometheus)\.(tcp|ssl|listener)\.ip distribution\.listener\.interface`)

// Binds returns the addresses on which a server listens, as far as its settings name them. The id is that of a Kafka listener.
func (m *Machine) Binds() (out []Link) {
	for i, it := range m.Items {
		switch value := source.Unquoted(strings.TrimSpace(it.Value)); {
		case m.Items[i+1:].Has(it.Name):
		case it.Name == "listeners":
			for _, l := range ListenersOf(value) {
				out = append(out, Link{ID: l.Name, Host: strings.Trim(l.Host, "[]"), Port: l.Port, Item: it})
			}
		case !bindSetting.MatchString(it.Name) || source.Digits.MatchString(value) || (it.Name == "host.name" && m.Items.Has("listeners")):
		default:
			l := Link{Host: value, Item: it}
			if host, port, err := net.SplitHostPort(value); err == nil {
				l.Host, l.Port = host, port
			}
			out = append(out, l)
		}
	}
	return out
}

// Endpoints returns the listeners that a broker registers; nil if their names are not known.
func (m *Machine) Endpoints() []Listener {
	value := cmp.Or(m.Items.Get("advertised.listeners"), m.Items.Get("listeners"))
	if value == "" && m.Loose {
		value = "PLAINTEXT://:9092"
	}
	if source.Unset(ListenerAddress.ReplaceAllString(value, "")) || m.Wired() {
		return nil
	}
	return ListenersOf(value)
}

// BoundPort returns the port of a listener, or "". Without listeners, images bind the advertised ports.
func (m *Machine) BoundPort(name string) string {
	for _, l := range ListenersOf(cmp.Or(m.Items.Get("listeners"), m.Items.Get("advertised.listeners"))) {
		if l.Name == name {
			return l.Port
		}
	}
	return ""
}

// ControllerListeners returns the entries of controller.listener.names.
func (m *Machine) ControllerListeners() []string {
	return strings.Fields(strings.ToUpper(strings.ReplaceAll(source.Unquoted(m.Items.Get("controller.listener.names")), ",", " ")))
}

// NamedToOthers says that a listener is advertised, or is that of ZooKeeper's clients or of one of several voters.
func (m *Machine) NamedToOthers(l Link) bool {
	advertised := slices.ContainsFunc(ListenersOf(m.Items.Get("advertised.listeners")), func(a Listener) bool {
		return a.Name == l.ID && !Loopback(a.Host)
	})
	voter := l.ID != "" && strings.EqualFold(m.Items.Get("controller.listener.names"), l.ID) && len(LinksOf(Voters(m.Items))) > 1
	return advertised || voter || l.Item.Name == "clientPortAddress"
}

// SharedPorts returns the ports of a server that has no network of its own, with a name for the network that it shares.
// RocketMQ's brokers are left out, because they also use the ports next to theirs.
func (m *Machine) SharedPorts() (network string, ports []string, from source.Item) {
	local := func(hosts []string) bool {
		return len(hosts) > 0 && !slices.ContainsFunc(hosts, func(host string) bool { return !Loopback(host) })
	}
	switch n := m.Network; {
	case n != nil && !m.Isolated() && !n.Swarm && m.Complete:
		network = n.Project.At.File + " " + n.Namespace
	case m.Loose && m.Count <= 1 && m.Model == "kafka" && local(append(m.Peers(), m.Addresses()...)):
		network = "localhost"
	default:
		return "", nil, source.Item{}
	}
	from = *cmp.Or(m.Items.Find("listeners"), m.Items.Find("clientPort"), m.Items.Find("listenPort"), m.Items.Find("port"), &source.Item{Name: m.Name})
	ports = m.Listens()
	switch {
	case m.Model == "kafka" && m.Role == "broker" && m.Loose && !m.Items.Has("listeners"):
		ports = []string{cmp.Or(m.Items.Get("port"), "9092")}
	case m.Model == "rabbitmq" && len(m.Binds()) == 0 && !m.Node.OwnPort:
		ports = []string{cmp.Or(m.Items.Get("listeners.tcp.default"), "5672")}
	}
	return network, ports, from
}

// HiddenFrom says that the address of a container is on a bridge network that another one, such as one on another host, is not on.
func (m *Machine) HiddenFrom(other *Machine) bool {
	if !m.Isolated() || other.Network == nil || m.Network.Swarm || m.Network.Project.Open {
		return false
	}
	a, b := m.Items.Get("brokerIP1"), other.Items.Get("brokerIP1")
	otherHost := m.Host != other.Host || (net.ParseIP(a) != nil && net.ParseIP(b) != nil && a != b && !slices.Contains(m.Hosts, a))
	return m.Network.Apart(other.Network) || (m.Network.Project != other.Network.Project && otherHost)
}

// LocalStore identifies the data directory of a broker's file by its host and path; "" if the host is not known.
func (m *Machine) LocalStore() (store string, at source.Place) {
	dir := cmp.Or(m.Items.Find("log.dirs"), m.Items.Find("log.dir"), m.Items.Find("storePathRootDir"))
	if m.Model == "rocketmq" && m.Role == "broker" {
		dir = cmp.Or(dir, &source.Item{Value: "~/store", At: m.At})
	}
	hosts := slices.DeleteFunc(m.Addresses(), func(a string) bool { return a == "" || a == "0.0.0.0" || source.Unset(a) })
	hosts = sliceutil.SortedSet(hosts)
	if dir == nil || len(hosts) != 1 || source.Unset(dir.Value) || m.Count > 1 {
		return "", source.Place{}
	}
	return hosts[0] + " " + strings.TrimSpace(dir.Value), dir.At
}

// MemberLinks returns the links that make a server a member of its cluster.
func (m *Machine) MemberLinks() []Link { return append(m.Links(), m.Node.HostTargets...) }
