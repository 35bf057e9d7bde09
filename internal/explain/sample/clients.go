package sample

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file asks the model about one lane, and adds the causes that lie in the applications.

// causeOf returns the main cause of a lane at this instant.
func (s *Sampler) causeOf(k Lane) blocker.Cause {
	c := s.causesOf(k, nil)
	c.Concurrent = nil
	return c
}

// progress is how a lane has fared lately.
type progress struct {
	moving     bool // a message has got through
	blocked    bool // the previous sample found a cause
	recovering bool // it is moving after such a cause
}

// causesOf returns the cause of a lane, with the concurrent one. previous is its span of the last sample, or nil.
func (s *Sampler) causesOf(k Lane, previous *Span) blocker.Cause {
	if s.isAbsent(k, s.now()) {
		return neverReturned.At(nil)
	}
	recent := Recent
	if !k.Read {
		recent += s.History.Producers[k.Client].Delay // its own settings delay every acknowledgement
	}
	p := progress{moving: s.progressed[k] > 0 && s.now()-s.progressed[k] <= recent, blocked: previous != nil && previous.Found()}
	p.recovering = p.moving && p.blocked && previous.Kind != blocker.InFlightLimit
	if k.Read {
		return s.readCause(k, p)
	}
	c := s.writeCause(k, p)
	if p.moving && Secondary(c) && c.Rule != collecting {
		return cmp.Or(s.busyCause(k.Client), c)
	}
	return c
}

// busyCause returns the busy resource that slows a producer down. If none is full, a higher limit on its sends helps too.
func (s *Sampler) busyCause(producer int) blocker.Cause {
	name, limit := s.History.Producers[producer].Name, s.run.Driver.ProducerState(producer).InFlightLimit
	busy := s.saturation.cause(s.run.World, name)
	if host := s.run.World.HostNamed(name); host != nil && limit > 0 && len(s.saturation.saturated()) == 0 {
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

func (s *Sampler) readCause(k Lane, p progress) blocker.Cause {
	consumers := s.consumers(k.Client, s.History.Parts()[k.Part].Stream)
	if processes := asProcesses(consumers...); !slices.ContainsFunc(processes, func(c blocker.Client) bool { return !isDown(c) }) {
		return allDown(&s.History.Groups[k.Client], processes)
	}
	running := slices.DeleteFunc(slices.Clone(consumers), isDown)
	c := s.askReader(k, consumers)
	if c.Kind != blocker.DeadMember {
		c = isolated(c, consumers...)
	}
	if i := slices.IndexFunc(consumers, isDown); i >= 0 {
		c = cmp.Or(downAndCutOff.Because(cutOff(running), consumers[i].Down()), c)
	}
	if StopsReads(c) { // it only cannot fetch
		c = cmp.Or(s.buffered(k), c)
	}
	if !c.Found() {
		c = cmp.Or(s.unwritten(k.Part), s.saturation.consumerCause(s.run.World, running))
	}
	if !c.Found() && p.recovering {
		return consumersCatchUp.At(nil)
	}
	return c
}

// askReader asks the model about the consumers of a lane, and then about those that compete with them.
func (s *Sampler) askReader(k Lane, consumers []blocker.Client) blocker.Cause {
	partition, group := s.History.Parts()[k.Part], &s.History.Groups[k.Client]
	name := cmp.Or(group.Of, group.Name)
	c := s.finder.ReadBlocker(partition.Name, name, consumers)
	if queues, ok := s.finder.(blocker.Competition); ok && !c.Found() && queues.Competes(partition.Name) {
		for other := range s.History.Groups {
			if rivals := s.consumers(other, partition.Stream); other != k.Client && len(rivals) > 0 {
				c = cmp.Or(c, s.finder.ReadBlocker(partition.Name, name, rivals))
			}
		}
	}
	return c
}

func (s *Sampler) writeCause(k Lane, p progress) blocker.Cause {
	info := &s.History.Producers[k.Client]
	producer, ok := s.client(info.Name, s.run.Driver.ProducerState(k.Client))
	if !ok {
		return blocker.Cause{}
	}
	if down := asProcesses(producer)[0].Down(); down.Found() {
		return down
	}
	host := producer.Host
	if info.Reaches != nil && len(info.Reaches) == 0 {
		return blocker.NoBinding.At(host)
	}
	producer.Addresses = info.Each || producer.Keyed
	if producer.Service != nil {
		producer.MessageSize = int64(s.History.Streams[info.Stream].MessageSize)
	}
	switch c := isolated(s.askWriter(k, producer), producer); {
	case c.Found():
		return c
	case info.Delay > Resolution && s.holdsBack(k.Client):
		return collecting.At(host, host, info.Delay)
	case p.recovering:
		return producerCatchesUp.At(host, host)
	case producer.InFlightLimit > 0 && p.moving:
		return tooFewInFlight.At(host, host, producer.InFlightLimit)
	case producer.InFlightLimit > 0 && p.blocked:
		return EarlierSends.On(info.Name, blocker.Named(info.Name))
	}
	return blocker.Cause{}
}

// askWriter asks the model about a producer's partition. If each message is routed to the queues of several streams, all
// of them have to take it, so one that is blocked is the cause for all, and is named.
func (s *Sampler) askWriter(k Lane, producer blocker.Client) blocker.Cause {
	parts := s.History.Parts()
	own := s.finder.WriteBlocker(parts[k.Part].Name, producer)
	if len(s.History.Producers[k.Client].Reaches) <= 1 {
		return own
	}
	others := slices.DeleteFunc(slices.Clone(s.partsOf(k.Client)), func(p uint32) bool {
		return !s.fansOut(k.Client, parts[k.Part].Stream, parts[p].Stream)
	})
	worst, at, differ := own, k.Part, false
	for _, part := range others[:min(len(others), Few)] {
		c := s.finder.WriteBlocker(parts[part].Name, producer)
		if c.Kind == blocker.Unroutable { // a deleted queue has no binding, so no confirm waits for it
			continue
		}
		differ = differ || !c.Alike(own) || c.Host != own.Host
		if stops := c.Found() && !c.OnlyDelays(); !worst.Found() || worst.Kind == blocker.Unroutable || worst.OnlyDelays() && stops {
			worst, at = c, part
		}
	}
	if !differ || worst.Kind == blocker.Reconnecting || worst.Kind == blocker.DeadConnection {
		return worst // it does not concern one queue
	}
	return fanOut.Because(worst, parts[at].Name)
}

// fansOut reports whether a producer's messages for one of its streams are also routed to another one. A real client
// may publish to each of its queues separately.
func (s *Sampler) fansOut(producer, stream, other int) bool {
	routes, served := s.History.External.(interface{ RoutedTogether(producer, a, b int) bool })
	return stream != other && (!served || routes.RoutedTogether(producer, stream, other))
}

// isolated returns the network partition that separates some clients from every broker in place of a cause among the
// brokers, which makes no difference to them.
func isolated(c blocker.Cause, clients ...blocker.Client) blocker.Cause {
	if !StopsReads(c) || c.Kind == blocker.DeadConnection {
		return c
	}
	return cmp.Or(cutOff(clients), c)
}

// cutOff says that none of some clients reaches a broker. If there is only one broker, the model names it instead.
func cutOff(clients []blocker.Client) blocker.Cause {
	var names []string
	links := 0
	for _, c := range clients {
		for _, h := range c.Host.W.Hosts {
			if !h.Spec.Server || h.Service(models.ServerService) == nil {
				continue
			}
			if links++; blocker.Reachable(c.Host, h, sim.PortClient) {
				return blocker.Cause{}
			}
		}
		names = append(names, c.Host.Name)
	}
	if links == len(clients) {
		return blocker.Cause{}
	}
	return separated.At(clients[0].Host, blocker.Named(names...))
}

func isDown(c blocker.Client) bool { return c.Service != nil && !blocker.Runs(c.Service) }

// asProcesses gives real clients the process that stands for them in the world, which shows whether a fault has killed or
// paused them. The models must not see it, because it runs none of their libraries.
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

// unwritten returns what keeps a one-way producer from writing to a partition. Its messages count as acknowledged, and
// so as awaited by consumers, before a broker has them.
func (s *Sampler) unwritten(part uint32) blocker.Cause {
	for _, p := range s.Index().Writers(s.History.Parts()[part].Stream) {
		if s.History.Producers[p].Unconfirmed {
			if c := s.causeOf(Lane{Client: p, Part: part}); !Secondary(c) && c.Kind != blocker.ClientDown {
				return notStoredYet.Because(c)
			}
		}
	}
	return blocker.Cause{}
}

// buffered says that a slow consumer is still working off messages of a partition that it has already received. Whether
// it could fetch more makes no difference yet.
func (s *Sampler) buffered(k Lane) blocker.Cause {
	for _, i := range s.members[subscription{k.Client, s.History.Parts()[k.Part].Stream}] {
		c, ok := s.client(s.History.Consumers[i].Name, s.run.Driver.ConsumerState(i))
		if ok && c.TimeFor(c.Unprocessed) > Recent && !isDown(c) && s.run.Driver.HoldsNew(i, k.Part) {
			return c.Busy()
		}
	}
	return blocker.Cause{}
}

// holdsBack reports whether a producer's latest overdue sends have not waited for longer than its own settings ask for.
func (s *Sampler) holdsBack(p int) bool {
	info, sends := &s.History.Producers[p], s.History.Sends(p)
	for _, i := range s.cursors[p].open {
		if info.Session(uint32(i)) == len(info.Sessions) { // else its process has died
			return s.now()-sends[i].Due <= info.Delay+Resolution
		}
	}
	return false
}

// client returns a client by name; ok is false if it has not connected to a served cluster yet.
func (s *Sampler) client(name string, state workload.ClientState) (c blocker.Client, ok bool) {
	c = blocker.Client{Host: s.run.World.HostNamed(name), ClientState: state}
	if c.Host != nil && state.Set != nil {
		c.Service = c.Host.Service(models.ClientService)
	}
	return c, c.Host != nil
}

// consumers returns the members of a group that subscribe to a stream.
func (s *Sampler) consumers(group, stream int) (out []blocker.Client) {
	for _, i := range s.members[subscription{group, stream}] {
		if c, ok := s.client(s.History.Consumers[i].Name, s.run.Driver.ConsumerState(i)); ok {
			out = append(out, c)
		}
	}
	return out
}
