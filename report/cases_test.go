package report

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/chinese"
	"github.com/mqsim/mqsim/internal/testutil/claims"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var seedOffset = flag.Uint64("seed-offset", 0, "add this to the first seed of each case of TestExplanations")

// explanationCase is a scenario with claims about its explanation. internal/testutil/claims/README.md describes the keys.
type explanationCase struct {
	Must    []claims.Claim `yaml:"x-must"`
	MustNot []claims.Claim `yaml:"x-must-not"`
	Verbose []claims.Claim `yaml:"x-verbose"`
	Race    []claims.Claim `yaml:"x-race"`
	Cures   []string       `yaml:"x-cures"`

	View       string `yaml:"x-view"`
	Reruns     bool   `yaml:"x-reruns"`
	Fix        bool   `yaml:"x-fix"`
	OtherSeeds int    `yaml:"x-other-seeds"`
	Golden     bool   `yaml:"x-golden"`

	Rest map[string]any `yaml:",inline"`

	path string
	data []byte
}

func TestExplanations(t *testing.T) {
	cases := readCases(t)
	chosen := chooseCases(cases)

	for _, c := range cases {
		t.Run(strings.TrimSuffix(filepath.Base(c.path), ".yaml"), func(t *testing.T) {
			require.False(t, len(c.Race) > 0 && c.Rest["seed"] != nil && !c.Golden, "a case with a race finds its own seed")
			testflag.OneIn(t, 8)
			t.Parallel()

			sc := c.load(t)
			c.checkClaims(t, sc)
			if !chosen[c] {
				testflag.Campaign(t)
			}
			c.check(t, sc)
		})
	}
}

func readCases(t *testing.T) (cases []*explanationCase) {
	files, err := filepath.Glob("testdata/cases/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)

	for _, path := range files {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		cases = append(cases, parseCase(t, path, data))
	}
	return cases
}

// checkClaims finds, without a run, the claims that name a rule which is gone, and the prohibitions of a sentence which is gone.
func (c *explanationCase) checkClaims(t *testing.T, sc *scenarios.Scenario) {
	words := claims.NewVocabulary(sc, nil)
	for _, claim := range slices.Concat(c.Must, c.Verbose, c.Race, c.MustNot) {
		assert.NoError(t, words.Check(claim))
	}
	for _, claim := range c.MustNot {
		if phrases := slices.Concat(claim["text"], claim["until"]); len(phrases) > 0 {
			assert.NoError(t, words.CheckProhibition(claims.Claim{"text": phrases}))
		}
	}
}

// visit is a run of a case that has its race, if the case names one.
type visit struct {
	seed  uint64
	file  *result.File
	words claims.Vocabulary
	facts []claims.Fact
	// The claims that the run does not meet: those that quote a sentence, and all others.
	unmetWording, unmetFacts []error
}

func (v *visit) countUnmet() int { return len(v.unmetFacts) + len(v.unmetWording) }

// check requires the claims of one visited seed, and the prohibitions of all. It has the subtests "facts", which no rewording
// can break, and "wording".
func (c *explanationCase) check(t *testing.T, sc *scenarios.Scenario, systems ...string) {
	first := sc.Seed + *seedOffset
	visits := c.search(t, sc, first, systems)
	require.NotEmpty(t, visits, "none of %d seeds has the race %v", claims.SeedLimit, c.Race)
	best := slices.MinFunc(visits, func(a, b *visit) int { return a.countUnmet() - b.countUnmet() })

	t.Run("facts", func(t *testing.T) {
		assert.NoError(t, errors.Join(best.unmetFacts...), "seed %d is the best of %d", best.seed, len(visits))
		for _, v := range visits {
			c.checkProhibitions(t, v, false)
			for _, r := range v.file.Results {
				c.checkVerdict(t, r)
				checkReasons(t, r)
				checkFixes(t, r)
			}
		}
	})

	t.Run("wording", func(t *testing.T) {
		assert.NoError(t, errors.Join(best.unmetWording...), "seed %d is the best of %d", best.seed, len(visits))
		for _, v := range visits {
			c.checkProhibitions(t, v, true)
			checkLanguages(t, v.file)
			for _, r := range v.file.Results {
				checkOutageLines(t, r.Shown())
			}
		}

		if c.Golden && *seedOffset == 0 {
			require.Equal(t, first, best.seed, "a golden report shows what its case claims. If a change of timing explains this, take the other seed")
			text := bytes.ReplaceAll(render(t, "table", best.file, views[c.View]), []byte(result.Version), []byte("X.Y.Z"))
			golden(t, "cases/"+strings.TrimSuffix(filepath.Base(c.path), ".yaml")+".txt", text)
		}
	})
}

// search returns the runs that have the race. A case without a race has only its first seed.
func (c *explanationCase) search(t *testing.T, sc *scenarios.Scenario, first uint64, systems []string) (visits []*visit) {
	try := func(seed uint64) (raced, held bool) {
		sc.Seed = seed
		if seed != first && c.lacksHarm(t, sc, systems) { // most cases end at their first seed
			return false, false
		}

		v := &visit{seed: seed, file: c.run(t, sc, systems)}
		v.facts = extractFacts(t, v.file, c.View)
		if slices.ContainsFunc(c.Race, func(race claims.Claim) bool { return len(race.Find(v.facts)) == 0 }) {
			return false, false
		}

		v.words = claims.NewVocabulary(sc, v.file.Results)
		c.noteUnmet(t, v)
		visits = append(visits, v)
		return true, v.countUnmet() == 0
	}

	if len(c.Race) == 0 {
		try(first)
	} else {
		claims.Search(first, testflag.Size(1, 10), try)
	}
	return visits
}

// lacksHarm reports whether a plain run lacks a kind of harm that the race needs, which saves the reruns of that seed.
// They only explain a harm. If in doubt, or without reruns to save, it returns false.
func (c *explanationCase) lacksHarm(t *testing.T, sc *scenarios.Scenario, systems []string) bool {
	hasReruns := c.Reruns || c.Fix || c.View == "report"
	i := slices.IndexFunc(c.Race, func(race claims.Claim) bool { return len(race) == 1 && race["harm"] != nil })
	if !hasReruns || i < 0 || c.OtherSeeds != 0 {
		return false
	}

	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: systems, Plain: true})
	require.NoError(t, err)
	return len(c.Race[i].Find(extractFacts(t, f, "result"))) == 0
}

// views has the options that render each value of x-view. The view "result" is not rendered.
var views = map[string]Options{"timeline": {Timeline: true}, "report": {}, "verbose": {Verbose: true}, "result": {}}

func parseCase(t *testing.T, path string, data []byte) *explanationCase {
	c := &explanationCase{View: "timeline", path: path, data: data}
	require.NoError(t, yaml.Unmarshal(data, c), path)
	require.NotEmpty(t, c.Must, "%s: a case without x-must passes on an empty result", path)
	require.Contains(t, views, c.View, path)

	// The scenario language ignores these keys, so a misspelt one would check nothing.
	for key := range c.Rest {
		require.False(t, strings.HasPrefix(key, "x-"), "%s: unknown key %s", path, key)
	}
	return c
}

func (c *explanationCase) load(t *testing.T) *scenarios.Scenario {
	sc, problems := scenarios.Load(c.path, c.data)
	require.Empty(t, problems)
	return sc
}

func (c *explanationCase) run(t *testing.T, sc *scenarios.Scenario, systems []string) *result.File {
	opt := runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: systems, Ablate: c.Reruns, OtherSeeds: c.OtherSeeds}
	if c.View == "report" { // as mqsim run does it
		opt.Ablate, opt.VetoOnly = true, true
		opt.AdviseOn, opt.ShowWorst = Explained, true
	}
	if c.Fix {
		opt.Advice = runner.SomeAdvice
	}

	f, err := runner.Run(t.Context(), opt)
	require.NoError(t, err)
	f.Scenarios[0].Lesson = result.Text{} // a claim is about the run, and must not find its words in a lesson
	return f
}

func extractFacts(t *testing.T, f *result.File, name string) (facts []claims.Fact) {
	view := claims.View{Timeline: name == "timeline"}
	if name != "result" {
		view.Report = string(render(t, "table", f, views[name]))
	}

	for _, r := range f.Results {
		facts = append(facts, claims.Extract(r, view)...)
	}
	return facts
}

// noteUnmet notes what x-must, x-verbose and x-cures require in vain.
func (c *explanationCase) noteUnmet(t *testing.T, v *visit) {
	note := func(required []claims.Claim, facts []claims.Fact) {
		for _, claim := range required {
			require.NoError(t, v.words.Check(claim))
			if len(claim.Find(facts)) > 0 {
				continue
			}

			err := fmt.Errorf("missing: %v\nthe closest facts: %v", claim, claim.FindClosest(facts))
			if claim.IsWording() {
				v.unmetWording = append(v.unmetWording, err)
			} else {
				v.unmetFacts = append(v.unmetFacts, err)
			}
		}
	}

	note(c.Must, v.facts)
	if len(c.Verbose) > 0 {
		note(c.Verbose, extractFacts(t, v.file, "verbose"))
	}
	for _, r := range v.file.Results {
		v.unmetFacts = append(v.unmetFacts, c.tryCures(t, r)...)
	}
}

// checkProhibitions checks either those that quote a sentence, or the others.
func (c *explanationCase) checkProhibitions(t *testing.T, v *visit, wording bool) {
	for _, claim := range c.MustNot {
		if claim.IsWording() == wording {
			assert.NoError(t, v.words.CheckProhibition(claim))
			assert.Empty(t, claim.Find(v.facts), "forbidden on seed %d: %v", v.seed, claim)
		}
	}
}

// checkVerdict requires a valid run that breaks no expectation or guarantee, unless the case claims a verdict.
func (c *explanationCase) checkVerdict(t *testing.T, r *result.Result) {
	if !slices.ContainsFunc(c.Must, func(claim claims.Claim) bool { return claim["verdict"] != nil }) {
		assert.Equal(t, result.Pass, r.Verdict, "%s, seed %d: %v %v", r.System, r.Seed, r.Invalid, r.Expectations)
	}
}

// tryCures returns an error for each change of x-cures that does not halve the longest outage of its system. One that does
// confirms the named cause.
func (c *explanationCase) tryCures(t *testing.T, r *result.Result) (failures []error) {
	findLongest := func(r *result.Result) (longest result.Number) {
		for _, o := range r.Outages {
			longest = max(longest, o.To-o.From)
		}
		return longest
	}

	for _, cure := range c.Cures {
		sc := c.load(t)
		key, value, _ := strings.Cut(cure, "=")
		require.NoError(t, sc.Set(key, value))

		system, _, _ := strings.Cut(key, ".")
		require.NotNil(t, sc.System(system), cure)
		if system != r.System {
			continue
		}

		sc.Seed = r.Seed
		f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{system}})
		require.NoError(t, err)
		if before, after := findLongest(r), findLongest(f.Results[0]); 2*after >= before {
			failures = append(failures, fmt.Errorf("%s changes the longest outage only from %v s to %v s", cure, before, after))
		}
	}
	return failures
}

// checkReasons checks what holds in every run: incidents and harms have reasons, and the waits add up.
func checkReasons(t *testing.T, r *result.Result) {
	for _, in := range r.Incidents {
		at := in.From
		for _, why := range in.Reasons {
			assert.Equal(t, at, why.From, "the reasons of an incident follow each other")
			at = why.To
		}
		assert.Equal(t, in.To, at, "the reasons cover the incident")
	}

	for _, h := range r.Harms {
		if assert.NotEmpty(t, h.Reasons, h.Kind) {
			assert.NotEqual(t, string(blocker.Unknown), h.Reasons[0].Blocker, h.Kind)
		}
	}
	for _, m := range r.Story {
		if m.Kind == result.MomentLost || (m.Kind != result.MomentPause && (entry{kind: m.Kind}).isIncident()) {
			assert.NotEmpty(t, m.Because.En, m.Text.En)
		}
	}
}

// checkFixes requires that the cluster and its clients recover after each change that is offered.
func checkFixes(t *testing.T, r *result.Result) {
	for _, a := range r.Advice {
		assert.True(t, impact.Recovers(a.With), "%v", a.Set)
	}
}

// labelledLink matches a line with only a label and a link, which would not open if it were wrapped.
var labelledLink = regexp.MustCompile(`^ +\S+ +https://\S+$`)

// checkLanguages requires translated reasons, and reports that fit a terminal in both languages.
func checkLanguages(t *testing.T, f *result.File) {
	var reasons []result.Reason
	for _, r := range f.Results {
		for _, in := range r.Incidents {
			reasons = append(reasons, in.Reasons...)
		}
		for _, h := range r.Harms {
			reasons = append(reasons, h.Reasons...)
		}
	}
	for _, why := range reasons {
		chinese.Require(t, why.Text)
		assert.NotContains(t, why.Chain().En+why.Chain().Zh, "%!")
	}

	for _, lang := range []string{"en", "zh"} {
		both := append(render(t, "table", f, Options{Lang: lang}), render(t, "table", f, Options{Lang: lang, Timeline: true})...)
		for line := range strings.SplitSeq(string(both), "\n") {
			toCopy := strings.Contains(line, "mqsim run ") || labelledLink.MatchString(line)
			assert.True(t, layout.Columns(line) <= 80 || toCopy, line)
		}
	}
}
