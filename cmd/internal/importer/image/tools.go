package image

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file reads what the brokers' command-line tools create or change.

var (
	// harmlessControl matches the commands of rabbitmqctl, rabbitmqadmin and mqadmin that do not affect a failure.
	harmlessControl = source.AnyOf(`\w*(status|health_check|_users?|_user_tags|_permissions|_app|_password|_feature_flag|_limits)
		(list|await|show|check|get|print|query|export|trace)\w* \w+(List|Status|Route|Progress) wait ping stop shutdown reset
		force_reset force_boot help version environment report set_cluster_name set_log_level forget_cluster_node publish
		rebalance sync_queue update(Topic|SubGroup|AclConfig) sendMessage`)
)

// ReadTools reads the topics, queues, policies and settings that the commands of a container create.
func (r *Reader) ReadTools(c *deployment.Container) {
	for _, call := range r.TraceOf(c).Calls {
		if why := AbsentProgram(c, call); !why.IsZero() && call.IsTool() && deployment.CreatesState.MatchString(shell.Joined(call.Args)) {
			r.Log.Assume(c.KnownImage().Model, call.At, call.Name, "%s, so the command fails; it is simulated as if it succeeded", why)
		}
		if call.IsTool() {
			r.Out.ToolCalls = append(r.Out.ToolCalls, call.At)
		}
		model := cmp.Or(map[string]string{"mqadmin": "rocketmq", "curl": "rabbitmq"}[call.Name], product.Name.FindString(call.Name+" "+shell.Joined(call.Args)))
		if call.Serverless && call.IsTool() && deployment.CreatesState.MatchString(shell.Joined(call.Args)) {
			r.Log.Assume(model, call.At, call.Name, "no server runs while the image is built, so this command fails; it is left out")
		} else if !r.readTool(c, call) {
			r.Log.Unread(model, call.At, call.Name, "this command changes topics, queues, policies or settings in a way that was not read")
		}
	}
	for _, p := range c.Trace.Problems {
		if p.OverLimit() && len(shell.ToolCommands(c.Trace.Calls)) > 0 {
			r.Log.OverLimit("", p.At, p.Why)
		}
	}
}

// checkTargets warns of the tools of a container without a server that cannot reach one.
func (r *Reader) checkTargets(c *deployment.Container) {
	for _, call := range c.Trace.Calls {
		if call.Name == "kafka-topics" && call.Has("--create") && !call.Remote && c.Network != nil {
			if why := topicsToolError(c, call); !why.IsZero() {
				r.Log.Assume("kafka", call.At, call.Name, "%s, so the command fails; its topic is simulated as if it existed", why)
			}
		}
		local := call.Option("-n", "--node", "-H", "--host", "-U", "--base-uri", "-c", "--config") == ""
		if call.IsTool() && strings.HasPrefix(call.Name, "rabbitmq") && local && (!c.Pod || c.Job) && !c.Env.Has("RABBITMQ_NODENAME") &&
			!c.Definition.Has("network_mode") {
			r.Log.Unread("rabbitmq", call.At, call.Name, "the command names no node or host, and none runs in this container; it is read as if it reached the broker")
		}
	}
}

// topicsToolError says why kafka-topics fails in a Compose service.
func topicsToolError(c *deployment.Container, call *shell.Call) result.Text {
	p, number := cmp.Or(c.KnownImage(), &product.Preset{}), product.ImageVersion("kafka", c.Image).Number
	hosts, project := deployment.HostsOf(call.Option("--bootstrap-server", "--zookeeper")), c.Network.Project
	unreached := func(host string) bool {
		if deployment.Loopback(host) {
			return (&deployment.Machine{Network: c.Network}).Isolated()
		}
		return deployment.HostLabel.MatchString(host) && !project.Open && !project.Resolves(host) && c.Network.Extra[host] == ""
	}
	switch {
	case p.Name != "" && call.Has("--zookeeper") && number != "" && models.CompareVersions(number, "3.0") >= 0:
		return i18n.T("--zookeeper was removed in Kafka 3.0")
	case len(hosts) > 0 && project.Script == nil && !slices.ContainsFunc(hosts, func(host string) bool { return !unreached(host) }):
		return i18n.Textf("no server is at %s", source.Short(hosts[0]))
	}
	return result.Text{}
}

// readTool reports false if the call changes something that was not read.
func (r *Reader) readTool(c *deployment.Container, call *shell.Call) bool {
	switch call.Name {
	case "kafka-topics":
		r.topicsTool(c, call)
	case "kafka-configs":
		return r.configsTool(call)
	case "kafka-reassign-partitions":
		return !call.Has("--execute")
	case "rabbitmqctl", "rabbitmq-queues":
		return r.controlTool(c, call)
	case "rabbitmqadmin":
		return r.adminTool(c, call)
	case "mqadmin":
		if call.Has("updateTopic") && call.Option("-b", "--brokerAddr") == "" {
			r.Log.Skip(call.At, cmp.Or(TopicName.FindString(call.Option("-t", "--topic")), call.Name),
				"RocketMQ's topics are simulated as one, with queues on all broker groups")
		} else if call.Has("updateTopic") {
			r.Log.Assume("rocketmq", call.At, call.Name, "the command creates the topic on one broker; topics are simulated with queues on all broker groups")
		}
		return harmlessControl.MatchString(source.FirstOr(call.Operands(), "help"))
	case "xargs":
		return !slices.ContainsFunc(call.Args, shell.StartsCommand) || !deployment.CreatesState.MatchString(shell.Joined(call.Args))
	case "curl":
		return r.managementRequest(c, call)
	}
	return true
}

// TopicName matches a valid name of a topic.
var TopicName = lazyregexp.New(`^[\w.-]+$`)

// namedTopic returns the topic that a tool names.
func (r *Reader) namedTopic(call *shell.Call, name string) *deployment.Topic {
	if !TopicName.MatchString(name) {
		if !source.Unset(name) {
			r.Log.Undetermined("kafka", call.At, "--topic")
		}
		name = source.UnknownValue
	}
	t := r.Out.Topic(name, "", call.At)
	t.Server = source.FirstOr(deployment.HostsOf(call.Option("--bootstrap-server", "--zookeeper")), t.Server)
	return t
}

func (r *Reader) topicsTool(c *deployment.Container, call *shell.Call) {
	if !call.Has("--create") && !call.Has("--alter") {
		return
	}
	if call.Has("--alter") && deployment.UnresolvedName(call.Option("--topic")) {
		r.Log.Unread("kafka", call.At, call.Name, "this command changes topics, queues, policies or settings in a way that was not read")
		return
	}
	t := r.namedTopic(call, call.Option("--topic"))
	if number := product.ImageVersion("kafka", c.Image).Number; call.Option("--zookeeper") != "" && (number == "" || models.CompareVersions(number, "3.0") >= 0) {
		t.ZooKeeperAt = call.At
	}
	for flag, value := range map[string]*int{"--partitions": &t.Partitions, "--replication-factor": &t.Copies} {
		for _, w := range call.Options(flag) {
			if n, err := strconv.Atoi(w.Text); err == nil {
				*value = n
			} else {
				r.Log.Undetermined("kafka", w.At, flag)
			}
		}
	}
	for _, w := range call.Options("--replication-factor") {
		t.CopiesAt = w.At
	}
	if assignment := call.Option("--replica-assignment"); assignment != "" {
		partitions := strings.Split(assignment, ",")
		t.Partitions, t.Copies = len(partitions), strings.Count(partitions[0], ":")+1
	}
	for _, w := range call.Options("--config") {
		t.Items = append(t.Items, native.ConfigList(w.Text, w.At)...)
	}
}

func (r *Reader) configsTool(call *shell.Call) bool {
	kind, name := call.Option("--entity-type"), call.Option("--entity-name", "--topic", "--broker")
	topics, brokers := kind == "topics" || call.Has("--topic"), kind == "brokers" || call.Has("--broker") || call.Has("--broker-defaults")
	if !call.Has("--alter") || (!topics && !brokers) {
		return true
	}
	list := native.ConfigList(strings.NewReplacer("[", "", "]", "").Replace(call.Option("--add-config")), call.At)
	if topics && deployment.UnresolvedName(name) {
		return false
	}
	if topics {
		t := r.namedTopic(call, name)
		t.Items = append(t.Items, list...)
	} else {
		r.Out.Dynamic = append(r.Out.Dynamic, deployment.Dynamic{ID: name, Items: list, At: call.At})
	}
	return len(list) > 0 && !source.Unset(name) && !call.Has("--delete-config")
}

// controlTool reads a call of rabbitmqctl.
func (r *Reader) controlTool(c *deployment.Container, call *shell.Call) bool {
	operands := call.Operands("-p", "--vhost", "--priority", "--apply-to", "-n", "--node", "-t", "--timeout", "--erlang-cookie",
		"--default-queue-type", "--description", "--tags")
	switch verb := source.FirstOr(operands, "help"); {
	case (verb == "set_policy" || verb == "set_operator_policy") && len(operands) == 4:
		priority, _ := strconv.Atoi(call.Option("--priority"))
		return r.AddPolicy(verb != "set_policy", &deployment.Policy{Name: operands[1], Pattern: operands[2], Priority: priority,
			Vhost: call.Option("-p", "--vhost"), ApplyTo: call.Option("--apply-to"), At: call.At}, operands[3])
	case verb == "import_definitions" && len(operands) == 2:
		return r.definitionsFile(c, operands[1])
	case (verb == "add_vhost" || verb == "update_vhost_metadata") && len(operands) == 2:
		if kind := r.native.QueueType(&source.Tree{Text: call.Option("--default-queue-type"), At: call.At}); kind != "" {
			r.Out.Definitions.At = source.OrPlace(r.Out.Definitions.At, call.At)
			r.Out.Definitions.SetDefaultType(operands[1], kind)
		}
		return true
	case verb == "join_cluster" || verb == "change_cluster_node_type":
		r.readJoin(c, call, operands, verb)
		return true
	case call.Name == "rabbitmqctl" && len(operands) > 0 && call.Args[0].Text == verb && lacksCommand(verb):
		r.Log.Assume("rabbitmq", call.At, call.Name,
			"this is no command of rabbitmqctl, so it fails and ends a script that uses set -e; the script is simulated as if it went on")
		return true
	case verb == "grow" || verb == "add_member":
		r.Out.Grown = true
		return false
	default:
		return harmlessControl.MatchString(verb)
	}
}

// readJoin notes a join_cluster that acts on another container, and a RAM node.
func (r *Reader) readJoin(c *deployment.Container, call *shell.Call, operands []string, verb string) {
	if model, _, _ := r.Identify(c); verb == "join_cluster" && (model == "" || call.Remote || call.Option("-n", "--node") != "") {
		r.Out.Joined = true
		if _, host, ok := strings.Cut(operands[len(operands)-1], "@"); ok {
			r.Out.RemoteJoins = append(r.Out.RemoteJoins, deployment.Link{Host: host, Item: source.Item{Name: verb, At: call.At}})
		}
	}
	if call.Has("--ram") || call.Has("ram") {
		r.RAMNode(call.At, "--ram")
	}
}

var (
	oneWord = source.AnyOf(`[a-z]+`)
	// oneWordControl matches the commands of rabbitmqctl that have no underscore and are not in harmlessControl.
	oneWordControl = source.AnyOf(`eval exec encode decode autocomplete cluster`)
)

// lacksCommand says that rabbitmqctl has no such command. Plugins add commands of several words, so those are not judged.
func lacksCommand(verb string) bool {
	return oneWord.MatchString(verb) && !oneWordControl.MatchString(verb) && !harmlessControl.MatchString(verb)
}

// RAMNode notes a RabbitMQ node that keeps its tables only in memory, which is not simulated.
func (r *Reader) RAMNode(at source.Place, key string) {
	r.Log.Assume("rabbitmq", at, key, "RAM nodes are not simulated; the node is simulated as a disc node")
}

// AddPolicy adds a policy whose definition is a text in JSON. It reports false if that text is not known.
func (r *Reader) AddPolicy(ofOperator bool, p *deployment.Policy, definition string) bool {
	p.Items = native.PolicyOf(&source.Tree{}, "", &source.Tree{Text: definition, At: p.At}).Items
	if len(p.Items) == 0 || source.Unset(p.Pattern) {
		return false
	}
	for i := range p.Items {
		p.Items[i].At = p.At
	}
	list := &r.Out.Definitions.Policies
	if ofOperator {
		list = &r.Out.Definitions.Operator
	}
	r.Out.Definitions.At = source.OrPlace(r.Out.Definitions.At, p.At)
	*list = append(slices.DeleteFunc(*list, p.Replaces), p)
	return true
}

// definitionsFile reads definitions from a file of a container. It reports false if the file is not there.
func (r *Reader) definitionsFile(c *deployment.Container, name string) bool {
	d := r.ShellOf(c, nil).Find(name)
	if d != nil {
		r.native.EmbeddedDefinitions(source.Revealed(d.Text()), d.Start())
	}
	return d != nil
}

// adminTool reads a call of rabbitmqadmin.
func (r *Reader) adminTool(c *deployment.Container, call *shell.Call) bool {
	operands := call.Operands("-H", "--host", "-P", "--port", "-u", "--username", "-p", "--password", "-V", "--vhost", "-N", "-c", "-f")
	if len(operands) == 2 && operands[0] == "import" {
		return r.definitionsFile(c, operands[1])
	}
	if len(operands) < 2 || operands[0] != "declare" {
		return harmlessControl.MatchString(source.FirstOr(operands, "help"))
	}
	t := source.Object(call.At)
	t.Set(source.Key{Name: "vhost", At: call.At, Value: &source.Tree{Text: call.Option("-V", "--vhost")}})
	for _, pair := range operands[2:] {
		name, value, _ := strings.Cut(pair, "=")
		field := &source.Tree{Text: value, At: call.At}
		if name == "arguments" {
			field = JsonAt(value, call.At)
		}
		if field == nil {
			return false
		}
		t.Set(source.Key{Name: strings.Replace(name, "queue_type", "type", 1), At: call.At, Value: field})
	}
	return r.Declared(operands[1], t)
}

// JsonAt parses JSON in an argument, all parts of which get one place. It returns nil if the text is not JSON.
func JsonAt(text string, at source.Place) *source.Tree {
	t := (&source.Notes{}).ReadJSON(text, at)
	t.Walk(func(t *source.Tree) {
		t.At = at
		for i := range t.Keys {
			t.Keys[i].At = at
		}
	})
	return t
}

// Declared adds an object that a tool declares with the fields of the management API.
func (r *Reader) Declared(kind string, t *source.Tree) bool {
	b := &r.Out.Definitions
	switch kind {
	case "queue":
		b.At = source.OrPlace(b.At, t.At)
		b.Queues = slices.DeleteFunc(b.Queues, func(q *deployment.Queue) bool {
			return q.Name == t.Str("name") && q.Vhost == t.Str("vhost") && !deployment.UnresolvedName(q.Name) && !source.Unset(q.Vhost)
		})
		r.native.Queue(t, t.Str("durable") != "false")
	case "policy":
		p := native.PolicyOf(t, t.Str("apply-to"), t.Get("definition"))
		b.At, b.Policies = source.OrPlace(b.At, t.At), append(b.Policies, p)
		return len(p.Items) > 0
	case "exchange":
		b.SetExchange(t.Str("vhost"), t.Str("name"), t.Str("type"))
	case "binding":
		b.Bindings = append(b.Bindings, deployment.Binding{Vhost: t.Str("vhost"), Exchange: t.Str("source"), Queue: t.Str("destination"),
			Key: t.Str("routing_key"), At: t.PlaceOf("routing_key")})
		return true
	default:
		return kind == "user" || kind == "permission" || kind == "vhost"
	}
	return t.Has("name")
}

// managementRequest reads a call of curl that sends something to RabbitMQ's management API.
func (r *Reader) managementRequest(c *deployment.Container, call *shell.Call) bool {
	i := slices.IndexFunc(call.Args, func(w shell.Word) bool { return shell.ManagementAPI.MatchString(w.Text) })
	data := call.Option("-d", "--data", "--data-binary", "--data-raw", "-T", "--upload-file", "-F")
	if i < 0 || data == "" {
		return true
	}
	m := shell.ManagementAPI.FindStringSubmatch(call.Args[i].Text)
	if m[1] == "definitions" {
		return r.definitionsFile(c, data[strings.Index(data, "@")+1:])
	}
	t, kind := JsonAt(data, call.At), map[string]string{"policies": "policy", "queues": "queue"}[m[1]]
	vhost, err := url.PathUnescape(m[2])
	if t == nil || err != nil {
		return false
	}
	t.Set(source.Key{Name: "vhost", At: call.At, Value: &source.Tree{Text: vhost}})
	t.Set(source.Key{Name: "name", At: call.At, Value: &source.Tree{Text: m[3]}})
	return r.Declared(kind, t)
}
