package runner

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// childVar names the scenario that a child process runs instead of the tests.
const childVar = "MQSIM_TEST_CHILD"

func TestMain(m *testing.M) {
	flag.Parse()
	if name := os.Getenv(childVar); name != "" {
		child(name)
		return
	}
	os.Exit(m.Run())
}

// child writes the results of a library scenario to standard output.
func child(name string) {
	e, _, ok := scenarios.Find(name)
	if !ok {
		panic("no scenario " + name)
	}
	sc, problems := e.Load()
	if len(problems) > 0 {
		panic(problems.Error())
	}
	f, err := Run(context.Background(), Options{Scenarios: []*scenarios.Scenario{sc}})
	if err != nil {
		panic(err)
	}
	if err := result.Write(os.Stdout, f); err != nil {
		panic(err)
	}
}

func load(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	e, _, ok := scenarios.Find(name)
	require.True(t, ok, name)
	sc, problems := e.Load()
	require.Empty(t, problems)
	return sc
}

// lightLibrary is for tests that run each scenario several times. It leaves out those that declare themselves costly by
// limiting their other seeds; TestLibrary runs these, within that limit.
func lightLibrary(t *testing.T) []scenarios.Entry {
	return slices.DeleteFunc(scenarios.LibraryCases(), func(e scenarios.Entry) bool { return load(t, e.Name).MaxOtherSeeds != 0 })
}

func run(t *testing.T, opt Options) *result.File {
	t.Helper()
	f, err := Run(context.Background(), opt)
	require.NoError(t, err)
	return f
}

func encode(t *testing.T, f *result.File) string {
	t.Helper()
	b, err := f.Bytes()
	require.NoError(t, err)
	return string(b)
}

// A fresh process that differs in everything that may not matter gives the same bytes as this one.
func TestSameBytesInFreshProcesses(t *testing.T) {
	testflag.Long(t)
	library := lightLibrary(t)
	for _, e := range library[:testflag.Size(1, len(library))] {
		cmd := exec.Command(os.Args[0])
		cmd.Env = []string{childVar + "=" + e.Name, "HOME=" + t.TempDir(),
			"GOMAXPROCS=3", "GOGC=20", "TZ=Asia/Shanghai", "LANG=zh_CN.UTF-8", "NO_COLOR=1"}
		var errs bytes.Buffer
		cmd.Stderr = &errs
		there, err := cmd.Output()
		require.NoError(t, err, errs.String())
		if here := []byte(encode(t, libraryRun(t, e.Name))); !bytes.Equal(here, there) {
			t.Errorf("%s: two processes gave different bytes; first difference: %s", e.Name, firstDifference(here, there))
		}
	}
}

func firstDifference(a, b []byte) string {
	x, y := strings.Split(string(a), "\n"), strings.Split(string(b), "\n")
	for i := range x {
		if i >= len(y) || x[i] != y[i] {
			other := ""
			if i < len(y) {
				other = y[i]
			}
			return fmt.Sprintf("line %d:\n%.300s\n%.300s", i+1, x[i], other)
		}
	}
	return "one is longer"
}

// small has every kind of process fault and power loss, on little load.
const small = `
name: small
seed: 3
duration: 40s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 300B, producersPerTopic: 1, producerRate: 60, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
  kafka-acks1: {like: kafka, producer: {acks: 1}}
  rocketmq: {version: "4.9", broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}}
  rabbitmq: {version: "3.10", queue: {durable: true}, producer: {confirms: true, delivery_mode: 2}}
  rabbitmq-mirrored: {like: rabbitmq, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: kill, at: 5s..6s, duration: 3s, action: kill, selector: primary}
  - {name: dark, at: 20s..25s, duration: 2s, action: power-loss, selector: replica, optional: true}
`

func loadSmall(t *testing.T) *scenarios.Scenario {
	sc, problems := scenarios.Load("small.yaml", []byte(small))
	require.Empty(t, problems)
	return sc
}

func TestMemoryAndDirectoryGiveTheSameBytes(t *testing.T) {
	testflag.Long(t)
	dir := filepath.Join(t.TempDir(), "data")
	memory := encode(t, run(t, Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}}))
	files := encode(t, run(t, Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, DataDir: dir}))
	require.Equal(t, memory, files)
	logs, err := filepath.Glob(filepath.Join(dir, "small", "kafka", "3", "broker-1", "disk0", "*", "t0-*", "*.log"))
	require.NoError(t, err)
	require.NotEmpty(t, logs, "real files in Kafka's layout")
}

func TestDataDirOfSomebodyElseIsRefused(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "precious"), []byte("x"), 0o600))
	_, err := Run(context.Background(), Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, DataDir: dir})
	var input *InputError
	require.ErrorAs(t, err, &input)
	require.FileExists(t, filepath.Join(dir, "precious"))
}

func TestAFailedDataDirEndsAllRuns(t *testing.T) {
	opt := Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, DataDir: t.TempDir(), Jobs: 1}
	jobs := plan(opt)
	require.Greater(t, len(jobs), 2)
	ended := 0
	opt.Progress = func(int, int, string) {
		ended++
		second := filepath.Join(opt.DataDir, jobs[1].folder())
		require.NoError(t, os.RemoveAll(second))
		require.NoError(t, os.WriteFile(second, nil, 0o600))
	}
	f, err := Run(context.Background(), opt)
	require.ErrorAs(t, err, new(*sim.DataDirError))
	require.Nil(t, f)
	require.Equal(t, 2, ended, "no run begins after the one that failed")
}

func TestParallelJobsGiveTheSameBytes(t *testing.T) {
	opt := Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, Seeds: []uint64{1, 2, 3}}
	opt.Jobs = 1
	one := encode(t, run(t, opt))
	opt.Jobs = 4
	require.Equal(t, one, encode(t, run(t, opt)))
}

func TestSeedsGiveDifferentRuns(t *testing.T) {
	f := run(t, Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, Seeds: []uint64{1, 2, 3, 4}, Plain: true, Brief: true})
	seen := map[string]bool{}
	for _, r := range f.Results {
		require.False(t, seen[r.TraceHash], "%s seed %d", r.System, r.Seed)
		seen[r.TraceHash] = true
	}
}

func TestCheckRunsTwice(t *testing.T) {
	f := run(t, Options{Scenarios: []*scenarios.Scenario{loadSmall(t)}, Check: true})
	for _, r := range f.Results {
		require.Empty(t, r.Broken)
	}
}

// A fault that cannot take hold makes the run INVALID, whatever the expectations say.
func TestAbsorbedFaultIsInvalid(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(strings.Replace(small, "faults:",
		"faults:\n  - {name: again, at: 7s, duration: 1s, action: kill, selector: broker-1, systems: [kafka, kafka-acks1]}\n  - {name: first, at: 4s, duration: 30s, action: kill, selector: broker-1, systems: [kafka, kafka-acks1]}", 1)))
	require.Empty(t, problems)
	f := run(t, Options{Scenarios: []*scenarios.Scenario{sc}})
	require.Equal(t, result.Invalid, f.Results[0].Verdict)
	require.Contains(t, strings.Join(f.Results[0].Invalid, "\n"), "again changed nothing")
}

// Every lost message has a cause, and the watched run is the same run.
func TestEveryLossHasABiography(t *testing.T) {
	var trace bytes.Buffer
	f := run(t, Options{Scenarios: []*scenarios.Scenario{load(t, "acks-ladder")}, Systems: []string{"kafka-acks1"}, Trace: &trace})
	r := f.Results[0]
	require.Empty(t, r.Broken)
	sum := int64(0)
	for _, l := range r.Losses {
		require.NotEqual(t, "unexplained", l.Cause)
		sum += l.Count
	}
	require.Positive(t, sum)
	require.Equal(t, result.Int(sum), r.Metrics["lost"])
	require.Contains(t, trace.String(), "unreplicated-tail")
	require.Contains(t, trace.String(), "\twritten\t")
}

// The repetition of a run ends when nothing can be added to what became of the lost messages, and is the same
// run until then.
func TestRepetitionEndsWithTheLastBiography(t *testing.T) {
	testflag.Long(t)
	sc := load(t, "primary-crash")
	for _, sys := range sc.Systems {
		x, err := execute(sc, sys, 42, "", nil)
		require.NoError(t, err)
		defer x.release()
		lost := x.driver.History().Lost()
		if len(lost) == 0 {
			continue
		}
		again, same, err := x.again(lost, 0)
		require.NoError(t, err)
		defer again.release()
		require.True(t, same)
		require.Equal(t, len(lost), len(again.open)+len(again.findings))
		if sys.Name == "rabbitmq-classic" { // the broker that is left acknowledges and stores nothing
			require.Empty(t, again.open)
			require.Less(t, again.w.Now(), x.origin+x.load.Duration)
		}
	}
}

// What a broker was seen to drop needs no biography: the result is the one that the biographies of all lost messages
// give, and the repetition ends with the first of them.
func TestDroppedMessagesAreExplainedAtOnce(t *testing.T) {
	sc := load(t, "primary-crash")
	sys := sc.Systems[slices.IndexFunc(sc.Systems, func(s *scenarios.System) bool { return s.Name == "rabbitmq-classic" })]
	var results []*result.Result
	for _, lives := range []bool{false, true} {
		x, err := executeAs(manner{lives: lives, plain: true}, sc, sys, 42, "", nil)
		require.NoError(t, err)
		defer x.release()
		d, err := x.judge()
		require.NoError(t, err)
		require.Greater(t, len(x.lost), 30*50, "30 s at 50 messages/s")
		if lives {
			require.Len(t, d.findings, len(x.lost))
		} else {
			require.Len(t, d.findings, 2) // one for each producer
			require.Less(t, d.watched.Now(), x.origin+x.load.Duration/3)
		}
		results = append(results, d.res)
	}
	require.Equal(t, results[0], results[1])
}

func TestTooManyRestartsAreRefused(t *testing.T) {
	sc := loadSmall(t)
	err := func() (err error) {
		defer job{sc: sc, sys: sc.Systems[0]}.recoverPanic(&err)
		service := sim.NewWorld(1, sim.NetSpec{}).AddHost("h", sim.HostSpec{Cores: 1}).Install("server", sim.Range{}, nil)
		for range 1 << 16 {
			service.Start()
			service.Kill()
		}
		return nil
	}()
	require.ErrorIs(t, err, sim.ErrTooManyNodes)
	require.ErrorAs(t, err, new(*InputError))
	require.ErrorContains(t, err, sc.File+": system ")
}

// crowdedAccount has one consumer more than a delivery can name.
type crowdedAccount struct{ Account }

func (crowdedAccount) History() *workload.History {
	return &workload.History{Consumers: make([]workload.ConsumerInfo, 1<<16+1)}
}

func TestTooManyServedConsumersAreRefused(t *testing.T) {
	sc := loadSmall(t)
	live, err := OpenLive(LiveOptions{Scenario: sc, System: sc.Names()[0], Seed: 1, Bare: true})
	require.NoError(t, err)
	_, err = live.Judge(crowdedAccount{}, sim.Second)
	require.ErrorAs(t, err, new(*InputError))
}
