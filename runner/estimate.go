package runner

import (
	"cmp"
	"slices"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Estimate is about what a run of a system takes. Messages cost most: the history, the files and the indexes have an entry
// for each until the run is over. Partitions, clients and servers matter in large clusters.
// A run with many crashes takes longer, because each restarted broker rereads its active segment or commit log file. A smaller
// segment.bytes or mappedFileSizeCommitLog makes that cheaper.
type Estimate struct {
	Messages int64
	Memory   int64         // bytes that the run holds at its peak, without the program and the garbage
	Time     time.Duration // of one core
	// Quadratic is the largest part of the cost that grows with the square of the cluster's size.
	Quadratic Cost

	rate float64 // the mean of the load, in messages per second
	load Cost    // the part that is proportional to the rate
	// isBound says that a producer sends as fast as it can. The figures are then upper bounds, and can be thirty times too high.
	isBound bool
}

// RateWithin returns the highest mean rate, in messages per second and rounded down to two digits, at which a run would
// keep to some memory and CPU time. It returns 0 if even an idle run would not.
func (e Estimate) RateWithin(memory int64, cpu time.Duration) int64 {
	share := 1.0
	if excess := e.Memory - memory; excess > 0 {
		share = 1 - float64(excess)/float64(max(1, e.load.Memory))
	}
	if excess := e.Time - cpu; excess > 0 {
		share = min(share, 1-float64(excess)/float64(max(1, e.load.Time)))
	}
	rate, unit := int64(max(0, share*e.rate)), int64(1)
	for rate/unit >= 100 {
		unit *= 10
	}
	return rate / unit * unit
}

// Cost is a part of an estimate.
type Cost struct {
	Memory int64
	Time   time.Duration
	Cause  result.Text // a clause that says what the brokers do
}

// Limits of the quadratic cost. They are lower than those of a whole run, because a few more members or topics look
// harmless in a scenario.
const (
	maxQuadraticMemory = 1 << 30
	maxQuadraticTime   = time.Minute
)

// Oversized reports whether the size of the cluster alone makes a run too expensive to start by default.
func (e Estimate) Oversized() bool { return e.Quadratic.weight() > 1 }

// weight is the share of the limits that a quadratic cost uses, in whole multiples, rounded up.
func (c Cost) weight() int64 {
	return max((c.Memory-1)/maxQuadraticMemory, int64((c.Time-1)/maxQuadraticTime)) + 1
}

// expense is what a message costs in an explained run through a fault, with the clusters that a scenario has by default; with
// many topics time is up to five times as long. BenchmarkProduction measures it, and TestEstimateIsHonest checks it.
type expense struct {
	memory    int64         // bytes, without bytesPerKiB: a stored body is regenerated when it is read
	group     int64         // bytes for each further group that reads it
	reordered int64         // further bytes if consumers compete for a queue: the checker lists each message that is overtaken
	time      time.Duration // of one core, without timePerKiB
	// most is how many messages a second one partition or queue takes, and so many bytes: what falls due beyond that is
	// never sent.
	most, bytes int64
}

var (
	kafkaExpense   = expense{memory: 270, group: 200, time: 4 * time.Microsecond, most: 230_000, bytes: 25e6}
	rocketExpense  = expense{memory: 500, group: 150, time: 12 * time.Microsecond, most: 110_000, bytes: 110e6}
	dledgerExpense = expense{memory: 750, group: 150, time: 20 * time.Microsecond, most: 110_000, bytes: 110e6}
	rabbitExpense  = expense{memory: 250, reordered: 100, time: 5 * time.Microsecond, most: 40_000, bytes: 40e6}
	quorumExpense  = expense{memory: 600, time: 30 * time.Microsecond, most: 25_000, bytes: 25e6}
)

const (
	// historyBytes is the part of expense.memory that stays after a run, until its expectations are checked.
	historyBytes = 120
	// timePerKiB is what it takes to generate and check a body.
	timePerKiB = 400 * time.Nanosecond
	// bytesPerKiB is what the page cache and the disks note of the pages that a body fills.
	bytesPerKiB = 4
	// stepBytes is what a run with faults usually keeps for the critical paths of its outages; see limitSteps.
	stepBytes = 32 << 20
	// bodyBuffers is how many bodies of a stream exist as bytes at one time, while they are encoded or checked.
	bodyBuffers = 4
)

// EstimateOf says about what a run will take, without running anything.
func EstimateOf(sc *scenarios.Scenario, sys *scenarios.System) Estimate {
	e := clusterEstimate(sc, sys)
	if len(sc.Faults)+len(sc.Operations) > 0 {
		e.Memory += stepBytes
	}
	hardware := sc.HardwareOf(sys)
	for i := range sys.Streams {
		s := &sys.Streams[i]
		p := expenseOf(sys, s)
		most := p.ceiling(s, hardware, int64(len(sys.Hosts)))
		var sent int64
		for _, g := range s.Producers {
			sent += due(g.Rate, sc.Duration, min(most, producerCeiling(&g, s, hardware)))
			e.isBound = e.isBound || slices.ContainsFunc(g.Rate, isMax)
		}
		if i == 0 {
			for _, o := range sc.OperationsOf(sys.Name) { // set-rate
				sent += due(o.Rate, sc.Duration-o.At.Min, most)
				e.isBound = e.isBound || slices.ContainsFunc(o.Rate, isMax)
			}
		}
		sent = min(sent, most*int64(sc.Duration/sim.Millisecond)/1000)
		n, size := sent+s.Backlog, int64(s.MessageSize)
		each := Cost{Memory: p.memory + size*bytesPerKiB/1024, Time: p.time + time.Duration(size)*timePerKiB/1024}
		each.Memory += p.group * int64(max(0, groups(s)-1))
		if competing(s) {
			each.Memory += p.reordered
		}
		e.Messages += n
		e.Memory += n*each.Memory + min(n, bodyBuffers)*size
		e.Time += time.Duration(n) * each.Time
		e.rate += float64(sent) * float64(sim.Second) / float64(max(1, sc.Duration))
		e.load.Memory += sent * each.Memory
		e.load.Time += time.Duration(sent) * each.Time
	}
	return e
}

func isMax(step models.RateStep) bool { return step.Max }

// clusterEstimate is what a system takes without any message.
func clusterEstimate(sc *scenarios.Scenario, sys *scenarios.System) (e Estimate) {
	const setup = 30 // virtual seconds before the load
	seconds, servers := int64(sc.Duration/sim.Second)+setup, int64(len(sys.Hosts))
	add := func(n, bytes int64, each time.Duration) Cost {
		c := Cost{Memory: n * bytes, Time: time.Duration(min(n, int64(10_000*time.Hour/max(1, each)))) * each}
		e.Memory, e.Time = e.Memory+c.Memory, e.Time+c.Time
		return c
	}
	quadratic := func(c Cost, cause i18n.Text) {
		c.Cause = cause
		if c.weight() > e.Quadratic.weight() || e.Quadratic.Cause.IsZero() {
			e.Quadratic = c
		}
	}
	load := loadOf(sys.Streams)
	clients, partitions := int64(load.Producers+load.Consumers), int64(load.Partitions)
	add(clients, 30<<10, time.Duration(seconds)*10*time.Microsecond)
	switch sys.Model {
	case "kafka":
		add(partitions, 50<<10, 700*time.Microsecond+time.Duration(seconds)*2*time.Microsecond)
	case "rabbitmq":
		add(partitions, 50<<10, 500*time.Microsecond)
		quadratic(add(servers*servers, 10<<10, time.Duration(seconds)*6*time.Microsecond),
			i18n.Textf("each of the %s nodes exchanges heartbeats with every other node", i18n.Number(servers)))
	case "rocketmq":
		if sys.Set == nil { // a system that was not loaded from a file has no settings
			break
		}
		groups := sys.Set.Int(models.Topology, "brokerGroups")
		brokers := groups * (1 + sys.Set.Int(models.Topology, "slaves"))
		add(partitions*brokers, 4<<10, 50*time.Microsecond)
		sizes := groupSizes(sys.Streams)
		entries := int64(len(sys.Streams) + len(sizes)) // each group has a retry topic
		quadratic(add(entries*entries*groups, 400, 2*time.Microsecond),
			i18n.Textf("a broker rewrites its whole topic table for each of the %s topics and consumer groups", i18n.Number(entries)))
		var pairs, notices, largest int64
		for _, g := range sizes {
			// Each broker tells all members of each one that joins. If they subscribe differently, it does so at every
			// heartbeat, until the drain has timed out.
			rounds := int64(1)
			if g.topics > 1 {
				rounds += (seconds + int64(sc.Drain.Quiet/sim.Second)) / 30
			}
			pairs, notices, largest = pairs+g.members*g.members, notices+g.members*g.members*rounds, max(largest, g.members)
		}
		members := Cost{Memory: add(pairs*brokers, 150, 0).Memory, Time: add(notices*brokers, 0, 6*time.Microsecond).Time}
		quadratic(members, i18n.Textf("each of the %s members of a consumer group fetches the member list whenever the group changes", i18n.Number(largest)))
	}
	return e
}

type groupSize struct{ members, topics int64 }

// groupSizes returns the size of each consumer group.
func groupSizes(streams []models.Stream) (sizes []groupSize) {
	index := map[string]int{}
	for i := range streams {
		counted := map[string]bool{}
		for _, g := range streams[i].Consumers {
			k, known := index[g.Group]
			if !known || g.Group == "new" {
				k, sizes = len(sizes), append(sizes, groupSize{})
				index[g.Group] = k
			}
			sizes[k].members += int64(g.Count)
			if !counted[g.Group] {
				sizes[k].topics++
			}
			counted[g.Group] = true
		}
	}
	return sizes
}

// ceiling is the most messages per second that a stream's partitions, and the servers' cores and links, take.
func (p expense) ceiling(s *models.Stream, h scenarios.Hardware, servers int64) int64 {
	size, partitions := int64(s.MessageSize), int64(s.Partitions)
	return max(1, min(min(p.most, p.bytes/size)*partitions, p.most*servers*int64(h.Cores), h.NIC/size*servers))
}

// producerCeiling is the most messages per second that some producers send. A synchronous send takes a round trip.
func producerCeiling(g *models.ProducerGroup, s *models.Stream, h scenarios.Hardware) int64 {
	each := cmp.Or(h.ClientNIC, h.NIC) / int64(s.MessageSize)
	if g.Send == models.Sync && h.Latency > 0 {
		each = min(each, int64(max(1, g.MaxInFlight))*int64(sim.Second)/int64(2*h.Latency))
	}
	return max(1, each) * int64(g.Count)
}

// due is how many messages of a schedule can be sent until its end, at no more than most per second.
func due(steps []models.RateStep, end sim.Time, most int64) (n int64) {
	millis := func(from, to sim.Time) int64 { return max(0, int64((to-from)/sim.Millisecond)) }
	for i, step := range steps {
		to := end
		if i+1 < len(steps) {
			to = min(end, steps[i+1].From)
		}
		if step.Max {
			n += millis(step.From, to) * most / 1000
		} else { // what exceeds the ceiling is sent late
			n += min(millis(step.From, to)*step.Milli/1_000_000, millis(step.From, end)*most/1000)
		}
	}
	return n
}

func groups(s *models.Stream) int {
	names := map[string]bool{}
	for _, g := range s.Consumers {
		names[g.Group] = true
	}
	return len(names)
}

// competing reports whether a stream has several consumers.
func competing(s *models.Stream) bool {
	return len(s.Consumers) > 1 || (len(s.Consumers) == 1 && s.Consumers[0].Count > 1)
}

func expenseOf(sys *scenarios.System, s *models.Stream) expense {
	switch sys.Model {
	case "kafka":
		return kafkaExpense
	case "rocketmq":
		if sys.Set.Str(models.Topology, "mode") == "dledger" {
			return dledgerExpense
		}
		return rocketExpense
	}
	if kind := sys.Set.ForStream(s).Str(models.Queue, "x-queue-type"); kind == "quorum" || kind == "stream" {
		return quorumExpense
	}
	return rabbitExpense
}
