package blocker

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// These roles stand for waits that are inferred from a run's history, and not from the state of a broker.
const (
	RetriedLater      Role = "wait-retried-later"       // a message has failed, and comes back after later ones
	ExpiredInConsumer Role = "wait-expired-in-consumer" // a consumer kept a message until its claim to it had expired
	Hoarding          Role = "wait-hoarding"            // one consumer holds the waiting messages while another is idle
	Throttled         Role = "wait-throttled"           // a consumer's own setting makes it pause although messages wait
)

// On is At for a host that is known by its name.
func (r *Rule) On(host string, args ...any) Cause {
	c := r.At(nil, args...)
	if c.Found() {
		c.Host = host
	}
	return c
}

// Masked returns a key that is equal for causes that differ only in hosts for which mask is true. It cannot be worded.
func (c Cause) Masked(mask func(host string) bool) Cause {
	if mask(c.Host) {
		c.Host = ""
	}
	for i, arg := range c.args {
		switch arg := arg.(type) {
		case *sim.Host:
			if mask(arg.Name) {
				c.args[i] = Named()
			}
		case Hosts:
			c.args[i] = Named(slices.DeleteFunc(arg.names(), mask)...)
		case Cause:
			c.args[i] = arg.Masked(mask)
		}
	}
	return c
}
