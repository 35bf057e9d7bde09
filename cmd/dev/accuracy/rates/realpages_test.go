package rates

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
)

// This file scores the trials on real brokers, and prints them for the manual.

// countWithin is "8 of 10".
func (b bound) countWithin(trials []trial) string {
	trials = sliceutil.Filter(trials, b.applies)
	if len(trials) == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d", len(sliceutil.Filter(trials, b.holds)), len(trials))
}

// scorePairs compares the ratios of the rates of any two setups under the same load.
func scorePairs(trials []trial) string {
	var pairs, near, reversed int
	for i, a := range trials {
		for _, b := range trials[:i] {
			if a.Name != b.Name || a.Limit == Steady {
				continue
			}

			pairs++
			if off := a.rateError() / b.rateError(); off <= 1.5 && off >= 1/1.5 {
				near++
			}
			if order(int64(a.real.Rate), int64(b.real.Rate))*order(int64(a.simulated.Rate), int64(b.simulated.Rate)) < 0 {
				reversed++
			}
		}
	}
	return fmt.Sprintf("%d of %d; %d reversed", near, pairs, reversed)
}

func findMedianError(trials []trial) string {
	var errors []float64
	for _, r := range sliceutil.Filter(trials, topRate.applies) {
		errors = append(errors, r.rateError())
	}
	slices.Sort(errors)
	return fmt.Sprintf("%.2f", findMedian(errors))
}

func scoreTrials(trials []trial) string {
	table := "| on real brokers | blind: five loads | not blind: seven loads |\n|---|--:|--:|\n"
	for _, line := range []struct {
		title string
		score func([]trial) string
	}{
		{"the time of one send is within 25 %", oneSend.countWithin},
		{"the brokers' traffic is within 25 %", traffic.countWithin},
		{"a rate that a link limits is within 25 %", linkRate.countWithin},
		{"the rate of senders that wait is within a factor of two", senderRate.countWithin},
		{"the rate at saturation is within a factor of two", topRate.countWithin},
		{"the median of that rate, simulated / real", findMedianError},
		{"the ratio of two setups' rates is within a factor of 1.5", scorePairs},
		{"the simulated p99 at a steady rate is a lower bound", lowP99.countWithin},
	} {
		table += fmt.Sprintf("| %s | %s | %s |\n", line.title, line.score(sliceutil.Filter(trials, heldOut)), line.score(sliceutil.Filter(trials, forCorrections)))
	}
	return table
}

// scoreKinds returns the range of each kind of limit, and a table of them. It pools the real rates and the published ones.
func scoreKinds(trials []trial, rows []row) (ranges map[impact.LimitKind]percents, table string) {
	errors := map[impact.LimitKind][]float64{}
	for _, r := range sliceutil.Filter(trials, func(r trial) bool { return r.Limit != Steady }) {
		errors[r.simulated.Limit] = append(errors[r.simulated.Limit], r.rateError())
	}
	for _, r := range sliceutil.Filter(rows, scored) {
		kind := r.limit
		if kind == impact.LimitBandwidth && !r.Bandwidth { // the real cluster met another limit first, for which capacity takes the CPU's range
			kind = impact.LimitCPU
		}
		errors[kind] = append(errors[kind], r.error())
	}

	ranges, table = map[impact.LimitKind]percents{}, "| the simulated limit | rates | real / simulated, in four cases of five |\n|---|--:|--:|\n"
	for _, k := range []struct {
		kind  impact.LimitKind
		title string
	}{
		{impact.LimitBandwidth, "a link or a disk's bandwidth"},
		{impact.LimitWaiting, "round trips and flushes, or at most 64 messages in flight"},
		{impact.LimitCPU, "cores or a thread"},
	} {
		ranges[k.kind] = findRange(errors[k.kind])
		table += fmt.Sprintf("| %s | %d | %v |\n", k.title, len(errors[k.kind]), ranges[k.kind])
	}
	return ranges, table
}

// round prints a figure with some significant digits.
func round(x float64, digits int) string {
	rounded, _ := strconv.ParseFloat(fmt.Sprintf("%.*g", digits, x), 64)
	if rounded >= 1000 {
		return grouped(int64(rounded))
	}
	return strconv.FormatFloat(rounded, 'f', -1, 64)
}

// wordRealRate has the rate of each boot.
func (r trial) wordRealRate(digits int) string {
	var rates []string
	for _, m := range r.boots {
		rates = append(rates, round(measureRate(m), digits))
	}
	return strings.Join(rates, ", ")
}

// listTrials has a row for each trial, with the real figure before the simulated one.
func listTrials(trials []trial) string {
	table := "| load | setup | rate | simulated / real | p50, ms | p99, ms | traffic | flushes | CPU, µs |\n|---|---|--:|--:|--:|--:|--:|--:|--:|\n"
	for _, r := range trials {
		both := func(real, simulated float64) string { return round(real, 2) + " → " + round(simulated, 2) }
		table += fmt.Sprintf("| `%s` | %s | %s → %s | %s | %s | %s | %s | %.2f → %.2f | %s |\n", r.Name, r.setup.Name, r.wordRealRate(3), round(r.simulated.Rate, 3),
			boldUnless(math.Abs(math.Log2(r.rateError())) <= 1, r.rateError()), both(r.real.P50/1000, r.simulated.P50/1000), both(r.real.P99/1000, r.simulated.P99/1000),
			both(r.real.Traffic, r.simulated.Traffic), r.real.Flushes, r.simulated.Flushes, both(r.real.CPU, r.simulated.CPU))
	}
	return table
}

// listPrices has the three prices of the comparison, on real brokers and simulated.
func listPrices(trials []trial, heading string) string {
	under := func(load string) []trial {
		return sliceutil.Filter(trials, func(r trial) bool { return r.Name == load })
	}
	table, steady, top := heading+"\n|---|--:|--:|--:|--:|--:|--:|\n", under("steady"), under("max")
	for i, one := range under("one") {
		table += fmt.Sprintf("| %s | %s | %s | %.1f | %.1f | %s | %s |\n", one.setup.Name, round(one.real.P50/1000, 2), round(one.simulated.P50/1000, 2),
			steady[i].real.Traffic, steady[i].simulated.Traffic, strings.ReplaceAll(top[i].wordRealRate(2), ", ", " / "), round(top[i].simulated.Rate, 2))
	}
	return table
}
