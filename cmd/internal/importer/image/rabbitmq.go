package image

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	erlangArgument = lazyregexp.New(`-(?:rabbit|kernel|rabbitmq_management)\s+(\w+)\s+(?:\\?["'])?`)
	cookieArgument = lazyregexp.New(`-setcookie\s+(\S+)`)
	ramVariable    = lazyregexp.New(`(?i)NODE_TYPE=.*ram$|RAM(_NODE)?=(true|1|yes)$`)
	// RabbitFile matches the paths at which RabbitMQ's images look for settings.
	RabbitFile   = lazyregexp.New(`(etc/rabbitmq|bitnami/(rabbitmq/)?conf)/((rabbitmq|rabbitmq-env|custom|advanced)\.conf(ig)?|conf\.d/[^/]+\.conf)$`)
	templateName = lazyregexp.New(`\.(tmpl|template|tpl)$`)
)

// RabbitMQ reads a RabbitMQ container: rabbitmq.conf and conf.d in the order of their names, then variables, then the
// files of Erlang terms, and definitions.
func (s *Server) RabbitMQ() {
	m := s.Machine
	m.Style = product.ConfStyle
	files := slices.Clone(s.Files)
	slices.SortStableFunc(files, func(a, b deployment.MountedFile) int {
		rank := func(f deployment.MountedFile) string {
			if strings.Contains(f.Path(), "conf.d/") {
				return path.Base(f.Path())
			}
			return ""
		}
		return strings.Compare(rank(a), rank(b))
	})
	env := s.rabbitEnvironment()
	env, advanced := s.readRabbitFiles(files, env)
	s.applyRabbitVariables(files, env, advanced)
	m.Joins = s.joining(env)
	s.describeNode(env)
	s.StartEnv = env
	s.readCookie(env)
	s.rabbitDisk(env)
}

// rabbitEnvironment returns the variables with which the node starts, without those that its image ignores.
func (s *Server) rabbitEnvironment() source.Items {
	env := s.Environment(cmp.Or(s.Trace.Find(shell.StartsRabbitMQ), s.Trace.Find(shell.StartsImage)))
	for _, name := range []string{"RABBITMQ_NODE_NAME", "RABBITMQ_ERL_COOKIE"} { // only Bitnami's image has them
		if it := env.Find(name); it != nil && s.Preset.Name == "rabbitmq" && !s.Trace.Variables[name] {
			s.r.Log.Warn(it.At, name, "the image %s ignores this variable", s.Preset.Name)
			env = env.Without(name)
		}
	}
	return env
}

// readRabbitFiles reads the node's files. It returns the variables with those of rabbitmq-env.conf, and the settings in Erlang terms.
func (s *Server) readRabbitFiles(files []deployment.MountedFile, env source.Items) (source.Items, source.Items) {
	m := s.Machine
	var advanced source.Items
	var definitions []deployment.MountedFile
	settings := "" // all that can load definitions
	for _, it := range env {
		// The official image has no variable for definitions, but passes arguments to the Erlang VM.
		if s.Preset.Name != "rabbitmq" || strings.HasSuffix(it.Name, "_ARGS") || s.Trace.Variables[it.Name] {
			settings += it.Name + "=" + it.Value + "\n"
		}
	}
	for _, f := range files {
		if !s.rabbitReads(f, env) {
			continue
		}
		d := s.Load(f)
		if d == nil {
			settings += "definitions"
			continue
		}
		s.checkLocation(f, env)
		switch text := source.Revealed(d.Text()); {
		case path.Base(f.Path()) == "rabbitmq-env.conf":
			env = append(s.r.Log.Parse(d, native.ReadEnvConf), env...)
		case strings.HasSuffix(f.Path(), ".json") && strings.TrimSpace(text) == "":
			s.r.Log.Warn(f.At, f.Name(), "the file is empty")
			s.r.Out.Defined[d.Start()] = true
		case native.ErlangStart.MatchString(text):
			advanced, settings = append(advanced, s.r.Log.Parse(d, native.ReadErlang)...), settings+text
		case strings.HasPrefix(strings.TrimSpace(text), "{"):
			s.r.native.EmbeddedDefinitions(text, d.Start())
			definitions = append(definitions, f)
		case strings.HasSuffix(f.Path(), ".config") && f.Written != nil && (source.Unset(text) || !source.Assignment.MatchString(text)):
			s.r.Log.Unread("rabbitmq", f.At, f.Name(), "a command computes the content of this file, so it was not read")
		case strings.HasSuffix(f.Path(), ".config") && strings.TrimSpace(text) != "":
			s.r.Log.Unread("rabbitmq", f.At, f.Name(), "a .config file must hold Erlang terms; name a file of key = value lines rabbitmq.conf")
		default:
			m.Items, settings = append(m.Items, s.r.Log.Parse(d, native.ReadConf)...), settings+text
		}
	}
	s.checkLoading(definitions, slices.Concat(m.Items, advanced, RabbitVariables(env, s.Preset)), settings)
	return env, advanced
}

// applyRabbitVariables completes the settings of the files with the variables and the image's defaults.
func (s *Server) applyRabbitVariables(files []deployment.MountedFile, env, advanced source.Items) {
	m := s.Machine
	for i := range m.Items { // rabbitmq.conf can refer to variables
		m.Items[i].Value = deployment.PodReference.ReplaceAllStringFunc(m.Items[i].Value, s.r.Budget.Replacing(m.Items[i].At, func(reference string) string {
			s.Trace.Variables[strings.Trim(reference, "$()")] = true
			return cmp.Or(env.Get(strings.Trim(reference, "$()")), reference)
		}))
	}
	variables := RabbitVariables(env, s.Preset)
	ownFile := slices.ContainsFunc(files, func(f deployment.MountedFile) bool {
		return path.Base(f.Path()) == "rabbitmq.conf" && s.Visited[f.Path()]
	})
	if ownFile && s.Preset.Name == "bitnami/rabbitmq" { // the image writes its variables only into a file of its own
		variables = slices.DeleteFunc(variables, func(it source.Item) bool { return s.Preset.Variables[it.As] != "" })
	} else if !env.Has("RABBITMQ_DISK_FREE_ABSOLUTE_LIMIT") && !m.Items.Has("disk_free_limit.absolute") {
		if limit := s.oldDiskLimit(env); limit != nil {
			m.Items = append(limit, m.Items...)
		} else {
			m.Defaults = s.Preset.Items(s.Preset.Settings, s.ImageAt())
		}
	}
	variables = slices.DeleteFunc(variables, func(it source.Item) bool { // custom.conf and conf.d override the generated file
		return s.Preset.Variables[it.As] != "" && m.Items.Has(it.Name)
	})
	m.Items = append(append(m.Items, advanced...), variables...)
	for _, it := range env {
		if ramVariable.MatchString(it.Name+"="+it.Value) && !s.Trace.Variables[it.Name] && (s.Preset.Name != "rabbitmq" || s.Trace.Incomplete()) {
			s.r.RAMNode(it.At, it.Name)
			s.Trace.Variables[it.Name] = true
		}
	}
}

// readCookie finds the Erlang cookie in a variable or a file.
func (s *Server) readCookie(env source.Items) {
	m := s.Machine
	for _, it := range env {
		if found := cookieArgument.FindStringSubmatch(it.Value); found != nil {
			m.Cookie = source.Item{Name: it.Name, Value: source.Unquoted(found[1]), At: it.At}
		} else if (it.Name == "RABBITMQ_ERLANG_COOKIE" || it.Name == "RABBITMQ_ERL_COOKIE") && m.Cookie.Value == "" {
			m.Cookie = source.Item{Name: it.Name, Value: source.Unquoted(strings.TrimSpace(it.Value)), At: it.At}
		}
	}
	if m.Cookie.Value == "" {
		m.Cookie = cmp.Or(s.writtenWord("/var/lib/rabbitmq/.erlang.cookie"), s.mountedCookie())
		s.CookieInFile = true
	}
}

// rabbitDisk finds out whether the node's data outlives the container.
func (s *Server) rabbitDisk(env source.Items) {
	m := s.Machine
	usual := s.Preset.Data
	if usual == nil && !slices.ContainsFunc(s.Mounts, func(v deployment.Mount) bool { return v.Durable && strings.HasPrefix(v.Target, "/data") }) {
		usual = append(slices.Clone(product.PresetNamed("image", "rabbitmq").Data), product.PresetNamed("image", "bitnami/rabbitmq").Data...)
	}
	dataVariables := []string{"RABBITMQ_MNESIA_DIR", "MNESIA_DIR", "RABBITMQ_MNESIA_BASE", "MNESIA_BASE"} // rabbitmq-env.conf omits the prefix
	usual = unlessMoved(usual, env, dataVariables...)
	s.NodeName = m.Node.Name
	if m.Node.Random {
		s.NodeName = "rabbit@CONTAINER-ID"
	}
	m.Disk = diskOf(s.Container, Directories(env, dataVariables...), usual)
	if s.MissedDir != "" && s.NodeName != "" && !env.Has("RABBITMQ_MNESIA_DIR") {
		s.MissedDir += "/" + s.NodeName
	}
	for _, v := range s.Volumes {
		if !env.Has("RABBITMQ_MNESIA_DIR") && !env.Has("MNESIA_DIR") {
			v["node"], v[auditrecord.NodeName] = cmp.Or(m.Node.Name, source.UnknownValue), s.spellNodeName()
		}
	}
	if m.Node.Name == "" {
		s.Store = ""
	} else if s.Store != "" && !env.Has("RABBITMQ_MNESIA_DIR") { // each node has a folder of its name
		s.Store += "/" + m.Node.Name
	}
	if m.Disk == deployment.DiskKept {
		s.checkNodeName(cmp.Or(env.Find("RABBITMQ_NODENAME"), env.Find("RABBITMQ_NODE_NAME"), env.Find("NODENAME")))
	}
}

// spellNodeName returns the node's name as far as it is known, or "". The first pod of a StatefulSet stands for all.
func (s *Server) spellNodeName() string {
	n, pod := s.Machine.Node, s.Name+"-0"
	name := cmp.Or(n.Name, n.Written.Value, "rabbit")
	switch hasHost := strings.Contains(name, "@"); {
	case !s.Numbered && hasHost:
		return name
	case hasHost:
		return strings.NewReplacer(deployment.PodName, pod, deployment.PodIndex, "0").Replace(name)
	case !s.Numbered || s.Preset.Name != "rabbitmq" || s.Trace.Incomplete() || source.Unset(source.Revealed(name)):
		return ""
	case n.LongNames: // the pod's full name has the Service that governs it
		return name + "@" + pod + "." + s.Subdomain + "." + source.UnknownValue
	}
	return name + "@" + pod
}

// oldDiskLimit returns the setting in RABBITMQ_DISK_FREE_LIMIT, which Bitnami's image reads as an Erlang term up to 3.8.3
// (bitnami/bitnami-docker-rabbitmq#124).
func (s *Server) oldDiskLimit(env source.Items) source.Items {
	it, number := env.Find("RABBITMQ_DISK_FREE_LIMIT"), s.Machine.Version.Number
	if it == nil || it.Value == "" || s.Preset.Name != "bitnami/rabbitmq" ||
		!strings.Contains(number, ".") || number == "3.8" || models.CompareVersions(number, "3.8.3") > 0 {
		return nil
	}
	s.Trace.Variables[it.Name] = true
	return erlangArguments(source.Item{Name: it.Name, Value: "-rabbit disk_free_limit " + source.Unquoted(it.Value), At: it.At})
}

// checkLoading warns of mounted definitions that the node does not load. text is all that can make it load them.
func (s *Server) checkLoading(definitions []deployment.MountedFile, settings source.Items, text string) {
	loader := slices.IndexFunc(settings, func(it source.Item) bool { return product.LoadsDefinitions.MatchString(it.Name) })
	for _, f := range definitions {
		s.Machine.Node.Definitions = append(s.Machine.Node.Definitions, s.r.Content(f).Start().File)
		number := s.Machine.Version.Number // until 3.9 the image's start script loads one file by itself
		automatic := number != "" && number != "3" && models.CompareVersions(number, "3.9") < 0 && f.Path() == "/etc/rabbitmq/definitions.json"
		switch {
		case s.Trace.Files[f.Path()] || automatic || s.Preset.Name == "":
		case !strings.Contains(strings.ToLower(text), "definitions"):
			s.r.Log.Assume("rabbitmq", f.At, f.Name(), "no setting loads these definitions (load_definitions); they are assumed to be imported")
		case loader >= 0 && path.IsAbs(settings[loader].Value) && !source.Unset(settings[loader].Value) &&
			!f.Derived && !f.Relative && !source.Within(f.Path(), path.Clean(settings[loader].Value)):
			s.r.Log.Assume("rabbitmq", f.At, f.Name(), "the node loads its definitions from another path than that of this file; they are assumed to be imported")
		case loader >= 0 && !s.Trace.Incomplete():
			s.Definitions = append(s.Definitions, loadedFile{settings[loader], source.Revealed(s.r.Content(f).Text())})
		}
	}
}

// checkLocation warns of a file of settings that is read although the image probably does not look where it is.
func (s *Server) checkLocation(f deployment.MountedFile, env source.Items) {
	name, number, main := f.Path(), s.Machine.Version.Number, env.Get("RABBITMQ_CONFIG_FILE")
	if s.Trace.Incomplete() || s.Trace.Files[name] || f.Derived || f.Relative || !RabbitFile.MatchString(name) ||
		namedByVariable(name, env) || strings.HasSuffix(name, "-env.conf") {
		return
	}
	switch base := path.Base(name); {
	case s.looksElsewhere(name, base),
		s.Preset.Name == "bitnami/rabbitmq" && !strings.Contains(name, "bitnami/"):
		s.r.Log.Assume("rabbitmq", f.At, f.Name(), "the image %s does not look for %s; the file is assumed to apply", s.Preset.Name, source.Short(name))
	case strings.HasPrefix(base, "rabbitmq.conf") && !strings.Contains(name, "conf.d/") && path.IsAbs(main) && s.Preset.Name != "":
		s.r.Log.Assume("rabbitmq", f.At, f.Name(), "RABBITMQ_CONFIG_FILE names another file; this one is assumed to apply")
	case strings.HasSuffix(base, ".conf") && strings.Contains(number, ".") && models.CompareVersions(number, "3.7") < 0:
		s.r.Log.Assume("rabbitmq", f.At, f.Name(), "RabbitMQ reads this format only since 3.7; the file is assumed to apply")
	}
}

// looksElsewhere says that the official image does not read a file.
func (s *Server) looksElsewhere(name, base string) bool {
	return s.Preset.Name == "rabbitmq" && (!strings.HasPrefix(name, "/etc/rabbitmq/") ||
		((base == "custom.conf" || base == "advanced.conf") && !strings.Contains(name, "conf.d/")))
}

// namedByVariable says that a variable such as RABBITMQ_CONFIG_FILE names a file or its folder.
func namedByVariable(name string, env source.Items) bool {
	return slices.ContainsFunc(env, func(it source.Item) bool {
		return strings.Contains(it.Name, "CONF") && path.IsAbs(it.Value) && strings.HasPrefix(name, it.Value)
	})
}

// checkNodeName warns if a recreated node gets another name, because its data directory is named after it.
func (s *Server) checkNodeName(name *source.Item) {
	switch fromHost := name == nil || (!strings.Contains(name.Value, "@") && !source.Unset(name.Value)) || strings.Contains(name.Value, deployment.PodName); {
	case name != nil && strings.Contains(name.Value, deployment.PodAddress):
		s.r.Log.Assume("rabbitmq", name.At, name.Name,
			"the node is named after the pod's IP address, so a recreated pod does not find the data in its volume; this is not simulated")
	case name != nil && s.Network != nil && strings.Contains(name.Value, source.UnknownValue) && s.Hostname != "":
		s.r.Log.Assume("rabbitmq", name.At, name.Name, computedAtStart)
	case !fromHost || (s.Preset.Name != "rabbitmq" && name == nil):
	case s.Pod && !s.Numbered && s.Hostname == "":
		s.r.Log.Assume("rabbitmq", s.At, "kind",
			"the workload is not a StatefulSet, so a recreated pod gets a new node name and does not find the data in its volume")
	case s.RandomHostname:
		s.r.Log.Assume("rabbitmq", s.At, s.Name,
			"the service has no hostname:, so a recreated container gets a new node name and does not find the data in its volume")
	}
}

// rabbitReads says that a node reads a mounted file: it is where the image looks, or a variable names it.
func (s *Server) rabbitReads(f deployment.MountedFile, env source.Items) bool {
	name := f.Path()
	switch {
	case strings.HasSuffix(name, ".sh") || (templateName.MatchString(name) && s.Trace.Files[name]):
		return false
	case RabbitFile.MatchString(name) || (strings.HasSuffix(name, ".json") && (!s.Trace.Files[name] || f.Written != nil)):
		return true
	}
	return namedByVariable(name, env) || (!s.Trace.Files[name] && (s.Preset.Name == "" || f.Derived || s.Trace.Incomplete()))
}

// RabbitVariables returns the settings in the variables of a container.
func RabbitVariables(env source.Items, p *product.Preset) source.Items {
	var out source.Items
	for _, it := range env {
		name, prefixed := strings.CutPrefix(it.Name, "RABBITMQ_")
		name = cmp.Or(p.Variables[it.Name], strings.ToLower(name))
		switch {
		case strings.HasSuffix(it.Name, "ERL_ARGS") || strings.HasSuffix(it.Name, "SERVER_START_ARGS"):
			out = append(out, erlangArguments(it)...)
		case p.Variables[it.Name] != "", prefixed && product.Tables()["rabbitmq"].Find(models.Broker, name) != nil &&
			(p.Name == "" || name == "vm_memory_high_watermark"):
			if percent, ok := models.ParseMilli(strings.TrimSuffix(it.Value, "%")); ok && name == "vm_memory_high_watermark" && strings.HasSuffix(it.Value, "%") {
				it.Value = fmt.Sprintf("%d.%03d", percent/100_000, percent/100%1000) // as docker-entrypoint.sh converts it
			} else if name == "vm_memory_high_watermark" && source.SizeForm.MatchString(it.Value) && !strings.Contains(it.Value, ".") {
				name += ".absolute"
			}
			out = append(out, source.Item{Name: name, Value: it.Value, At: it.At, As: it.Name, Guessed: p.Name == ""})
		}
	}
	return out
}

// erlangArguments returns the settings among the arguments of the Erlang VM: -rabbit NAME TERM.
func erlangArguments(variable source.Item) (out source.Items) {
	for _, m := range erlangArgument.FindAllStringSubmatchIndex(variable.Value, -1) {
		value, ok := (&native.Erlang{Text: strings.ReplaceAll(variable.Value[m[1]:], `\`, ""), At: variable.At}).Term()
		if !ok {
			value = &native.ErlangTerm{Text: source.UnknownValue}
		}
		for _, it := range native.ErlangSetting(&native.ErlangTerm{Text: variable.Value[m[2]:m[3]]}, value) {
			name, _, _ := strings.Cut(it.Name, ".")
			if product.Tables()["rabbitmq"].Find(models.Broker, name) != nil || deployment.DiscoversPeers(it) ||
				name == "default_queue_type" || product.LoadsDefinitions.MatchString(name) {
				out = append(out, source.Item{Name: it.Name, Value: it.Value, At: variable.At, As: variable.Name})
			}
		}
	}
	return out
}
