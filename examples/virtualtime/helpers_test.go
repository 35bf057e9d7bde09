package virtualtime

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/mqsim/mqsim/mqsimtest"
)

type test = func(testing.TB, *mqsimtest.Cluster)

// compare checks that exploration finds the bug of the faulty version within 100 schedules and shrinks it to at most
// two faults, and that the correct version passes 500 schedules.
func compare(t *testing.T, cfg mqsimtest.Config, faulty, correct test) {
	t.Parallel()
	t.Run("faulty", func(t *testing.T) {
		cfg.Schedules = 100
		f := mqsimtest.Find(t, cfg, faulty)
		if f == nil {
			t.Fatal("the bug was not found")
		}
		t.Log(f)
		if len(f.Faults) == 0 || len(f.Faults) > 2 {
			t.Errorf("the schedule has %d faults, want 1 or 2", len(f.Faults))
		}
	})
	t.Run("correct", func(t *testing.T) {
		cfg.Schedules = 500
		if testing.Short() {
			cfg.Schedules = 50
		}
		mqsimtest.Explore(t, cfg, correct)
	})
}

func brokers(c *mqsimtest.Cluster, d mqsimtest.Dialer) Brokers {
	return Brokers{Addresses: c.Addresses(), Dial: d.DialContext}
}

// ids returns 40 ids, and a channel that yields one of them every 200 ms.
func ids(t testing.TB, prefix string) ([]string, <-chan string) {
	all, ch := make([]string, 40), make(chan string, 40)
	for i := range all {
		all[i] = fmt.Sprint(prefix, "-", i)
	}
	go func() {
		defer close(ch)
		for _, id := range all {
			ch <- id
			if sleep(t.Context(), 200*time.Millisecond) != nil {
				return
			}
		}
	}()
	return all, ch
}

// store is a fake of a database or an external service. It counts how often each message took effect.
type store struct {
	mu     sync.Mutex
	counts map[string]int
	keys   map[string]bool
}

func newStore() *store { return &store{counts: map[string]int{}, keys: map[string]bool{}} }

// apply takes 50 ms until the message has its effect, and 50 ms to respond. It ignores a key that it has seen.
func (s *store) apply(ctx context.Context, message, key string) error {
	if err := sleep(ctx, 50*time.Millisecond); err != nil {
		return err
	}
	s.mu.Lock()
	if key == "" || !s.keys[key] {
		s.counts[message]++
		s.keys[key] = true
	}
	s.mu.Unlock()
	return sleep(ctx, 50*time.Millisecond)
}

func (s *store) add(ctx context.Context, message string) error { return s.apply(ctx, message, "") }

func (s *store) count(message string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.counts[message]
}

// has returns a check that every message has had its effect.
func (s *store) has(messages []string, effect string) func() error {
	return func() error {
		for _, m := range messages {
			if s.count(m) == 0 {
				return fmt.Errorf("%s was never %s", m, effect)
			}
		}
		return nil
	}
}
