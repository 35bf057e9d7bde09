package gate

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/plain"
	"github.com/mqsim/mqsim/result"
)

// This file reads as much of mqsim.audit/v1 as a comparison needs. Package audit documents the keys; to import it would make
// every user of the gate link the importer.

// Audit is the JSON of mqsim audit, of this release or an earlier one. The zero Audit has no clusters.
type Audit struct {
	file struct {
		Schema, Version, Engine string
		Clusters                []auditedCluster
		Errors                  []auditedItem
	}
}

type auditedCluster struct {
	Name, Model string
	Version     string
	Hosts       []auditedHost
	Reading     struct {
		Settings []struct {
			Key, Value string
			At         place
		}
		Files          []string
		Topics, Unread []auditedItem
	}
	Unseen   result.Text
	Findings []auditedFinding
	Events   []auditedEvent
	Record   *auditrecord.Record
}

type auditedHost struct {
	Name, Machine string
	Zone          result.Text
	Coordinator   bool
}

// hasHostOf reports whether the cluster has the server whose own setting a key is.
func (c *auditedCluster) hasHostOf(key string) bool {
	return slices.ContainsFunc(c.Hosts, func(h auditedHost) bool { return strings.HasPrefix(key, "hosts."+h.Name+".") })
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

type auditedItem struct {
	Name, Text result.Text
	At         place
	Assumed    bool
	OverLimit  bool `json:"over_limit"`
}

type auditedFinding struct {
	ID, Severity     string
	Healthy          bool
	Title            result.Text
	Effects          []result.Text
	Failures, Checks []string
	Places           []place
}

// locate adds the first known place to a text.
func locate(text result.Text, places ...place) result.Text {
	if at := cmp.Or(places...).String(); at != "" {
		return i18n.Textf("%s (%s)", text, at)
	}
	return text
}

// hasDefect reports whether something does not work even without a failure. The present state of a partition does not count.
func (c *auditedCluster) hasDefect() bool {
	return slices.ContainsFunc(c.Findings, func(f auditedFinding) bool { return f.Healthy && f.ID != "offline" && f.ID != "below-min-isr" })
}

// isDown reports whether a kind of topics takes no writes even without a failure. The runs decide that and not the findings,
// because a mistake in the files is simulated as if it were fixed.
func (c *auditedCluster) isDown(kind int) bool {
	return c.findEvent(healthyID).Unplayed != "" || slices.ContainsFunc(c.Record.Effects, func(e auditrecord.Effect) bool {
		return e.Failure == healthyID && e.Kind == kind && e.Symptom == auditrecord.Writes && e.Size.IsNever()
	})
}

type auditedEvent struct {
	ID, Unplayed                     string
	UnplayedZH                       string `json:"unplayed_zh"`
	Text                             result.Text
	Writes, Reads                    result.Number
	Lost, Found, Planned, Introduced bool
	Inherent                         bool
	LossOnly                         bool `json:"loss_only"`
	Seeds                            int
}

type place struct {
	File string
	Line int
}

func (p place) String() string {
	if p.File == "" {
		return ""
	}
	return p.File + ":" + strconv.Itoa(p.Line)
}

// ReadAudit decodes an audit. It returns nil and no error for a file of another kind.
func ReadAudit(name string, data []byte) (*Audit, error) {
	a := new(Audit)
	err := json.Unmarshal(plain.Read(data).Text, &a.file)
	switch {
	case a.file.Schema != "mqsim.audit/v1": // the reader of results reports syntax errors
		return nil, nil
	case err != nil:
		return nil, i18n.Errorf("%s: %w", name, err)
	case len(a.file.Clusters)+len(a.file.Errors) == 0, slices.ContainsFunc(a.file.Clusters, func(c auditedCluster) bool { return len(c.Events) == 0 }):
		return nil, i18n.Errorf("%s: the audit has no simulated failures", name)
	}

	for i := range a.file.Clusters {
		c := &a.file.Clusters[i]
		c.Events = slices.DeleteFunc(c.Events, func(e auditedEvent) bool { return e.Introduced })
		if c.Record != nil { // a credential explains no problem, and an audit from before 0.8.0 has its value
			maps.DeleteFunc(c.Record.Settings, func(key string, s auditrecord.Setting) bool { return credential.Is(key, s.Value) })
		}
	}
	result.MakePlain(&a.file)
	return a, nil
}

// run names a cluster as the lines of --accept do: by its scenario and system, or by its deployment and broker.
func (c *auditedCluster) run() Run {
	if c.Record != nil && c.Record.Scenario != "" {
		return Run{Scenario: c.Record.Scenario, System: c.Name}
	}
	return Run{Scenario: joinWords(c.Name), System: c.Model, path: c.findSource().Path}
}

func joinWords(name string) string { return strings.Join(strings.Fields(name), "-") }

// findSource returns the place of the cluster in its repository. That of a stored audit is zero.
func (c *auditedCluster) findSource() auditrecord.Source {
	if c.Record == nil || c.Record.Source == nil {
		return auditrecord.Source{}
	}
	return *c.Record.Source
}

// isSame reports whether two items are about the same thing, although the two audits may have run in different folders.
func (item auditedItem) isSame(other auditedItem) bool {
	return path.Base(item.Name.En) == path.Base(other.Name.En)
}

// deriveRecord returns what an audit without a record tells: the deciding settings, and the worst effects on any topic.
func (c *auditedCluster) deriveRecord() *auditrecord.Record {
	r := &auditrecord.Record{Settings: map[string]auditrecord.Setting{}, Topics: map[string][]int{"": {0}}}
	for _, s := range c.Reading.Settings {
		r.Settings[s.Key] = auditrecord.Setting{Value: s.Value, At: s.At.String()}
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
