package wire

import (
	"encoding/binary"
	"slices"
	"strconv"
)

// Props are the properties that few messages have. Messages share them; they never change.
type Props struct {
	Headers    string // the field table as it is encoded, with its length; "": none
	Expiration string // milliseconds as text; "": none
	Priority   uint8  // 0 is that of messages without one
	Deaths     []Death
	Copies     []string // the routing keys in the headers CC and BCC: the message goes there, too (sender-selected distribution)
}

// Death is one entry of the header x-death: how often a queue gave a message away for a reason, and what led
// it there. The latest comes first (dlx.md, rabbit_dead_letter.erl).
type Death struct {
	Queue, Reason string
	Exchange      string
	Keys          []string // its own routing key, and those in CC
	Count         int64
	Time          int64  // in seconds since 1970
	Expiration    string // the property that ended with it
}

// Reasons of a death.
const (
	DeadExpired  = "expired"
	DeadRejected = "rejected"
	DeadMaxLen   = "maxlen"
	// DeadDeliveries: it came back to a quorum queue too often.
	DeadDeliveries = "delivery_limit"
)

// size is what the properties take beside flags and delivery_mode.
func (p *Props) size() int {
	if p == nil {
		return 0
	}
	n := len(p.Headers)
	if p.Expiration != "" {
		n += short(p.Expiration)
	}
	if p.Priority > 0 {
		n++
	}
	return n
}

// Lower is the stricter of a time to live and the message's own.
func (p *Props) Lower(ttl Limit) Limit {
	if p.Expiration == "" {
		return ttl
	}
	ms, err := strconv.ParseInt(p.Expiration, 10, 64)
	if err != nil {
		return ttl
	}
	return LimitOf(ms).lower(ttl)
}

// Died are the properties of a message that a queue gives away: one more death, and no expiration. rerouted: by another key
// than its own, which ends CC and BCC, too (rabbit_dead_letter:make_msg).
func (p *Props) Died(d Death, rerouted bool) *Props {
	d.Count = 1
	out := &Props{}
	var headers Table
	if p != nil {
		out.Priority, d.Expiration = p.Priority, p.Expiration
		headers = EncodedTable(p.Headers).Without("x-death", "x-first-death-reason", "x-first-death-queue", "x-first-death-exchange")
		d.Keys = append(d.Keys, headers.keys("CC")...)
		out.Copies = p.Copies
		if rerouted {
			out.Copies, headers = nil, headers.Without("CC", "BCC")
		}
		for _, old := range p.Deaths {
			if old.Queue == d.Queue && old.Reason == d.Reason { // it stays as it was the first time
				old.Count++
				d = old
				continue
			}
			out.Deaths = append(out.Deaths, old)
		}
	}
	out.Deaths = append([]Death{d}, out.Deaths...)
	out.Headers = string(append(headers, deathHeaders(out.Deaths)...).Bytes())
	return out
}

// Circles says whether a queue that is about to get a dead message has had it before, and nobody rejected it
// since: such a message is dropped (rabbit_dead_letter:is_cycle).
func (p *Props) Circles(queue string) bool {
	i := slices.IndexFunc(p.Deaths, func(d Death) bool { return d.Queue == queue })
	return i >= 0 && !slices.ContainsFunc(p.Deaths[:i+1], func(d Death) bool { return d.Reason == DeadRejected })
}

// deathHeaders are x-death, an array of tables, and x-first-death-reason, -queue and -exchange.
func deathHeaders(deaths []Death) Table {
	var list []Field
	for _, d := range deaths {
		var keys []Field
		for _, key := range d.Keys {
			keys = append(keys, Text("", key))
		}
		t := Table{Number("count", d.Count), Text("reason", d.Reason), Text("queue", d.Queue),
			{"time", 'T', binary.BigEndian.AppendUint64(nil, uint64(d.Time))}, Text("exchange", d.Exchange), Array("routing-keys", keys...)}
		if d.Expiration != "" {
			t = append(t, Text("original-expiration", d.Expiration))
		}
		list = append(list, Nested("", t))
	}
	first := deaths[len(deaths)-1]
	return Table{Array("x-death", list...), Text("x-first-death-reason", first.Reason), Text("x-first-death-queue", first.Queue),
		Text("x-first-death-exchange", first.Exchange)}
}

// ReadProps are the properties with these headers, as a client or a disk has them.
func ReadProps(headers, expiration string) *Props {
	p := &Props{Headers: headers, Expiration: expiration}
	t := EncodedTable(headers)
	p.Copies = append(t.keys("CC"), t.keys("BCC")...)
	deaths, _ := t.Find("x-death")
	for _, f := range deaths.Array() {
		if t := f.Table(); t != nil {
			p.Deaths = append(p.Deaths, readDeath(t))
		}
	}
	return p
}

func readDeath(t Table) Death {
	text := func(key string) string {
		f, _ := t.Find(key)
		return f.Text()
	}
	number := func(key string) int64 {
		f, _ := t.Find(key)
		n, _ := f.Number()
		return n
	}
	return Death{Queue: text("queue"), Reason: text("reason"), Exchange: text("exchange"), Keys: t.keys("routing-keys"), Count: number("count"),
		Time: number("time"), Expiration: text("original-expiration")}
}

// keys are the routing keys in a field (rabbit_basic:header_routes).
func (t Table) keys(name string) (out []string) {
	f, _ := t.Find(name)
	for _, x := range f.Array() {
		out = append(out, x.Text())
	}
	return out
}
