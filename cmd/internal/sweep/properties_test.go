package sweep

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// This file states three properties of every report: green, complete and suffered; blocks_test.go has three more. What happened is read from --history and
// --trace of each seed, and what is said about it from the rendered report. Nothing here asks package impact.

var propertyDraws = flag.Int("reports", 0, "random scenarios per model for TestReportProperties (default 3, or 30 with -exhaustive)")

// exhaustiveDraws is the number of random scenarios per model with -exhaustive.
const exhaustiveDraws = 30

// tenMessages is the size from which the manual promises a cause for any harm.
const tenMessages = 10

// affordableEvents is the size of a run up to which its fix is checked.
const affordableEvents = 300_000

func TestReportProperties(t *testing.T) {
	paths, err := filepath.Glob("testdata/properties/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run("case/"+filepath.Base(path), func(t *testing.T) {
			testflag.OneIn(t, 6)
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			sc, problems := scenarios.Load(path, data)
			require.Empty(t, problems)

			checkProperties(t, sc, 3)
		})
	}

	for i, e := range scenarios.LibraryCases() {
		if (i+*first)%testflag.Size(17, 1) != 0 { // a prime, so that the daily seeds take turns
			continue
		}
		t.Run("library/"+e.Name, func(t *testing.T) {
			testflag.Long(t)
			sc, problems := e.Load()
			require.Empty(t, problems)
			if due, _, known := scheduled(sc); !known || due > 30_000 {
				t.Skip("its history takes too long to decode")
			}

			sc.Seed = uint64(*first)
			checkProperties(t, sc, 2)
		})
	}

	for _, model := range random.Models {
		for i := range cmp.Or(*propertyDraws, testflag.Size(3, exhaustiveDraws)) {
			t.Run(fmt.Sprintf("%s/%d", model, *first+i), func(t *testing.T) {
				testflag.OneIn(t, 3)
				p, err := random.Draw(random.Drawing{Model: model, Wide: true}, uint64(*first+i))
				require.NoError(t, err)
				sc, err := p.Scenario()
				require.NoError(t, err)

				checkProperties(t, sc, 2)
			})
		}
	}
}

// Narrow scenarios have a light load and applications that keep up, so without their faults nothing waits.
func TestHealthyClusterHasNoStop(t *testing.T) {
	for _, model := range random.Models {
		for i := range cmp.Or(*propertyDraws, testflag.Size(3, exhaustiveDraws)) {
			p, err := random.Draw(random.Drawing{Model: model}, uint64(*first+i))
			require.NoError(t, err)
			p.Faults, p.Operations = nil, nil
			sc, err := p.Scenario()
			require.NoError(t, err)

			file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true})
			require.NoError(t, err)
			for _, metric := range []string{"writes_stopped", "reads_stopped", "write_downtime", "read_downtime"} {
				assert.Zero(t, file.Results[0].Metrics[metric], "%s of %s/%d", metric, model, *first+i)
			}
			assert.Contains(t, renderReport(t, file, "markdown", "en"), "✅", "%s/%d", model, *first+i)
		}
	}
}

// observation is a run of one seed on its own, with all of its reasons.
type observation struct {
	*result.Result
	history *figures
	exited  []string // the servers that exited by themselves
}

// checkProperties checks the report of each system of a scenario, which covers so many seeds.
func checkProperties(t *testing.T, sc *scenarios.Scenario, seeds int) {
	t.Parallel()
	for n, sys := range sc.Systems {
		sys.Expect = nil // a failed expectation would keep the report from being green anyway
		opt := runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{sys.Name}, Random: true}
		var runs []observation
		for i := range seeds {
			runs = append(runs, observe(t, opt, sc.Seed+uint64(i)))
		}

		opt.OtherSeeds, opt.ShowWorst = seeds-1, true
		file, err := runner.Run(t.Context(), opt)
		require.NoError(t, err)
		file.Results[0].Expectations = []result.Expectation{{Check: "attempted > 0", Pass: true, Line: 1}} // for the badge of HTML

		t.Run(sys.Name+"/green", func(t *testing.T) { checkGreen(t, runs, file) })
		t.Run(sys.Name+"/complete", func(t *testing.T) { checkComplete(t, runs, file) })
		t.Run(sys.Name+"/suffered", func(t *testing.T) { checkSuffered(t, runs) })
		t.Run(sys.Name+"/covered", func(t *testing.T) { checkCovered(t, runs, file) })
		t.Run(sys.Name+"/fix", func(t *testing.T) {
			testflag.Long(t) // the search for a fix takes longer than all else
			if n > 0 && *propertyDraws == 0 {
				testflag.Campaign(t)
			}
			if runs[0].EventsTotal > affordableEvents {
				t.Skip("the reruns take too long")
			}
			checkFix(t, sc, sys.Name, seeds)
		})
	}
}

// processEnd matches the end of a whole process in a trace, with its host and reason.
var processEnd = regexp.MustCompile(`(?m)^[\d.]+\t(\S+)\tprocess-died\t\t\w+: (.*)$`)

func observe(t *testing.T, opt runner.Options, seed uint64) observation {
	var history, trace bytes.Buffer
	opt.Seeds, opt.History, opt.Trace = []uint64{seed}, &history, &trace
	file, err := runner.Run(t.Context(), opt)
	require.NoError(t, err)

	sc, o := opt.Scenarios[0], observation{Result: file.Results[0]}
	require.NotEqual(t, result.Invalid, o.Verdict, "seed %d: %v %v", seed, o.Invalid, o.Broken)
	o.history, err = readHistory(history.Bytes(), time.Duration(sc.SLO), time.Duration(sc.Duration))
	require.NoError(t, err)
	for _, reads := range o.Ledger.Reads {
		o.history.reads.stillWaiting(reads.Subscriber, reads.Waiting)
	}

	for _, end := range processEnd.FindAllStringSubmatch(trace.String(), -1) {
		if host, reason := end[1], end[2]; !strings.HasPrefix(reason, "killed") && !strings.HasPrefix(reason, "stopped") {
			o.exited = append(o.exited, host)
		}
	}
	for _, exit := range o.Exits {
		require.Contains(t, o.exited, exit.Host, "seed %d: processEnd misses an exit in the trace", seed)
	}
	return o
}

func renderReport(t *testing.T, file *result.File, name, lang string) string {
	format, err := report.Lookup(name)
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, format.Render(&out, file, report.Options{Lang: lang}))
	return out.String()
}

// checkGreen: no format is all clear if an acknowledged message never reached a subscriber, an outage had not ended, a
// server exited by itself, or the cluster did not recover. serve/green_test.go has the same for served sessions.
func checkGreen(t *testing.T, runs []observation, file *result.File) {
	for _, o := range runs {
		harms := slices.Concat(o.findUndelivered(), o.exited)

		// Writes may resume after the load has ended. That is no problem, but the report has to have their downtime up to that end.
		lasts := func(in result.Incident) bool {
			return in.Side == result.WriteSide && (in.Open || in.Quiet > 0 || in.To >= o.Window[1])
		}
		writes, _ := impact.MeasureService(o.Result, result.WriteSide) // a stop can be a part of a longer incident
		if !writes.Stopped.Open && !writes.Down.Open && !slices.ContainsFunc(o.Incidents, lasts) {
			harms = append(harms, o.findStoppedProducers()...)
		}
		if o.Stuck != "" {
			harms = append(harms, o.Stuck)
			assert.Contains(t, renderReport(t, file, "table", "en"), "did not fully recover", "seed %d", o.Seed)
		}
		if len(harms) == 0 {
			continue
		}

		for format, green := range map[string]string{"markdown": "✅", "html": `class="badge pass"`} {
			assert.False(t, strings.Contains(renderReport(t, file, format, "en"), green), "%s is green despite seed %d: %v", format, o.Seed, harms)
			assert.False(t, strings.Contains(renderReport(t, file.Baseline(), format, "en"), green), "the baseline is green despite seed %d: %v", o.Seed, harms)
		}
		assert.Regexp(t, `system\W+problem\W+runs`, summarize(t, o.Result), "seed %d: %v", o.Seed, harms)
		assert.NotContains(t, summarize(t, o.Result), "every cluster recovered", "seed %d", o.Seed)
		assert.True(t, strings.Contains(renderReport(t, file, "junit", "en"), "Problems: "), "junit is silent despite seed %d: %v", o.Seed, harms)
	}
}

// summarize returns what a sweep of one run says, in all formats for people.
func summarize(t *testing.T, r *result.Result) string {
	var out strings.Builder
	s := Summarize(Header{}, []Line{lineOf(r, false)}, true)
	for _, format := range []string{"table", "markdown", "html"} {
		require.NoError(t, s.Write(&out, format, "en"))
	}
	return out.String()
}

// findUndelivered lists the groups that lack more messages than the scenario has filtered, compacted, purged or dead-lettered.
func (o *observation) findUndelivered() (harms []string) {
	var excused int64
	for _, reads := range o.Ledger.Reads {
		var released int64
		for _, n := range reads.Released {
			released += n
		}
		if missed := o.history.undelivered[reads.Subscriber]; missed != nil && missed.certain > released {
			harms = append(harms, fmt.Sprintf("%s lacks %d messages", reads.Subscriber, missed.certain))
		}
		excused += released
	}

	if o.history.lost > excused {
		harms = append(harms, fmt.Sprintf("%d messages are lost", o.history.lost))
	}
	return harms
}

// findStoppedProducers lists the producers whose sends kept failing after their last acknowledgement.
func (o *observation) findStoppedProducers() (harms []string) {
	for producer, limit := range o.history.writes.limit {
		sends := o.history.writes.collectWaits(producer)
		var lastAck time.Duration
		for _, w := range sends {
			if w.served {
				lastAck = max(lastAck, w.to)
			}
		}

		failed := slices.DeleteFunc(sends, func(w wait) bool { return w.from <= lastAck })
		n := len(failed)
		if n < 2 || failed[n-1].from-failed[0].from <= 2*limit {
			continue
		}

		nextDue := 2*failed[n-1].from - failed[n-2].from
		loadEnd := time.Duration(o.Window[1].Nanoseconds())
		if nextDue < loadEnd || !o.history.writes.isWithinEndedStop(failed[0].from, failed[n-1].to, loadEnd) {
			harms = append(harms, producer+" never wrote again")
		}
	}
	return harms
}

// isWithinEndedStop reports whether no client was served during a period, and some client was served after it, before the load ended.
// A producer that seldom sends can have its last send in such a stop. Nothing then shows a fault of its own.
func (t *traffic) isWithinEndedStop(from, to, loadEnd time.Duration) (hasEnded bool) {
	for _, waits := range t.waits {
		for _, w := range waits {
			if w.served && w.to >= from && w.to <= to {
				return false
			}
			hasEnded = hasEnded || (w.served && w.to > to && w.to < loadEnd)
		}
	}
	return hasEnded
}

// collectWaits returns the waits of some producers or groups, in the order in which they began.
func (t *traffic) collectWaits(owners ...string) (all []wait) {
	for l, waits := range t.waits {
		if slices.Contains(owners, l.owner) {
			all = append(all, waits...)
		}
	}
	slices.SortFunc(all, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	return all
}

// rangeNames has the harms that are no problem, each with its name among the ranges over the seeds.
var rangeNames = map[string]string{
	"write stall": "write downtime", "read stall": "read downtime", "failed sends": "failed sends",
	string(result.HarmDuplicate): "duplicated", string(result.HarmWeak): "weak acks",
}

// checkComplete: each notable harm of the shown seed, and each problem of any seed, has a cause in the text, in both languages.
// An unknown cause is a reason too, whose text says so. Any other harm is at least among the ranges.
func checkComplete(t *testing.T, runs []observation, file *result.File) {
	causes := map[string][]result.Reason{}
	var all []result.Reason
	shown := file.Results[0].Shown()
	for _, o := range runs {
		own := map[string][]result.Reason{}
		o.addCauses(own, runs, o.Seed == shown.Seed)
		if o.Seed != shown.Seed {
			maps.DeleteFunc(own, func(harm string, _ []result.Reason) bool {
				return o.needsNoCause(harm, shown, renderReport(t, file, "table", "en"))
			})
		}
		maps.Copy(causes, own)
		all = append(all, o.collectReasons(func(result.Incident) bool { return true }, func(result.Harm) bool { return true })...)
	}

	for _, lang := range []string{"en", "zh"} {
		text := renderReport(t, file, "table", lang)
		told := slices.DeleteFunc(slices.Clone(all), func(why result.Reason) bool { return !strings.Contains(squeeze(text), squeeze(why.Text.In(lang))) })
		isTold := func(why result.Reason) bool {
			_, setting, _ := strings.Cut(why.Setting, ".") // producers and consumers wait for the same timers
			return slices.ContainsFunc(told, func(o result.Reason) bool { return o.Rule == why.Rule || strings.HasSuffix(o.Setting, "."+setting) })
		}

		for harm, reasons := range causes {
			require.True(t, slices.ContainsFunc(reasons, isTold), "no cause of %q in\n%s", harm, text)
		}
	}

	text := strings.Join(strings.Fields(renderReport(t, file, "table", "en")), " ")
	for _, o := range runs {
		for _, host := range o.exited {
			require.Equal(t, 1, strings.Count(text, host+" exits on its own at"), "the exit of %s with seed %d in\n%s", host, o.Seed, text)
		}
	}
}

// needsNoCause reports whether a harm of a seed that the report does not show is among its ranges, or hardly exceeds that of the shown one.
func (o *observation) needsNoCause(harm string, shown *result.Result, text string) bool {
	name, isNoProblem := rangeNames[harm]
	if !isNoProblem {
		return false
	}

	metric, isCount := map[string]string{"failed sends": "failed_sends", "duplicated": "duplicates", "weak acks": "weak_acks"}[name]
	if isCount && o.Metrics[metric]/5*4 <= shown.Metrics[metric]+result.Int(tenMessages) {
		return true
	}
	return regexp.MustCompile(squeeze(name) + `≥?[\d.,]+–`).MatchString(squeeze(text))
}

// squeeze removes all spaces, because Chinese lines break anywhere, and the capital with which a line begins.
func squeeze(text string) string { return strings.ToLower(strings.Join(strings.Fields(text), "")) }

// addCauses adds the reasons of each notable harm of the run, by the name of the harm. A report explains a harm with
// one seed, which may be any of the runs.
func (o *observation) addCauses(causes map[string][]result.Reason, runs []observation, chosen bool) {
	add := func(name string, incident func(result.Incident) bool, kinds ...result.HarmKind) {
		for _, run := range runs {
			causes[name] = append(causes[name], run.collectReasons(incident, func(h result.Harm) bool { return slices.Contains(kinds, h.Kind) })...)
		}
	}

	if len(o.findUndelivered()) > 0 {
		add("undelivered", func(in result.Incident) bool { return in.Side == result.ReadSide && in.Open }, result.HarmLost, result.HarmSkipped, result.HarmWaiting)
	}
	if o.history.failed >= tenMessages {
		add("failed sends", func(in result.Incident) bool { return in.Failed > 0 }, result.HarmFailed, result.HarmUnknown)
	}

	// The history does not tell these kinds apart, so their counts are the ledger's.
	for _, h := range o.Harms {
		if h.Count >= tenMessages && slices.Contains([]result.HarmKind{result.HarmSkipped, result.HarmDiscarded, result.HarmDuplicate, result.HarmWeak}, h.Kind) {
			add(string(h.Kind), func(in result.Incident) bool { return h.Kind == result.HarmWeak && in.Weak > 0 }, h.Kind)
		}
	}

	for side, traffic := range map[result.Side]*traffic{result.WriteSide: &o.history.writes, result.ReadSide: &o.history.reads} {
		stall, on, limit := traffic.longestStall(duration(o.Window[0]), duration(o.Window[1]))
		waiting := slices.DeleteFunc(slices.Clone(traffic.waits[on]), func(w wait) bool { return w.from < stall.from || w.from > stall.to })
		if stall.to-stall.from > 3*limit && len(waiting) >= tenMessages && stall.from > 0 && !o.awaitsTurn(traffic, on, stall) {
			// Deliveries also stop for as long as writes do.
			asLong := func(in result.Incident) bool {
				return side == result.ReadSide && duration(in.Length()) >= (stall.to-stall.from)/10*9
			}
			add(string(side)+" stall", func(in result.Incident) bool { return in.Side == side || stall.unconfirmed || (!chosen && asLong(in)) })
		}
	}
}

func (o *observation) collectReasons(incident func(result.Incident) bool, harm func(result.Harm) bool) (reasons []result.Reason) {
	for _, in := range o.Incidents {
		if incident(in) {
			reasons = append(reasons, in.Reasons...)
			for _, p := range in.ByPartition {
				reasons = append(reasons, p.Reasons...)
			}
		}
	}
	for _, h := range o.Harms {
		if harm(h) {
			reasons = append(reasons, h.Reasons...)
		}
	}
	return reasons
}

// checkSuffered: write downtime ends once its producers succeed elsewhere. That is certain when none of their sends has waited
// or failed for some seconds, although they sent enough for twenty messages to each partition.
func checkSuffered(t *testing.T, runs []observation) {
	for _, o := range runs {
		for _, in := range o.Incidents {
			if in.Side != result.WriteSide || in.Kind != result.Down {
				continue
			}

			require.NotEmpty(t, in.Clients, "seed %d: writes are down from %s to %s, but for no producer", o.Seed, in.From, in.To)
			limit := o.history.writes.limit[in.Clients[0]]
			calmSince, served := duration(in.From), 0
			for _, w := range o.history.writes.collectWaits(in.Clients...) {
				w.to = max(w.to, w.unproven)
				switch {
				case w.bad(limit):
					calmSince, served = max(calmSince, w.to), 0
				case w.from > calmSince && w.to < duration(in.To):
					served++
					require.False(t, served > 20*in.PartitionsOf*len(in.Clients) && w.from-calmSince > 3*limit,
						"seed %d: writes are down from %s to %s, but all succeed from %s", o.Seed, in.From, in.To, calmSince)
				}
			}
		}
	}
}
