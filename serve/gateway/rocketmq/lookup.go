package rocketmq

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Places in a record with IPv4 hosts (CommitLog.MessageExtEncoder).
const (
	recordQueue     = 12
	recordStoreHost = 64
	recordBodyLen   = 84
	recordBody      = 88
)

// recordParts are a record's end.
type recordParts struct {
	topicAt    int // where the length of the topic stands
	properties []byte
}

// readRecord finds them; false if the record breaks off.
func readRecord(b []byte) (r recordParts, ok bool) {
	if len(b) < store.Overhead {
		return r, false
	}
	at := recordBody + uint64(binary.BigEndian.Uint32(b[recordBodyLen:]))
	if at+1 > uint64(len(b)) || at+1+uint64(b[at])+2 > uint64(len(b)) {
		return r, false
	}
	r.topicAt = int(at)
	rest := b[at+1+uint64(b[at]):]
	n := int(binary.BigEndian.Uint16(rest))
	if n > len(rest)-2 {
		return r, false
	}
	r.properties = rest[2 : 2+n]
	return r, true
}

// record is a copy of the record at a place of a broker's log, nil if there is none.
func (g *Gateway) record(h *sim.Host, at int64) []byte {
	log := g.c.Log(h)
	var cur store.Cursor
	if log == nil || at < 0 || !log.Record(at, &cur) {
		return nil
	}
	refs, _ := log.ReadRange(at, int(cur.Record.Size()), nil)
	return g.W.Arena.Join(refs, int(cur.Record.Size()))
}

// storeHost is the address of a door as records have it. An IPv6 address has no room there.
// An offset message ID contains this address, so a lookup by such an ID needs an advertised IPv4 address.
func (g *Gateway) storeHost(door int) (b [8]byte) {
	at := g.Address(door)
	if ip, err := netip.ParseAddr(at.Host); err == nil && ip.Is4() {
		four := ip.As4()
		copy(b[:], four[:])
	}
	binary.BigEndian.PutUint32(b[4:], uint32(at.Port))
	return b
}

// rehost writes into a record where outside clients reach the broker that stored it: a message's id leads them there.
func (g *Gateway) rehost(record []byte) {
	if len(record) < store.Overhead {
		return
	}
	h := g.c.StoredAt(store.Addr{IP: [4]byte(record[recordStoreHost:])})
	for i, d := range g.Doors() {
		if d.Host == h {
			host := g.storeHost(i)
			copy(record[recordStoreHost:], host[:])
		}
	}
}

func (k *call) viewMessage() {
	at := k.q.number("offset", -1)
	k.c.look(func() {
		r := &command{body: k.g.record(k.c.host, at)}
		k.g.rehost(r.body)
		if r.body == nil {
			r.code, r.remark = int(wire.SystemError), "can not find message by the offset, "+strconv.FormatInt(at, 10)
		}
		k.answer(r, uint32(r.code))
	})
}

// maxFound is defaultQueryMaxNum.
const maxFound = 32

// queryMessage finds messages by a key or by their UNIQ_KEY, which the index has under the same name.
func (k *call) queryMessage() {
	q := k.q
	topic, most := q.text("topic"), min(max(q.small("maxNum", maxFound), 1), maxFound)
	from, to := q.number("beginTimestamp", 0), q.number("endTimestamp", 1<<62)
	k.c.look(func() {
		r := &command{}
		if log := k.g.c.Log(k.c.host); log != nil {
			for _, at := range slices.Sorted(slices.Values(log.Lookup(topic, q.text("key"), int(most)))) {
				var cur store.Cursor
				if log.Record(at, &cur) && cur.Record.StoreTimestamp() >= from && cur.Record.StoreTimestamp() <= to {
					b := k.g.record(k.c.host, at)
					k.g.rehost(b)
					r.body = append(r.body, b...)
				}
			}
		}
		r.setNumber("indexLastUpdateTimestamp", 0)
		r.setNumber("indexLastUpdatePhyoffset", 0)
		if r.body == nil {
			r.code, r.remark = int(wire.QueryNotFound), "can not find message, maybe time range not correct"
		}
		k.answer(r, uint32(r.code))
	})
}

// rewrite returns a copy of a record with another topic, queue and properties.
func rewrite(record []byte, topic string, queue int32, properties []byte) []byte {
	r, ok := readRecord(record)
	if !ok {
		return record
	}
	be := binary.BigEndian
	out := append([]byte(nil), record[:r.topicAt]...)
	out = append(append(out, byte(len(topic))), topic...)
	out = append(be.AppendUint16(out, uint16(len(properties))), properties...)
	be.PutUint32(out, uint32(len(out)))
	be.PutUint32(out[recordQueue:], uint32(queue))
	return out
}
