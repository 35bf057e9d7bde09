package checker

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

var operators = []Op{Equal, NotEqual, Less, LessEqual, Greater, GreaterEqual}

// requireRefusal requires that a check is refused if and only if all possible runs give it the same answer.
func requireRefusal(t *testing.T, e Expectation, runs [][2]result.Number) {
	t.Helper()
	answers := map[bool]bool{}
	for _, run := range runs {
		answers[e.compare(run[0], run[1])] = true
	}
	want := "<nil>"
	if len(answers) == 1 {
		want = map[bool]string{true: `"": this check can never fail`, false: `"": this check can never pass`}[answers[true]]
	}
	require.Equal(t, want, fmt.Sprint(e.canFail()), "%s %v %v..%v", e.Left.Metric.Name, e.Op, e.Low, e.High)
}

func TestCheckOfAConstantIsRefusedIfItsAnswerIsCertain(t *testing.T) {
	const top = 10
	for _, m := range []MetricInfo{
		{Name: "count", Top: result.Never}, {Name: "share", Top: top}, {Name: "share or null", Top: result.Never, Null: true},
		{Name: "span", Unit: "s", Top: top}, {Name: "span or null", Unit: "s", Top: top, Null: true},
	} {
		bounds := []result.Number{-2, 0, 2, top, top + 2}
		for i, low := range bounds {
			var runs [][2]result.Number
			for v := result.Number(0); v <= 2*top && v.Cmp(m.Top) <= 0; v++ {
				runs = append(runs, [2]result.Number{v, low})
			}
			if m.Null && m.Unit == "s" {
				runs = append(runs, [2]result.Number{result.Never, low})
			}
			for _, op := range operators {
				requireRefusal(t, Expectation{Left: Ref{Metric: m}, Op: op, Low: low}, runs)
			}
			for _, high := range bounds[i:] {
				requireRefusal(t, Expectation{Left: Ref{Metric: m}, Op: In, Low: low, High: high}, runs)
			}
		}
	}
	require.NoError(t, Expectation{Left: Ref{Metric: MetricInfo{OwnUnit: true}}, Op: GreaterEqual}.canFail())
}

func TestCheckOfAPartAgainstItsWholeIsRefusedIfItsAnswerIsCertain(t *testing.T) {
	ref := func(name, part string) Ref { return Ref{Metric: MetricInfo{Name: name}, Part: part} }
	equal := [][2]result.Number{{1, 1}}
	atMost, atLeast := [][2]result.Number{{0, 1}, {1, 1}}, [][2]result.Number{{1, 0}, {1, 1}}
	free := [][2]result.Number{{0, 1}, {1, 1}, {1, 0}}
	elsewhere, scoped := ref("lost", ""), ref("lost", "")
	elsewhere.System, scoped.Scope = "other", Scope{Kind: "topic", Name: "t0"}
	for _, c := range []struct {
		left, right Ref
		factor      result.Number
		runs        [][2]result.Number
	}{
		{ref("lost", ""), ref("lost", ""), one, equal},
		{ref("lost", "a"), ref("lost", "a"), one, equal},
		{ref("lost", "a"), ref("lost", ""), one, atMost},
		{ref("lost", ""), ref("lost", "a"), one, atLeast},
		{ref("lost", "a"), ref("lost", "b"), one, free},
		{ref("lost", ""), ref("attempted", ""), one, atMost},
		{ref("attempted", ""), ref("lost", ""), one, atLeast},
		{ref("lost", ""), ref("acked", "a"), one, free},
		{ref("lost", ""), ref("rejected", ""), one, free},
		{ref("lost", ""), ref("acked", ""), one / 2, free},
		{ref("lost", ""), elsewhere, one, free},
		{ref("lost", ""), scoped, one, free},
	} {
		for _, op := range operators {
			requireRefusal(t, Expectation{Left: c.left, Right: &c.right, Factor: c.factor, Op: op}, c.runs)
		}
	}
}

func TestEachOperatorBelowAtAndAboveItsBoundAndWithNull(t *testing.T) {
	const null = result.Never
	pairs := [][2]result.Number{{1, 2}, {2, 2}, {3, 2}, {4, 2}, {null, 2}, {2, null}, {null, null}}
	for op, want := range map[Op]string{ //mqsim:unordered each on its own
		Equal: "-+-----", NotEqual: "+-++++-", Less: "+----+-", LessEqual: "++---+-", Greater: "--+++--", GreaterEqual: "-++++-+", In: "-++----",
	} {
		for _, m := range []MetricInfo{{Unit: "s"}, {OwnUnit: true}, {}} {
			got, want := "", want
			for _, p := range pairs {
				got += map[bool]string{true: "+", false: "-"}[Expectation{Left: Ref{Metric: m}, Op: op, High: 3}.compare(p[0], p[1])]
			}
			if m.Unit == "" && !m.OwnUnit {
				want = want[:4] + "---" // null is no value
			}
			require.Equal(t, want, got, "%v %+v", op, m)
		}
	}
}
