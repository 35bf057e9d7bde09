package auditrecord

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/mqsim/mqsim/result"
)

// Schema is the value of the key "schema" of an audit in JSON.
const Schema = "mqsim.audit/v1"

// Report is the result of an audit.
type Report struct {
	Schema   string     `json:"schema"`
	Version  string     `json:"version"`
	Engine   string     `json:"engine,omitempty"`
	Clusters []*Cluster `json:"clusters"`
	// Errors are the deployments that are missing from Clusters because mqsim failed while it read or simulated them.
	Errors []Item `json:"errors,omitempty"`
}

// Cluster is the audit of one cluster.
type Cluster struct {
	Name    string `json:"name"`
	Model   string `json:"model"`
	Version string `json:"version"`
	// Size describes its servers and its version.
	Size result.Text `json:"size"`
	// Reading is what the audit understood of the files.
	Reading Reading `json:"reading,omitzero"`
	// Conditional says that Reading.Unread is not empty or that the cluster probably cannot work, so the real cluster may
	// differ from the simulated one.
	Conditional bool `json:"conditional,omitempty"`
	// Unseen says that no file lists the topics or queues, so that the audit holds only for those with the defaults.
	Unseen result.Text `json:"unseen,omitzero"`
	// Unconfirmed says that producers wait for no acknowledgement, so every message that they send counts as acknowledged.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
	// Ignored is what the user has suppressed. It fails no gate.
	Ignored []Item `json:"ignored,omitempty"`
	// Hosts are the simulated servers.
	Hosts []Host `json:"hosts,omitempty"`
	// Findings are in the order in which their fixes were tested, each on top of those before it.
	Findings []Finding `json:"findings"`
	// Events are the simulated failures.
	Events []Event `json:"events"`
	// Expected tells the objections of Events that are no finding, because they belong to the failure itself.
	Expected []result.Text `json:"expected,omitempty"`
	// Shorter is a change that shortens the longest outage that is too short to be a finding.
	Shorter Advice `json:"shorter,omitzero"`
	// Also are fixes for well-known mistakes that no single failure shows.
	Also []Advice `json:"also"`
	// Design lists the limits that remain with all fixes.
	Design []result.Text `json:"design"`
	// Caveats name what the files set and the simulation does not model, although it can change the outcome.
	Caveats []result.Text `json:"caveats,omitempty"`
	// Assumed lists the assumptions about servers, clients and load, with the flags that change them.
	Assumed []result.Text `json:"assumed"`
	// Record is what mqsim compare judges.
	Record *Record `json:"record,omitempty"`
	// Source is set by compare --against. It is never stored, because a digest can betray a password.
	Source Source `json:"-"`
}

// Severity ranks findings.
type Severity string

// The severities, from the highest.
const (
	Critical Severity = "critical" // acknowledged messages are lost, or the cluster does not work without any failure
	High     Severity = "high"     // service does not resume until the failed host is back, or a run has another objection
	Medium   Severity = "medium"   // service resumes late, or redundancy is reduced
)

// Finding is a weakness that costs acknowledged messages, causes a long outage, or leaves a run with another objection.
type Finding struct {
	ID       string      `json:"id"`
	Severity Severity    `json:"severity,omitempty"`
	Title    result.Text `json:"title"`
	// Healthy says that the problem exists without any failure.
	Healthy bool `json:"healthy,omitempty"`
	// Introduced says that the problem arises only with the fixes before it. Only audits of earlier releases have it.
	Introduced bool `json:"introduced,omitempty"`
	// Failures are the IDs of the events that show it; empty if it follows from the files alone.
	Failures []string `json:"failures,omitempty"`
	// Checks are the IDs with which the finding can be ignored.
	Checks []string `json:"checks,omitempty"`
	// Affects names the topics or queues.
	Affects result.Text   `json:"affects,omitzero"`
	Effects []result.Text `json:"effects"`
	// Cause is what blocked service or harmed the messages in the simulation.
	Cause result.Text `json:"cause,omitzero"`
	// Settings are the current values of what Change changes, or else of what Cause names.
	Settings []Setting `json:"settings,omitempty"`
	// Change is the fix, spelt as in the files; empty if no simulated change helps. With a Plan, it describes a new cluster.
	Change []result.Text `json:"change,omitempty"`
	// Plan is set if the change is a migration.
	Plan *result.Plan `json:"plan,omitempty"`
	// Where says which servers get the settings of a fix, and what their restart does.
	Where result.Text `json:"where,omitzero"`
	// After is the result of the simulation with the fix, Price is its trade-off, and Note has its preconditions.
	After result.Text `json:"after,omitzero"`
	Price result.Text `json:"price,omitzero"`
	Note  result.Text `json:"note,omitzero"`
	// Loss says that the cluster loses acknowledged messages, or that consumer groups skip them.
	Loss bool `json:"loss"`
	// Outage is the longest outage in seconds; null if it lasts until the host is back.
	Outage result.Number `json:"outage"`
	// At are the places in the files that the finding is about, as file:line:column.
	At []string `json:"at,omitempty"`
	// Places are the same places for programs.
	Places []Place `json:"places,omitempty"`

	// The other fields serve the audit that is running, and are not stored.
	Aspect           result.Text `json:"-"` // what tells it from other findings with the same title
	Subjects         []string    `json:"-"` // see Record.Subjects
	Dependent        bool        `json:"-"` // it appears only with the fixes before it
	HasObjection     bool        `json:"-"` // one of its effects is an objection that is neither a loss nor an outage
	NeedsMixedClient bool        `json:"-"` // it needs traits of two client libraries
	Unnamed          bool        `json:"-"` // it affects only the topics that get the default replication factor and that no file names
}

// Event is one simulated failure. Writes and Reads are the longest outage of any topic or queue in seconds; null if
// it lasts until the host is back.
type Event struct {
	ID   string      `json:"id"`
	Text result.Text `json:"text"`
	// Downtime has the metrics write_downtime and read_downtime of the failure's runs, or null if an outage lasts until the repair.
	// DowntimeAfter is the same with all fixes. Before 0.9.0, both had the longest outage.
	Downtime      result.Downtime `json:"downtime,omitzero"`
	DowntimeAfter result.Downtime `json:"downtime_after,omitzero"`
	// LongestOutage is the larger of the metrics write_outage and read_outage, or null as in Downtime.
	LongestOutage result.Number `json:"longest_outage,omitzero"`
	// Writes and Reads decide the findings. They are for how long sends failed or messages waited before the repair.
	Writes result.Number `json:"writes"`
	Reads  result.Number `json:"reads"`
	// Lost says that acknowledged messages are lost, are skipped or expire.
	Lost bool `json:"lost"`
	// Expired and ExpiredAfter say that Lost and LostAfter hold only because of a configured retention, TTL or length limit.
	Expired      bool `json:"expired,omitempty"`
	ExpiredAfter bool `json:"expired_after,omitempty"`
	// Objections are the kinds that some seed has, apart from those that Writes, Reads and Lost measure. They are separated by
	// spaces, so that events stay comparable.
	Objections string `json:"objections,omitempty"`
	// Seeds is the number of seeds with which it was simulated.
	Seeds int `json:"seeds,omitempty"`
	// Found says that a finding is about the event.
	Found bool `json:"found"`
	// WritesAfter, ReadsAfter and LostAfter are the same figures with all fixes, and without any migration.
	WritesAfter result.Number `json:"writes_after"`
	ReadsAfter  result.Number `json:"reads_after"`
	LostAfter   bool          `json:"lost_after,omitempty"`
	// Inherent says that no setting prevents the event, so its effects are no finding.
	Inherent bool `json:"inherent,omitempty"`
	// LossOnly says that some clients must be down during the event, so its downtime is no finding.
	LossOnly bool `json:"loss_only,omitempty"`
	// Planned says that no host fails unexpectedly: the event is the healthy run or a rolling restart.
	Planned bool `json:"planned,omitempty"`
	// Introduced says that only the cluster with the fixes has the server that fails. Only audits of earlier releases have it.
	Introduced bool `json:"introduced,omitempty"`
	// Unplayed says why the event could not be simulated. Its figures then mean nothing.
	Unplayed result.Text `json:"-"`
	// UnplayedAfter says why the event could not be simulated with the fixes.
	UnplayedAfter result.Text `json:"-"`
}

// eventJSON is an Event in a file, where each language of Unplayed has a key of its own.
type eventJSON struct {
	eventFields
	English string      `json:"unplayed,omitempty"`
	Chinese string      `json:"unplayed_zh,omitempty"`
	After   result.Text `json:"unplayed_after,omitzero"`
}

// eventFields is an Event without its methods.
type eventFields Event

// MarshalJSON writes the keys of eventJSON.
func (e Event) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(eventJSON{eventFields: eventFields(e), English: e.Unplayed.En, Chinese: e.Unplayed.Zh, After: e.UnplayedAfter})
	return b.Bytes(), err
}

// UnmarshalJSON reads the keys of eventJSON.
func (e *Event) UnmarshalJSON(data []byte) error {
	var stored eventJSON
	err := json.Unmarshal(data, &stored)
	*e = Event(stored.eventFields)
	e.Unplayed = result.Text{En: stored.English, Zh: stored.Chinese}
	e.UnplayedAfter = stored.After
	return err
}

// Advice is a recommended change with its reason.
type Advice struct {
	Change result.Text `json:"change"`
	Why    result.Text `json:"why"`
	// At is where the change belongs.
	At Place `json:"at,omitzero"`
}

// Reading is what the audit understood of the files.
type Reading struct {
	// Files are the files that were read: the given ones, and those that they name.
	Files []string `json:"files,omitempty"`
	// Servers are the services, resources and files that were taken as servers.
	Servers []Item `json:"servers,omitempty"`
	// Zones are the availability zones and racks.
	Zones []Item `json:"zones,omitempty"`
	// Topics are the kinds of topics or queues that were simulated.
	Topics []Item `json:"topics,omitempty"`
	// Settings are the values that decide the findings.
	Settings []Setting `json:"settings,omitempty"`
	// Skipped is what was left out and cannot change the result.
	Skipped []Item `json:"skipped,omitempty"`
	// Unread is what looks like configuration and was not read or not simulated.
	Unread []Item `json:"unread,omitempty"`
	// Warnings are the other warnings of mqsim import. They do not make the result conditional.
	Warnings []Item `json:"warnings,omitempty"`
}

// Item is something in the files, with what was made of it.
type Item struct {
	Name result.Text `json:"name"`
	Text result.Text `json:"text"`
	At   Place       `json:"at,omitzero"`
	// Assumed says of an item of Reading.Unread that it was read, and that the simulation rests on an assumption about it.
	Assumed bool `json:"assumed,omitempty"`
	// OverLimit says of an item of Reading.Unread that it was left out because of a limit of mqsim. It fails every gate.
	OverLimit bool `json:"over_limit,omitempty"`
	// ID is that with which an item of Reading.Unread can be ignored, or with which one of Cluster.Ignored was.
	ID string `json:"id,omitempty"`
}

// Setting is a value with its origin.
type Setting struct {
	// Key is the name of the setting as the files spell it.
	Key   string `json:"key"`
	Value string `json:"value"`
	// Of names the topics, queues or hosts that have this value, if not all have it.
	Of   result.Text `json:"of,omitzero"`
	From Origin      `json:"from"`
	// At is where a file sets the value, or else where it would be set.
	At Place `json:"at,omitzero"`
	// Under is the key of a manifest or of Helm values under which it would be set.
	Under string `json:"under,omitempty"`

	// The other fields serve the audit that is running, and are not stored.
	DefaultOf   result.Text `json:"-"` // the chart, operator or service whose default it is
	Written     string      `json:"-"` // the value in the files, if Value stands in for it
	LineUnknown bool        `json:"-"` // a template computes the value, so that At has only its file
}

// Origin says where a value comes from. The importer declares its values.
type Origin string

// Place is a position in a file. Lines and columns count from 1, and columns count characters.
type Place struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}

// String returns file:line:column, or "" for the zero Place.
func (p Place) String() string {
	if p == (Place{}) {
		return ""
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

// Short returns file:line, or "" for the zero Place.
func (p Place) Short() string {
	if p == (Place{}) {
		return ""
	}
	return p.File + ":" + strconv.Itoa(p.Line)
}

// Host is a simulated server.
type Host struct {
	// Name is the name that causes use, and Alias the name in the files, if they have one.
	Name  string      `json:"name"`
	Alias string      `json:"alias,omitempty"`
	Role  result.Text `json:"role"`
	// Coordinator says that the server stores no messages: it is a controller, a ZooKeeper server or a NameServer.
	Coordinator bool `json:"coordinator,omitempty"`
	// Zone names its availability zone or rack, and Machine the first server on the same machine.
	Zone    result.Text `json:"zone,omitzero"`
	Machine string      `json:"machine"`
	// Failures are the IDs of the events in which it fails.
	Failures []string `json:"failures,omitempty"`
}
