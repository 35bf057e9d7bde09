package play

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// The load of a preview. Its cost grows with the number of messages and with the length of the run.
const (
	previewDivisor  = 10              // the load is divided at least by this
	previewMessages = 1000            // or by as much as leaves a system this many messages
	previewMinRate  = 5_000           // but no producer group falls below this, in thousandths of a message per second
	previewQuiet    = 40 * sim.Second // the drain waits this long for messages that may be lost
)

// lighten turns a scenario into its preview. Faults, settings and the duration stay the same.
func lighten(sc *scenarios.Scenario) {
	sc.Drain.Quiet = min(sc.Drain.Quiet, previewQuiet)
	unlimited := max(previewMinRate, previewMessages*1_000_000/max(1, int64(sc.Duration/sim.Millisecond)))
	for _, sys := range sc.Systems {
		divisor := max(previewDivisor, wanted(sc, sys)/previewMessages)
		for i := range sys.Streams {
			s := &sys.Streams[i]
			s.Backlog /= previewDivisor
			for k := range s.Producers {
				rates := slices.Clone(s.Producers[k].Rate)
				for j, r := range rates {
					switch {
					case r.Max:
						rates[j] = models.RateStep{From: r.From, Milli: unlimited}
					case r.Milli > previewMinRate:
						rates[j] = models.RateStep{From: r.From, Milli: max(previewMinRate, r.Milli/divisor)}
					}
				}
				s.Producers[k].Rate = rates
			}
		}
	}
}
