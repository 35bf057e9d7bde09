package report

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/claims"
)

// This file chooses the cases of TestExplanations that are simulated without -exhaustive.

// subjectKeys are the keys of a claim whose value names a cause, a kind of fact or a sentence. The others say where, when and how much.
var subjectKeys = []string{"rule", "cause", "event", "harm", "fix", "text", "until"}

// listSubjects returns what the case shows, as "KEY VALUE".
func (c *explanationCase) listSubjects() (subjects []string) {
	for _, claim := range slices.Concat(c.Must, c.Verbose) {
		for _, key := range subjectKeys {
			for _, value := range claim[key] {
				subjects = append(subjects, key+" "+value)
			}
		}
	}
	return subjects
}

// countRepetitions counts the keys that make a case run its scenario more than once.
func (c *explanationCase) countRepetitions() (n int) {
	for _, repeats := range []bool{c.View == "report", c.Fix, c.Reruns, c.OtherSeeds > 0, len(c.Race) > 0, len(c.Cures) > 0} {
		if repeats {
			n++
		}
	}
	return n
}

// chooseCases returns the golden cases, and one case for each subject that those lack. It prefers a case that runs only once, and
// then one with many subjects.
func chooseCases(cases []*explanationCase) map[*explanationCase]bool {
	chosen, shown := map[*explanationCase]bool{}, map[string]bool{}
	choose := func(c *explanationCase) {
		chosen[c] = true
		for _, subject := range c.listSubjects() {
			shown[subject] = true
		}
	}

	for _, c := range cases {
		if c.Golden {
			choose(c)
		}
	}

	preferred := slices.SortedStableFunc(slices.Values(cases), func(a, b *explanationCase) int {
		return cmp.Or(a.countRepetitions()-b.countRepetitions(), len(b.listSubjects())-len(a.listSubjects()))
	})
	for _, c := range preferred {
		if slices.ContainsFunc(c.listSubjects(), func(subject string) bool { return !shown[subject] }) {
			choose(c)
		}
	}
	return chosen
}

func TestEachCauseGetsOneCase(t *testing.T) {
	showing := func(rules ...string) []claims.Claim { return []claims.Claim{{"rule": rules, "host": {"broker-1"}}} }
	withFix := &explanationCase{Must: showing("a", "b"), Fix: true}
	narrow := &explanationCase{Must: showing("a")}
	wide := &explanationCase{Must: showing("a", "b")}
	alone := &explanationCase{Must: showing("c"), Fix: true}
	likeGolden := &explanationCase{Must: showing("d")}
	golden := &explanationCase{Must: showing("d"), Fix: true, Golden: true}
	quoting := &explanationCase{Must: showing("a"), Verbose: []claims.Claim{{"text": {"a sentence"}}}, Reruns: true}

	cases := []*explanationCase{withFix, narrow, wide, alone, likeGolden, golden, quoting}
	chosen := chooseCases(cases)
	for i, c := range cases {
		require.Equal(t, slices.Contains([]*explanationCase{wide, alone, golden, quoting}, c), chosen[c], "case %d", i)
	}
}
