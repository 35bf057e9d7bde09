package rabbitmq

import (
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// vhost is a connection's virtual host. The nodes know only "/", so names in any other one get a suffix.
type vhost string

// inward returns the name by which the nodes know a queue or an exchange. Generated names are unique as they are.
func (v vhost) inward(name string) string {
	if v == "/" || name == "" || strings.HasPrefix(name, "amq.gen-") || strings.HasPrefix(name, wire.ReplyQueue) {
		return name
	}
	return name + wire.InVHost + string(v)
}

// outward returns a name, or a text with names, as clients know them.
func (v vhost) outward(text string) string {
	if v == "/" {
		return text
	}
	return strings.NewReplacer(wire.InVHost+string(v), "", "vhost '/'", "vhost '"+string(v)+"'").Replace(text)
}

// request translates the names in a client's method.
func (v vhost) request(m wire.Method) {
	var names []*string
	switch m := m.(type) {
	case *wire.Publish:
		names = []*string{&m.Exch}
		if m.Exch == "" {
			names = []*string{&m.Key}
		}
	case *wire.ExchangeDeclare:
		names = []*string{&m.Exchange, &m.Alternate}
	case *wire.ExchangeDelete:
		names = []*string{&m.Exchange}
	case *wire.ExchangeBind:
		names = []*string{&m.To, &m.From}
	case *wire.ExchangeUnbind:
		names = []*string{&m.To, &m.From}
	case *wire.QueueBind:
		names = []*string{&m.Queue, &m.Exchange}
	case *wire.QueueUnbind:
		names = []*string{&m.Queue, &m.Exchange}
	case *wire.QueueDeclare:
		names = []*string{&m.Queue}
	case *wire.QueuePurge:
		names = []*string{&m.Queue}
	case *wire.QueueDelete:
		names = []*string{&m.Queue}
	case *wire.Consume:
		names = []*string{&m.Queue}
	case *wire.Get:
		names = []*string{&m.Queue}
	}
	for _, name := range names {
		*name = v.inward(*name)
	}
}

// argument translates the value of one of a queue's arguments.
func (v vhost) argument(f wire.Field, all wire.Table) string {
	exchange, _ := all.Find("x-dead-letter-exchange")
	if f.Key == "x-dead-letter-exchange" || (f.Key == "x-dead-letter-routing-key" && exchange.Text() == "") {
		return v.inward(f.Text())
	}
	return f.Scalar()
}

// headers translates the names that the nodes have written into the headers of a dead letter.
func (v vhost) headers(fields []wire.Field) []wire.Field {
	for i, f := range fields {
		switch f.Kind {
		case 'S':
			fields[i] = wire.Text(f.Key, strings.TrimSuffix(f.Text(), wire.InVHost+string(v)))
		case 'A':
			fields[i] = wire.Array(f.Key, v.headers(f.Array())...)
		case 'F':
			fields[i] = wire.Nested(f.Key, v.headers(f.Table()))
		}
	}
	return fields
}
