package chaos

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// Baseline is how the consumers of an application fared in a run without faults.
type Baseline struct {
	unread       map[string]int64 // by subscriber
	lastDelivery result.Number
}

// NewBaseline reads the baseline from a session without faults that has ended.
func NewBaseline(server *serve.Server, o Observation) Baseline {
	return Baseline{server.Unread(), result.Seconds(int64(o.Usage.Deliveries.Last))}
}

// Unfinished returns the subscribers of a run with faults that never returned and left messages unread, although they
// had read everything in the baseline. Those in gaveUp were gone while the baseline was still reading. Those in outlasted
// stayed for longer, so the application may only have ended before the cluster had recovered.
func (b Baseline) Unfinished(r *result.Result) (gaveUp, outlasted []result.Absence) {
	for _, a := range r.NeverReturned {
		switch {
		case a.Unread == 0 || !b.drained(a.Name):
		case a.Left < b.lastDelivery:
			gaveUp = append(gaveUp, a)
		default:
			outlasted = append(outlasted, a)
		}
	}
	return gaveUp, outlasted
}

// drained reports whether a subscriber read all of its messages. One that the baseline does not have may get a new name
// in each run, so it could be any of them.
func (b Baseline) drained(subscriber string) bool {
	if n, ok := b.unread[subscriber]; ok {
		return n == 0
	}
	return len(b.unread) > 0 && slices.Max(slices.Collect(maps.Values(b.unread))) == 0
}
