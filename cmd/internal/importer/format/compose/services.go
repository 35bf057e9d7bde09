package compose

import (
	"cmp"
	"net"
	"path"
	"slices"
	"strings"

	"github.com/mattn/go-shellwords"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// Read reads the services of a Compose project.
func (r *Reader) Read(p *deployment.Project) {
	before := len(r.Out.Machines)
	r.readServices(p)
	if len(r.Out.Machines) == before {
		r.Log.Warn(p.At, "services", "no service was recognised as a broker; if one is, pass its configuration files instead")
	} else {
		r.accountForEnvFiles(p)
	}
	r.Work.Check(work.ComposeProject{Project: p, Servers: r.Out.Machines[before:]})
}

func (r *Reader) readServices(p *deployment.Project) {
	noteAliases(p)
	containers, built, users := map[string]*deployment.Container{}, map[string]*deployment.Image{}, map[string]int{}
	for _, s := range p.Services.Pairs() {
		c := r.service(p, s)
		containers[s.Name] = c
		if c.Tagged != nil && built[c.Tagged.Str()] == nil {
			built[c.Tagged.Str()] = c.Built
		}
		writtenFiles(p, c, cmp.Or(p.Script, r.composeHost))
	}
	for _, s := range p.Services.Pairs() {
		c := containers[s.Name]
		for _, from := range s.Value.Get("volumes_from").Texts() {
			if name, _, _ := strings.Cut(from, ":"); containers[name] != nil {
				c.Mounts = append(c.Mounts, containers[name].Mounts...)
			}
		}
		if im := built[c.Image.Str()]; im != nil && !c.Builds { // one service can build the image of the others
			users[c.Image.Str()]++
			im.Apply(c)
			c.Builds = true
		}
	}
	markJobs(p, containers)
	findCommonFiles(containers)
	findWriters(p, containers)
	r.images.MarkNonServers(containers)
	active := r.activeProfiles(p, containers)
	for _, s := range p.Services.Pairs() {
		c := containers[s.Name]
		if profiles := s.Value.Get("profiles").Texts(); !enabled(profiles, active) {
			r.Log.Skip(s.At, s.Name, "its profile %[1]s is not active; use --profile %[1]s to include it", profiles[0])
			if _, role, _ := r.images.Identify(c); role == "broker" && len(r.Options.Profiles) == 0 {
				r.Log.Warn(s.Value.PlaceOf("profiles"), "profiles", "its profile %[1]s is not active; use --profile %[1]s to include it", profiles[0])
			}
			continue
		}
		if s.Value.Has("build") && users[c.Tagged.Str()] > 0 && !slices.ContainsFunc([]string{"ports", "environment", "env_file", "volumes", "command", "hostname"},
			func(key string) bool { return s.Value.Has(key) }) {
			r.Log.Skip(s.At, s.Name, "it only builds the image of other services")
			continue
		}
		r.readAndTrace(p, c)
	}
}

// noteAliases notes the names that links give to services.
func noteAliases(p *deployment.Project) {
	for _, s := range p.Services.Pairs() {
		for _, entry := range s.Value.Get("links").Texts() {
			if name, alias, _ := strings.Cut(entry, ":"); alias != "" && name != "" {
				p.Aliases[name] = append(p.Aliases[name], alias)
			}
		}
	}
}

// markJobs marks the containers for whose end another one waits.
func markJobs(p *deployment.Project, containers map[string]*deployment.Container) {
	for _, s := range p.Services.Pairs() {
		for _, k := range s.Value.Peek("depends_on").Pairs() {
			if c := containers[k.Name]; c != nil && k.Value.Str("condition") == "service_completed_successfully" {
				c.Job = true
			}
		}
	}
}

// findCommonFiles marks the files of variables that services with different images use.
func findCommonFiles(containers map[string]*deployment.Container) {
	images := map[string][]string{} // by file
	for _, c := range containers {
		for _, file := range c.EnvFiles {
			images[file] = append(images[file], c.Image.Str()+" "+cmp.Or(c.Built, &deployment.Image{}).File)
		}
	}
	for _, c := range containers {
		c.CommonFiles = slices.DeleteFunc(slices.Clone(c.EnvFiles), func(file string) bool { return slices.Min(images[file]) == slices.Max(images[file]) })
	}
}

// findWriters treats a service with a command as an init container of those that mount one of its named volumes as
// their configuration folder.
func findWriters(p *deployment.Project, containers map[string]*deployment.Container) {
	writers := map[string]*deployment.Container{} // by volume
	for _, s := range p.Services.Pairs() {
		c := containers[s.Name]
		for _, m := range c.Mounts {
			if m.Volume != "" && len(c.Entrypoint)+len(c.Command) > 0 && c.Ports == "" && writers[m.Volume] == nil {
				writers[m.Volume] = c
			}
		}
	}
	for _, s := range p.Services.Pairs() {
		c := containers[s.Name]
		for _, m := range c.Mounts {
			if w := writers[m.Volume]; w != nil && w != c && len(w.Inits) == 0 && deployment.ConfigFolder.MatchString(m.Target) && c.Definition.Has("depends_on") {
				c.Inits = append(c.Inits, w)
			}
		}
	}
}

func enabled(profiles, active []string) bool {
	return len(profiles) == 0 || slices.Contains(active, "*") ||
		sliceutil.Overlap(profiles, active)
}

// activeProfiles returns the profiles that --profile or COMPOSE_PROFILES names. If there are none and every broker
// needs one, it returns the profile of the first broker.
func (r *Reader) activeProfiles(p *deployment.Project, containers map[string]*deployment.Container) []string {
	if len(r.Options.Profiles) > 0 {
		return r.Options.Profiles
	}
	if names := p.Env["COMPOSE_PROFILES"]; names != "" {
		return strings.Split(names, ",")
	}
	var active []string
	first := map[string]*source.Tree{} // by product; nil if one of its brokers needs no profile
	for _, s := range p.Services.Pairs() {
		if model, role, _ := r.images.Identify(containers[s.Name]); role == "broker" {
			if _, seen := first[model]; !seen || len(s.Value.Items("profiles")) == 0 {
				first[model] = s.Value.Get("profiles")
			}
		}
	}
	for _, model := range source.SortedKeys(first) {
		if profiles := first[model].Texts(); !enabled(profiles, active) {
			r.Log.Warn(first[model].At, "profiles", "no broker starts without a profile, so %s is assumed; use --profile to choose another", profiles[0])
			active = append(active, profiles[0])
		}
	}
	return active
}

// service describes the container of a service.
func (r *Reader) service(p *deployment.Project, s source.Key) *deployment.Container {
	t := s.Value
	c := &deployment.Container{Name: s.Name, At: s.At, Image: t.Get("image"), User: t.Str("user"), Ports: source.Words(t.Get("ports")),
		Hosts: []string{s.Name, dnsName(t.Str("hostname")), t.Str("container_name")}, Linked: t.Has("links"),
		Hostname: t.Str("hostname"),
		Dir:      t.Str("working_dir"), Definition: t,
		Replicas: cmp.Or(t.Get("deploy", "replicas"), t.Get("scale")), RandomHostname: !t.Has("hostname")}
	c.Entrypoint, c.Command = r.composeCommand(c, t.Get("entrypoint")), r.composeCommand(c, t.Get("command"))
	connect(p, c, t)
	c.Resources = limitsOf(t)
	for _, hook := range t.Items("post_start") {
		c.Hooks = append(c.Hooks, shell.CommandOf(hook.Get("command")))
	}
	c.AddProbe(shell.WordsOf(t.Get("healthcheck", "test").Scalars()))
	for _, constraint := range t.Get("deploy", "placement", "constraints").Texts() {
		if m := swarmNode.FindStringSubmatch(constraint); m != nil {
			c.Node = m[1]
		}
	}
	if mode := t.Get("deploy", "mode"); mode.Str() == "global" && c.Node == "" { // one on each node of the swarm
		c.Replicas = mode
	}
	if p.EnvFile != "" && usesVariables(p, t) {
		c.Examples = []string{source.Resolve(p.At, p.EnvFile)}
	}
	r.readEnvFiles(p, t, c)
	readEnvironment(p, t, c)
	addMounts(p, t, c)
	if t.Has("build") {
		r.readBuild(s, t, c)
	}
	for _, call := range r.execs {
		if m := c.MountAt(call.Path); m != nil && m.Source != "" &&
			slices.ContainsFunc(call.Into, func(name string) bool { return deployment.AnswersTo(c.Hosts, name) }) {
			c.Execs, r.Files.Used[call.At] = append(c.Execs, append([]shell.Word{{Text: call.Path, At: call.At}}, call.Args...)), true
		}
	}
	for _, name := range serviceKeys {
		t.Get(name).MarkRead()
	}
	return c
}

// readEnvFiles adds the variables of env_file.
func (r *Reader) readEnvFiles(p *deployment.Project, t *source.Tree, c *deployment.Container) {
	files := t.Items("env_file")
	if len(files) == 0 {
		files = t.Get("env_file").Scalars()
	}
	for _, f := range files {
		name := f.Str() + f.Str("path")
		if p.Script != nil {
			if d := r.images.ShellOf(p.Script, nil).Find(pathOf(p, name)); d != nil {
				c.Env = append(c.Env, r.Log.Parse(d, func(_ *source.Notes, text string, at source.Place) source.Items {
					return r.native.ReadEnv(text, at, p.Env)
				})...)
				continue
			}
		}
		if _, _, ok := r.Files.Open(f.At, name); !ok {
			if example := r.nearby.ExampleOf(f.At, name); example != "" {
				name, c.Examples = example, append(c.Examples, source.Resolve(f.At, example))
			}
		}
		if text, at, ok := r.Files.Open(f.At, name); ok {
			c.Env, c.EnvFiles = append(c.Env, r.native.ReadEnv(text, at, p.Env)...), append(c.EnvFiles, at.File)
			for _, it := range r.listChosen() { // a given .env.production replaces the values of .env here too
				if path.Base(name) == ".env" && strings.HasPrefix(path.Base(it.At.File), ".env") && c.Env.Has(it.Name) {
					c.Env = append(c.Env, it)
				}
			}
		} else if f.Str("required") != "false" {
			c.Absent = append(c.Absent, deployment.Missing{At: f.At, File: name})
		}
	}
}

// readEnvironment adds the variables of environment.
func readEnvironment(p *deployment.Project, t *source.Tree, c *deployment.Container) {
	for _, line := range t.Items("environment") {
		name, value, set := strings.Cut(line.Text, "=")
		if written, _, colon := strings.Cut(name, ":"); colon || line.Kind == source.Mapping || name != strings.TrimSpace(name) {
			for _, k := range line.Pairs() {
				written = k.Name
			}
			c.Malformed = append(c.Malformed, source.Item{Name: strings.TrimSpace(written), At: line.At})
			continue
		}
		if !set { // the value comes from the shell or from .env
			value = cmp.Or(p.Env[name], "${"+name+"}")
			p.Refer(line.At, name)
		}
		c.Env = append(c.Env, source.Item{Name: strings.TrimSpace(name), Value: value, At: line.At})
	}
}

// addMounts adds the volumes, configs and secrets of a service.
func addMounts(p *deployment.Project, t *source.Tree, c *deployment.Container) {
	for _, v := range t.Items("volumes") {
		c.Mounts = append(c.Mounts, p.Volume(v, c.Network.Placed))
	}
	for _, v := range t.Get("tmpfs").Scalars() {
		target, _, _ := strings.Cut(v.Text, ":")
		c.Mounts = append(c.Mounts, deployment.Mount{Target: path.Clean(target), At: v.At})
	}
	for _, v := range t.Items("configs") {
		c.Mounts = append(c.Mounts, configMount(v, "/", p.Configs))
	}
	for _, v := range t.Items("secrets") {
		if m := configMount(v, "/run/secrets", p.Secrets); source.IsConfig(m.Target) || source.IsConfig(m.Source) {
			c.Mounts = append(c.Mounts, m)
		}
	}
}

// readBuild applies the Dockerfile of a service.
func (r *Reader) readBuild(s source.Key, t *source.Tree, c *deployment.Container) {
	b := image.BuildOf(t)
	if source.Unset(b.Context) && !product.Companion.MatchString(s.Name) && !r.Files.Exists(b.At, b.File) {
		if file := r.nearby.Namesake(b.At, path.Base(b.File), product.Name.FindString(s.Name)); file != "" {
			r.Log.Warn(b.At, "", "%s was not found, so %s is read in its place", source.Short(b.File), source.Short(file))
			b.Context, b.File = path.Dir(file), file
		}
	}
	if im := r.images.Dockerfile(b); im != nil {
		im.Apply(c)
	} else {
		c.Absent = append(c.Absent, deployment.Missing{At: b.At, File: b.File})
	}
	c.Builds = true
}

// composeCommand returns the words of a command or an entrypoint. Compose starts no shell, and ends a text at the first
// operator outside of quotation marks.
func (r *Reader) composeCommand(c *deployment.Container, t *source.Tree) []shell.Word {
	if t != nil && !r.Log.Admits(source.Code, t.Text, t.From) {
		return nil
	}
	out, parser := shell.CommandOf(t), shellwords.NewParser()
	kept, err := parser.Parse(t.Str())
	if err != nil || parser.Position < 0 || t.Str() == "" || len(kept) > len(out) {
		return out
	}
	if len(out) > len(kept)+1 && !strings.Contains(out[len(kept)].Text, ">") {
		c.DroppedAt = out[len(kept)].At
	}
	for i, text := range kept {
		if rest, ok := strings.CutPrefix(out[i].Text, text); ok && strings.IndexAny(rest, ";&|") == 0 {
			out[i].Text = text
			if strings.Trim(rest, ";&|") != "" { // as in -n a:9876;b:9876
				c.DroppedAt = out[i].At
			}
		}
	}
	return out[:len(kept)]
}

// configMount reads an entry of configs: or secrets:.
func configMount(v *source.Tree, folder string, defined *source.Tree) deployment.Mount {
	name := v.Str() + v.Str("source")
	m := deployment.Mount{Target: cmp.Or(v.Str("target"), name), At: v.At, Source: name, Files: map[string]*source.Tree{}}
	if !path.IsAbs(m.Target) {
		m.Target = path.Join(folder, m.Target)
	}
	if config := defined.Get(name); config.Has("content") {
		m.Files[""] = config.Get("content")
	} else if config.Has("file") {
		m.Source, m.At, m.Files = config.Str("file"), config.At, nil
	}
	return m
}

// connect gives a container its names, ports and network namespace.
func connect(p *deployment.Project, c *deployment.Container, t *source.Tree) {
	n := &deployment.Network{Project: p, Namespace: "service:" + c.Name, Published: map[string]string{}, PortsAt: t.PlaceOf("ports"),
		Swarm: isInSwarm(t),
		Extra: map[string]string{}, Placed: source.Words(t.Get("deploy", "placement", "constraints"))}
	if mode := cmp.Or(t.Str("network_mode"), t.Str("net")); mode == deployment.HostNamespace || strings.Contains(mode, ":") {
		n.Namespace = strings.Replace(mode, "container:", "service:", 1)
		p.Shared[n.Namespace] = true
	}
	n.NoDNS = p.Script == nil && slices.Contains([]string{deployment.HostNamespace, "bridge", "none"}, t.Str("network_mode")) && !t.Has("links") && !t.Has("dns")
	if p.Script == nil && !t.Has("network_mode") && !t.Has("net") {
		for _, k := range t.Pairs("networks") {
			n.Networks = append(n.Networks, k.Name)
		}
		n.Networks = append(n.Networks, t.Get("networks").Texts()...)
		if len(n.Networks) == 0 {
			n.Networks = []string{"default"}
		}
	}
	c.Hosts = append(c.Hosts, t.Get("aliases").Texts()...) // of docker run
	c.Hosts = append(c.Hosts, t.Get("labels", "io.rancher.container.requested_ip").Texts()...)
	for _, k := range t.Pairs("networks") {
		c.Hosts = append(append(c.Hosts, k.Value.Get("aliases").Texts()...), k.Value.Str("ipv4_address"))
	}
	c.Hosts = slices.Concat(c.Hosts, p.Aliases[c.Name], p.Aliases[t.Str("container_name")])
	publishPorts(p, t, n)
	for _, entry := range deployment.VariableList(t.Get("extra_hosts")).Texts() {
		name, address, _ := strings.Cut(strings.Replace(entry, "=", ":", 1), ":")
		n.Extra[strings.TrimSpace(name)] = strings.TrimSpace(address)
	}
	for _, entry := range t.Get("external_links").Texts() {
		p.Names = append(p.Names, strings.Split(entry, ":")...)
	}
	c.Network, p.Names = n, append(p.Names, c.Hosts...)
}

// publishPorts notes the ports that a service publishes.
func publishPorts(p *deployment.Project, t *source.Tree, n *deployment.Network) {
	for _, port := range t.Items("ports") {
		if m := deployment.PublishedPort.FindStringSubmatch(cmp.Or(port.Str(), port.Str("published")+":"+port.Str("target"))); m != nil &&
			n.Namespace != deployment.HostNamespace {
			n.Published[m[2]] = m[3]
			p.OwnAddresses = p.OwnAddresses || !slices.Contains([]string{"", "0.0.0.0", "127.0.0.1"}, m[1]+port.Str("host_ip"))
		} else {
			n.OtherPorts = n.OtherPorts || source.Unset(port.Str()+port.Str("published")) || strings.Contains(port.Str(), "-")
		}
	}
}

var swarmNode = lazyregexp.New(`^node\.hostname\s*==\s*(\S+)`)

// AddServices reads the containers that another reader has described as services.
func (r *Reader) AddServices(t work.Services) {
	for _, file := range t.Files {
		r.addFile(t.Project, file, 0)
	}
	r.readServices(t.Project)
}

// dnsName returns a host name unless it is an IP address. Nobody looks that up, so it does not lead to the container.
func dnsName(hostname string) string {
	if net.ParseIP(hostname) != nil {
		return ""
	}
	return hostname
}
