package native

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var definitionKeys = []string{"queues", "policies", "exchanges", "bindings", "vhosts", "users", "permissions", "parameters", "global_parameters",
	"topic_permissions", "rabbit_version", "rabbitmq_version"}

// IsDefinitions recognises an export of definitions, and lists of queues or policies from the management API.
func IsDefinitions(t *source.Tree) bool {
	if t.Kind == source.List && len(t.List) > 0 {
		first := t.List[0]
		return (first.Has("pattern") && first.Has("definition")) || (first.Has("name") && first.Has("vhost") && first.Has("durable"))
	}
	found := 0
	for _, k := range t.Keys {
		if slices.Contains(definitionKeys, k.Name) {
			found++
		}
	}
	return found > 0 && 2*found >= len(t.Keys)
}

// ReadDefinitions reads an export of definitions, or a list of queues or policies from the management API.
func (r *Reader) ReadDefinitions(t *source.Tree) {
	b := &r.Out.Definitions
	if b.At.IsZero() {
		b.At = t.At
	}
	listed := t.Kind == source.List // by the management API, which tells the type that a queue has
	if listed {
		whole := source.Object(t.At)
		name := "queues"
		if t.List[0].Has("pattern") {
			name = "policies"
		}
		whole.Set(source.Key{Name: name, At: t.At, Value: t})
		t = whole
	}
	for _, name := range []string{"rabbit_version", "rabbitmq_version"} {
		if v := t.Get(name); v != nil && b.Version.Number == "" {
			b.Version = product.PlainVersion("rabbitmq", v)
			b.Version.Stamp = true
		}
	}
	for _, v := range t.Items("vhosts") {
		for _, path := range [][]string{{"default_queue_type"}, {"metadata", "default_queue_type"}} {
			if kind := r.QueueType(v.Get(path...)); kind != "" {
				b.SetDefaultType(v.Str("name"), kind)
			}
		}
	}
	r.readQueues(t, listed)
	for _, x := range t.Items("exchanges") {
		b.SetExchange(x.Str("vhost"), x.Str("name"), x.Str("type"))
	}
	for _, x := range t.Items("bindings") {
		if x.Str("destination_type") == "queue" {
			b.Bindings = append(b.Bindings, deployment.Binding{Vhost: x.Str("vhost"), Exchange: x.Str("source"), Queue: x.Str("destination"),
				Key: x.Str("routing_key"), At: x.PlaceOf("routing_key")})
		}
	}
	for _, p := range t.Items("policies") {
		b.Policies = append(b.Policies, PolicyOf(p, p.Str("apply-to"), p.Get("definition")))
	}
	for _, p := range t.Items("parameters") {
		if p.Str("component") == "operator_policy" {
			operator := PolicyOf(cmp.Or(p.Get("value"), p), p.Str("value", "apply-to"), p.Get("value", "definition"))
			operator.Name, operator.Vhost = p.Str("name"), p.Str("vhost")
			b.Operator = append(b.Operator, operator)
		} else if p.Str("component") != "" {
			r.Log.Skip(p.At, p.Str("component"), "shovels, federation and limits of virtual hosts are not simulated")
		}
	}
}

// readQueues reads the queues of definitions, or those that the management API has listed.
func (r *Reader) readQueues(t *source.Tree, listed bool) {
	b := &r.Out.Definitions
	known := len(b.Queues)
	for _, q := range t.Items("queues") {
		r.Queue(q, q.Str("durable") != "false")
		if QueueType(q.Str("arguments", "x-queue-type")) == "quorum" && (q.Str("durable") == "false" || q.Str("auto_delete") == "true") {
			r.Log.Assume("rabbitmq", q.At, "queues", "RabbitMQ rejects a quorum queue that is not durable or has auto_delete; it is simulated as a durable one")
		}
		if vhost := q.Str("vhost"); vhost != "" && vhost != "/" && t.Has("vhosts") && !source.Unset(vhost) &&
			!slices.ContainsFunc(t.Items("vhosts"), func(v *source.Tree) bool { return v.Str("name") == vhost }) {
			r.Log.Assume("rabbitmq", t.PlaceOf("vhosts"), "vhosts",
				"a queue is in a virtual host that is not listed, so the import fails unless it exists; it is assumed to exist")
		}
		if kind := QueueType(q.Str("type")); !listed && kind != "" && kind != "classic" && !q.Has("arguments", "x-queue-type") && b.Version.Number == "" {
			r.Log.Assume("rabbitmq", q.PlaceOf("type"), "type", "an import takes a queue's type from the argument x-queue-type, which is not set; this type is assumed")
		}
	}
	for _, q := range b.Queues[known:] {
		q.Listed = listed
	}
	b.Queues = preferListed(b.Queues)
}

// preferListed drops the definition of each queue that the management API lists too.
func preferListed(queues []*deployment.Queue) []*deployment.Queue {
	running := map[[2]string]bool{}
	for _, q := range queues {
		if q.Listed {
			running[[2]string{q.Vhost, q.Name}] = true
		}
	}
	return slices.DeleteFunc(queues, func(q *deployment.Queue) bool { return !q.Listed && running[[2]string{q.Vhost, q.Name}] })
}

// Queue reads a queue of definitions or of the topology operator, and returns it.
func (r *Reader) Queue(q *source.Tree, durable bool) *deployment.Queue {
	out := &deployment.Queue{Name: q.Str("name"), Vhost: q.Str("vhost"), Cluster: ClusterReference(q), Durable: durable, At: q.At,
		AutoDelete: q.Str("auto_delete") == "true" || q.Str("autoDelete") == "true",
		Kind:       cmp.Or(r.QueueType(q.Get("arguments", "x-queue-type")), r.QueueType(q.Get("type")))}
	out.Durable = durable || out.Kind == "quorum" || out.Kind == "stream"
	out.Items = slices.DeleteFunc(q.Settings("arguments"), func(it source.Item) bool { return it.Name == "x-queue-type" })
	r.queueMembers(out, q)
	if q.Str("exclusive") != "true" && !strings.HasPrefix(out.Name, "amq.gen-") && q.Str("type") != "rabbit_mqtt_qos0_queue" {
		r.Out.Definitions.Queues = append(r.Out.Definitions.Queues, out)
	}
	return out
}

// queueMembers reads the members that the management API lists for a quorum queue or stream. They count instead of the
// number with which it was declared.
func (r *Reader) queueMembers(q *deployment.Queue, listed *source.Tree) {
	members, size := listed.Items("members"), map[string]string{"quorum": product.GroupSize, "stream": product.StreamSize}[q.Kind]
	if len(members) == 0 || size == "" {
		return
	}
	q.Items = append(q.Items.Without(size), source.Item{Name: size, Value: strconv.Itoa(len(members)), At: listed.PlaceOf("members"), As: "members"})
	for _, node := range members {
		if len(r.Out.Definitions.Members) < source.MaxServers && !slices.Contains(r.Out.Definitions.Members, node.Str()) {
			r.Out.Definitions.Members = append(r.Out.Definitions.Members, node.Str())
		}
	}
	if online := len(listed.Items("online")); listed.Has("online") && online < len(members) {
		r.Log.Assume("rabbitmq", listed.PlaceOf("online"), "online", "a queue has only %d of %d members online; it is simulated with all", online, len(members))
	}
}

// ClusterReference returns the RabbitmqCluster that a resource of the topology operator names.
func ClusterReference(spec *source.Tree) string { return spec.Str("rabbitmqClusterReference", "name") }

// QueueType reads the type of a queue, and rejects one that RabbitMQ does not have.
func (r *Reader) QueueType(t *source.Tree) string {
	switch text := t.Str(); {
	case QueueType(text) != "" || text == "" || text == "undefined" || text == "rabbit_mqtt_qos0_queue":
	case source.Unset(text):
		r.Log.Undetermined("rabbitmq", t.At, "x-queue-type")
	default:
		r.Log.Fail(t.At, "x-queue-type", "%s is not a queue type; use classic, quorum or stream", source.Shown(text))
	}
	return QueueType(t.Str())
}

// QueueType reads the type of a queue, which the broker also writes as the name of a module.
func QueueType(text string) string {
	text = strings.TrimSuffix(strings.TrimPrefix(strings.ToLower(text), "rabbit_"), "_queue")
	if text == "classic" || text == "quorum" || text == "stream" {
		return text
	}
	return ""
}

// PolicyOf reads a policy, with the keys of its definition.
func PolicyOf(p *source.Tree, applyTo string, definition *source.Tree) *deployment.Policy {
	out := &deployment.Policy{Name: p.Str("name"), Vhost: p.Str("vhost"), Pattern: p.Str("pattern"), ApplyTo: applyTo, Priority: p.Num(0, "priority"),
		Cluster: ClusterReference(p), At: p.At}
	if definition != nil && definition.Kind == source.Scalar { // rabbitmqctl --formatter json writes it as a text
		definition = (&source.Notes{}).ReadJSON(definition.Text, definition.At)
	}
	for _, k := range definition.Pairs() {
		it := source.Item{Name: k.Name, Value: k.Value.Text, At: k.At}
		if k.Value.Kind == source.List {
			it.Value = strings.TrimSpace(source.Words(k.Value))
		}
		out.Items = append(out.Items, it)
	}
	return out
}

var scopes = []string{"all", "queues", "exchanges", "classic_queues", "quorum_queues", "streams"}

// policyRow reads a line of rabbitmqctl list_policies; nil if it is none. Before 3.7 the pattern stood behind the scope.
func policyRow(line string) []string {
	row := strings.Split(line, "\t")
	if len(row) != 6 || !strings.HasPrefix(row[4], "{") {
		return nil
	}
	if slices.Contains(scopes, row[2]) && !slices.Contains(scopes, row[3]) {
		row[2], row[3] = row[3], row[2]
	}
	return row
}

// ListsPolicies recognises the output of rabbitmqctl list_policies.
func ListsPolicies(text string) bool {
	return slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return policyRow(line) != nil })
}

// ListedPolicies reads the output of rabbitmqctl list_policies.
func (r *Reader) ListedPolicies(text string, at source.Place) {
	r.Out.Definitions.At = at
	for i, line := range strings.Split(text, "\n") {
		if row := policyRow(line); row != nil {
			where := at.Below(i, line)
			p := PolicyOf(&source.Tree{At: where}, row[3], r.Log.ReadJSON(row[4], where))
			p.Vhost, p.Name, p.Pattern = row[0], row[1], row[2]
			p.Priority, _ = strconv.Atoi(row[5])
			r.Out.Definitions.Policies = append(r.Out.Definitions.Policies, p)
		}
	}
}

// QueueTable matches the output of rabbitmqctl list_queues, whose columns vary and usually lack the members.
var QueueTable = lazyregexp.New(`\A(?:Timeout: .*\n)?(?:Listing queues .*\.\.\.|name\t\w+(?:\t\w+)*\n)`)

// EmbeddedDefinitions reads definitions that are mounted or stand in a chart's values. Templates in them usually
// stand for user names and passwords, so each is read as a placeholder.
func (r *Reader) EmbeddedDefinitions(text string, at source.Place) {
	if r.Out.Defined[at] { // several nodes mount the same file
		return
	}
	r.Out.Defined[at] = true
	if !r.Log.AdmitsData(text, at) {
		return
	}
	text = source.QuotedTemplate.ReplaceAllStringFunc(text, func(t string) string {
		if strings.Contains(t, `":`) { // the end of nested JSON objects
			return t
		}
		return "${" + strings.Repeat("_", len(t)-3) + "}"
	})
	var syntax source.Notes
	doc := syntax.ReadJSON(text, at)
	if doc == nil {
		fault := source.Place{File: at.File, Line: syntax.Problems[0].Line, Col: syntax.Problems[0].Col}
		doc = syntax.ReadJSON(StrictJSON(text), at)
		if doc == nil {
			r.Log.Unread("rabbitmq", fault, "", "the definitions are a template or not valid JSON, so their queues and policies were not read")
			return
		}
		r.Log.Assume("rabbitmq", fault, "",
			"RabbitMQ 3.11 and later reject comments, trailing commas and unknown escapes in JSON; the definitions were read in spite of them")
	}
	if IsDefinitions(doc) {
		r.ReadDefinitions(doc)
	}
}

var jsonComment = lazyregexp.New(`"(?:\\.|[^"\\])*"|//.*|/\*(?s:.*?)\*/`)

var trailingComma = lazyregexp.New(`("(?:\\.|[^"\\])*")|,(\s*[\]}])`)

var jsonEscape = lazyregexp.New(`(\\["\\/bfnrtu])|(\\)`)

// StrictJSON removes what jsx, RabbitMQ's parser before 3.11 (rabbitmq-server#5356), allows beyond JSON: comments, trailing
// commas and unknown escapes. The lines keep their numbers.
func StrictJSON(text string) string {
	text = jsonComment.ReplaceAllStringFunc(text, func(token string) string {
		if token[0] == '"' {
			return jsonEscape.ReplaceAllString(token, "$1$2$2")
		}
		return strings.Repeat("\n", strings.Count(token, "\n"))
	})
	return trailingComma.ReplaceAllString(text, "$1$2")
}
