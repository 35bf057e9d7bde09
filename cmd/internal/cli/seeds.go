package cli

import (
	"cmp"
	"errors"
	"strconv"

	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// How many seeds one command takes. What run keeps of each is much more than what sweep does.
const (
	maxAuditSeeds = 100
	maxSeeds      = 10_000
	maxSweepSeeds = 10_000_000
)

// seedForms ends the description of --seeds.
const seedForms i18n.Msg = "%s: a count (20 means 1..20), a range (5..9) or a list (3,7,10..12)"

// seedsFlag is --seeds in every command. A number alone is a count; in a list it is one seed.
type seedsFlag struct {
	most    int    // 0: maxSeeds
	text    string // the shortest list of the seeds
	seeds   []uint64
	isCount bool
}

func (f *seedsFlag) String() string { return f.text }

func (f *seedsFlag) Type() string { return "SEEDS" }

func (f *seedsFlag) Set(text string) error {
	count, err := strconv.ParseUint(text, 10, 64)
	f.isCount = err == nil
	if f.isCount {
		if count == 0 {
			return i18n.Errorf("a number alone is a count of seeds, and must be at least 1")
		}
		text = "1.." + text
	}

	most := cmp.Or(f.most, maxSeeds)
	f.seeds, f.text, err = sweep.ParseSeeds(text, most)
	if errors.Is(err, sweep.ErrSeeds) && most == maxSeeds {
		return i18n.Errorf("%w; use mqsim sweep for more seeds", err)
	}
	return err
}

// seedFlag adds --seed, which chooses a single seed.
func (a *app) seedFlag(fs *pflag.FlagSet, seed *uint64) {
	fs.Uint64Var(seed, "seed", 0, a.say("run only seed `N`; a seed decides all random choices, so it repeats a run exactly"))
}

// noteSeedCount says how a count was read, in the commands where it is one letter away from --seed N.
func (a *app) noteSeedCount(o *runOptions) {
	if n := len(o.seeds.seeds); o.seeds.isCount && n > 1 && !o.quiet {
		a.note("--seeds %[1]d runs the seeds 1..%[1]d; --seed %[1]d runs only seed %[1]d", n)
	}
}
