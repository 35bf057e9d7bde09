package advice

import "github.com/mqsim/mqsim/result"

// fraction is a threshold that is relative to another figure.
type fraction struct{ numerator, denominator result.Number }

func (f fraction) of(n result.Number) result.Number { return n / f.denominator * f.numerator }

// What may remain of a problem for a mitigation to count.
var (
	curedLoss      = fraction{1, 10} // a fix for loss has to prevent nearly all of it
	curedCount     = fraction{1, 4}  // a second broker group halves every count without curing anything
	curedTime      = fraction{2, 3}  // a timer's phase alone changes a failover by up to a third
	curedMeanCount = fraction{1, 3}  // over all seeds, where counts within the noise weigh in
	curedMeanTime  = fraction{3, 5}  // over all seeds, where the phases of timers even out
)

// How two figures compare.
var (
	jitter      = fraction{1, 10} // a difference that any change of timing can make
	noticeable  = fraction{1, 5}  // a part that is twice the jitter
	clearlyLess = fraction{3, 4}  // between this and clearlyMore, two runs show the same problem
	clearlyMore = fraction{5, 4}
	farMore     = fraction{3, 2} // a rise that is worth a reader's attention even in a latency
	most        = fraction{1, 2} // more than this is most of a figure
	dwarfing    = fraction{4, 1} // beside downtime of this length, another one is minor
	chanceRise  = fraction{2, 1} // how far a loss that only some seeds have can rise by chance
	// A fix for one kind of loss may raise another by this much of its gain: one that the run had, or a new one.
	knownLossDrift = fraction{1, 20}
	newLossDrift   = fraction{1, 1000}
)

const (
	// Incidents that hold up only strayMessages of at least busyRun messages need no fix.
	strayMessages = 2
	busyRun       = 500 * whole
	// longestRebalance is the read downtime that further members of a group may cause.
	longestRebalance = 5 * whole
	// servedDrop is the fall in availability, in percentage points, that counts as a price.
	servedDrop = 5 * whole
)

// exceeds reports whether a figure is higher than another by more than jitter.
func exceeds(a, b result.Number) bool { return a > b+jitter.of(b) }

// nearlyAll returns a figure less its jitter.
func nearlyAll(n result.Number) result.Number { return n - jitter.of(n) }

// isMarginal reports whether an outcome is so close to its noise that it comes and goes with the seed.
func (o outcome) isMarginal(r *result.Result) bool { return o.of(r) < 2*o.noise }
