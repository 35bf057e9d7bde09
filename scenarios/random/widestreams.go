package random

import (
	"fmt"
	"strconv"
	"strings"
)

func flowList(items []string) string { return "[" + strings.Join(items, ", ") + "]" }

// streams draws the topics or queues with their clients.
func (w *wide) streams() {
	for i := range []int{1, 1, 1, 2, 2, 3}[w.Below(6)] {
		w.p.Streams = append(w.p.Streams, w.stream(fmt.Sprintf("t%d", i)))
	}
	if w.p.Model == "rabbitmq" {
		w.routing()
	}
	if w.p.Model == "kafka" && len(w.p.Streams) == 1 && partitionsOf(&w.p.Streams[0]) == 1 && w.chance(1, 6) {
		w.p.put("", "assignment", "["+w.replicas()+"]")
	}
}

func partitionsOf(s *Stream) int {
	n, _ := strconv.Atoi(valueOf(bySection(s.Settings), "partitions"))
	return max(1, n)
}

func (w *wide) stream(name string) Stream {
	s := Stream{Name: name}
	keys := []Pair{{"partitions", w.pick("1", "1", "2", "3")}, {"messageSize", w.pick("100B", "100B", "300B", "1KiB", "5KiB")}}
	w.sometimes(&keys, 8, "backlog", "{messages: 1}", "{messages: 50}", "{messages: 400}")
	if !w.sometimes(&keys, 10, "home", w.home()) && w.p.Model == "kafka" && keys[0].Value == "1" {
		w.sometimes(&keys, 8, "assignment", "["+w.replicas()+"]")
	}
	for _, k := range keys {
		s.Settings = append(s.Settings, Setting{"", k.Key, k.Value})
	}
	for range 1 + w.Below(4)/3 {
		s.Producers = append(s.Producers, w.producer())
	}
	for range []int{0, 1, 1, 1, 1, 2, 2}[w.Below(7)] {
		s.Consumers = append(s.Consumers, w.consumer(name))
	}
	return s
}

// rate draws a rate or a schedule of rates. Most are low and high ones come as bursts, which keeps a run small.
func (w *wide) rate() string {
	brisk := w.between(2, 40)
	steady := strconv.FormatInt(2+brisk/6, 10)
	burst := func(rate string, length int64) string {
		from := w.moment()
		return fmt.Sprintf("[{from: 0s, rate: %s}, {from: %s, rate: %s}, {from: %s, rate: %s}]",
			steady, ms(from), rate, ms(from+length), steady)
	}
	switch w.Below(12) {
	case 0, 1:
		return w.pick("0.05", "0.2", "0.5", "1")
	case 2:
		return burst("5000", 100)
	case 3:
		return burst("0", 8000)
	case 4, 5:
		return strconv.FormatInt(brisk, 10)
	}
	return steady
}

func (w *wide) producer() []Pair {
	keys := []Pair{{"rate", w.rate()}}
	w.sometimes(&keys, 4, "count", "2")
	w.sometimes(&keys, 6, "arrivals", "poisson")
	w.sometimes(&keys, 4, "send", "sync", "sync", "oneway")
	w.sometimes(&keys, 8, "maxInFlight", "1", "10", "100")
	w.sometimes(&keys, 8, "missed", "drop")
	w.sometimes(&keys, 6, "resend", "rejected", "unknown")
	w.sometimes(&keys, 4, "route", "each")
	w.sometimes(&keys, 8, "keys", "1", "5")
	w.connection(&keys)
	switch w.p.Model {
	case "rabbitmq":
		w.sometimes(&keys, 10, "reconnect", "50ms", "5s")
		w.sometimes(&keys, 10, "heartbeat", "2s", "10s")
		w.sometimes(&keys, 8, "declare", "reconnect", "passive", "never")
	case "rocketmq":
		w.sometimes(&keys, 30, "declare", "never")
	}
	return keys
}

// connection draws the server that a client connects to first.
func (w *wide) connection(keys *[]Pair) {
	if w.p.Model != "rocketmq" && w.sometimes(keys, 8, "at", w.servers...) {
		w.sometimes(keys, 2, "stay", "true")
	}
}

func (w *wide) consumer(stream string) []Pair {
	// Most groups read one stream; "g" is shared between streams, and "new" is a fresh group.
	keys := []Pair{{"group", w.pick(stream+"-a", stream+"-a", stream+"-a", stream+"-a", stream+"-b", stream+"-b", "g", "new")}}
	w.sometimes(&keys, 3, "count", "2", "2", "3")
	w.sometimes(&keys, 6, "start", "drain", ms(w.moment()))
	w.sometimes(&keys, 3, "process", "1ms", "10ms", "10ms", "100ms", "2s", "200s")
	// A consumer that fails every message at once would spin in a requeue loop for the whole drain.
	if w.sometimes(&keys, 8, "fail", "1%", "10%", "10%", "50%", "100%") && valueOf(keys, "fail") == "100%" {
		keys = withPair(keys, "process", "200ms")
	}
	w.sometimes(&keys, 6, "ack", "before", "auto")
	w.connection(&keys)
	if w.p.Model != "kafka" {
		w.sometimes(&keys, 8, "orderly", "true")
	}
	if w.p.Model == "rabbitmq" {
		w.sometimes(&keys, 3, "prefetch", "1", "10", "300")
		w.sometimes(&keys, 10, "reconnect", "50ms", "5s")
		w.sometimes(&keys, 8, "declare", "reconnect")
	}
	return keys
}

// routing draws how RabbitMQ's messages get from the first stream's producers into queues, and out of them again.
func (w *wide) routing() {
	p := w.p
	first := &p.Streams[0]
	publish := func(keys ...Pair) { first.Producers[0] = append(first.Producers[0], keys...) }
	queue := func(s *Stream, name, value string) { s.Settings = append(s.Settings, Setting{"queue", name, value}) }
	sink := Stream{Name: "sink", Consumers: [][]Pair{{{"group", "sink"}}}}
	switch w.Below(16) {
	case 0:
		publish(Pair{"to", "[sink]"})
	case 1:
		p.put("", "exchanges", `["orders:topic", "rest:fanout"]`)
		publish(Pair{"exchange", "orders"}, Pair{"routing_key", w.pick("eu.paris", "eu.paris", "us.boston")})
		queue(first, "bindings", `["orders:eu.#"]`)
		queue(&sink, "bindings", `["rest:"]`)
		if w.chance(1, 2) {
			p.put("policy", "alternate-exchange", "rest")
		}
	case 2, 3:
		section, prefix := "queue", "x-"
		if w.chance(1, 3) {
			section, prefix = "policy", ""
		}
		set := func(name, value string) {
			if w.available(section, prefix+name) {
				first.Settings = append(first.Settings, Setting{section, prefix + name, value})
			}
		}
		set("dead-letter-exchange", `""`)
		set("dead-letter-routing-key", "sink-0")
		if w.chance(1, 2) {
			set("message-ttl", "2000")
		} else {
			set("max-length", "20")
		}
		if p.Value("queue", "x-queue-type") == "quorum" && w.chance(2, 3) {
			set("dead-letter-strategy", "at-least-once")
			set("overflow", "reject-publish")
		}
	case 4:
		if len(first.Consumers) == 1 && valueOf(first.Consumers[0], "count") == "" { // one connection owns it
			queue(first, "exclusive", "true")
		}
		return
	default:
		return
	}
	p.Streams = append(p.Streams, sink)
}
