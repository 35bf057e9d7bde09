package importer

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	erlangArgument = lazyregexp.New(`-(?:rabbit|kernel|rabbitmq_management)\s+(\w+)\s+(?:\\?["'])?`)
	cookieArgument = lazyregexp.New(`-setcookie\s+(\S+)`)
	ramVariable    = lazyregexp.New(`(?i)NODE_TYPE=.*ram$|RAM(_NODE)?=(true|1|yes)$`)
	rabbitFile     = lazyregexp.New(`(etc/rabbitmq|bitnami/(rabbitmq/)?conf)/((rabbitmq|rabbitmq-env|custom|advanced)\.conf(ig)?|conf\.d/[^/]+\.conf)$`)
	templateName   = lazyregexp.New(`\.(tmpl|template|tpl)$`)
)

// rabbitMQ reads a RabbitMQ container: rabbitmq.conf and conf.d in the order of their names, then variables, then the
// files of Erlang terms, and definitions.
func (s *server) rabbitMQ() {
	m := s.m
	m.style = confStyle
	files := slices.Clone(s.files)
	slices.SortStableFunc(files, func(a, b mountedFile) int {
		rank := func(f mountedFile) string {
			if strings.Contains(f.path(), "conf.d/") {
				return path.Base(f.path())
			}
			return ""
		}
		return strings.Compare(rank(a), rank(b))
	})
	env := s.environment(cmp.Or(s.trace.find(startsRabbitMQ), s.trace.find(startsImage)))
	for _, name := range []string{"RABBITMQ_NODE_NAME", "RABBITMQ_ERL_COOKIE"} { // only Bitnami's image has them
		if it := env.find(name); it != nil && s.preset.Name == "rabbitmq" && !s.trace.variables[name] {
			s.warn(it.at, name, "the image %s ignores this variable", s.preset.Name)
			env = env.without(name)
		}
	}
	var advanced items
	var definitions []mountedFile
	settings := "" // all that can load definitions
	for _, it := range env {
		// The official image has no variable for definitions, but passes arguments to the Erlang VM.
		if s.preset.Name != "rabbitmq" || strings.HasSuffix(it.name, "_ARGS") || s.trace.variables[it.name] {
			settings += it.name + "=" + it.value + "\n"
		}
	}
	for _, f := range files {
		if !s.rabbitReads(f, env) {
			continue
		}
		d := s.load(f)
		if d == nil {
			settings += "definitions"
			continue
		}
		s.checkLocation(f, env)
		switch text := revealed(d.text()); {
		case path.Base(f.path()) == "rabbitmq-env.conf":
			env = append(s.parse(d, (*notes).readEnvConf), env...)
		case strings.HasSuffix(f.path(), ".json") && strings.TrimSpace(text) == "":
			s.warn(f.at, f.name(), "the file is empty")
			s.defined[d.start()] = true
		case erlangStart.MatchString(text):
			advanced, settings = append(advanced, s.parse(d, (*notes).readErlang)...), settings+text
		case strings.HasPrefix(strings.TrimSpace(text), "{"):
			s.embeddedDefinitions(text, d.start())
			definitions = append(definitions, f)
		case strings.HasSuffix(f.path(), ".config") && f.written != nil && (unset(text) || !assignment.MatchString(text)):
			s.unread("rabbitmq", f.at, f.name(), "a command computes the content of this file, so it was not read")
		case strings.HasSuffix(f.path(), ".config") && strings.TrimSpace(text) != "":
			s.unread("rabbitmq", f.at, f.name(), "a .config file must hold Erlang terms; name a file of key = value lines rabbitmq.conf")
		default:
			m.items, settings = append(m.items, s.parse(d, (*notes).readConf)...), settings+text
		}
	}
	s.checkLoading(definitions, slices.Concat(m.items, advanced, rabbitVariables(env, s.preset)), settings)
	for i := range m.items { // rabbitmq.conf can refer to variables
		m.items[i].value = podReference.ReplaceAllStringFunc(m.items[i].value, s.budget.replacing(m.items[i].at, func(reference string) string {
			s.trace.variables[strings.Trim(reference, "$()")] = true
			return cmp.Or(env.get(strings.Trim(reference, "$()")), reference)
		}))
	}
	variables := rabbitVariables(env, s.preset)
	ownFile := slices.ContainsFunc(files, func(f mountedFile) bool { return path.Base(f.path()) == "rabbitmq.conf" && s.visited[f.path()] })
	if ownFile && s.preset.Name == "bitnami/rabbitmq" { // the image writes its variables only into a file of its own
		variables = slices.DeleteFunc(variables, func(it item) bool { return s.preset.Variables[it.as] != "" })
	} else if !env.has("RABBITMQ_DISK_FREE_ABSOLUTE_LIMIT") && !m.items.has("disk_free_limit.absolute") {
		if limit := s.oldDiskLimit(env); limit != nil {
			m.items = append(limit, m.items...)
		} else {
			m.defaults = s.preset.items(s.preset.Settings, s.imageAt())
		}
	}
	variables = slices.DeleteFunc(variables, func(it item) bool { // custom.conf and conf.d override the generated file
		return s.preset.Variables[it.as] != "" && m.items.has(it.name)
	})
	m.items = append(append(m.items, advanced...), variables...)
	for _, it := range env {
		if ramVariable.MatchString(it.name+"="+it.value) && !s.trace.variables[it.name] && (s.preset.Name != "rabbitmq" || s.trace.incomplete()) {
			s.ramNode(it.at, it.name)
			s.trace.variables[it.name] = true
		}
	}
	m.joins = s.joining(env)
	s.describeNode(env)
	s.checkPluginList()
	s.checkBuiltPlugins()
	s.checkDiscoveryPlugin()
	s.checkJoinCommand()
	for _, it := range env {
		if found := cookieArgument.FindStringSubmatch(it.value); found != nil {
			m.cookie = item{name: it.name, value: unquoted(found[1]), at: it.at}
		} else if (it.name == "RABBITMQ_ERLANG_COOKIE" || it.name == "RABBITMQ_ERL_COOKIE") && m.cookie.value == "" {
			m.cookie = item{name: it.name, value: unquoted(strings.TrimSpace(it.value)), at: it.at}
		}
	}
	if m.cookie.value == "" {
		m.cookie = cmp.Or(s.writtenWord("/var/lib/rabbitmq/.erlang.cookie"), s.mountedCookie())
		s.checkCookieMode()
	}
	usual := s.preset.Data
	if usual == nil && !slices.ContainsFunc(s.mounts, func(v mount) bool { return v.durable && strings.HasPrefix(v.target, "/data") }) {
		usual = append(slices.Clone(presetNamed("image", "rabbitmq").Data), presetNamed("image", "bitnami/rabbitmq").Data...)
	}
	dataVariables := []string{"RABBITMQ_MNESIA_DIR", "MNESIA_DIR", "RABBITMQ_MNESIA_BASE", "MNESIA_BASE"} // rabbitmq-env.conf omits the prefix
	usual = unlessMoved(usual, env, dataVariables...)
	if s.nodeName = m.node.name; m.node.random {
		s.nodeName = "rabbit@CONTAINER-ID"
	}
	if m.disk = s.diskOf(directories(env, dataVariables...), usual); s.missedDir != "" && s.nodeName != "" && !env.has("RABBITMQ_MNESIA_DIR") {
		s.missedDir += "/" + s.nodeName
	}
	if m.node.name == "" {
		s.store = ""
	} else if s.store != "" && !env.has("RABBITMQ_MNESIA_DIR") { // each node has a folder of its name
		s.store += "/" + m.node.name
	}
	if m.disk == diskKept {
		s.checkNodeName(cmp.Or(env.find("RABBITMQ_NODENAME"), env.find("RABBITMQ_NODE_NAME"), env.find("NODENAME")))
	}
}

// oldDiskLimit returns the setting in RABBITMQ_DISK_FREE_LIMIT, which Bitnami's image reads as an Erlang term up to 3.8.3
// (bitnami/bitnami-docker-rabbitmq#124).
func (s *server) oldDiskLimit(env items) items {
	it, number := env.find("RABBITMQ_DISK_FREE_LIMIT"), s.m.version.number
	if it == nil || it.value == "" || s.preset.Name != "bitnami/rabbitmq" ||
		!strings.Contains(number, ".") || number == "3.8" || models.CompareVersions(number, "3.8.3") > 0 {
		return nil
	}
	s.trace.variables[it.name] = true
	return erlangArguments(item{name: it.name, value: "-rabbit disk_free_limit " + unquoted(it.value), at: it.at})
}

var exportWord = lazyregexp.New(`(?m)^[ \t]*export[ \t]+`)

// readEnvConf reads rabbitmq-env.conf, which a shell sources.
func (n *notes) readEnvConf(text string, at Place) items {
	return n.readConf(exportWord.ReplaceAllString(text, ""), at)
}

// checkLoading warns of mounted definitions that the node does not load. text is all that can make it load them.
func (s *server) checkLoading(definitions []mountedFile, settings items, text string) {
	loader := slices.IndexFunc(settings, func(it item) bool { return loadsDefinitions.MatchString(it.name) })
	for _, f := range definitions {
		s.m.node.definitions = append(s.m.node.definitions, s.content(f).start().File)
		number := s.m.version.number // until 3.9 the image's start script loads one file by itself
		automatic := number != "" && number != "3" && models.CompareVersions(number, "3.9") < 0 && f.path() == "/etc/rabbitmq/definitions.json"
		switch {
		case s.trace.files[f.path()] || automatic || s.preset.Name == "":
		case !strings.Contains(strings.ToLower(text), "definitions"):
			s.assume("rabbitmq", f.at, f.name(), "no setting loads these definitions (load_definitions); they are assumed to be imported")
		case loader >= 0 && path.IsAbs(settings[loader].value) && !unset(settings[loader].value) && !f.derived && !f.relative && !within(f.path(), path.Clean(settings[loader].value)):
			s.assume("rabbitmq", f.at, f.name(), "the node loads its definitions from another path than that of this file; they are assumed to be imported")
		case loader >= 0 && !s.trace.incomplete():
			content := revealed(s.content(f).text())
			if strings.Contains(number, ".") && models.CompareVersions(number, "3.11") < 0 {
				content = strictJSON(content)
			}
			if !unset(content) && (&notes{}).readJSON(content, f.at) == nil {
				s.suspect(s.m, settings[loader], "%s, so the server does not start; it is simulated as running", i18n.T("the definitions are not valid JSON"))
			}
		}
	}
}

// checkLocation warns of a file of settings that is read although the image probably does not look where it is.
func (s *server) checkLocation(f mountedFile, env items) {
	name, number, main := f.path(), s.m.version.number, env.get("RABBITMQ_CONFIG_FILE")
	if s.trace.incomplete() || s.trace.files[name] || f.derived || f.relative || !rabbitFile.MatchString(name) || namedByVariable(name, env) || strings.HasSuffix(name, "-env.conf") {
		return
	}
	switch base := path.Base(name); {
	case s.preset.Name == "rabbitmq" && (!strings.HasPrefix(name, "/etc/rabbitmq/") || (base == "custom.conf" || base == "advanced.conf") && !strings.Contains(name, "conf.d/")),
		s.preset.Name == "bitnami/rabbitmq" && !strings.Contains(name, "bitnami/"):
		s.assume("rabbitmq", f.at, f.name(), "the image %s does not look for %s; the file is assumed to apply", s.preset.Name, short(name))
	case strings.HasPrefix(base, "rabbitmq.conf") && !strings.Contains(name, "conf.d/") && path.IsAbs(main) && s.preset.Name != "":
		s.assume("rabbitmq", f.at, f.name(), "RABBITMQ_CONFIG_FILE names another file; this one is assumed to apply")
	case strings.HasSuffix(base, ".conf") && strings.Contains(number, ".") && models.CompareVersions(number, "3.7") < 0:
		s.assume("rabbitmq", f.at, f.name(), "RabbitMQ reads this format only since 3.7; the file is assumed to apply")
	}
}

// namedByVariable says that a variable such as RABBITMQ_CONFIG_FILE names a file or its folder.
func namedByVariable(name string, env items) bool {
	return slices.ContainsFunc(env, func(it item) bool {
		return strings.Contains(it.name, "CONF") && path.IsAbs(it.value) && strings.HasPrefix(name, it.value)
	})
}

// checkNodeName warns if a recreated node gets another name, because its data directory is named after it.
func (s *server) checkNodeName(name *item) {
	switch fromHost := name == nil || !strings.Contains(name.value, "@") && !unset(name.value) || strings.Contains(name.value, podName); {
	case name != nil && strings.Contains(name.value, podAddress):
		s.assume("rabbitmq", name.at, name.name, "the node is named after the pod's IP address, so a recreated pod does not find the data in its volume; this is not simulated")
	case name != nil && s.network != nil && strings.Contains(name.value, unknownValue) && s.hostname != "":
		s.assume("rabbitmq", name.at, name.name, computedAtStart)
	case !fromHost || s.preset.Name != "rabbitmq" && name == nil:
	case s.pod && !s.numbered && s.hostname == "":
		s.assume("rabbitmq", s.at, "kind", "the workload is not a StatefulSet, so a recreated pod gets a new node name and does not find the data in its volume")
	case s.randomHostname:
		s.assume("rabbitmq", s.at, s.name, "the service has no hostname:, so a recreated container gets a new node name and does not find the data in its volume")
	}
}

// rabbitReads says that a node reads a mounted file: it is where the image looks, or a variable names it.
func (s *server) rabbitReads(f mountedFile, env items) bool {
	name := f.path()
	switch {
	case strings.HasSuffix(name, ".sh") || templateName.MatchString(name) && s.trace.files[name]:
		return false
	case rabbitFile.MatchString(name) || strings.HasSuffix(name, ".json") && (!s.trace.files[name] || f.written != nil):
		return true
	}
	return namedByVariable(name, env) || !s.trace.files[name] && (s.preset.Name == "" || f.derived || s.trace.incomplete())
}

// rabbitVariables returns the settings in the variables of a container.
func rabbitVariables(env items, p *preset) items {
	var out items
	for _, it := range env {
		name, prefixed := strings.CutPrefix(it.name, "RABBITMQ_")
		name = cmp.Or(p.Variables[it.name], strings.ToLower(name))
		switch {
		case strings.HasSuffix(it.name, "ERL_ARGS") || strings.HasSuffix(it.name, "SERVER_START_ARGS"):
			out = append(out, erlangArguments(it)...)
		case p.Variables[it.name] != "", prefixed && tables["rabbitmq"].Find(models.Broker, name) != nil &&
			(p.Name == "" || name == "vm_memory_high_watermark"):
			if percent, ok := models.ParseMilli(strings.TrimSuffix(it.value, "%")); ok && name == "vm_memory_high_watermark" && strings.HasSuffix(it.value, "%") {
				it.value = fmt.Sprintf("%d.%03d", percent/100_000, percent/100%1000) // as docker-entrypoint.sh converts it
			} else if name == "vm_memory_high_watermark" && sizeForm.MatchString(it.value) && !strings.Contains(it.value, ".") {
				name += ".absolute"
			}
			out = append(out, item{name: name, value: it.value, at: it.at, as: it.name, guessed: p.Name == ""})
		}
	}
	return out
}

// erlangArguments returns the settings among the arguments of the Erlang VM: -rabbit NAME TERM.
func erlangArguments(variable item) (out items) {
	for _, m := range erlangArgument.FindAllStringSubmatchIndex(variable.value, -1) {
		value, ok := (&erlang{text: strings.ReplaceAll(variable.value[m[1]:], `\`, ""), at: variable.at}).term()
		if !ok {
			value = &erlangTerm{text: unknownValue}
		}
		for _, it := range erlangSetting(&erlangTerm{text: variable.value[m[2]:m[3]]}, value) {
			name, _, _ := strings.Cut(it.name, ".")
			if tables["rabbitmq"].Find(models.Broker, name) != nil || discoversPeers(it) || name == "default_queue_type" || loadsDefinitions.MatchString(name) {
				out = append(out, item{name: it.name, value: it.value, at: variable.at, as: variable.name})
			}
		}
	}
	return out
}

var quotedTemplate = lazyregexp.New(`\{\{[^{}]*\}\}`)

// embeddedDefinitions reads definitions that are mounted or stand in a chart's values. Templates in them usually
// stand for user names and passwords, so each is read as a placeholder.
func (r *reader) embeddedDefinitions(text string, at Place) {
	if r.defined[at] { // several nodes mount the same file
		return
	}
	r.defined[at] = true
	text = quotedTemplate.ReplaceAllStringFunc(text, func(t string) string {
		if strings.Contains(t, `":`) { // the end of nested JSON objects
			return t
		}
		return "${" + strings.Repeat("_", len(t)-3) + "}"
	})
	var syntax notes
	doc := syntax.readJSON(text, at)
	if doc == nil {
		fault := Place{at.File, syntax.problems[0].Line, syntax.problems[0].Col}
		if doc = syntax.readJSON(strictJSON(text), at); doc == nil {
			r.unread("rabbitmq", fault, "", "the definitions are a template or not valid JSON, so their queues and policies were not read")
			return
		}
		r.assume("rabbitmq", fault, "", "RabbitMQ 3.11 and later reject comments, trailing commas and unknown escapes in JSON; the definitions were read in spite of them")
	}
	if isDefinitions(doc) {
		r.definitions(doc)
	}
}

var (
	jsonComment   = lazyregexp.New(`"(?:\\.|[^"\\])*"|//.*|/\*(?s:.*?)\*/`)
	trailingComma = lazyregexp.New(`("(?:\\.|[^"\\])*")|,(\s*[\]}])`)
	jsonEscape    = lazyregexp.New(`(\\["\\/bfnrtu])|(\\)`)
)

// strictJSON removes what jsx, RabbitMQ's parser before 3.11 (rabbitmq-server#5356), allows beyond JSON: comments, trailing
// commas and unknown escapes. The lines keep their numbers.
func strictJSON(text string) string {
	text = jsonComment.ReplaceAllStringFunc(text, func(token string) string {
		if token[0] == '"' {
			return jsonEscape.ReplaceAllString(token, "$1$2$2")
		}
		return strings.Repeat("\n", strings.Count(token, "\n"))
	})
	return trailingComma.ReplaceAllString(text, "$1$2")
}
