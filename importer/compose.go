package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/format"
	"github.com/mattn/go-shellwords"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// compose reads the services of a Compose project.
func (r *reader) compose(p *project) {
	before := len(r.machines)
	if r.readServices(p); len(r.machines) == before {
		r.warn(p.at, "services", "no service was recognised as a broker; if one is, pass its configuration files instead")
	}
	r.checkServices(p, r.machines[before:])
}

func (r *reader) readServices(p *project) {
	for _, s := range p.services.pairs() {
		for _, entry := range s.value.get("links").texts() {
			if name, alias, _ := strings.Cut(entry, ":"); alias != "" && name != "" {
				p.aliases[name] = append(p.aliases[name], alias)
			}
		}
	}
	containers, built, users := map[string]*container{}, map[string]*image{}, map[string]int{}
	for _, s := range p.services.pairs() {
		c := r.service(p, s)
		if containers[s.name] = c; c.tagged != nil && built[c.tagged.str()] == nil {
			built[c.tagged.str()] = c.built
		}
		p.writtenFiles(c, cmp.Or(p.script, r.composeHost))
	}
	for _, s := range p.services.pairs() {
		c := containers[s.name]
		for _, from := range s.value.get("volumes_from").texts() {
			if name, _, _ := strings.Cut(from, ":"); containers[name] != nil {
				c.mounts = append(c.mounts, containers[name].mounts...)
			}
		}
		if im := built[c.image.str()]; im != nil && !c.builds { // one service can build the image of the others
			users[c.image.str()]++
			im.apply(c)
			c.builds = true
		}
	}
	for _, s := range p.services.pairs() {
		for _, k := range s.value.peek("depends_on").pairs() {
			if c := containers[k.name]; c != nil && k.value.str("condition") == "service_completed_successfully" {
				c.job = true
			}
		}
	}
	findCommonFiles(containers)
	p.findWriters(containers)
	r.markNonServers(containers)
	active := r.activeProfiles(p, containers)
	for _, s := range p.services.pairs() {
		c := containers[s.name]
		if profiles := s.value.get("profiles").texts(); !enabled(profiles, active) {
			r.skip(s.at, s.name, "its profile %[1]s is not active; use --profile %[1]s to include it", profiles[0])
			if _, role, _ := r.identify(c); role == "broker" && len(r.opt.Profiles) == 0 {
				r.warn(s.value.placeOf("profiles"), "profiles", "its profile %[1]s is not active; use --profile %[1]s to include it", profiles[0])
			}
			continue
		}
		if s.value.has("build") && users[c.tagged.str()] > 0 && !slices.ContainsFunc([]string{"ports", "environment", "env_file", "volumes", "command", "hostname"},
			func(key string) bool { return s.value.has(key) }) {
			r.skip(s.at, s.name, "it only builds the image of other services")
			continue
		}
		r.readContainer(c)
		r.springVariables(c.env)
	}
}

// findCommonFiles marks the files of variables that services with different images use.
func findCommonFiles(containers map[string]*container) {
	images := map[string][]string{} // by file
	for _, c := range containers {
		for _, file := range c.envFiles {
			images[file] = append(images[file], c.image.str()+" "+cmp.Or(c.built, &image{}).file)
		}
	}
	for _, c := range containers {
		c.commonFiles = slices.DeleteFunc(slices.Clone(c.envFiles), func(file string) bool { return slices.Min(images[file]) == slices.Max(images[file]) })
	}
}

// findWriters treats a service with a command as an init container of those that mount one of its named volumes as
// their configuration folder.
func (p *project) findWriters(containers map[string]*container) {
	writers := map[string]*container{} // by volume
	for _, s := range p.services.pairs() {
		c := containers[s.name]
		for _, m := range c.mounts {
			if m.volume != "" && len(c.entrypoint)+len(c.command) > 0 && c.ports == "" && writers[m.volume] == nil {
				writers[m.volume] = c
			}
		}
	}
	for _, s := range p.services.pairs() {
		c := containers[s.name]
		for _, m := range c.mounts {
			if w := writers[m.volume]; w != nil && w != c && len(w.inits) == 0 && configFolder.MatchString(m.target) && c.definition.has("depends_on") {
				c.inits = append(c.inits, w)
			}
		}
	}
}

func enabled(profiles, active []string) bool {
	return len(profiles) == 0 || slices.Contains(active, "*") ||
		slices.ContainsFunc(profiles, func(name string) bool { return slices.Contains(active, name) })
}

// activeProfiles returns the profiles that --profile or COMPOSE_PROFILES names. If there are none and every broker
// needs one, it returns the profile of the first broker.
func (r *reader) activeProfiles(p *project, containers map[string]*container) []string {
	if len(r.opt.Profiles) > 0 {
		return r.opt.Profiles
	}
	if names := p.env["COMPOSE_PROFILES"]; names != "" {
		return strings.Split(names, ",")
	}
	var active []string
	first := map[string]*tree{} // by product; nil if one of its brokers needs no profile
	for _, s := range p.services.pairs() {
		if model, role, _ := r.identify(containers[s.name]); role == "broker" {
			if _, seen := first[model]; !seen || len(s.value.items("profiles")) == 0 {
				first[model] = s.value.get("profiles")
			}
		}
	}
	for _, model := range sortedKeys(first) {
		if profiles := first[model].texts(); !enabled(profiles, active) {
			r.warn(first[model].at, "profiles", "no broker starts without a profile, so %s is assumed; use --profile to choose another", profiles[0])
			active = append(active, profiles[0])
		}
	}
	return active
}

// service describes the container of a service.
func (r *reader) service(p *project, s key) *container {
	t := s.value
	c := &container{name: s.name, at: s.at, image: t.get("image"), user: t.str("user"), ports: words(t.get("ports")),
		hosts: []string{s.name, t.str("hostname"), t.str("container_name")}, linked: t.has("links"),
		hostname: t.str("hostname"),
		dir:      t.str("working_dir"), definition: t,
		replicas: cmp.Or(t.get("deploy", "replicas"), t.get("scale")), randomHostname: !t.has("hostname")}
	c.entrypoint, c.command = c.composeCommand(t.get("entrypoint")), c.composeCommand(t.get("command"))
	p.connect(c, t)
	c.memory, _ = bytesOf(cmp.Or(t.str("mem_limit"), t.str("deploy", "resources", "limits", "memory")))
	for _, hook := range t.items("post_start") {
		c.hooks = append(c.hooks, commandOf(hook.get("command")))
	}
	c.addProbe(wordsOf(t.get("healthcheck", "test").scalars()))
	for _, constraint := range t.get("deploy", "placement", "constraints").texts() {
		if m := swarmNode.FindStringSubmatch(constraint); m != nil {
			c.node = m[1]
		}
	}
	if mode := t.get("deploy", "mode"); mode.str() == "global" && c.node == "" { // one on each node of the swarm
		c.replicas = mode
	}
	if p.envFile != "" && p.usesVariables(t) {
		c.examples = []string{resolve(p.at, p.envFile)}
	}
	files := t.items("env_file")
	if len(files) == 0 {
		files = t.get("env_file").scalars()
	}
	for _, f := range files {
		name := f.str() + f.str("path")
		if p.script != nil {
			if d := r.shellOf(p.script, nil).find(p.pathOf(name)); d != nil {
				c.env = append(c.env, r.parse(d, func(_ *notes, text string, at Place) items { return r.readEnv(text, at, p.env) })...)
				continue
			}
		}
		if _, _, ok := r.open(f.at, name); !ok {
			if example := r.exampleOf(f.at, name); example != "" {
				name, c.examples = example, append(c.examples, resolve(f.at, example))
			}
		}
		if text, at, ok := r.open(f.at, name); ok {
			c.env, c.envFiles = append(c.env, r.readEnv(text, at, p.env)...), append(c.envFiles, at.File)
		} else if f.str("required") != "false" {
			c.absent = append(c.absent, missing{at: f.at, file: name})
		}
	}
	for _, line := range t.items("environment") {
		name, value, set := strings.Cut(line.text, "=")
		if written, _, colon := strings.Cut(name, ":"); colon || line.kind == mapping || name != strings.TrimSpace(name) {
			for _, k := range line.pairs() {
				written = k.name
			}
			c.malformed = append(c.malformed, item{name: strings.TrimSpace(written), at: line.at})
			continue
		}
		if !set { // the value comes from the shell or from .env
			value = cmp.Or(p.env[name], "${"+name+"}")
		}
		c.env = append(c.env, item{name: strings.TrimSpace(name), value: value, at: line.at})
	}
	for _, v := range t.items("volumes") {
		c.mounts = append(c.mounts, p.volume(v, c.network.placed))
	}
	for _, v := range t.get("tmpfs").scalars() {
		target, _, _ := strings.Cut(v.text, ":")
		c.mounts = append(c.mounts, mount{target: path.Clean(target), at: v.at})
	}
	for _, v := range t.items("configs") {
		c.mounts = append(c.mounts, configMount(v, "/", p.configs))
	}
	for _, v := range t.items("secrets") {
		if m := configMount(v, "/run/secrets", p.secrets); isConfig(m.target) || isConfig(m.source) {
			c.mounts = append(c.mounts, m)
		}
	}
	if t.has("build") {
		b := buildOf(t)
		if unset(b.context) && !companion.MatchString(s.name) && !r.exists(b.at, b.file) {
			if file := r.namesake(b.at, path.Base(b.file), productName.FindString(s.name)); file != "" {
				r.warn(b.at, "", "%s was not found, so %s is read in its place", short(b.file), short(file))
				b.context, b.file = path.Dir(file), file
			}
		}
		if im := r.dockerfile(b); im != nil {
			im.apply(c)
		} else {
			c.absent = append(c.absent, missing{at: b.at, file: b.file})
		}
		c.builds = true
	}
	for _, call := range r.execs {
		if m := c.mountAt(call.path); m != nil && m.source != "" && slices.ContainsFunc(call.into, func(name string) bool { return answersTo(c.hosts, name) }) {
			c.execs, r.used[call.at] = append(c.execs, append([]word{{call.path, call.at}}, call.args...)), true
		}
	}
	for _, name := range serviceKeys {
		t.get(name).markRead()
	}
	return c
}

// composeCommand returns the words of a command or an entrypoint. Compose starts no shell, and ends a text at the first
// operator outside of quotation marks.
func (c *container) composeCommand(t *tree) []word {
	out, parser := commandOf(t), shellwords.NewParser()
	kept, err := parser.Parse(t.str())
	if err != nil || parser.Position < 0 || t.str() == "" || len(kept) > len(out) {
		return out
	}
	if len(out) > len(kept)+1 && !strings.Contains(out[len(kept)].text, ">") {
		c.droppedAt = out[len(kept)].at
	}
	for i, text := range kept {
		if rest, ok := strings.CutPrefix(out[i].text, text); ok && strings.IndexAny(rest, ";&|") == 0 {
			if out[i].text = text; strings.Trim(rest, ";&|") != "" { // as in -n a:9876;b:9876
				c.droppedAt = out[i].at
			}
		}
	}
	return out[:len(kept)]
}

// configMount reads an entry of configs: or secrets:.
func configMount(v *tree, folder string, defined *tree) mount {
	name := v.str() + v.str("source")
	m := mount{target: cmp.Or(v.str("target"), name), at: v.at, source: name, files: map[string]*tree{}}
	if !path.IsAbs(m.target) {
		m.target = path.Join(folder, m.target)
	}
	if config := defined.get(name); config.has("content") {
		m.files[""] = config.get("content")
	} else if config.has("file") {
		m.source, m.at, m.files = config.str("file"), config.at, nil
	}
	return m
}

// publishedPort matches [ADDRESS:]HOST_PORT:PORT.
var publishedPort = lazyregexp.New(`^(?:(.*):)?(\d+):(\d+)(?:/tcp)?$`)

// connect gives a container its names, ports and network namespace.
func (p *project) connect(c *container, t *tree) {
	n := &network{project: p, namespace: "service:" + c.name, published: map[string]string{}, portsAt: t.placeOf("ports"),
		swarm: t.has("deploy", "placement") || t.has("deploy", "mode"),
		extra: map[string]string{}, placed: words(t.get("deploy", "placement", "constraints"))}
	if mode := cmp.Or(t.str("network_mode"), t.str("net")); mode == hostNamespace || strings.Contains(mode, ":") {
		n.namespace = strings.Replace(mode, "container:", "service:", 1)
		p.shared[n.namespace] = true
	}
	n.noDNS = p.script == nil && slices.Contains([]string{hostNamespace, "bridge", "none"}, t.str("network_mode")) && !t.has("links") && !t.has("dns")
	if p.script == nil && !t.has("network_mode") && !t.has("net") {
		for _, k := range t.pairs("networks") {
			n.networks = append(n.networks, k.name)
		}
		if n.networks = append(n.networks, t.get("networks").texts()...); len(n.networks) == 0 {
			n.networks = []string{"default"}
		}
	}
	c.hosts = append(c.hosts, t.get("aliases").texts()...) // of docker run
	c.hosts = append(c.hosts, t.get("labels", "io.rancher.container.requested_ip").texts()...)
	for _, k := range t.pairs("networks") {
		c.hosts = append(append(c.hosts, k.value.get("aliases").texts()...), k.value.str("ipv4_address"))
	}
	c.hosts = slices.Concat(c.hosts, p.aliases[c.name], p.aliases[t.str("container_name")])
	for _, port := range t.items("ports") {
		if m := publishedPort.FindStringSubmatch(cmp.Or(port.str(), port.str("published")+":"+port.str("target"))); m != nil && n.namespace != hostNamespace {
			n.published[m[2]] = m[3]
			p.ownAddresses = p.ownAddresses || !slices.Contains([]string{"", "0.0.0.0", "127.0.0.1"}, m[1]+port.str("host_ip"))
		} else {
			n.otherPorts = n.otherPorts || unset(port.str()+port.str("published")) || strings.Contains(port.str(), "-")
		}
	}
	for _, entry := range variableList(t.get("extra_hosts")).texts() {
		name, address, _ := strings.Cut(strings.Replace(entry, "=", ":", 1), ":")
		n.extra[strings.TrimSpace(name)] = strings.TrimSpace(address)
	}
	for _, entry := range t.get("external_links").texts() {
		p.names = append(p.names, strings.Split(entry, ":")...)
	}
	c.network, p.names = n, append(p.names, c.hosts...)
}

var swarmNode = lazyregexp.New(`^node\.hostname\s*==\s*(\S+)`)

var workingDirectory = lazyregexp.New(`^\$\{(PWD|pwd)\}|^\$\(pwd\)`)

// volume reads an entry of volumes:. An anonymous volume is not durable, because docker compose down abandons it.
func (p *project) volume(v *tree, placed string) mount {
	kind, source, target, readOnly := v.str("type"), v.str("source"), v.str("target"), v.str("read_only") == "true"
	if v.kind == scalar {
		parsed, _ := format.ParseVolume(v.text) // an entry that is not valid mounts nothing
		kind, source, target, readOnly = parsed.Type, parsed.Source, parsed.Target, parsed.ReadOnly
		if len(target) > 2 && target[1:3] == ":/" { // a volume whose name is one letter, not a drive of Windows
			source, target = target[:1], target[2:]
		}
	}
	m := mount{target: path.Clean(target), at: v.at, readOnly: readOnly, durable: source != "" && kind != "tmpfs", unnamed: source == "" && kind != "tmpfs"}
	if kind == "bind" || strings.ContainsAny(source, `/\`) {
		m.source = workingDirectory.ReplaceAllString(source, ".")
	} else if options := p.volumes.get(source, "driver_opts"); options.str("type") == "tmpfs" {
		m.durable = false
	} else if strings.Contains(options.str("o"), "bind") {
		m.source = workingDirectory.ReplaceAllString(options.str("device"), ".")
	}
	if m.source == "" && m.durable {
		m.volume = source
	}
	if m.durable && !strings.Contains(source+p.volumes.str(source, "name"), "{{") { // a swarm fills in such names for each task
		m.store = path.Join(p.at.File+" "+placed, "volume", source, v.str("volume", "subpath"))
		if m.source != "" {
			m.store = p.at.File + " " + placed + " " + filepath.ToSlash(resolve(v.at, m.source))
		}
	}
	return m
}
