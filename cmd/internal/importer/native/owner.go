package native

import (
	"path"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var clientFile = lazyregexp.New(`^(producer|consumer)\.properties$`)

// OwnerOf is the product, and the part of it, that knows most of the settings; "" if none knows one.
func OwnerOf(list source.Items) (model string, section models.Section) {
	if RoleOf(list) == "zookeeper" {
		return "kafka", models.Broker
	}
	if RoleOf(list) == "namesrv" {
		return "rocketmq", models.Broker
	}
	forClients := len(list) > 0 && clientFile.MatchString(path.Base(list[0].At.File))
	client := (list.Has("bootstrap.servers") || list.Has("security.protocol") || forClients) && !list.Has("process.roles") && !list.Has("log.dirs")
	most := 0
	for _, c := range []struct {
		model   string
		section models.Section
	}{{"kafka", models.Broker}, {"rocketmq", models.Broker}, {"rabbitmq", models.Broker}, {"kafka", models.ProducerSection}, {"kafka", models.ConsumerSection}} {
		if client != (c.section != models.Broker) {
			continue
		}
		known := 0
		for _, it := range list {
			if c.model == "rocketmq" && strings.ContainsAny(it.Name, "._") { // its names are one word: authorizationEnabled
				continue
			}
			if product.Tables()[c.model].Knows(c.section, it.Name) {
				known++
			}
		}
		if c.section == models.ConsumerSection && list.Has("group.id") {
			known++
		}
		if known > most && 4*known >= len(list) { // any text has a word or two
			most, model, section = known, c.model, c.section
		}
	}
	return model, section
}

// OwnerByName returns the product that the name of a file suggests, or "".
func OwnerByName(name string) string {
	switch {
	case strings.Contains(name, "rabbitmq"):
		return "rabbitmq"
	case strings.Contains(name, "kafka"), strings.HasPrefix(name, "server."):
		return "kafka"
	case strings.Contains(name, "rocketmq"), strings.HasPrefix(name, "broker"):
		return "rocketmq"
	}
	return ""
}

// OtherProgram names the program whose properties these are, if it is none that is simulated.
func OtherProgram(list source.Items) string {
	switch {
	case list.Has("key.converter") || list.Has("offset.storage.topic") || list.Has("connector.class"):
		return "Kafka Connect"
	case list.Has("kafkastore.bootstrap.servers"):
		return "Schema Registry"
	}
	for _, it := range list {
		if strings.HasPrefix(it.Name, "log4j.") || strings.HasPrefix(it.Name, "appender.") {
			return "Log4j"
		}
	}
	return ""
}

var nameServerFile = lazyregexp.New(`(?i)name[_-]?s(rv|erver)`)

// RoleOf finds ZooKeeper's and the name server's own files among those of brokers.
func RoleOf(list source.Items) string {
	switch {
	case list.Has("clientPort") || list.Has("dataDir") || list.Has("tickTime"):
		return "zookeeper"
	case list.Has("brokerName") || list.Has("brokerRole") || list.Has("brokerClusterName"):
		return "broker"
	case list.Has("enableControllerInNamesrv") || list.Has("supportActingMaster") || list.Has("kvConfigPath") || list.Get("listenPort") == "9876",
		len(list) > 0 && nameServerFile.MatchString(path.Base(list[0].At.File)):
		return "namesrv"
	case list.Has("controllerDLegerPeers") || list.Has("controllerDLegerSelfId"):
		return "controller"
	}
	return "broker"
}
