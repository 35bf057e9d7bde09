package gate

import (
	"maps"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file deals with the files of releases before 0.9.0, which measured availability in another way.

// renameEarlier returns the metrics of such a file under the names with which a report shows them. They can be compared only with their like.
func renameEarlier(stored result.Metrics) result.Metrics {
	m := maps.Clone(stored)
	maps.DeleteFunc(m, func(name string, _ result.Number) bool { return result.IsRedefined(name) })
	for _, side := range []result.Side{result.WriteSide, result.ReadSide} {
		s, hasStop := impact.MeasureService(&result.Result{Metrics: stored}, side)
		name := string(side)
		if hasStop {
			m[name+"s_stopped"] = s.Stopped.Length
		}
		if _, isStored := stored[name+"_downtime"]; isStored { // the first release lacks it
			m[name+"_downtime"], m[name+"_outage"] = s.Down.Length, s.Outage.Length
		}
		if served, isStored := stored[name+"_served"]; isStored {
			m[name+"_availability"] = served
		}
	}
	return m
}

// dependsOnMeasure reports whether a metric cannot be compared across that release.
func dependsOnMeasure(metric string) bool { return result.IsRedefined(metric) || metric == peakLag }

// mixesMeasures reports whether only one side is that old. A side without a valid run has nothing to compare anyway.
func (p pair) mixesMeasures() bool {
	return p.base.hasEarlierMeasure != p.now.hasEarlierMeasure && len(p.base.valid()) > 0 && len(p.now.valid()) > 0
}

func hasEarlierMeasure(r *auditrecord.Report) bool {
	return r.Version != "" && models.CompareVersions(r.Version, "0.9.0") < 0
}

// declineMeasure says, once for the whole comparison, that the figures of availability were left out.
func (c *Comparison) declineMeasure() {
	c.decline(Run{}, OtherMeasure, nil,
		i18n.T("availability, downtime and lag were not compared, because one file is from before 0.9.0, which measured them differently; renew the baseline"))
}
