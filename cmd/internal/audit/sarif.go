package audit

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// The types of this file are the parts of SARIF 2.1.0 that an audit uses. They include all that GitHub's "SARIF support
// for code scanning" marks as required, apart from a fingerprint that its upload action adds; see separateAlerts.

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
	FullDescription  sarifMessage `json:"fullDescription"`
	Help             sarifMessage `json:"help"`
}

type sarifInvocation struct {
	ExecutionSuccessful bool `json:"executionSuccessful"`
	// Configuration has one notification for each cluster, with what was understood.
	Configuration []sarifNotification `json:"toolConfigurationNotifications,omitempty"`
	// Execution has one notification for each deployment that could not be audited.
	Execution []sarifNotification `json:"toolExecutionNotifications,omitempty"`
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
	Locations    []sarifLocation   `json:"locations"`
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
			EndLine     int `json:"endLine"`
			EndColumn   int `json:"endColumn"`
		} `json:"region"`
	} `json:"physicalLocation"`
}

// The keys of partialFingerprints.
const (
	ownFingerprint    = "mqsim/v1"
	githubFingerprint = "primaryLocationLineHash"
)

// sarifEscapes keeps a text from being read as a link (section 3.11.6).
var sarifEscapes = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`)

// sarifStatement is what a result says. Clusters that share a file can make the same statement.
type sarifStatement struct {
	rule, text string
	at         sarifLocation
}

// sarifWriter collects the results of a report.
type sarifWriter struct {
	translator
	report *Report
	run    sarifRun
	lines  map[string][]string // by file; nil for one that cannot be read
	added  map[sarifStatement]bool
}

func (r *Report) sarif(t translator) *sarifLog {
	w := &sarifWriter{translator: t, report: r, lines: map[string][]string{}, added: map[sarifStatement]bool{}}
	w.run = sarifRun{ColumnKind: "unicodeCodePoints", Results: []sarifResult{}, Invocations: []sarifInvocation{{ExecutionSuccessful: len(r.Errors) == 0}}}
	w.run.Tool.Driver = sarifDriver{Name: "mqsim audit", Version: r.Version, Rules: []sarifRule{}}
	for _, c := range r.Clusters {
		w.addCluster(c)
	}
	separateAlerts(w.run.Results)
	for _, item := range r.Errors {
		notes := &w.run.Invocations[0].Execution
		*notes = append(*notes, sarifNotification{"error", sarifMessage{sarifEscapes.Replace(t.say("%s: %s", item.Name, item.Text))}})
	}
	return &sarifLog{Schema: "https://json.schemastore.org/sarif-2.1.0.json", Version: "2.1.0", Runs: []sarifRun{w.run}}
}

func (w *sarifWriter) addCluster(c *auditrecord.Cluster) {
	t := w.translator
	v := viewOf(c, t)
	notes := &w.run.Invocations[0].Configuration
	*notes = append(*notes, sarifNotification{"note", sarifMessage{sarifEscapes.Replace(c.Name + "\n" + propertyLines(v.properties(t)))}})
	for i := range c.Findings {
		f, shown := &c.Findings[i], &v.Findings[i]
		level := "error"
		if shown.Severity == auditrecord.Medium {
			level = "warning"
		}
		w.add(c, f.ID, level, t.say("%s (%s)", shown.Title, shown.Label)+"\n"+shown.text(t), f.Affects.En+f.Title.En, f.Places...)
	}
	for _, item := range listInconclusive(c) {
		w.add(c, "inconclusive", "error", t.in(item.Name)+t.say(": ")+t.say("could not be simulated: %s", item.Text), item.Name.En)
	}
	for _, item := range c.Reading.Unread {
		level := "warning"
		if cmp.Or(w.report.gate, &Gate{}).rejectsUnread(item) {
			level = "error"
		}
		w.add(c, "unread", level, unreadMessage(item, t), item.Name.En, item.At)
	}
	for _, item := range c.Reading.Warnings {
		w.add(c, "warning", "note", t.say("%s: %s", item.Name, item.Text), item.Name.En+item.Text.En, item.At)
	}
	for _, a := range append([]auditrecord.Advice{c.Shorter}, c.Also...) {
		if !a.Change.IsZero() {
			w.add(c, "recommendation", "note", t.say("Recommended: %s: %s", a.Change, a.Why), a.Change.En, a.At)
		}
	}
}

// add adds a result. The identity tells the results of a rule apart, however the lines of the files move. A result
// without a place stands where the cluster is defined, because GitHub shows none that lacks a location.
func (w *sarifWriter) add(c *auditrecord.Cluster, id, level, text, identity string, places ...auditrecord.Place) {
	res := sarifResult{RuleID: c.Model + "/" + id, Level: level, Message: sarifMessage{sarifEscapes.Replace(strings.TrimSpace(text))}}
	sum := sha256.Sum256([]byte(c.Name + "\n" + res.RuleID + "\n" + identity))
	res.RuleIndex, res.Fingerprints = w.ruleIndex(res.RuleID, ruleOf(id)), map[string]string{ownFingerprint: hex.EncodeToString(sum[:8])}
	first := cmp.Or(places...)
	for _, s := range c.Reading.Settings {
		first = cmp.Or(first, s.At)
	}
	locations := []sarifLocation{w.locate(first)}
	for _, at := range places[:min(len(places), maxListed)] {
		if at != (auditrecord.Place{}) {
			locations = sliceutil.AppendNew(locations, w.locate(at))
		}
	}
	res.Locations, res.Related = locations[:1], locations[1:]
	if statement := (sarifStatement{res.RuleID, res.Message.Text, locations[0]}); !w.added[statement] {
		w.added[statement] = true
		w.run.Results = append(w.run.Results, res)
	}
}

// separateAlerts gives distinct fingerprints to the results that share a rule and a line. GitHub tells alerts apart only by
// rule, file and primaryLocationLineHash, which its upload action computes from the text of the line. The action keeps a
// value that is present, but logs a warning (src/fingerprints.ts of github/codeql-action), so other results get none.
func separateAlerts(results []sarifResult) {
	type alert struct {
		rule, file string
		line       int
	}
	alertOf := func(res sarifResult) alert {
		at := res.Locations[0].Physical
		return alert{res.RuleID, at.Artifact.URI, at.Region.StartLine}
	}
	sharing, seen := map[alert]int{}, map[string]int{}
	for _, res := range results {
		sharing[alertOf(res)]++
	}
	for _, res := range results {
		if own := res.Fingerprints[ownFingerprint]; sharing[alertOf(res)] > 1 {
			seen[own]++
			res.Fingerprints[githubFingerprint] = own + ":" + strconv.Itoa(seen[own]) // the form of the action's values
		}
	}
}

// ruleIndex returns the index of a rule, which it adds for its first result.
func (w *sarifWriter) ruleIndex(id string, r rule) int {
	rules := &w.run.Tool.Driver.Rules
	if i := slices.IndexFunc(*rules, func(known sarifRule) bool { return known.ID == id }); i >= 0 {
		return i
	}
	full := i18n.Textf("%s. %s", r.summary, r.basis)
	help := sentences(full, i18n.T("Run mqsim audit -v on the same files to see every simulated failure and all that was read."))
	*rules = append(*rules, sarifRule{id, sarifMessage{w.say(r.summary)}, sarifMessage{w.in(full)}, sarifMessage{w.in(help)}})
	return len(*rules) - 1
}

// linesOf returns the lines of a file, or nil if it is none of the repository.
func (w *sarifWriter) linesOf(file string) []string {
	lines, known := w.lines[file]
	if !known && w.report.open != nil {
		if data, err := w.report.open(file); err == nil {
			lines = strings.Split(string(data), "\n")
		}
		w.lines[file] = lines
	}
	return lines
}

// locate returns the region from a place to the end of its line. It keeps a relative path relative, so that a code host
// resolves it against the root of the repository.
func (w *sarifWriter) locate(at auditrecord.Place) (l sarifLocation) {
	if w.report.anchor != "" && w.linesOf(at.File) == nil {
		at = auditrecord.Place{File: w.report.anchor}
	}
	uri := url.URL{Path: filepath.ToSlash(filepath.Clean(at.File))}
	if filepath.IsAbs(at.File) {
		uri.Scheme, uri.Path = "file", "/"+strings.TrimPrefix(uri.Path, "/")
	}
	l.Physical.Artifact.URI = uri.String()
	region := &l.Physical.Region
	region.StartLine, region.StartColumn = max(at.Line, 1), max(at.Column, 1)
	region.EndLine, region.EndColumn = region.StartLine, region.StartColumn
	if lines := w.linesOf(at.File); region.EndLine <= len(lines) {
		region.EndColumn = max(region.EndColumn, 1+utf8.RuneCountInString(strings.TrimRight(lines[region.EndLine-1], " \t\r")))
	}
	return l
}

// FindAnchor returns a default for Options.Anchor: the first of some paths, or else of the clusters' files, that can be read. It is "" if none can.
func FindAnchor(paths []string, clusters []*importer.Cluster, open func(string) ([]byte, error)) string {
	names := slices.Clone(paths)
	for _, c := range clusters {
		names = append(names, c.At.File)
	}
	for _, name := range names {
		if _, err := open(name); err == nil {
			return name
		}
	}
	return ""
}
