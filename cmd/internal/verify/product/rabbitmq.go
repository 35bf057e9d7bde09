package product

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
	"github.com/mqsim/mqsim/sim"
)

var rabbitProduct = Product{
	Model:      rabbitmq.Model{},
	Modes:      map[string][]string{"3.13": {""}, "4.2": {""}},
	Operations: []string{"set-policy", "clear-policy", "sync-queue", "declare-queue", "delete-queue"},
	Selectors:  []string{"leader", "home", "follower", "mirror"},
	passed: models.Names{
		models.Topology: "nodes",
		models.Broker: `net_ticktime cluster_partition_handling* heartbeat consumer_timeout mirroring_sync_* cluster_keepalive_interval
			mnesia_table_loading_* max_message_size queue_index_embed_msgs_below vm_memory_high_watermark queue_master_locator
			queue_leader_locator classic_queue.default_version tcp_listen_options.* vhost_restart_strategy`,
		models.Queue: `durable x-queue-* x-max-length* x-overflow x-message-ttl x-delivery-limit x-expires x-single-active-consumer
			x-max-priority x-quorum-initial-group-size x-consumer-timeout`,
		models.Policy:          "ha-* queue-* max-length* overflow message-ttl delivery-limit expires consumer-timeout",
		models.ProducerSection: "confirms mandatory delivery_mode heartbeat interrupt_blocked_publish",
		models.ConsumerSection: "prefetch heartbeat x-cancel-on-ha-failover",
	},
	// amqp091-go takes a heartbeat of 0 for the server's.
	except: models.Names{models.Queue: "x-queue-type=stream", models.ProducerSection: "heartbeat=0", models.ConsumerSection: "heartbeat=0"},
	texts:  []string{"ha-params", pauseNodes},
	idle:   idleInRabbitMQ,
	build:  buildRabbitMQ,
}

const (
	pauseNodes = "cluster_partition_handling.pause_if_all_down.nodes"
	watermark  = "vm_memory_high_watermark"
)

// idleInRabbitMQ names what only streams, failing consumers and publishing to an exchange, which are all refused, would bring
// into play. Dead-lettering is idle if no message can expire or overflow, and the disk alarm if the disk does not fill.
func idleInRabbitMQ(l *Load) models.Names {
	idle := models.Names{
		models.Topology:        "exchanges",
		models.Queue:           "bindings x-max-age x-stream-* x-initial-cluster-size",
		models.Policy:          "alternate-exchange max-age stream-* initial-cluster-size",
		models.ConsumerSection: "requeue x-stream-offset",
	}
	if !canDeadLetter(l) {
		idle[models.Queue] += " x-dead-letter-*"
		idle[models.Policy] += " dead-letter-*"
	}
	alarms := slices.ContainsFunc(l.Hosts, func(host string) bool {
		return !l.FitsInto(l.Hardware.Capacity - l.Set.ForHost(host).Int(models.Broker, "disk_free_limit"))
	})
	if !alarms {
		idle[models.Broker] = "disk_free_limit"
	}
	return idle
}

// canDeadLetter reports whether the load can reach the TTL or the length limit of a queue that has a dead letter exchange.
func canDeadLetter(l *Load) bool {
	for i := range l.Streams {
		set, messages := l.Set.ForStream(&l.Streams[i]), l.messages[i]
		reaches := func(limit string, most float64) bool {
			return set.Has(models.Queue, limit) && float64(set.Int(models.Queue, limit)) < most
		}
		if messages > 0 && set.Has(models.Queue, "x-dead-letter-exchange") && (reaches("x-message-ttl", float64(l.Duration/sim.Millisecond)) ||
			reaches("x-max-length", messages) || reaches("x-max-length-bytes", messages*float64(l.Streams[i].MessageSize))) {
			return true
		}
	}
	return false
}

func buildRabbitMQ(c *Cluster) {
	c.contacts = c.Brokers
	c.Files["inetrc"] = "{lookup, [file]}.\n{hosts_file, \"\"}.\n{host, {127,0,0,1}, [\"localhost\"]}.\n" + join(c.Hosts, "", func(_ int, host string) string {
		return fmt.Sprintf("{host, {%s}, [%q]}.\n", strings.ReplaceAll(c.Address(host), ".", ","), host)
	})
	c.Files[".erlang.cookie"] = "mqsim" // no secret is needed, since only the sandbox reaches the nodes
	c.Files["enabled_plugins"], c.Files["agent/operator.escript"] = "[].\n", source("operator.escript")
	escript := c.Dist.Tool("escript")
	env := func(more ...string) []string {
		return append(more, "HOME="+c.Dir, "LANG=C.UTF-8", "PATH="+filepath.Dir(escript)+":"+os.Getenv("PATH"), "ERL_INETRC="+filepath.Join(c.Dir, "inetrc"))
	}
	c.Agent = Program{Args: []string{sandbox.Self, escript, "../agent/operator.escript"}, Env: env(agent.AMQPEnv + "=1")}
	own := settings{"loopback_users": "none", "log.console": "true", "log.console.use_colors": "off", "log.file": "false",
		"cluster_formation.peer_discovery_backend": "classic_config", "total_memory_available_override_value": fmt.Sprint(c.Memory)}
	for i, host := range c.Brokers {
		own[fmt.Sprint("cluster_formation.classic_config.nodes.", i+1)] = "rabbit@" + host
	}
	for _, host := range c.Brokers {
		c.Files[host+"/rabbitmq.conf"] = configFile(c.rabbitSettings(host), own)
		path := func(name string) string { return filepath.Join(c.Dir, host, name) }
		// Every file is named, so that an installed distribution uses neither its own configuration nor its own data.
		c.Servers[host] = &Server{Ready: "Server startup complete", Program: Program{
			Args: []string{filepath.Join(c.Dist.Lib, "../sbin/rabbitmq-server")},
			Env: env("RABBITMQ_NODENAME=rabbit@"+host, "RABBITMQ_CONFIG_FILE="+path("rabbitmq.conf"), "RABBITMQ_CONFIG_FILES="+path("conf.d"),
				"RABBITMQ_CONF_ENV_FILE="+path("rabbitmq-env.conf"), "RABBITMQ_ADVANCED_CONFIG_FILE="+path("advanced.config"),
				"RABBITMQ_ENABLED_PLUGINS_FILE="+path("../enabled_plugins"), "RABBITMQ_MNESIA_BASE="+path("data"), "RABBITMQ_LOG_BASE="+path(""),
				"RUNNING_UNDER_SYSTEMD=true", // the script then becomes the VM, which gets the signals
				"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+S 2:2 +sbwt none +sbwtdcpu none +sbwtdio none"),
		}}
	}
	c.declareQueues()
}

// rabbitSettings returns the settings of a node as rabbitmq.conf spells them.
func (c *Cluster) rabbitSettings(host string) settings {
	set := c.System.Set.ForHost(host)
	written := c.written(set, models.Broker)
	for i, node := range rabbitNodes(written[pauseNodes]) {
		written[fmt.Sprint(pauseNodes, ".", i+1)] = node
	}
	if written["cluster_partition_handling"] == "pause_if_all_down" { // a node does not start without it
		const recovery = "cluster_partition_handling.pause_if_all_down.recover"
		written[recovery] = set.Str(models.Broker, recovery)
	}
	if _, ok := written[watermark]; ok { // the file takes no whole number here
		written[watermark+".relative"] = fmt.Sprintf("%.3f", float64(set.Milli(models.Broker, watermark))/1000)
	}
	take(written, pauseNodes, watermark)
	return written
}

// declareQueues sets the policies, under the names that the model gives them, and declares each queue on its home node.
func (c *Cluster) declareQueues() {
	c.Setup = append(c.Setup, agent.New("await-cluster"))
	common := c.System.Sections[models.Policy]
	if len(common) > 0 {
		c.Setup = append(c.Setup, c.policy("policy", "", common))
	}
	for i, s := range c.System.Streams {
		if len(s.Policy) > 0 {
			c.Setup = append(c.Setup, c.policy("policy-"+s.Name, "^"+regexp.QuoteMeta(s.Name)+`-\d+$`, common.With(s.Policy)))
		}
		for _, queue := range c.Partitions[i] {
			home := strings.Join(c.Roles[Role("primary", queue)], "")
			c.Setup = append(c.Setup, c.Operation(&models.Operation{Do: "declare-queue", Args: settings{"queue": queue, "node": home}}))
		}
	}
}

func (c *Cluster) policy(name, pattern string, entries models.Settings) agent.Message {
	definition := map[string]any{}
	for key, value := range c.written(c.System.Set.With(models.Policy, entries), models.Policy) {
		if _, own := entries.Get(key); own {
			definition[key] = policyValue(key, value)
		}
	}
	text, _ := json.Marshal(definition) // strings and numbers cannot fail
	return agent.New("set-policy", "name", cmp.Or(name, "policy"), "pattern", cmp.Or(pattern, ".*"), "json", string(text))
}

func policyValue(key, value string) any {
	if n, err := strconv.ParseInt(value, 10, 64); err == nil {
		return n
	}
	if key != "ha-params" {
		return value
	}
	return rabbitNodes(value)
}

// rabbitNodes returns the names of the nodes in a list such as n1,n2.
func rabbitNodes(list string) (nodes []string) {
	numbers, _ := profile.Nodes(list)
	for _, n := range numbers {
		nodes = append(nodes, fmt.Sprint("rabbit@n", n))
	}
	return nodes
}
