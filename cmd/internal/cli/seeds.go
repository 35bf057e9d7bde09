package cli

import (
	"errors"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// How many seeds one command takes. What run keeps of each is much more than what sweep does.
const (
	maxSeeds      = 10_000
	maxSweepSeeds = 10_000_000
)

// seedsFlag takes 7, 1..20 and lists of both.
type seedsFlag struct {
	most  int // 0: maxSeeds
	text  string
	seeds []uint64
}

func (f *seedsFlag) String() string { return f.text }

func (f *seedsFlag) Type() string { return "A..B" }

func (f *seedsFlag) Set(text string) (err error) {
	most := f.most
	if most == 0 {
		most = maxSeeds
	}
	f.seeds, f.text, err = sweep.ParseSeeds(text, most)
	if errors.Is(err, sweep.ErrSeeds) && most == maxSeeds {
		return i18n.Errorf("%w; use mqsim sweep for more seeds", err)
	}
	return err
}
