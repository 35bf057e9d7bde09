package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds out which server a container runs, if any.

var (
	// BrokerVariable matches variables that only a Kafka broker gets.
	BrokerVariable = lazyregexp.New(
		`^KAFKA_((CFG|CONF|CONFIG|PROPS?|PROPERTY|SERVER)_)?(BROKER_ID|NODE_ID|PROCESS_ROLES|ADVERTISED_(LISTENERS|HOST_NAME|` +
			`PORT)|LISTENERS|LISTENER_SECURITY_PROTOCOL_MAP|ZOOKEEPER_CONNECT|LOG_DIRS|OFFSETS_TOPIC_REPLICATION_FACTOR)$`)
	// NodeVariable matches variables that only a RabbitMQ node gets.
	NodeVariable = lazyregexp.New(`^RABBITMQ_(ERLANG_COOKIE|ERL_COOKIE|NODENAME|NODE_NAME|NODE_TYPE|CONFIG_FILE|USE_LONGNAME|CLUSTER_NODE_NAME)$`)
	// KeeperVariable matches variables that only a ZooKeeper server gets.
	KeeperVariable = lazyregexp.New(`^(ZOO_MY_ID|ZOO_SERVERS|ZOOKEEPER_SERVER_ID|ZOOKEEPER_CLIENT_PORT)$`)
	clientVariable = lazyregexp.New(`^(\w+_)?(RABBIT(MQ)?_(HOST|URL|URI)|AMQP_UR[LI]|BOOTSTRAP_SERVERS?|KAFKA_BROKERS?)$`)
	setupName      = lazyregexp.New(
		`(?i)(kafka|rabbit|topic|queue)\w*[-_](init|setup|creat|provision|bootstrap)|(init|setup|creat\w+)[-_](kafka|rabbit|topic|queue)`)
	webConsole = lazyregexp.New(`^rocketmq-(console|dashboard)`)
	compatible = lazyregexp.New(`redpanda|pulsar|lavinmq|automq|warpstream`)
)

const noServer i18n.Msg = "its command starts no server"

// Identify finds out which server a container runs. If it runs none, model is "" and why says so.
func (r *Reader) Identify(c *deployment.Container) (model, role string, why i18n.Msg) {
	name, tag := source.SplitImage(c.Image.Str())
	base, t := path.Base(name), r.TraceOf(c)
	switch role, _ := RocketStart(t); {
	case t.Find(shell.StartsKafka) != nil && (!t.Find(shell.StartsKafka).Conditional || t.Find(shell.StartsZooKeeper) == nil ||
		!strings.Contains(c.Name, "zookeeper")):
		return "kafka", "broker", ""
	case t.Find(shell.StartsZooKeeper) != nil && c.Count(BrokerVariable) < 2:
		return "kafka", "zookeeper", ""
	case t.Find(shell.StartsRabbitMQ) != nil:
		return "rabbitmq", "broker", ""
	case role == "proxy":
		return "", "", "it is a RocketMQ proxy, which stores no messages"
	case role != "" && webConsole.MatchString(base):
		return "", "", "its image has only the web console"
	case role != "":
		return "rocketmq", role, ""
	case compatible.MatchString(name):
		return "", "", "it runs a product that is not simulated"
	}
	return identifyByImage(c, name, tag, base)
}

// identifyByImage is Identify for a container whose commands start no known program.
func identifyByImage(c *deployment.Container, name, tag, base string) (model, role string, why i18n.Msg) {
	known := c.KnownImage()
	if known != nil {
		model = known.Model
	} else if c.NotServer {
		return "", "", "another service is the server, and nothing shows that this one runs a server too"
	} else if !product.Companion.MatchString(base) {
		model = guessProduct(c, name, tag)
	}
	if model == "" && ServerName.MatchString(c.Name) && shell.ServerLike.MatchString(c.Name) && !product.Companion.MatchString(base) {
		return "", "", "the files do not show whether its image runs a broker"
	}
	if model == "" {
		return "", "", "it does not run Kafka, RocketMQ or RabbitMQ"
	}
	return roleIn(c, model, tag, base)
}

// roleIn is Identify for a container whose image has a product.
func roleIn(c *deployment.Container, model, tag, base string) (_, role string, why i18n.Msg) {
	t, known := c.Trace, c.KnownImage()
	started := mayStartServer(c, t, known) // the part that was not read may start it
	configured := c.Count(BrokerVariable)+c.Count(KeeperVariable) > 1 || c.Count(NodeVariable) > 0
	formats := endsWithFormatting(t)
	if (c.Job && len(c.CommandLine()) > 0 && t.Find(shell.StartsImage) == nil) || (formats && !started) {
		return "", "", "it is a job that ends, and its command starts no server"
	}
	if (!started && (!t.Incomplete() || (!configured && (product.Companion.MatchString(c.Name) || (known != nil && model == "kafka"))))) ||
		c.Env.Get("KAFKA_BROKER_ID") == "ignored" {
		return "", "", noServer
	}
	switch model {
	case "zookeeper":
		return "kafka", "zookeeper", ""
	case "rocketmq":
		role = cmp.Or(roleByName(base+" "+tag), roleByName(c.Name), "broker")
		if role == "proxy" {
			return "", "", "it is a RocketMQ proxy, which stores no messages"
		}
		return model, role, ""
	}
	return model, "broker", ""
}

// mayStartServer says that the image's own command runs, or that a part which was not read may start the server.
func mayStartServer(c *deployment.Container, t *deployment.Trace, known *product.Preset) bool {
	return (len(c.Entrypoint)+len(c.Command) == 0 && (known == nil || !known.NoCommand)) || t.Find(shell.StartsImage) != nil ||
		(len(t.Problems) > 0 && !product.Companion.MatchString(c.Name))
}

// endsWithFormatting says that the last command formats Kafka's storage.
func endsWithFormatting(t *deployment.Trace) bool {
	return len(t.Calls) > 0 && t.Calls[len(t.Calls)-1].Name == "kafka-storage" && !t.Calls[len(t.Calls)-1].Setup && len(t.Missing) == 0
}

var (
	// ServerName matches the name of a service that has no other words than those for a server.
	ServerName = lazyregexp.New(
		`(?i)^(([-_.]|kafka|kraft|rabbit|rocket|r?mq|zoo|keeper|zk|broker|controller|name-?s(rv|erver)|node|server|cluster|master|sla?ve|replica|\d+)+[a-z]?)+$`)
	// IDVariable matches the variables that tell the members of a cluster apart.
	IDVariable = lazyregexp.New(`(BROKER|NODE|MY|SERVER)_?ID$|NODE_?NAME$|CLUSTER_WITH$`)
)

// MarkNonServers marks the services that only resemble a server, in a project that certainly has such a server.
// Applications and tools often have the broker's name, port or variables.
func (r *Reader) MarkNonServers(containers map[string]*deployment.Container) {
	certain, images, guessed := map[string]bool{}, map[string]bool{}, map[*deployment.Container]string{}
	for _, name := range source.SortedKeys(containers) {
		c := containers[name]
		switch model, role, _ := r.Identify(c); {
		case model == "":
		case c.KnownImage() != nil || slices.ContainsFunc(c.Trace.Calls, shell.Starts):
			certain[model+role] = true
		case !ServerName.MatchString(name) && !slices.ContainsFunc(c.Env, func(it source.Item) bool {
			return IDVariable.MatchString(it.Name) && !slices.Contains(c.CommonFiles, it.At.File)
		}):
			guessed[c] = model + role
		case !c.Builds:
			images[c.Image.Str()] = true
		}
	}
	for c, kind := range guessed {
		c.NotServer = certain[kind] && !images[c.Image.Str()]
	}
}

// guessProduct finds the product of an image that is not known, by its name, variables, data directory and ports.
func guessProduct(c *deployment.Container, name, tag string) string {
	if len(c.CommonFiles) > 0 && !shell.ServerLike.MatchString(name+" "+c.Name) {
		own := *c
		own.Env = slices.DeleteFunc(slices.Clone(c.Env), func(it source.Item) bool { return slices.Contains(c.CommonFiles, it.At.File) })
		c = &own
	}
	base, nameless := namingWords(c, name, tag)
	member := ServerName.MatchString(c.Name) && c.Count(IDVariable) > 0 // its scripts may use a client too
	if isClient(c, nameless, member) {
		return ""
	}
	switch g := (guess{c: c, name: name, tag: tag, base: base, nameless: nameless}); {
	case g.isZooKeeper():
		return "zookeeper"
	case g.isKafka(), member && strings.Contains(base, "kafka") && !zooKeeperName.MatchString(c.Name):
		return "kafka"
	case g.isRocketMQ():
		return "rocketmq"
	case g.isRabbitMQ():
		return "rabbitmq"
	}
	return ""
}

// namingWords returns the words that may name the product of a container, and whether its image has no telling name.
func namingWords(c *deployment.Container, name, tag string) (string, bool) {
	base := path.Base(name)
	if model := product.Name.FindString(tag); model != "" && BrokerPort.MatchString(c.Ports) && !product.Companion.MatchString(tag) {
		base += " " + model // one repository holds several images
	}
	if owner := path.Base(path.Dir(name)); product.ServerRole.FindString(owner) == owner &&
		BrokerPort.MatchString(c.Ports) && !shell.ServerLike.MatchString(base) {
		base += " " + owner
	}
	nameless := name == "" || source.Unset(name) || c.Builds // the name says nothing, so that of the service counts
	if nameless {
		base += " " + strings.ToLower(c.Name)
	}
	return base, nameless
}

// isClient says that the name or the variables of a container are those of a tool or an application.
func isClient(c *deployment.Container, nameless, member bool) bool {
	return (product.Companion.MatchString(c.Name) && ((nameless && c.Count(BrokerVariable) < 4) || c.Count(BrokerVariable) < 2)) ||
		(!member && c.Count(clientVariable) > 0 && c.Count(BrokerVariable)+c.Count(NodeVariable) == 0)
}

// guess is a container whose image is not known.
type guess struct {
	c         *deployment.Container
	name, tag string // of the image
	base      string // the words that may name its product
	nameless  bool   // the name of the image says nothing
}

// named says that the container is named after a product. An application that uses a broker often has the broker's
// name in its own, so the ports count too.
func (g guess) named(model, port string) bool {
	c := g.c
	otherPorts := digitRun.MatchString(c.Ports) && !BrokerPort.MatchString(c.Ports) && c.Count(BrokerVariable)+c.Count(NodeVariable) == 0
	return slices.Contains(strings.Fields(g.base), model) || (strings.Contains(g.base, model) &&
		(g.hasPort(port) || (!g.nameless && !otherPorts && strings.HasSuffix(g.base, model))))
}

func (g guess) hasPort(digits string) bool { return strings.Contains(g.c.Ports, digits) }

func (g guess) calledAfter(model string) bool {
	return !g.c.Pod && strings.TrimRight(g.c.Name, "0123456789-_") == model
}

func (g guess) mounts(dir string) bool {
	return slices.ContainsFunc(g.c.Mounts, func(m deployment.Mount) bool { return strings.Contains(m.Target, dir) })
}

func (g guess) hasFile(pattern *lazyregexp.Regexp) bool {
	return slices.ContainsFunc(g.c.Mounts, func(m deployment.Mount) bool { return !m.Layer && pattern.MatchString(m.Target) })
}

func (g guess) isZooKeeper() bool {
	configured := slices.ContainsFunc(g.c.Mounts, func(m deployment.Mount) bool { return !m.Layer && keeperFile.MatchString(path.Base(m.Source)) })
	hinted := g.calledAfter("zookeeper") || (configured && !g.hasPort("909")) || g.c.Count(KeeperVariable) > 0
	return g.named("zookeeper", "2181") || (hinted && g.c.Count(BrokerVariable) == 0)
}

func (g guess) isKafka() bool {
	byName := g.named("kafka", "9092") || g.calledAfter("kafka") || strings.HasPrefix(g.base, "cp-server-") || g.base == "fast-data-dev"
	byVariables := g.c.Count(BrokerVariable) > 1 || (strings.Contains(g.base, "kafka") && g.c.Count(BrokerVariable) > 0)
	kraft := slices.Contains(strings.Fields(g.base), "kraft") && (g.c.Count(kraftVariable) > 0 || len(g.c.Ports) > 0)
	return byName || byVariables || kraft || g.hasFile(KafkaFilePath)
}

func (g guess) isRocketMQ() bool {
	byName := g.named("rocketmq", "10911") || strings.HasSuffix(path.Base(g.name), "namesrv") ||
		(strings.Contains(g.base+g.tag, "rocketmq") && roleByName(g.base+" "+g.tag) != "")
	byVariables := g.c.Env.Has("brokerIP1") || (g.base == "broker" && g.c.Count(nameServerVariable) > 0)
	byPort := (g.hasPort("10911") || (roleByName(g.c.Name) == "namesrv" && g.hasPort("9876"))) && !forwarder.MatchString(g.name)
	return byName || byVariables || byPort || g.hasFile(rocketFilePath)
}

func (g guess) isRabbitMQ() bool {
	variables, port := g.c.Count(NodeVariable) > 0, g.hasPort("5672")
	switch {
	case g.named("rabbitmq", "5672"), g.calledAfter("rabbitmq"), g.mounts("/var/lib/rabbitmq"), g.mounts("/etc/rabbitmq/"),
		(g.nameless || strings.Contains(g.base, "rabbit")) && (variables || port),
		variables && port && !forwarder.MatchString(g.name+" "+g.c.Name):
		return true
	}
	variant := !g.nameless && strings.HasPrefix(g.base, "rabbitmq-") && !forwarder.MatchString(g.base)
	return variant && len(g.c.Command) == 0 && (!digitRun.MatchString(g.c.Ports) || g.hasPort("567"))
}

var (
	digitRun = lazyregexp.New(`\d`)
	// BrokerPort matches the usual ports of the brokers and their coordinators.
	BrokerPort = lazyregexp.New(`9\d9\d|218\d|567\d|109\d\d|987\d`)
	// KafkaFilePath matches the path of a Kafka server's properties.
	KafkaFilePath  = lazyregexp.New(`kafka.*/(server|broker|controller)\.properties$`)
	rocketFilePath = lazyregexp.New(`rocketmq.*/broker[\w-]*\.(conf|properties)$`)
)

var (
	serverPort = lazyregexp.New(`:(5672|10911)\b`)
	// forwarder matches the images and services that publish the port of a broker.
	forwarder = lazyregexp.New(`(?i)proxy|nginx|traefik|envoy|socat|balanc|\blb\b|gateway|tunnel|consul|activemq|artemis|qpid|emulator`)
)

// resembles returns the product of whose servers a container has the image, the variables or the port, or "". why is the
// reason for which it is no server.
func resembles(c *deployment.Container, why i18n.Msg) string {
	switch port := serverPort.FindString(c.Ports); {
	case c.Job:
		return ""
	case hasBrokerVariables(c):
		return "kafka"
	case c.Network != nil && c.Hostname != "" && c.Count(NodeVariable) > 0 && c.Durable("/var/lib/rabbitmq/mnesia"):
		return "rabbitmq"
	case mountsBrokerFile(c):
		return c.KnownImage().Model
	case c.Trace.Find(shell.StartsRocketMQ) != nil && webConsole.MatchString(path.Base(c.Image.Str())),
		c.KnownImage() != nil && c.KnownImage().NoCommand && len(c.CommandLine()) == 0:
		return "rocketmq"
	case why == noServer && c.Network != nil && len(c.Network.Published) > 0 && !product.Companion.MatchString(c.Name) && len(c.Trace.Calls) == 0:
		return product.Name.FindString(c.Image.Str() + " " + c.Tagged.Str())
	case port == "" || forwarder.MatchString(c.Name+" "+c.Image.Str()+" "+c.Tagged.Str()):
		return ""
	case port == ":5672":
		return "rabbitmq"
	}
	return "rocketmq"
}

// mountsBrokerFile says that a container has a broker's image and its file of settings, and is no tool.
func mountsBrokerFile(c *deployment.Container) bool {
	return c.KnownImage() != nil && c.KnownImage().Model != "zookeeper" && !product.Companion.MatchString(c.Name) &&
		!slices.ContainsFunc(c.Trace.Calls, (*shell.Call).IsTool) &&
		slices.ContainsFunc(c.Mounts, func(m deployment.Mount) bool { return slices.Contains(usualFiles, path.Base(m.Target)) }) &&
		c.Trace.Find(shell.StartsRocketMQ) == nil
}

// hasBrokerVariables says that a container has several variables of a Kafka broker to itself, and is no tool.
func hasBrokerVariables(c *deployment.Container) bool {
	return c.Count(BrokerVariable) > 2 && len(c.CommonFiles) == 0 && !product.Companion.MatchString(c.Name+" "+c.Image.Str()) &&
		!slices.ContainsFunc(c.Trace.Calls, (*shell.Call).IsTool)
}
