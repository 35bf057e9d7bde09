package invariants

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Cluster is what is true of a cluster. All its brokers and controllers share one, which outlives their incarnations.
type Cluster struct {
	w *sim.World

	// LogsMayDiffer says that the version has a known defect by which the logs of replicas come to differ, or a leader
	// lacks what was committed.
	LogsMayDiffer bool
	// Readmits names the defect by which a replica enters the ISR without all that was committed.
	Readmits string
	// Truncated counts the offsets that followers have cut.
	Truncated int64

	partitions  map[wire.TopicPartition]*Partition
	order       []*Partition
	controllers []leadership // in order of election
	metadata    []int32      // epochs of the records that were applied, by offset
	roles       map[int32]*roles
	watchers    []watcher
}

// New knows of no partition yet.
func New(w *sim.World) *Cluster {
	return &Cluster{w: w, partitions: map[wire.TopicPartition]*Partition{}, roles: map[int32]*roles{}}
}

// Partition is what is true of a partition.
type Partition struct {
	cluster  *Cluster
	TP       wire.TopicPartition
	name     string
	internal bool       // its topic is Kafka's own
	replicas []*Replica // in the order in which brokers got them

	leader  int32 // that was elected last, -1: none
	leaders []leadership
	isr     []int32 // as committed last, whoever knows of it
	version int32   // partition epoch of isr
	epochs  epochs  // as a controller wrote them last

	committed   int64 // the highest high watermark that a leader ever had
	unclean     bool  // the last election was one
	everUnclean bool
	lostTail    bool // a replica restarted with a shorter log than it had had
	leaderOnly  []Range
}

// Partition returns the entry of a partition, new if nobody has spoken of it.
func (c *Cluster) Partition(tp wire.TopicPartition) *Partition {
	p := c.partitions[tp]
	if p == nil {
		p = &Partition{
			cluster: c, TP: tp, name: tp.Topic + "-" + strconv.Itoa(int(tp.Partition)), internal: len(tp.Topic) > 2 && tp.Topic[:2] == "__",
			leader: -1, version: -1, epochs: epochs{-1, -1, -1},
		}
		c.partitions[tp] = p
		c.order = append(c.order, p)
	}
	return p
}

// ISR is the in-sync set that was committed last, whoever knows of it.
func (p *Partition) ISR() []int32 { return p.isr }

// Level reports whether the logs of all replicas end at the same offset.
func (p *Partition) Level() bool {
	for _, r := range p.replicas {
		if r.end != p.replicas[0].end {
			return false
		}
	}
	return true
}

// Holders are the brokers that ever had a replica.
func (p *Partition) Holders() []int32 {
	ids := make([]int32, len(p.replicas))
	for i, r := range p.replicas {
		ids[i] = r.broker
	}
	return ids
}

// Elected is told by the controller that a partition has a new leader; unclean: it was not in the ISR.
func (c *Cluster) Elected(tp wire.TopicPartition, unclean bool) {
	p := c.Partition(tp)
	p.unclean = unclean
	p.everUnclean = p.everUnclean || unclean
}

// Changed is told by a controller, by its epoch, what it has committed about a partition.
func (c *Cluster) Changed(tp wire.TopicPartition, controller, leaderEpoch, partitionEpoch int32, isr []int32) {
	p := c.Partition(tp)
	p.checkRising(epochs{controller, leaderEpoch, partitionEpoch})
	p.inSync(partitionEpoch, isr)
}

// inSync takes over a committed ISR. Controllers and leaders tell of it; who is first to name a partition epoch counts.
func (p *Partition) inSync(version int32, isr []int32) {
	if version <= p.version {
		return
	}
	// An ISR that only grows was proposed by a leader; others come with an election, which may be unclean.
	grows := len(p.isr) > 0 && sliceutil.ContainsAll(isr, p.isr)
	for _, r := range p.replicas {
		if slices.Contains(isr, r.broker) && !slices.Contains(p.isr, r.broker) && r.end < p.committed {
			if grows {
				r.checkJoined()
			}
			r.lacks = missing{p.committed, p.cluster.Readmits}
		}
	}
	p.version, p.isr = version, append(p.isr[:0], isr...)
	p.count()
	if !p.internal {
		p.show()
		p.cluster.w.InSync(p.name, hosts(isr))
	}
}

// hosts are the machines of brokers.
func hosts(ids []int32) []string {
	return sliceutil.Map(ids, host)
}

func host(broker int32) string { return "broker-" + strconv.Itoa(int(broker)) }
