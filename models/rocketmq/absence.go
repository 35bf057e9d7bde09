package rocketmq

import "github.com/mqsim/mqsim/sim"

// absence is a time in which a broker was not there for its group, or not with all that it had.
type absence struct {
	host     *sim.Host
	from, to sim.Time
	power    bool // its machine lost what was not on the disk
}

// refill is how long a broker may need, once it is back, until it has what its group has.
const refill = 30 * sim.Second

// absences of a broker, as its machine and the operator's log tell them.
func (c *Cluster) absences(h *sim.Host) (out []absence) {
	events := c.w.Trace.Events
	for i, e := range events {
		back := "process-ready"
		switch {
		case e.Host != h:
			continue
		case e.Kind == "process-paused":
			back = "process-resumed"
		case e.Kind == "fault-start":
			back = "fault-end"
		case e.Kind != "host-down" && e.Kind != "process-died":
			continue
		}
		a := absence{h, e.At, c.w.Now(), e.Kind == "host-down"}
		for _, x := range events[i+1:] {
			if x.Kind == back && (x.Host == h || back == "fault-end" && x.Text == e.Text) {
				a.to = x.At + refill
				break
			}
		}
		out = append(out, a)
	}
	return out
}

// majorityAbsent marks the messages that a majority of their broker group may have had only in its page caches.
const majorityAbsent = "majority-absent"

// markAbsentMajorities finds the machines that lost power while a majority of their group was absent. The messages that the
// group takes after such a broker has caught up are not concerned.
func (c *Cluster) markAbsentMajorities() {
	for g, name := range c.names {
		var list []absence
		for _, s := range c.members(g) {
			list = append(list, c.absences(s.host)...)
		}

		for _, a := range list {
			if !a.power {
				continue
			}
			gone := map[*sim.Host]bool{}
			for _, b := range list {
				if b.from <= a.to && a.from <= b.to {
					gone[b.host] = true
				}
			}
			if 2*len(gone) > len(c.members(g)) {
				c.w.Befall(sim.Mishap{Host: a.host, What: majorityAbsent, Part: name + "/", SentBy: a.to})
			}
		}
	}
}
