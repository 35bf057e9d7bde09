package store

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/mqsim/mqsim/sim"
)

// Magic codes (CommitLog.MESSAGE_MAGIC_CODE, BLANK_MAGIC_CODE).
const (
	magicMessage = 0xDAA320A7
	magicBlank   = 0xCBD43194
)

// blankSize is what is left free at a file's end for the blank record
// (CommitLog.END_FILE_MIN_BLANK_LENGTH).
const blankSize = 8

// Offsets of a record's fields with IPv4 hosts, big-endian (CommitLog.MessageExtEncoder). From
// atBornHost on they move with the length of the hosts.
const (
	atTotal       = 0
	atMagic       = 4
	atCRC         = 8
	atQueueID     = 12
	atFlag        = 16
	atQueueOffset = 20
	atPhysical    = 28
	atSysFlag     = 36
	atBornTime    = 40
	atBornHost    = 48
	atStoreTime   = 56
	atStoreHost   = 64
	atReconsume   = 72
	atPrepared    = 76
	atBodyLen     = 84
	fixedSize     = 88 // up to the body, with IPv4 hosts
	// Overhead is the size of a record with IPv4 hosts without body, topic and properties
	// (CommitLog.calMsgLength).
	Overhead = fixedSize + 1 + 2
)

// Bits of SYSFLAG (MessageSysFlag).
const (
	SysCompressed  = 0x1
	SysTransaction = 0xC
	SysPrepared    = 0x4
	SysCommit      = 0x8
	SysRollback    = 0xC
	sysBornV6      = 0x10
	sysStoreV6     = 0x20
)

// Limits of a record (MessageExtEncoder, DefaultMessageStore.checkMessage).
const (
	maxTopic      = 127
	maxProperties = 1<<15 - 1
)

// Addr is an IPv4 host and port as a record has them.
type Addr struct {
	IP   [4]byte
	Port int32
}

func (a Addr) put(b []byte) {
	copy(b, a.IP[:])
	binary.BigEndian.PutUint32(b[4:], uint32(a.Port))
}

func addrAt(b []byte) Addr { return Addr{[4]byte(b), int32(binary.BigEndian.Uint32(b[4:]))} }

// Message is what a broker appends (MessageExtBrokerInner).
type Message struct {
	Topic         string
	QueueID       int32
	Flag          int32
	SysFlag       int32
	BornTimestamp int64 // milliseconds
	BornHost      Addr
	Reconsume     int32 // times it was consumed again
	Due           bool  // it has waited already, so its property DELAY is stored without effect
	Prepared      int64 // physical offset of the prepared message of a transaction
	Body          sim.Ref
	Properties    []byte // encoded: name 0x01 value 0x02 ...
}

// size is the record's (CommitLog.calMsgLength).
func (m *Message) size() int {
	return Overhead + int(m.Body.Len) + len(m.Topic) + len(m.Properties)
}

// BodyCRC is UtilAll.crc32: CRC-32 without the sign bit.
func BodyCRC(b []byte) uint32 {
	if len(b) == 0 {
		return 0
	}
	return crc32.ChecksumIEEE(b) & 0x7FFFFFFF
}

// encode writes the record that was appended as p, but for its body: the fixed fields in f, and in b topic and
// properties with their lengths.
func (m *Message) encode(f *[fixedSize]byte, b []byte, p *Put, crc uint32, host Addr) {
	be := binary.BigEndian
	be.PutUint32(f[atTotal:], uint32(p.Size))
	be.PutUint32(f[atMagic:], magicMessage)
	be.PutUint32(f[atCRC:], crc)
	be.PutUint32(f[atQueueID:], uint32(m.QueueID))
	be.PutUint32(f[atFlag:], uint32(m.Flag))
	be.PutUint64(f[atQueueOffset:], uint64(p.QueueOffset))
	be.PutUint64(f[atPhysical:], uint64(p.Offset))
	be.PutUint32(f[atSysFlag:], uint32(m.SysFlag))
	be.PutUint64(f[atBornTime:], uint64(m.BornTimestamp))
	m.BornHost.put(f[atBornHost:])
	be.PutUint64(f[atStoreTime:], uint64(p.StoreTime))
	host.put(f[atStoreHost:])
	be.PutUint32(f[atReconsume:], uint32(m.Reconsume))
	be.PutUint64(f[atPrepared:], uint64(m.Prepared))
	be.PutUint32(f[atBodyLen:], m.Body.Len)
	b[0] = byte(len(m.Topic))
	b = b[1+copy(b[1:], m.Topic):]
	be.PutUint16(b, uint16(len(m.Properties)))
	copy(b[2:], m.Properties)
}
