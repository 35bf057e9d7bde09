package kafka_test

import (
	"fmt"
	"testing"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// TestPropertyTransactions: whatever happens to single brokers, a read_committed consumer gets every message of a
// committed transaction once and in order, and none of one that was aborted. Short time-outs make many of them end so.
func TestPropertyTransactions(t *testing.T) {
	for i, version := range testflag.Sample([]string{"2.4", "2.8", "3.9"}, 3) {
		for round := range uint64(2) {
			seed := 300 + uint64(i) + 10*round
			t.Run(fmt.Sprintf("%s/%d", version, seed), func(t *testing.T) {
				s := setup{seed: seed, version: version, acks: "all", rate: 100, duration: 3 * sim.Minute, size: 300, producers: 2, parts: 3,
					producer: []models.Entry{{Name: "transactional.id", Value: "tx"}},
					consumer: []models.Entry{{Name: "isolation.level", Value: "read_committed"},
						// A member that its group gives up reads again what it had not committed.
						{Name: "session.timeout.ms", Value: "120000"}}}
				if round == 1 {
					s.producer = append(s.producer, models.Entry{Name: "delivery.timeout.ms", Value: "4000"},
						models.Entry{Name: "request.timeout.ms", Value: "1500"}, models.Entry{Name: "transaction.timeout.ms", Value: "6000"})
				}
				b := newBench(t, s)
				b.disturb(s.duration - 20*sim.Second)
				h := b.finish(max(s.duration, b.w.Now()-b.origin))
				b.judge(h)
				if t.Failed() {
					b.dump()
				}
			})
		}
	}
}
