package sample

import "github.com/mqsim/mqsim/sim"

// The precision of the samples.
const (
	// Interval is the time between two samples: a tenth of the usual SLO.
	Interval = 100 * sim.Millisecond
	// Resolution is the length below which a span may be an artefact: each of its ends can be off by an Interval.
	Resolution = 5 * Interval / 2
	// Gap is the shortest wait that is certain to have a span of its own between two artefacts.
	Gap = 2 * Resolution
	// Recent is for how long after a success a client counts as making progress. Clients poll and retry at least so often.
	Recent = sim.Second
	// linger is for how long after a failed send the sampler goes on asking. When sends fail at once, nothing waits
	// between two of them.
	linger = 5 * sim.Second
)

// Reaction is the time within which a program acts on an event, such as the start or end of a fault or an order to shut
// down. Two events that are further apart are not taken for cause and effect by their times alone.
const Reaction = 2 * sim.Second

// Bounds on the cost of large clusters and long runs.
const (
	// maxQueries bounds the questions of one sample. If more partitions wait, they take turns.
	maxQueries = 64
	// maxLanes bounds the lanes that are compared for one incident.
	maxLanes = 128
	// Few bounds the partitions that are examined one by one for a single message or incident.
	Few = 8
	// Once the answers have been the same for steady, the time between two questions grows by one part in thinning.
	steady   = 10 * sim.Second
	thinning = 32
)

// MinorShare is the part of a whole, one in so many, below which a report would only distract by telling it.
const MinorShare = 8

// Minor reports whether a part is too small to matter for the whole.
func Minor[N ~int | ~int64](part, whole N) bool { return part*MinorShare < whole }

// Most reports whether a part is more than half of the whole.
func Most[N ~int | ~int64](part, whole N) bool { return part > whole-part }

// spread returns at most Few elements of a list, evenly spaced.
func spread[T any](list []T) []T {
	out := make([]T, min(len(list), Few))
	for i := range out {
		out[i] = list[i*(len(list)-1)/max(len(out)-1, 1)]
	}
	return out
}
