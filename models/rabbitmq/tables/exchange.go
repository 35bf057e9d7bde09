package tables

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Exchange is an exchange of the tables (rabbit_exchange.erl). The default exchange, whose name is "", is none of them: it leads
// to the queue that the routing key names, and has no alternate (ae.md).
type Exchange struct {
	Name       string
	Type       string // ExchangeDirect, ExchangeFanout, ExchangeTopic, ExchangeHeaders
	Durable    bool
	AutoDelete bool   `json:",omitempty"` // it goes with its last binding
	Internal   bool   `json:",omitempty"` // clients may not publish to it: it is for other exchanges
	Alternate  string // alternate-exchange: where what matches no queue goes; "": nowhere
}

// Types of exchanges.
const (
	ExchangeDirect  = "direct"
	ExchangeFanout  = "fanout"
	ExchangeTopic   = "topic"
	ExchangeHeaders = "headers"
)

// ExchangeTypes are all of them.
var ExchangeTypes = []string{ExchangeDirect, ExchangeFanout, ExchangeTopic, ExchangeHeaders}

// Binding leads from an exchange to a queue, or to another exchange. Key is a pattern for topic exchanges and plays no part for
// fanout.
type Binding struct {
	Exchange string
	Queue    string
	Key      string
	To       string `json:",omitempty"` // the other exchange; Queue is "" then
	Args     string `json:",omitempty"` // a field table in order of its keys, as it is encoded: headers exchanges go by it; "": none
}

// routeKey is what a publish is routed by.
type routeKey struct{ exchange, key string }

// leads are the queues and exchanges to which the bindings of an exchange lead a message, each once however many match.
type leads struct{ queues, exchanges []string }

// Exchange finds an exchange; those of every vhost, the default one, amq.TYPE and amq.match, are always there (rabbit_vhost:add).
func (t *Tables) Exchange(name string) (Exchange, bool) {
	if name == "" {
		return Exchange{Type: ExchangeDirect, Durable: true}, true
	}
	for i := range t.Exchanges {
		if t.Exchanges[i].Name == name {
			return t.Exchanges[i], true
		}
	}
	local, _, _ := strings.Cut(name, wire.InVHost)
	kind, own := strings.CutPrefix(local, "amq.")
	switch kind {
	case "match":
		kind = ExchangeHeaders
	case "rabbitmq.trace":
		return Exchange{Name: name, Type: ExchangeTopic, Durable: true, Internal: true}, own
	}
	if own && slices.Contains(ExchangeTypes, kind) {
		return Exchange{Name: name, Type: kind, Durable: true}, true
	}
	return Exchange{}, false
}

func (t *Tables) addExchange(x Exchange) {
	if _, ok := t.Exchange(x.Name); !ok {
		t.Exchanges = append(t.Exchanges, x)
		clear(t.routes)
	}
}

func (t *Tables) bind(b Binding) {
	if !slices.Contains(t.Bindings, b) {
		t.Bindings = append(t.Bindings, b)
		clear(t.routes)
	}
}

// unbind removes bindings, and exchanges that go with their last one (rabbit_binding:maybe_auto_delete).
func (t *Tables) unbind(gone func(b Binding) bool) {
	var from []string
	t.Bindings = slices.DeleteFunc(t.Bindings, func(b Binding) bool {
		if gone(b) {
			from = append(from, b.Exchange)
			return true
		}
		return false
	})
	clear(t.routes)
	for _, name := range from {
		if x, ok := t.Exchange(name); ok && x.AutoDelete && !t.Binds(name) {
			t.dropExchange(name)
		}
	}
}

// Binds says whether an exchange has a binding.
func (t *Tables) Binds(exchange string) bool {
	return slices.ContainsFunc(t.Bindings, func(b Binding) bool { return b.Exchange == exchange })
}

// dropExchange removes an exchange with the bindings from it and to it.
func (t *Tables) dropExchange(name string) {
	t.Exchanges = slices.DeleteFunc(t.Exchanges, func(x Exchange) bool { return x.Name == name })
	t.unbind(func(b Binding) bool { return b.Exchange == name || b.To == name })
}

// applyUnbind removes a binding, also from what the same commit has added.
func (t *Tables) applyUnbind(x Binding, c *Commit) bool {
	same := func(b Binding) bool { return b == x }
	t.unbind(same)
	c.Bindings = slices.DeleteFunc(c.Bindings, same)
	c.Unbound = append(c.Unbound, x)
	return true
}

func (t *Tables) applyDropExchange(name string, c *Commit) bool {
	t.dropExchange(name)
	c.Bindings = slices.DeleteFunc(c.Bindings, func(b Binding) bool { return b.Exchange == name || b.To == name })
	c.Exchanges = slices.DeleteFunc(c.Exchanges, func(x Exchange) bool { return x.Name == name })
	c.Dropped = append(c.Dropped, name)
	return true
}

// leads follows the bindings of an exchange. Where the routing key decides alone it remembers the answer.
func (t *Tables) leads(x *Exchange, m *wire.Published) leads {
	if x.Type == ExchangeHeaders || (m.Props != nil && len(m.Props.Copies) > 0) {
		return t.follow(x, m)
	}
	k := routeKey{x.Name, m.Key}
	out, ok := t.routes[k]
	if !ok {
		out = t.follow(x, m)
		t.routes[k] = out
	}
	return out
}

func (t *Tables) follow(x *Exchange, m *wire.Published) (out leads) {
	var headers wire.Table
	if x.Type == ExchangeHeaders && m.Props != nil {
		headers = wire.EncodedTable(m.Props.Headers)
	}
	for i := range t.Bindings {
		switch b := &t.Bindings[i]; {
		case b.Exchange != x.Name || !b.takes(x.Type, m, headers):
		case b.To == "" && !slices.Contains(out.queues, b.Queue):
			out.queues = append(out.queues, b.Queue)
		case b.To != "" && !slices.Contains(out.exchanges, b.To):
			out.exchanges = append(out.exchanges, b.To)
		}
	}
	return out
}

// takes says whether a binding takes a message, by its headers, or by its routing key or one of those in CC and BCC.
func (b *Binding) takes(kind string, m *wire.Published, headers wire.Table) bool {
	if kind == ExchangeHeaders {
		return headersMatch(wire.EncodedTable(b.Args), headers)
	}
	return KeyMatches(kind, b.Key, m.Key) ||
		(m.Props != nil && slices.ContainsFunc(m.Props.Copies, func(key string) bool { return KeyMatches(kind, b.Key, key) }))
}

// KeyMatches says whether a binding takes a routing key.
func KeyMatches(kind, pattern, key string) bool {
	switch kind {
	case ExchangeFanout:
		return true
	case ExchangeTopic:
		return topicMatches(pattern, key)
	}
	return pattern == key
}

// topicMatches compares word by word: * stands for one, # for any number of them. A word may be empty, but an empty
// key has no word (rabbit_exchange_type_topic.erl).
func topicMatches(pattern, key string) bool {
	words := func(s string) []string {
		if s == "" {
			return nil
		}
		return strings.Split(s, ".")
	}
	have := words(key)
	matched := make([]bool, len(have)+1) // whether the pattern so far matches that many words
	matched[0] = true
	for _, word := range words(pattern) {
		if word == "#" {
			for i := range have {
				matched[i+1] = matched[i+1] || matched[i]
			}
			continue
		}
		for i := len(have); i > 0; i-- {
			matched[i] = matched[i-1] && (word == "*" || word == have[i-1])
		}
		matched[0] = false
	}
	return matched[len(have)]
}

// alternate is where an exchange sends what matches no queue: its argument, else its policy
// (rabbit_policy:get_arg).
func (t *Tables) alternate(x *Exchange) string {
	if x.Alternate != "" {
		return x.Alternate
	}
	return t.PolicyFor(x.Name, "exchanges").Alternate
}

// AlternateFor returns the alternate exchange that a message is passed to; "" if its own exchange has none, or has a binding for it.
func (t *Tables) AlternateFor(m *wire.Published) string {
	x, ok := t.Exchange(m.Exch)
	if !ok || x.Name == "" {
		return ""
	}
	if to := t.follow(&x, m); len(to.queues)+len(to.exchanges) > 0 {
		return ""
	}
	return t.alternate(&x)
}

// Route visits the queues that a message is for (rabbit_exchange:route). The default exchange goes by their names; any other
// one may also lead to exchanges, and passes what it leads nowhere on to its alternate.
func (t *Tables) Route(x *Exchange, m *wire.Published, visit func(queue string) bool) (routed bool) {
	if x.Name == "" {
		routed = visit(m.Key)
		if m.Props != nil {
			for i, key := range m.Props.Copies {
				if key != m.Key && !slices.Contains(m.Props.Copies[:i], key) {
					routed = visit(key) || routed
				}
			}
		}
		return routed
	}
	to := t.leads(x, m)
	for _, q := range to.queues {
		routed = visit(q) || routed
	}
	if next := to.exchanges; len(next) > 0 {
		return t.spread(x, m, next, visit) || routed
	} else if routed {
		return true
	}
	if next := t.alternate(x); next != "" {
		return t.spread(x, m, []string{next}, visit)
	}
	return false
}

// spread goes on behind the first exchange. Each exchange is asked once, so that circles end, and each queue gets the message
// once.
func (t *Tables) spread(first *Exchange, m *wire.Published, next []string, visit func(queue string) bool) (routed bool) {
	seen, had := []string{first.Name}, slices.Clone(t.leads(first, m).queues)
	for next = slices.Clone(next); len(next) > 0; next = next[1:] {
		x, ok := t.Exchange(next[0])
		if !ok || slices.Contains(seen, x.Name) { // an alternate that is missing is a warning in the log
			continue
		}
		seen = append(seen, x.Name)
		to := t.leads(&x, m)
		led := len(to.exchanges) > 0
		for _, q := range to.queues {
			if slices.Contains(had, q) {
				r := t.Get(q)
				led = led || (r != nil && r.Routed)
				continue
			}
			had = append(had, q)
			if visit(q) {
				led, routed = true, true
			}
		}
		next = append(next, to.exchanges...)
		if a := t.alternate(&x); !led && a != "" {
			next = append(next, a)
		}
	}
	return routed
}

// WhyUnrouted tells a message whose queue cannot be routed to now from one that no binding takes. A deleted queue has
// none, not even that of the default exchange.
func (t *Tables) WhyUnrouted(m *wire.Published) string {
	named := false
	if x, ok := t.Exchange(m.Exch); ok {
		t.Route(&x, m, func(queue string) bool {
			named = named || t.Get(queue) != nil
			return false
		})
	}
	if named {
		return "acked-while-home-down"
	}
	return "unroutable"
}

// durables are those that survive the stop of the last node: a binding does if both its ends do (rabbit_binding.erl).
func (t *Tables) durables(exchanges []Exchange, bindings []Binding) (x []Exchange, b []Binding) {
	for _, e := range exchanges {
		if e.Durable {
			x = append(x, e)
		}
	}
	for _, e := range bindings {
		from, _ := t.Exchange(e.Exchange)
		to, _ := t.Exchange(e.To)
		if q := t.Get(e.Queue); from.Durable && ((e.To != "" && to.Durable) || (q != nil && q.Durable)) {
			b = append(b, e)
		}
	}
	return x, b
}

// Routes are exchanges and bindings without a node: what a configuration leads to.
type Routes struct{ t Tables }

// NewRoutes begins with exchanges.
func NewRoutes(list []Exchange) *Routes {
	r := &Routes{}
	r.t.compiled = map[string]*pattern{}
	r.t.Reset()
	r.t.Exchanges = list
	return r
}

// Bind adds a binding.
func (r *Routes) Bind(b Binding) { r.t.bind(b) }

// Policy adds a policy.
func (r *Routes) Policy(p Policy) { r.t.Policies = append(r.t.Policies, p) }

// To lists the queues that a message is for.
func (r *Routes) To(m *wire.Published) []string {
	var out []string
	if x, ok := r.t.Exchange(m.Exch); ok {
		r.t.Route(&x, m, func(queue string) bool {
			out = append(out, queue)
			return true
		})
	}
	return out
}
