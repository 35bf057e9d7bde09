package auditrecord

// Margins has, for each measure of redundancy, how many failures each of its subjects tolerates. A subject is a topic, a queue,
// a setting or a server, or "" for the whole cluster.
type Margins map[string]map[string]int

// The measures that an audit records. The gate derives others from the hosts and the topics.
const (
	// Replicas counts the replicas that can fail until one is left.
	Replicas = "replicas"
	// Majority counts the members that can fail until a majority is left.
	Majority = "majority"
	// Volume is 1 for a server whose data outlives its container. A colon and the server's role follow it.
	Volume = "volume"
)

// Set records the margin of a subject.
func (m Margins) Set(measure, subject string, failures int) {
	if m[measure] == nil {
		m[measure] = map[string]int{}
	}
	m[measure][subject] = failures
}
