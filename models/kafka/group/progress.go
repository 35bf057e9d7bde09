package group

import "github.com/mqsim/mqsim/sim"

// Progress is how far a group is with its assignment. Reading it changes nothing.
type Progress struct {
	// Consumer says that the group uses the consumer protocol (KIP-848).
	Consumer    bool
	Rebalancing bool
	// Initial says that a group that was empty waits for further members.
	Initial bool
	Members []MemberProgress
}

// MemberProgress is one member of a Progress.
type MemberProgress struct {
	ID, Client string
	// Awaited says that the rebalance cannot complete before this member rejoins, syncs or revokes partitions.
	Awaited bool
	// Outdated says that a member of a consumer group has not been told of the latest assignment yet.
	Outdated bool
	// Silent says that the member has sent no heartbeat for a third of its session.
	Silent bool
	// Session is the session timeout of a member of a classic group.
	Session sim.Time
	// Assignment is what the leader of a classic group has given the member, encoded.
	Assignment []byte
}

// Progress returns the progress of a group that this coordinator owns.
func (k *Coordinator) Progress(name string) (p Progress) {
	g, now := k.groups[name], k.env.Now()
	if g == nil {
		return p
	}
	if c := g.consumer; c != nil {
		p.Consumer, p.Rebalancing = true, !c.settled()
		for i := range c.members {
			m := &c.members[i]
			p.Members = append(p.Members, MemberProgress{
				ID: m.id, Client: m.client, Awaited: m.state == unrevoked, Silent: m.session-now < k.cfg.ConsumerSession*2/3,
				Outdated: m.epoch != c.epoch,
			})
		}
		return p
	}
	p.Rebalancing = g.state == preparing || g.state == completing
	p.Initial = g.state == preparing && g.initial
	for _, m := range g.members {
		p.Members = append(p.Members, MemberProgress{
			ID: m.id, Client: m.client, Session: m.session, Assignment: m.assigned,
			Awaited: (g.state == preparing && m.joinConn == nil) || (g.state == completing && m.id == g.leader && !m.synced),
			Silent:  m.joinConn == nil && m.syncConn == nil && m.deadline-now < m.session*2/3,
		})
	}
	return p
}
