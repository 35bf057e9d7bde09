package main

import (
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
)

func TestMain(m *testing.M) {
	if err := os.Chdir(repo.Path(".")); err != nil { // the program runs in the root of the repository
		panic(err)
	}
	os.Exit(m.Run())
}

var storedCases = sync.OnceValues(allCases)

func realCases(t *testing.T) []*realCase {
	cases, err := storedCases()
	require.NoError(t, err)
	return cases
}

func TestEveryStoredRunCounts(t *testing.T) {
	random := 0
	for _, c := range realCases(t) {
		if c.seed > 0 {
			random++
		} else {
			require.Contains(t, []verify.Verdict{verify.Agrees, verify.Differs}, c.stored.Verdict, c.File)
		}
	}
	files, err := filepath.Glob(randomDir + "/seed-*.json")
	require.NoError(t, err)
	require.Len(t, files, random, "add the new seeds to rounds")
}

// TestRealRuns compares today's models with the stored runs. Exactly the figures that a case lists are surprises.
// With -exhaustive it compares all of them, because docs/accuracy.md counts all.
func TestRealRuns(t *testing.T) {
	const sample = 7       // of the random runs; it takes the brokers and their modes in turn
	const quickSample = 12 // of the rest
	for i, c := range conclusive(realCases(t)) {
		t.Run(c.File+"/"+c.stored.Name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, c.latest.Digest, c.plan.Report().Systems[0].Digest, "the scenario has changed; record again: mqsim verify %s", c.arguments())
			if c.seed%sample != 0 || i%quickSample != 0 {
				testflag.Campaign(t)
			}
			testflag.OneIn(t, 4)
			today, figures, err := c.today(t.Context())
			require.NoError(t, err)
			require.Empty(t, today.Doubts())
			require.NotEmpty(t, today.Figures)
			requireListed(t, c.Differs, figures)
			for _, op := range today.Operations {
				require.True(t, op.Agrees, op.Name)
			}
		})
	}
}

// requireListed checks that the table has exactly the surprises of a comparison, and bounds them.
func requireListed(t *testing.T, differs exempt.Table, c comparison) {
	t.Helper()
	var metrics []string
	for _, e := range c {
		f := exempt.Figure{Name: e.metric, Passes: !e.surprise()}
		for _, v := range e.seeds {
			f.Values = append(f.Values, float64(v)/float64(result.Int(1)))
		}
		require.NoError(t, differs.Check(f), "the real figure is %v", e.real)
		metrics = append(metrics, e.metric)
	}
	require.NoError(t, differs.Validate(metrics))
}

func TestDifferencesNameComparedRuns(t *testing.T) {
	var differs map[string]exempt.Table
	require.NoError(t, decode(randomDir+"/differs.yaml", yaml.Unmarshal, &differs))
	for _, c := range conclusive(realCases(t)) {
		delete(differs, c.File)
	}
	require.Empty(t, differs)
}

func TestRealRunsArePublished(t *testing.T) {
	if testflag.Update() {
		require.NoError(t, publish(realCases(t)))
	}
	files, err := published(realCases(t))
	require.NoError(t, err)
	for path, want := range files {
		got, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, want, string(got), "%s: go run ./cmd/dev/accuracy/failures publish", path)
	}
}

func TestARunOfAFormerEditionIsNoRecordOfTheLibrary(t *testing.T) {
	c := &realCase{File: "comparison-crash-kafka-acks-1"}
	require.NoError(t, c.load(realDir))

	require.True(t, c.findEdition())
	require.Equal(t, "cmd/internal/play/editions/2/comparison.yaml --systems kafka-acks-1 --case crash --set drain.quiet=40s", c.arguments())
	require.Empty(t, recordsOf([]*realCase{c}))

	c.latest.Digest = "another"
	require.False(t, c.findEdition())
}
