package client

import (
	"math"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// What befalls a group in a partition, beside the usual way from one record to the next.
const (
	JumpedToEnd    = "jumped-to-end"    // without a valid position, and auto.offset.reset=latest
	JumpedOverLive = "jumped-over-live" // the part of that which was still in the log, if its position had been deleted
	ReadFromStart  = "read-from-start"  // without one, and earliest
	BeforeStart    = "before-start"     // what lay before the log's start then
	StuckAtRecord  = "stuck-at-record"  // poll() throws at a damaged record
	NoResetPolicy  = "no-reset-policy"  // poll() throws without a valid position, as auto.offset.reset=none
	OffsetsExpired = "offsets-expired"  // the coordinator had forgotten the position
	PolledLate     = "polled-late"      // what it had in hand when it left its group for max.poll.interval.ms
	HeldUp         = "held-up"          // what lies behind that
	ResumedAfter   = "resumed-after"    // what lies before the committed offset at which it resumed
)

// OneWay is the evidence that the application took a message for sent without waiting for the result.
const OneWay = "send: oneway"

func (c *Consumer) befall(p *assigned, what string, from, to int64) {
	c.proc.W.Befall(sim.Mishap{Host: c.proc.Host, What: what, Part: c.topic + "-" + strconv.Itoa(int(p.index)), From: from, To: to, Group: c.cfg.group})
}

// polledLate records that the application did not come back to poll() in time.
func (c *Consumer) polledLate() {
	c.proc.Waited("poll", c.proc.Host.Name, c.lastPoll)
	c.proc.Notice("poll-timeout", c.cfg.group, strconv.FormatInt(int64(c.cfg.MaxPollInterval/sim.Millisecond), 10), c.cfg.instance)
	for _, p := range c.parts {
		c.befall(p, PolledLate, p.done, p.offset)
		c.befall(p, HeldUp, p.done, math.MaxInt64)
	}
}

// moved records that auto.offset.reset has put the group somewhere else, and why it had no position.
func (c *Consumer) moved(p *assigned, to int64) {
	what, from, end := JumpedToEnd, p.done, to
	if c.cfg.Reset == "earliest" {
		what, from, end = ReadFromStart, to, math.MaxInt64
		if to > 0 {
			c.befall(p, BeforeStart, 0, to)
		}
	}
	c.befall(p, what, from, end)
	if p.reading == nil {
		c.beginReading(p, sim.NoCommit, to)
	} else {
		c.beginReading(p, sim.OutOfRange, to)
	}
	name := c.topic + "-" + strconv.Itoa(int(p.index))
	about := []string{c.cfg.group, strconv.FormatInt(to, 10)}
	if p.logStart > 0 { // the position was deleted: the third item counts the remaining offsets that the reset skips
		if what == JumpedToEnd {
			c.befall(p, JumpedOverLive, p.logStart, to)
		}
		about, p.logStart = append(about, strconv.FormatInt(max(0, to-p.logStart), 10)), 0
	}
	c.proc.Notice("offset-reset", name, c.cfg.Reset, about...)
	if slices.ContainsFunc(c.proc.W.Trace.Mishaps, func(m sim.Mishap) bool {
		return m.What == OffsetsExpired && m.Group == c.cfg.group && m.Part == "" && m.Text == name
	}) {
		c.befall(p, OffsetsExpired, from, end)
	}
}

// beginReading records that a partition is read from a new position.
func (c *Consumer) beginReading(p *assigned, start sim.Start, offset int64) {
	var coordinator *sim.Host
	if l := c.group.link; l != nil {
		coordinator = l.host
	} else if p.reading != nil {
		coordinator = p.reading.Server
	}
	p.reading.Close(sim.Repositioned)
	p.reading = c.proc.BeginReading(c.cfg.group, c.topic+"-"+strconv.Itoa(int(p.index)), start, offset, coordinator)
	if c.cfg.autoCommit {
		p.reading.Interval = "auto.commit.interval.ms"
	}
}

// noteCoordinator records where commits go from now on.
func (c *Consumer) noteCoordinator(coordinator *sim.Host) {
	for _, p := range c.parts {
		if p.reading != nil {
			p.reading.CommitTo(coordinator)
		}
	}
}

// noteCommit records a coordinator's response to a commit.
func (c *Consumer) noteCommit(coordinator *sim.Host, resp wire.Response) {
	r, ok := resp.(*wire.OffsetCommitResponse)
	if !ok {
		return
	}
	for i := range r.Parts {
		switch p, err := c.part(r.Parts[i].Partition), r.Parts[i].Err; {
		case p == nil || p.reading == nil:
		case err == wire.None:
			p.reading.Committed(p.committed, coordinator)
		default:
			p.reading.Error = err.String()
		}
	}
}

// noteDue records that the consumer wants to commit its progress in a partition.
func (c *Consumer) noteDue(p *assigned) {
	if p.reading != nil {
		p.reading.Tried = c.ready(p)
	}
}

// noteClose records what close() had to commit, and whether a rebalance was in the way.
func (c *Consumer) noteClose() {
	for _, p := range c.parts {
		if p.reading != nil && (c.cfg.autoCommit || c.cfg.ack == models.AckAfter) {
			p.reading.Tried, p.reading.Rejoining = c.ready(p), c.group.joins()
		}
	}
}

// Subscription returns the consumer's group and topic, and the brokers that its metadata lists.
func (c *Consumer) Subscription() (group, topic string, known []*sim.Host) {
	for _, l := range c.net.links {
		if l.listed {
			known = append(known, l.host)
		}
	}
	return c.cfg.group, c.topic, known
}
