package gate

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// listedMetrics is how many of a run's changed metrics are named.
const listedMetrics = 3

// CompareExact checks that two files hold the same runs, with the same traces, verdicts, objections and metrics. Any difference, an
// improvement too, gives the verdict "different". The other seeds of a result do not count. changed has the same meaning
// as in [Compare].
func CompareExact(base, now *result.File, changed bool) *Comparison {
	c := match(base, now, changed, keyOf)
	after := index(now, keyOf)
	for _, b := range base.Results {
		if n := after[keyOf(b)]; n != nil {
			mixesMeasures := pair{sampleOf([]*result.Result{b}), sampleOf(n[:1])}.mixesMeasures()
			if mixesMeasures {
				c.declineMeasure()
			}
			if found := runDifferences(b, n[0], mixesMeasures); len(found) > 0 {
				c.Different = append(c.Different, runOf(b).because(commas(found)))
			}
		}
	}
	c.conclude(len(c.Different)+len(c.Missing)+len(c.Added) > 0, "different")
	return c
}

// runDifferences describes how two results of one run differ.
func runDifferences(base, now *result.Result, mixesMeasures bool) (found []i18n.Text) {
	if base.TraceHash != now.TraceHash {
		found = append(found, i18n.T("the trace changed"))
	}
	if was, is := ownRun(base).Verdict, ownRun(now).Verdict; was != is {
		found = append(found, i18n.Textf("%s became %s", was, is))
	}
	if base.Objections != nil && now.Objections != nil && !slices.Equal(impact.ListKinds(base), impact.ListKinds(now)) {
		found = append(found, i18n.T("the problems changed"))
	}
	names := slices.DeleteFunc(changedMetrics(base.Metrics, now.Metrics), func(name string) bool { return mixesMeasures && dependsOnMeasure(name) })
	for _, name := range names[:min(len(names), listedMetrics)] {
		found = append(found, i18n.Textf("%s %s -> %s", name, metricText(base.Metrics, name), metricText(now.Metrics, name)))
	}
	if rest := len(names) - listedMetrics; rest > 0 {
		found = append(found, i18n.Pluralf(rest, "%d more metric", "%d more metrics", rest))
	}
	return found
}

// changedMetrics returns the metrics that have another value or that only one side has, in the order of reports.
func changedMetrics(base, now result.Metrics) []string {
	all := result.Metrics{}
	maps.Copy(all, base)
	maps.Copy(all, now)
	return slices.DeleteFunc(all.Names(), func(name string) bool {
		was, had := base[name]
		is, has := now[name]
		return had == has && was == is
	})
}

func metricText(metrics result.Metrics, name string) i18n.Text {
	if value, ok := metrics[name]; ok {
		return i18n.Raw(value.String())
	}
	return i18n.T("not recorded")
}
