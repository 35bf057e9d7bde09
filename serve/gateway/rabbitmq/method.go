package rabbitmq

import (
	"encoding/binary"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// id is class and method (amqp0-9-1.xml).
type id uint32

func newID(class, method uint16) id { return id(class)<<16 | id(method) }

// Those that are more than a message to a node, or from one.
const (
	connectionStartOk      id = 10<<16 | 11
	connectionTuneOk       id = 10<<16 | 31
	connectionOpen         id = 10<<16 | 40
	connectionClose        id = 10<<16 | 50
	connectionCloseOk      id = 10<<16 | 51
	connectionSecureOk     id = 10<<16 | 21
	connectionUpdateSecret id = 10<<16 | 70
	channelOpen            id = 20<<16 | 10
	channelFlow            id = 20<<16 | 20
	channelClose           id = 20<<16 | 40
	channelCloseOk         id = 20<<16 | 41
	exchangeDeclare        id = 40<<16 | 10
	queueDeclare           id = 50<<16 | 10
	basicQos               id = 60<<16 | 10
	basicPublish           id = 60<<16 | 40
	basicRecoverAsync      id = 60<<16 | 100
)

// request is a method of a client on a channel.
type request struct {
	id     id
	m      wire.Method // for the node
	quiet  bool        // the client wants no answer
	active bool        // of channel.flow
	args   wire.Table
}

// readRequest reads a method that a channel takes; ok is false if it cannot be read, m is nil if it is not served.
func readRequest(channel uint16, b []byte) (q request, ok bool) {
	r := reader{b: b}
	ch := wire.Chan{Channel: channel}
	q.id = newID(r.short(), r.short())
	switch q.id {
	case channelOpen:
		r.text()
		q.m = &wire.ChannelOpen{Chan: ch}
	case channelClose:
		q.m = &wire.ChannelClose{Chan: ch, Code: r.short(), Text: r.text()}
		r.long()
	case exchangeDeclare:
		r.short()
		m := &wire.ExchangeDeclare{Chan: ch, Exchange: r.text(), Type: r.text()}
		m.Passive, m.Durable, m.AutoDelete, m.Internal, q.quiet = r.flag(0), r.flag(1), r.flag(2), r.flag(3), r.flag(4)
		r.octet()
		q.args = r.table()
		alternate, _ := q.args.Find("alternate-exchange")
		m.Alternate, q.m = alternate.Text(), m
	case 40<<16 | 20:
		r.short()
		q.m = &wire.ExchangeDelete{Chan: ch, Exchange: r.text(), IfUnused: r.flag(0)}
		q.quiet = r.flag(1)
		r.octet()
	case queueDeclare:
		r.short()
		m := &wire.QueueDeclare{Chan: ch, Queue: r.text()}
		m.Passive, m.Durable, m.Exclusive, m.AutoDelete, q.quiet = r.flag(0), r.flag(1), r.flag(2), r.flag(3), r.flag(4)
		r.octet()
		q.m, q.args = m, r.table()
	case 50<<16 | 20:
		r.short()
		m := &wire.QueueBind{Chan: ch, Queue: r.text(), Exchange: r.text(), Key: r.text()}
		q.quiet = r.flag(0)
		r.octet()
		m.Args, q.m = r.arguments(), m
	case 50<<16 | 50:
		r.short()
		q.m = &wire.QueueUnbind{Chan: ch, Queue: r.text(), Exchange: r.text(), Key: r.text(), Args: r.arguments()}
	case 40<<16 | 30:
		r.short()
		m := &wire.ExchangeBind{Chan: ch, To: r.text(), From: r.text(), Key: r.text()}
		q.quiet = r.flag(0)
		r.octet()
		m.Args, q.m = r.arguments(), m
	case 40<<16 | 40:
		r.short()
		m := &wire.ExchangeUnbind{Chan: ch, To: r.text(), From: r.text(), Key: r.text()}
		q.quiet = r.flag(0)
		r.octet()
		m.Args, q.m = r.arguments(), m
	case 50<<16 | 30:
		r.short()
		q.m = &wire.QueuePurge{Chan: ch, Queue: r.text()}
		q.quiet = r.flag(0)
		r.octet()
	case 50<<16 | 40:
		r.short()
		q.m = &wire.QueueDelete{Chan: ch, Queue: r.text(), IfUnused: r.flag(0), IfEmpty: r.flag(1)}
		q.quiet = r.flag(2)
		r.octet()
	case basicQos:
		size := r.long()
		if m := (&wire.Qos{Chan: ch, Prefetch: r.short(), Global: r.flag(0)}); size == 0 {
			q.m = m
		}
		r.octet()
	case 60<<16 | 20:
		r.short()
		m := &wire.Consume{Chan: ch, Queue: r.text(), Tag: r.text()}
		m.NoAck, m.Exclusive, q.quiet = r.flag(1), r.flag(2), r.flag(3)
		r.octet()
		q.m, q.args = m, r.table()
		consumeArgs(m, q.args)
	case 60<<16 | 30:
		q.m = &wire.Cancel{Chan: ch, Tag: r.text()}
		q.quiet = r.flag(0)
		r.octet()
	case basicPublish:
		r.short()
		m := &wire.Publish{Chan: ch}
		m.Header = &wire.Header{Exch: r.text(), Key: r.text()}
		m.Mandatory = r.flag(0)
		immediate := r.flag(1)
		r.octet()
		if !immediate {
			q.m = m
		}
	case 60<<16 | 70:
		r.short()
		q.m = &wire.Get{Chan: ch, Queue: r.text(), NoAck: r.flag(0)}
		r.octet()
	case 60<<16 | 80:
		q.m = &wire.Ack{Chan: ch, Tag: r.longLong(), Multiple: r.flag(0)}
		r.octet()
	case 60<<16 | 90:
		q.m = &wire.Nack{Chan: ch, Tag: r.longLong(), Requeue: r.flag(0)}
		r.octet()
	case 60<<16 | 120:
		q.m = &wire.Nack{Chan: ch, Tag: r.longLong(), Multiple: r.flag(0), Requeue: r.flag(1)}
		r.octet()
	case basicRecoverAsync, 60<<16 | 110:
		q.m = &wire.Recover{Chan: ch, Requeue: r.flag(0)}
		q.quiet = q.id == basicRecoverAsync
		r.octet()
	case 85<<16 | 10:
		q.m = &wire.ConfirmSelect{Chan: ch}
		q.quiet = r.flag(0)
		r.octet()
	case 90<<16 | 10:
		q.m = &wire.TxSelect{Chan: ch}
	case 90<<16 | 20:
		q.m = &wire.TxCommit{Chan: ch}
	case 90<<16 | 30:
		q.m = &wire.TxRollback{Chan: ch}
	case channelFlow:
		q.active = r.flag(0)
		r.octet()
	case channelCloseOk:
	default:
		return q, false
	}
	return q, !r.bad
}

// consumeArgs reads the arguments of basic.consume that the nodes look at.
func consumeArgs(m *wire.Consume, args wire.Table) {
	if f, ok := args.Find("x-priority"); ok {
		n, _ := f.Number()
		m.Priority = int32(max(min(n, 1<<31-1), -1<<31))
	}
	if f, ok := args.Find("x-cancel-on-ha-failover"); ok {
		n, _ := f.Number()
		m.CancelOnFailover = n != 0
	}
}

// appendMethod encodes a method of a node that has no content; nil if it is none for clients.
func appendMethod(b []byte, m wire.Method) []byte {
	switch m := m.(type) {
	case *wire.ConnectionOpenOk:
		return appendShort(method(b, 10, 41), "")
	case *wire.ConnectionCloseOk:
		return method(b, 10, 51)
	case *wire.ConnectionBlocked:
		return appendShort(method(b, 10, 60), m.Reason)
	case *wire.ConnectionUnblocked:
		return method(b, 10, 61)
	case *wire.ChannelOpenOk:
		return appendLong(method(b, 20, 11), "")
	case *wire.ChannelCloseOk:
		return method(b, 20, 41)
	case *wire.ExchangeDeclareOk:
		return method(b, 40, 11)
	case *wire.ExchangeDeleteOk:
		return method(b, 40, 21)
	case *wire.ExchangeBindOk:
		return method(b, 40, 31)
	case *wire.ExchangeUnbindOk:
		return method(b, 40, 51)
	case *wire.QueueDeclareOk:
		b = appendShort(method(b, 50, 11), m.Queue)
		return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(b, m.Messages), m.Consumers)
	case *wire.QueueBindOk:
		return method(b, 50, 21)
	case *wire.QueueUnbindOk:
		return method(b, 50, 51)
	case *wire.QueuePurgeOk:
		return binary.BigEndian.AppendUint32(method(b, 50, 31), m.Messages)
	case *wire.QueueDeleteOk:
		return binary.BigEndian.AppendUint32(method(b, 50, 41), m.Messages)
	case *wire.QosOk:
		return method(b, 60, 11)
	case *wire.ConsumeOk:
		return appendShort(method(b, 60, 21), m.Tag)
	case *wire.Cancel:
		return append(appendShort(method(b, 60, 30), m.Tag), flags(true))
	case *wire.CancelOk:
		return appendShort(method(b, 60, 31), m.Tag)
	case *wire.GetEmpty:
		return appendShort(method(b, 60, 72), "")
	case *wire.Ack:
		return append(binary.BigEndian.AppendUint64(method(b, 60, 80), m.Tag), flags(m.Multiple))
	case *wire.Nack:
		return append(binary.BigEndian.AppendUint64(method(b, 60, 120), m.Tag), flags(m.Multiple, m.Requeue))
	case *wire.RecoverOk:
		return method(b, 60, 111)
	case *wire.ConfirmSelectOk:
		return method(b, 85, 11)
	case *wire.TxSelectOk:
		return method(b, 90, 11)
	case *wire.TxCommitOk:
		return method(b, 90, 21)
	case *wire.TxRollbackOk:
		return method(b, 90, 31)
	}
	return nil
}

func method(b []byte, class, method uint16) []byte {
	return binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16(b, class), method)
}

// reply is a code with its text, cut to what a short string holds.
func reply(b []byte, code uint16, text string) []byte {
	return appendShort(binary.BigEndian.AppendUint16(b, code), text)
}

// appendContentMethod encodes basic.deliver, get-ok and return.
func appendContentMethod(b []byte, m wire.Method, v vhost) []byte {
	route := func(b []byte, p *wire.Published) []byte {
		return appendShort(appendShort(b, v.outward(p.Exch)), v.outward(p.Key))
	}
	switch m := m.(type) {
	case *wire.Deliver:
		b = binary.BigEndian.AppendUint64(appendShort(method(b, 60, 60), m.ConsumerTag), m.Tag)
		return route(append(b, flags(m.Redelivered)), &m.Published)
	case *wire.GetOk:
		b = append(binary.BigEndian.AppendUint64(method(b, 60, 71), m.Tag), flags(m.Redelivered))
		return binary.BigEndian.AppendUint32(route(b, &m.Published), m.Messages)
	case *wire.Return:
		return route(reply(method(b, 60, 50), m.Code, "NO_ROUTE"), &m.Published)
	}
	return nil
}
