package reasons

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// withRestarts says why a wait took longer than its limit allows, or ended before it.
func (s *Sampler) withRestarts(in *result.Incident, spans []span) []span {
	sampled := slices.Clone(spans)
	for i, x := range sampled {
		wait := slices.DeleteFunc(slices.Clone(sampled), func(o span) bool { return x.Kind != blocker.DeadMember || o.Blocker != x.Blocker })
		var waited sim.Time
		for _, o := range wait {
			waited += o.length()
		}
		if timeout := s.timerOf(x.Blocker); timeout > 0 && waited > timeout && s.coordinatorMoves(in, wait[0].from+sim.Second, wait[len(wait)-1].to) {
			spans[i].Blocker = x.Within("%s; the timeout starts over with each new group coordinator")
		}
		if x.Kind == blocker.DeadMember && x.Setting == "" && x.length() > 2*sim.Second && timeOf(in.To)-x.to < sim.Second &&
			s.deaths(x.Host, x.to-sim.Second, x.to+Interval) > 0 {
			spans[i].Blocker = x.Within("%s; here the wait ends early, because that process ends")
		}
		if x.Kind == blocker.DeadMember && slices.ContainsFunc(s.World.Trace.Notices, func(e sim.DomainEvent) bool {
			return e.Kind == "consumer-timeout" && e.About[0] == x.Host && e.At-s.Origin > x.to-3*sim.Second && e.At-s.Origin < x.to+sim.Second
		}) {
			spans[i].Blocker = withoutSetting(x.Within("%s, but the consumer timeout closes its channel first"))
		}
	}
	return s.withRestartedRetries(in, spans)
}

// withRestartedRetries adds to the retries of a poison message that there were more of them than its limit allows.
func (s *Sampler) withRestartedRetries(in *result.Incident, spans []span) []span {
	attempts, most := map[sim.MsgID]int{}, 0
	for i, x := range spans {
		limit, err := strconv.Atoi(x.Value)
		if in.Kind != result.Down || x.Kind != blocker.Redelivery || x.Selective || err != nil || limit < 0 ||
			!strings.HasSuffix(x.Setting, "max.retries") && !strings.HasSuffix(x.Setting, "maxReconsumeTimes") {
			continue
		}
		if len(attempts) == 0 {
			for _, d := range s.h.Failures {
				if d.At >= timeOf(in.From)-sim.Second && d.At <= timeOf(in.To) && s.h.Groups[s.h.Consumers[d.Consumer].Group].Name == in.Subscriber &&
					slices.Contains(in.Partitions, s.partitionName(d.Part)) {
					attempts[d.ID]++
					most = max(most, attempts[d.ID])
				}
			}
		}
		switch {
		case most <= limit+1:
		case strings.HasSuffix(x.Setting, "maxReconsumeTimes") && !s.happens(timeOf(in.From), timeOf(in.To), func(e *sim.DomainEvent) bool { return e.Kind == "queues-assigned" }):
			spans[i].Blocker = x.Within("%s; after the last retry it goes on for as long as the broker does not accept the write to the dead-letter queue, so there are %s attempts in all", i18n.Number(most))
		default:
			spans[i].Blocker = x.Within("%s; the count of retries starts over when the partition is assigned again, so there are %s attempts in all", i18n.Number(most))
		}
	}
	return spans
}

// coordinatorMoves reports whether the Kafka group of an incident gets another coordinator within a period.
func (s *Sampler) coordinatorMoves(in *result.Incident, from, to sim.Time) bool {
	c, ok := s.Cluster.(models.Coordinated)
	return ok && s.happens(from, to, func(e *sim.DomainEvent) bool {
		return e.Kind == "leader-elected" && e.Part == c.OffsetsOf(in.Subscriber)
	})
}
