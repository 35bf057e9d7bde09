package auditrecord

// Storage is where a server, or several that are alike, keep their data.
type Storage struct {
	// Role is broker, controller or zookeeper. A broker that is also a controller counts as a broker.
	Role    string     `json:"role"`
	Servers int        `json:"servers"`
	At      string     `json:"at"` // file:line
	Volumes []VolumeID `json:"volumes"`
}

// VolumeID has the names that together select some stored data, such as those of a cluster, its namespace and its node pool, by their
// keys in the files. If one of them changes, the server gets other data.
type VolumeID map[string]string

// Unknown stands in a VolumeID for a name, or a part of one, that the files leave open.
const Unknown = "*"
