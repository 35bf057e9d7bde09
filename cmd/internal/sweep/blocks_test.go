package sweep

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// This file has three further properties of every report, about its waits, its losses and its fix. They read the Markdown, which does not wrap.

var (
	printedWait = regexp.MustCompile(`(?m)^- ([^:]*): (?:(?:Writes|Reads|Writes and reads) are (?:down|slow)|Consumers lag|Some sends fail)` +
		`.*?(?:happens again at (.*))?$`) // its period, and the later ones
	printedPeriod = regexp.MustCompile(`(?:from ([\d.]+)|(?:([\d.]+)–|up to )([\d.]+)) s`)
	printedLength = regexp.MustCompile(`(?:more outages took|more times, for) ([\d.]+) s`)
	printedReruns = regexp.MustCompile(`(?m)^(\| what if.*)\n.*\n\| \S+ as it is.*\n(.*)$`) // the titles, and the first change
	printedLoss   = regexp.MustCompile(`(?m)^- (.*)[\d,]+ (?:rejected )?messages? (?:was|were) ` +
		`(lost after delivery|lost|dropped|skipped|corrupted|delivered)( \(|: )`)
	lossInAnswer = regexp.MustCompile(`(?m)^\*\*[^*]*\d messages? (was|were) (lost|dropped|skipped|corrupted)`)
	triedChange  = regexp.MustCompile(`--what-if (?:'([^']+)'|(\S+))`)
	printedTime  = regexp.MustCompile(`([\d.]+) s`)
)

func parseSeconds(text string) time.Duration {
	seconds, _ := strconv.ParseFloat(text, 64)
	return time.Duration(seconds * float64(time.Second))
}

// uncovered has the scenarios whose block is known to cover too little, with the seconds by which it may fall short.
var uncovered = exempt.Table{
	"random-wide-rocketmq-10": exempt.Within(0, 0.8*10, "a message counts for one incident only, so the block omits the retries "+
		"of messages that an outage held up; the first retry takes 10 s, and too few messages need a second"),
}

func TestUncoveredScenariosAreChecked(t *testing.T) {
	var names []string
	for _, model := range random.Models {
		for i := range exhaustiveDraws {
			names = append(names, fmt.Sprintf("random-wide-%s-%d", model, i+1))
		}
	}
	require.NoError(t, uncovered.Validate(names))
}

// checkCovered: the printed waits cover 80 % of the time in which the shown run had late or failed messages, or the block says how much more there is.
func checkCovered(t *testing.T, runs []observation, file *result.File) {
	text, _, _ := strings.Cut(renderReport(t, file, "markdown", "en"), "<details")
	o := runs[slices.IndexFunc(runs, func(o observation) bool { return o.Seed == file.Results[0].Shown().Seed })]

	// A time is rounded to a second, and a wait may begin before it is late.
	slack := time.Second + duration(o.Ledger.SLO)
	var printed []wait
	for _, line := range printedWait.FindAllStringSubmatch(text, -1) {
		for _, m := range printedPeriod.FindAllStringSubmatch(line[1]+" "+line[2], -1) {
			printed = append(printed, wait{from: parseSeconds(m[1]+m[2]) - slack, to: parseSeconds(cmp.Or(m[3], o.Ended.Fixed(1))) + slack})
		}
	}

	disrupted := o.listDisrupted()
	total := measureUnion(disrupted)
	covered := total + measureUnion(printed) - measureUnion(slices.Concat(disrupted, printed))
	for _, m := range printedLength.FindAllStringSubmatch(text, -1) {
		covered += parseSeconds(m[1])
	}

	shortfall := total/5*4 - covered - 2*slack
	figure := exempt.Figure{Name: o.Scenario, Values: []float64{shortfall.Seconds()}, Passes: shortfall <= 0}
	require.NoError(t, uncovered.Check(figure), "seed %d was disrupted for %s, of which the block covers %s:\n%s", o.Seed, total, covered, text)
}

// listDisrupted returns the waits that were late or failed, on the lanes that have ten. Of consumers that begin with a backlog, only stalls count.
func (o *observation) listDisrupted() (all []wait) {
	for _, side := range []*traffic{&o.history.writes, &o.history.reads} {
		var late []wait
		for l, waits := range side.waits {
			bad := slices.DeleteFunc(slices.Clone(waits), func(w wait) bool { return w.routed || !w.bad(side.limitOf(l)) })
			switch {
			case len(bad) < tenMessages:
			case !side.ofProducers && isBrieflyUnread(bad, side.limitOf(l)):
			case o.startsBehind(side, l):
				turn := side.limitOf(l) * time.Duration(len(side.waits)) // they take one batch from each lane in turn
				all = append(all, slices.DeleteFunc(side.stalls(l, false), func(s wait) bool { return s.to-s.from <= turn || o.awaitsTurn(side, l, s) })...)
			default:
				late = append(late, bad...)
			}
		}
		all = append(all, dropStragglers(late)...)
	}

	for i := range all {
		all[i].from = max(all[i].from, duration(o.Window[0]))
	}
	return all
}

// startsBehind reports whether a group is late on a lane from the beginning.
func (o *observation) startsBehind(side *traffic, l lane) bool {
	limit := side.limitOf(l)
	return !side.ofProducers && slices.ContainsFunc(side.waits[l], func(w wait) bool {
		return !w.routed && w.bad(limit) && w.from <= duration(o.Window[0])+limit
	})
}

// awaitsTurn reports whether a group that starts behind spends a whole stall on messages of other lanes that were waiting when
// it began. RocketMQ's consumer processes all that it has pulled in one queue, so a lane can wait for the whole backlog of the others.
func (o *observation) awaitsTurn(side *traffic, l lane, stall wait) bool {
	busy := []wait{{from: stall.from, to: stall.from + side.limitOf(l)}}
	for _, w := range side.collectWaits(l.owner) {
		if w.served && w.from <= stall.from && stall.from < w.to && w.to < stall.to {
			busy = append(busy, wait{from: w.to, to: w.to + side.limitOf(l)})
		}
	}
	return o.startsBehind(side, l) && measureUnion(append(busy, stall)) == measureUnion(busy)
}

// dropStragglers removes the messages that were served while fewer than ten were late. The manual promises no cause for so few,
// however long they take, and an outage at another time of the run does not make them more.
func dropStragglers(late []wait) []wait {
	var begins, ends []time.Duration
	for _, w := range late {
		begins, ends = append(begins, w.from), append(ends, w.to)
	}
	slices.Sort(begins)
	slices.Sort(ends)

	return slices.DeleteFunc(late, func(w wait) bool {
		begun, _ := slices.BinarySearch(begins, w.to)
		ended, _ := slices.BinarySearch(ends, w.to)
		return w.served && begun-ended < tenMessages
	})
}

// isBrieflyUnread reports whether messages were all left unread, after at most twice their limit. One late message can take that
// long, so it is no incident even with a processing time of minutes. checkComplete requires a cause for these messages.
func isBrieflyUnread(waits []wait, limit time.Duration) bool {
	return measureUnion(waits) <= 2*limit && !slices.ContainsFunc(waits, func(w wait) bool { return w.served })
}

func measureUnion(periods []wait) (total time.Duration) {
	until := -time.Hour
	for _, p := range slices.SortedFunc(slices.Values(periods), func(a, b wait) int { return cmp.Compare(a.from, b.from) }) {
		total, until = total+max(0, p.to-max(p.from, until)), max(until, p.to)
	}
	return total
}

// checkFix: with the printed fix, neither side stalls for longer than the report says, on the seed that its row shows.
func checkFix(t *testing.T, sc *scenarios.Scenario, system string, seeds int) {
	opt := runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{system}, Random: true}
	advised := opt
	advised.OtherSeeds, advised.ShowWorst = seeds-1, true
	advised.Advice, advised.AdviseOn = runner.SomeAdvice, report.Explained
	file, err := runner.Run(t.Context(), advised)
	require.NoError(t, err)

	text := renderReport(t, file, "markdown", "en")
	blocks, _, _ := strings.Cut(text, "<details")
	checkLosses(t, blocks)

	if len(file.Results[0].Advice) == 0 {
		t.Skip("the result has no fix")
	}
	reruns := printedReruns.FindStringSubmatch(blocks)
	require.NotNil(t, reruns, "the table of reruns in\n%s", blocks)

	_, command, _ := strings.Cut(text, "Try the fix:")
	command, _, _ = strings.Cut(command, "Reproduce:")
	var changes []string
	for _, m := range triedChange.FindAllStringSubmatch(command, -1) {
		changes = append(changes, m[1]+m[2])
	}
	require.NotEmpty(t, changes, "no command tries the fix in\n%s", text)

	fixed := *sc
	require.NoError(t, fixed.SetAll(changes))
	opt.Scenarios = []*scenarios.Scenario{&fixed}

	var runs []*result.Result
	observed := map[uint64]observation{}
	for i := range seeds {
		o := observe(t, opt, sc.Seed+uint64(i))
		runs, observed[o.Seed] = append(runs, o.Result), o
	}

	o := observed[impact.FindWorstRun(runs).Seed]
	for name, side := range map[string]*traffic{"write": &o.history.writes, "read": &o.history.reads} {
		stall, on, limit := side.longestStall(duration(o.Window[0]), duration(o.Window[1]-o.Ledger.SLO)) // a later one is not yet an outage
		waiting := slices.DeleteFunc(slices.Clone(side.waits[on]), func(w wait) bool { return w.from < stall.from || w.from > stall.to })
		isOutage := len(waiting) >= tenMessages && !stall.unconfirmed
		if printed := readRemaining(reruns[1], reruns[2], name); isOutage {
			length := stall.to - stall.from - side.measureOwnTime(on, stall)
			require.LessOrEqual(t, length, printed+printed/10+2*limit, "%s with seed %d, despite\n%s", name, o.Seed, reruns[0])
		}
	}
}

// checkLosses: the line of each loss says which messages it has, and a table of reruns has a column for it.
func checkLosses(t *testing.T, blocks string) {
	losses := printedLoss.FindAllStringSubmatchIndex(blocks, -1)
	require.False(t, len(losses) == 0 && lossInAnswer.MatchString(blocks), "a loss has no line in\n%s", blocks)

	for _, at := range losses {
		before, outcome := blocks[at[2]:at[3]], blocks[at[4]:at[5]]
		kind := cmp.Or(map[string]string{"dropped": "expired", "lost after delivery": "lost after", "delivered": "phantom"}[outcome], outcome)
		if kind != "corrupted" && kind != "phantom" { // these have no time if only the final read has found them
			require.Regexp(t, `[\d.]+ s[:,] `, before)
		}

		if reruns := printedReruns.FindStringSubmatch(blocks); reruns != nil {
			require.Contains(t, reruns[1], kind)
		}
	}
}

// readRemaining returns the longest time that a row of the table of reruns leaves for a side.
func readRemaining(titles, row, side string) (longest time.Duration) {
	column := slices.IndexFunc(strings.Split(titles, "|"), func(title string) bool { return strings.TrimSpace(title) == "downtime<br>"+side })
	cell := strings.Split(strings.ReplaceAll(row, `\|`, ""), "|")[column]
	if strings.Contains(cell, "≥") {
		return time.Hour
	}

	for _, figure := range printedTime.FindAllStringSubmatch(cell, -1) {
		longest = max(longest, parseSeconds(figure[1]))
	}
	return longest
}
