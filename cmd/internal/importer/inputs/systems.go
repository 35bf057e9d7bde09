package inputs

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// ClustersOf returns a cluster for each system of a scenario.
func ClustersOf(s *scenarios.Scenario) (clusters []*importer.Cluster) {
	for _, sys := range s.Systems {
		clusters = append(clusters, ClusterOf(s, sys))
	}
	return clusters
}

// ClusterOf returns the cluster of a scenario's system, with the places of its settings.
func ClusterOf(sc *scenarios.Scenario, sys *scenarios.System) *importer.Cluster {
	place := func(p models.Pos) importer.Place { return importer.Place{File: sc.File, Line: p.Line, Col: p.Col} }
	locate := func(values []importer.Value, lists ...models.Settings) {
		for _, entry := range slices.Concat(lists...) {
			if i := slices.IndexFunc(values, func(v importer.Value) bool { return v.Name == entry.Name }); i >= 0 {
				values[i].At = place(entry.Pos)
			}
		}
	}
	c := importer.Of(sys)
	c.Scenario, c.At = sc.Name, place(sys.Pos)
	locate(c.Topology, sys.Sections[models.Topology])
	for section := range c.Settings {
		locate(c.Settings[section], sys.Sections[section])
	}
	for i := range sys.Streams {
		s := &sys.Streams[i]
		locate(c.Streams[i].Settings, sys.Sections[models.Topic], sys.Sections[models.Queue], s.Topic, s.Queue)
		locate(c.Streams[i].Policy, sys.Sections[models.Policy], s.Policy)
	}

	var producers, consumers []models.Settings
	for _, s := range sys.Streams {
		for _, g := range s.Producers {
			producers = append(producers, g.Settings)
		}
		for _, g := range s.Consumers {
			consumers = append(consumers, g.Settings)
		}
	}
	c = addClientSettings(c, models.ProducerSection, producers)
	c = addClientSettings(c, models.ConsumerSection, consumers)
	locate(c.Settings[models.ProducerSection], producers...)
	locate(c.Settings[models.ConsumerSection], consumers...)
	return c
}

// messageSettings say where and when single messages are delivered. They belong to the load, which an audit replaces.
var messageSettings = []string{"exchange", "routing_key", "expiration", "x-stream-offset", "tags", "subExpression", "delayTimeLevel"}

// addClientSettings returns the cluster with the settings that all its producers, or all its consumers, have in their streams.
// An audit has one kind of client, so it lists the other settings as uncertain.
func addClientSettings(c *importer.Cluster, section models.Section, clients []models.Settings) *importer.Cluster {
	for _, entry := range slices.Concat(clients...) {
		if slices.Contains(messageSettings, entry.Name) || entry.Value == credential.Redacted {
			continue
		}

		differs := func(other models.Settings) bool {
			value, _ := other.Get(entry.Name)
			return value != entry.Value
		}
		if !slices.ContainsFunc(clients, differs) {
			c = c.With(section, entry.Name, entry.Value)
			continue
		}
		c.Reading.Unread = append(c.Reading.Unread, importer.Omission{Name: entry.Name, Assumed: true,
			At:  importer.Place{File: c.At.File, Line: entry.Pos.Line, Col: entry.Pos.Col},
			Why: i18n.T("it differs between the clients, and only the system's own value was simulated")})
	}
	return c
}
