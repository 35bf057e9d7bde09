package host

import (
	"cmp"
	"net"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// Host is a machine on which commands are evaluated. Its container holds the files and the trace.
type Host struct {
	*deployment.Container
	r        *Reader
	Address  string
	Port     string                     // of SSH; machines behind one address have different ones
	Links    map[string]string          // the targets of symbolic links
	Services *source.Tree               // the containers that run on it, as Compose services
	Projects []*source.Tree             // Compose files
	Packages map[string]source.Place    // the servers that are installed as packages
	Versions map[string]product.Version // by product
	Steps    map[string]bool            // see noteSteps
}

// NewHost returns a host on which nothing has run yet.
func (r *Reader) NewHost(name string, at source.Place) *Host {
	return r.HostWith(&deployment.Container{Name: name, At: at, Hostname: name})
}

// HostWith returns a new Host backed by container c. It first evaluates c's build and start-up commands, so the host has the files they write.
func (r *Reader) HostWith(c *deployment.Container) *Host {
	r.images.TraceOf(c)
	return &Host{Container: c, r: r, Links: map[string]string{}, Services: &source.Tree{Kind: source.Mapping}, Packages: map[string]source.Place{},
		Versions: map[string]product.Version{}, Steps: map[string]bool{}}
}

// Shell returns a new shell on the host, for commands that stand at a place.
func (h *Host) Shell(env source.Items, at source.Place) image.ContainerShell {
	sh := h.r.images.ShellOf(h.Container, env)
	sh.At = at
	return sh
}

// Path returns a path without symbolic links.
func (h *Host) Path(name string) string {
	name = path.Clean(strings.Replace(name, "~", "/home/user", 1))
	for _, link := range source.SortedKeys(h.Links) {
		if source.Within(name, link) && path.IsAbs(h.Links[link]) {
			name = h.Links[link] + name[len(link):]
		}
	}
	return name
}

var (
	// ServerPath matches the paths that may belong to a server.
	ServerPath = lazyregexp.New(`kafka|zoo|rabbit|rocket|broker|server\.properties`)
	// ServerPackage matches the packages whose installation starts a server.
	ServerPackage = lazyregexp.New(`^(rabbitmq-server|zookeeperd)\b|/(rabbitmq-server)[-_]`)
)

// Note looks for a server and its version in the name of a download, a package or a service.
func (h *Host) Note(text string, at source.Place) {
	if found := product.Download.FindStringSubmatch(text); found != nil {
		h.Versions[product.Name.FindString(found[0])] = product.Version{Written: found[1], Number: found[1], At: at}
	}
	if found := product.PlatformDownload.FindStringSubmatch(text); found != nil {
		h.Versions["kafka"] = product.PlatformVersion(found[1], at)
	}
	if found := ServerPackage.FindStringSubmatch(text); found != nil {
		h.Packages[found[1]+found[2]] = at
	}
}

// MachineName is what the servers that fail together have in common; "" for localhost.
func (h *Host) MachineName() string {
	if h.Port != "" && h.Port != "22" && !deployment.Loopback(h.Address) {
		return net.JoinHostPort(h.Address, h.Port)
	}
	return source.FirstOr(slices.DeleteFunc([]string{h.Address, h.Name}, deployment.Loopback), "")
}

// SettingsOf returns the properties in a file.
func (r *Reader) SettingsOf(d *source.Document) source.Items {
	return (&source.Notes{}).Parse(d, (*source.Notes).ReadProperties)
}

// ReadServers adds the servers of the host. several says that there are other hosts.
func (h *Host) ReadServers(several bool) {
	h.StartUnits()
	before := len(h.r.Out.Machines)
	h.ReadContainers()
	for _, m := range h.r.Out.Machines[before:] {
		if several { // what Compose knows about addresses and volumes holds for one host
			if m.Model == "rabbitmq" && m.Isolated() && !m.Network.Swarm && !m.Network.OtherPorts && m.Network.Published["4369"] == "" {
				m.ClosedAt = source.OrPlace(m.Network.PortsAt, m.At)
			}
			m.Name, m.Host, m.Network, m.Store = h.Name+"/"+m.Name, h.MachineName(), nil, ""
			m.Hosts = append([]string{h.Name, h.Address}, m.Hosts...)
		}
	}
	contained := slices.Clone(h.r.Out.Machines[before:])
	for _, start := range h.Starts() {
		if model, _ := ServerOf(start); !slices.ContainsFunc(contained, func(m *deployment.Machine) bool { return m.Model == model }) {
			h.ReadServer(start)
		}
	}
	for _, f := range h.Written() {
		if strings.Contains(f.Written.Text(), "apiVersion:") {
			for _, doc := range sliceutil.Filter(f.Written.YAML(), manifest.IsResource) {
				if !slices.ContainsFunc(h.r.manifests.Resources(), func(t *source.Tree) bool {
					return t.At.File == doc.At.File && source.KindOf(t) == source.KindOf(doc) && source.NameOf(t) == source.NameOf(doc)
				}) {
					h.r.manifests.Add(doc)
				}
			}
		}
	}
	h.r.images.ReadTools(h.Container)
	h.Trace.Calls = slices.DeleteFunc(h.Trace.Calls, func(c *shell.Call) bool { // a host has the files of many other programs
		return !c.NamesConfig() || !ServerPath.MatchString(shell.Joined(c.Args)) || strings.HasPrefix(c.Name, "kafka-") || product.Companion.MatchString(c.Name)
	})
	h.r.images.AccountForCommands(h.Container, "")
}

var unitLine = lazyregexp.New(`^\s*(Environment|WorkingDirectory|ExecStart(?:Pre|Post)?|command)\s*=\s*[-@+!]*(.*)`)

// StartUnits evaluates the commands of the units of systemd and Supervisor.
func (h *Host) StartUnits() {
	for _, f := range h.Written() {
		if !strings.HasSuffix(f.Target, ".service") && !strings.Contains(f.Target, "supervisor") {
			continue
		}
		sh, lines := h.Shell(nil, f.At), f.Written.Lines
		for i := 0; i < len(lines); i++ {
			m := unitLine.FindStringSubmatch(lines[i].Text)
			if m == nil {
				continue
			}
			code := &source.Document{}
			code.Write(map[string]string{"Environment": "export ", "WorkingDirectory": "cd "}[m[1]]+strings.TrimRight(m[2], " ")+"\n", lines[i].At)
			for ; source.Continued(strings.TrimRight(lines[i].Text, " ")) && i+1 < len(lines); i++ {
				code.Write(strings.TrimRight(lines[i+1].Text, " ")+"\n", lines[i+1].At)
			}
			sh.Leaving = ""
			sh.Script(code)
		}
	}
}

// IsComposeFile says that a written file is one of Compose.
func IsComposeFile(f deployment.Mount) bool {
	return (source.ValuesName.MatchString(f.Target) || strings.Contains(f.Target, "compose")) && strings.Contains(f.Written.Text(), "services:")
}

// ReadContainers reads the containers that docker run starts, and the Compose files on the host.
func (h *Host) ReadContainers() {
	p := deployment.NewProject(h.At)
	p.Open, p.Script = true, h.Container
	for _, k := range slices.Concat(image.RunServices(h.Trace), h.Services.Keys) {
		p.Services.Set(k)
	}
	files := h.Projects
	for _, f := range h.Written() {
		if IsComposeFile(f) {
			if d := h.Shell(nil, f.At).Find(path.Join(path.Dir(f.Target), ".env")); d != nil {
				p.Env = map[string]string{}
				for _, it := range h.r.native.ReadEnv(source.Revealed(d.Text()), d.Start(), nil) {
					p.Env[it.Name] = it.Value
				}
			}
			p.Dir, files = path.Dir(f.Target), append(files, f.Written.YAML()...)
		}
	}
	h.r.Work.Add(work.Services{Project: p, Files: files})
}

// Starts returns a start command for each server. One whose command is in a package or an init script is known by its file.
func (h *Host) Starts() (out []*shell.Call) {
	add := func(start *shell.Call) {
		if !slices.ContainsFunc(out, func(old *shell.Call) bool {
			return h.sameServer(start, old)
		}) {
			out = append(out, start)
		}
	}
	for _, c := range h.Trace.Calls {
		h.Note(shell.Joined(c.Args), c.At)
		if shell.Starts(c) && !shell.StartsImage.MatchString(c.Path) &&
			(h.FileOf(c) != "" || !shell.StartsKafka.MatchString(c.Path)) {
			add(c)
		}
	}
	started := slices.Clone(out)
	implied := func(program string, at source.Place, args ...string) {
		if !slices.ContainsFunc(started, func(c *shell.Call) bool { return c.Name == program }) {
			add(&shell.Call{Name: program, Path: program, At: at, Args: shell.WordsOf(jinja.TextList(args).List)})
		}
	}
	for _, f := range h.Written() {
		command := h.impliedCommand(f)
		if len(command) == 0 {
			continue
		}
		if command[0] == "kafka-server-start" && slices.ContainsFunc(out[len(started):], func(c *shell.Call) bool { return c.Name == command[0] }) {
			h.r.Log.Unread("kafka", f.At, path.Base(f.Target), "no command shows which of the host's files is used, so each is taken as a server")
		}
		implied(command[0], f.At, command[1:]...)
	}
	for _, name := range source.SortedKeys(h.Packages) {
		implied(strings.Replace(name, "zookeeperd", "zkServer", 1), h.Packages[name])
	}
	return out
}

// sameServer says that two calls start one server.
func (h *Host) sameServer(start, old *shell.Call) bool {
	return (old.Name == start.Name && (h.FileOf(old) == h.FileOf(start) || h.FileOf(start) == "")) ||
		(shell.StartsZooKeeper.MatchString(old.Path) && shell.StartsZooKeeper.MatchString(start.Path))
}

// NamedFile returns the file of settings among the arguments of a start command, or "".
func NamedFile(start *shell.Call) string {
	return cmp.Or(image.ConfigOf(start),
		source.FirstOr(slices.DeleteFunc(start.Operands("--override"), func(text string) bool { return !source.ConfigName.MatchString(text) }), ""))
}

// FileOf returns the path of the file that a start command names; "" if it names none. Scripts reach a file by several
// paths, so of the written files with its name, the one whose path ends most like it is taken.
func (h *Host) FileOf(start *shell.Call) string {
	name := NamedFile(start)
	best, longest := name, 0
	for _, f := range h.Written() {
		if n := source.CommonTail(f.Target, h.Path(shell.FromFolder(start.Folder, name))); n > longest && name != "" {
			best, longest = f.Target, n
		}
	}
	return best
}

// ServerOf returns the product and the role of the server that a command starts.
func ServerOf(start *shell.Call) (model, role string) {
	switch rocket, _ := image.RocketStart(deployment.NewTrace(start)); {
	case rocket != "":
		return "rocketmq", rocket
	case shell.StartsZooKeeper.MatchString(start.Path):
		return "kafka", "zookeeper"
	case shell.StartsRabbitMQ.MatchString(start.Path):
		return "rabbitmq", "broker"
	}
	return "kafka", "broker"
}

// ReadServer adds the server that a command starts.
func (h *Host) ReadServer(start *shell.Call) {
	model, role := ServerOf(start)
	if role == "proxy" {
		return
	}
	own, file := *start, h.FileOf(start)
	h.checkSample(start, model, file)
	own.Setup, own.Args = false, slices.Clone(start.Args)
	for i, w := range own.Args {
		if path.Base(w.Text) == path.Base(file) {
			own.Args[i].Text = file
		}
	}
	c := *h.Container
	c.Entrypoint, c.Trace = []shell.Word{{Text: own.Path, At: own.At}}, deployment.NewTrace(&own)
	for _, other := range h.Trace.Calls {
		if other.Has("join_cluster") || other.Has("stop_app") || other.Has("start_app") {
			c.Trace.Calls = append(c.Trace.Calls, other)
		}
	}
	m := &deployment.Machine{Model: model, Role: role, Name: h.Name, At: h.At, Hosts: []string{h.Name, h.Address}, Host: h.MachineName(), Count: 1, Counted: true,
		Installed: true, Version: h.Versions[model]}
	s := h.r.images.NewServer(&c, m, &product.Preset{})
	s.Files, _ = h.r.images.ConfigFiles(&c)
	switch {
	case role == "zookeeper":
		h.readZooKeeper(model, file, m, s)
	case model == "kafka":
		s.Kafka()
		m.ClusterID = h.clusterID()
	case model == "rabbitmq":
		s.Files = slices.DeleteFunc(s.Files, func(f deployment.MountedFile) bool {
			return !image.RabbitFile.MatchString(f.Path()) &&
				(path.Ext(f.Path()) != ".json" || (!strings.Contains(f.Path(), "rabbit") && !strings.Contains(f.Path(), "definitions")))
		})
		s.RabbitMQ()
		if m.Joins == deployment.JoinsPerhaps && !slices.ContainsFunc(m.Items, deployment.FormsCluster) {
			m.Joins = deployment.JoinsNot
		}
	default:
		s.RocketMQ()
	}
	h.r.Work.Check(s)
	m.Disk, m.Host = deployment.DiskUnknown, h.MachineName()
	m.Node.Targets, m.Node.HostTargets = nil, m.Node.Targets
	for _, it := range m.Items {
		m.ConfigAt = cmp.Or(m.ConfigAt, it.At)
	}
	h.r.Out.Machines, h.r.Installations = append(h.r.Out.Machines, m), append(h.r.Installations, Installation{h, m})
}

// checkSample warns of a command that uses another of Kafka's sample files than the one that was written.
func (h *Host) checkSample(start *shell.Call, model, file string) {
	if named := source.FirstOr(start.Operands("--override"), ""); shell.SampleFile.MatchString(named) &&
		strings.Contains(named, "/kraft/") != strings.Contains(file, "/kraft/") && source.CommonTail(named, file) == 1 && shell.SampleFile.MatchString(file) {
		h.r.Log.Assume(model, start.At, start.Name,
			"this command uses %s, and the tasks write %s; that file is assumed to apply", source.Short(source.Revealed(named)), source.Short(source.Revealed(file)))
	}
}

// readZooKeeper reads the settings of a ZooKeeper server from its file.
func (h *Host) readZooKeeper(model, file string, m *deployment.Machine, s *image.Server) {
	if f, mounted := s.Named(file); mounted && file != "" {
		m.Items, s.Files = h.r.Log.Parse(s.Load(f), (*source.Notes).ReadProperties), nil
	}
	s.ZooKeeper()
	m.Standalone = m.Items.Has("clientPort") && !slices.ContainsFunc(m.Items, func(it source.Item) bool {
		return strings.HasPrefix(it.Name, "server") || it.Name == "dynamicConfigFile" || source.Unset(it.Name)
	}) && !h.r.HasUnread(model)
}

// clusterID returns the id with which the host formats Kafka's storage; see machine.clusterID.
func (h *Host) clusterID() (id source.Item) {
	for _, c := range h.Trace.Calls {
		if c.Name != "kafka-storage" || !c.Has("format") {
			continue
		}
		id = source.Item{Name: c.Name, Value: cmp.Or(c.Option("-t", "--cluster-id"), source.UnknownValue), At: c.At}
		if source.Unset(id.Value) && slices.ContainsFunc(h.Trace.Calls, func(o *shell.Call) bool {
			return o.Name == c.Name && o.Has("random-uuid") && !o.Conditional && o.At.File == c.At.File && o.At.Line == c.At.Line
		}) {
			id.Value = ""
		}
	}
	return id
}

// impliedCommand returns the command that starts the server which a written file configures, or nil.
func (h *Host) impliedCommand(f deployment.Mount) []string {
	list, base := h.r.SettingsOf(f.Written), path.Base(f.Target)
	containedKeeper := func(m *deployment.Machine) bool { return m.Role == "zookeeper" && m.Contained }
	switch model, section := native.OwnerOf(list); {
	case strings.Contains(f.Target, "/rabbitmq/") && image.RabbitFile.MatchString(f.Target):
		return []string{"rabbitmq-server"}
	case base == "zoo.cfg":
		return []string{"zkServer"}
	case base == "zookeeper.properties" && list.Has("server.1") && !slices.ContainsFunc(h.r.Out.Machines, containedKeeper):
		return []string{"zookeeper-server-start", f.Target}
	case section != models.Broker || native.RoleOf(list) != "broker" || !source.IsConfig(base):
	case model == "kafka" && (image.BrokerFile.MatchString(base) || list.Has("log.dirs")), f.Written.Base != "" && shell.SampleFile.MatchString(f.Target):
		return []string{"kafka-server-start", f.Target}
	case model == "rocketmq" && list.Has("brokerName"):
		return []string{"mqbroker", "-c", f.Target}
	}
	return nil
}
