package product

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Operator is the host from which a cluster is set up, watched and operated.
const Operator = "operator"

// DataDir is the directory, within that of a host, in which a server stores all its state.
const DataDir = "data"

// Cluster is all that is needed to start one system for real. Each process runs in the directory of its host, below Dir.
type Cluster struct {
	*Product
	*Simulated
	System *scenarios.System
	Dist   install.Distribution
	Dir    string

	// Files are the contents of the generated files, by their paths within Dir.
	Files map[string]string
	// Compile, if set, is run in Dir before anything else.
	Compile []string
	Servers map[string]*Server
	Agent   Program
	// Setup are the operations that create the topics or queues.
	Setup []agent.Message

	contacts []string // the hosts that clients connect to first
}

// Program is a command line with its environment.
type Program struct{ Args, Env []string }

// Server is a broker or a coordinator.
type Server struct {
	Program
	// Format, if set, is run once before the first start.
	Format []string
	// Ready is what the server prints when it serves.
	Ready string
	// Stage orders the first start: a server waits until those of lower stages are ready.
	Stage int
	// Promoted has the arguments with which a RocketMQ slave starts as a master, by brokerRole.
	Promoted map[string][]string
}

// NewCluster describes the real counterpart of a simulated cluster.
func NewCluster(sys *scenarios.System, simulated *Simulated, d install.Distribution, dir string) *Cluster {
	c := &Cluster{Product: Of(sys.Model), Simulated: simulated, System: sys, Dist: d, Dir: dir, Files: map[string]string{}, Servers: map[string]*Server{}}
	c.build(c)
	return c
}

// Address returns the address of a host in the sandbox.
func (c *Cluster) Address(host string) string { return sandbox.Address(slices.Index(c.Hosts, host)) }

// named returns the servers whose names have a prefix.
func (c *Cluster) named(prefix string) []string {
	return slices.DeleteFunc(slices.Clone(c.System.Hosts), func(host string) bool { return !strings.HasPrefix(host, prefix) })
}

// join formats each host with its index, and joins the results.
func join(hosts []string, separator string, format func(i int, host string) string) string {
	var parts []string
	for i, host := range hosts {
		parts = append(parts, format(i, host))
	}
	return strings.Join(parts, separator)
}

// endpoints lists a port of each host.
func (c *Cluster) endpoints(hosts []string, port, separator string) string {
	return join(hosts, separator, func(_ int, host string) string { return c.Address(host) + port })
}

// useJava adds a Java agent, and returns a function that makes the command line of a class. The JVMs have small heaps and
// only the quick compiler, and do not verify classes, because all of them share one machine.
func (c *Cluster) useJava(agentClass string, options ...string) func(args ...string) Program {
	c.Files["hosts"] = "127.0.0.1 localhost\n" + join(c.Hosts, "", func(_ int, host string) string { return c.Address(host) + " " + host + "\n" })
	jars := filepath.Join(c.Dist.Lib, "*")
	c.Compile = []string{c.Dist.Tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", jars}
	for _, file := range []string{"Agent.java", agentClass + ".java"} {
		c.Files["agent/"+file] = source(file)
		c.Compile = append(c.Compile, "agent/"+file)
	}
	jvm := []string{c.Dist.Tool("java"), "-Xms64m", "-Xmx768m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
		"-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
		"-Djava.net.preferIPv4Stack=true", "-Djdk.net.hosts.file=../hosts", "-Djava.io.tmpdir=data", "-cp", "../agent:" + jars}
	java := func(args ...string) Program {
		return Program{Args: slices.Concat(jvm, options, args), Env: []string{"LANG=C.UTF-8"}}
	}
	c.Agent = java("-Duser.home=.", agentClass)
	return java
}

// topic returns an operation on the topic of a stream.
func (c *Cluster) topic(verb string, stream int) agent.Message {
	s := &c.System.Streams[stream]
	return agent.New(verb, "topic", s.Name, "queues", s.Partitions, "partitions", strings.Join(c.Partitions[stream], ","),
		"groups", strings.Join(groupsOf(*s), ","))
}

// OperatorConfig returns the first message for the operator's agent.
func (c *Cluster) OperatorConfig() agent.Message {
	return agent.New("operator", "name", Operator, "servers", c.endpoints(c.contacts, "", ","), "hosts", strings.Join(c.Brokers, ","),
		"partitions", strings.Join(slices.Concat(c.Partitions...), ","), "groups", strings.Join(groupsOf(c.System.Streams...), ","),
		"mode", c.Mode(c.System.Set))
}

// ProducerConfig returns the first message for a producer's agent.
func (c *Cluster) ProducerConfig(spec *models.ProducerSpec) agent.Message {
	m := c.topic("producer", spec.Stream).With("set.", c.written(spec.Set, models.ProducerSection)).With("queue.", c.written(spec.Set, models.Queue))
	switch {
	case spec.Sync:
		m.Set("mode", "sync")
	case spec.OneWay:
		m.Set("mode", "oneway")
	}
	if spec.Heartbeat > 0 && c.System.Model == "rabbitmq" {
		m.Set("set.heartbeat", fmt.Sprint(int64((spec.Heartbeat+sim.Second-1)/sim.Second)))
	}
	return m.With("", settings{"name": spec.Name, "servers": c.route(spec.Index, spec.At, spec.Stay), "declare": spec.Declare,
		"reconnect": fmt.Sprint(int64(spec.Reconnect))})
}

// ConsumerConfig returns the first message for a consumer's agent.
func (c *Cluster) ConsumerConfig(spec *models.ConsumerSpec) agent.Message {
	set, ack := c.written(spec.Set, models.ConsumerSection), "after"
	if spec.Ack == models.AckAuto {
		ack = "auto"
	}
	if spec.Prefetch >= 0 {
		set["prefetch"] = fmt.Sprint(spec.Prefetch)
	}
	if set["group.instance.id"] != "" {
		set["group.instance.id"] += fmt.Sprint("-", spec.Index)
	}
	if list, ok := set[assignmentStrategy]; ok {
		set[assignmentStrategy] = assignorClasses(list)
	}
	return c.topic("consumer", spec.Stream).With("set.", set).With("", settings{"name": spec.Name, "group": spec.Group, "ack": ack,
		"servers": c.route(spec.Index, spec.At, spec.Stay), "reconnect": fmt.Sprint(int64(spec.Reconnect))})
}

// route lists the addresses that a client tries, in order.
func (c *Cluster) route(client int, at string, stay bool) string {
	first := slices.Index(c.contacts, at)
	if first < 0 {
		first, stay = client%len(c.contacts), stay && c.System.Model == "rabbitmq"
	}
	hosts := slices.Concat(c.contacts[first:], c.contacts[:first])
	if stay {
		hosts = hosts[:1]
	}
	return c.endpoints(hosts, "", ",")
}

// Operation translates an operation of the scenario for the operator's agent.
func (c *Cluster) Operation(op *models.Operation) agent.Message {
	m := agent.New(op.Do).With("", op.Args)
	if op.Do == "set-policy" {
		var definition models.Settings
		for key, value := range op.Args {
			if name, ok := strings.CutPrefix(key, "definition."); ok {
				definition = append(definition, models.Entry{Name: name, Value: value})
			}
		}
		m = c.policy(m.Get("name"), m.Get("pattern"), definition)
	}
	if named := c.Named(op.Args["partition"] + op.Args["queue"]); len(named) > 0 {
		stream, _ := c.Locate(named[0])
		m.With("", settings{"partition": named[0], "partitions": strings.Join(named, ",")})
		m.With("queue.", c.written(c.System.Set.ForStream(&c.System.Streams[stream]), models.Queue))
	}
	if len(op.Hosts) > 0 {
		host := op.Hosts[0].Name
		m.With("", settings{"node": host, "group": cmp.Or(m.Get("group"), brokerGroup(host))})
	}
	return m
}
