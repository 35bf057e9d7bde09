package sweep

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

const tiny = `
name: tiny
duration: 10s
warmup: 0s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 1}, producer: {acks: 1}}
faults:
  - {name: kill, at: 3s..5s, duration: 2s, action: kill, selector: primary}
`

func load(t *testing.T, text string) *scenarios.Scenario {
	sc, problems := scenarios.Load("x.yaml", []byte(text))
	require.Empty(t, problems, problems.String())
	return sc
}

func seeds(n int) (out []uint64) {
	for i := range n {
		out = append(out, uint64(i+1))
	}
	return out
}

func summary(t *testing.T, what string, lines []Line) string {
	var b bytes.Buffer
	s := Summarize(Header{Schema: Schema, Version: result.Version, What: what}, lines, true)
	require.NoError(t, s.Write(&b, "json", "en"))
	require.NoError(t, s.Write(&b, "table", "en"))
	require.NoError(t, s.Write(&b, "html", "zh"))
	return b.String()
}

// One machine with one worker, with four, and two machines whose files are merged: the same bytes.
func TestWorkersAndShardsDoNotShow(t *testing.T) {
	src := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(6), "seeds 1..6")
	one, err := Run(context.Background(), src, Options{Jobs: 1, CheckEvery: 3})
	require.NoError(t, err)
	require.Len(t, one, 6)
	four, err := Run(context.Background(), src, Options{Jobs: 4, CheckEvery: 3})
	require.NoError(t, err)
	want := summary(t, src.What, one)
	require.Equal(t, want, summary(t, src.What, four))
	var parts []*Store
	for i := range 2 {
		path := filepath.Join(t.TempDir(), "part")
		store, err := openStore(path, src.What, false)
		require.NoError(t, err)
		_, err = Run(context.Background(), src, Options{Store: store, Shard: Shard{i, 2}, CheckEvery: 3})
		require.NoError(t, err)
		require.NoError(t, store.Close())
		part, err := Read(path)
		require.NoError(t, err)
		require.Len(t, part.Lines, 3)
		parts = append(parts, part)
	}
	all, err := Merge(append(parts, parts[0]))
	require.NoError(t, err)
	require.Equal(t, want, summary(t, src.What, all.Lines))
	parts[0].Header.What = "another"
	_, err = Merge(parts)
	require.ErrorContains(t, err, "different sweeps")
}

// fake is an engine that fails where a test wants it to.
type fake struct {
	mu     sync.Mutex
	ran    []uint64
	digest string
	fails  func(seed uint64) error
}

func (f *fake) run(_ context.Context, o runner.Options) (*result.File, error) {
	seed := o.Seeds[0]
	f.mu.Lock()
	f.ran = append(f.ran, seed)
	f.mu.Unlock()
	if err := f.fails(seed); err != nil {
		return nil, err
	}
	return &result.File{Results: []*result.Result{{Scenario: o.Scenarios[0].Name, System: "kafka", Model: "kafka", Seed: seed, Digest: f.digest, Verdict: result.Pass,
		Metrics: result.Metrics{"lost": result.Int(int64(seed) % 2)}}}}, nil
}

// A killed process leaves half a line; what the file holds whole is not run again.
func TestResume(t *testing.T) {
	src := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(8), "w")
	path := filepath.Join(t.TempDir(), "r.jsonl")
	store, err := openStore(path, src.What, false)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	f := &fake{fails: func(seed uint64) error {
		if seed == 5 {
			cancel()
			return ctx.Err()
		}
		return nil
	}}
	known, err := Run(ctx, src, Options{Run: f.run, Jobs: 1, Store: store})
	require.ErrorIs(t, err, context.Canceled)
	require.Len(t, known, 4, "what is known is not lost")
	require.NoError(t, store.Close())
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, data[:len(data)-10], 0o600))

	store, err = openStore(path, src.What, false)
	require.NoError(t, err)
	g := &fake{fails: func(uint64) error { return nil }}
	lines, err := Run(context.Background(), src, Options{Run: g.run, Jobs: 1, Store: store})
	require.NoError(t, err)
	require.NoError(t, store.Close())
	require.Equal(t, []uint64{4, 5, 6, 7, 8}, g.ran)
	require.Len(t, lines, 8)
	again, err := Read(path)
	require.NoError(t, err)
	sortLines(again.Lines)
	require.Equal(t, lines, again.Lines)
	_, err = openStore(path, "something else", false)
	require.ErrorContains(t, err, "another sweep")
}

// An engine that panics is a finding with its seed; the other seeds run on.
func TestInternalErrorIsAFinding(t *testing.T) {
	src := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(3), "w")
	f := &fake{fails: func(seed uint64) error {
		if seed == 2 {
			return errors.New("internal error in tiny, system kafka, seed 2: boom\nstack")
		}
		return nil
	}}
	lines, err := Run(context.Background(), src, Options{Run: f.run})
	require.NoError(t, err)
	s := Summarize(Header{}, lines, true)
	require.Equal(t, []Finding{{Class: "internal-error", Model: "kafka", Runs: 1, System: "kafka", Name: "tiny", Seeds: []uint64{2},
		Example: "internal error in tiny, system kafka, seed 2: boom"}}, s.Findings)
	require.Equal(t, result.Invalid, s.Worst())
	require.Equal(t, 2, s.Columns[0].Loss.N)
}

// Wilson's interval (1927), computed by hand for these counts, and the rule of three.
func TestShare(t *testing.T) {
	for _, c := range []struct {
		k, n      int
		low, high string
	}{{1, 10, "1.79", "40.42"}, {5, 10, "23.66", "76.34"}, {50, 500, "7.67", "12.94"}, {0, 500, "0.00", "0.60"}, {0, 2, "0.00", "100.00"}, {500, 500, "99.40", "100.00"}} {
		s := share(c.k, c.n)
		require.Equal(t, c.low+" "+c.high, s.Low.Fixed(2)+" "+s.High.Fixed(2), "%d of %d", c.k, c.n)
	}
}

// Quantiles are values that occurred; what never ended is above all others.
func TestQuantiles(t *testing.T) {
	var v []result.Number
	for i := range int64(100) {
		v = append(v, result.Int(100-i))
	}
	v[0] = result.Never
	d := distributionOf("rpo", v)
	require.Equal(t, []result.Number{result.Int(1), result.Int(50), result.Int(90), result.Int(99), result.Never}, []result.Number{d.Min, d.P50, d.P90, d.P99, d.Max})
	require.Equal(t, 1, d.Never)
	last := d.chart("s", language("en")).Bars
	require.Equal(t, "never ended: 1 run", last[len(last)-1].Title)
}

func TestShards(t *testing.T) {
	for _, c := range []struct {
		text, env, want string
	}{
		{"2/8", "", "2/8"}, {"auto/10", "JOB_COMPLETION_INDEX=0", "1/10"}, {"auto", "SLURM_ARRAY_TASK_ID=4 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_STEP=2 SLURM_ARRAY_TASK_COUNT=4", "3/4"}, {"auto", "SLURM_ARRAY_TASK_ID=7 SLURM_ARRAY_TASK_MIN=5 SLURM_ARRAY_TASK_COUNT=4", "3/4"},
		{"auto", "CI_NODE_INDEX=4 CI_NODE_TOTAL=4", "4/4"}, {"auto", "BUILDKITE_PARALLEL_JOB=1 BUILDKITE_PARALLEL_JOB_COUNT=2", "2/2"},
		{"auto", "", "no environment variable"}, {"auto", "JOB_COMPLETION_INDEX=0", "use auto/N"}, {"9/8", "", "no shard 9"}, {"0/8", "", "no shard 0"}, {"3", "", "I/N"}, {"a/b", "", "I/N"},
	} {
		s, err := ParseShard(c.text, func(name string) string {
			for f := range strings.FieldsSeq(c.env) {
				if value, ok := strings.CutPrefix(f, name+"="); ok {
					return value
				}
			}
			return ""
		})
		if err != nil {
			require.ErrorContains(t, err, c.want)
		} else {
			require.Equal(t, c.want, s.String())
		}
	}
}

// Whatever the order of events of one instant, the library's scenarios keep to what they promise.
func TestShuffledTiesBreakNothing(t *testing.T) {
	e, _, _ := scenarios.Find("replica-crash")
	sc, problems := e.Load()
	require.Empty(t, problems)
	src := Scenarios([]*scenarios.Scenario{sc}, seeds(1), "ties")
	lines, err := Run(context.Background(), src, Options{ShuffleTies: true, CheckEvery: 1})
	require.NoError(t, err)
	plain, err := Run(context.Background(), src, Options{})
	require.NoError(t, err)
	for i, l := range lines {
		require.Empty(t, l.classes(), "%s seed %d", l.System, l.Seed)
		require.NotEqual(t, plain[i].TraceHash, l.TraceHash, "the order of ties is another one")
	}
}

// A file that a unit was taken from, in whatever way, goes on with that unit, and holds what it held.
func TestDamagedStores(t *testing.T) {
	src := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(5), "seeds 1..5:")
	digest := load(t, tiny).Digest("kafka")
	path := filepath.Join(t.TempDir(), "r.jsonl")
	sweep := func() (ran []uint64, lines []Line) {
		store, err := openStore(path, src.What, false)
		require.NoError(t, err)
		f := &fake{digest: digest, fails: func(uint64) error { return nil }}
		lines, err = Run(context.Background(), src, Options{Run: f.run, Jobs: 1, Store: store})
		require.NoError(t, err)
		require.NoError(t, store.Close())
		return f.ran, lines
	}
	_, want := sweep()
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	rows := strings.SplitAfter(string(whole), "\n")
	require.Len(t, rows, 7, "header, units and the end")
	join := func(rows ...string) string { return strings.Join(rows, "") }
	for name, c := range map[string]struct {
		text string
		ran  []uint64
	}{
		"half a line":            {join(rows[0], rows[1], rows[2][:40], "\n", rows[3], rows[4], rows[5]), []uint64{2}},
		"zeros":                  {join(rows[0], rows[1], strings.Repeat("\x00", 300), rows[3], rows[4], rows[5]), []uint64{2}},
		"zeros at the end":       {join(rows[0], rows[1], rows[2], rows[3], rows[4], strings.Repeat("\x00", 300)), []uint64{5}},
		"two lines in one":       {join(rows[0], rows[1], rows[2][:len(rows[2])-1], rows[3], rows[4], rows[5]), []uint64{2, 3}},
		"no end of the last":     {strings.TrimSuffix(join(rows...), "\n"), nil},
		"a head that is damaged": {join(rows[0][5:], rows[1], rows[2], rows[3], rows[4], rows[5]), nil},
		"no head":                {join(rows[1:]...), nil},
		"lines of Windows":       {"\ufeff" + strings.ReplaceAll(join(rows...), "\n", "\r\n"), nil},
		"twice":                  {join(rows...) + join(rows...), nil},
	} {
		require.NoError(t, os.WriteFile(path, []byte(c.text), 0o600))
		ran, lines := sweep()
		require.Equal(t, c.ran, ran, name)
		require.Equal(t, want, lines, name)
		ran, lines = sweep()
		require.Empty(t, ran, name)
		require.Equal(t, want, lines, name)
	}
	for _, text := range []string{"notes", "notes\n", "{}", "[1]\n", `{"schema":"mqsim.result/v1"}`, "name: x\nseed: 1"} {
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		_, err := openStore(path, src.What, false)
		require.ErrorIs(t, err, ErrForeign, text)
		kept, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, text, string(kept))
	}
	noted := join(rows...) + "my note"
	require.NoError(t, os.WriteFile(path, []byte(noted), 0o600))
	_, _ = sweep()
	kept, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, noted+"\n", string(kept))
}

// A file goes on with systems that an earlier command left out.
func TestFurtherSystems(t *testing.T) {
	sc := load(t, strings.Replace(tiny, "systems:", "systems:\n  other: {model: kafka, version: \"3.9\", coordination: zookeeper}", 1))
	src := Scenarios([]*scenarios.Scenario{sc}, seeds(2), "seeds 1..2:")
	path := filepath.Join(t.TempDir(), "r.jsonl")
	for _, c := range []struct {
		systems []string
		lines   int
	}{{[]string{"kafka"}, 2}, {nil, 4}, {[]string{"other"}, 4}} {
		store, err := openStore(path, src.What, false)
		require.NoError(t, err)
		lines, err := Run(context.Background(), src, Options{Store: store, Systems: c.systems})
		require.NoError(t, err)
		require.NoError(t, store.Close())
		require.Len(t, lines, c.lines)
	}
}

func TestSeeds(t *testing.T) {
	for _, c := range []struct{ from, text, seeds string }{
		{"7", "7", "[7]"}, {"3..5,1,4", "1,3..5", "[3 4 5 1]"}, {"1..3,4..5", "1..5", "[1 2 3 4 5]"}, {"18446744073709551615,0", "0,18446744073709551615", "[18446744073709551615 0]"},
	} {
		list, text, err := ParseSeeds(c.from, 5)
		require.NoError(t, err)
		require.Equal(t, c.text+c.seeds, text+fmt.Sprint(list))
	}
	for from, problem := range map[string]string{"": "neither", "1..": "neither", "5..1": "before it begins", "1..6": "too many seeds: the limit is 5 per command", "0..18446744073709551615": "too many seeds: the limit is 5 per command", "1..3,7..9": "too many seeds: the limit is 5 per command"} {
		_, _, err := ParseSeeds(from, 5)
		require.ErrorContains(t, err, problem, from)
	}
	require.Equal(t, "random schedules of kafka, seeds 1..300,7000, unbounded",
		widened("random schedules of kafka, seeds 1..100,7000, unbounded", "random schedules of kafka, seeds 101..300, unbounded"))
	require.Equal(t, familyOf("seeds 1..3,7: a/kafka=1"), familyOf("seeds 9: a/kafka=1"))
	require.NotEqual(t, familyOf("seeds 1..3: a/kafka=1"), familyOf("seeds 1..3, ties shuffled: a/kafka=1"))
}

// A file that Python or a Windows shell wrote again is read, and a sweep goes on with it.
func TestStoresOfOtherTools(t *testing.T) {
	path := filepath.Join(t.TempDir(), "sweep.jsonl")
	src := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(2), "seeds 1..2")
	store, err := openStore(path, src.What, false)
	require.NoError(t, err)
	lines, err := Run(context.Background(), src, Options{Jobs: 1, Store: store})
	require.NoError(t, err)
	require.NoError(t, store.Close())
	own, err := os.ReadFile(path)
	require.NoError(t, err)
	var spread bytes.Buffer
	for line := range bytes.Lines(own) {
		require.NoError(t, json.Indent(&spread, line, "", "  "))
	}
	wide := []byte{0xff, 0xfe}
	for _, c := range strings.ReplaceAll(string(own), "\n", "\r\n") { // all of it is ASCII
		wide = append(wide, byte(c), 0)
	}
	for name, data := range map[string][]byte{
		"PowerShell": wide, "Notepad": append([]byte("\ufeff"), own...),
		"Python": []byte(strings.ReplaceAll(string(own), `"attempted":200`, `"attempted": 2e+02`)),
	} {
		require.NotEqual(t, own, data)
		require.NoError(t, os.WriteFile(path, data, 0o600))
		back, err := Read(path)
		require.NoError(t, err, name)
		require.Zero(t, back.Damaged, name)
		sortLines(back.Lines)
		require.Equal(t, summary(t, "x", lines), summary(t, "x", back.Lines), name)

		longer := Scenarios([]*scenarios.Scenario{load(t, tiny)}, seeds(3), "seeds 1..3")
		store, err := openStore(path, longer.What, false)
		require.NoError(t, err, name)
		all, err := Run(context.Background(), longer, Options{Jobs: 1, Store: store})
		require.NoError(t, err, name)
		require.NoError(t, store.Close())
		require.Len(t, all, 3, name)
		back, err = Read(path)
		require.NoError(t, err, name)
		require.Zero(t, back.Damaged, name)
		require.Len(t, back.Lines, 3, name)
	}

	require.NoError(t, os.WriteFile(path, spread.Bytes(), 0o600))
	_, err = openStore(path, src.What, false)
	require.ErrorIs(t, err, ErrForeign, "an indented file has no JSON lines")
	kept, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, spread.Bytes(), kept)
}

// Lines of drawn schedules are sorted by name, where 1411 comes before 41.
func TestFirstSeedsOfDrawnSchedules(t *testing.T) {
	var lines []Line
	for _, seed := range []uint64{1411, 41, 585} {
		lines = append(lines, Line{Scenario: fmt.Sprintf("random-kafka-%d", seed), Model: "kafka", System: "kafka", Seed: seed,
			Anomalies: []Group{{Cause: "skipped", Class: result.Violation, Count: 1}}})
	}
	sortLines(lines)
	s := Summarize(Header{What: randomPrefix}, lines, true)
	require.Equal(t, uint64(41), s.Columns[0].Anomalies[0].First)
	require.Equal(t, []uint64{41, 585, 1411}, s.Findings[0].Seeds)
	require.Equal(t, "random-kafka-41", s.Findings[0].Name)
}

// Tables line up in both languages, numbers to the right, and no text ends its cell.
func TestTablesOfASummary(t *testing.T) {
	lines := []Line{
		{Scenario: "a", System: "kafka|x", Model: "kafka", Seed: 1, Verdict: result.Pass, Metrics: result.Metrics{"lost": result.Int(7)}},
		{Scenario: "a", System: "kafka|x", Model: "kafka", Seed: 2, Verdict: result.Pass, Metrics: result.Metrics{"lost": result.Int(1000)}},
	}
	s := Summarize(Header{}, lines, true)
	var b bytes.Buffer
	require.NoError(t, s.Write(&b, "table", "zh"))
	require.Contains(t, b.String(), "\nlost     最小值  p50   p90   p99  最大值  运行次数\n-------  ------  ---  ----  ----  ------  --------\nkafka|x       7    7  1000  1000    1000         2\n")
	b.Reset()
	require.NoError(t, s.Write(&b, "markdown", "en"))
	require.Contains(t, b.String(), "\n| kafka\\|x |    2 |           0 |            0 |")
}

// A header that a mark hid would let the runs of another sweep count under the first one.
func TestJoinedFilesKeepTheirHeaders(t *testing.T) {
	join := func(whats ...string) (*Store, error) {
		var joined []byte
		for _, what := range whats {
			header, err := json.Marshal(headerOf(what))
			require.NoError(t, err)
			joined = fmt.Appendf(joined, "\ufeff%s\r\n", header)
		}
		path := filepath.Join(t.TempDir(), "joined.jsonl")
		require.NoError(t, os.WriteFile(path, joined, 0o600))
		return Read(path)
	}

	same, err := join("a: seeds 1..2", "a: seeds 3..4")
	require.NoError(t, err)
	require.Zero(t, same.Damaged)

	_, err = join("a: seeds 1..2", "b: seeds 3..4")
	require.ErrorContains(t, err, "different sweeps")
}
