package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/play"
	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// plantedHarm adds the fact behind one kind of objection to a healthy run. It changes no metric, so only the objection can reveal it.
type plantedHarm struct {
	plant func(*result.Result)
	words string // a pattern for what every output has to say, unless it counts runs under the label of the kind
}

func plantMessages(h result.Harm) func(*result.Result) {
	h.Count = 2
	return func(r *result.Result) { r.Harms = []result.Harm{h} }
}

func plantOutage(side result.Side) func(*result.Result) {
	return func(r *result.Result) {
		r.Incidents = []result.Incident{{
			Side: side, Kind: result.Down, From: result.Int(1), To: r.Ended, Open: true, Partitions: []string{"t0-0"}, PartitionsOf: 1, Messages: 2,
		}}
	}
}

const inTableOfLosses = `messages lost or skipped.* 2 `

var plantedHarms = map[result.ObjectionKind]plantedHarm{
	"lost":      {plantMessages(result.Harm{Kind: result.HarmLost}), `messages (were )?lost|` + inTableOfLosses},
	"skipped":   {plantMessages(result.Harm{Kind: result.HarmSkipped}), `messages (were )?skipped|` + inTableOfLosses},
	"corrupted": {plantMessages(result.Harm{Kind: result.HarmCorrupted}), `messages (were )?corrupted`},
	"phantom":   {plantMessages(result.Harm{Kind: result.HarmPhantom}), `messages delivered although rejected|rejected messages were delivered`},
	"discarded": {plantMessages(result.Harm{Kind: result.HarmDiscarded}), `messages (were )?lost after delivery|lost after\D* 0–2`},
	"waiting":   {plantMessages(result.Harm{Kind: result.HarmWaiting}), `messages (were )?still unread|unread\D* 0–2`},

	"expired": {
		plantMessages(result.Harm{Kind: result.HarmLost, Cause: "retention", By: "retention.ms=1"}),
		`messages (expired or deleted|were dropped)|` + inTableOfLosses,
	},

	"writes-unrecovered":   {plantOutage(result.WriteSide), `(?i)(writes|, and) (had not recovered at the end|did not (fully )?recover)`},
	"reads-unrecovered":    {plantOutage(result.ReadSide), `(?i)(reads|, and) (had not recovered at the end|did not (fully )?recover)`},
	"failed-without-fault": {func(r *result.Result) { r.FailedWithoutFault = 2 }, `sends (failed without any fault|that were due before any fault failed)`},
	"stuck":                {func(r *result.Result) { r.Stuck = "it stays split" }, `cluster did not fully recover`},
	"exited": {func(r *result.Result) {
		r.Exits = []result.Exit{{Host: "broker-1", Times: 1, Text: result.Text{En: "broker-1 exited on its own at 1 s"}}}
	}, `exited on its own`},
	"unflushed": {func(r *result.Result) { r.UnflushedAcks = []string{"broker-1"} }, `acknowledged messages while its fsync was failing`},
	"never-returned": {func(r *result.Result) {
		r.NeverReturned = []result.Absence{{Side: result.ReadSide, Name: "billing", Text: result.Text{En: "billing never returned"}}}
	}, `(?i)billing never returned`},
	"missed": {func(r *result.Result) {
		r.Missed = []result.Miss{{Subscriber: "billing", Count: 2, Text: result.Text{En: "billing missed messages"}}}
	}, `missed messages`},
}

// greenMarks has every output that judges a run, with the mark by which it calls one all clear, if it has any.
var greenMarks = map[string]string{
	"report table": "", "report markdown": "✅", "report html": `class="badge pass"`, "report json": "", "report ndjson": "",
	"report csv": "", "report junit": "", "report junit-strict": "", "report bench": "", "report benchmark-action": "",
	"report openmessaging": "", "report baseline": "",
	"sweep table": "every cluster recovered", "sweep markdown": "every cluster recovered", "sweep html": "every cluster recovered", "sweep json": "",
	"gate table": "OK: ", "gate markdown": "✅", "gate json": `"verdict": "ok"`,
	"matrix table": "", "matrix markdown": "✅", "matrix html": "",
	"page room": "GREEN", "page free": "GREEN", "fixture": "",
	"audit table": "Nothing found", "audit markdown": "Nothing found", "audit html": "Nothing found", "audit json": `"findings": []`,
	"audit junit": `failures="0"`, "audit junit-strict": `failures="0"`, "audit sarif": "Nothing found",
}

// toldByAudit has the audit's own words for the kinds that it measures as a loss or an outage. It tells the others under their labels.
var toldByAudit = map[result.ObjectionKind]string{
	"lost": "acknowledged messages are lost", "expired": "acknowledged messages expire", "skipped": "consumer groups skip",
	"writes-unrecovered": "writes are down until", "reads-unrecovered": "reads are down until", "waiting": "reads are down until",
	"failed-without-fault": "writes are down until",
}

// singleSeeded are the outputs whose runs have no other seeds.
var singleSeeded = []string{"page free", "fixture"}

const fromBaseline = " from a baseline"

func TestEveryOutputTellsEveryObjection(t *testing.T) {
	o := prepareOutputs(t)
	healthy := o.render(t, o.makeFile(t, 0, func(*result.Result) {}))
	maps.Copy(healthy, renderAudit(t, 0, ""))
	for name, text := range healthy {
		green, listed := greenMarks[strings.TrimSuffix(name, fromBaseline)]
		require.True(t, listed, "%s needs a row in greenMarks", name)
		if name != "report html"+fromBaseline { // its badge stands for met expectations, which a baseline leaves out
			assert.True(t, strings.Contains(text, green), "%s is not green for a healthy run", name)
		}
	}

	require.Len(t, plantedHarms, len(impact.Grounds), "each kind needs a row in plantedHarms")
	for _, g := range impact.Grounds {
		require.Contains(t, plantedHarms, g.Kind)
		assert.Contains(t, read(repo.Path("docs/reference/formats.md")), "`"+string(g.Kind)+"`")
		words := regexp.MustCompile(plantedHarms[g.Kind].words + "|(?i:" + string(g.Label) + `)|"kind": "` + string(g.Kind) + `", "runs"`)

		for seed, which := range []string{"chosen seed", "other seed"} {
			t.Run(string(g.Kind)+"/"+which, func(t *testing.T) {
				testflag.OneIn(t, 8)
				for name, text := range o.render(t, o.makeFile(t, seed, plantedHarms[g.Kind].plant)) {
					if seed > 0 && slices.Contains(singleSeeded, name) {
						continue
					}

					green := greenMarks[strings.TrimSuffix(name, fromBaseline)]
					assert.False(t, green != "" && strings.Contains(text, green), "%s is green", name)
					assert.Greater(t, len(words.FindAllString(text, -1)), len(words.FindAllString(healthy[name], -1)), "%s is silent: %.900s", name, text)
				}

				for name, text := range renderAudit(t, seed, g.Kind) {
					assert.NotContains(t, text, greenMarks[name], "%s is green", name)
					assert.Contains(t, text, cmp.Or(toldByAudit[g.Kind], string(g.Label)), "%s is silent", name)
				}
			})
		}
	}
}

func TestNoOutputAddsUpTheGroupsThatSkippedOneMessage(t *testing.T) {
	o := prepareOutputs(t)
	file := o.makeFile(t, 0, func(r *result.Result) {
		r.Harms = []result.Harm{
			{Kind: result.HarmSkipped, Subscriber: "archive", Count: 61_728},
			{Kind: result.HarmSkipped, Subscriber: "alerts", Count: 61_728, Shared: 61_728},
		}
	})

	for name, text := range o.render(t, file) {
		assert.NotRegexp(t, `\b123,?456\b`, text, name)
	}
}

// judgingOutputs renders results in every way that judges them.
type judgingOutputs struct {
	healthy []byte // a result file
	server  *serve.Server
	script  string // runs the page; "" without Node.js
}

func prepareOutputs(t *testing.T) *judgingOutputs {
	answer, err := play.New().Play(t.Context(), &play.Request{V: 1, Scenario: "small-kafka-acks"})
	require.NoError(t, err)
	server, err := serve.Start(serve.Options{Model: "kafka", Brokers: 1})
	require.NoError(t, err)
	t.Cleanup(server.Discard)
	o := &judgingOutputs{healthy: answer.Results, server: server}

	if _, err := exec.LookPath("node"); err != nil && os.Getenv("CI") != "true" {
		t.Log("the page is left out, because this machine lacks Node.js")
		return o
	}

	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, page.Files()))
	require.NoError(t, os.CopyFS(filepath.Join(dir, "test"), os.DirFS(repo.Path("report/page/test"))))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"type": "module"}`), 0o600))
	o.script = filepath.Join(dir, "test", "objections.js")
	return o
}

// makeFile returns a run with one other seed, and plants a harm in the first or in the second of the two.
func (o *judgingOutputs) makeFile(t *testing.T, seed int, plant func(*result.Result)) *result.File {
	f, err := result.Read("healthy", o.healthy)
	require.NoError(t, err)
	own, other := f.Results[0], *f.Results[0]
	other.Picture = nil

	harmed := []*result.Result{own, &other}[seed]
	plant(harmed)
	impact.Record(harmed)

	own.Picture.Block = summary.ComposeAlone(own)
	own.Expectations = []result.Expectation{{Check: "acked > 0", Pass: true, Line: 1}}
	own.Spread = &result.SeedSpread{Runs: []result.SeedRun{{
		Seed: own.Seed + 1, Verdict: other.Verdict, Metrics: other.Metrics, Incidents: other.Incidents, Harms: other.Harms, Objections: other.Objections,
	}}}
	return f
}

// render returns the text of each output, in one line.
func (o *judgingOutputs) render(t *testing.T, f *result.File) map[string]string {
	texts := o.renderPage(t, f)
	add := func(name string, write func(io.Writer) error) {
		var out strings.Builder
		require.NoError(t, write(&out), name)
		texts[name] = strings.Join(strings.Fields(out.String()), " ")
	}

	f.Results[0].Picture = nil // else the HTML report embeds the whole result, and has every word
	before := storeBaseline(t, o.makeFile(t, 0, func(*result.Result) {}))
	for suffix, file := range map[string]*result.File{"": f, fromBaseline: storeBaseline(t, f)} {
		for _, format := range report.Formats() {
			add("report "+format.Name+suffix, func(w io.Writer) error { return format.Render(w, file, report.Options{Color: true}) })
		}

		comparison := gate.Compare(before, file, gate.Budgets(result.Int(5), nil), false)
		for _, format := range gate.Formats {
			add("gate "+format+suffix, func(w io.Writer) error { return comparison.Write(w, format, "en", false) })
		}
	}

	maps.Copy(texts, renderMatrix(t, f))

	var lines []sweep.Line
	for _, r := range f.Results[0].WithOtherSeeds() {
		lines = append(lines, sweep.Line{Scenario: r.Scenario, System: r.System, Seed: r.Seed, Verdict: r.Verdict, Objections: impact.ListKinds(r)})
	}
	for _, format := range sweep.Formats {
		add("sweep "+format, func(w io.Writer) error {
			return sweep.Summarize(sweep.Header{}, lines, true).Write(w, format, "en")
		})
	}

	add("fixture", func(w io.Writer) error {
		return session.CheckFixture(w, "en", f, []*serve.Server{o.server}, func(i18n.Text) {})
	})
	return texts
}

// renderMatrix shows a run as two cases, neither of which asks for losses. It leaves out their own reports.
func renderMatrix(t *testing.T, f *result.File) map[string]string {
	cases := &result.File{}
	for _, show := range []result.Show{result.ShowDowntime, result.ShowRate} {
		r := *f.Results[0]
		r.Scenario = "s." + string(show)
		cases.Results = append(cases.Results, &r)
		cases.Scenarios = append(cases.Scenarios, result.Scenario{Name: r.Scenario, Case: &result.Case{Of: "s", Name: string(show), Show: show}})
	}

	texts := map[string]string{}
	for _, format := range report.Formats() {
		if _, hasMatrix := greenMarks["matrix "+format.Name]; hasMatrix {
			var out strings.Builder
			require.NoError(t, format.Render(&out, cases, report.Options{}))
			visible := regexp.MustCompile(`(?s)<section.*|<span class="why">.*?</span>|<[^>]*>`).ReplaceAllString(out.String(), " ")
			texts["matrix "+format.Name] = strings.Join(strings.Fields(visible), " ")
		}
	}
	return texts
}

// renderAudit returns each format of an audit whose runs are all healthy, except that one seed of a crash has a kind of objection.
func renderAudit(t *testing.T, seed int, kind result.ObjectionKind) map[string]string {
	files, err := importer.Read([]importer.File{{Name: "rabbitmq.conf", Data: []byte("heartbeat = 10")}}, importer.Options{Nodes: 1})
	require.NoError(t, err)

	plant := func(r *result.Result) {
		r.Incidents, r.Harms, r.Exits, r.Stuck = nil, nil, nil, ""
		if kind != "" && r.Seed == uint64(seed+1) && len(r.Faults) > 0 && r.Faults[0].Action == "kill" {
			plantedHarms[kind].plant(r)
			if kind == "waiting" { // the audit judges the outage that keeps them waiting
				plantOutage(result.ReadSide)(r)
			}
			if kind == impact.FailedWithoutFault { // likewise
				plantOutage(result.WriteSide)(r)
			}
		}
		for i := range r.Incidents {
			r.Incidents[i].Partitions, r.Incidents[i].To = nil, result.Int(1000) // the audit names its own streams, and runs longer
		}
		impact.Record(r)
	}
	audited, err := audit.Run(t.Context(), files.Clusters, audit.Options{Rate: 1, Seeds: seed + 1, Extent: auditrecord.Unfixed, Inspect: plant})
	require.NoError(t, err)

	texts := map[string]string{}
	for _, format := range audit.Formats {
		var out strings.Builder
		require.NoError(t, audited.Write(&out, format, report.Options{}))
		texts["audit "+format] = strings.Join(strings.Fields(out.String()), " ")
	}
	return texts
}

func (o *judgingOutputs) renderPage(t *testing.T, f *result.File) map[string]string {
	if o.script == "" {
		return map[string]string{}
	}

	input, err := json.Marshal(map[string]any{"result": f.Results[0], "seeds": report.FindingsOfSeeds(f)})
	require.NoError(t, err)
	node := exec.CommandContext(t.Context(), "node", o.script)
	node.Stdin = bytes.NewReader(input)
	out, err := node.CombinedOutput()
	require.NoError(t, err, "%s", out)

	var said struct{ Room, Free string }
	require.NoError(t, json.Unmarshal(out, &said))
	return map[string]string{"page room": said.Room, "page free": said.Free}
}

func storeBaseline(t *testing.T, f *result.File) *result.File {
	data, err := f.Baseline().Bytes()
	require.NoError(t, err)
	stored, err := result.Read("baseline", data)
	require.NoError(t, err)
	return stored
}
