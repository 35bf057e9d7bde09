package deployment

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Container is a Compose service or a container of a Kubernetes workload.
type Container struct {
	Name                string
	At                  source.Place
	Definition          *source.Tree // the service or the workload
	Image, Replicas     *source.Tree
	Entrypoint, Command []shell.Word
	DroppedAt           source.Place   // where the part of the command begins that Compose drops
	Prelude             []shell.Word   // a script that its image is assumed to run before the command
	Hooks               [][]shell.Word // commands that run beside it
	Execs               [][]shell.Word // commands that a script on the host runs in it
	Inits               []*Container   // init containers
	Env                 source.Items
	Malformed           source.Items // entries of environment: that set no variable of their name
	Mounts              []Mount
	Absent              []Missing      // files of variables, and the Dockerfile, that were not found
	AbsentSecrets       []source.Place // the entries of envFrom whose Secret is not among the files
	EnvFiles            []string       // the files of its variables
	CommonFiles         []string       // those of them that other kinds of services have too, so they do not show what it runs
	Examples            []string       // the examples that stand in for missing files of variables
	Hosts               []string       // names by which other containers reach it
	Hostname            string         // its own name; "" if that is not known
	Subdomain           string         // the Service that governs its StatefulSet
	Node                string         // the machine to which it is pinned
	NodeName            string         // of RabbitMQ, which names its data directory after it; "" if it is not known
	DataDir             string         // "" if it is not known
	MissedDir           string         // the data directory, if the container has a volume somewhere else
	AssumedVolume       *Mount         // the volume that is taken to hold a data directory that is not known
	Dir, User, Ports    string
	Resources           Resources
	Placement           Placement
	Network             *Network // nil in Kubernetes
	Store               string   // identifies the directory that holds dataDir; see mount.store
	StoreAt             source.Place
	Volumes             []Volume // that hold its data directories
	Sizes               []int64  // of Volumes, or 0
	Linked              bool     // it has links: to other services
	RandomHostname      bool
	NotServer           bool // see markNonServers
	Job                 bool // it is expected to end: another service waits for that, or it belongs to a Job
	Pod                 bool // it belongs to a Kubernetes workload
	Numbered            bool // its replicas are called NAME-0, NAME-1 and so on

	Builds  bool            // its image is built from a Dockerfile
	Guessed bool            // the Dockerfile was found nearby; no file names it
	Built   *Image          // that Dockerfile; image is then its base image
	Tagged  *source.Tree    // the name of the built image
	Like    *product.Preset // the known image whose scripts the Dockerfile copies
	Layers  []Mount         // the files that the Dockerfile copies
	Steps   []BuildStep     // the commands that the Dockerfile runs

	Beside source.Place // a script that is run by hand, and so reads the files in its folder
	Inputs source.Items // what that script takes from its caller

	Trace *Trace // see traceOf
}

// PodName is the value of a variable that Kubernetes sets to the name of the pod.
const PodName = "${metadata.name}"

// PodIndex is the value of a variable that Kubernetes sets to the number of the pod.
const PodIndex = "${pod-index}"

// PodAddress is the value of a variable that Kubernetes sets to the address of the pod.
const PodAddress = "${status.podIP}"

// PodReference matches $(NAME), which Kubernetes expands, and its escape.
var PodReference = lazyregexp.New(`\$\$|\$\(\w+\)`)

// Instance returns a copy of a container that has not been evaluated, with a host name.
func (c *Container) Instance(hostname string) *Container {
	out := *c
	out.Hostname, out.Trace, out.Env = hostname, nil, slices.Clone(c.Env)
	out.Mounts = slices.DeleteFunc(slices.Clone(c.Mounts), func(m Mount) bool { return m.Derived || m.Layer || m.Written != nil })
	if c.Pod && hostname != "" {
		names := strings.NewReplacer(PodName, hostname, PodIndex, hostname[strings.LastIndexByte(hostname, '-')+1:])
		for i := range out.Env {
			out.Env[i].Value = names.Replace(out.Env[i].Value)
		}
	}
	return &out
}

// CreatesState matches a command that creates a topic, a queue or a policy, or joins a cluster.
var CreatesState = lazyregexp.New(`--create|set_policy|join_cluster|declare|import_definitions`)

// AddProbe makes a health check a hook if it also creates something.
func (c *Container) AddProbe(command []shell.Word) {
	if CreatesState.MatchString(shell.Joined(command)) {
		c.Hooks = append(c.Hooks, slices.DeleteFunc(command, func(w shell.Word) bool { return strings.HasPrefix(w.Text, "CMD") }))
	}
}

// CommandLine returns the entrypoint and the command. Kubernetes replaces $(NAME) in them.
func (c *Container) CommandLine() []shell.Word {
	out := slices.Concat(c.Entrypoint, c.Command)
	size := 0
	for i := range out {
		out[i].Text = PodReference.ReplaceAllStringFunc(out[i].Text, func(reference string) string {
			if it := c.Env.Find(strings.Trim(reference, "$()")); it != nil && c.Pod {
				size = min(size+len(it.Value), source.MaxRendered)
				if size == source.MaxRendered { // Linux would not start such a command
					return source.Opaque
				}
				return PlaceholderText.ReplaceAllString(it.Value, source.Opaque)
			}
			if reference == "$$" && c.Pod {
				return "$"
			}
			return reference
		})
	}
	return out
}

// KnownImage returns the preset of the container's image, or nil.
func (c *Container) KnownImage() *product.Preset {
	name, _ := source.SplitImage(c.Image.Str())
	return cmp.Or(product.PresetFor("image", name), c.Like)
}

// Paths returns the words of the command and the targets of the mounts.
func (c *Container) Paths() []shell.Word {
	out := c.CommandLine()
	for _, m := range c.Mounts {
		out = append(out, shell.Word{Text: m.Target, At: m.At})
	}
	return out
}

// Image is what a Dockerfile says about a container.
type Image struct {
	File                string // the Dockerfile
	From                *source.Tree
	Env                 source.Items
	Args                map[string]string // ARG and ENV, for substitution
	Layers              []Mount
	Volumes             []string
	Steps               []BuildStep
	Entrypoint, Command []shell.Word
	Dir, User, Ports    string
	BuilderEnv          source.Items // ARG and ENV of the stage from which it copies a server
	Words               []shell.Word // the operands of all instructions

	Stages map[string]*Image // the named ones, in what precedes the first FROM
	Base   *source.Tree      // the FROM that is assumed to be built from a nearby Dockerfile, with that file as its text
}

// BuildStep is a RUN instruction.
type BuildStep struct {
	Command []shell.Word
	Env     source.Items
	Dir     string
	Layers  int // how many of the image's layers precede it
}

// CopyFrom adds the files that an earlier stage has copied to a path, and its words and variables, which can name the server's version.
func (im *Image) CopyFrom(stage *Image, sourceName, target string) {
	if stage == nil || stage == im || len(im.Layers)+len(im.Words) > source.MaxSteps {
		return
	}
	sourceName, im.Words = path.Join("/", sourceName), slices.Concat(stage.Words, im.Words)
	if len(stage.Steps) > 0 && product.Name.MatchString(path.Base(sourceName)+" "+path.Base(target)) && path.Ext(sourceName) != ".jar" {
		im.BuilderEnv = slices.Concat(stage.Steps[len(stage.Steps)-1].Env, stage.Env)
	}
	for _, m := range stage.Layers {
		if !source.Within(m.Target, sourceName) {
			continue
		}
		below := m.Target[len(sourceName):]
		if below == "" && strings.HasSuffix(target, "/") && path.Ext(sourceName) != "" {
			below = path.Base(sourceName)
		}
		m.Target = path.Join(im.Path(target), below)
		im.Layers = append(im.Layers, m)
	}
}

// Path returns an absolute path in the image. A variable of the base image counts as the root.
func (im *Image) Path(name string) string {
	if path.IsAbs(name) || strings.HasPrefix(name, "$") {
		return path.Join("/", PlaceholderText.ReplaceAllString(name, ""))
	}
	return path.Join("/", im.Dir, name)
}

// Apply gives a container what its image has, unless the container overrides it.
func (im *Image) Apply(c *Container) {
	c.Built, c.Tagged = im, c.Image
	if im.From != nil {
		c.Image = im.From
	}
	c.Env, c.Layers, c.Steps = append(slices.Clone(im.Env), c.Env...), im.Layers, im.Steps
	c.Dir, c.User, c.Ports = cmp.Or(c.Dir, im.Dir), cmp.Or(c.User, im.User), c.Ports+im.Ports
	if c.Entrypoint == nil {
		c.Entrypoint = im.Entrypoint
		if c.Command == nil {
			c.Command = im.Command
		}
	}
	for _, p := range product.Presets() {
		if p.Kind == "image" && p.Marks != "" && !slices.ContainsFunc(strings.Fields(p.Marks), func(name string) bool { return !c.OnPath(name) }) {
			c.Like = p
		}
	}
}

// Count returns how many variables match.
func (c *Container) Count(pattern *lazyregexp.Regexp) int {
	n := 0
	for _, it := range c.Env {
		if pattern.MatchString(it.Name) {
			n++
		}
	}
	return n
}

// PlaceholderText matches a whole reference or template expression.
var PlaceholderText = lazyregexp.New(`\$\{[^}]*\}|\$\([^)]*\)|\{\{[^}]*\}\}`)

// TakesSecrets says that a container can get variables from a Secret that is not among the files.
func (c *Container) TakesSecrets() (found bool) {
	c.Definition.Walk(func(t *source.Tree) { found = found || t.Has("secretRef") })
	return found
}
