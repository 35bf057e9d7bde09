package claims

// SeedLimit is how many seeds Search tries. A race that one seed in ten has is missed with a chance of 0.003 %.
const SeedLimit = 100

// Search calls try with the seeds from first, until the claims of a case have held on one of them and visits of them have had
// its race. It gives up after SeedLimit seeds. The caller fails if no seed held, because a race can also vanish through a bug.
func Search(first uint64, visits int, try func(seed uint64) (raced, held bool)) {
	found := false
	for seed := first; seed < first+SeedLimit && (visits > 0 || !found); seed++ {
		if raced, held := try(seed); raced {
			visits--
			found = found || held
		}
	}
}
