package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var joinVariable = lazyregexp.New(`CLUSTER(ED|_WITH|_NODE|_DISC|_FORM|ING|$)|JOIN|SEED|AUTOCLUSTER`)

// CookieWord matches the file or the option with an Erlang cookie.
var CookieWord = lazyregexp.New(`erlang\.cookie|setcookie`)

// describeNode fills in the rabbitNode of a container.
func (s *Server) describeNode(env source.Items) {
	n := &s.Machine.Node
	name := cmp.Or(env.Get("RABBITMQ_NODENAME"), env.Get("RABBITMQ_NODE_NAME"), env.Get("NODENAME"), "rabbit")
	plain := s.IsPlainNode()
	n.Prefix = *cmp.Or(env.Find("RABBITMQ_NODENAME"), env.Find("RABBITMQ_NODE_NAME"), env.Find("NODENAME"), &source.Item{Name: "RABBITMQ_NODENAME", At: s.At})
	n.Written = n.Prefix
	n.Prefix.Value, _, _ = strings.Cut(name, "@")
	longNames := !strings.EqualFold(cmp.Or(env.Get("RABBITMQ_USE_LONGNAME"), env.Get("USE_LONGNAME"), "false"), "false")
	n.LongNames, n.OwnPort = longNames, env.Has("RABBITMQ_NODE_PORT") || env.Has("RABBITMQ_NODE_PORT_NUMBER") || env.Has("NODE_PORT")
	s.nameNode(name, plain, longNames)
	if it := env.Find("CLEANUP_WARN_ONLY"); it != nil && it.Value == "false" && env.Get("AUTOCLUSTER_CLEANUP") == "true" &&
		(s.Preset.Name != "rabbitmq" || s.Built != nil) {
		s.r.Log.Assume("rabbitmq", it.At, it.Name, "this setting can change the result, and it is not simulated")
	}
	var mentions, other []string
	s.Definition.Walk(func(t *source.Tree) { other = append(other, t.Text) })
	for _, it := range slices.Concat(env, s.Machine.Items) {
		mentions, other = append(mentions, it.Value), append(other, it.Name)
	}
	for _, call := range s.Trace.Calls {
		other = append(other, shell.Joined(call.Args))
		if call.Has("join_cluster") {
			mentions = append(mentions, shell.Joined(call.Args))
			target, own := JoinTarget(call)
			if id, host, _ := strings.Cut(target, "@"); own && host != "" {
				n.Targets = append(n.Targets, deployment.Link{ID: id, Host: host, Item: source.Item{Name: "join_cluster", At: call.At}})
			}
		}
	}
	s.readJoinVariables(env, name)
	for _, m := range s.Mounts { // the home directory may hold a cookie
		other, plain = append(other, m.Target), plain && !source.Within("/var/lib/rabbitmq", m.Target)
	}
	n.Mentions = strings.Join(mentions, " ") + " "
	s.noteUnseenCookie(env)
	n.OwnCookie = plain && !strings.Contains(strings.ToLower(strings.Join(other, " ")+n.Mentions), "cookie")
}

// nameNode finds the full name of the node, as far as the files show it.
func (s *Server) nameNode(name string, plain, longNames bool) {
	n := &s.Machine.Node
	switch {
	case source.Unset(name + s.Hostname):
	case strings.Contains(name, "@"):
		n.Name = name
	case plain && s.Hostname != "":
		n.Name = name + "@" + s.Hostname
		if !longNames {
			n.Name = name + "@" + strings.Split(s.Hostname, ".")[0]
		}
	default:
		n.Random = plain && s.Network.Namespace != deployment.HostNamespace
	}
}

// readJoinVariables adds the nodes that the variables of some images make this one join.
func (s *Server) readJoinVariables(env source.Items, name string) {
	n := &s.Machine.Node
	if it := env.Find("RABBITMQ_CLUSTER_NODE_NAME"); it != nil && s.Preset.Name == "bitnami/rabbitmq" && it.Value != "" && it.Value != name {
		id, host, _ := strings.Cut(it.Value, "@")
		n.Targets = append(n.Targets, deployment.Link{ID: id, Host: cmp.Or(host, id), Item: *it})
	}
	if it := env.Find("CLUSTER_WITH"); it != nil && s.UnknownImage() && len(n.Targets) == 0 &&
		deployment.HostLabel.MatchString(it.Value) && !deployment.AnswersTo(s.Hosts, it.Value) {
		n.Targets = append(n.Targets, deployment.Link{ID: "rabbit", Host: it.Value, Item: *it})
	}
}

// noteUnseenCookie notes whether the files show no cookie that a known image uses.
func (s *Server) noteUnseenCookie(env source.Items) {
	n := &s.Machine.Node
	if s.Network != nil && s.Preset.Name != "" && !s.Trace.Incomplete() && !s.LacksFiles() {
		n.UnseenCookie = !s.Env.Has("RABBITMQ_ERLANG_COOKIE") && !env.Has("RABBITMQ_ERL_COOKIE") &&
			!slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return CookieWord.MatchString(m.Target) }) &&
			!CookieWord.MatchString(n.Mentions+s.r.ScriptsOf(s.Container)+shell.Joined(s.CommandLine())+shell.Joined(cmp.Or(s.Built, &deployment.Image{}).Words)) &&
			!s.Machine.Items.Has("erlang_cookie") && !s.Definition.Has("secrets")
	}
}

// mountedCookie returns the cookie in a mounted file or home directory; none if there is no such file.
func (s *Server) mountedCookie() (cookie source.Item) {
	const name = ".erlang.cookie"
	for _, m := range s.Mounts {
		switch {
		case s.Network == nil || m.Source == "" || m.Written != nil || m.Files != nil:
		case path.Base(m.Target) == name:
			text, _, _ := s.r.Files.Open(m.At, m.Source)
			return source.Item{Name: name, Value: strings.TrimSpace(text), At: m.At}
		case m.Target == "/var/lib/rabbitmq" && s.Machine.Node.UnseenCookie:
			text, _, _ := s.r.Files.Open(m.At, path.Join(m.Source, name))
			cookie = source.Item{Name: name, Value: strings.TrimSpace(text), At: m.At}
		}
	}
	return cookie
}

// joining says whether the node of a container joins others. env includes the variables of rabbitmq-env.conf.
func (s *Server) joining(env source.Items) deployment.Joining {
	readsVariables := s.Preset.Name != "rabbitmq" || s.Trace.Incomplete()
	unread := func(f deployment.MountedFile) bool { return !s.Visited[f.Path()] && !s.Trace.Files[f.Path()] }
	switch {
	case slices.ContainsFunc(s.Machine.Items, deployment.DiscoversPeers), readsVariables && s.Count(joinVariable) > 0, env.Has("AUTOCLUSTER_TYPE"),
		slices.ContainsFunc(s.Trace.Calls, func(c *shell.Call) bool { return c.Has("join_cluster") }):
		return deployment.JoinsSurely
	case s.Preset.Name == "" || s.Trace.Incomplete() || s.Linked || (!s.Pod && slices.ContainsFunc(s.Machine.Items, deployment.FormsCluster)) ||
		s.LacksFiles() || slices.ContainsFunc(s.Files, unread):
		return deployment.JoinsPerhaps
	}
	return deployment.JoinsNot
}

// IsPlainNode says that the server is a Compose service of RabbitMQ's official image, of which everything was read.
func (s *Server) IsPlainNode() bool {
	return s.Preset.Name == "rabbitmq" && s.Network != nil && !s.Trace.Incomplete() && !s.LacksFiles()
}

// JoinTarget returns the node that a join_cluster names. own says that the call is one for the node in its own container.
func JoinTarget(c *shell.Call) (target string, own bool) {
	operands := c.Operands("-n", "--node", "-t", "--timeout", "--erlang-cookie")
	return source.FirstOr(operands[min(1, len(operands)):], ""), c.Has("join_cluster") && c.Option("-n", "--node") == "" && c.Name == "rabbitmqctl"
}
