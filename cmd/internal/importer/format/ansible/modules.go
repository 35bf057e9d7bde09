package ansible

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file evaluates the modules of Ansible that can configure a broker.

// task is a task for one host and one item.
type task struct {
	scope
	definition *source.Tree
	module     source.Key
}

// modules are the evaluated modules by their short names.
var modules = map[string]func(*task){}

func init() {
	for names, run := range map[string]func(*task){
		"block": (*task).block, "include include_tasks import_tasks": (*task).include, "include_role import_role": (*task).includeRole,
		"include_vars": (*task).includeVariables, "set_fact": (*task).setFacts, "template copy synchronize": (*task).copy,
		"lineinfile replace blockinfile ini_file": (*task).edit, "shell command raw script": (*task).command, "file": (*task).link,
		"get_url unarchive apt_repository yum_repository apt yum dnf package zypper service systemd systemd_service": (*task).install,
		"docker_container podman_container":                            (*task).container,
		"docker_compose docker_compose_v2 docker_service docker_stack": (*task).project,
		"fail assert": (*task).checkFailure,
		"k8s":         (*task).resources, "helm": (*task).release, "kafka_topic kafka_topics kafka_lib": (*task).topics,
		"rabbitmq_policy rabbitmq_queue rabbitmq_exchange rabbitmq_binding rabbitmq_plugin": (*task).declare,
	} {
		for _, name := range strings.Fields(names) {
			modules[name] = run
		}
	}
}

func (t *task) is(name string) bool { return strings.HasSuffix("."+t.module.Name, "."+name) }

var serverState = lazyregexp.New(`/api/(queues|policies|definitions|operator-policies)|rabbitmq_(parameter|global_parameter)|kafka_\w+|default_queue_type`)

// unknown names a task whose module is not evaluated, if it touches the files or the state of a server.
func (t *task) unknown() {
	text, config := t.module.Name[strings.LastIndexByte(t.module.Name, '.')+1:], false
	touches := serverState.MatchString(text)
	args := t.arguments()
	args.Walk(func(value *source.Tree) {
		config = config || (source.IsConfig(value.Text) && host.ServerPath.MatchString(value.Text) && !strings.Contains(value.Text, "://"))
		touches = touches || (strings.Contains(value.Text, "/api/") && serverState.MatchString(value.Text) && args.Has("body"))
	})
	name, _ := source.SplitImage(args.Str("image"))
	if config || touches || args.Has("default_queue_type") || (product.Name.MatchString(name) && !product.Companion.MatchString(name)) {
		t.r.Log.Unread("", t.module.At, t.module.Name, "this command was not read, and it can change the configuration")
	}
}

// arguments returns the evaluated arguments. Of a text, words without = become the argument "".
func (t *task) arguments() *source.Tree {
	args := t.resolved(t.module.Value)
	if args.Kind == source.Scalar {
		pairs := source.Object(args.At)
		for _, w := range shell.CommandOf(args) {
			name, value, ok := strings.Cut(w.Text, "=")
			if !ok {
				name, value = "", w.Text
			}
			pairs.Set(source.Key{Name: name, At: w.At, Value: &source.Tree{Text: value, At: w.At, From: w.At}})
		}
		args = pairs
	}
	return source.Replaced(args, t.resolved(t.definition.Peek("args")))
}

func (t *task) shell() image.ContainerShell {
	sh := t.host.Shell(t.resolved(t.definition.Peek("environment")).Settings(), t.module.At)
	if t.doubtful {
		sh.Doubt = 1
	}
	return sh
}

func (t *task) block() {
	t.Depth++
	t.tasks([]*ansibleHost{t.host}, slices.Concat(t.module.Value.Items(), t.definition.Items("always")))
}

func (t *task) include() {
	args := t.arguments()
	name := args.Str("") + args.Str("file")
	t.folders = append([]string{filepath.Dir(t.module.At.File)}, t.folders...)
	f, found := t.findFile(name, "tasks")
	t.folders, t.params, t.Depth = t.folders[1:], source.Replaced(t.params, args), t.Depth+2
	if found {
		t.tasks([]*ansibleHost{t.host}, cmp.Or(t.r.ansibleYAML(f.Text, f.At)...).Items())
	} else if !strings.Contains(name, source.Opaque) {
		t.r.Files.NotFound("", t.module.At, t.module.Name, name)
	} else if file := t.forAnySystem(name); file != "" {
		t.module.Value = jinja.TextOf(file)
		t.include()
	}
}

// forAnySystem returns a file that a name with an unknown part, which is usually the operating system, can stand for.
func (t *task) forAnySystem(name string) string {
	for _, system := range []string{"Debian", "debian", "RedHat", "redhat", "Ubuntu", "ubuntu", "CentOS", "centos", "apt", "yum"} {
		file := strings.ReplaceAll(name, source.Opaque, system)
		if _, found := t.findFile(file, "tasks", "vars"); found {
			return file
		}
	}
	return ""
}

func (t *task) includeRole() {
	args := t.arguments()
	t.roleEntry([]*ansibleHost{t.host}, args, args.Str("tasks_from"))
}

func (t *task) includeVariables() {
	args := t.arguments()
	name := args.Str("") + args.Str("file")
	if strings.Contains(name, source.Opaque) {
		name = t.forAnySystem(name)
	}
	if f, found := t.findFile(name, "vars"); found && !strings.HasPrefix(f.Text, "$ANSIBLE_VAULT") {
		vars := cmp.Or(t.r.ansibleYAML(f.Text, f.At)...)
		if args.Has("name") {
			vars = source.Nested([]string{args.Str("name")}, vars)
		}
		for _, k := range vars.Pairs() {
			t.host.facts.Set(k)
		}
	}
}

func (t *task) setFacts() {
	for _, k := range t.arguments().Keys {
		if slices.Contains([]string{"true", "false", "yes", "no"}, strings.ToLower(k.Value.Text)) { // as in Ansible before 2.19
			at := k.Value.At
			k.Value = jinja.BoolOf(jinja.Bool(k.Value))
			k.Value.At, k.Value.From = at, at
		}
		if first := t.playHosts[0].facts.Peek(k.Name); t.once && first != nil && t.host != t.playHosts[0] {
			k.Value = first
		}
		if old := t.variable(k.Name); t.doubtful && old != nil && jinja.ArgumentText(old) != jinja.ArgumentText(k.Value) {
			k.Value = jinja.Unknown()
		}
		t.host.facts.Set(k)
	}
}

func (t *task) copy() {
	args := t.arguments()
	from, to := args.Str("src"), t.host.Path(args.Str("dest"))
	var d *source.Document
	switch {
	case args.Has("content"):
		d = t.jinja().Render(jinja.ArgumentText(t.resolved(args.Peek("content"))), args.Peek("content").From)
		if written := t.module.Value.Peek("content"); written != nil && written.Kind == source.Scalar {
			d = t.jinja().Render(written.Text, written.From)
		}
	case jinja.Bool(args.Peek("remote_src")) == source.Succeeds:
		t.shell().CopyFiles(t.host.Path(from), to)
		return
	case t.is("template"):
		d = t.jinja().Template(from)
	default:
		if f, found := t.findFile(from, "files", "templates", "../files"); found {
			d = source.DocumentOf(f.Text, f.At)
		}
	}
	if strings.HasSuffix(args.Str("dest"), "/") || (path.Ext(to) == "" && source.ConfigName.MatchString(from) && deployment.ConfigFolder.MatchString(to)) {
		to = path.Join(to, path.Base(from))
	}
	if d != nil {
		t.accountForTarget(to, from, d)
		t.shell().WriteFile(to, d, false)
	} else {
		t.host.Note(from, t.module.At)
		if !t.copyFolder(from, to) && source.IsConfig(to) && product.Name.MatchString(to) {
			t.r.Files.NotFound(product.Name.FindString(to), t.module.At, "src", source.Revealed(from))
		}
	}
}

// accountForTarget names a task that writes a server's settings to a file whose name is not known.
func (t *task) accountForTarget(to, from string, d *source.Document) {
	model, _ := native.OwnerOf(t.r.hosts.SettingsOf(d))
	if native.ErlangStart.MatchString(d.Text()) && strings.Contains(from+d.Text(), "rabbit") {
		model = "rabbitmq"
	}
	unknown := strings.HasSuffix(to, source.Opaque) || (model == "rabbitmq" && strings.Contains(to, source.Opaque) && !image.RabbitFile.MatchString(to))
	if unknown && (model != "" || (host.ServerPath.MatchString(path.Base(from)) && source.IsConfig(strings.TrimSuffix(from, ".j2")))) {
		t.r.Log.Unread(model, t.module.At, t.module.Name, "the path of the file that this task writes cannot be determined, so its settings were not read")
	}
}

// copyFolder copies the files of a folder of the project, and reports whether there is one.
func (t *task) copyFolder(from, to string) (found bool) {
	for _, folder := range t.folders {
		for _, name := range slices.Concat(t.r.Files.FilesBelow(source.InFolderOf(folder), path.Join("files", from), 0),
			t.r.Files.FilesBelow(source.InFolderOf(folder), from, 0)) {
			if text, at, ok := t.r.Files.Open(source.InFolderOf(folder), name); ok && from != "" {
				t.shell().WriteFile(path.Join(to, path.Base(name)), source.DocumentOf(text, at), false)
				found = true
			}
		}
	}
	return found
}

// edit evaluates the modules that change lines. In a file whose lines are not known, a replacement is assumed to find its line.
func (t *task) edit() {
	args, sh := t.arguments(), t.shell()
	name := t.host.Path(args.Str("path") + args.Str("dest") + args.Str("destfile") + args.Str("name"))
	t.accountForTarget(name, "", source.DocumentOf(args.Str("line")+args.Str("replace")+args.Str("block"), t.module.At))
	if !source.ConfigName.MatchString(name) && sh.Find(name) == nil {
		return
	}
	text, pattern := t.editOperands(args)
	re, err := regexp.Compile(cmp.Or(pattern, "^"+regexp.QuoteMeta(text.Text)+"$"))
	if err != nil {
		sh.NotRead(t.module.Name, "this command was not read, and it can change the configuration")
		return
	}
	old, at := sh.ReadFile(name), cmp.Or(text.From, t.module.At)
	d, matched, absent := &source.Document{Base: old.Base}, false, args.Str("state") == "absent"
	partial := t.is("replace") || jinja.Bool(args.Peek("backrefs")) == source.Succeeds
	for _, line := range old.Lines {
		switch {
		case !re.MatchString(line.Text) || t.is("blockinfile"):
			d.Write(line.Text+"\n", line.At)
			continue
		case absent:
		case partial && len(line.Text)*len(text.Text) > source.MaxLine*16:
			sh.NotRead("", source.ValueTooLong)
			d.Write(source.Opaque+"\n", at)
		case t.is("replace"):
			d.Write(re.ReplaceAllString(line.Text, jinja.GoTemplate(text.Text))+"\n", at)
		case partial:
			d.Write(string(re.ExpandString(nil, jinja.GoTemplate(text.Text), line.Text, re.FindStringSubmatchIndex(line.Text)))+"\n", at)
		default:
			d.Write(text.Text+"\n", at)
		}
		matched = true
	}
	if !matched && !absent {
		t.addUnmatched(d, name, pattern, source.Line{Text: text.Text, At: at}, partial)
	}
	sh.WriteFile(name, d, false)
}

// editOperands returns the text that the module writes, and the pattern of the lines that it replaces.
func (t *task) editOperands(args *source.Tree) (*source.Tree, string) {
	text, pattern := cmp.Or(args.Peek("line"), args.Peek("replace"), args.Peek("block"), args.Peek("content"), jinja.TextOf("")),
		args.Str("regexp")+args.Str("regex")
	if t.is("ini_file") {
		text, pattern = jinja.TextOf(args.Str("option")+"="+args.Str("value")), `^\s*`+regexp.QuoteMeta(args.Str("option"))+`\s*=`
	} else if args.Has("search_string") {
		pattern = regexp.QuoteMeta(args.Str("search_string"))
	}
	return text, pattern
}

func (t *task) command() {
	code, args := t.resolved(t.module.Value), t.resolved(t.definition.Peek("args"))
	if code.Kind != source.Scalar {
		args = source.Replaced(code, args)
		code = cmp.Or(args.Peek("cmd"), &source.Tree{Text: source.Words(args.Peek("argv")), From: code.At})
	}
	sh := t.shell()
	if dir := args.Str("chdir"); dir != "" {
		sh.Dir = t.host.Path(dir)
	}
	if fields := strings.Fields(code.Text); t.is("script") && len(fields) > 0 {
		if f, found := t.findFile(fields[0], "files", "tasks"); found {
			sh.Args, code = fields[1:], &source.Tree{Text: f.Text, From: f.At}
		}
	}
	t.host.Note(code.Text, code.From)
	if aboutBrokers.MatchString(code.Text) || manifest.DeployCommand.MatchString(code.Text) {
		before := len(t.host.Trace.Calls)
		sh.Script(source.DocumentOf(strings.ReplaceAll(code.Text, "~/", "/home/user/"), code.From))
		t.deployCommands(code.Text, args.Str("chdir"), before)
	}
}

// deployCommands reads, and takes out of the host's trace, the calls of Helm and kubectl from an index on. Their files are on
// the host or in the project.
func (t *task) deployCommands(code, dir string, from int) {
	var calls, others []*shell.Call
	for _, c := range t.host.Trace.Calls[from:] {
		if manifest.DeployCommand.MatchString(c.Name+" ") && !c.Has("exec") {
			calls = append(calls, c)
		} else {
			others = append(others, c)
		}
	}
	t.host.Trace.Calls = append(t.host.Trace.Calls[:from], others...)
	if t.host != t.playHosts[0] {
		return
	}
	s := work.Commands{Script: source.File{At: t.module.At, Text: code}, Calls: calls, Host: t.host.Container}
	for _, folder := range t.folders {
		if base, err := filepath.Rel(filepath.Dir(t.module.At.File), folder); err == nil {
			s.Folders = append(s.Folders, path.Join(filepath.ToSlash(base), source.Revealed(dir)), filepath.ToSlash(base))
		}
	}
	t.r.Work.Add(s)
}

var aboutBrokers = lazyregexp.New(`(?i)kafka|zookeeper|zk|rabbit|rocket|mq[bnac]|docker|podman|myid|\.(properties|conf|cfg|sh)\b`)

func (t *task) link() {
	if args := t.arguments(); args.Str("state") == "link" {
		t.host.Links[path.Clean(args.Str("dest")+args.Str("path"))] = path.Clean(args.Str("src"))
	}
}

func (t *task) install() {
	if args := t.arguments(); args.Str("state") != "absent" {
		args.Walk(func(value *source.Tree) { t.host.Note(value.Text, cmp.Or(value.At, t.module.At)) })
	}
}

// container adds the container of docker_container as a Compose service.
func (t *task) container() {
	args := t.arguments()
	// it restarts one
	if !args.Has("image") || args.Str("state") == "absent" || (len(args.Keys) <= 3 && len(t.host.Projects)+len(t.host.Services.Keys) > 0 && args.Has("state")) {
		return
	}
	if t.host.Services.Has(source.Revealed(args.Str("name"))) && !slices.ContainsFunc(args.Keys, configuresContainer) &&
		t.host.Services.Str(source.Revealed(args.Str("name")), "image") == source.Revealed(args.Str("image")) {
		return
	}
	service := source.Object(t.module.At, "container_name", args.Peek("name"), "environment",
		deployment.VariableList(args.Peek("env")), "extra_hosts", args.Peek("etc_hosts"),
		"ports", cmp.Or(args.Peek("ports"), args.Peek("published_ports"), args.Peek("publish")), "volumes",
		cmp.Or(args.Peek("volumes"), args.Peek("volume"), args.Peek("mounts")))
	for _, name := range []string{"image", "hostname", "command", "entrypoint", "user", "env_file", "network_mode", "working_dir"} {
		if args.Has(name) {
			service.Set(source.Key{Name: name, At: args.PlaceOf(name), Value: args.Peek(name)})
		}
	}
	t.host.Services.Set(source.Key{Name: source.Revealed(args.Str("name")), At: t.module.At, Value: revealAll(service, t.module.At)})
}

// configuresContainer reports whether an argument of docker_container does more than identify, start or stop a container.
func configuresContainer(k source.Key) bool {
	return !slices.Contains([]string{"name", "image", "state", "restart", "detach", "force_kill", "timeout"}, k.Name)
}

// revealAll replaces opaque in a value, and gives a place to the parts that an expression has computed.
func revealAll(t *source.Tree, at source.Place) *source.Tree {
	t.Walk(func(t *source.Tree) {
		t.Text, t.At, t.From = source.Revealed(t.Text), cmp.Or(t.At, at), cmp.Or(t.From, t.At, at)
		for i := range t.Keys {
			t.Keys[i].At = cmp.Or(t.Keys[i].At, t.At)
		}
	})
	return t
}

// project adds a Compose project that a task defines. One in a file that a task wrote is found on the host.
func (t *task) project() {
	args := t.arguments()
	for _, definition := range sliceutil.Filter(append(args.Items("compose"), args.Peek("definition")), func(t *source.Tree) bool { return t.Has("services") }) {
		t.host.Projects = append(t.host.Projects, revealAll(definition, t.module.At))
	}
}

func (t *task) resources() {
	args := t.arguments()
	definition := cmp.Or(args.Peek("definition"), args.Peek("resource_definition"), jinja.TextOf(""))
	docs := append([]*source.Tree{definition}, definition.List...)
	if definition.Kind == source.Scalar {
		d := cmp.Or(t.jinja().Template(args.Str("src")+args.Str("template")+args.Str("template", "path")), source.DocumentOf(definition.Text, definition.From))
		docs = d.YAML()
	}
	for _, doc := range docs {
		if doc.Has("apiVersion") && doc.Has("kind") && args.Str("state") != "absent" && t.host == t.playHosts[0] {
			doc.Walk(func(t *source.Tree) { t.Tag = "" }) // the type that an expression yields depends on Ansible's version
			t.r.manifests.Add(revealAll(doc, t.module.At))
		}
	}
}

// release reads a release of Helm.
func (t *task) release() {
	args := revealAll(t.arguments(), t.module.At)
	rel := deployment.Release{At: t.module.At, Hint: args.Str("name") + args.Str("release_name"), Version: args.Str("chart_version"),
		Chart: strings.TrimPrefix(args.Str("chart_repo_url")+"/"+args.Str("chart_ref"), "/")}
	rel.Name, rel.Namespace = rel.Hint, args.Str("namespace")+args.Str("release_namespace")
	for _, folder := range t.folders {
		rel.Folder = cmp.Or(rel.Folder, t.r.nearby.ChartIn(source.InFolderOf(folder), rel.Chart),
			t.r.nearby.ChartIn(source.InFolderOf(folder), path.Join("files", path.Base(rel.Chart))))
	}
	if t.host != t.playHosts[0] || args.Str("state")+args.Str("release_state") == "absent" || (!product.Name.MatchString(rel.Chart) && rel.Folder.IsZero()) {
		return
	}
	for _, name := range args.Peek("values_files").Scalars() {
		d := cmp.Or(t.shell().Find(t.host.Path(name.Text)), t.jinja().Template(name.Text))
		if d == nil {
			t.r.Files.NotFound("", name.At, "values_files", name.Text)
			continue
		}
		rel.Values = rel.Values.Overlay(cmp.Or(d.YAML()...))
	}
	values := cmp.Or(args.Peek("values"), args.Peek("release_values"))
	rel.Values = rel.Values.Overlay(t.r.Log.InlineValues(values))
	t.r.Work.Add(work.Release{Release: rel})
}

// topics evaluates the modules that create Kafka topics.
func (t *task) topics() {
	args := revealAll(t.arguments(), t.module.At)
	if source.Unset(args.Str("topics")) {
		t.r.Log.Undetermined("kafka", t.module.At, "topics")
	}
	for _, entry := range append(args.Items("topics"), args) {
		if !entry.Has("name") || cmp.Or(entry.Str("resource"), "topic") != "topic" || entry.Str("state") == "absent" {
			continue
		}
		topic := t.r.Out.Topic(entry.Str("name"), "", entry.Peek("name").At)
		topic.Partitions, topic.Items = entry.Num(0, "partitions"), entry.Settings("options")
		t.r.ReplicationFactor(topic, cmp.Or(entry.Get("replica_factor"), entry.Get("replication_factor")), 0)
	}
}

// declare evaluates the modules that declare a queue, an exchange, a binding or a policy of RabbitMQ.
func (t *task) declare() {
	args := revealAll(t.arguments(), t.module.At)
	t.host.Note("rabbitmq-server", t.module.At)
	if args.Str("state") == "absent" || t.is("rabbitmq_plugin") {
		return
	}
	vhost, known := strings.Replace(cmp.Or(args.Str("vhost"), "/"), "%2F", "/", 1), true
	switch {
	case t.is("rabbitmq_policy"):
		definition := args.Peek("tags")
		if definition != nil && definition.Kind == source.Scalar { // ha-mode=all,ha-sync-mode=automatic
			pairs := &source.Tree{Kind: source.Mapping}
			for _, it := range native.ConfigList(strings.ReplaceAll(definition.Text, " ", ","), definition.At) {
				pairs.Set(source.Key{Name: it.Name, At: it.At, Value: jinja.TextOf(it.Value)})
			}
			definition = pairs
		}
		priority, _ := strconv.Atoi(args.Str("priority"))
		known = t.r.images.AddPolicy(false, &deployment.Policy{Name: args.Str("name"), Pattern: args.Str("pattern"), Priority: priority, Vhost: vhost,
			ApplyTo: args.Str("apply_to"), At: t.module.At}, jinja.ArgumentText(definition))
	case t.is("rabbitmq_queue"):
		arguments := source.Replaced(args.Peek("arguments"), nil)
		for _, name := range []string{"message_ttl", "max_length", "dead_letter_exchange", "dead_letter_routing_key"} {
			if args.Has(name) {
				arguments.Set(source.Key{Name: "x-" + strings.ReplaceAll(name, "_", "-"), At: args.PlaceOf(name), Value: args.Peek(name)})
			}
		}
		known = t.r.images.Declared("queue", source.Replaced(args, source.Object(args.At, "vhost", vhost, "arguments", arguments))) && !source.Unset(args.Str("name"))
	case t.is("rabbitmq_exchange"):
		t.r.Out.Definitions.SetExchange(vhost, args.Str("name"), args.Str("type")+args.Str("exchange_type"))
	default:
		t.r.Out.Definitions.Bindings = append(t.r.Out.Definitions.Bindings, deployment.Binding{Vhost: vhost,
			Exchange: args.Str("name") + args.Str("source"), Queue: args.Str("destination") + args.Str("dest"),
			Key: args.Str("routing_key"), At: args.PlaceOf("routing_key")})
	}
	if !known {
		t.r.Log.Unread("rabbitmq", t.module.At, t.module.Name, "this command changes topics, queues, policies or settings in a way that was not read")
	}
}

// addUnmatched adds the text of an edit that has found no line. partial says that the module only replaces.
func (t *task) addUnmatched(d *source.Document, name, pattern string, text source.Line, partial bool) {
	switch {
	case partial && (d.Base == "" || strings.HasPrefix(text.Text, "#")):
	case partial && (!shell.SedAssignment.MatchString(text.Text) || jinja.GroupReference.MatchString(text.Text)):
		if !shell.AddressSetting.MatchString(pattern) && source.IsConfig(name) {
			t.shell().NotRead(t.module.Name, "this command was not read, and it can change the configuration")
		}
	default:
		d.Add(source.DocumentOf(text.Text+"\n", text.At))
	}
}
