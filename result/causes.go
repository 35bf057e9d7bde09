package result

// Part is one stretch of an outage: what it was spent on, and the setting that decides how long that takes.
type Part struct {
	From Number `json:"from"`
	To   Number `json:"to"`
	// Kind is a word for programs; see the constants.
	Kind string `json:"kind"`
	// Host is where the wait was; empty if it was nobody's in particular.
	Host string `json:"host,omitempty"`
	// Text continues the length of the part: "16 s while broker-1 is down".
	Text Text `json:"text"`
	// Setting is the one that decides, as --set takes it after the system's name
	// (broker.zookeeper.session.timeout.ms), and Value what it was; empty if no setting does.
	Setting string `json:"setting,omitempty"`
	Value   string `json:"value,omitempty"`
}

// The kinds of parts.
const (
	PartSilence     = "silence"     // somebody was dead or cut off and nobody had judged it so yet
	PartElection    = "election"    // servers agreed on who takes over
	PartRecovery    = "recovery"    // a server started, read its disk, caught up or synchronised
	PartFault       = "fault"       // nothing could go on before the fault itself was lifted
	PartAsk         = "ask"         // service was there and the client had not asked again
	PartService     = "service"     // the request that ended the outage
	PartUnexplained = "unexplained" // no cause was found
)

// Moment is one entry of a run's timeline.
type Moment struct {
	T    Number `json:"t"`
	Host string `json:"host,omitempty"`
	Text Text   `json:"text"`
	// Details continues the Text of a scene with the workload and further settings.
	Details Text `json:"details,omitzero"`
	// Because is the cause of an incident or a harm.
	Because Text `json:"because,omitzero"`
	// Reruns says what else it depends on, as reruns have shown.
	Reruns Text `json:"reruns,omitzero"`
	// Kind is one of the Moment… constants.
	Kind string `json:"kind"`
	// Fault names the fault or operation that it begins. Files from before 0.9.0 lack it.
	Fault string `json:"fault,omitempty"`
	// Minor moments are left out where room is short.
	Minor bool `json:"minor,omitempty"`
}

// GivenUp is a group of messages that no server stored, by what the application was told last.
type GivenUp struct {
	Status   string   `json:"status"`
	Count    int64    `json:"count"`
	Why      Text     `json:"why,omitzero"` // the client's rule: "this client does not send it to another master"
	Source   string   `json:"source,omitempty"`
	Examples []string `json:"examples"`
}

// Advice is the effect of one mitigation on one metric, found by repeating the run with and without the change. A
// mitigation that improves several metrics has one entry for each; that for the worst problem comes first.
type Advice struct {
	// For is the metric: lost, write_downtime, failed_sends and so on, or else the harm discarded. Scope is only set in files of earlier builds.
	For   string `json:"for"`
	Scope string `json:"scope,omitempty"`
	// Set are the changes as --set takes them.
	Set []string `json:"set"`
	// Action says in words what is done, if the changes are not only settings: "running 4 consumers instead of 1".
	Action Text `json:"action,omitzero"`
	// Label names the main change of a migration in a few words, and counts the others.
	Label Text `json:"label,omitzero"`
	// Before and After are the metric with the first of Seeds, and Worst is its highest value after the change with any
	// of Seeds. Open says that Before is a lower bound, because service had not resumed.
	Before Number   `json:"before"`
	After  Number   `json:"after"`
	Worst  Number   `json:"worst,omitempty"`
	Open   bool     `json:"open,omitempty"`
	Seeds  []uint64 `json:"seeds,omitempty"`
	// Without and With are the worst figures of all seeds without and with the change.
	Without WorstSeed `json:"without,omitzero"`
	With    WorstSeed `json:"with,omitzero"`
	// Shown has the figures of the seed that reports show, with the change. It is absent if the change has not run with that seed.
	Shown *WorstSeed `json:"shown,omitempty"`
	// LightSeeds and Rate are only in files of earlier releases, which ran some of Seeds with only Rate messages per second.
	LightSeeds []uint64 `json:"light_seeds,omitempty"`
	Rate       Number   `json:"rate,omitempty"`
	// Price has the throughput if the change has lowered it, and the median latency before the faults (p50) if it has moved that.
	Price []Change `json:"price,omitempty"`
	// AckReplicas is set if the change lets fewer replicas suffice for an acknowledgement. It has their number without and with it.
	AckReplicas [2]int `json:"ack_replicas,omitzero"`
	// Rejection says why a row is no fix.
	Rejection Text `json:"rejection,omitzero"`
	// Widens, Remains, Stuck, Gap and Becomes are only in files of earlier releases. With tells what they told.
	Widens  []Widening `json:"widens,omitempty"`
	Remains []Change   `json:"remains,omitempty"`
	Stuck   bool       `json:"stuck,omitempty"`
	Gap     *Change    `json:"gap,omitempty"`
	Becomes *Change    `json:"becomes,omitempty"`
	// TradeOff is the cost of the setting that these runs need not show.
	TradeOff Text `json:"trade_off,omitzero"`
	// Note has the conditions that make the change safe, and what else has to be done, such as reassigning an existing topic.
	Note Text `json:"note,omitzero"`
	// Plan is set if the change is a migration. Set then describes a new cluster, and is no edit for a running one.
	Plan *Plan `json:"plan,omitempty"`
}

// Plan is a change of mode, membership, version, storage or queue type. Its end state was simulated, but not its steps.
type Plan struct {
	Goal Text `json:"goal"`
	// Links are the pages of the vendor's manual.
	Links []string `json:"links,omitempty"`
}

// Widening says on how many partitions or queues a kind of downtime occurs without and with a change, and out of how many.
type Widening struct {
	Metric   string `json:"metric"`
	Before   int    `json:"before"`
	BeforeOf int    `json:"before_of"`
	After    int    `json:"after"`
	AfterOf  int    `json:"after_of"`
}

// OthersRead is the EndedHow of a gap in which what waited went on waiting: the next message came in another partition.
const OthersRead = "others were read"
