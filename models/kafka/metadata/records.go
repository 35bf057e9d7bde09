// Package metadata is what the metadata log of KRaft says: its records in the frame and field order of
// Kafka's own (metadata/src/main/resources/common/metadata/*.json, MetadataRecordSerde.java), and the
// [Image], the state of the cluster that they add up to (MetadataImage.java, with the rules of
// PartitionRegistration.merge). Controllers and brokers replay the same records into the same image.
package metadata

import "encoding/binary"

// Record is one change of the metadata.
type Record interface {
	api() int
	// version is the one in which a cluster of that level writes the record.
	version(level Level) int
	put(w *writer)
	get(r *reader)
}

// frameVersion opens every record (AbstractApiMessageSerde).
const frameVersion = 1

// Encode is the value of a record in the log of a cluster of that level: frame version, api key and version
// as unsigned varints, then the message.
func Encode(m Record, level Level) []byte {
	w := &writer{b: make([]byte, 0, 64), version: m.version(level)}
	w.uvarint(frameVersion)
	w.uvarint(m.api())
	w.uvarint(w.version)
	m.put(w)
	return w.b
}

// EncodeAll is the values of a list of records.
func EncodeAll(list []Record, level Level) [][]byte {
	out := make([][]byte, len(list))
	for i, m := range list {
		out[i] = Encode(m, level)
	}
	return out
}

// Decode reads a record back.
func Decode(b []byte) (Record, error) {
	frame, n := binary.Uvarint(b)
	if n <= 0 || frame != frameVersion {
		return nil, ErrMalformed
	}
	r := &reader{b: b[n:]}
	m := blank(r.uvarint())
	r.version = r.uvarint()
	if m == nil || r.bad || r.version > latest(m) {
		return nil, ErrMalformed
	}
	m.get(r)
	if r.bad || len(r.b) > 0 {
		return nil, ErrMalformed
	}
	return m, nil
}

// blank is an empty record of an api key (MetadataRecordType).
func blank(api int) Record {
	switch api {
	case 0:
		return &RegisterBroker{}
	case 2:
		return &Topic{}
	case 3:
		return &Partition{}
	case 4:
		return &Config{}
	case 5:
		return &PartitionChange{}
	case 12:
		return &FeatureLevel{}
	case 15:
		return &ProducerIDs{}
	case 17:
		return &BrokerChange{}
	case 20:
		return &NoOp{}
	}
	return nil
}

// RegisterBroker is RegisterBrokerRecord: a broker, fenced, under a new epoch.
type RegisterBroker struct {
	Broker      int32
	Incarnation UUID
	Epoch       int64
	Host        string
	Fenced      bool
	InShutdown  bool
	LogDirs     []UUID // that work
}

func (m *RegisterBroker) api() int { return 0 }

// version is MetadataVersion.registerBrokerRecordVersion.
func (m *RegisterBroker) version(level Level) int {
	switch {
	case level >= Directories:
		return 3
	case level >= level34:
		return 2
	}
	return 1
}

func (m *RegisterBroker) put(w *writer) {
	w.i32(m.Broker)
	if w.version >= 2 {
		w.bool(false) // isMigratingZkBroker
	}
	w.uuid(m.Incarnation)
	w.i64(m.Epoch)
	w.uvarint(1 + 2)
	for i, name := range [...]string{"PLAINTEXT", "REPLICATION"} {
		w.str(name)
		w.str(m.Host)
		w.i16(int16(9092 + i))
		w.i16(0)
		w.uvarint(0)
	}
	w.uvarint(1) // features
	w.uvarint(0) // rack: null
	w.bool(m.Fenced)
	w.bool(m.InShutdown)
	w.tags(tag{0, w.version >= 3 && len(m.LogDirs) > 0, func(w *writer) { w.uuids(m.LogDirs) }})
}

func (m *RegisterBroker) get(r *reader) {
	m.Broker = r.i32()
	if r.version >= 2 {
		r.bool()
	}
	m.Incarnation, m.Epoch = r.uuid(), r.i64()
	for range r.count() {
		if r.bad {
			return
		}
		r.str()
		m.Host = r.str()
		r.i16()
		r.i16()
		r.tags(nil)
	}
	r.count()
	r.str()
	m.Fenced = r.bool()
	if r.version >= 1 {
		m.InShutdown = r.bool()
	}
	r.tags(func(id int, f *reader) {
		if id == 0 {
			m.LogDirs = f.uuids()
		}
	})
}

// BrokerChange is BrokerRegistrationChangeRecord: Fenced is 1 for fencing, -1 for unfencing, 0 for
// neither; InShutdown is 1 when a controlled shutdown begins; LogDirs are those that still work, nil if none
// failed.
type BrokerChange struct {
	Broker     int32
	Epoch      int64
	Fenced     int8
	InShutdown int8
	LogDirs    []UUID
}

func (m *BrokerChange) api() int { return 17 }

// version is the first that has the field (ReplicationControlManager).
func (m *BrokerChange) version(Level) int {
	switch {
	case m.LogDirs != nil:
		return 2
	case m.InShutdown != 0:
		return 1
	}
	return 0
}

func (m *BrokerChange) put(w *writer) {
	w.i32(m.Broker)
	w.i64(m.Epoch)
	w.tags(
		tag{0, m.Fenced != 0, func(w *writer) { w.i8(m.Fenced) }},
		tag{1, m.InShutdown != 0, func(w *writer) { w.i8(m.InShutdown) }},
		tag{2, m.LogDirs != nil, func(w *writer) { w.uuids(m.LogDirs) }},
	)
}

func (m *BrokerChange) get(r *reader) {
	m.Broker, m.Epoch = r.i32(), r.i64()
	r.tags(func(id int, f *reader) {
		switch id {
		case 0:
			m.Fenced = f.i8()
		case 1:
			m.InShutdown = f.i8()
		case 2:
			m.LogDirs = f.uuids()
		}
	})
}

// Topic is TopicRecord.
type Topic struct {
	Name string
	ID   UUID
}

func (m *Topic) api() int          { return 2 }
func (m *Topic) version(Level) int { return 0 }
func (m *Topic) put(w *writer)     { w.str(m.Name); w.uuid(m.ID); w.uvarint(0) }
func (m *Topic) get(r *reader)     { m.Name, m.ID = r.str(), r.uuid(); r.tags(nil) }

// Partition is PartitionRecord: a whole state.
type Partition struct {
	Partition      int32
	Topic          UUID
	Replicas       []int32
	ISR            []int32
	Removing       []int32 // replicas that leave with the reassignment under way
	Adding         []int32 // replicas that come
	Leader         int32
	LeaderEpoch    int32
	PartitionEpoch int32
	Recovering     bool
	Dirs           []UUID // log directory of each replica
	ELR            []int32
	LastKnownELR   []int32
}

func (m *Partition) api() int                { return 3 }
func (m *Partition) version(level Level) int { return partitionVersion(level) }

// partitionVersion is MetadataVersion.partitionRecordVersion.
func partitionVersion(level Level) int {
	switch {
	case level >= level40:
		return 2
	case level >= Directories:
		return 1
	}
	return 0
}

func (m *Partition) put(w *writer) {
	w.i32(m.Partition)
	w.uuid(m.Topic)
	w.ids(m.Replicas)
	w.ids(m.ISR)
	w.ids(m.Removing)
	w.ids(m.Adding)
	w.i32(m.Leader)
	w.i32(m.LeaderEpoch)
	w.i32(m.PartitionEpoch)
	if w.version >= 1 {
		w.uuids(m.Dirs)
	}
	w.tags(
		tag{0, m.Recovering, func(w *writer) { w.i8(1) }},
		tag{1, w.version >= 2 && len(m.ELR) > 0, func(w *writer) { w.ids(m.ELR) }},
		tag{2, w.version >= 2 && len(m.LastKnownELR) > 0, func(w *writer) { w.ids(m.LastKnownELR) }},
	)
}

func (m *Partition) get(r *reader) {
	m.Partition, m.Topic = r.i32(), r.uuid()
	m.Replicas, m.ISR = r.list(), r.list()
	m.Removing, m.Adding = some(r.list()), some(r.list())
	m.Leader, m.LeaderEpoch, m.PartitionEpoch = r.i32(), r.i32(), r.i32()
	if r.version >= 1 {
		m.Dirs = r.uuids()
	}
	r.tags(func(id int, f *reader) {
		switch id {
		case 0:
			m.Recovering = f.i8() == 1
		case 1:
			m.ELR = f.ids()
		case 2:
			m.LastKnownELR = f.ids()
		}
	})
}

// some is a list that is nil if it is empty.
func some(ids []int32) []int32 {
	if len(ids) == 0 {
		return nil
	}
	return ids
}

// NoChange is PartitionChange.Leader when the leader, and so the leader epoch, stays
// (LeaderConstants.NO_LEADER_CHANGE). To name the present leader again raises the epoch.
const NoChange int32 = -2

// NoLeader is a partition without leader.
const NoLeader int32 = -1

// PartitionChange is PartitionChangeRecord: what is nil or NoChange stays; a list that is empty but not
// nil becomes empty. Recovery is 0 or 1, -1 for no change.
type PartitionChange struct {
	Partition    int32
	Topic        UUID
	ISR          []int32
	Leader       int32
	Replicas     []int32
	Removing     []int32
	Adding       []int32
	Recovery     int8
	Dirs         []UUID
	ELR          []int32
	LastKnownELR []int32
}

func (m *PartitionChange) api() int                { return 5 }
func (m *PartitionChange) version(level Level) int { return partitionVersion(level) }

func (m *PartitionChange) put(w *writer) {
	w.i32(m.Partition)
	w.uuid(m.Topic)
	w.tags(
		tag{0, m.ISR != nil, func(w *writer) { w.ids(m.ISR) }},
		tag{1, m.Leader != NoChange, func(w *writer) { w.i32(m.Leader) }},
		tag{2, m.Replicas != nil, func(w *writer) { w.ids(m.Replicas) }},
		tag{3, m.Removing != nil, func(w *writer) { w.ids(m.Removing) }},
		tag{4, m.Adding != nil, func(w *writer) { w.ids(m.Adding) }},
		tag{5, m.Recovery >= 0, func(w *writer) { w.i8(m.Recovery) }},
		tag{6, m.ELR != nil, func(w *writer) { w.ids(m.ELR) }},
		tag{7, m.LastKnownELR != nil, func(w *writer) { w.ids(m.LastKnownELR) }},
		tag{8, m.Dirs != nil, func(w *writer) { w.uuids(m.Dirs) }},
	)
}

func (m *PartitionChange) get(r *reader) {
	m.Partition, m.Topic = r.i32(), r.uuid()
	m.Leader, m.Recovery = NoChange, -1
	r.tags(func(id int, f *reader) {
		switch id {
		case 0:
			m.ISR = f.ids()
		case 1:
			m.Leader = f.i32()
		case 2:
			m.Replicas = f.ids()
		case 3:
			m.Removing = f.ids()
		case 4:
			m.Adding = f.ids()
		case 5:
			m.Recovery = f.i8()
		case 6:
			m.ELR = f.ids()
		case 7:
			m.LastKnownELR = f.ids()
		case 8:
			m.Dirs = f.uuids()
		}
	})
}

// Types of a ConfigRecord's resource (ConfigResource.Type).
const (
	TopicConfig  int8 = 2
	BrokerConfig int8 = 4
)

// Config is ConfigRecord: a setting of a topic, or of a broker by its id, "" for all brokers.
type Config struct {
	Type     int8
	Resource string
	Name     string
	Value    string
}

func (m *Config) api() int          { return 4 }
func (m *Config) version(Level) int { return 0 }

func (m *Config) put(w *writer) {
	w.i8(m.Type)
	w.str(m.Resource)
	w.str(m.Name)
	w.str(m.Value)
	w.uvarint(0)
}

func (m *Config) get(r *reader) {
	m.Type = r.i8()
	m.Resource, m.Name, m.Value = r.str(), r.str(), r.str()
	r.tags(nil)
}

// FeatureLevel is FeatureLevelRecord: metadata.version, eligible.leader.replicas.version.
type FeatureLevel struct {
	Name  string
	Level int16
}

func (m *FeatureLevel) api() int          { return 12 }
func (m *FeatureLevel) version(Level) int { return 0 }
func (m *FeatureLevel) put(w *writer)     { w.str(m.Name); w.i16(m.Level); w.uvarint(0) }
func (m *FeatureLevel) get(r *reader)     { m.Name, m.Level = r.str(), r.i16(); r.tags(nil) }

// ProducerIDs is ProducerIdsRecord: a broker took the block that ends before Next.
type ProducerIDs struct {
	Broker int32
	Epoch  int64
	Next   int64
}

func (m *ProducerIDs) api() int          { return 15 }
func (m *ProducerIDs) version(Level) int { return 0 }
func (m *ProducerIDs) put(w *writer)     { w.i32(m.Broker); w.i64(m.Epoch); w.i64(m.Next); w.uvarint(0) }
func (m *ProducerIDs) get(r *reader) {
	m.Broker, m.Epoch, m.Next = r.i32(), r.i64(), r.i64()
	r.tags(nil)
}

// NoOp is NoOpRecord: it keeps the log, and with it the high watermark, moving.
type NoOp struct{}

func (m *NoOp) api() int          { return 20 }
func (m *NoOp) version(Level) int { return 0 }
func (m *NoOp) put(w *writer)     { w.uvarint(0) }
func (m *NoOp) get(r *reader)     { r.tags(nil) }
