package gateway

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/sim"
)

// This file records which work of the clients a fault has interrupted, and whether they have taken it up again.
// Package history decides from that what they are still owed.

// Task identifies something that a subscriber keeps requesting, such as the records of one partition or its membership
// in a group. It must be comparable. Any consumer of the subscriber can resume a task, under any name.
type Task any

// presence is what requests have shown about one subscriber.
type presence struct {
	tasks  map[Task]*task
	read   sim.Time // when it last asked for messages
	open   int      // connections of its consumers
	closed sim.Time // when the last of them ended; workload.Never while one is open, or if the gateway names none
	away   []history.Period
}

type task struct {
	conn *Conn // of its latest request; nil if the end of no connection interrupts it
	// failed is when it was last interrupted, and retried when it was first requested after that. Either may be workload.Never.
	failed, retried sim.Time
}

// interrupted returns since when a task has been interrupted, or workload.Never. A retry resumes it only if the subscriber
// also goes on reading: a consumer that is closing reconnects too, to commit its offsets.
func (p *presence) interrupted(t *task) sim.Time {
	if t.retried <= p.read {
		return workload.Never
	}
	return t.failed
}

func (p *presence) interrupt(t *task, now sim.Time) {
	t.failed, t.retried = min(p.interrupted(t), now), workload.Never
	p.goAway(now)
}

func (p *presence) isAway() bool {
	return len(p.away) > 0 && p.away[len(p.away)-1].To == workload.Never
}

func (p *presence) goAway(now sim.Time) {
	if !p.isAway() {
		p.away = append(p.away, history.Period{From: now, To: workload.Never})
	}
}

func (p *presence) comeBack(now sim.Time) {
	if p.isAway() {
		p.away[len(p.away)-1].To = now
	}
}

// noteRead notes a request for messages, with which a subscriber is back once it has resumed all of its tasks.
func (p *presence) noteRead(now sim.Time) {
	p.read = now
	if p.isAway() && p.firstInterrupted() == workload.Never && !p.dependsOn((*Conn).Stalled) {
		p.comeBack(now)
	}
}

// dependsOn reports whether some task was last requested on an open connection that matches.
func (p *presence) dependsOn(matches func(*Conn) bool) bool {
	for _, t := range p.tasks { //mqsim:unordered any of them
		if t.conn != nil && t.conn.Open() && matches(t.conn) {
			return true
		}
	}
	return false
}

// firstInterrupted returns since when some task has been interrupted, or workload.Never.
func (p *presence) firstInterrupted() sim.Time {
	first := workload.Never
	for _, t := range p.tasks { //mqsim:unordered the earliest of all
		first = min(first, p.interrupted(t))
	}
	return first
}

// NoteAway notes that a fault keeps a subscriber from reading, although none of its requests has failed.
func (l *Account) NoteAway(group string) {
	if l.net.disturbed() {
		l.presence(group).goAway(l.net.Now())
	}
}

// noteFault notes the subscribers whose consumers a new fault targets or stalls. Their connections may outlast it, and
// their requests may all succeed, so nothing else would show it.
func (l *Account) noteFault(e sim.DomainEvent) {
	if e.Kind != "fault-start" {
		return
	}

	isHit := func(c *Conn) bool { return c.Client.Host == e.Host || c.Stalled() }
	for group, p := range l.presences { //mqsim:unordered each on its own
		if p.dependsOn(isHit) {
			l.NoteAway(group)
		}
	}
}

func (l *Account) presence(group string) *presence {
	p := l.presences[group]
	if p == nil {
		p = &presence{tasks: map[Task]*task{}, closed: workload.Never}
		l.presences[group] = p
	}
	return p
}

// NoteMember notes that a connection belongs to a consumer of a group.
func (l *Account) NoteMember(c *Conn, group string) {
	if p := l.presence(group); !slices.Contains(c.subscribers, p) {
		c.subscribers, p.open, p.closed = append(c.subscribers, p), p.open+1, workload.Never
	}
}

// NoteTask notes a request for a task of a group. The task is interrupted if the connection breaks. c is nil for a
// gateway that reports interruptions only through NoteFailure.
func (l *Account) NoteTask(c *Conn, group string, which Task) {
	p := l.presence(group)
	t := p.tasks[which]
	if t == nil {
		t = &task{failed: workload.Never, retried: workload.Never}
		p.tasks[which] = t
	}
	t.conn, t.retried = c, min(t.retried, l.net.Now())
	if c == nil {
		return
	}

	l.NoteMember(c, group)
	if l.net.disturbed() && c.Stalled() { // the fault may have begun before the consumer came
		p.goAway(l.net.Now())
	}
}

// NoteRead is NoteTask for a request that asks for messages.
func (l *Account) NoteRead(c *Conn, group string, which Task) {
	l.NoteTask(c, group, which)
	l.presence(group).noteRead(l.net.Now())
}

// RepeatRead notes a request that asks for the same messages as the earlier ones on the connection.
func (c *Conn) RepeatRead() {
	for _, p := range c.subscribers {
		p.noteRead(c.net.Now())
	}
}

// NoteFailure notes that a server has refused or ended a task. Before the first fault, the application is the cause.
func (l *Account) NoteFailure(group string, which Task) {
	if p := l.presence(group); p.tasks[which] != nil && l.net.disturbed() {
		p.interrupt(p.tasks[which], l.net.Now())
	}
}

// release keeps the connections of a consumer that has left its group from interrupting the group's tasks.
func (p *presence) release(k *Client) {
	for _, t := range p.tasks { //mqsim:unordered each on its own
		if t.conn != nil && t.conn.Client == k {
			t.conn = nil
		}
	}
}

// interruptions returns the subscribers with a task that has not been resumed.
func (l *Account) interruptions() map[string]history.Interruption {
	all := map[string]history.Interruption{}
	for group, p := range l.presences { //mqsim:unordered into a map
		if first := p.firstInterrupted(); first != workload.Never {
			all[group] = history.Interruption{At: first, LastRead: p.read, Disconnected: p.closed}
		}
	}
	return all
}

// NoteEnd notes that the session ends now. What happens to connections while the cluster heals is no part of it.
func (n *Net) NoteEnd() { n.end = n.Now() }

// disturbed reports whether a failure that happens now can be the work of a fault of the session.
func (n *Net) disturbed() bool { return n.Faulted() && n.end == workload.Never }

// NoteClosing notes that one side has announced the end of the connection. That decides who has ended it, whichever
// side closes the socket.
func (c *Conn) NoteClosing(byClient bool) {
	if !c.announced {
		c.announced, c.broken = true, !byClient
	}
}

// Broken reports whether the connection has ended, or is about to end, against the will of its client.
func (c *Conn) Broken() bool { return c.broken }

// obstructed reports whether a fault keeps the server from responding, so that a client that closes the connection has timed out.
func (c *Conn) obstructed() bool { return c.Client.isCutOff(c.net.doors[c.Door].Host) }

func (k *Client) isCutOff(server *sim.Host) bool {
	return !server.Up || slices.ContainsFunc(server.Services(), (*sim.Service).Paused) || !blocker.Reachable(k.Host, server, sim.PortClient)
}

// Stalled reports whether a fault keeps an open connection from carrying messages.
func (c *Conn) Stalled() bool { return c.obstructed() || c.Client.svc.Paused() }

// NoteShutdown notes that the client closes its producer, whose next message would have gone to server.
func (k *Client) NoteShutdown(server *sim.Host) {
	if !k.isCutOff(server) && k.net.disturbed() {
		k.finished = k.net.Now()
	}
}

// Finished returns when the client last closed its producer although it could have sent, or 0.
func (k *Client) Finished() sim.Time { return k.finished }

// SentOn returns the ID of the connection on which the client last sent messages, or 0.
func (k *Client) SentOn() uint32 {
	if k.sentOn == nil {
		return 0
	}
	return k.sentOn.ID
}

// noteDied interrupts the producers that open a connection to a server for each send, and so have none that could break.
func (n *Net) noteDied(server *sim.Host) {
	for _, k := range n.clients { //mqsim:unordered each on its own
		if c := k.sentOn; c != nil && c.sends == 1 && n.doors[c.Door].Host == server && n.breaks[c.ID] == 0 {
			n.breaks[c.ID] = n.Now()
		}
	}
}

// noteEnded records what the end of a connection interrupts.
func (c *Conn) noteEnded(byClient bool) {
	n, k := c.net, c.Client
	if k == nil {
		return
	}
	c.NoteClosing(byClient && !c.severed && !c.obstructed())
	interrupts := c.broken && n.disturbed()
	if interrupts {
		k.broken, k.unreplaced = n.Now(), k.unreplaced+1
		if c.sends > 0 {
			k.cut, n.breaks[c.ID] = n.Now(), n.Now()
		}
	}
	for _, p := range c.subscribers {
		p.open--
		if p.open == 0 {
			p.closed = n.Now()
		}
		for _, t := range p.tasks { //mqsim:unordered each on its own
			if t.conn == c && interrupts {
				p.interrupt(t, n.Now())
			}
		}
	}
}

// Cut returns when a fault last broke a connection on which the client had sent messages, or workload.Never.
func (k *Client) Cut() sim.Time { return k.cut }

// hasReconnected reports whether the client has opened as many connections as it lost, or a new client has come since a time.
func (k *Client) hasReconnected(since sim.Time) bool {
	return k.unreplaced == 0 || k.net.lastArrival > since
}

// dropouts returns the clients that have no connection and have not reconnected after a fault, sorted by name.
func (n *Net) dropouts() (all []history.Dropout) {
	for _, k := range n.clients { //mqsim:unordered sorted below
		if !k.Here() && !k.hasReconnected(k.broken) {
			all = append(all, history.Dropout{Name: k.Host.Name, Broken: k.broken, Left: k.left})
		}
	}
	slices.SortFunc(all, func(a, b history.Dropout) int { return strings.Compare(a.Name, b.Name) })
	return all
}
