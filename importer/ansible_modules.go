package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file evaluates the modules of Ansible that can configure a broker.

// task is a task for one host and one item.
type task struct {
	scope
	definition *tree
	module     key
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

func (t *task) is(name string) bool { return strings.HasSuffix("."+t.module.name, "."+name) }

var serverState = lazyregexp.New(`/api/(queues|policies|definitions|operator-policies)|rabbitmq_(parameter|global_parameter)|kafka_\w+|default_queue_type`)

// unknown names a task whose module is not evaluated, if it touches the files or the state of a server.
func (t *task) unknown() {
	text, config := t.module.name[strings.LastIndexByte(t.module.name, '.')+1:], false
	touches := serverState.MatchString(text)
	args := t.arguments()
	args.walk(func(value *tree) {
		config = config || isConfig(value.text) && serverPath.MatchString(value.text) && !strings.Contains(value.text, "://")
		touches = touches || strings.Contains(value.text, "/api/") && serverState.MatchString(value.text) && args.has("body")
	})
	name, _ := splitImage(args.str("image"))
	if config || touches || args.has("default_queue_type") || productName.MatchString(name) && !companion.MatchString(name) {
		t.unread("", t.module.at, t.module.name, "this command was not read, and it can change the configuration")
	}
}

// arguments returns the evaluated arguments. Of a text, words without = become the argument "".
func (t *task) arguments() *tree {
	args := t.resolved(t.module.value)
	if args.kind == scalar {
		pairs := &tree{kind: mapping, at: args.at}
		for _, w := range commandOf(args) {
			name, value, ok := strings.Cut(w.text, "=")
			if !ok {
				name, value = "", w.text
			}
			pairs.set(key{name, w.at, &tree{text: value, at: w.at, from: w.at}})
		}
		args = pairs
	}
	return replaced(args, t.resolved(t.definition.peek("args")))
}

func (t *task) shell() *shell {
	sh := t.host.shell(t.resolved(t.definition.peek("environment")).settings(), t.module.at)
	if t.doubtful {
		sh.doubt = 1
	}
	return sh
}

func (t *task) block() {
	t.depth++
	t.tasks([]*ansibleHost{t.host}, slices.Concat(t.module.value.items(), t.definition.items("always")))
}

func (t *task) include() {
	args := t.arguments()
	name := args.str("") + args.str("file")
	t.folders = append([]string{filepath.Dir(t.module.at.File)}, t.folders...)
	f, found := t.findFile(name, "tasks")
	if t.folders, t.params, t.depth = t.folders[1:], replaced(t.params, args), t.depth+2; found {
		t.tasks([]*ansibleHost{t.host}, cmp.Or(t.ansibleYAML(f.text, f.at)...).items())
	} else if !strings.Contains(name, opaque) {
		t.notFound("", t.module.at, t.module.name, name)
	} else if file := t.forAnySystem(name); file != "" {
		t.module.value = textOf(file)
		t.include()
	}
}

// forAnySystem returns a file that a name with an unknown part, which is usually the operating system, can stand for.
func (t *task) forAnySystem(name string) string {
	for _, system := range []string{"Debian", "debian", "RedHat", "redhat", "Ubuntu", "ubuntu", "CentOS", "centos", "apt", "yum"} {
		file := strings.ReplaceAll(name, opaque, system)
		if _, found := t.findFile(file, "tasks", "vars"); found {
			return file
		}
	}
	return ""
}

func (t *task) includeRole() {
	args := t.arguments()
	t.roleEntry([]*ansibleHost{t.host}, args, args.str("tasks_from"))
}

func (t *task) includeVariables() {
	args := t.arguments()
	name := args.str("") + args.str("file")
	if strings.Contains(name, opaque) {
		name = t.forAnySystem(name)
	}
	if f, found := t.findFile(name, "vars"); found && !strings.HasPrefix(f.text, "$ANSIBLE_VAULT") {
		vars := cmp.Or(t.ansibleYAML(f.text, f.at)...)
		if args.has("name") {
			vars = nested([]string{args.str("name")}, vars)
		}
		for _, k := range vars.pairs() {
			t.host.facts.set(k)
		}
	}
}

func (t *task) setFacts() {
	for _, k := range t.arguments().keys {
		if first := t.playHosts[0].facts.peek(k.name); t.once && first != nil && t.host != t.playHosts[0] {
			k.value = first
		}
		if old := t.variable(k.name); t.doubtful && old != nil && printed(old) != printed(k.value) {
			k.value = unknownTree()
		}
		t.host.facts.set(k)
	}
}

func (t *task) copy() {
	args := t.arguments()
	from, to := args.str("src"), t.host.path(args.str("dest"))
	var d *document
	switch {
	case args.has("content"):
		d = t.render(printed(t.resolved(args.peek("content"))), args.peek("content").from)
		if written := t.module.value.peek("content"); written != nil && written.kind == scalar {
			d = t.render(written.text, written.from)
		}
	case truth(args.peek("remote_src")) == succeeds:
		t.shell().copyFiles(t.host.path(from), to)
		return
	case t.is("template"):
		d = t.template(from)
	default:
		if f, found := t.findFile(from, "files", "templates", "../files"); found {
			d = documentOf(f.text, f.at)
		}
	}
	if strings.HasSuffix(args.str("dest"), "/") || path.Ext(to) == "" && configName.MatchString(from) && configFolder.MatchString(to) {
		to = path.Join(to, path.Base(from))
	}
	if d != nil {
		t.accountForTarget(to, from, d)
		t.shell().writeFile(to, d, false)
	} else if t.host.note(from, t.module.at); !t.copyFolder(from, to) && isConfig(to) && productName.MatchString(to) {
		t.notFound(productName.FindString(to), t.module.at, "src", revealed(from))
	}
}

// accountForTarget names a task that writes a server's settings to a file whose name is not known.
func (t *task) accountForTarget(to, from string, d *document) {
	model, _ := ownerOf(t.settingsOf(d))
	if erlangStart.MatchString(d.text()) && strings.Contains(from+d.text(), "rabbit") {
		model = "rabbitmq"
	}
	unknown := strings.HasSuffix(to, opaque) || model == "rabbitmq" && strings.Contains(to, opaque) && !rabbitFile.MatchString(to)
	if unknown && (model != "" || serverPath.MatchString(path.Base(from)) && isConfig(strings.TrimSuffix(from, ".j2"))) {
		t.unread(model, t.module.at, t.module.name, "the path of the file that this task writes cannot be determined, so its settings were not read")
	}
}

// copyFolder copies the files of a folder of the project, and reports whether there is one.
func (t *task) copyFolder(from, to string) (found bool) {
	for _, folder := range t.folders {
		for _, name := range slices.Concat(t.filesBelow(inFolderOf(folder), path.Join("files", from), 0), t.filesBelow(inFolderOf(folder), from, 0)) {
			if text, at, ok := t.open(inFolderOf(folder), name); ok && from != "" {
				t.shell().writeFile(path.Join(to, path.Base(name)), documentOf(text, at), false)
				found = true
			}
		}
	}
	return found
}

// edit evaluates the modules that change lines. In a file whose lines are not known, a replacement is assumed to find its line.
func (t *task) edit() {
	args, sh := t.arguments(), t.shell()
	name := t.host.path(args.str("path") + args.str("dest") + args.str("destfile") + args.str("name"))
	t.accountForTarget(name, "", documentOf(args.str("line")+args.str("replace")+args.str("block"), t.module.at))
	if !configName.MatchString(name) && sh.find(name) == nil {
		return
	}
	text, pattern := cmp.Or(args.peek("line"), args.peek("replace"), args.peek("block"), args.peek("content"), textOf("")), args.str("regexp")+args.str("regex")
	if t.is("ini_file") {
		text, pattern = textOf(args.str("option")+"="+args.str("value")), `^\s*`+regexp.QuoteMeta(args.str("option"))+`\s*=`
	} else if args.has("search_string") {
		pattern = regexp.QuoteMeta(args.str("search_string"))
	}
	re, err := regexp.Compile(cmp.Or(pattern, "^"+regexp.QuoteMeta(text.text)+"$"))
	if err != nil {
		sh.notRead(t.module.name, "this command was not read, and it can change the configuration")
		return
	}
	old, at := sh.readFile(name), cmp.Or(text.from, t.module.at)
	d, matched, absent := &document{base: old.base}, false, args.str("state") == "absent"
	partial := t.is("replace") || truth(args.peek("backrefs")) == succeeds
	for _, line := range old.lines {
		switch {
		case !re.MatchString(line.text) || t.is("blockinfile") || len(line.text)*len(text.text) > maxShellValue*16:
			d.write(line.text+"\n", line.at)
			continue
		case absent:
		case t.is("replace"):
			d.write(re.ReplaceAllString(line.text, goTemplate(text.text))+"\n", at)
		case partial:
			d.write(string(re.ExpandString(nil, goTemplate(text.text), line.text, re.FindStringSubmatchIndex(line.text)))+"\n", at)
		default:
			d.write(text.text+"\n", at)
		}
		matched = true
	}
	switch {
	case matched || absent || partial && (old.base == "" || strings.HasPrefix(text.text, "#")):
	case partial && (!sedAssignment.MatchString(text.text) || groupReference.MatchString(text.text)):
		if !addressSetting.MatchString(pattern) && isConfig(name) {
			sh.notRead(t.module.name, "this command was not read, and it can change the configuration")
		}
	default:
		d.add(documentOf(text.text+"\n", at))
	}
	sh.writeFile(name, d, false)
}

func (t *task) command() {
	code, args := t.resolved(t.module.value), t.resolved(t.definition.peek("args"))
	if code.kind != scalar {
		args = replaced(code, args)
		code = cmp.Or(args.peek("cmd"), &tree{text: words(args.peek("argv")), from: code.at})
	}
	sh := t.shell()
	if dir := args.str("chdir"); dir != "" {
		sh.dir = t.host.path(dir)
	}
	if fields := strings.Fields(code.text); t.is("script") && len(fields) > 0 {
		if f, found := t.findFile(fields[0], "files", "tasks"); found {
			sh.args, code = fields[1:], &tree{text: f.text, from: f.at}
		}
	}
	if t.host.note(code.text, code.from); aboutBrokers.MatchString(code.text) || deployCommand.MatchString(code.text) {
		before := len(t.host.trace.calls)
		sh.script(documentOf(strings.ReplaceAll(code.text, "~/", "/home/user/"), code.from))
		t.deployCommands(code.text, args.str("chdir"), before)
	}
}

// deployCommands reads, and takes out of the host's trace, the calls of Helm and kubectl from an index on. Their files are on
// the host or in the project.
func (t *task) deployCommands(code, dir string, from int) {
	var calls, others []*call
	for _, c := range t.host.trace.calls[from:] {
		if deployCommand.MatchString(c.name+" ") && !c.has("exec") {
			calls = append(calls, c)
		} else {
			others = append(others, c)
		}
	}
	if t.host.trace.calls = append(t.host.trace.calls[:from], others...); t.host != t.playHosts[0] {
		return
	}
	s := &installScript{reader: t.reader, source: source{t.module.at, code}, shell: t.host.container}
	for _, folder := range t.folders {
		if base, err := filepath.Rel(filepath.Dir(s.at.File), folder); err == nil {
			s.bases = append(s.bases, path.Join(filepath.ToSlash(base), revealed(dir)), filepath.ToSlash(base))
		}
	}
	s.read(calls)
}

var aboutBrokers = lazyregexp.New(`(?i)kafka|zookeeper|zk|rabbit|rocket|mq[bnac]|docker|podman|myid|\.(properties|conf|cfg|sh)\b`)

func (t *task) link() {
	if args := t.arguments(); args.str("state") == "link" {
		t.host.links[path.Clean(args.str("dest")+args.str("path"))] = path.Clean(args.str("src"))
	}
}

func (t *task) install() {
	if args := t.arguments(); args.str("state") != "absent" {
		args.walk(func(value *tree) { t.host.note(value.text, cmp.Or(value.at, t.module.at)) })
	}
}

// container adds the container of docker_container as a Compose service.
func (t *task) container() {
	args := t.arguments()
	if !args.has("image") || args.str("state") == "absent" || len(args.keys) <= 3 && len(t.host.projects)+len(t.host.services.keys) > 0 && args.has("state") { // it restarts one
		return
	}
	if t.host.services.has(revealed(args.str("name"))) && !slices.ContainsFunc(args.keys, configuresContainer) &&
		t.host.services.str(revealed(args.str("name")), "image") == revealed(args.str("image")) {
		return
	}
	service := object(t.module.at, "container_name", args.peek("name"), "environment", variableList(args.peek("env")), "extra_hosts", args.peek("etc_hosts"),
		"ports", cmp.Or(args.peek("ports"), args.peek("published_ports"), args.peek("publish")), "volumes", cmp.Or(args.peek("volumes"), args.peek("volume"), args.peek("mounts")))
	for _, name := range []string{"image", "hostname", "command", "entrypoint", "user", "env_file", "network_mode", "working_dir"} {
		if args.has(name) {
			service.set(key{name, args.placeOf(name), args.peek(name)})
		}
	}
	t.host.services.set(key{revealed(args.str("name")), t.module.at, revealAll(service, t.module.at)})
}

// configuresContainer reports whether an argument of docker_container does more than identify, start or stop a container.
func configuresContainer(k key) bool {
	return !slices.Contains([]string{"name", "image", "state", "restart", "detach", "force_kill", "timeout"}, k.name)
}

// revealAll replaces opaque in a value, and gives a place to the parts that an expression has computed.
func revealAll(t *tree, at Place) *tree {
	t.walk(func(t *tree) {
		t.text, t.at, t.from = revealed(t.text), cmp.Or(t.at, at), cmp.Or(t.from, t.at, at)
		for i := range t.keys {
			t.keys[i].at = cmp.Or(t.keys[i].at, t.at)
		}
	})
	return t
}

// project adds a Compose project that a task defines. One in a file that a task wrote is found on the host.
func (t *task) project() {
	args := t.arguments()
	for _, definition := range only(append(args.items("compose"), args.peek("definition")), func(t *tree) bool { return t.has("services") }) {
		t.host.projects = append(t.host.projects, revealAll(definition, t.module.at))
	}
}

func (t *task) resources() {
	args := t.arguments()
	definition := cmp.Or(args.peek("definition"), args.peek("resource_definition"), textOf(""))
	docs := append([]*tree{definition}, definition.list...)
	if definition.kind == scalar {
		d := cmp.Or(t.template(args.str("src")+args.str("template")+args.str("template", "path")), documentOf(definition.text, definition.from))
		docs = d.yaml()
	}
	for _, doc := range docs {
		if doc.has("apiVersion") && doc.has("kind") && args.str("state") != "absent" && t.host == t.playHosts[0] {
			doc.walk(func(t *tree) { t.tag = "" }) // the type that an expression yields depends on Ansible's version
			t.addResource(revealAll(doc, t.module.at))
		}
	}
}

// release reads a release of Helm.
func (t *task) release() {
	args := revealAll(t.arguments(), t.module.at)
	rel := release{at: t.module.at, hint: args.str("name") + args.str("release_name"), version: args.str("chart_version"),
		chart: strings.TrimPrefix(args.str("chart_repo_url")+"/"+args.str("chart_ref"), "/")}
	for _, folder := range t.folders {
		rel.folder = cmp.Or(rel.folder, t.chartIn(inFolderOf(folder), rel.chart), t.chartIn(inFolderOf(folder), path.Join("files", path.Base(rel.chart))))
	}
	if t.host != t.playHosts[0] || args.str("state")+args.str("release_state") == "absent" || !productName.MatchString(rel.chart) && rel.folder.IsZero() {
		return
	}
	for _, name := range args.peek("values_files").scalars() {
		d := cmp.Or(t.shell().find(t.host.path(name.text)), t.template(name.text))
		if d == nil {
			t.notFound("", name.at, "values_files", name.text)
			continue
		}
		rel.values = rel.values.overlay(cmp.Or(d.yaml()...))
	}
	values := cmp.Or(args.peek("values"), args.peek("release_values"))
	rel.values = rel.values.overlay(t.inlineValues(values))
	t.helm(rel)
}

// topics evaluates the modules that create Kafka topics.
func (t *task) topics() {
	args := revealAll(t.arguments(), t.module.at)
	if unset(args.str("topics")) {
		t.undetermined("kafka", t.module.at, "topics")
	}
	for _, entry := range append(args.items("topics"), args) {
		if !entry.has("name") || cmp.Or(entry.str("resource"), "topic") != "topic" || entry.str("state") == "absent" {
			continue
		}
		topic := t.topic(entry.str("name"), "", entry.peek("name").at)
		topic.partitions, topic.items = entry.num(0, "partitions"), entry.settings("options")
		t.replicationFactor(topic, cmp.Or(entry.get("replica_factor"), entry.get("replication_factor")), 0)
	}
}

// declare evaluates the modules that declare a queue, an exchange, a binding or a policy of RabbitMQ.
func (t *task) declare() {
	args := revealAll(t.arguments(), t.module.at)
	if t.host.note("rabbitmq-server", t.module.at); args.str("state") == "absent" || t.is("rabbitmq_plugin") {
		return
	}
	vhost, known := strings.Replace(cmp.Or(args.str("vhost"), "/"), "%2F", "/", 1), true
	switch {
	case t.is("rabbitmq_policy"):
		definition := args.peek("tags")
		if definition != nil && definition.kind == scalar { // ha-mode=all,ha-sync-mode=automatic
			pairs := &tree{kind: mapping}
			for _, it := range configList(strings.ReplaceAll(definition.text, " ", ","), definition.at) {
				pairs.set(key{it.name, it.at, textOf(it.value)})
			}
			definition = pairs
		}
		priority, _ := strconv.Atoi(args.str("priority"))
		known = t.addPolicy(false, &policy{name: args.str("name"), pattern: args.str("pattern"), priority: priority, vhost: vhost,
			applyTo: args.str("apply_to"), at: t.module.at}, printed(definition))
	case t.is("rabbitmq_queue"):
		arguments := replaced(args.peek("arguments"), nil)
		for _, name := range []string{"message_ttl", "max_length", "dead_letter_exchange", "dead_letter_routing_key"} {
			if args.has(name) {
				arguments.set(key{"x-" + strings.ReplaceAll(name, "_", "-"), args.placeOf(name), args.peek(name)})
			}
		}
		known = t.declared("queue", replaced(args, object(args.at, "vhost", vhost, "arguments", arguments))) && !unset(args.str("name"))
	case t.is("rabbitmq_exchange"):
		t.broker.exchange(args.str("name"), args.str("type")+args.str("exchange_type"))
	default:
		t.broker.bindings = append(t.broker.bindings, binding{vhost, args.str("name") + args.str("source"), args.str("destination") + args.str("dest"), args.str("routing_key")})
	}
	if !known {
		t.unread("rabbitmq", t.module.at, t.module.name, "this command changes topics, queues, policies or settings in a way that was not read")
	}
}
