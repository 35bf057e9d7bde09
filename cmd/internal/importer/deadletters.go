package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/result"
)

// This file follows RabbitMQ's dead letters from queue to queue. They never leave their virtual host, but a scenario has only one.

// deadRoute leads dead letters to a declared queue.
type deadRoute struct {
	to  *Stream
	key string // of the binding
}

// routing has the queues, exchanges and bindings of the files by their addresses, and the exchanges of the scenario.
type routing struct {
	targets  deployment.Index[*Stream] // the entries of Declared
	kinds    deployment.Index[string]  // of exchanges
	bindings deployment.Index[deployment.Binding]

	renamed   deployment.Index[string] // what the scenario calls an exchange
	exchanges []deployment.Exchange    // under those names
}

// builtInExchanges are the kinds of those that every virtual host has. Exported definitions do not list them.
var builtInExchanges = map[string]string{"amq.direct": "direct", "amq.fanout": "fanout", "amq.topic": "topic"}

func (k *rabbitCluster) indexExchanges() {
	for _, x := range slices.Backward(k.r.Out.Definitions.Exchanges) { // the last declaration counts
		k.kinds.Add(x.Address, x.Kind)
	}
	for _, b := range k.r.Out.Definitions.Bindings {
		k.bindings.Add(deployment.Address{Vhost: b.Vhost, Name: b.Exchange}, b)
	}
}

// exchangeKind returns fanout or topic, and direct for any other kind.
func (k *rabbitCluster) exchangeKind(exchange deployment.Address) string {
	if kind := cmp.Or(builtInExchanges[exchange.Name], cmp.Or(k.kinds.Find(exchange)...)); kind == "fanout" || kind == "topic" {
		return kind
	}
	return "direct"
}

// deadRoutes returns the dead letter exchange of a queue, and the routes from there.
func (k *rabbitCluster) deadRoutes(from *Stream) (exchange deployment.Address, routes []deadRoute) {
	settings := slices.Concat(from.Settings, from.Policy)
	value := func(suffix string) (string, bool) {
		i := slices.IndexFunc(settings, func(v Value) bool { return strings.HasSuffix(v.Name, suffix) })
		if i < 0 {
			return "", false
		}
		return settings[i].Value, true
	}
	name, ok := value("dead-letter-exchange")
	if !ok {
		return exchange, nil
	}
	key, set := value("dead-letter-routing-key")
	if !set {
		key = from.Names[0]
	}

	exchange = deployment.Address{Vhost: from.Vhost, Name: name}
	for _, b := range k.findBindings(exchange, key, set) {
		if !set && k.exchangeKind(exchange) != "fanout" {
			b.Key = from.Name + "-0" // a dead letter keeps its key, which in a scenario is the name of its queue
		}
		if to := cmp.Or(k.targets.Find(deployment.Address{Vhost: cmp.Or(b.Vhost, from.Vhost), Name: b.Queue})...); to != nil {
			routes = append(routes, deadRoute{to, b.Key})
		}
	}
	return exchange, routes
}

// findBindings returns the first bindings of an exchange that take a routing key. If the key is a guess, a topic exchange
// that was declared for dead letters is taken to route them to all its queues.
func (k *rabbitCluster) findBindings(exchange deployment.Address, key string, isKnown bool) (found []deployment.Binding) {
	if exchange.Name == "" {
		return []deployment.Binding{{Queue: key}}
	}

	kind := k.exchangeKind(exchange)
	takesAny := !isKnown && kind == "topic" && builtInExchanges[exchange.Name] == ""
	for _, b := range k.bindings.Find(exchange) {
		if takesAny || tables.KeyMatches(kind, b.Key, key) {
			found = append(found, b)
		}
		if len(found) == maxExamples { // they only connect the queues of the scenario
			break
		}
	}
	return found
}

// deadQueues are the queues that others send their dead letters to. Of queues that send them to each other, as a queue
// and its retry queue do, the one without a TTL gets the producers' messages, or else the first.
func (k *rabbitCluster) deadQueues() map[deployment.Address]bool {
	for i := range k.Declared {
		k.targets.Add(k.Declared[i].address(), &k.Declared[i])
	}

	type queue = deployment.Address
	out, expires := map[queue]bool{}, map[queue]bool{}
	next := map[queue][]queue{}
	for i := range k.Declared {
		s := &k.Declared[i]
		from := s.address()
		expires[from] = valueOf(s.Settings, "x-message-ttl")+valueOf(s.Policy, "message-ttl") != ""
		_, routes := k.deadRoutes(s)
		s.hasDeadRoute = len(routes) > 0
		for _, route := range routes {
			if to := route.to.address(); to != from {
				out[to], next[from] = true, append(next[from], to)
			}
		}
	}

	reached := map[queue]bool{}
	var reach func(q queue)
	reach = func(q queue) {
		if !reached[q] {
			reached[q] = true
			for _, target := range next[q] {
				reach(target)
			}
		}
	}
	for _, starts := range []func(queue) bool{
		func(q queue) bool { return !out[q] && !expires[q] },
		func(q queue) bool { return len(next[q]) > 0 && !expires[q] },
		func(q queue) bool { return !out[q] || len(next[q]) > 0 },
	} {
		for i := range k.Declared {
			if q := k.Declared[i].address(); !reached[q] && starts(q) {
				out[q] = false
				reach(q)
			}
		}
	}
	return out
}

// deadLetters adds the exchanges that the streams' queues name, and the queues behind them.
func (k *rabbitCluster) deadLetters() {
	for i := 0; i < len(k.Streams) && len(k.Streams) < 2*maxExamples; i++ {
		exchange, routes := k.deadRoutes(&k.Streams[i])
		for _, route := range routes {
			to := k.deadQueue(route.to)
			if exchange.Name != "" {
				k.bind(to, k.exchangeName(exchange), routingKey(route.key))
				continue
			}
			for _, list := range [][]Value{k.Streams[i].Settings, k.Streams[i].Policy} {
				for j := range list {
					if strings.HasSuffix(list[j].Name, "dead-letter-routing-key") {
						list[j].Value = to + "-0" // what a scenario calls the queue
					}
				}
			}
		}
	}
}

// exchangeName returns the name of an exchange in the scenario, where it is part of lists.
func (k *rabbitCluster) exchangeName(exchange deployment.Address) string {
	if name := cmp.Or(k.renamed.Find(exchange)...); name != "" || exchange.Name == "" {
		return name
	}

	name, stem := exchange.Name, source.PlainName(strings.TrimPrefix(exchange.Name, "amq."))
	fits := stem == name || builtInExchanges[name] != ""
	isTaken := func(x deployment.Exchange) bool { return x.Name == name }
	for n := len(k.exchanges) + 1; !fits || slices.ContainsFunc(k.exchanges, isTaken); n++ {
		name, fits = cmp.Or(stem, "exchange")+"-"+strconv.Itoa(n), true
	}

	k.renamed.Add(exchange, name)
	k.exchanges = append(k.exchanges, deployment.Exchange{Address: deployment.Address{Name: name}, Kind: k.exchangeKind(exchange)})
	return name
}

var listSyntax = lazyregexp.New(`[^\w.*#-]`)

// routingKey returns a routing or binding key in a form that fits into a list.
func routingKey(key string) string { return listSyntax.ReplaceAllString(key, "-") }

// declareExchanges gives the exchanges that queues and policies name their names in the scenario, and declares them.
func (k *rabbitCluster) declareExchanges() {
	k.renameRoutes("", k.Settings[models.Policy])
	for _, s := range k.Streams {
		k.renameRoutes(s.Vhost, s.Settings)
		k.renameRoutes(s.Vhost, s.Policy)
	}

	var declared []string
	for _, x := range k.exchanges {
		if builtInExchanges[x.Name] == "" {
			declared = append(declared, x.Name+":"+x.Kind)
		}
	}
	if len(declared) > 0 {
		k.key("exchanges", "["+strings.Join(declared, ", ")+"]", k.r.Out.Definitions.At, result.Text{})
	}
}

// renameRoutes writes the exchanges and routing keys among some settings as the scenario has them.
func (k *rabbitCluster) renameRoutes(vhost string, settings []Value) {
	for i, v := range settings {
		if strings.HasSuffix(v.Name, "-exchange") {
			settings[i].Value = k.exchangeName(deployment.Address{Vhost: vhost, Name: v.Value})
		} else if strings.HasSuffix(v.Name, "-routing-key") {
			settings[i].Value = routingKey(v.Value)
		}
	}
}

// deadQueue returns the stream of a declared queue that gets dead letters, and adds it if there is none.
func (k *rabbitCluster) deadQueue(declared *Stream) string {
	for i := range k.Streams {
		if k.Streams[i].address() == declared.address() {
			return k.Streams[i].Name
		}
	}

	for i := range k.Streams { // it no longer is one of the queues for which another stream stands
		other := &k.Streams[i]
		if j := slices.Index(other.Names[1:], declared.Names[0]); j >= 0 && !k.getsDeadLetters(declared) {
			other.Names = slices.Delete(other.Names, j+1, j+2)
		}
	}

	s := declared.example()
	s.Dead, s.Why = true, i18n.T("the dead-letter queue")
	return k.addExample(s)
}

// bind binds the queue of a stream to an exchange.
func (k *rabbitCluster) bind(stream, exchange, key string) {
	for i := range k.Streams {
		s := &k.Streams[i]
		if s.Name != stream {
			continue
		}
		one := exchange
		if key != "" {
			one += ":" + key
		}
		for j := range s.Settings {
			if v := &s.Settings[j]; v.Name == "bindings" {
				if !slices.Contains(strings.Split(strings.Trim(v.Value, "[]"), ", "), one) {
					v.Value = strings.TrimSuffix(v.Value, "]") + ", " + one + "]"
				}
				return
			}
		}
		s.Settings = append(s.Settings, Value{Name: "bindings", Value: "[" + one + "]", At: s.At})
	}
}
