package gate

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

// This file reads an audit, and answers the questions that a comparison asks about one of its clusters.

// ReadAudit decodes an audit of this release or an earlier one. It returns nil and no error for a file of another kind.
func ReadAudit(name string, data []byte) (*auditrecord.Report, error) {
	r := new(auditrecord.Report)
	text := textfile.Decode(data)
	err := json.Unmarshal(text, r)
	lacksEvents := func(c *auditrecord.Cluster) bool { return c == nil || len(c.Events) == 0 }
	switch {
	case r.Schema != auditrecord.Schema: // the reader of results reports syntax errors
		return nil, nil
	case err != nil:
		return nil, i18n.Errorf("%s: %w", name, err)
	case len(r.Clusters)+len(r.Errors) == 0, slices.ContainsFunc(r.Clusters, lacksEvents):
		return nil, i18n.Errorf("%s: the audit has no simulated failures", name)
	}
	if err := textfile.CheckUTF8(name, text); err != nil {
		return nil, err
	}

	for _, c := range r.Clusters { // earlier releases also list the failures that only the cluster with the fixes can have
		c.Events = slices.DeleteFunc(c.Events, func(e auditrecord.Event) bool { return e.Introduced })
	}
	result.MakePlain(r)
	return r, nil
}

// auditedCluster is a cluster of an audit, as the gate judges it.
type auditedCluster auditrecord.Cluster

// listClusters returns the clusters of an audit without their credentials, which explain no problem. An audit from before 0.8.0 has their values.
func listClusters(r *auditrecord.Report) (list []auditedCluster) {
	for _, original := range r.Clusters {
		c := auditedCluster(*original)
		if c.Record != nil {
			c.Record = new(*c.Record)
			c.Record.Settings = maps.Clone(c.Record.Settings)
			maps.DeleteFunc(c.Record.Settings, func(key string, s auditrecord.SimulatedSetting) bool { return credential.Is(key, s.Value) })
		}
		list = append(list, c)
	}
	return list
}

// hasHostOf reports whether the cluster has the server whose own setting a key is.
func (c *auditedCluster) hasHostOf(key string) bool {
	return slices.ContainsFunc(c.Hosts, func(h auditrecord.Host) bool { return strings.HasPrefix(key, "hosts."+h.Name+".") })
}

// hasSetting reports whether any part of the cluster sets something.
func (c *auditedCluster) hasSetting(name string) bool {
	for key := range c.Record.Settings {
		if strings.HasSuffix(key, "."+name) {
			return true
		}
	}
	return false
}

// locate adds the first known place to a text.
func locate(text result.Text, places ...auditrecord.Place) result.Text {
	if at := cmp.Or(places...).Short(); at != "" {
		return i18n.Textf("%s (%s)", text, at)
	}
	return text
}

// hasDefect reports whether something does not work even without a failure. The present state of a partition does not count.
func (c *auditedCluster) hasDefect() bool {
	return slices.ContainsFunc(c.Findings, func(f auditrecord.Finding) bool { return f.Healthy && f.ID != "offline" && f.ID != "below-min-isr" })
}

// isDown reports whether a kind of topics takes no writes even without a failure. The runs decide that and not the findings,
// because a mistake in the files is simulated as if it were fixed.
func (c *auditedCluster) isDown(kind int) bool {
	return !c.findEvent(healthyID).Unplayed.IsZero() || slices.ContainsFunc(c.Record.Effects, func(e auditrecord.Effect) bool {
		return e.Failure == healthyID && e.Kind == kind && e.Symptom == auditrecord.Writes && e.Size.IsNever()
	})
}

func (c *auditedCluster) isOfScenario() bool { return c.Record != nil && c.Record.Scenario != "" }

// run names a cluster as the lines of --accept do: by its scenario and system, or by its deployment and broker.
func (c *auditedCluster) run() Run {
	if c.isOfScenario() {
		return Run{Scenario: c.Record.Scenario, System: c.Name}
	}
	return Run{Scenario: joinWords(c.Name), System: c.Model, path: c.Source.Path}
}

func joinWords(name string) string { return strings.Join(strings.Fields(name), "-") }

// findUnread returns what the audit has not read under the name of another audit's item. The two may have run in different folders.
func (c *auditedCluster) findUnread(item auditrecord.Item) []auditrecord.Item {
	return slices.DeleteFunc(slices.Clone(c.Reading.Unread), func(own auditrecord.Item) bool { return path.Base(own.Name.En) != path.Base(item.Name.En) })
}

// hasHostsOf reports whether two clusters have the same servers in the same failure domains.
func (c *auditedCluster) hasHostsOf(other *auditedCluster) bool {
	return slices.EqualFunc(c.Hosts, other.Hosts, func(a, b auditrecord.Host) bool {
		return a.Name == b.Name && a.Machine == b.Machine && a.Zone == b.Zone && a.Coordinator == b.Coordinator
	})
}

// hasTopicsOf reports whether two audits have simulated the same kinds of topics, from the same lines.
func (c *auditedCluster) hasTopicsOf(other *auditedCluster) bool {
	return slices.EqualFunc(c.Reading.Topics, other.Reading.Topics, func(a, b auditrecord.Item) bool {
		return a.Name == b.Name && a.Text == b.Text && a.At.Short() == b.At.Short()
	})
}

// deriveRecord returns what an audit without a record tells: the deciding settings, and the worst effects on any topic.
func (c *auditedCluster) deriveRecord() *auditrecord.Record {
	r := &auditrecord.Record{Settings: map[string]auditrecord.SimulatedSetting{}, Topics: map[string][]int{"": {0}}}
	for _, s := range c.Reading.Settings {
		r.Settings[s.Key] = auditrecord.SimulatedSetting{Value: s.Value, At: s.At.Short()}
	}

	for _, e := range c.Events {
		add := func(symptom auditrecord.Symptom, size result.Number, found bool) {
			one := auditrecord.Effect{Failure: e.ID, Symptom: symptom, Size: size, Seeds: 1}
			if found && e.Found {
				one.Found = 1
			}
			r.Effects = append(r.Effects, one)
		}

		limit := 60 * second // in every release without a record
		if e.Planned {
			limit = 10 * second
		}
		add(auditrecord.Lost, one, e.Lost)
		add(auditrecord.Writes, e.Writes, !e.LossOnly && e.Writes.Cmp(limit) > 0)
		add(auditrecord.Reads, e.Reads, !e.LossOnly && e.Reads.Cmp(limit) > 0)
	}
	return r
}
