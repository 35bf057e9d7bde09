package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
)

// topicsDiffer says that the master counts a consumer of another topic as a member of the group. consumers are the
// members that subscribe to the queue's topic.
func (p *pull) topicsDiffer(consumers []blocker.Client) blocker.Cause {
	foreign := func(member string) bool {
		return !slices.ContainsFunc(consumers, func(cl blocker.Client) bool { return cl.Host.Name == member })
	}
	if p.leader == nil || !slices.ContainsFunc(p.leader.program().GroupClients(p.group), foreign) {
		return blocker.Cause{}
	}
	var topics []string
	for i := range p.cfg.Streams {
		if s := &p.cfg.Streams[i]; slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return g.Group == p.group }) {
			topics = append(topics, s.Name)
		}
	}
	if len(topics) < 2 {
		return blocker.Cause{}
	}
	return ruleTopicsDiffer.At(nil, p.group, i18n.Names(topics))
}
