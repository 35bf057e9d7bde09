package gateway

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Deliverer is a Speaker whose deliveries can be held back.
type Deliverer interface {
	// Delivers reports whether something from the server has messages for a consumer.
	Delivers(m any) bool
}

// HoldDeliveries keeps messages from the client for some time, as a slow network might. It replaces an earlier hold, so
// 0 ends that. Responses still pass, unless they follow a delivery on their connection.
func (k *Client) HoldDeliveries(d sim.Time) {
	k.heldUntil = k.net.Now() + d
	for _, id := range slices.Sorted(maps.Keys(k.net.conns)) {
		if c := k.net.conns[id]; c.Client == k && len(c.postponed) > 0 {
			c.After(d, c.hearPostponed)
		}
	}
}

// Held reports whether deliveries to the client are held back now.
func (k *Client) Held() bool { return k.net.Now() < k.heldUntil }

// hear passes something from the server on to the speaker, at once or at the end of a hold.
func (c *Conn) hear(m any) {
	if len(c.postponed) == 0 {
		if d, ok := c.Speaker.(Deliverer); !c.Client.Held() || !ok || !d.Delivers(m) {
			c.Speaker.Hear(m)
			return
		}
		c.After(c.Client.heldUntil-c.net.Now(), c.hearPostponed)
	}
	c.postponed = append(c.postponed, m)
}

func (c *Conn) hearPostponed() {
	all := c.postponed
	c.postponed = nil
	for _, m := range all {
		if c.Open() && !c.severed {
			c.Speaker.Hear(m)
		}
	}
}
