package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// exchanges are those of the entry, which the loader has checked.
func (c *Cluster) exchanges() []tables.Exchange {
	list, _ := profile.Exchanges(c.cfg.Set.Str(models.Topology, "exchanges"))
	var out []tables.Exchange
	for _, x := range list {
		out = append(out, tables.Exchange{Name: x.Name, Type: x.Type, Durable: !x.Transient})
	}
	return out
}

// bindings are those of a stream's queues.
func bindings(r *models.Resolved) []client.Binding {
	var out []client.Binding
	for _, b := range profile.Bindings(r.Str(models.Queue, "bindings")) {
		out = append(out, client.Binding{Exchange: b.Exchange, Key: b.Key})
	}
	return out
}

// declareExchanges and bindQueues are steps of the setup.
func (o *operator) declareExchanges() (bool, i18n.Text) {
	list := o.c.exchanges()
	if o.next == len(list) {
		return true, i18n.Text{}
	}
	o.call(func(done func(error)) { o.c.nodes[0].serving().DeclareExchange(list[o.next], done) })
	return false, i18n.T("exchanges are being declared")
}

func (o *operator) bindQueues() (bool, i18n.Text) {
	i := 0
	for _, q := range o.c.queues {
		as := o.c.declaredAs(q)
		for _, b := range as.Bindings {
			if i++; i > o.next && !as.Exclusive { // an exclusive queue is its consumer's
				o.call(func(done func(error)) { o.c.nodes[0].serving().Bind(b.Exchange, q.name, b.Key, done) })
				return false, i18n.T("queues are being bound")
			}
		}
	}
	return true, i18n.Text{}
}

// Reaches lists the streams whose queues get what a producer sends while all queues can be routed to; nil: its
// own.
func (c *Cluster) Reaches(spec *models.ProducerSpec) []int {
	exchange, key := spec.Set.Str(models.ProducerSection, "exchange"), spec.Set.Str(models.ProducerSection, "routing_key")
	switch {
	case len(spec.To) > 0:
		return append([]int{spec.Stream}, spec.To...)
	case exchange == "" && key == "":
		return nil
	case exchange == "":
		if q := c.queueNamed(key); q != nil && q.name == key {
			return []int{q.stream}
		}
		return []int{}
	}
	out := []int{}
	for _, name := range c.routes().To(&wire.Published{Header: wire.NewHeader(exchange, key, 0, nil)}) {
		if i := c.queueNamed(name).stream; !slices.Contains(out, i) {
			out = append(out, i)
		}
	}
	return out
}

// routes are the exchanges and bindings that the configuration begins with.
func (c *Cluster) routes() *tables.Routes {
	r := tables.NewRoutes(c.exchanges())
	for _, q := range c.queues {
		for _, b := range c.declaredAs(q).Bindings {
			r.Bind(tables.Binding{Exchange: b.Exchange, Queue: q.name, Key: b.Key})
		}
	}
	for i := range c.policies {
		r.Policy(c.nodePolicy(i))
	}
	return r
}

var _ models.Router = (*Cluster)(nil)
