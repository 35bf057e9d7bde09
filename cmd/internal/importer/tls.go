package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file finds which connections of a cluster use TLS.
//
// The TLS settings of cp-ansible, Confluent for Kubernetes, Koperator, RabbitMQ's charts and Spring Boot are not read.

// noteTLS encrypts the connections that any broker encrypts, since that costs throughput. The clients' own settings decide for them.
func (r *clusterReader) noteTLS(c *Cluster, machines []*deployment.Machine) {
	var tls deployment.TLS
	for _, m := range machines {
		if deployment.IsBroker(m) {
			own := tlsOf(m)
			tls.Clients, tls.Servers = tls.Clients || own.Clients, tls.Servers || own.Servers
		}
	}
	for _, section := range []models.Section{models.ProducerSection, models.ConsumerSection} {
		settings := r.Out.Clients[deployment.Client{Model: c.Model, Section: section}]
		tls.Clients = tls.Clients || encrypts(settings.Get("security.protocol")) || settings.Get("useTLS") == "true"
	}
	c.tls.Name = "tls"
	switch {
	case tls.Clients && tls.Servers:
		c.tls.Value = "all"
	case tls.Clients:
		c.tls.Value = "clients"
	case tls.Servers:
		c.tls.Value, c.tls.Why = "servers", i18n.T("write all if the clients use TLS too")
	}
}

// tlsOf adds what a broker's settings encrypt to what its image, chart, operator or service does.
func tlsOf(m *deployment.Machine) deployment.TLS {
	var own deployment.TLS
	switch m.Model {
	case "kafka":
		own = listenerTLS(m)
	case "rabbitmq":
		own.Clients = m.Items.Get("listeners.tcp") == "none" &&
			slices.ContainsFunc(m.Items, func(it source.Item) bool { return strings.HasPrefix(it.Name, "listeners.ssl.") })
	}
	return deployment.TLS{Clients: own.Clients || m.TLS.Clients, Servers: own.Servers || m.TLS.Servers}
}

// listenerTLS reads the listeners of a Kafka broker. Clients use those that servers do not, or else the inter-broker one.
func listenerTLS(m *deployment.Machine) deployment.TLS {
	protocols := map[string]string{}
	for entry := range strings.SplitSeq(strings.ToUpper(source.Unquoted(m.Items.Get("listener.security.protocol.map"))), ",") {
		name, protocol, _ := strings.Cut(entry, ":")
		protocols[strings.TrimSpace(name)] = protocol
	}
	plain := func(l deployment.Listener) bool { return !encrypts(cmp.Or(protocols[l.Name], l.Name)) }
	between := deployment.Listener{Name: m.InterBrokerName()}
	written := cmp.Or(m.Items.Get("advertised.listeners"), m.Items.Get("listeners"))
	listeners := slices.DeleteFunc(deployment.ListenersOf(written), func(l deployment.Listener) bool {
		return slices.Contains(m.ControllerListeners(), l.Name)
	})
	if len(listeners) > 1 {
		listeners = slices.DeleteFunc(listeners, func(l deployment.Listener) bool { return l.Name == between.Name })
	}
	return deployment.TLS{Clients: len(listeners) > 0 && !slices.ContainsFunc(listeners, plain), Servers: !plain(between)}
}

// encrypts reports whether a security protocol of Kafka uses TLS.
func encrypts(protocol string) bool {
	return slices.Contains([]string{"SSL", "SASL_SSL"}, strings.ToUpper(strings.TrimSpace(protocol)))
}
