// Package auditrecord declares the JSON of an audit, which package audit writes and the gate compares (report.go). Each cluster
// has a Record, so that the gate need not read a sentence. The package stands apart so that users of the gate do not link the importer.
//
// It may import the packages that gate may import, and needs only result.
package auditrecord

import "github.com/mqsim/mqsim/result"

// Record is a cluster's configuration, and what each failure did to its topics or queues.
type Record struct {
	// Scenario names the scenario that has the cluster, if one does.
	Scenario string `json:"scenario,omitempty"`
	// Settings has the simulated settings by their key in a scenario's system. Those of a topic or queue are streams.NAME.KEY.
	Settings map[string]SimulatedSetting `json:"settings"`
	// Inherited has the values of a topic that sets nothing, where they are not the defaults.
	Inherited map[string]string `json:"inherited,omitempty"`
	// Topics has, for each topic or queue, the simulated kinds that stand for it; none for a temporary queue.
	Topics map[string][]int `json:"topics"`
	// Guarantees name the settings that allow a loss or duplicates.
	Guarantees []result.Promise `json:"guarantees,omitempty"`
	Effects    []Effect         `json:"effects,omitempty"`
	// WithObjections says that the effects include objections. Those of an audit before 0.6.0 do not.
	WithObjections bool `json:"with_objections,omitempty"`
	// Fixed are the effects with all fixes, and so include what those cost.
	Fixed []Effect `json:"fixed,omitempty"`
	// Servers has, for each failure of one server, all servers that are configured like it, and for which it therefore stands.
	Servers map[string][]string `json:"servers,omitempty"`
	Margins Margins             `json:"margins,omitempty"`
	// Subjects has the topics and settings that a finding from the files is about, by its ID.
	Subjects map[string][]string `json:"subjects,omitempty"`
	// Declared has the topics and queues of the files, as VHOST/NAME outside the default virtual host. The value says that an operator
	// or Terraform deletes durable messages when the resource is removed.
	Declared map[string]bool `json:"declared,omitempty"`
	// Storage is missing in audits before 0.7.0, and for servers whose data the files do not locate.
	Storage []Storage `json:"storage,omitempty"`

	// Runs has one for each seed of TrackedFailure, if the extent is Tracked.
	Runs []*result.Result `json:"-"`
	// Digest is set in an Outline. Clusters with equal digests have equal effects.
	Digest string `json:"-"`
}

// AutomaticTopics is the name in Record.Topics of those that clients create by using them. It is missing if a named topic with
// no more replicas stands for them.
const AutomaticTopics = "automatically created topics"

// KnownDefect is the ID of the finding about the defects of a version. Its subjects are all those that the cluster has, also
// if they are in no finding. An audit before 0.8.0 has no such subjects.
const KnownDefect = "known-defect"

// PredatesDefects reports whether the audit is from before 0.8.0, which added known defects and the limits of topics and queues.
func (r *Record) PredatesDefects() bool {
	_, isRecorded := r.Subjects[KnownDefect]
	return !isRecorded
}

// SimulatedSetting is a value, with the file:line that sets it and the default that it replaces.
type SimulatedSetting struct {
	Value   string `json:"value"`
	At      string `json:"at,omitempty"`
	Default string `json:"default,omitempty"`
	// Topic names the topic or queue, if the setting is its own.
	Topic string `json:"topic,omitempty"`
	// Shared is the key of all brokers, if the setting is that of one. Where they differ, each has an entry.
	Shared string `json:"shared,omitempty"`
}

// Symptom is a way in which clients suffer from a failure, or else a result.ObjectionKind that none of these measures.
type Symptom string

// The symptoms.
const (
	Lost    Symptom = "lost"
	Expired Symptom = "expired"
	Skipped Symptom = "skipped"
	Writes  Symptom = "writes"
	Reads   Symptom = "reads"
)

// IsLoss reports whether the symptom costs messages, and not time.
func (s Symptom) IsLoss() bool { return s == Lost || s == Expired || s == Skipped }

// IsOutage reports whether the symptom is measured in seconds.
func (s Symptom) IsOutage() bool { return s == Writes || s == Reads }

// IsObjection reports whether the symptom is a kind of objection that is neither a loss nor an outage.
func (s Symptom) IsObjection() bool { return !s.IsLoss() && !s.IsOutage() }

// AllKinds is the kind of an effect on consumer groups, whichever topic they read, or on the cluster itself.
const AllKinds = -1

// Effect is what a failure did to a kind of topics or queues.
type Effect struct {
	// Failure is the ID of the event.
	Failure string  `json:"failure"`
	Kind    int     `json:"kind"`
	Symptom Symptom `json:"symptom"`
	// Joining says that it affects only the consumers that start during the failure.
	Joining bool `json:"joining,omitempty"`
	// Rare says that so few sends fail that it is no finding, although it lasts long enough for one.
	Rare bool `json:"rare,omitempty"`
	// Size is in messages or seconds; null for an outage that lasts until the repair.
	Size result.Number `json:"size"`
	// Found is the number of seeds on which it is bad enough for a finding, of those that ran.
	Found int `json:"found"`
	Seeds int `json:"seeds"`
}
