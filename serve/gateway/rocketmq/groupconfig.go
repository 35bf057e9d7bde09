package rocketmq

import (
	"encoding/json"
	"fmt"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// groupConfig is SubscriptionGroupConfig. The gateway keeps it for a broker group, so no fault loses it. The fields
// from Orderly on matter only to the gRPC proxy, and are stored as the broker stores them.
type groupConfig struct {
	Name        string `json:"groupName"`
	Consume     bool   `json:"consumeEnable"`
	FromMin     bool   `json:"consumeFromMinEnable"`
	Broadcast   bool   `json:"consumeBroadcastEnable"`
	RetryMax    int32  `json:"retryMaxTimes"`
	RetryQueues int32  `json:"retryQueueNums"`
	Broker      int64  `json:"brokerId"`
	WhenSlow    int64  `json:"whichBrokerWhenConsumeSlowly"`
	Notify      bool   `json:"notifyConsumerIdsChangedEnable"`

	Orderly     bool            `json:"consumeMessageOrderly"`
	Timeout     int32           `json:"consumeTimeoutMinute"`
	RetryPolicy json.RawMessage `json:"groupRetryPolicy,omitempty"`
}

func defaultGroup(name string) *groupConfig {
	return &groupConfig{Name: name, Consume: true, FromMin: true, Broadcast: true, RetryMax: 16, RetryQueues: 1, WhenSlow: 1,
		Notify: true, Timeout: 15}
}

// findGroup returns the configuration of a group, which it creates if the broker may. It returns nil if there is none
// (SubscriptionGroupManager.findSubscriptionGroupConfig).
func (k *call) findGroup(name string) *groupConfig {
	configs := k.g.group(name).configs
	switch {
	case configs[k.c.brokers] != nil:
	case k.g.five && !k.g.opt.Legacy && !validName(name, 255):
	case k.g.switches[k.c.Door][autoCreateSubscriptionGroup] || name == "TOOLS_CONSUMER":
		configs[k.c.brokers] = defaultGroup(name)
	default:
		k.g.Logf("the consumer group %s does not exist, and autoCreateSubscriptionGroup is false", name)
	}
	return configs[k.c.brokers]
}

// requireGroup is findGroup that refuses the request if there is no such group.
func (k *call) requireGroup(name string) *groupConfig {
	config := k.findGroup(name)
	if config == nil {
		k.refuse(wire.SubscriptionGroupNotExist, "subscription group ["+name+"] does not exist")
	}
	return config
}

// mayConsume is requireGroup for a group that has to be enabled.
func (k *call) mayConsume(name string) *groupConfig {
	config := k.requireGroup(name)
	if config != nil && !config.Consume {
		k.refuse(wire.NoPermission, "subscription group no permission, "+name)
		return nil
	}
	return config
}

// updateGroup is mqadmin updateSubGroup.
func (k *call) updateGroup() {
	x := defaultGroup("")
	switch {
	case !k.readBody(x):
	case x.RetryQueues != 1:
		k.unsupported(fmt.Sprintf("retryQueueNums=%d", x.RetryQueues))
	case x.Broker != 0 || x.WhenSlow != 1:
		k.unsupported(fmt.Sprintf("brokerId=%d, whichBrokerWhenConsumeSlowly=%d", x.Broker, x.WhenSlow))
	default:
		k.c.look(func() {
			k.g.group(x.Name).configs[k.c.brokers] = x
			k.show(&command{})
		})
	}
}

// deleteGroup is mqadmin deleteSubGroup.
func (k *call) deleteGroup() {
	m := &wire.DeleteGroupRequest{Group: k.q.text("groupName"), CleanOffset: k.q.on("cleanOffset") || k.q.on("removeOffset")} // 4.9's name
	k.c.ask(m, func(r wire.Response) {
		delete(k.g.group(m.Group).configs, k.c.brokers)
		if m.CleanOffset {
			k.g.account.rewind(func(at place) bool { return at.group == m.Group && at.broker == k.c.brokers })
		}
		k.pass(r)
	})
}

func (k *call) showGroup() {
	if config := k.requireGroup(k.q.text("group")); config != nil {
		k.c.look(func() { k.show(&command{body: encodeJSON(config)}) })
	}
}

func (k *call) allGroups() {
	k.c.ask(&wire.AllGroupsRequest{}, func(m wire.Response) {
		table := map[string]*groupConfig{}
		for name, x := range k.g.groups { //mqsim:unordered encoded in order
			if config := x.configs[k.c.brokers]; config != nil {
				table[name] = config
			}
		}
		version := dataVersion(m.(*wire.AllGroupsResponse).Version)
		k.show(&command{body: encodeJSON(map[string]any{"dataVersion": version, "subscriptionGroupTable": table})})
	})
}

func dataVersion(v wire.DataVersion) map[string]int64 {
	return map[string]int64{"counter": v.Counter, "stateVersion": v.State, "timestamp": v.Timestamp}
}
