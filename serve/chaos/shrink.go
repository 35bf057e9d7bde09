package chaos

import (
	"slices"
	"time"
)

// Shrink returns a schedule with as few and as short faults as it can find for which fails still reports true.
func Shrink(s Schedule, fails func(Schedule) bool) Schedule {
	for {
		i := slices.IndexFunc(smaller(s), fails)
		if i < 0 {
			break
		}
		s = smaller(s)[i]
	}
	for i := range s {
		for _, d := range []time.Duration{time.Second, 5 * time.Second, 10 * time.Second, 20 * time.Second} {
			shorter := slices.Clone(s)
			shorter[i].Duration = d
			if d < s[i].Duration && fails(shorter) {
				s = shorter
				break
			}
		}
	}
	return s
}

// smaller returns the schedules with fewer faults that are worth trying, the smallest first: each fault alone, then
// the schedule without each one. Faults are also tried earlier, because an application that is no longer held up by a
// removed fault may finish before the next one.
func smaller(s Schedule) (candidates []Schedule) {
	if len(s) < 2 {
		return nil
	}
	for i := range s {
		candidates = append(candidates, s[i:i+1:i+1])
	}
	for _, f := range s[1:] {
		if f.At > s[0].At {
			candidates = append(candidates, Schedule{{s[0].At, f.Duration, f.Command}})
		}
	}
	for i := 0; i < len(s) && len(s) > 2; i++ {
		rest := slices.Delete(slices.Clone(s), i, i+1)
		earlier := slices.Clone(rest)
		for j := range earlier {
			if earlier[j].At >= s[i].end() {
				earlier[j].At -= s[i].Duration
			}
		}
		candidates = append(candidates, rest)
		if earlier.sorted().String() != rest.String() {
			candidates = append(candidates, earlier)
		}
	}
	return candidates
}
