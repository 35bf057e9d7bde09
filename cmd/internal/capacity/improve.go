package capacity

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/sim"
)

const (
	// gain is the multiple of the capacity that a change must sustain to be named.
	gain = 1.25
	// boost is the factor by which a change improves a number.
	boost = 4
	// largeBatch is a batch.size with which Kafka's producers can fill a link.
	largeBatch = 262144
	// fewClients is the most clients for which the capacity with crowd times as many is measured.
	fewClients, crowd = 16, 8
)

// replicationSettings bound what a follower copies in one round, by model.
var replicationSettings = map[string]string{"kafka": "num.replica.fetchers", "rocketmq": "haTransferBatchSize"}

// change is a variant of a cluster that may sustain more.
type change struct {
	text    i18n.Text
	cluster *cluster // nil if the scenario does not admit the change
}

// and returns the change with a further setting.
func (c change) and(path, value string) change {
	if c.cluster == nil {
		return c
	}
	more := c.cluster.withSetting(path, value)
	more.text = i18n.Join([]i18n.Text{c.text, more.text}, " + ")
	return more
}

// improvements runs the changes that may lift the limit of a closed search, and describes those that do. It tries none
// if the hardware of a server is the limit: --target sizes that.
func (s *search) improvements(ctx context.Context, limit *result.Resource) (helps []i18n.Text, err error) {
	if s.best == nil || (limit != nil && !limit.Client && limit.Kind != result.Thread) {
		return nil, nil
	}
	if limit == nil || limit.Client {
		if helps, err = s.moreClients(ctx); err != nil {
			return nil, err
		}
	}
	for _, c := range s.changes(limit) {
		if c.cluster == nil {
			continue
		}
		changed := &search{cluster: c.cluster, failure: noFailure}
		if err := admissible(changed.try(ctx, round(gain*s.rate()))); err != nil {
			return nil, err
		}
		if changed.best != nil {
			helps = append(helps, i18n.Textf("With %s, it sustains at least %s messages/s.", c.text, figure(changed.rate())))
		}
	}
	return helps, nil
}

// admissible drops the error of a variant that does not start.
func admissible(err error) error {
	if _, invalid := errors.AsType[*runner.InputError](err); invalid {
		return nil
	}
	return err
}

// changes returns what may lift a limit. Where nothing is saturated, limit is nil.
func (s *search) changes(limit *result.Resource) (all []change) {
	if (limit == nil || limit.Client) && s.load.Producers+s.load.Consumers > fewClients {
		all = append(all, change{i18n.Textf("%d times the clients", 2), s.withClients(2)})
	}
	if limit == nil || !limit.Client {
		all = append(all, change{i18n.Textf("%d times the partitions or queues", boost), s.withStreams(func(s *models.Stream) { s.Partitions *= boost })})
	}
	if limit != nil && limit.Setting != "" {
		all = append(all, s.withSetting("broker."+limit.Setting, fmt.Sprint(boost*limit.Threads)))
	}
	if limit != nil {
		return all
	}
	if name, ok := replicationSettings[s.sys.Model]; ok {
		replication := s.withSetting("broker."+name, fmt.Sprint(boost*s.sys.Set.Int(models.Broker, name)))
		all = append(all, replication)
		if s.sys.Model == "kafka" && s.sys.Set.Int(models.ProducerSection, "batch.size") < largeBatch {
			all = append(all, replication.and("producer.batch.size", fmt.Sprint(largeBatch)).and("producer.linger.ms", "20"))
		}
	}
	if slices.ContainsFunc(s.best.Resources, func(r result.Resource) bool { return r.Kind == result.Disk && r.Utilization >= result.Int(50) }) {
		all = append(all, s.withSetting("disk.fsync", fmt.Sprintf("%dus", s.sc.HardwareOf(s.sys).Fsync/boost/sim.Microsecond)))
	}
	if slices.ContainsFunc(s.sys.ZoneLinks, func(l sim.ZoneLink) bool { return l.Bandwidth > 0 }) {
		all = append(all, change{i18n.Textf("%d times the bandwidth between the zones", boost), s.withWiderZoneLinks()})
	}
	return all
}

// moreClients measures the capacity with many clients in the place of a few.
func (s *search) moreClients(ctx context.Context) ([]i18n.Text, error) {
	if s.load.Producers+s.load.Consumers > fewClients {
		return nil, nil
	}
	servers := slices.DeleteFunc(slices.Clone(s.best.Resources), func(r result.Resource) bool { return r.Client })
	crowded := &search{cluster: s.withClients(crowd), failure: noFailure}
	err := admissible(crowded.find(ctx, s.rate()*min(crowd, aim/fullest(servers, result.NetworkIn, result.NetworkOut, result.Disk, result.CPU)), highestRate))
	if err != nil || !crowded.closed() || crowded.rate() < worthwhile*s.rate() {
		return nil, err
	}
	return []i18n.Text{
		i18n.Textf("With %d times the clients, it sustains %s messages/s (%s).", crowd, figure(crowded.rate()), crowded.state().limitLabel()),
	}, nil
}

// withSetting changes a key of the system as --set does.
func (c *cluster) withSetting(path, value string) change {
	out, sc := change{text: i18n.Raw(path + "=" + value)}, *c.sc
	if sc.Set("systems."+c.sys.Name+"."+path, value) == nil {
		out.cluster = c.of(&sc, sc.System(c.sys.Name))
	}
	return out
}

func (c cluster) withStreams(edit func(*models.Stream)) *cluster {
	sys := *c.sys
	sys.Streams = slices.Clone(sys.Streams)
	for i := range sys.Streams {
		edit(&sys.Streams[i])
	}
	c.sys = &sys
	return &c
}

func (c *cluster) withClients(factor int) *cluster {
	return c.withStreams(func(s *models.Stream) {
		s.Producers, s.Consumers = slices.Clone(s.Producers), slices.Clone(s.Consumers)
		for k := range s.Producers {
			s.Producers[k].Count *= factor
		}
		for k := range s.Consumers {
			s.Consumers[k].Count *= factor
		}
	})
}

func (c cluster) withWiderZoneLinks() *cluster {
	sys, entry := *c.sys, *c.sys.System
	entry.ZoneLinks = slices.Clone(entry.ZoneLinks)
	for i := range entry.ZoneLinks {
		entry.ZoneLinks[i].Bandwidth *= boost
	}
	sys.System, c.sys = &entry, &sys
	return &c
}
