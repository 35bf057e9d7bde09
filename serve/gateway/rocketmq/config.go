package rocketmq

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// Broker settings that only external clients can notice, so that the gateway applies them.
const (
	enablePropertyFilter        = "enablePropertyFilter"
	autoCreateSubscriptionGroup = "autoCreateSubscriptionGroup"
)

// Switches are the settings that the gateway applies itself, by their path below the system. Each is true or false.
var Switches = []string{"broker." + enablePropertyFilter, "broker." + autoCreateSubscriptionGroup}

func newSwitches(settings map[string]string) map[string]bool {
	return map[string]bool{
		enablePropertyFilter:        settings["broker."+enablePropertyFilter] == "true",
		autoCreateSubscriptionGroup: settings["broker."+autoCreateSubscriptionGroup] != "false",
	}
}

// brokerConfig is mqadmin getBrokerConfig. It lists the settings that mqsim has.
func (k *call) brokerConfig() {
	k.broker(func(b *broker.Broker) {
		at := k.g.Address(k.c.Door)
		table := map[string]string{}
		k.g.c.Settings(k.c.host).Visit(func(s *models.Setting, text string, _ bool) {
			if s.Section == models.Broker {
				table[s.Name] = text
			}
		})
		for name, on := range k.g.switches[k.c.Door] { //mqsim:unordered into another map
			table[name] = strconv.FormatBool(on)
		}
		maps.Copy(table, map[string]string{"brokerClusterName": clusterName, "brokerName": k.g.brokerName(k.c.brokers),
			"brokerId": strconv.FormatInt(b.Config().ID, 10), "brokerRole": b.Config().Role.String(),
			"brokerIP1": at.Host, "listenPort": strconv.Itoa(int(at.Port))})
		k.showProperties(table)
	})
}

// nameServerConfig is mqadmin getNamesrvConfig.
func (k *call) nameServerConfig() {
	k.c.look(func() {
		k.showProperties(map[string]string{"listenPort": strconv.Itoa(int(k.g.Address(k.c.Door).Port)), "orderMessageEnable": "false"})
	})
}

func (k *call) showProperties(table map[string]string) {
	r := &command{}
	for _, name := range slices.Sorted(maps.Keys(table)) {
		r.body = fmt.Appendf(r.body, "%s=%s\n", name, table[name])
	}
	k.show(r)
}

// updateBrokerConfig is the mqadmin command of that name. Unlike the real broker, it refuses a setting that would have
// no effect.
func (k *call) updateBrokerConfig() {
	var settings models.Settings
	switches := maps.Clone(k.g.switches[k.c.Door])
	for line := range strings.Lines(string(k.q.body)) {
		name, value, _ := strings.Cut(line, "=")
		name, value = strings.TrimSpace(name), strings.TrimSpace(value)
		if _, own := switches[name]; own {
			switches[name] = strings.EqualFold(value, "true")
		} else if name != "" && name[0] != '#' {
			settings = append(settings, models.Entry{Name: name, Value: value})
		}
	}
	k.c.look(func() {
		if len(settings) > 0 {
			if problem := k.g.c.Reconfigure(k.c.host, settings); problem != "" {
				k.g.Logf("a change of the configuration of %s was refused: %s", k.c.host.Name, problem)
				k.show(&command{code: int(wire.SystemError), remark: "mqsim: " + problem})
				return
			}
		}
		k.g.switches[k.c.Door] = switches
		k.show(&command{})
	})
}

// namespace is a part of a name server's key-value table. mqadmin stores the queues of order topics there, which
// routes contain only with orderMessageEnable.
type namespace struct {
	door int
	name string
}

// withKV calls do with the request's namespace once the name server responds.
func (k *call) withKV(do func(table map[string]string, key string) *command) {
	k.c.look(func() {
		at := namespace{k.c.Door, k.q.text("namespace")}
		if k.g.kv[at] == nil {
			k.g.kv[at] = map[string]string{}
		}
		r := do(k.g.kv[at], k.q.text("key"))
		if r == nil {
			r = &command{code: int(wire.QueryNotFound), remark: "No config item, Namespace: " + at.name}
		}
		k.tell(r)
	})
}

func (k *call) putKV() {
	k.withKV(func(table map[string]string, key string) *command {
		table[key] = k.q.text("value")
		return &command{}
	})
}

func (k *call) deleteKV() {
	k.withKV(func(table map[string]string, key string) *command {
		delete(table, key)
		return &command{}
	})
}

func (k *call) getKV() {
	k.withKV(func(table map[string]string, key string) *command {
		if value, ok := table[key]; ok {
			return &command{fields: []field{{"value", value}}}
		}
		return nil
	})
}

func (k *call) listKV() {
	k.withKV(func(table map[string]string, _ string) *command {
		if len(table) == 0 {
			return nil
		}
		return &command{body: encodeJSON(map[string]any{"table": table})}
	})
}
