package quorum

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// apply replays a committed record into the image. The first node of the cluster to do so, which is the
// one that committed it, tells the world what happened.
func (n *Node) apply(offset int64, m metadata.Record) {
	k := n.cfg.Cluster
	first := offset >= k.announced
	if first {
		k.announced = offset + 1
	}
	before := n.before(m)
	ch := n.img.Replay(m)
	if first {
		switch {
		case ch.Partition != nil:
			n.announce(&before, ch.Partition)
		case ch.Broker != nil:
			n.announceBroker(m, ch.Broker)
		}
	}
	if n.creates(ch.Config) {
		ch.Config = nil
	}
	if ch.Partition != nil || ch.Broker != nil || ch.Config != nil {
		n.host.Changed(ch)
	}
}

// creates says whether a setting belongs to the creation of its topic: its partitions come behind it.
func (n *Node) creates(m *metadata.Config) bool {
	if m == nil || m.Type != metadata.TopicConfig {
		return false
	}
	t := n.img.Topic(m.Resource)
	return t == nil || len(t.Parts) == 0
}

// before is the state of the partition that a record is about to change.
func (n *Node) before(m metadata.Record) metadata.State {
	if m, ok := m.(*metadata.PartitionChange); ok {
		if s := n.img.PartitionOf(m.Topic, m.Partition); s != nil {
			return *s
		}
	}
	return metadata.State{Leader: metadata.NoLeader, LeaderEpoch: -1, PartitionEpoch: -1}
}

// announce emits what a change of a partition means.
func (n *Node) announce(old, s *metadata.State) {
	k := n.cfg.Cluster
	k.Truth.Changed(s.TP, 0, s.LeaderEpoch, s.PartitionEpoch, s.ISR)
	if old.PartitionEpoch < 0 {
		return // its creation
	}
	n.announceMove(old, s)
	if a, b := len(old.ISR), len(s.ISR); a > b {
		n.p.Emit("isr-shrink", s.Name, "ISR "+wire.IDs(old.ISR)+" -> "+wire.IDs(s.ISR)+elrNote(s))
	} else if a < b {
		n.p.Emit("isr-expand", s.Name, "ISR "+wire.IDs(old.ISR)+" -> "+wire.IDs(s.ISR))
	}
	switch {
	case s.LeaderEpoch == old.LeaderEpoch:
	case s.Leader == metadata.NoLeader:
		n.emitOf(old.Leader, "leader-lost", s.Name, sim.Rewordf("broker-%d is gone, ISR %s%s", "broker-%d is offline, ISR %s%s", old.Leader, wire.IDs(s.ISR), elrNote(s)))
	case s.Leader != old.Leader:
		var how, after sim.Detail
		// The change that completes a reassignment adds the new replica to the ISR and may elect it at once.
		inSync := slices.Contains(old.ISR, s.Leader) || (slices.Contains(old.Adding, s.Leader) && old.Leader >= 0 && len(s.Adding) == 0)
		lossy := !inSync && !slices.Contains(old.ELR, s.Leader)
		switch {
		case lossy:
			how = sim.Rewordf(", unclean", ", unclean election")
		case !inSync:
			how = sim.Rewordf(", from the ELR", ", elected from the ELR")
		}
		if old.Leader >= 0 {
			after = sim.Rewordf(" after broker-%d", " replaces broker-%d", old.Leader)
		}
		k.Truth.Elected(s.TP, lossy)
		n.emitOf(s.Leader, "leader-elected", s.Name, sim.Detailf("broker-%d%s, epoch %d, ISR %s%s", s.Leader, after, s.LeaderEpoch, wire.IDs(s.ISR), how))
	}
}

// announceMove tells of the beginning and the end of a reassignment.
func (n *Node) announceMove(old, s *metadata.State) {
	switch {
	case s.Reassigning() && !old.Reassigning():
		target := outside(s.Replicas, s.Removing)
		n.p.EmitDetail("reassignment-started", s.Name, sim.Rewordf("to brokers %s, adding %s, removing %s", "target brokers %s, adding %s, removing %s", wire.IDs(target), orNone(s.Adding), orNone(s.Removing)))
	case !s.Reassigning() && (old.Reassigning() || !slices.Equal(old.Replicas, s.Replicas)):
		n.p.EmitDetail("reassignment-finished", s.Name, sim.Rewordf("on brokers %s", "the replicas are now on brokers %s", wire.IDs(s.Replicas)))
	}
}

func orNone(list []int32) sim.Detail {
	if len(list) == 0 {
		return sim.Rewordf("none", "no replica")
	}
	return sim.Verbatim(wire.IDs(list))
}

func elrNote(s *metadata.State) string {
	if len(s.ELR) == 0 {
		return ""
	}
	return ", ELR " + wire.IDs(s.ELR)
}

func (n *Node) announceBroker(m metadata.Record, b *metadata.Broker) {
	switch m := m.(type) {
	case *metadata.RegisterBroker:
		n.emitOf(b.ID, "broker-registered", "", sim.Detailf("broker epoch %d", b.Epoch))
	case *metadata.BrokerChange:
		switch {
		case m.Fenced > 0:
			n.emitOf(b.ID, "broker-fenced", "", sim.Detailf("broker-%d is fenced", b.ID))
		case m.Fenced < 0:
			n.emitOf(b.ID, "broker-unfenced", "", sim.Detailf("broker-%d is unfenced", b.ID))
		case m.InShutdown > 0:
			n.emitOf(b.ID, "broker-shutting-down", "", sim.Detailf("controlled shutdown"))
		}
	}
}

// emitOf tells what happened to a broker.
func (n *Node) emitOf(id int32, kind, part string, text sim.Detail) {
	n.p.W.EmitDetail(n.p.W.HostNamed("broker-"+strconv.Itoa(int(id))), kind, part, text)
}
