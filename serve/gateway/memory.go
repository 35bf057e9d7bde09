package gateway

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// What the report needs for each message and each delivery, in bytes, with the garbage collector's reserve.
const (
	MessageCost  = 600
	DeliveryCost = 300
)

// memory is the estimated cost of the messages of a session, which stay in memory until its report is written.
type memory struct {
	used    int64
	full    sim.Time // when the limit was reached
	refused int64
}

// Reserve reports whether the session has room for messages that cost so many bytes, including their replicas and
// their entries in the report. If not, they count as refused.
func (n *Net) Reserve(messages int, bytes int64) bool {
	m := &n.memory
	if limit := n.opt.MaxBytes; limit > 0 && m.used+bytes > limit {
		if m.refused == 0 {
			m.full = n.Now()
			n.Logf("the session has reached its limit of %d MiB of messages (--memory), so further messages are rejected", limit>>20)
		}
		m.refused += int64(messages)
		return false
	}
	m.used += bytes
	return true
}

// Charge counts memory that cannot be refused, such as the entry of a delivery.
func (n *Net) Charge(bytes int64) { n.memory.used += bytes }

// Overflow says that messages were refused for lack of memory. It is the zero Text if none were.
func (n *Net) Overflow() i18n.Text {
	m := &n.memory
	if m.refused == 0 {
		return i18n.Text{}
	}
	return i18n.Pluralf(m.refused,
		"the session reached its memory limit of %d MiB after %s, and mqsim rejected %s message that the broker would have accepted; raise --memory",
		"the session reached its memory limit of %d MiB after %s, and mqsim rejected %s messages that the broker would have accepted; raise --memory",
		n.opt.MaxBytes>>20, (m.full / sim.Millisecond * sim.Millisecond).String(), i18n.Number(m.refused))
}
