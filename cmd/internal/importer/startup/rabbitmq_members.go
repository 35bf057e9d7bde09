package startup

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file checks that RabbitMQ nodes can form a cluster. A shared Erlang cookie allows it, but only peer
// discovery or rabbitmqctl join_cluster does it.

// checkJoinCommand warns of a join_cluster of the container's own node that lacks the commands around it. Since 3.13.0,
// the command stops a running application itself, and restarts it only in that case (rabbit_db_cluster:join/2).
func (s serverCheck) checkJoinCommand() {
	calls := s.OwnCalls()
	i := slices.IndexFunc(calls, func(c *shell.Call) bool { return c.Name == "rabbitmqctl" && c.Has("join_cluster") })
	if i < 0 || s.Trace.Incomplete() {
		return
	}
	stopped := slices.ContainsFunc(calls[:i], func(c *shell.Call) bool { return c.Has("stop_app") })
	number := s.Machine.Version.Number // the tag 3 stands for 3.13
	switch join := (source.Item{Name: "join_cluster", At: calls[i].At}); {
	case !stopped && strings.Contains(number, ".") && models.CompareVersions(number, "3.13") < 0:
		s.r.broken(s.Machine, join, "the command fails unless rabbitmqctl stop_app precedes it; the node is simulated as a member")
	case stopped && !slices.ContainsFunc(calls[i:], func(c *shell.Call) bool { return c.Has("start_app") || shell.Starts(c) }):
		s.r.broken(s.Machine, join, "no rabbitmqctl start_app follows, so the node stays stopped; it is simulated as running")
	}
}

// sharedMode matches an octal mode that gives the group or others access.
var sharedMode = lazyregexp.New(`^0?[0-7]([1-7][0-7]|0[1-7])$`)

// checkCookieMode warns of a cookie file that others than its owner may access, which Erlang refuses (check_attributes
// in auth.erl). The mode of a file on the host is not known.
func (s serverCheck) checkCookieMode() {
	if !s.CookieInFile {
		return
	}
	for _, c := range slices.Backward(s.Trace.Calls) {
		text := shell.Joined(c.Args)
		if c.Name != "chmod" || (!strings.Contains(text, "cookie") && !source.Unset(text)) {
			continue
		}
		if image.CookieWord.MatchString(text) && slices.ContainsFunc(shell.TextsOf(c.Args), sharedMode.MatchString) {
			s.r.suspect(s.Machine, source.Item{Name: c.Name, At: c.At}, stops, i18n.T("Erlang refuses a cookie file that the group or others can access"))
		}
		return
	}
	for _, m := range slices.Concat(s.Mounts, s.Layers) {
		// no node has started there
		if m.Target == "/var/lib/rabbitmq" && m.Source != "" && s.Machine.Cookie.At == m.At && len(s.r.Files.Entries(m.At, path.Join(m.Source, "mnesia"))) == 0 {
			m.Source, m.Target = path.Join(m.Source, ".erlang.cookie"), path.Join(m.Target, ".erlang.cookie")
		}
		if path.Base(m.Target) == ".erlang.cookie" && !source.Within(m.Target, "/tmp") && m.Source != "" &&
			m.Files == nil && m.Written == nil && !m.Chmod && s.r.Files.Exists(m.At, m.Source) {
			s.r.Log.Assume("rabbitmq", m.At, ".erlang.cookie",
				"the node starts only if this file has mode 600 or 400, which Git does not preserve and no command sets; such a mode is assumed")
			return
		}
	}
}

var (
	pluginComment = lazyregexp.New(`%.*`)
	// pluginList matches what rabbit_plugins:read_enabled accepts: one list of atoms, or nothing.
	pluginList = lazyregexp.New(`^\s*(\[\s*('?\w+'?\s*(,\s*'?\w+'?\s*)*)?\]\s*\.\s*)?$`)
)

// checkPluginList warns of an enabled_plugins that the node cannot parse.
func (s serverCheck) checkPluginList() {
	f, mounted := s.Named("/etc/rabbitmq/enabled_plugins")
	if !mounted {
		return
	}
	if d := s.r.images.Content(f); d != nil && d.Base == "" {
		if text := source.Revealed(d.Text()); !source.Unset(text) && !pluginList.MatchString(pluginComment.ReplaceAllString(text, "")) {
			s.r.suspect(s.Machine, source.Item{Name: "enabled_plugins", At: d.Start()}, stops,
				i18n.T("the file is not one Erlang list that ends with a full stop"))
		}
	}
}

// checkDiscoveryPlugin warns of a backend of peer discovery whose plugin nothing enables.
func (s serverCheck) checkDiscoveryPlugin() {
	backend := s.Machine.Items.Find("cluster_formation.peer_discovery_backend")
	if backend == nil || s.Preset.Name != "rabbitmq" || s.Trace.Incomplete() || s.LacksFiles() {
		return
	}
	plugin := "rabbitmq_peer_discovery_" + strings.TrimPrefix(backend.Value, "rabbit_peer_discovery_")
	if !pluginBackend.MatchString(plugin) {
		return
	}
	var texts []string
	for _, it := range s.Env {
		texts = append(texts, it.Name, it.Value)
	}
	for _, call := range s.Trace.Calls {
		texts = append(texts, shell.Joined(call.Args))
	}
	if f, mounted := s.Named("/etc/rabbitmq/enabled_plugins"); mounted {
		d := s.r.images.Content(f)
		if d == nil || d.Base != "" {
			return
		}
		texts = append(texts, source.Revealed(d.Text()))
	}
	if all := strings.Join(texts, " "); !strings.Contains(all, plugin) && !strings.Contains(all, "PLUGINS") && !strings.Contains(all, source.UnknownValue) {
		s.r.broken(s.Machine, *backend, "nothing enables the plugin %s, without which the node does not start; it is simulated as running", plugin)
	}
}

var pluginBackend = lazyregexp.New(`_(k8s|consul|etcd|aws)$`)

// checkDiscovery warns of a member of a Compose project that the others cannot address, and of a discovery that is not checked.
func (r *Runner) checkDiscovery(m, first *deployment.Machine) {
	backend := cmp.Or(m.Items.Find("cluster_formation.peer_discovery_backend"), m.Items.Find("cluster_formation.backend"))
	if m.Network == nil && (backend == nil || !registryBackend.MatchString(backend.Value)) {
		return
	}
	_, host, _ := strings.Cut(m.Node.Name, "@")
	listed := slices.DeleteFunc(m.Links(), func(l deployment.Link) bool { return !strings.HasPrefix(l.Item.Name, "cluster_formation.") })
	switch {
	case m.Node.LongNames && host != "" && !strings.Contains(host, "."):
		r.suspect(m, source.Item{Name: "RABBITMQ_USE_LONGNAME"},
			"with long names, Erlang connects only to hosts with a dot in their name, so the nodes do not reach each other; they are simulated as one cluster")
	case m.Node.LongNames != first.Node.LongNames && m.Complete && first.Complete:
		r.broken(m, source.Item{Name: "RABBITMQ_USE_LONGNAME"},
			"only one of %s and %s uses long names, so they cannot join each other; they are simulated as one cluster", m.Label(), first.Label())
	case backend != nil && deployment.DiscoversPeers(*backend):
		r.Log.Assume("rabbitmq", backend.At, backend.Name, "what this peer discovery finds depends on more than the files; the nodes are assumed to form one cluster")
	case len(listed) > 0 && host != "" && len(m.Node.Targets) == 0 && !slices.ContainsFunc(listed, func(l deployment.Link) bool {
		return source.Unset(l.Host) || deployment.ShortHost(l.Host) == deployment.ShortHost(host)
	}):
		r.Log.Assume("rabbitmq", listed[0].Item.At, "cluster_formation.classic_config.nodes",
			"the list lacks the node itself, so whether it joins depends on the version and the order in which the nodes start; it is simulated as a member")
	}
}

// registryBackend matches the backends of peer discovery that ask a service which is not simulated.
var registryBackend = lazyregexp.New(`(^|_)(consul|etcd|aws)$`)

// hostBackend matches the backends of peer discovery that find only hosts. A node puts its own prefix before each
// (rabbit_peer_discovery:append_node_prefix).
var hostBackend = lazyregexp.New(`(^|_)(dns|k8s|aws)$`)

// checkPrefixes warns of nodes that discover each other's hosts and have different names before the @.
func (r *Runner) checkPrefixes(c RabbitMQ) {
	nodes := c.Nodes
	if len(nodes) == 0 || r.Out.Joined {
		return
	}
	first := nodes[0].Node.Prefix.Value
	for _, m := range nodes {
		own := m.Node.Prefix
		discovers := slices.ContainsFunc(m.Items, func(it source.Item) bool { return deployment.DiscoversPeers(it) && hostBackend.MatchString(it.Value) })
		perPod := m.Count > 1 && (strings.Contains(own.Value, deployment.PodName) || strings.Contains(own.Value, deployment.PodIndex))
		if discovers && len(m.Node.Targets) == 0 && (perPod || (own.Value != first && own.Value != "" && first != "" && !source.Unset(own.Value+first))) {
			r.broken(m, own, "this peer discovery needs the same name before the @ on all nodes, so they do not find each other; they are simulated as one cluster")
			return
		}
	}
}

// checkPublished reports a container in which the nodes on other hosts cannot look up the port of its node.
func (r *Runner) checkPublished(m *deployment.Machine, nodes []*deployment.Machine) {
	if !m.ClosedAt.IsZero() && m.Host != nodes[0].Host {
		r.suspect(m, source.Item{Name: "ports", At: m.ClosedAt},
			"port 4369 is not published, so nodes on other hosts reach this one only through an overlay network; they are simulated as one cluster")
	}
}

// checkDefinitionsSyntax reports definitions that the node loads and cannot parse.
func (s serverCheck) checkDefinitionsSyntax() {
	for _, f := range s.Definitions {
		if number := s.Machine.Version.Number; strings.Contains(number, ".") && models.CompareVersions(number, "3.11") < 0 {
			f.Text = native.StrictJSON(f.Text)
		}
		if !source.Unset(f.Text) && (&source.Notes{}).ReadJSON(f.Text, f.Setting.At) == nil {
			s.r.suspect(s.Machine, f.Setting, stops, i18n.T("the definitions are not valid JSON"))
		}
	}
}

// checkOwnName reports a name with which a node of the official image does not start, or is not reached.
func (s serverCheck) checkOwnName() {
	env, n, name := s.StartEnv, s.Machine.Node, s.Machine.Node.Name
	if !s.IsPlainNode() || name == "" || !strings.Contains(n.Written.Value, "@") {
		return
	}
	if it := env.Find("RABBITMQ_NODENAME"); it != nil && !n.LongNames && strings.Contains(name[strings.Index(name, "@"):], ".") {
		s.r.suspect(s.Machine, *it,
			"a name with dots needs RABBITMQ_USE_LONGNAME=true, without which other nodes and rabbitmqctl do not reach the node; it is simulated as reachable")
	}
	if _, host, _ := strings.Cut(name, "@"); s.Machine.Isolated() && !deployment.Loopback(host) &&
		s.Network.Extra[host] == "" && !s.Definition.Has("domainname") &&
		!deployment.AnswersTo(s.Hosts, host) && !deployment.AnswersTo(s.Hosts, deployment.ShortHost(host)) && !s.Network.Swarm &&
		deployment.HostLabel.MatchString(host) && !strings.Contains(host, "_"+s.Name+"_") && !strings.Contains(host, "-"+s.Name+"-") {
		s.r.suspect(s.Machine, source.Item{Name: n.Prefix.Name, At: n.Prefix.At},
			"%s is not a name of this container, so the node does not start; it is simulated as running", host)
	}
}

// checkJoinTarget reports a command or a variable that is meant to join another node and does not.
func (s serverCheck) checkJoinTarget() {
	for _, c := range s.Trace.Calls {
		target, own := image.JoinTarget(c)
		if _, host, _ := strings.Cut(target, "@"); own && host == "" && !source.Unset(target) && !c.Conditional && s.Network != nil {
			s.r.suspect(s.Machine, source.Item{Name: "join_cluster", At: c.At}, "the command names no NODE@HOST, so the node does not join; it is simulated as a member")
		}
	}
	for _, l := range s.Machine.Node.Targets {
		if l.Item.Name == "RABBITMQ_CLUSTER_NODE_NAME" && cmp.Or(s.StartEnv.Get("RABBITMQ_NODE_TYPE"), "stats") == "stats" {
			s.r.broken(s.Machine, l.Item, "the image joins a cluster only if RABBITMQ_NODE_TYPE is queue-disc or queue-ram; the node is simulated as a member")
		}
	}
}

// checkCookie warns of a node whose Erlang cookie is not that of the others.
func (r *Runner) checkCookie(m *deployment.Machine, nodes []*deployment.Machine) {
	if first := nodes[0].Cookie.Value; first != "" && m.Cookie.Value != "" && m.Cookie.Value != first && !source.Unset(first+m.Cookie.Value) {
		r.broken(m, m.Cookie,
			"%s and %s have different Erlang cookies, so they cannot join each other; they are simulated as one cluster", m.Label(), nodes[0].Label())
	}
	if m.Node.OwnCookie {
		r.broken(m, source.Item{Name: "RABBITMQ_ERLANG_COOKIE"},
			"nothing gives the node an Erlang cookie, so it generates its own and cannot join; the nodes are simulated as one cluster")
	} else if m.Node.UnseenCookie && m.Cookie.Value == "" &&
		!slices.ContainsFunc(nodes, func(o *deployment.Machine) bool {
			return o != m && o.Store != "" && path.Dir(o.Store) == path.Dir(m.Store)
		}) {
		r.Log.Assume("rabbitmq", m.At, m.Name, "no variable or file gives the node an Erlang cookie that its image uses; the nodes are assumed to have the same one")
	}
}

// checkMemberNames warns of a node that has the name of another, or calls the others by names that they do not have.
func (r *Runner) checkMemberNames(m *deployment.Machine, nodes []*deployment.Machine) {
	if i := slices.IndexFunc(nodes, func(o *deployment.Machine) bool { return o.Node.Name == m.Node.Name }); m.Node.Name != "" &&
		nodes[i] != m && m.Network != nil {
		r.broken(m, source.Item{Name: m.Name},
			"%s and %s have the same node name, so they cannot join each other; they are simulated as one cluster", m.Label(), nodes[i].Label())
	}
	r.checkLinks(m, m.Links(), nodes)
	for _, l := range m.Links() {
		r.checkNodeLink(m, nodes, l)
	}
}

// checkNodeLink compares the name by which a node calls another with the name that this one has.
func (r *Runner) checkNodeLink(m *deployment.Machine, nodes []*deployment.Machine, l deployment.Link) {
	target, _ := m.Reached(l, nodes)
	if target == nil && m.Network != nil && m.Network.Extra[l.Host] == "" && !deployment.HostLabel.MatchString(l.Host) {
		r.Log.Assume("rabbitmq", l.Item.At, l.Item.Name, "the files do not show which node this is; it is assumed to be a member")
	}
	if name, _, _ := strings.Cut(cmp.Or(target, &deployment.Machine{}).Node.Name, "@"); name != "" && l.ID != name && l.ID != l.Host && !source.Unset(l.ID) &&
		!slices.ContainsFunc(nodes, func(o *deployment.Machine) bool { return strings.HasPrefix(o.Node.Name, l.ID+"@"+l.Host) }) {
		r.broken(m, l.Item, "the node of %s is called %s, so the others do not find it; it is simulated as a member", target.Label(), source.Short(target.Node.Name))
	} else if target != nil && (target.Node.Random || (target.Node.Name != "" && deployment.ShortHost(target.Node.Name) != deployment.ShortHost(l.Host))) {
		r.broken(m, l.Item, "the node of %s has another name, because its hostname: is not %s, so the others do not find it; it is simulated as a member",
			target.Label(), source.Short(l.Host))
	} else if name := cmp.Or(target, &deployment.Machine{}).Node.Name; name != "" && !strings.HasSuffix(name, "@"+l.Host) &&
		!source.Unset(l.Host) && (!target.Node.LongNames || l.ID != l.Host) &&
		!slices.ContainsFunc(nodes, func(o *deployment.Machine) bool { return strings.HasSuffix(o.Node.Name, "@"+l.Host) }) {
		r.suspect(m, l.Item, "the node of %s is called %s, so the others do not find it; it is simulated as a member", target.Label(), source.Short(name))
	}
}

// checkDiscoveries applies checkDiscovery to each node, or to the one that stands for the replicas of a service.
func (r *Runner) checkDiscoveries(c RabbitMQ) {
	switch {
	case !c.Joining:
	case len(c.Nodes) > 1:
		for _, m := range c.Nodes {
			r.checkDiscovery(m, c.Nodes[0])
		}
	default:
		r.checkDiscovery(c.First, c.First)
	}
}
