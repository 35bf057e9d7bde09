package audit

import (
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
)

// The types of this file are the parts of SARIF 2.1.0 that an audit uses.

type sarifLog struct {
	Schema  string     `json:"$schema"`
	Version string     `json:"version"`
	Runs    []sarifRun `json:"runs"`
}

type sarifRun struct {
	Tool struct {
		Driver sarifDriver `json:"driver"`
	} `json:"tool"`
	Invocations []sarifInvocation `json:"invocations"`
	ColumnKind  string            `json:"columnKind"`
	Results     []sarifResult     `json:"results"`
}

type sarifDriver struct {
	Name    string      `json:"name"`
	Version string      `json:"version"`
	Rules   []sarifRule `json:"rules"`
}

type sarifRule struct {
	ID               string       `json:"id"`
	ShortDescription sarifMessage `json:"shortDescription"`
}

type sarifInvocation struct {
	ExecutionSuccessful bool `json:"executionSuccessful"`
	// Configuration has one notification for each cluster, with what was understood.
	Configuration []sarifNotification `json:"toolConfigurationNotifications,omitempty"`
}

type sarifNotification struct {
	Level   string       `json:"level"`
	Message sarifMessage `json:"message"`
}

type sarifResult struct {
	RuleID       string            `json:"ruleId"`
	RuleIndex    int               `json:"ruleIndex"`
	Level        string            `json:"level"`
	Message      sarifMessage      `json:"message"`
	Locations    []sarifLocation   `json:"locations,omitempty"`
	Related      []sarifLocation   `json:"relatedLocations,omitempty"`
	Fingerprints map[string]string `json:"partialFingerprints"`
}

type sarifMessage struct {
	Text string `json:"text"`
}

type sarifLocation struct {
	Physical struct {
		Artifact struct {
			URI string `json:"uri"`
		} `json:"artifactLocation"`
		Region struct {
			StartLine   int `json:"startLine"`
			StartColumn int `json:"startColumn"`
		} `json:"region"`
	} `json:"physicalLocation"`
}

// sarifEscapes keeps a text from being read as a link (section 3.11.6).
var sarifEscapes = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`)

func (r *Report) sarif(t translator) *sarifLog {
	run := sarifRun{ColumnKind: "unicodeCodePoints", Results: []sarifResult{}}
	run.Tool.Driver = sarifDriver{Name: "mqsim audit", Version: r.Version, Rules: []sarifRule{}}
	invocation := sarifInvocation{ExecutionSuccessful: true}
	for _, c := range r.Clusters {
		v := c.view(t)
		var understood []string
		for _, p := range v.properties(t) {
			understood = append(understood, p.Name+": "+p.Value)
		}
		invocation.Configuration = append(invocation.Configuration,
			sarifNotification{"note", sarifMessage{sarifEscapes.Replace(c.Name + "\n" + strings.Join(understood, "\n"))}})
		for i := range c.Findings {
			f, shown := &c.Findings[i], &v.Findings[i]
			level := "error"
			if shown.Severity == Medium {
				level = "warning"
			}
			run.add(c, f.ID, shown.Title, level, t.say("%s (%s)", shown.Title, shown.Label)+"\n"+shown.text(), f.Affects.En+f.Title.En, f.Places...)
		}
		for _, item := range c.inconclusive() {
			text := t.in(item.Name) + t.say(": ") + t.say("could not be simulated: %s", item.Text)
			run.add(c, "inconclusive", t.say("A failure could not be simulated"), "error", text, item.Name.En)
		}
		for _, item := range c.Reading.Unread {
			run.add(c, "unread", t.say("Configuration was not read, or is uncertain"), "warning", unreadMessage(item, t), item.Name.En, item.At)
		}
		for _, item := range c.Reading.Warnings {
			run.add(c, "warning", t.say("Warnings about the files"), "note", t.say("%s: %s", item.Name, item.Text), item.Name.En+item.Text.En, item.At)
		}
		for _, a := range append([]Advice{c.Shorter}, c.Also...) {
			if !a.Change.IsZero() {
				text := t.in(i18n.Textf("Recommended: %s: %s", a.Change, a.Why))
				run.add(c, "recommendation", t.say("Recommended change"), "note", text, a.Change.En, a.At)
			}
		}
	}
	run.Invocations = []sarifInvocation{invocation}
	return &sarifLog{Schema: "https://json.schemastore.org/sarif-2.1.0.json", Version: "2.1.0", Runs: []sarifRun{run}}
}

// add adds a result and, if it is the first of its rule, the rule. The identity tells the rule's results apart, however
// the lines of the files move. A result without a place stands at the cluster's first server.
func (run *sarifRun) add(c *Cluster, id, description, level, text, identity string, places ...Place) {
	id = c.Model + "/" + id
	rules := &run.Tool.Driver.Rules
	index := slices.IndexFunc(*rules, func(r sarifRule) bool { return r.ID == id })
	if index < 0 {
		index, *rules = len(*rules), append(*rules, sarifRule{id, sarifMessage{description}})
	}
	sum := sha256.Sum256([]byte(c.Name + "\n" + id + "\n" + identity))
	res := sarifResult{RuleID: id, RuleIndex: index, Level: level, Message: sarifMessage{sarifEscapes.Replace(strings.TrimSpace(text))},
		Fingerprints: map[string]string{"mqsim/v1": hex.EncodeToString(sum[:8])}}
	if places = slices.DeleteFunc(slices.Clone(places), func(p Place) bool { return p == Place{} }); len(places) == 0 {
		for _, s := range c.Reading.Settings {
			if len(places) == 0 {
				places = appendNew(places, s.At)
			}
		}
	}
	for i, at := range places {
		if i == 0 {
			res.Locations = append(res.Locations, locationOf(at))
		} else {
			res.Related = append(res.Related, locationOf(at))
		}
	}
	run.Results = append(run.Results, res)
}

// locationOf keeps a relative path relative, so that a code host resolves it against the root of the repository.
func locationOf(at Place) (l sarifLocation) {
	uri := url.URL{Path: filepath.ToSlash(filepath.Clean(at.File))}
	if filepath.IsAbs(at.File) {
		uri.Scheme, uri.Path = "file", "/"+strings.TrimPrefix(uri.Path, "/")
	}
	l.Physical.Artifact.URI = uri.String()
	l.Physical.Region.StartLine, l.Physical.Region.StartColumn = at.Line, at.Column
	return l
}
