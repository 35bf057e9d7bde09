package sample

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blocker of one lane at the present instant. It asks the model, and adds the causes that a model
// cannot see because they lie in the applications. All functions return the zero Cause if they find nothing.

// causeOf returns the main cause of a lane, without a concurrent one and regardless of earlier samples.
func (s *Sampler) causeOf(k Lane) blocker.Cause {
	c := s.causesOf(k, nil)
	c.Concurrent = nil
	return c
}

// progress is the recent state of a lane. It tells a slow client from a stalled one where the model finds no blocker.
type progress struct {
	moving     bool // a message got through recently
	blocked    bool // the previous sample found a cause
	recovering bool // both, and that cause was not the client's own limit on sends in flight
}

// causesOf returns the cause of a lane, with the concurrent one. previous is its span of the last sample, or nil.
func (s *Sampler) causesOf(k Lane, previous *Span) blocker.Cause {
	now := s.now()
	if s.isAbsent(k, now) {
		return neverReturned.At(nil)
	}
	recent := Recent
	if !k.Read {
		recent += s.History.Producers[k.Client].Delay // its own settings delay every acknowledgement
	}
	p := progress{
		moving:  s.progressed[k] > 0 && now-s.progressed[k] <= recent,
		blocked: previous != nil && previous.Found(),
	}
	p.recovering = p.moving && p.blocked && previous.Kind != blocker.InFlightLimit
	if k.Read {
		return s.readCause(k, p)
	}
	c := s.writeCause(k, p)
	if p.moving && Secondary(c) && c.Rule != collecting { // the producer is only slow, so look for a bottleneck
		return cmp.Or(s.busyCause(k.Client), c)
	}
	return c
}

// busyCause returns the busy resource that slows a producer down. If none is saturated, a higher limit on its sends in
// flight would help too, so that limit is named as well.
func (s *Sampler) busyCause(producer int) blocker.Cause {
	name := s.History.Producers[producer].Name
	limit := s.run.Driver.ProducerState(producer).InFlightLimit
	busy := s.saturation.cause(s.run.World, name)
	host := s.run.World.HostNamed(name)
	if host != nil && limit > 0 && len(s.saturation.saturated()) == 0 {
		return blocker.While.Because(busy, tooFewInFlight.At(host, host, limit))
	}
	return busy
}

// isAbsent reports whether the client of a lane has gone for good by now, after a fault.
func (s *Sampler) isAbsent(k Lane, now sim.Time) bool {
	var since sim.Time
	if k.Read {
		since = s.History.Groups[k.Client].GoneSince
	} else {
		since = s.History.Producers[k.Client].AbsentSince
	}
	return since > 0 && since <= now
}

// isAway reports whether the client of a lane waits now although no message shows it.
func (s *Sampler) isAway(k Lane, now sim.Time) bool {
	return s.isAbsent(k, now) || s.History.IsStalled(k.Read, k.Client, now, now)
}

// readCause returns why a group is not receiving the messages of a partition. It starts from the model's blocker, and
// replaces that by any cause which would hold up the consumers even without it.
func (s *Sampler) readCause(k Lane, p progress) blocker.Cause {
	stream := s.History.Parts()[k.Part].Stream
	consumers := s.consumers(k.Client, stream)
	processes := asProcesses(consumers...)
	anyRuns := slices.ContainsFunc(processes, func(c blocker.Client) bool { return !isDown(c) })
	if !anyRuns {
		return allDown(&s.History.Groups[k.Client], processes)
	}
	running := slices.DeleteFunc(slices.Clone(consumers), isDown)
	c := s.readBlocker(k, consumers)
	if c.Kind != blocker.DeadMember {
		c = preferIsolation(c, consumers...)
	}
	firstDown := slices.IndexFunc(consumers, isDown)
	if firstDown >= 0 { // the others could take over, unless they reach no broker
		c = cmp.Or(downAndCutOff.Because(isolation(running), consumers[firstDown].Down()), c)
	}
	if StopsReads(c) { // that only stops fetching
		c = cmp.Or(s.bufferedCause(k, stream), c)
	}
	if !c.Found() {
		c = cmp.Or(s.oneWayCause(k.Part, stream), s.saturation.consumerCause(s.run.World, running))
	}
	if !c.Found() && p.recovering {
		return consumersCatchUp.At(nil)
	}
	return c
}

// readBlocker asks the model what blocks the consumers of a lane. If nothing does, and the consumers of other groups
// compete for the same queue, it returns the first blocker of those.
func (s *Sampler) readBlocker(k Lane, consumers []blocker.Client) blocker.Cause {
	partition := s.History.Parts()[k.Part]
	group := &s.History.Groups[k.Client]
	name := cmp.Or(group.Of, group.Name)
	c := s.finder.ReadBlocker(partition.Name, name, consumers)
	queues, ok := s.finder.(blocker.Competition)
	if !ok || c.Found() || !queues.Competes(partition.Name) {
		return c
	}
	for other := range s.History.Groups {
		competitors := s.consumers(other, partition.Stream)
		if other != k.Client && len(competitors) > 0 {
			c = cmp.Or(c, s.finder.ReadBlocker(partition.Name, name, competitors))
		}
	}
	return c
}

// writeCause returns why a producer's sends to a partition are not acknowledged. In order of precedence: its process is
// down, no queue is bound, the model finds a blocker, or its own settings and backlog hold the sends up.
func (s *Sampler) writeCause(k Lane, p progress) blocker.Cause {
	info := &s.History.Producers[k.Client]
	producer, ok := s.client(info.Name, s.run.Driver.ProducerState(k.Client))
	if !ok {
		return blocker.Cause{}
	}
	down := asProcesses(producer)[0].Down()
	if down.Found() {
		return down
	}
	host := producer.Host
	if info.Reaches != nil && len(info.Reaches) == 0 { // nil would mean its own stream
		return blocker.NoBinding.At(host)
	}
	producer.Addresses = info.Each || producer.Keyed
	if producer.Service != nil {
		producer.MessageSize = int64(s.History.Streams[info.Stream].MessageSize)
	}
	c := preferIsolation(s.writeBlocker(k, producer), producer)
	limit := producer.InFlightLimit
	switch {
	case c.Found():
		return c
	case info.Delay > Resolution && s.isBatching(k.Client):
		return collecting.At(host, host, info.Delay)
	case p.recovering:
		return producerCatchesUp.At(host, host)
	case limit > 0 && p.moving:
		return tooFewInFlight.At(host, host, limit)
	case limit > 0 && p.blocked:
		return EarlierSends.On(info.Name, blocker.Named(info.Name))
	}
	return blocker.Cause{}
}

// writeBlocker asks the model what blocks a producer's partition. If each message is routed to the queues of several
// streams, all of them have to accept it. One blocked queue is then the cause for all, and is named.
func (s *Sampler) writeBlocker(k Lane, producer blocker.Client) blocker.Cause {
	parts := s.History.Parts()
	partition := parts[k.Part]
	own := s.finder.WriteBlocker(partition.Name, producer)
	if len(s.History.Producers[k.Client].Reaches) <= 1 {
		return own
	}
	others := slices.DeleteFunc(slices.Clone(s.partsOf(k.Client)), func(p uint32) bool {
		return !s.fansOut(k.Client, partition.Stream, parts[p].Stream)
	})
	worst := own
	worstQueue := partition.Name
	differ := false // some queue has another blocker than the lane's own
	for _, part := range others[:min(len(others), Few)] {
		queue := parts[part].Name
		c := s.finder.WriteBlocker(queue, producer)
		if c.Kind == blocker.Unroutable { // a deleted queue has no binding, so no confirm waits for it
			continue
		}
		differ = differ || !c.Alike(own) || c.Host != own.Host
		// The first blocker is kept, except that one which stops writes outranks one which delays them.
		noneYet := !worst.Found() || worst.Kind == blocker.Unroutable
		stops := c.Found() && !c.OnlyDelays()
		if noneYet || (worst.OnlyDelays() && stops) {
			worst = c
			worstQueue = queue
		}
	}
	if !differ || worst.Kind == blocker.Reconnecting || worst.Kind == blocker.DeadConnection {
		return worst // it concerns all queues alike, so none is named
	}
	return fanOut.Because(worst, worstQueue)
}

// fansOut reports whether a producer's messages for one of its streams are also routed to another one. That always holds
// for a simulated producer, but a real client may publish to each of its queues separately.
func (s *Sampler) fansOut(producer, stream, other int) bool {
	routes, served := s.History.External.(interface{ RoutedTogether(producer, a, b int) bool })
	return stream != other && (!served || routes.RoutedTogether(producer, stream, other))
}

// preferIsolation replaces a cause among the brokers by the network partition that separates the clients from all of them,
// if there is one. The state of the brokers makes no difference to such clients.
func preferIsolation(c blocker.Cause, clients ...blocker.Client) blocker.Cause {
	if !StopsReads(c) || c.Kind == blocker.DeadConnection {
		return c
	}
	return cmp.Or(isolation(clients), c)
}

// isolation returns a network partition as the cause if none of the clients reaches any broker. With a single broker it
// finds nothing, because the model then names that broker.
func isolation(clients []blocker.Client) blocker.Cause {
	var names []string
	cutLinks := 0
	for _, c := range clients {
		for _, h := range c.Host.W.Hosts {
			if !h.Spec.Server || h.Service(models.ServerService) == nil {
				continue
			}
			if blocker.Reachable(c.Host, h, sim.PortClient) {
				return blocker.Cause{}
			}
			cutLinks++
		}
		names = append(names, c.Host.Name)
	}
	if cutLinks == len(clients) { // one broker, or no clients
		return blocker.Cause{}
	}
	return separated.At(clients[0].Host, blocker.Named(names...))
}

// isDown reports whether a client's process is dead or paused. For a real client it is false, except after asProcesses.
func isDown(c blocker.Client) bool { return c.Service != nil && !blocker.Runs(c.Service) }

// asProcesses returns a copy of the clients in which each real one has its stand-in process in the world, which shows
// whether a fault has killed or paused it. Never pass the result to a model: that process runs none of its libraries.
func asProcesses(clients ...blocker.Client) []blocker.Client {
	all := slices.Clone(clients)
	for i, c := range all {
		all[i].Service = cmp.Or(c.Service, c.Host.Service(models.ClientService))
	}
	return all
}

// allDown returns the cause for a group of which no consumer runs.
func allDown(group *workload.GroupInfo, consumers []blocker.Client) blocker.Cause {
	switch {
	case len(consumers) == 0:
		return blocker.Cause{}
	case group.Of != "": // it has peers, but each of them gets its own copy of every message
		return consumers[0].Down()
	case len(consumers) == 1:
		return onlyConsumer.Because(consumers[0].Down())
	}
	return noConsumer.At(nil, group.Name)
}

// oneWayCause returns what keeps a one-way producer from writing to a partition of a stream. Its messages count as
// acknowledged, and so as awaited by consumers, before a broker has them.
func (s *Sampler) oneWayCause(part uint32, stream int) blocker.Cause {
	for _, p := range s.Index().Writers(stream) {
		if !s.History.Producers[p].Unconfirmed {
			continue
		}
		c := s.causeOf(Lane{Client: p, Part: part})
		if !Secondary(c) && c.Kind != blocker.ClientDown {
			return notStoredYet.Because(c)
		}
	}
	return blocker.Cause{}
}

// bufferedCause returns the slow consumer that is still processing messages which it has already fetched from the lane's
// partition. Whether it could fetch more makes no difference yet. stream is that of the partition.
func (s *Sampler) bufferedCause(k Lane, stream int) blocker.Cause {
	for _, i := range s.members[subscription{k.Client, stream}] {
		c, ok := s.client(s.History.Consumers[i].Name, s.run.Driver.ConsumerState(i))
		busy := ok && c.TimeFor(c.Unprocessed) > Recent && !isDown(c)
		if busy && s.run.Driver.HoldsNew(i, k.Part) {
			return c.Busy()
		}
	}
	return blocker.Cause{}
}

// isBatching reports whether the wait of a producer's overdue sends is no longer than its own settings, such as linger.ms, ask for.
func (s *Sampler) isBatching(producer int) bool {
	info := &s.History.Producers[producer]
	for _, i := range s.cursors[producer].open {
		if info.Session(uint32(i)) == len(info.Sessions) { // the send of a process that has died says nothing
			waited := s.now() - s.History.Sends(producer)[i].Due
			return waited <= info.Delay+Resolution
		}
	}
	return false
}

// client returns a client as the models see it: only a simulated one has a Service. ok is false for a real client that
// has not connected yet.
func (s *Sampler) client(name string, state workload.ClientState) (c blocker.Client, ok bool) {
	c = blocker.Client{Host: s.run.World.HostNamed(name), ClientState: state}
	if c.Host != nil && state.Set != nil {
		c.Service = c.Host.Service(models.ClientService)
	}
	return c, c.Host != nil
}

// consumers returns the members of a group that subscribe to a stream, running or not.
func (s *Sampler) consumers(group, stream int) (out []blocker.Client) {
	for _, i := range s.members[subscription{group, stream}] {
		if c, ok := s.client(s.History.Consumers[i].Name, s.run.Driver.ConsumerState(i)); ok {
			out = append(out, c)
		}
	}
	return out
}
