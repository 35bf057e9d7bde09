package startup

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file warns of what keeps a container from starting its server, or from keeping its data across a restart.

// serverCheck checks a server in a container or on a host.
type serverCheck struct {
	r *Runner
	*image.Server
}

// checkFailures reports the commands that fail as they are written.
func (s serverCheck) checkFailures() {
	for _, p := range s.Trace.Failures {
		if p.Why == shell.CallsItself { // a program or a variable that is not known may end the recursion
			s.r.suspect(s.Machine, source.Item{Name: p.Name, At: p.At}, shell.CallsItself)
		} else if p.Why == image.WindowsLineEnds && strings.Contains(shell.Joined(s.CommandLine()), p.Name) { // a checkout may convert them
			s.r.suspect(s.Machine, source.Item{Name: p.Name, At: p.At}, image.WindowsLineEnds)
		} else if p.Name != "exit" || (s.Network != nil && len(s.Absent) == 0) { // otherwise not all variables are known
			s.r.Log.Assume(s.Machine.Model, p.At, p.Name, p.Why)
		}
	}
}

var (
	detaches = lazyregexp.New(`-daemon|-detached`)
	// keepsRunning matches the shell code with which a script can outlast its last command.
	keepsRunning = lazyregexp.New(`(?m)(^|[;&|(]|then|do|exec)\s*(\S*/)?(wait|tail|fg|while|read|cat|top|(ba)?sh\s*$|sleep\s+(inf|\d{4}|\d+[dh]))|for\s*\(\(`)
)

// checkEnding warns of a command that puts the server into the background and then ends, and with it the container.
func (s serverCheck) checkEnding() {
	var last *shell.Call
	for _, c := range s.OwnCalls() {
		if c.Hook || !shell.Starts(c) {
			continue
		}
		last = c
		if !c.Background && !detaches.MatchString(shell.Joined(c.Args)) {
			return
		}
	}
	code := strings.Join(append(shell.TextsOf(s.CommandLine()), s.Trace.Scripts...), "\n")
	if last != nil && !s.Machine.Installed && s.Beside.IsZero() && (s.Network != nil || s.Pod) &&
		!s.Trace.Incomplete() && !keepsRunning.MatchString(nearby.CommentLine.ReplaceAllString(code, "")) {
		s.r.broken(s.Machine, source.Item{Name: last.Name, At: last.At},
			"the server runs in the background and the command then ends, which stops the container; the server is simulated as running")
	}
}

// checkErasing warns of commands that discard the server's data, or a safeguard for it, whenever the container starts.
func (s serverCheck) checkErasing() {
	inData := func(name string) bool {
		name = path.Clean(strings.TrimSuffix(name, "*"))
		return path.IsAbs(s.DataDir) && path.IsAbs(name) && source.Within(s.DataDir, name)
	}
	for _, c := range s.OwnCalls() {
		switch control := c.Name == "rabbitmqctl" && c.Option("-n", "--node") == ""; {
		case control && c.Has("force_boot"):
			s.r.Log.Assume(s.Machine.Model, c.At, "force_boot", "this setting can change the result, and it is not simulated")
		case c.Conditional:
		case control && (c.Has("reset") || c.Has("force_reset")), c.Name == "rm" && slices.ContainsFunc(c.Operands(), inData):
			s.r.Log.Assume(s.Machine.Model, c.At, c.Name,
				"this command erases the server's data whenever the container starts; the simulated server keeps its data across a restart")
			return
		}
	}
}

var (
	// imageFolder matches the folders that an image or an injected sidecar can fill.
	imageFolder = lazyregexp.New(`^/(usr|opt|etc/ssl|etc/pki|kafka|vault|(var/)?run)/`)
)

// checkNamedFiles warns of the first file that the server needs and that no mount provides.
func (s serverCheck) checkNamedFiles() {
	if (s.Network == nil && !s.Pod) || s.Trace.Incomplete() || slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return !path.IsAbs(m.Target) }) {
		return
	}
	listable := s.Network != nil && s.Network.Project.Script == nil && s.r.Files.Access.List != nil
	for _, it := range s.NamedFiles() {
		switch m := s.MountAt(it.Value); {
		case source.Unset(it.Value):
		case s.nothingProvides(it, m):
			s.r.suspect(s.Machine, it, "nothing puts %s into the container, so the server does not start; it is simulated as running", source.Short(it.Value))
			return
		case listable && m != nil && m.Source != "" && m.Files == nil && m.Written == nil && !m.Layer:
			name := path.Join(m.Source, it.Value[len(m.Target):])
			if !slices.Contains(s.r.Files.List(m.At, path.Dir(name)), path.Base(name)) && !s.r.Files.Refused(m.At, name) {
				s.r.Log.Assume(s.Machine.Model, m.At, it.Spelling(),
					"%s was not found, and the server does not start without it; it is assumed to be there at run time", source.Short(name))
				return
			}
		}
	}
}

// nothingProvides says that no mount, image or command can have put a file into the container.
func (s serverCheck) nothingProvides(it source.Item, m *deployment.Mount) bool {
	return m == nil && s.Built == nil && s.StartsAsShipped() &&
		!strings.Contains(shell.Joined(s.CommandLine())+s.r.images.ScriptsOf(s.Container), path.Dir(it.Value)) &&
		!s.Definition.Has("secrets") && !imageFolder.MatchString(it.Value)
}

// checkDataDirectory warns of a data directory that the server cannot use.
func (s serverCheck) checkDataDirectory() {
	if v := s.VolumeAt(s.DataDir); v != nil && v.ReadOnly && v.Durable {
		s.r.suspect(s.Machine, source.Item{At: v.At}, stops, i18n.T("the data directory is mounted read-only"))
	}
	if it := s.Machine.Items.Find("log.dirs"); it != nil && s.Network != nil && deployment.IsBroker(s.Machine) &&
		s.Preset.Volume != "" && path.Dir(s.Preset.Volume) == s.DataDir {
		s.r.suspect(s.Machine, *it, stops, i18n.Textf("Kafka takes the image's folder %s for a partition", s.Preset.Volume))
	}
}

// topFolder matches the first folder of a path, or the home directory in which it is.
var topFolder = lazyregexp.New(`^(/home)?/[^/]+`)

// checkOwner warns of a directory or a named volume that the image's user cannot write to. Docker gives a new volume to root, unless the
// image has a directory in its place.
func (s serverCheck) checkOwner() {
	p, v := s.Preset, s.VolumeAt(s.DataDir)
	if p.Writable == nil || s.Network == nil || s.User != "" || s.Built != nil ||
		(s.Machine.Version.Number != "" && models.CompareVersions(s.Machine.Version.Number, p.UserSince) < 0) {
		return
	}
	if it := cmp.Or(s.Machine.Items.Find("log.dirs"), s.Machine.Items.Find("storePathRootDir")); it != nil && v == nil && path.IsAbs(s.DataDir) &&
		!slices.ContainsFunc(p.Writable, func(dir string) bool { return topFolder.FindString(dir) == topFolder.FindString(s.DataDir) }) &&
		!imageFolder.MatchString(s.DataDir) {
		s.r.Log.Assume(s.Machine.Model, it.At, it.Spelling(),
			"the image does not run as root, so it probably cannot create %s; the server is simulated as running", source.Short(s.DataDir))
	}
	if v == nil || v.Volume == "" || slices.Contains(p.Writable, v.Target) {
		return
	}
	if !s.Network.Project.OwnsVolume(s.Name, v.Volume) { // another service may change the owner
		return
	}
	s.r.Log.Assume(s.Machine.Model, v.At, "volumes",
		"the image does not run as root and has no directory %s, so the server cannot write to a new volume there; its owner is assumed to have been changed",
		source.Short(v.Target))
}

var (
	// shellSyntax matches what only a shell expands, and $(NAME), which Kubernetes leaves as it is if NAME is not defined.
	shellSyntax = lazyregexp.New("\\$\\([^)]*[ |]|\\$\\{\\w+[#%/]|`|\\$\\{?HOSTNAME\\b|\\$\\((\\w+)\\)")
	serviceLink = lazyregexp.New(`_SERVICE_|_PORT`)
)

// checkUnexpanded warns of a variable that identifies a server and holds shell syntax, although no shell evaluates it.
func (s serverCheck) checkUnexpanded() {
	if !s.StartsAsShipped() || len(s.Absent) > 0 {
		return
	}
	code := shell.Joined(s.CommandLine()) + s.r.images.ScriptsOf(s.Container)
	for _, it := range s.Env {
		found := s.unexpandedIn(it)
		identifies := image.BrokerVariable.MatchString(it.Name) || image.NodeVariable.MatchString(it.Name) || image.KeeperVariable.MatchString(it.Name)
		switch {
		case found == nil || !identifies || strings.Contains(code, it.Name) || strings.Contains(it.Name, "COOKIE") ||
			s.Env.Has(found[1]) || serviceLink.MatchString(found[1]):
		case strings.Contains(code, strings.Replace(it.Name, "KAFKA_CFG_", "KAFKA_", 1)+"="): // in Bitnami's image, the older name wins
		case !s.Pod && strings.Contains(found[0], "HOSTNAME"): // Compose takes it from the user's shell
		case strings.HasSuffix(it.Name, "_ID") && found[1] == "":
			s.r.broken(s.Machine, it, "no shell evaluates the value of a variable, so the id is not a number and the server does not start; it is simulated as running")
		default:
			s.r.suspect(s.Machine, it,
				"nothing expands the reference in this value, so the server gets it as it is written; the cluster is simulated as if it were expanded")
		}
	}
}

// unexpandedIn returns the match of shellSyntax in a variable, or nil.
func (s serverCheck) unexpandedIn(it source.Item) []string {
	found := shellSyntax.FindStringSubmatch(it.Value)
	if own := image.ShellVariable.FindStringSubmatch(it.Value); found == nil && own != nil && s.Pod && s.Env.Has(own[1]) && s.Env.Get(own[1]) != own[0] {
		found = []string{own[0], ""} // Kubernetes expands only $(NAME)
	}
	return found
}

// checkUnreached warns of the first command that starts another server or creates something, and waits for a server to end.
func (s serverCheck) checkUnreached() {
	for _, c := range s.Trace.Calls {
		if c.Behind == nil || c.Setup || (c.Name == c.Behind.Name && shell.Joined(c.Args) == shell.Joined(c.Behind.Args)) { // that is a restart
			continue
		}
		switch creates := c.IsTool() && deployment.CreatesState.MatchString(shell.Joined(c.Args)); {
		case creates && c.Behind.Selected:
			s.Machine.Bypassed = c
		case creates:
			s.r.Log.Assume(s.Machine.Model, c.At, c.Name, neverReached, c.Behind.Name)
		case shell.Starts(c) && !c.Behind.Selected:
			s.r.broken(s.Machine, source.Item{Name: c.Name, At: c.At}, neverReached, c.Behind.Name)
		default:
			continue
		}
		return
	}
}

const neverReached i18n.Msg = "%s stays in the foreground, so this command is never reached; the cluster is simulated as if it ran"

// checkBypassed warns of a command that every broker leaves to the others. A single one has nothing to join.
func (r *Runner) checkBypassed(machines Servers) {
	brokers := slices.DeleteFunc(deployment.EachServer(machines), func(m *deployment.Machine) bool { return m.Role != "broker" })
	if len(brokers) == 0 || slices.ContainsFunc(brokers, func(m *deployment.Machine) bool { return m.Bypassed == nil }) {
		return
	}
	if c := brokers[0].Bypassed; len(brokers) > 1 || !c.Has("join_cluster") {
		r.Log.Assume(brokers[0].Model, c.At, c.Name, neverReached, c.Behind.Name)
	}
}

var (
	bitnamiRun   = lazyregexp.New(`bitnami/scripts/\w+/run\.sh$`)
	preparesData = lazyregexp.New(`(entrypoint|setup)\.sh$|/docker/(run|ensure|launch)$|kafka-(storage|run-class)|/lib\w+\.sh$`)
)

// checkSkippedSetup warns of a command that starts the server of a known image without the steps that prepare it.
func (s serverCheck) checkSkippedSetup() {
	if !s.Machine.Complete || slices.ContainsFunc(s.Trace.Calls, func(c *shell.Call) bool { return preparesData.MatchString(c.Path) }) {
		return
	}
	if run := s.Trace.Find(bitnamiRun); run != nil && len(s.Entrypoint) > 0 && len(s.Visited) == 0 {
		s.r.suspect(s.Machine, source.Item{Name: "command", At: run.At},
			"without entrypoint.sh or setup.sh, the image does not apply its variables; the server is simulated as if it did")
	}
	kraft := slices.Concat(s.Machine.Defaults, s.Machine.Items).Get("process.roles") != ""
	if start := s.Trace.Find(shell.StartsKafka); start != nil && kraft && ((s.Pod && len(s.Inits) == 0) || s.VolumeAt(s.DataDir) == nil) {
		s.r.suspect(s.Machine, source.Item{Name: start.Name, At: start.At},
			"nothing runs kafka-storage format, without which a KRaft server does not start; it is simulated as running")
	}
}

// checkExits reports the first check of the image's start script that the container's variables fail.
func (s serverCheck) checkExits() {
	own := len(s.Entrypoint) + len(s.Trace.Scripts) // what replaces or prepares the start script
	if s.Machine.Model != "rabbitmq" {
		own += len(s.Visited) + len(s.Trace.Calls)
	}
	env, report := s.Env, s.r.broken
	if start := s.Trace.Find(shell.StartsImage); own > 0 && start != nil && len(s.Visited) == 0 && s.Built == nil && s.StartsAsShipped() {
		own, env, report = 0, s.Environment(start), s.r.suspect
	}
	if !s.Machine.Complete || own > 0 {
		return
	}
	s.reportExit(env, report)
}

// reportExit reports the first of the image's tests that the variables fail.
func (s serverCheck) reportExit(env source.Items, report func(m *deployment.Machine, it source.Item, why i18n.Msg, args ...any)) {
	number := s.Machine.Version.Number
	if (s.Machine.Version.Latest && number == "") || number == "3" {
		number = "99"
	}
	for _, e := range s.Preset.Exits {
		with := source.AnyOf(cmp.Or(e.With, ".*"))
		i := slices.IndexFunc(env, func(it source.Item) bool { return with.MatchString(it.Name + "=" + it.Value) })
		switch without := strings.Fields(e.Without); {
		case (e.With != "" && i < 0) || slices.ContainsFunc(without, env.Has), e.Since+e.Until != "" && number == "",
			e.Since != "" && models.CompareVersions(number, e.Since) < 0, e.Until != "" && models.CompareVersions(number, e.Until) >= 0:
			continue
		case e.And != "" && env.Get(e.And) == "":
			continue
		case e.And != "":
			report(s.Machine, *env.Find(e.And),
				"with %s, the image %s exits if this variable is set; the server is simulated as running", env[i].Name+"="+env[i].Value, s.Preset.Name)
		case len(without) > 0 && s.TakesSecrets():
			continue
		case len(without) > 0:
			report(s.Machine, source.Item{Name: without[0], At: s.At}, "the image %s exits without this variable; the server is simulated as running", s.Preset.Name)
		default:
			report(s.Machine, env[i], "the image %s exits if this variable is set; the server is simulated as running", s.Preset.Name)
		}
		return
	}
}

// checkStartScript reports a command that is nothing but a program which the known image lacks.
func (s serverCheck) checkStartScript() {
	if s.Preset.Name != "" && s.Built == nil && len(s.Trace.Calls) == 1 && len(s.Trace.Missing) == 0 &&
		!deployment.Understood(s.Trace.Calls[0]) && len(s.Trace.Calls[0].Args) == 0 {
		s.r.suspect(s.Machine, source.Item{Name: "command", At: s.Trace.Calls[0].At},
			"the image %s has no such start script, so the server probably does not start; it is simulated as running", s.Preset.Name)
	}
}

// checkExtraHosts reports an entry of extra_hosts that leads from the name of a peer back to the container.
func (s serverCheck) checkExtraHosts() {
	if s.Machine.Role == "zookeeper" || s.Machine.Role == "namesrv" {
		return
	}
	for _, entry := range s.Definition.Items("extra_hosts") {
		name, address, _ := strings.Cut(strings.Replace(entry.Text, "=", ":", 1), ":")
		if deployment.Loopback(address) && !slices.Contains(s.Hosts, name) &&
			slices.Contains((&deployment.Machine{Items: slices.Concat(s.Machine.Defaults, s.Machine.Items)}).Peers(), name) {
			s.r.suspect(s.Machine, source.Item{Name: "extra_hosts", At: entry.At},
				"the server resolves %s to its own container, so it does not reach that host; this is not simulated", source.Short(name))
		}
	}
}

// systemFolder matches the folders below which images install the brokers.
var systemFolder = source.AnyOf(`/opt(/bitnami)? /usr(/local)? /home/rocketmq`)

// checkPrograms warns of mounts that hide the installation, and of the first program that the server needs and its image lacks.
func (s serverCheck) checkPrograms() {
	s.checkHidingMounts()
	// No entrypoint takes a lone hyphen, as a list inside a YAML string has, and those of Kafka's images take no option.
	if first := cmp.Or(s.Command...); s.Preset.Name != "" && !s.Builds && s.Built == nil && len(s.Entrypoint)+len(s.Trace.Scripts) == 0 &&
		(first.Text == "-" || (strings.HasPrefix(first.Text, "-") && s.Preset.Model == "kafka" && s.Preset.Programs != "")) {
		s.r.suspect(s.Machine, source.Item{Name: "command", At: first.At}, stops,
			i18n.T("the command replaces that of the image and begins with a hyphen instead of a program"))
	}
	for _, c := range s.OwnCalls() {
		if why := image.AbsentProgram(s.Container, c); !why.IsZero() && !c.Hook && !c.IsTool() {
			s.r.suspect(s.Machine, source.Item{Name: "command", At: c.At}, stops, why)
			return
		}
	}
}

// checkHidingMounts warns of mounts that hide the installation.
func (s serverCheck) checkHidingMounts() {
	for _, m := range s.Mounts {
		home := path.Base(m.Target) == "kafka" && source.AnyOf(s.Preset.Programs).MatchString(path.Join(m.Target, "bin/kafka-server-start.sh"))
		if !m.Layer && m.Volume == "" && !m.Unnamed && m.Written == nil && (home || systemFolder.MatchString(path.Clean(m.Target))) {
			s.r.Log.Unread(s.Machine.Model, m.At, "",
				"this mount hides all that the image has in %s; the server is assumed to find its programs and files nevertheless", path.Clean(m.Target))
		}
	}
}
