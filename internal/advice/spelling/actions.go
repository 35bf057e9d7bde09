package spelling

import (
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// actions word the changes that are no setting of a real broker or client, but code of the application or a migration.
var actions = map[string]i18n.Msg{
	"ack=after":                      "acknowledging each message only after processing it",
	"blocking=false":                 "processing messages on another thread than the connection's",
	"confirms=true":                  "using publisher confirms",
	"declare=reconnect":              "declaring the queue again after each reconnection",
	"group.instance.id=member":       "a unique group.instance.id for each consumer",
	"interrupt_blocked_publish=true": "closing the connection when a publish blocks",
	"mode=acting-master":             "acting masters (enableSlaveActingMaster=true, and supportActingMaster=true on the NameServers)",
	"mode=controller":                "controller mode (enableControllerMode=true)",
	"mode=dledger":                   "DLedger mode (enableDLegerCommitLog=true)",
	"requireSendOK=true":             "counting only SEND_OK as success",
	"send=async":                     "sending asynchronously",
	"send=sync":                      "sending synchronously",
	"stay=false":                     "letting clients reconnect to any node",
}

// Action says in words what a change does if no real setting has its name. It returns the zero Text for a setting.
func (c Change) Action() i18n.Text {
	n, _ := strconv.Atoi(c.Value)
	if action, ok := actions[c.Name+"="+c.Value]; ok {
		return action.Text()
	}
	switch c.Name {
	case "error.handler.max.retries":
		return i18n.Textf("at most %d retries in the consumers' error handler", n)
	case "version":
		return i18n.Textf("an upgrade to %s", c.Value)
	case "zones":
		return i18n.T("a third zone")
	case "brokers":
		return i18n.Pluralf(n, "%d broker", "%d brokers", n)
	case "controllers":
		return i18n.Pluralf(n, "%d controller", "%d controllers", n)
	case "zookeepers":
		return i18n.Pluralf(n, "%d ZooKeeper server", "%d ZooKeeper servers", n)
	case "nameservers":
		return i18n.Pluralf(n, "%d NameServer", "%d NameServers", n)
	case "brokerGroups":
		return i18n.Pluralf(n, "%d broker group", "%d broker groups", n)
	case "slaves":
		return i18n.Pluralf(n, "%d slave per master", "%d slaves per master", n)
	case "nodes":
		return i18n.Pluralf(n, "%d node", "%d nodes", n)
	}
	if c.Section == models.Topic && c.Name == "replication.factor" { // an argument of the tools, not a setting of a topic
		return i18n.Textf("replication factor %d", n)
	}
	if c.Section == models.Topology {
		return i18n.Raw(c.Name + "=" + c.Value)
	}
	return i18n.Text{}
}
