package compose

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file reads the CPU and the memory that a service may use.

// limitsOf returns the limits of a service. Of several limits on the CPU, the lowest holds.
func limitsOf(service *source.Tree) (r deployment.Resources) {
	r.Memory, _ = source.BytesOf(cmp.Or(service.Str("mem_limit"), service.Str("deploy", "resources", "limits", "memory")))

	limits := []int64{
		deployment.MilliCPUs(cmp.Or(service.Str("cpus"), service.Str("deploy", "resources", "limits", "cpus"))),
		quotaOf(service),
		1000 * countCPUs(service.Str("cpuset")),
	}
	limits = slices.DeleteFunc(limits, func(limit int64) bool { return limit <= 0 })
	if len(limits) > 0 {
		r.MilliCPU = slices.Min(limits)
	}
	return r
}

// quotaOf returns the thousandths of a core that cpu_quota allows in each cpu_period. It is not positive without a known quota.
func quotaOf(service *source.Tree) int64 {
	const defaultPeriod = 100_000 // microseconds, as in Linux
	quota, err := strconv.ParseInt(service.Str("cpu_quota"), 10, 32)
	period, periodErr := strconv.ParseInt(cmp.Or(service.Str("cpu_period"), "0"), 10, 32)
	if err != nil || periodErr != nil || period < 0 {
		return 0
	}
	return 1000 * quota / cmp.Or(period, defaultPeriod)
}

// countCPUs returns the size of a set such as 0-3,8, or 0 for any other text.
func countCPUs(set string) int64 {
	cpus := map[uint64]bool{}
	for part := range strings.SplitSeq(set, ",") {
		from, to, _ := strings.Cut(strings.TrimSpace(part), "-")
		first, err := strconv.ParseUint(from, 10, 10) // Linux's usual set has 1,024 CPUs
		last, lastErr := strconv.ParseUint(cmp.Or(to, from), 10, 10)
		if err != nil || lastErr != nil {
			return 0
		}
		for cpu := first; cpu <= last; cpu++ {
			cpus[cpu] = true
		}
	}
	return int64(len(cpus))
}
