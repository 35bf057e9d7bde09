package image

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Server is a container while it is read as a server.
type Server struct {
	r *Reader
	*deployment.Container
	Machine *deployment.Machine
	Preset  *product.Preset // of the image; empty if the image is not known
	Files   []deployment.MountedFile
	Sample  bool            // it starts with the sample file of Kafka's distribution
	Visited map[string]bool // paths of the mounted files that were considered

	// What the reading has found out, for the checks.
	StartEnv     source.Items // the variables with which ZooKeeper or RabbitMQ starts
	FileOnly     bool         // Kafka reads its properties file and no variables
	ComputesID   bool         // a command computes the cluster id of a KRaft server
	ServerLists  source.Items // the variables that list ZooKeeper's ensemble
	CookieInFile bool         // no variable gives RabbitMQ its cookie
	Definitions  []loadedFile // that RabbitMQ loads when it boots
}

// loadedFile is a file that a setting makes a server load.
type loadedFile struct {
	Setting source.Item
	Text    string
}

// NewServer begins to read a container as a server. p is the preset of its image.
func (r *Reader) NewServer(c *deployment.Container, m *deployment.Machine, p *product.Preset) *Server {
	return &Server{r: r, Container: c, Machine: m, Preset: p, Visited: map[string]bool{}}
}

// ReadContainer adds the servers that a container runs, and the topics and policies that its commands create.
func (r *Reader) ReadContainer(c *deployment.Container) {
	tagged := r.taggedServer(c)
	c = cmp.Or(tagged, c)
	model, role, why := r.Identify(c)
	if !c.DroppedAt.IsZero() && (model != "" || c.KnownImage() != nil) {
		r.Log.Unread(model, c.DroppedAt, "command",
			"Compose starts no shell and drops what follows &&, ; or | outside of quotation marks, so that part was not read; "+
				"put a list in quotation marks, or use sh -c for several commands")
	}
	if model == "" {
		r.readOther(c, why)
		return
	}
	m := deployment.Machine{Model: model, Role: role, Name: c.Name, At: c.At, Hosts: c.Hosts, Host: c.Node, Resources: c.Resources,
		Placement: c.Placement, Counted: true, InKubernetes: c.Pod, Contained: true, Network: c.Network}
	r.SetCount(&m, c.Replicas, 1)
	if m.Count == 0 {
		r.Log.Skip(c.At, c.Name, "it has no replicas")
		return
	}
	r.accountForExamples(c, model)
	c = r.withAssumedBuild(c, tagged, model, role)
	if !c.Numbered || role != "broker" || model == "rabbitmq" {
		if c.Numbered && model == "rocketmq" { // the first replica stands for all
			c = c.Instance(c.Name + "-0")
		}
		r.readServer(c, &m)
		return
	}
	for i := range m.Count { // each replica may derive its id or its role from its name
		one := m
		one.Count = 1
		r.readServer(c.Instance(c.Name+"-"+strconv.Itoa(i)), &one)
	}
}

// readOther reads what a container without a server creates, and says why it was left out.
func (r *Reader) readOther(c *deployment.Container, why i18n.Msg) {
	r.Log.Skip(c.At, c.Name, why)
	if (compatible.MatchString(c.Image.Str()) && !product.Companion.MatchString(c.Image.Str())) ||
		(c.NotServer && shell.ServerLike.MatchString(c.Name+" "+c.Image.Str())) {
		r.Log.Warn(c.At, c.Name, why)
	}
	if product := resembles(c, why); product != "" && !compatible.MatchString(c.Image.Str()) {
		r.Log.Unread(product, c.At, c.Name, "it is configured like a server but was left out: %s", why.Text())
	}
	r.ReadTools(c)
	r.checkTargets(c)
	if slices.ContainsFunc(c.Trace.Calls, (*shell.Call).IsTool) {
		r.accountForExamples(c, cmp.Or(c.KnownImage(), &product.Preset{}).Model)
	}
	if p := c.KnownImage(); p != nil && p.Model != "zookeeper" { // its scripts probably create topics or policies
		r.AccountForCommands(c, p.Model)
	} else if (setupName.MatchString(c.Name) || setupName.MatchString(shell.Joined(c.CommandLine()))) &&
		!slices.ContainsFunc(c.Trace.Calls, (*shell.Call).IsTool) &&
		(c.Trace.Incomplete() || len(c.Trace.Calls) == 0) {
		r.Log.Unread(product.Name.FindString(c.Name), c.At, c.Name,
			"its name or command suggests that it creates topics or queues, but what it does could not be read")
	}
}

// withAssumedBuild returns the container with the nearby Dockerfile from which its image seems to be built.
func (r *Reader) withAssumedBuild(c, tagged *deployment.Container, model, role string) *deployment.Container {
	if tagged != nil {
		c.Guessed = true
		r.Log.Assume(model, source.OrPlace(c.Tagged.Place(), c.At), "image", "the image is assumed to be built from %s", c.Built.File)
	} else if (c.KnownImage() == nil || inOwnRegistry(c.Image.Str())) && !c.Builds {
		if built := r.nearbyImage(c, model, role); built != nil {
			r.Log.Assume(model, source.OrPlace(c.Image.Place(), c.At), "image", "the image is assumed to be built from %s", built.Built.File)
			c, built.Guessed = built, true
			if !slices.ContainsFunc(r.TraceOf(c).Calls, shell.Starts) &&
				!c.Trace.Incomplete() && ServerStart[model].MatchString(r.ScriptsOf(c)) {
				r.Log.Assume(model, c.At, c.Name, "with these variables, the image's script does not start the server; it is simulated as running")
			}
		}
	}
	if c.Built != nil && c.Built.Base != nil {
		r.Log.Assume(model, c.Built.Base.At, "FROM", "the image is assumed to be built from %s", c.Built.Base.Text)
	}
	return c
}

// readServer completes a machine from its container.
func (r *Reader) readServer(c *deployment.Container, m *deployment.Machine) {
	c = r.withConfigScript(c, m.Model)
	r.ReadTools(c)
	s := r.NewServer(c, m, cmp.Or(c.KnownImage(), &product.Preset{}))
	m.Version, m.TLS = s.version(), deployment.TLSOfOptions(s.Env)
	m.Env, m.Definition = c.Env, c.Definition
	var unlisted []*deployment.Mount
	s.Files, unlisted = r.ConfigFiles(c)
	switch {
	case m.Role == "zookeeper":
		s.ZooKeeper()
	case m.Model == "kafka":
		s.Kafka()
	case m.Model == "rabbitmq":
		s.RabbitMQ()
	default:
		s.RocketMQ()
	}
	if v := c.AssumedVolume; v != nil && m.Disk == deployment.DiskKept && v.Target != "/tmp/kafka-logs" { // Kafka's default
		r.Log.Assume(m.Model, v.At, c.Name, "the data directory is not known, so the volume at %s is assumed to hold it", source.Short(v.Target))
	}
	if c.Built != nil && !m.Items.Has("brokerRole") { // a role may override the image's
		r.Files.Used[source.StartOf(c.Built.File)] = true // crossCheck then searches it
	}
	s.checkImageVolumes()
	describeVolume(c, m)
	m.EditsResolver = slices.ContainsFunc(c.Mounts, func(m deployment.Mount) bool { return m.Target == "/etc/hosts" || m.Target == "/etc/resolv.conf" })
	m.UnreadCommand = s.Trace.Incomplete() || s.LacksFiles()
	m.MissedDir, m.Complete = c.MissedDir, s.Preset.Name != "" && !m.UnreadCommand && !s.Guessed && len(s.Examples)+len(s.Malformed) == 0
	r.checkVolumeName(m, s)
	named := len(r.Log.Omissions)
	s.accountForOptions()
	s.accountForErlangArguments()
	r.Work.Check(s)
	if m.Role != "container" {
		r.Out.Machines = append(r.Out.Machines, m)
	}
	if m.Role != "zookeeper" && m.Role != "namesrv" {
		s.account(unlisted)
	} else {
		s.accountForCoordinator()
	}
	m.Leftovers = s.LacksFiles() || slices.ContainsFunc(r.Log.Omissions[named:], func(o source.Entry) bool { return o.Unread && !o.Assumed && !o.Inert })
}

// describeVolume notes the size of the volume with the data, or that it is an anonymous one.
func describeVolume(c *deployment.Container, m *deployment.Machine) {
	m.Store, m.StoreAt = c.Store, c.StoreAt
	m.Volumes, m.Sizes = c.Volumes, c.Sizes
	if m.Disk == deployment.DiskKept {
		v := cmp.Or(c.AssumedVolume, c.VolumeAt(c.DataDir), &deployment.Mount{})
		m.Space, m.DiskClass = v.Size, v.Class
	} else if v := c.VolumeAt(c.DataDir); v != nil && v.Unnamed {
		m.DiskAt, m.UnnamedVolume = v.At, true
	}
}

// checkVolumeName warns of a data volume whose name depends on the user's shell.
func (r *Reader) checkVolumeName(m *deployment.Machine, s *Server) {
	if v := s.VolumeAt(s.DataDir); v != nil && m.Disk == deployment.DiskKept && m.Role == "broker" {
		if variable := ShellVariable.FindStringSubmatch(v.Volume + v.Source); variable != nil && variable[1] != "HOME" && variable[1] != "COMPOSE_PROJECT_NAME" {
			r.Log.Warn(v.At, "volumes", "no file sets the variable %s; it is assumed to name a volume or a folder that is kept", variable[1])
		}
	}
}

// withConfigScript returns the container with a mounted script as its prelude, if no command runs that script, and it
// writes the missing file with which the server starts. Only an unknown image can run such a script by itself.
func (r *Reader) withConfigScript(c *deployment.Container, model string) *deployment.Container {
	var config string
	if _, start := RocketStart(r.TraceOf(c)); start != nil {
		config = ConfigOf(start)
	} else if start := c.Trace.Find(shell.StartsKafka); start != nil {
		config = source.FirstOr(start.Operands("--override"), "")
	}
	has := func(c *deployment.Container) bool {
		r.TraceOf(c)
		return slices.ContainsFunc(c.Candidates(config), func(f deployment.MountedFile) bool { return r.Content(f) != nil })
	}
	if config == "" || c.KnownImage() != nil || c.Built != nil || has(c) {
		return c
	}
	files, _ := r.ConfigFiles(c)
	for _, f := range files {
		if !strings.HasSuffix(f.Path(), ".sh") || c.Trace.Files[f.Path()] {
			continue
		}
		with := c.Instance(c.Hostname)
		with.Prelude = []shell.Word{{Text: f.Path(), At: f.At}}
		if has(with) {
			r.Log.Assume(model, f.At, path.Base(f.Path()), "no command runs this script, which writes the server's file; the image is assumed to run it")
			return with
		}
	}
	return c
}

// version returns the server's version: that of the image, of a download in its Dockerfile, or of a variable.
func (s *Server) version() product.Version {
	model := s.Machine.Model
	v := product.ImageVersion(model, s.Image)
	if v.Number == "" || v.Latest { // a path in the image can tell it
		for _, w := range s.Paths() {
			if found := product.Download.FindStringSubmatch(w.Text); found != nil && found[1] != v.Number {
				if _, start := RocketStart(s.Trace); v.Latest && s.Built == nil && start != nil && path.IsAbs(ConfigOf(start)) &&
					s.MountAt(ConfigOf(start)) != nil && !product.Download.MatchString(start.File) {
					break // the command works with any version, so the path may be left over from another image
				}
				if v.Latest && found[1] != v.Newest {
					s.r.Log.Assume(model, w.At, "image", "the image's tag has no version, so %s is assumed from this path; a new pull can have another", found[1])
				}
				return product.Version{Written: v.Written, Image: v.Image, Number: found[1], At: w.At, From: source.Assumed,
					Why: i18n.T("assumed from a path")}
			}
		}
	}
	if (s.Built == nil && v.Number != "") || (s.Like == nil && s.Preset.Name != "") {
		return v
	}
	return s.builtVersion(model, v)
}

// builtVersion completes the version of an image from its Dockerfile and its variables.
func (s *Server) builtVersion(model string, v product.Version) product.Version {
	if name, _ := source.SplitImage(s.Image.Str()); s.Built != nil && !strings.Contains(name, model) {
		v = product.Version{Image: s.Tagged.Str(), At: s.Tagged.Place()} // the tag is that of a system or a JDK
	}
	if s.Built != nil && v.Number == "" {
		for _, w := range s.Built.Words {
			if found := product.Download.FindStringSubmatch(w.Text); found != nil {
				v.Number, v.At = found[1], w.At
			}
		}
	}
	env := slices.Concat(cmp.Or(s.Built, &deployment.Image{}).BuilderEnv, s.Env)
	if it := env.Find(strings.ToUpper(model) + "_VERSION"); it != nil && v.Number == "" {
		v.Number, v.At = product.PlainVersion(model, &source.Tree{Text: it.Value}).Number, it.At
	}
	if tagged := product.ImageVersion(model, s.Tagged); tagged.Number != "" && (v.Number == "" || (s.Guessed && strings.Contains(tagged.Number, "."))) {
		return tagged
	}
	for _, layer := range s.Layers { // the Dockerfile may copy an unpacked distribution
		if v.Number == "" {
			v = cmp.Or(s.r.nearby.LibraryVersion(model, layer.At, layer.Source), v)
		}
	}
	return v
}

// Environment returns the variables with which a start command runs; those of the container if there is none.
func (s *Server) Environment(start *shell.Call) source.Items {
	if start == nil {
		return s.Env
	}
	env := slices.DeleteFunc(slices.Clone(s.Env), func(it source.Item) bool { return !start.Env.Has(it.Name) && !source.Unset(it.Value) })
	for _, it := range start.Env {
		if own := s.Env.Find(it.Name); own == nil || own.At != it.At {
			env = append(env, it)
		}
	}
	return env
}

// Load reads a mounted file. One that is not there is noted as missing.
func (s *Server) Load(f deployment.MountedFile) *source.Document {
	s.Visited[f.Path()], s.r.Out.Loaded[source.Resolve(f.At, f.Name())] = true, true
	d := s.r.Content(f)
	if d != nil && f.Written == nil && strings.TrimSpace(d.Text()) == source.UnknownValue {
		s.r.Log.Undetermined(s.Machine.Model, d.Start(), path.Base(f.Path()))
		d = nil
	}
	if d == nil {
		s.r.Out.Missing = append(s.r.Out.Missing, deployment.Missing{At: f.At, File: f.Name(), Machine: s.Machine})
	}
	return d
}

// LacksFiles says that a file of the server was not found.
func (s *Server) LacksFiles() bool {
	return len(s.Absent) > 0 || s.r.Out.LacksFile(s.Machine)
}

// Named finds the mounted file at a path. A folder that a Dockerfile copies counts only if it has the file.
func (s *Server) Named(name string) (deployment.MountedFile, bool) {
	found := s.Candidates(name)
	if i := slices.IndexFunc(found, func(f deployment.MountedFile) bool { return s.r.Content(f) != nil }); i >= 0 {
		return found[i], true
	}
	if i := slices.IndexFunc(found, func(f deployment.MountedFile) bool { return !f.Layer || f.Below == "" }); i >= 0 {
		return found[i], true
	}
	return deployment.MountedFile{}, false
}

// firstFile returns the first mounted file whose name matches; one that a command wrote counts before any other.
func (s *Server) firstFile(pattern *lazyregexp.Regexp) (deployment.MountedFile, bool) {
	var first deployment.MountedFile
	for _, f := range s.Files {
		if (pattern.MatchString(path.Base(f.Path())) || (pattern == keeperFile && pattern.MatchString(path.Base(f.Name())))) &&
			(first.Mount == nil || f.Written != nil) {
			first = f
		}
	}
	return first, first.Mount != nil
}

// checkImageVolumes notes a data directory that the image declares as a volume while only a folder above it is mounted.
// Docker then mounts an anonymous volume over it; whether Kubernetes does depends on the container runtime.
func (s *Server) checkImageVolumes() {
	dir := s.Preset.Volume
	for _, declared := range cmp.Or(s.Built, &deployment.Image{}).Volumes {
		declared = path.Clean(declared)
		if source.Within(s.DataDir, declared) && (len(declared) > len(dir) || !source.Within(s.DataDir, dir)) {
			dir = declared
		}
	}
	m := s.MountAt(dir)
	if dir == "" || m == nil || m.Target == dir || s.Machine.Disk != deployment.DiskKept || !source.Within(s.DataDir, dir) ||
		slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return source.Within(m.Target, dir) }) {
		return
	}
	if s.Pod {
		s.r.Log.Unread(s.Machine.Model, m.At, s.Name,
			"the image declares %s as a volume, which some container runtimes mount over this one; mount the claim there", dir)
		return
	}
	s.Machine.Disk, s.MissedDir, s.Store = deployment.DiskLost, dir, ""
}

// ImageAt is where the files choose the image.
func (s *Server) ImageAt() source.Place { return source.OrPlace(s.Machine.Version.At, s.At) }

// OwnCalls returns the programs that the container runs in itself whenever it starts.
func (s *Server) OwnCalls() []*shell.Call {
	return slices.DeleteFunc(slices.Clone(s.Trace.Calls), func(c *shell.Call) bool { return c.Setup || c.Remote })
}

// StartsAsShipped says that the unchanged start script of a known image configures the server. A command may export
// variables before it calls that script, as those of StatefulSets do.
func (s *Server) StartsAsShipped() bool {
	if s.Preset.Name == "" || s.Trace.Incomplete() || slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return startFolder.MatchString(m.Target) }) {
		return false
	}
	return !slices.ContainsFunc(s.OwnCalls(), func(c *shell.Call) bool {
		return !c.Hook && (!shell.StartsImage.MatchString(c.Path) || c.Name == "launch")
	})
}

var startFolder = lazyregexp.New(`^/etc/(confluent|kafka)/docker|^/opt/bitnami/scripts`)
