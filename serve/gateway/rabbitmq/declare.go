package rabbitmq

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	model "github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// declare checks the arguments of a queue, and returns what is to be done when the node has responded.
func (ch *channel) declare(m *wire.QueueDeclare, q *request) (done func(wire.Method), ok bool) {
	g := ch.g
	ch.c.severVanished() // before the queue is there again, without its bindings

	var d model.Declaration
	if !m.Passive {
		var bad *model.BadArgument
		d, bad = plan(g.c, m, ch.c.vhost, g.defaultTypes[ch.c.vhost], q.args, g.Log)
		if bad != nil {
			code, text := refusal(m.Queue, bad)
			ch.fail(code, text, queueDeclare)
			return nil, false
		}
	}
	return func(a wire.Method) {
		ok := a.(*wire.QueueDeclareOk)
		ch.recent, ok.Queue = ok.Queue, ch.c.vhost.outward(ok.Queue)
		if m.Passive {
			return
		}
		g.c.Declared(ch.recent, d)
		state := g.declared(ch.recent, m, q.args)
		switch {
		case m.Exclusive:
			ch.c.exclusive, state.owner = append(ch.c.exclusive, ch.recent), ch.c
		case !m.Args.Replicated() && !g.opt.Legacy && g.c.Mirrored(ch.recent):
			ch.delay(mirrorsStart)
		}
	}, true
}

// declared notes that a queue exists.
func (g *Gateway) declared(name string, m *wire.QueueDeclare, args wire.Table) *queueState {
	q := g.queue(name)
	q.transient, q.replicated, q.autoDelete = !m.Durable || m.Exclusive, m.Args.Replicated(), m.AutoDelete
	q.exclusive, g.bindings.standing[name] = m.Exclusive, true
	q.expires, q.dismissed, q.args, q.known = m.Args.Expires != 0, false, args, true
	return q
}

// plan turns the arguments of a queue into the model's settings, and logs those that have no effect. defaultType is
// that of the virtual host, if it has one.
func plan(c *model.Cluster, m *wire.QueueDeclare, v vhost, defaultType string, written wire.Table, log func(i18n.Text)) (model.Declaration, *model.BadArgument) {
	kind, typed := written.Find("x-queue-type")
	if !typed && defaultType != "" && m.Durable && !m.Exclusive && !m.AutoDelete {
		kind = wire.Text("x-queue-type", defaultType)
		written = written.With(wire.Table{kind})
	}
	var args models.Settings
	for _, f := range written {
		value, quorum := v.argument(f, written), kind.Text() == wire.Quorum
		switch {
		case !c.KnowsArgument(f.Key):
			log(i18n.Textf("the queue %s is declared with the unknown argument %s, which is ignored", v.outward(m.Queue), f.Key))
			continue
		case quorum && f.Key == "x-overflow" && value == wire.RejectPublishDLX:
			log(i18n.Textf("the quorum queue %s uses drop-head instead of reject-publish-dlx, as in RabbitMQ", v.outward(m.Queue)))
			value = "drop-head"
		case quorum && f.Key == "x-message-ttl" && value == "0":
			value = "1" // so that a waiting consumer gets the message first
		}
		args = append(args, models.Entry{Name: f.Key, Value: value})
	}
	return c.Plan(m, args)
}

// refusal is the error for an argument of a queue.
func refusal(queue string, bad *model.BadArgument) (code uint16, text string) {
	text = "invalid arg '" + bad.Name + "' for queue '" + queue + "' in vhost '/'"
	switch {
	case bad.Lacks:
		return wire.NotImplemented, bad.Name + " is not simulated"
	case bad.Why != "":
		return wire.PreconditionFailed, text + ": " + bad.Why
	}
	return wire.PreconditionFailed, text + " of queue type rabbit_" + bad.Type + "_queue"
}
