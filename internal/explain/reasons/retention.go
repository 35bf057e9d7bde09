package reasons

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/workload"
)

// brokerRetention are the settings that apply to a topic without retention.ms, in order of precedence.
var brokerRetention = []string{"log.retention.ms", "log.retention.minutes", "log.retention.hours"}

// byRetention adds to a loss by Kafka's retention the limits in force, and the share of auto.offset.reset=latest.
func (s *Sampler) byRetention(h *result.Harm, r *result.Result, b blocker.Blocker) blocker.Blocker {
	set := s.topicSettings(h.Partitions)
	if h.Cause != "retention" && !strings.HasPrefix(h.By, "retention.") || set.Table().Find(models.Topic, "retention.ms") == nil {
		return b
	}
	var names, limits []string
	if !s.reconfigured(workload.Never) {
		names = []string{"retention.bytes", "retention.ms"}
	}
	for _, name := range names {
		const day = 24 * 3600 * 1000 // an age limit that long has played no part beside a size limit, unless a clock is wrong
		if n := set.Int(models.Topic, name); n >= 0 && (len(limits) == 0 || n < day || !strings.HasPrefix(h.By, "retention.")) {
			section := models.Topic
			if i := slices.IndexFunc(brokerRetention, func(own string) bool { return set.IsSet(models.Broker, own) }); i >= 0 &&
				name == "retention.ms" && !set.IsSet(section, name) {
				section, name = models.Broker, brokerRetention[i]
			}
			b, limits = b.Set(set, section, name), append(limits, name+"="+set.Str(section, name))
		}
	}
	if b.Found() && len(limits) > 0 {
		b.Text = i18n.Textf("%s (%s)", b.Text, i18n.Names(limits))
	}
	skipped, most := map[string]int64{}, int64(0) // by group
	reached := map[[2]string]int64{}              // by group and partition; a reset that is not committed is repeated
	for _, e := range s.World.Trace.Notices {
		at := e.At - s.Origin
		if e.Kind == "offset-reset" && e.Text == "latest" && len(e.About) > 2 && slices.Contains(h.Partitions, e.Part) &&
			at > timeOf(h.First) {
			if n, err := strconv.ParseInt(e.About[2], 10, 64); err == nil {
				k := [2]string{e.About[0], e.Part}
				to, _ := strconv.ParseInt(e.About[1], 10, 64)
				skipped[e.About[0]] += max(0, min(n, to-reached[k]))
				reached[k] = to
				most = max(most, skipped[e.About[0]])
			}
		}
	}
	toldApart := func(o result.Harm) bool { return o.Kind == result.HarmSkipped && o.By == "auto.offset.reset=latest" }
	if most == 0 || h.Kind != result.HarmLost || slices.ContainsFunc(r.Harms, toldApart) {
		return b
	}
	return b.Within("%s. Up to %s of the messages were still in the log when a consumer whose position had been deleted jumped over them (auto.offset.reset=latest)",
		i18n.Number(min(most, h.Count)))
}

// topicSettings returns the settings of the topic with the first of some partitions, or else those of the system.
func (s *Sampler) topicSettings(partitions []string) *models.Resolved {
	for i, p := range s.h.Producers {
		set := s.Driver.ProducerState(i).Set
		if set != nil && len(partitions) > 0 && slices.Contains(s.h.Streams[p.Stream].Partitions, partitions[0]) {
			return set
		}
	}
	return s.Settings
}
