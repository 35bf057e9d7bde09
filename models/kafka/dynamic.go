package kafka

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// override is a change that was accepted; it counts for what the cluster promises from then on.
type override struct {
	topic    string // "" = brokers
	settings models.Settings
	back     bool // to the defaults
}

// setConfig is kafka-configs --alter: of the topic that name: says, of the brokers that the selector says,
// else of all brokers.
func (c *Cluster) setConfig(op *models.Operation, done func(models.OpAnswer)) {
	if !c.operator.svc.Running() || c.operator.proc == nil {
		done(models.Refused(sim.Rewordf("the operator's admin client does not run", "the operator's admin client is not running")))
		return
	}
	var names []string
	var settings []wire.Setting
	o := override{topic: op.Args["name"], settings: op.Settings("definition.")}
	for _, e := range o.settings {
		n := e.Name
		if kafka, here := profile.Dynamic(n); o.topic == "" && !here {
			why := sim.Rewordf("a running broker of kafka cannot change %s (DynamicBrokerConfig)", "Kafka cannot change %s on a running broker (DynamicBrokerConfig)", n)
			if kafka {
				why = sim.Rewordf("a broker of kafka changes %s while it runs, but one of mqsim reads it only when it starts", "Kafka can change %s on a running broker, but mqsim reads it only at startup", n)
			}
			done(models.Refused(sim.Rewordf("%s; restart hosts with settings: instead", "%s; use a `restart` operation with `settings:` instead", why)))
			return
		}
		names = append(names, n)
		settings = append(settings, wire.Setting{Name: n, Value: e.Value})
	}
	if o.topic == "" && !c.cfg.Set.AtLeast("1.1") {
		done(models.Refused(sim.Rewordf("settings of running brokers cannot change before kafka 1.1 (KIP-226)", "dynamic broker configuration requires Kafka 1.1 or later (KIP-226)")))
		return
	}
	var ids []int32
	if o.topic == "" {
		for i, s := range c.brokers {
			if slices.Contains(op.Hosts, s.host) {
				ids = append(ids, int32(i+1))
			}
		}
	}
	if len(ids) == 0 || len(ids) == len(c.brokers) {
		ids = []int32{-1}
	}
	left, failed := len(ids), error(nil)
	for _, id := range ids {
		c.operator.admin.AlterConfigs(o.topic, id, settings, func(err error) {
			if err != nil {
				failed = err
			}
			if left--; left > 0 {
				return
			}
			if failed != nil {
				done(models.Refused(sim.ErrorDetail(failed)))
				return
			}
			c.overrides = append(c.overrides, o)
			done(models.Succeeded(sim.Rewordf("%s changed", "changed %s", strings.Join(names, ", "))))
		})
	}
}

// topicWith is what topics are configured with on a host once settings were changed.
func (c *Cluster) topicWith(r *models.Resolved) func(string, []wire.Setting, []wire.Setting) replica.TopicConfig {
	entries := func(list []wire.Setting) (out models.Settings) {
		for _, s := range list {
			out = append(out, models.Entry{Name: s.Name, Value: s.Value})
		}
		return out
	}
	return func(topic string, broker, own []wire.Setting) replica.TopicConfig {
		base := r.With(models.Broker, entries(broker))
		for i := range c.cfg.Streams {
			if c.cfg.Streams[i].Name == topic {
				return c.topicConfig(base.ForStream(&c.cfg.Streams[i]).With(models.Topic, entries(own)))
			}
		}
		return c.topicsOn(base)(topic)
	}
}

// changed is a stream's settings with what was changed since the start.
func (c *Cluster) changed(r *models.Resolved, topic string) *models.Resolved {
	for _, o := range c.overrides {
		switch o.topic {
		case "":
			r = r.With(models.Broker, o.settings)
		case topic:
			r = r.With(models.Topic, o.settings)
		}
	}
	return r
}
