package harm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// lineOf returns the line of the guarantee table to which the checker has attributed a harm, or for sends the rule by
// which the client library gave them up.
func (f *facts) lineOf(h *result.Harm, r *result.Result) blocker.Cause {
	if why := f.GivenUp[h.Status]; !why.Text.IsZero() {
		return ruleClientRule.At(nil, blocker.Quote{Sentence: why.Text, Source: why.Source})
	}
	if len(h.Reasons) == 0 {
		return blocker.Cause{}
	}
	line := blocker.Quote{Sentence: h.Reasons[0].Text, Source: h.Reasons[0].Source}
	c := ruleNotGuaranteed.At(nil, line)
	if h.Class == result.Known {
		c = ruleKnownDefect.At(nil, line)
		for _, l := range slices.Concat(r.Losses, r.Anomalies) {
			if l.Cause == h.Cause && l.By == h.By {
				c.Quirk = l.Quirk
			}
		}
	}
	if name, value, ok := strings.Cut(h.By, "="); ok && !strings.ContainsAny(h.By, " ,") {
		for section := range models.NumSections {
			if set := f.Settings.Table().Find(section, name); set != nil {
				c.Setting, c.Value = set.Key(), value
			}
		}
	}
	return f.limited(c, h.By, f.settingsOf(h.Partitions), workload.Never)
}

// limited names the setting that had put a limit on a stream at a time, unless an operator may have changed that.
func (f *facts) limited(c blocker.Cause, limit string, set *models.Resolved, at sim.Time) blocker.Cause {
	named := f.Rules.Limited(c, limit, set)
	if named != c && f.reconfigured(at) {
		named.Setting, named.Value = "", ""
	}
	return named
}

// settingsOf returns the settings of the stream with the first of some partitions, or else those of the system.
func (f *facts) settingsOf(partitions []string) *models.Resolved {
	has := func(stream int) bool {
		return len(partitions) > 0 && slices.Contains(f.History.Streams[stream].Partitions, partitions[0])
	}
	for _, c := range f.History.Consumers {
		if has(c.Stream) {
			return cmp.Or(f.ClientSettings[c.Name], f.Settings)
		}
	}
	for _, p := range f.History.Producers {
		if has(p.Stream) {
			return cmp.Or(f.ClientSettings[p.Name], f.Settings)
		}
	}
	return f.Settings
}

// inPlaceOfLine gives a cause that says more exactly what the line says the line's kind, setting and quirk.
func (q *inquiry) inPlaceOfLine(c blocker.Cause) blocker.Cause {
	if c.Found() && q.line.Found() {
		c.Kind, c.Setting, c.Value, c.Quirk = q.line.Kind, q.line.Setting, q.line.Value, q.line.Quirk
	}
	return c
}
