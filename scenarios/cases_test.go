package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const shop = `name: shop
title: The shop
lesson: It depends.
seeAlso: failover
duration: 60s
workload: {producerRate: 100, messageSize: 200B}
systems:
  classic: {model: rabbitmq, version: "4.2", nodes: 3}
  quorum: {like: classic, queue: {x-queue-type: quorum}}
faults: [{name: crash, at: 10s, action: kill, selector: primary}]
expect: {all: [lost == 0], quorum: [write_downtime < 5s]}
`

func casesOf(t *testing.T, text string, sets ...string) []*Scenario {
	t.Helper()
	s, problems := Load("s.yaml", []byte(text))
	require.Empty(t, problems.String())
	cases, problems := s.Cases(sets)
	require.Empty(t, problems.String())
	return cases
}

func systemNames(s *Scenario) (names []string) {
	for _, sys := range s.Systems {
		names = append(names, sys.Name)
	}
	return names
}

func TestACaseIsTheScenarioThatItDescribes(t *testing.T) {
	const pause = "[{at: 5s, action: pause, selector: primary}]"
	for _, c := range []struct{ keys, old, replacement string }{
		{"{}", "", ""},
		{"{duration: 20s}", "60s", "20s"},
		{"{faults: " + pause + "}", "[{name: crash, at: 10s, action: kill, selector: primary}]", pause},
		{"{faults: null}", "faults:", "x-faults:"},
		{"{workload: {producerRate: 5}}", "producerRate: 100", "producerRate: 5"},
		{"{cpu: {cores: 2}}", "systems:", "cpu: {cores: 2}\nsystems:"},
		{"{streams: [{producers: [{rate: 7}]}]}", "producerRate: 100, messageSize: 200B}", "messageSize: 200B}\nstreams: [{producers: [{rate: 7}]}]"},
		{"{systems: {classic: {nodes: 5}, quorum: {boot: 1s}}}", "nodes: 3}\n  quorum: {", "nodes: 5}\n  quorum: {boot: 1s, "},
	} {
		want, problems := Load("s.yaml", []byte(strings.Replace(strings.Replace(shop, c.old, c.replacement, 1), "shop", "shop.a", 1)))
		require.Empty(t, problems.String())

		got := casesOf(t, shop+"cases: {a: "+c.keys+"}")[0]
		alone, problems := got.Entry().Load()
		require.Empty(t, problems.String())
		for _, s := range []*Scenario{got, alone} {
			require.Equal(t, want.Canonical("quorum"), s.Canonical("quorum"), c.keys)
			require.Equal(t, want.Keys(), s.Keys(), c.keys)
		}
	}
}

func TestLoadReturnsTheBase(t *testing.T) {
	plain, _ := Load("s.yaml", []byte(shop))
	base, problems := Load("s.yaml", []byte(shop+"cases: {b: {duration: 20s}, x-note: text, a: {}}"))
	require.Empty(t, problems)
	require.Nil(t, base.Case)
	require.Equal(t, []string{"b", "a"}, base.CaseNames())
	require.Equal(t, plain.Digest("quorum"), base.Digest("quorum"))
	require.Equal(t, plain.Keys(), base.Keys())

	_, problems = LoadSteady("s.yaml", []byte(shop+"cases: {a: {duration: 1s}}"), nil, nil)
	require.Empty(t, problems, "a steady load has no cases")
}

func TestASystemMayBeNamedLikeTheKeysOfCases(t *testing.T) {
	s, problems := Load("s.yaml", []byte(strings.NewReplacer("classic", "cases", "  quorum:", "  only:", " quorum: [", " only: [").Replace(shop)))
	require.Empty(t, problems.String())
	require.NoError(t, s.SetAll([]string{"cases.nodes=5", "only.boot=1s"}))
	require.Len(t, s.System("only").Hosts, 5)
}

func TestACaseKnowsItsParent(t *testing.T) {
	cases := casesOf(t, shop+"cases: {a: {}, b: {title: {en: Bee, zh: 乙}, show: loss, expect: {all: [duplicates == 0]}}}")
	a, b := cases[0], cases[1]
	require.Equal(t, &result.Case{Of: "shop", Name: "a", Show: result.ShowDowntime, Title: result.Text{En: "The shop"},
		Lesson: result.Text{En: "It depends."}, SeeAlso: a.SeeAlso()}, a.Case)
	require.Equal(t, "failover", a.Case.SeeAlso.Name)
	require.Empty(t, a.LessonText)

	require.NoError(t, b.Set("seed", "2"))
	require.Equal(t, []any{"shop.b", "乙", result.ShowLoss}, []any{b.Name, b.Title("zh"), b.Case.Show})
	checks := b.System("quorum").Expect
	require.Equal(t, []any{"duplicates == 0", 12, "write_downtime < 5s", 11}, []any{checks[0].Check, checks[0].Line, checks[1].Check, checks[1].Line})
}

func TestAWorkloadWithARateReplacesTheStreamsOfTheBase(t *testing.T) {
	base := strings.Replace(shop, "workload: {producerRate: 100, messageSize: 200B}", "streams: [{name: q, producers: [{rate: 1}]}]", 1)
	cases := casesOf(t, base+"cases: {a: {workload: {producerRate: 9}}, b: {workload: {messageSize: 50B}}}")
	require.Equal(t, PeakLoad{Rate: 9, MessageSize: 1024, Producers: 1, Consumers: 1}, cases[0].Systems[0].PeakLoad())
	require.Equal(t, PeakLoad{Rate: 1, MessageSize: 50, Producers: 1}, cases[1].Systems[0].PeakLoad())
}

func TestSetOverridesACase(t *testing.T) {
	const text = shop + "cases: {a: {duration: 20s}, b: {faults: [{at: 1s, action: stop, selector: n2}]}}"
	for _, c := range casesOf(t, text, "duration=30s") {
		require.Equal(t, 30*sim.Second, c.Duration)
	}

	s, _ := Load("s.yaml", []byte(text))
	_, problems := s.Cases([]string{"faults.crash.at=2s"})
	require.Equal(t, `--set:1:1: faults.crash.at: cases.b: no entry is named "crash"; write faults.NAME.KEY`, problems.Error())
	_, problems = s.Cases([]string{"faults.crash.at=2s"}, "a")
	require.Empty(t, problems)
	_, problems = s.Cases([]string{"seed=x"})
	require.Equal(t, `--set:1:6: seed: must be an integer, not "x"`, problems.Error())
}

func TestACaseLeavesOutTheSystemsThatItDoesNotApplyTo(t *testing.T) {
	const replica = "{faults: [{at: 1s, action: kill, selector: replica, optional: true}]}"
	for keys, want := range map[string][]string{
		"{only: [quorum]}": {"quorum"},
		"{only: [quorum], faults: [{at: 1s, action: kill, selector: replica}]}": {"quorum"},
		replica: {"quorum"},
		"{faults: [{at: 1s, action: kill, selector: replica+n2, optional: true}]}":            {"classic", "quorum"},
		"{faults: [{at: 1s, action: partition, between: [n1, n2], systems: [classic]}]}":      {"classic"},
		"{faults: [], operations: [{at: 1s, do: restart, selector: n1, systems: [classic]}]}": {"classic"},
		"{faults: []}": {"classic", "quorum"},
	} {
		c := casesOf(t, shop+"cases: {a: "+keys+"}")[0]
		require.Equal(t, want, systemNames(c), keys)

		alone, problems := c.Entry().Load()
		require.Empty(t, problems.String())
		require.Equal(t, want, systemNames(alone), keys)
	}

	require.Len(t, casesOf(t, shop+"cases: {a: "+replica+"}", "classic.queue.x-queue-type=quorum")[0].Systems, 2)
}

func TestACaseWarnsOfALoadThatASystemDoesNotGet(t *testing.T) {
	text := strings.Replace(shop, "like: classic,", "like: classic, streams: [{producers: [{rate: 1}], consumers: [{}]}],", 1)
	c := casesOf(t, text+"cases: {a: {workload: {producerRate: 9}}}")[0]
	require.Equal(t, "s.yaml:12:13: cases.a.workload: has no effect in quorum, which has its own streams", c.Warnings.Error())
}

func TestACaseWarnsOfTheChecksThatItDrops(t *testing.T) {
	const lost = "s.yaml:12:22: cases.a.expect.all: drops the top-level check lost == 0 (line 11); repeat it in this list to keep it"
	const downtime = "s.yaml:12:22: cases.a.expect.quorum: drops the top-level check write_downtime < 5s (line 11); repeat it in this list to keep it"
	for expect, want := range map[string]string{
		"{all: [duplicates == 0]}":     lost,
		"{all: []}":                    lost,
		"{all: [lost.disk-lost == 0]}": lost,
		"{all: [], quorum: [lost < 5, write_downtime < 9s]}": lost, // classic has no check left
		"{quorum: [write_downtime of producer-0 < 9s]}":      downtime,

		"{all: [{check: lost > 0, seed: 1}]}":                 "",
		"{quorum: [], all: [lost == 0, write_downtime < 9s]}": "",
		"{all: [], classic: [lost > 0]}, only: [classic]":     "",
		"{quorum: []}, only: [classic]":                       "",
		"{classic: [duplicates == 0]}":                        "",
		"{all: null}":                                         "",
		"null":                                                "",
	} {
		require.Equal(t, want, casesOf(t, shop+"cases: {a: {expect: "+expect+"}}")[0].Warnings.Error(), expect)
	}
}

func TestTheFormerThresholdIsIgnoredWhateverItsValue(t *testing.T) {
	s, problems := Load("s.yaml", []byte(shop+"outageThreshold: 200"))
	require.Empty(t, problems.String())
	require.Equal(t, "s.yaml:12:1: outageThreshold: this key no longer has any effect; slo is the only threshold for outages", s.Warnings.Error())
}

func TestACaseWarnsOfFormerNames(t *testing.T) {
	c := casesOf(t, shop+"cases: {a: {outageThreshold: 50ms}}")[0]
	require.Equal(t, "s.yaml:12:13: outageThreshold: this key no longer has any effect; slo is the only threshold for outages", c.Warnings.Error())
	require.Equal(t, casesOf(t, shop+"cases: {a: {}}")[0].Canonical("classic"), c.Canonical("classic"))
	require.Contains(t, casesOf(t, shop+"cases: {a: {}}", "outageThreshold=1s")[0].Warnings.Error(), "no longer has any effect")

	c = casesOf(t, shop+"cases: {a: {expect: {classic: [failover < 9s]}}}")[0]
	require.Equal(t, `s.yaml:12:32: expect.classic[0]: the metric failover no longer exists, so this check is read as "write_outage < 9s"; write that instead`,
		c.Warnings.Error())
	require.Equal(t, "write_outage < 9s", c.System("classic").Expect[1].Check)
}

func TestACaseWarnsOfTheLoadThatItDrops(t *testing.T) {
	const streams = "streams: [{producers: [{rate: 1}]}]"
	for _, c := range []struct{ base, own, want, confirmation string }{
		{streams, "workload: {producerRate: 9}", "12:24: cases.a.workload.producerRate: drops the top-level streams (line 6)", "streams: null"},
		{"workload: {producerRate: 9, topics: 2}", streams, "12:13: cases.a.streams: drops the top-level workload.topics (line 6)", "workload: {topics: null}"},
	} {
		text := strings.Replace(shop, "workload: {producerRate: 100, messageSize: 200B}", c.base, 1)
		cases := casesOf(t, text+"cases: {a: {"+c.own+"}, b: {workload: {messageSize: 50B}}}")
		require.Len(t, cases[0].Warnings, 1)
		require.ErrorContains(t, cases[0].Warnings, c.want)
		require.ErrorContains(t, cases[0].Warnings, c.confirmation)
		require.Empty(t, cases[1].Warnings)

		confirmed := casesOf(t, text+"cases: {a: {"+c.own+", "+c.confirmation+"}}")[0]
		require.Empty(t, confirmed.Warnings)
		require.Equal(t, cases[0].Digest("quorum"), confirmed.Digest("quorum"))
	}
}

func TestSelectingSystemsCausesNoWarningOfACase(t *testing.T) {
	const text = shop + "cases: {a: {only: [quorum]}, b: {expect: {quorum: []}}}"
	for _, queue := range []string{"type: quorum", "type: wrong"} { // a wrong system is not even read
		s, problems := LoadFor("s.yaml", []byte(strings.Replace(text, "type: quorum", queue, 1)), []string{"classic"})
		require.Empty(t, problems)

		cases, problems := s.Cases(nil)
		require.Empty(t, problems)
		require.Empty(t, append(cases[0].Warnings, cases[1].Warnings...), queue)
	}
}

func TestCasesTimesSystemsIsLimited(t *testing.T) {
	text := shop + "cases:\n"
	for i := range maxCells/2 + 1 {
		text += fmt.Sprintf("  c%d: {duration: wrong}\n", i)
	}
	_, problems := Load("s.yaml", []byte(text))
	require.Equal(t, "s.yaml:13:3: cases: cases times systems is 502; the limit is 500", problems.Error())
}

// Tests and the page run the library's cases from texts of their own, and the command line from the parent's.
func TestTheCasesOfTheLibraryAreFoundByName(t *testing.T) {
	parent, _, _ := Find("comparison")
	base, _ := parent.Load()
	cases, problems := base.Cases(nil)
	require.Empty(t, problems)

	for _, c := range cases {
		require.True(t, c.Embedded())
		require.Empty(t, c.Warnings, c.Name)
		require.LessOrEqual(t, len(c.Case.Name), 9, "the matrix fits 80 columns")

		e, _, found := Find(c.Name)
		require.True(t, found, c.Name)
		alone, problems := e.Load()
		require.Empty(t, problems)
		require.Equal(t, systemNames(c), systemNames(alone))
		for _, sys := range c.Systems {
			require.Equal(t, c.Digest(sys.Name), alone.Digest(sys.Name))
			require.LessOrEqual(t, len(sys.Name), 18, "the matrix fits 80 columns")
		}
	}

	_, hint, found := Find("comparison.crush")
	require.Equal(t, []any{"comparison.crash", false}, []any{hint, found})
}
