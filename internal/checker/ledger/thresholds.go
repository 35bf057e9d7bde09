package ledger

import "github.com/mqsim/mqsim/sim"

// These thresholds define incidents, so a change to one of them changes metrics.
const (
	// settling, in multiples of a lane's limit, is how long one late message and the next can take.
	settling = 2
	// clearStall, in multiples of a lane's limit, is a stall that is more than a few late messages.
	clearStall = 3
	// longStall, in multiples of a lane's limit, is a stall that is downtime however slow the service is otherwise.
	longStall = 10
	// trickle: service below one part in so many of the demand does not end a stall.
	trickle = 10
	// briefStall is the longest stall that is slow service if it recurs at once.
	briefStall = 2 * sim.Second
	// few messages that wait say little about the state of their partition.
	few = 3
	// maxSkew is the most by which one failure reaches its partitions at different times.
	maxSkew = 3 * sim.Second
	// Sends were diverted if, within diversionWindow after downtime, divertedSends for each partition all went elsewhere.
	diversionWindow = 5 * sim.Second
	divertedSends   = 5
)

// Parts of a period, each as one in so many.
const (
	negligiblePart = 20 // times that differ by less are the same
	edgePart       = 5  // at either end, where partitions fail and recover one by one
	smallPart      = 4  // what is shorter does not characterise the period
	largePart      = 3  // what differs by more is another incident
)

// mostOf returns a period without one of its edges.
func mostOf[T ~int64](period T) T { return period / edgePart * (edgePart - 1) }

// briefAfter returns the longest time that is too short to count by itself after a period.
func briefAfter(period, limit sim.Time) sim.Time {
	return min(max(settling*limit, period/smallPart), longStall*limit)
}

// unusual returns the wait that stands out from a median.
func unusual(median sim.Time) sim.Time { return median / 2 * 3 }
