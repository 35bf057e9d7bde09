package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads containers that are not in a Compose file: those of docker run in a script, and that of a Dockerfile.

var (
	dockerRun       = lazyregexp.New(`(?m)^\s*(sudo )?(docker|podman) (container )?run `)
	dockerfileStart = lazyregexp.New(`(?i)^(?:\s|#.*\n|ARG\s.*\n)*FROM[ \t]+(--\S+[ \t]+)?\S+([ \t]+AS[ \t]+\S+)?[ \t]*(#|\r?\n|$)`)
	// runFlag matches the options of docker run that take no value.
	runFlag     = anyOf(`-[ditP]+ --(detach|rm|privileged|init|interactive|tty|publish-all|read-only|no-healthcheck|oom-kill-disable|quiet)`)
	shortOption = lazyregexp.New(`^(-[a-zA-Z])=?(.+)$`) // with its value attached
	// runLists and runScalars are the keys of a Compose service by the options of docker run.
	runLists = map[string]string{"-e": "environment", "--env": "environment", "--env-file": "env_file", "-v": "volumes",
		"--volume": "volumes", "--mount": "volumes", "-p": "ports", "--publish": "ports", "--link": "links", "--tmpfs": "tmpfs",
		"--add-host": "extra_hosts", "--volumes-from": "volumes_from", "--entrypoint": "entrypoint"}
	runScalars = map[string]string{"--name": "container_name", "-h": "hostname", "--hostname": "hostname", "-m": "mem_limit",
		"--memory": "mem_limit", "--net": "network_mode", "--network": "network_mode", "-u": "user", "--user": "user",
		"-w": "working_dir", "--workdir": "working_dir"}
)

// handScript reads a script that is run by hand: the containers that it starts, and what its tools create.
func (r *reader) handScript(f source) {
	before, told := len(r.machines), len(r.warnings)
	h := r.hostOf(f)
	c := h.container
	if h.readContainers(); len(r.plain) == 0 && !slices.ContainsFunc(r.machines, func(m *machine) bool { return !m.loose }) { // it may install a server
		h.startUnits()
		h.addFilesBeside()
		for _, start := range h.starts() {
			model, role := serverOf(start)
			configured := h.shell(nil, f.at).find(h.fileOf(start)) != nil || start.name == "rabbitmq-server" && len(h.written()) > 0 ||
				role == "zookeeper" && slices.ContainsFunc(h.written(), func(f mount) bool { return path.Base(f.target) == "zoo.cfg" })
			if slices.ContainsFunc(r.machines[:before], func(m *machine) bool { return m.model == model && m.role == role }) {
				if configured {
					r.unread(model, start.at, start.name, "another script starts such a server, so this one was not read; pass the files that the scripts write")
				}
			} else if configured {
				h.readServer(start)
			} else if file := h.fileOf(start); file != "" && !startsZooKeeper.MatchString(start.path) {
				r.notFound("", start.at, start.name, fromFolder(start.folder, file))
			}
		}
		for _, m := range r.machines[before:] {
			if m.loose, m.counted, m.hosts = len(r.machines) == before+1, len(r.machines) > before+1, nil; m.loose {
				m.host = "" // the script may run on several machines
			}
		}
	}
	if len(r.machines) == 0 && len(runServices(c.trace)) > 0 {
		r.warn(f.at, "", "no service was recognised as a broker; if one is, pass its configuration files instead")
	}
	h.noteOverrides()
	h.accountForInputs(r.machines[before:])
	r.readTools(c)
	r.accountForCommands(c, "")
	writes := slices.ContainsFunc(r.writers, func(name string) bool { return sameFile(name, f.at.File) })
	if len(r.machines) == before && before > 0 && !writes && len(r.warnings) == told && !slices.ContainsFunc(c.trace.calls, func(c *call) bool {
		return c.isTool() || c.startsProject() || c.name == "helm" || c.name == "kubectl"
	}) {
		r.unread("", f.at, "", "no other file uses this script, and no server, topic, queue or policy was found in it")
	}
}

// noteOverrides assigns each start of Kafka with --override to the given file whose path ends most like the one that it names.
func (h *host) noteOverrides() {
	for _, start := range h.starts() {
		if len(start.options("--override")) == 0 {
			continue
		}
		byTail, longest := map[int][]Place{}, 1
		for _, f := range h.r.plain {
			n := commonTail(f.at.File, fromFolder(start.folder, namedFile(start)))
			byTail[n], longest = append(byTail[n], f.at), max(longest, n)
		}
		if best := byTail[longest]; len(best) == 1 {
			h.r.overriding[best[0]] = append(h.r.overriding[best[0]], start)
		}
	}
}

// overridesOf returns the settings that a script adds to a file. Several commands may be alternatives or servers, so they are only named.
func (r *reader) overridesOf(file Place) items {
	starts := r.overriding[file]
	if len(starts) == 1 {
		return r.overrides(starts[0])
	}
	for _, start := range starts {
		r.unread("kafka", start.at, start.name, "this command was not read, and it can change the configuration")
	}
	return nil
}

// addFilesBeside gives the host the files beside the script that its start commands name and that it does not write.
func (h *host) addFilesBeside() {
	for _, start := range slices.DeleteFunc(h.starts(), func(c *call) bool { return h.shell(nil, c.at).find(h.fileOf(c)) != nil }) {
		sh, name := h.shell(nil, start.at), namedFile(start)
		if sh.folder = start.folder; name != "" && sh.findBeside(name) != nil {
			sh.writeFile(name, sh.findBeside(name), false)
		}
	}
}

var dockerCommand = lazyregexp.New(`^\s*(sudo )?(docker|podman) `)

// dockerCommands turns notes, or a script for Windows, into a shell script with their docker commands on the same lines.
func dockerCommands(text string) string {
	lines, continues := strings.Split(text, "\n"), false
	for i, line := range lines {
		if lines[i] = ""; continues || dockerCommand.MatchString(line) {
			line = strings.TrimRight(line, " \t\r")
			code := strings.TrimRight(line, "\\`^")
			lines[i] = strings.NewReplacer(`\"`, `\"`, `\`, "/").Replace(code)
			if continues = code != line; continues {
				lines[i] += `\`
			}
		}
	}
	return strings.Join(lines, "\n")
}

// startsProject says that a call is docker compose up or docker stack deploy.
func (c *call) startsProject() bool {
	return c.managesContainers() && (c.has("up") && (c.name == "docker-compose" || c.has("compose")) || c.has("stack") && c.has("deploy"))
}

// composeScript prepares the Compose files of a script that starts them. One that the script writes replaces its
// template, and is read with the script. The others get the variables that it exports and the files that it writes.
func (r *reader) composeScript(f source) {
	if !strings.Contains(f.text, "compose") && !strings.Contains(f.text, "stack deploy") {
		return
	}
	probe := r.probe()
	h := probe.hostOf(f)
	if written := slices.DeleteFunc(h.written(), func(m mount) bool { return !isComposeFile(m) }); len(written) > 0 {
		r.composeFiles = slices.DeleteFunc(r.composeFiles, func(t *tree) bool {
			replaced := slices.ContainsFunc(written, func(m mount) bool { return path.Base(m.target) == filepath.Base(t.at.File) })
			if replaced {
				r.warn(t.at, "", "%s writes this file, so it was read as the script writes it", short(f.at.File))
			}
			return replaced || probe.used[Place{t.at.File, 1, 1}]
		})
		return
	}
	r.execs = append(r.execs, slices.DeleteFunc(slices.Clone(h.trace.calls), func(c *call) bool { return !c.remote || c.understood() })...)
	i := slices.IndexFunc(h.trace.calls, (*call).startsProject)
	if i < 0 {
		return
	}
	up := h.trace.calls[i]
	if r.variables = append(r.variables, up.env...); len(h.written()) > 0 {
		r.composeHost = h.container
	}
	if len(r.composeFiles) > 0 {
		return
	}
	names := textsOf(up.options("-f", "--file", "-c", "--compose-file"))
	if len(names) == 0 {
		names = []string{"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"}
	}
	for _, name := range names {
		if moved := fromFolder(up.folder, name); r.exists(f.at, moved) {
			name = moved
		}
		if text, at, ok := r.open(f.at, unknownFolder.ReplaceAllString(name, "")); ok {
			r.composeFiles = append(r.composeFiles, only(r.readYAML(text, at), isCompose)...)
		}
	}
}

// runServices returns the containers that docker run starts, as Compose services.
func runServices(t *trace) (out []key) {
	for _, call := range t.calls {
		if i := slices.Index(textsOf(call.args), "run"); call.managesContainers() && i >= 0 && i < 2 && !call.has("compose") {
			service := serviceOf(call.args[i+1:], call.at)
			relocate(service, call.folder)
			out = append(out, key{cmp.Or(service.str("container_name"), service.str("hostname"), "container-"+strconv.Itoa(len(out)+1)), call.at, service})
		}
	}
	return out
}

// relocate makes the paths of a container that a script starts in a folder relative to the script's own.
func relocate(service *tree, folder string) {
	for _, v := range service.peek("volumes").items() {
		v = cmp.Or(v.peek("source"), v)
		if source, _, _ := strings.Cut(v.text, ":"); strings.HasPrefix(source, ".") {
			v.text = fromFolder(folder, source) + v.text[len(source):]
		}
	}
	for _, v := range service.peek("env_file").items() {
		v.text = fromFolder(folder, v.text)
	}
}

// managesContainers says that a call is one of Docker that changes nothing inside a container.
func (c *call) managesContainers() bool {
	return remoteShell.MatchString(c.name) && c.name != "kubectl" && c.name != "oc" && !c.has("cp") && !c.has("exec")
}

// serviceOf turns the arguments of docker run into a Compose service.
func serviceOf(args []word, at Place) *tree {
	service := &tree{kind: mapping, at: at}
	add := func(name string, value *tree) {
		if !service.has(name) {
			service.set(key{name, value.at, &tree{kind: list, at: value.at}})
		}
		service.peek(name).list = append(service.peek(name).list, value)
	}
	for ; len(args) > 0 && strings.HasPrefix(args[0].text, "-"); args = args[1:] {
		option, text, attached := strings.Cut(args[0].text, "=")
		if m := shortOption.FindStringSubmatch(args[0].text); m != nil && !runFlag.MatchString(args[0].text) {
			option, text, attached = m[1], m[2], true
		}
		value := &tree{text: text, at: args[0].at, from: args[0].at}
		if !attached && !runFlag.MatchString(option) && len(args) > 1 && !strings.HasPrefix(args[1].text, "-") {
			args = args[1:]
			value.text = args[0].text
		}
		if option == "--mount" {
			value = longVolume(value)
		}
		if name := runScalars[option]; name != "" {
			service.set(key{name, value.at, value})
		} else if name := runLists[option]; name != "" {
			add(name, value)
		} else if option == "--ip" || option == "--network-alias" {
			add("aliases", value)
		}
	}
	for i, w := range args {
		if value := (&tree{text: w.text, at: w.at, from: w.at}); i == 0 {
			service.set(key{"image", w.at, value})
		} else {
			add("command", value)
		}
	}
	return service
}

// longVolume turns the value of --mount into the long form of a volume.
func longVolume(value *tree) *tree {
	out := &tree{kind: mapping, at: value.at}
	for _, pair := range strings.Split(value.text, ",") {
		name, text, _ := strings.Cut(pair, "=")
		name = cmp.Or(map[string]string{"src": "source", "dst": "target", "destination": "target"}[name], name)
		out.set(key{name, value.at, &tree{text: text, at: value.at}})
	}
	return out
}

// pathOf returns the path on the script's host of a file that a service names.
func (p *project) pathOf(name string) string {
	if name = placeholderText.ReplaceAllString(name, ""); path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join("/", p.dir, name)
}

// writtenFiles gives the mounts of a container the files that the script which starts it has written.
func (p *project) writtenFiles(c, script *container) {
	if script == nil {
		return
	}
	for _, m := range slices.Clone(c.mounts) {
		for _, f := range script.mounts {
			source := p.pathOf(m.source)
			f.target = path.Clean(strings.ReplaceAll(f.target, opaque, ""))                                    // as in source
			if _, rest, found := strings.Cut(m.source, unknownValue+"/"); found && !within(f.target, source) { // see shell.absolute
				source = p.pathOf("/" + rest)
			}
			if m.source != "" && source != "/" && f.written != nil && within(f.target, source) {
				f.target, f.relative = path.Join(m.target, f.target[len(source):]), false
				c.mounts = append(c.mounts, f)
			}
		}
	}
}

// loneDockerfile reads a Dockerfile that no other file uses as one container. Its volumes are not known.
func (r *reader) loneDockerfile(f source) {
	im := r.dockerfile(build{at: f.at, context: ".", file: filepath.Base(f.at.File)})
	if im == nil {
		return
	}
	c, before := &container{name: filepath.Base(f.at.File), at: f.at, builds: true}, len(r.machines)
	if im.apply(c); unset(c.image.str()) { // an argument names the base, so only the folder tells the product
		c.name = cmp.Or(productName.FindString(dockerfileName(filepath.ToSlash(f.at.File))), c.name)
	}
	if r.readContainer(c); len(r.machines) == before {
		r.warn(f.at, "", "no other file uses this Dockerfile, and no server was recognized in its base image or its command")
	}
	for _, m := range r.machines[before:] {
		m.disk, m.contained, m.loose, m.counted = diskUnknown, false, true, false
	}
}
