package timeline

import (
	"github.com/mqsim/mqsim/sim"
)

// The thresholds by which the timeline selects and joins its entries.
const (
	// instant is the time in which one event triggers another over the network.
	instant = 100 * sim.Millisecond
	// slack is the inaccuracy of the end of an incident, which is the time of a single message.
	slack = 500 * sim.Millisecond
	// simultaneous is the period within which the same event on several hosts or partitions is one entry.
	simultaneous = sim.Second
	// transition is how long a server takes to settle in a new role. A state that ends sooner is not told.
	transition = 2 * sim.Second
	// prolonged is a wait that is worth telling, however long the rest is.
	prolonged = 10 * sim.Second
)

// How much the timeline lists.
const (
	few           = 3  // causes, groups of partitions, conditions or elections in one entry; so many repeats are told once
	maxNames      = 4  // hosts, partitions or streams in one sentence
	maxIncidents  = 5  // of each side that are not minor
	maxConsumers  = 6  // that are listed one by one
	setupSettings = 4  // in the setup of a system, which should fit two lines
	maxSettings   = 8  // in its details
	MaxCauses     = 12 // faults, operations and failures that are not minor
	maxNotable    = 16 // other events that are not minor
	maxRepeats    = 50 // later occurrences are not even minor entries
)
