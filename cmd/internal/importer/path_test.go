package importer

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file takes the fixtures along the README's path: import, run, capacity, verify --dry-run.

// fixture is the input of one import.
type fixture struct {
	name  string
	given []File
	near  map[string][]byte
}

func archiveFixture(t *testing.T, name string) fixture {
	archive, err := txtar.ParseFile("testdata/" + name + ".txtar")
	require.NoError(t, err)
	given, near := splitArchive(archive)
	return fixture{name, given, near}
}

// fixtures returns the archives, and a sample of the deployments.
func fixtures(t *testing.T) (all []fixture) {
	archive, files := deployments(t)
	for _, f := range archive.Files {
		if folder, isWant := strings.CutSuffix(f.Name, "/want"); isWant && !strings.Contains(string(f.Data), "\nerror: ") {
			given, _, _ := strings.Cut(string(f.Data), "\n")
			all = append(all, fixture{folder, givenFiles(files, folder, given), files})
		}
	}
	return append(testflag.Sample(all, 8), archiveFixtures(t)...)
}

func archiveFixtures(t *testing.T) (all []fixture) {
	archives, err := filepath.Glob("testdata/*.txtar")
	require.NoError(t, err)
	for _, file := range archives {
		all = append(all, archiveFixture(t, strings.TrimSuffix(filepath.Base(file), ".txtar")))
	}
	return all
}

// scenario returns a function that loads the imported scenario with some arguments of --set.
func (f fixture) scenario(t *testing.T) func(sets ...string) *scenarios.Scenario {
	inv, err := Read(f.given, inFolder(f.near))
	require.NoError(t, err)
	return func(sets ...string) *scenarios.Scenario {
		sc, problems := inv.Scenario(f.given, "en").Load("imported.yaml")
		require.Empty(t, problems)
		require.NoError(t, sc.SetAll(sets))
		return sc
	}
}

var suggestedSet = regexp.MustCompile(`--set (?:'([^']+)'|([^ )]+))`)

// verify takes an imported scenario as it is, or with the flags that its refusals print. Only a stated version needs one,
// unless the fixture has a compacted topic, or something else that matters and cannot run.
func TestVerifyTakesWhatImportWrites(t *testing.T) {
	cannotRun := map[string]string{"acting-master-role": "mode: acting-master", "rabbitmq-files": "x-dead-letter-exchange"}
	opt := verify.Options{Cache: install.Cache(t.TempDir())}
	for _, f := range fixtures(t) {
		t.Run(f.name, func(t *testing.T) {
			load := f.scenario(t)
			sc := load()
			stated := slices.ContainsFunc(sc.Systems, func(s *scenarios.System) bool { return !s.AssumedVersion })
			_, refusals := verify.NewPlan(sc, opt)
			var sets []string
			for _, p := range refusals {
				compacts := strings.Contains(p.Text.En, "cleanup.policy=delete")
				require.True(t, (stated && strings.Contains(p.Text.En, ".version=")) || compacts || strings.Contains(p.Error(), cmp.Or(cannotRun[f.name], "\n")),
					p.Error())
				for _, m := range suggestedSet.FindAllStringSubmatch(p.Text.En, -1) {
					sets = append(sets, m[1]+m[2])
				}
			}
			_, refusals = verify.NewPlan(load(sets...), opt)
			require.Empty(t, refusals)
		})
	}
}

// An imported cluster carries its assumed load, and has a capacity.
func TestImportedScenariosRun(t *testing.T) {
	for _, f := range testflag.Sample(archiveFixtures(t), 3) {
		t.Run(f.name, func(t *testing.T) {
			for _, r := range runBriefly(t, f.scenario(t)) {
				// The files of kafka-helm demand two replicas in sync, and give a new topic only one.
				require.Equal(t, f.name != "kafka-helm", r.Metrics["acked"] > 0, r.System)
			}
		})
	}
	for _, name := range []string{"kafka-strimzi", "rocketmq-compose", "rabbitmq-operator"} {
		t.Run("capacity/"+name, func(t *testing.T) {
			if name != "rabbitmq-operator" { // cli.TestAllCommandsGiveADeploymentOneThroughput has a slow cluster of each broker
				testflag.Campaign(t)
			}
			r, err := capacity.Run(t.Context(), capacity.Options{Scenarios: []*scenarios.Scenario{archiveFixture(t, name).scenario(t)()}})
			require.NoError(t, err)
			require.Positive(t, r.Systems[0].States[0].Rate)
		})
	}
}

func runBriefly(t *testing.T, load func(...string) *scenarios.Scenario) []*result.Result {
	sc := load("duration=5s", "faults.crash.at=3s", "faults.crash.duration=1s", "drain.quiet=5s")
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, Brief: true})
	require.NoError(t, err)
	return f.Results
}

func TestProducersOfCompactedTopicsHaveKeys(t *testing.T) {
	const broker = "process.roles=broker,controller\nnode.id=1\n"
	for name, files := range map[string][]File{
		"by default": {{"server.properties", []byte(broker + "log.cleanup.policy=compact")}},
		"one topic": {{"server.properties", []byte(broker)},
			{"topics.txt", []byte("Topic: state\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: cleanup.policy=compact\n")}},
	} {
		r := runBriefly(t, fixture{name: name, given: files}.scenario(t))[0]
		require.Positive(t, r.Metrics["acked"], name) // a broker rejects every message without a key
	}
}
