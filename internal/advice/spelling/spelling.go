// Package spelling words a change of a scenario as an operator makes it on a real cluster: under the name that the broker
// or its client knows, and in the place where that is set. A key that only mqsim has becomes an action.
package spelling

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Change is one entry of a mitigation, such as topic.min.insync.replicas=2.
type Change struct {
	Section     models.Section
	Name, Value string
}

// Parse reads a change as --set takes it after the name of a system. A key without a section is one of the topology.
func Parse(set string) Change {
	path, value, _ := strings.Cut(set, "=")
	word, name, _ := strings.Cut(path, ".")
	if section, ok := models.SectionNamed(word); ok && name != "" {
		return Change{section, name, value}
	}
	return Change{models.Topology, path, value}
}

// places say where the settings of each section are set.
var places = map[models.Section]i18n.Msg{
	models.Broker:          "%s on the brokers",
	models.Topic:           "%s on the topics",
	models.Queue:           "%s when queues are declared",
	models.Policy:          "%s in the queues' policy",
	models.ProducerSection: "%s in the producers",
	models.ConsumerSection: "%s in the consumers",
}

// ownPlaces has the settings of the section broker that only some servers read.
var ownPlaces = map[string]i18n.Msg{
	"broker.session.timeout.ms":             onControllers, // ControllerServer.scala
	"controller.quorum.election.timeout.ms": onControllers,
	"controller.quorum.fetch.timeout.ms":    onControllers,
	"enableElectUncleanMaster":              onControllers,       // ControllerConfig.java
	"brokerRole":                            "%s on the masters", // slaves keep SLAVE
}

const onControllers i18n.Msg = "%s on the controllers"

// Place returns the format that says where a setting is set.
func (c Change) Place() i18n.Msg { return cmp.Or(ownPlaces[c.Name], places[c.Section]) }

// Describe words the changes of a mitigation for a version of a broker. Settings with the same place share it.
func Describe(version string, changes []Change) i18n.Text {
	var parts, pending []i18n.Text
	for i := 0; i < len(changes); i++ {
		c, next := changes[i], Change{}
		if i+1 < len(changes) {
			next = changes[i+1]
		}
		if action := c.Action(); !action.IsZero() {
			parts = append(parts, action)
			continue
		}
		pending = append(pending, i18n.Raw(c.Assignment(version)))
		place := c.Place()
		switch {
		case c.Section == models.ProducerSection && next == Change{models.ConsumerSection, c.Name, c.Value}:
			place = "%s in the clients"
			i++
		case next.Place() == place && next.Name != "" && next.Action().IsZero():
			continue
		}
		parts = append(parts, i18n.Textf(place, i18n.Join(pending, " + ")))
		pending = nil
	}
	return i18n.Join(slices.Compact(parts), " + ")
}

// properties are RocketMQ's settings that only a system property of the JVM sets (RebalanceLockManager.java, ProcessQueue.java,
// RebalanceService.java).
var properties = map[Change]string{
	{Section: models.Broker, Name: "rebalanceLockMaxLiveTime"}:          "rocketmq.broker.rebalance.lockMaxLiveTime",
	{Section: models.ConsumerSection, Name: "rebalanceLockMaxLiveTime"}: "rocketmq.client.rebalance.lockMaxLiveTime",
	{Section: models.ConsumerSection, Name: "rebalanceLockInterval"}:    "rocketmq.client.rebalance.lockInterval",
	{Section: models.ConsumerSection, Name: "rebalanceWaitInterval"}:    "rocketmq.client.rebalance.waitInterval",
	{Section: models.ConsumerSection, Name: "rebalanceMinInterval"}:     "rocketmq.client.rebalance.minInterval",
}

// Assignment returns the real name and value of a setting. That of a system property begins with -D.
func (c Change) Assignment(version string) string {
	name, value := c.Name, c.Value
	switch property := properties[Change{Section: c.Section, Name: name}]; {
	case property != "":
		name = "-D" + property
	case strings.HasPrefix(name, "diskSpace") && models.CompareVersions(version, "5.0") < 0: // a fraction, in DefaultMessageStore.java
		percent, _ := strconv.ParseFloat(value, 64)
		name, value = "-Drocketmq.broker."+name, strconv.FormatFloat(percent/100, 'f', -1, 64)
	case name == "disk_free_limit": // rabbit.schema
		name += ".absolute"
	case name == "vm_memory_high_watermark":
		name += ".relative"
	case value == "cooperative-sticky": // only librdkafka knows the short name
		value = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
	}
	return name + "=" + value
}
