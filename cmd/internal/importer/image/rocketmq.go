package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	startsNameServer   = lazyregexp.New(`mqnamesrv(\.sh)?$`)
	nameServerVariable = lazyregexp.New(`(?i)NAME_?S(RV|ERVER)_?ADDR`)
	nameServerOption   = lazyregexp.New(`-Drocketmq\.namesrv\.addr=(\S+)`)
	homeOption         = lazyregexp.New(`-Duser\.home=(/[\w/.-]*)`)
	rocketFile         = lazyregexp.New(`(?i)\.(conf|properties)$`)
	nameServerWord     = lazyregexp.New(`(?i)name-?s(rv|erver|vr)`)
	roleWord           = lazyregexp.New(`(?i)broker|controller|proxy|\bserver\b`)
)

// RocketStart returns the role that the commands start, with its call. A broker counts before any other role.
func RocketStart(t *deployment.Trace) (role string, start *shell.Call) {
	for _, c := range t.Calls {
		m := shell.StartsRocketMQ.FindStringSubmatch(c.Path)
		if m == nil || c.Setup || c.Hook {
			continue
		}
		if m[1] == "proxy" && strings.EqualFold(c.Option("-pm", "--proxyMode"), "local") { // the proxy then contains a broker
			m[1] = "broker"
		}
		if role == "" || role == "proxy" || (m[1] == "broker" && (role != "broker" || ConfigOf(c) != "")) {
			role, start = m[1], c
		}
	}
	return role, start
}

// withRole replaces a role in the command or in NODE_ROLE with its program, as docker-entrypoint.sh of Apache's image
// does since May 2023.
func withRole(c *deployment.Container, command []shell.Word) []shell.Word {
	if p := c.KnownImage(); p == nil || p.Name != "apache/rocketmq" || c.Entrypoint != nil ||
		models.CompareVersions(cmp.Or(product.ImageVersion("rocketmq", c.Image).Number, "99"), "5.1.1") < 0 {
		return command
	}
	programs := map[string]string{"nameserver": "./mqnamesrv", "broker": "./mqbroker", "controller": "./mqcontroller"}
	role := cmp.Or(command...)
	if it := c.Env.Find("NODE_ROLE"); it != nil && programs[it.Value] != "" {
		role = shell.Word{Text: it.Value, At: it.At}
	}
	if programs[role.Text] == "" {
		return command
	}
	return append([]shell.Word{{Text: programs[role.Text], At: role.At}}, command[min(1, len(command)):]...)
}

// ConfigOf returns the file that the start command of a RocketMQ server names, or "".
func ConfigOf(start *shell.Call) string { return start.Option("-c", "-bc", "--configFile") }

// roleByName returns the role that the name of an image or service mentions, or "".
func roleByName(name string) string {
	word := strings.ToLower(roleWord.FindString(name))
	if nameServerWord.MatchString(name) || word == "server" {
		return "namesrv"
	}
	return word
}

// RocketMQ reads a RocketMQ container. A server reads only the file that -c names, unless it runs in a proxy.
func (s *Server) RocketMQ() {
	m := s.Machine
	_, start := RocketStart(s.Trace)
	m.OwnCommand = start != nil && !s.Trace.Incomplete() && s.Preset.Name == "apache/rocketmq"
	start = s.readRocketFile(start)
	start = cmp.Or(start, &shell.Call{})
	s.readRocketVariables(start)
	s.readRocketArguments(start)
	allInOne := start.Path == "" && strings.Contains(s.Ports, "9876") && strings.Contains(s.Ports, "10911") && len(m.Defaults) == 0
	if m.Role == "broker" && (s.Trace.Find(startsNameServer) != nil || allInOne) {
		m.Host = m.Name
		s.r.Out.Machines = append(s.r.Out.Machines, &deployment.Machine{Model: m.Model, Role: "namesrv", Name: m.Name, Host: m.Name, Count: 1,
			Hosts: m.Hosts, At: m.At,
			Network: m.Network})
	}
	switch m.Role {
	case "broker":
		m.Disk = s.rocketDisk()
		if m.Items.Has("brokerConfigPaths") {
			s.r.BrokerContainer(m, s.r.ShellOf(s.Container, nil).Find)
			m.Role = "container"
		}
	case "controller":
		m.Disk = diskOf(s.Container, Directories(m.Items, "controllerStorePath"), nil)
	}
}

// readRocketFile reads the file that the start command names or implies, and returns that command.
func (s *Server) readRocketFile(start *shell.Call) *shell.Call {
	m := s.Machine
	for _, c := range s.Trace.Calls { // a wrapper that is not among the files gets the server's arguments
		if start == nil && !c.Setup && !c.Hook && !deployment.Understood(c) && ConfigOf(c) != "" {
			start = c
		}
	}
	start = cmp.Or(start, s.Trace.Find(shell.StartsImage))
	if start != nil && ConfigOf(start) != "" {
		s.rocketConfig(ConfigOf(start), start.At)
	} else if f, mounted := s.proxyBrokerFile(start); mounted {
		s.rocketConfig(f.Path(), f.At)
	} else if f, mounted := s.firstFile(rocketFile); mounted && (start == nil || !shell.StartsRocketMQ.MatchString(start.Path)) {
		s.rocketConfig(f.Path(), f.At) // the image's own command reads it
	}
	if name, tag := source.SplitImage(s.Image.Str()); start == nil && len(s.Trace.Calls) == 0 && s.Preset.Name != "" && roleByName(path.Base(name)+" "+tag) == "" {
		s.r.Log.Assume("rocketmq", s.At, s.Name, "neither the image nor a command shows which server this is; it is assumed to run mq%s", m.Role)
	}
	return start
}

// readRocketVariables adds the settings that the scripts of images take from variables.
func (s *Server) readRocketVariables(start *shell.Call) {
	m := s.Machine
	for _, it := range s.Env {
		if setting := product.PresetNamed("image", "apacherocketmq/rocketmq-broker").Variables[it.Name]; setting != "" &&
			!s.runsApacheScript() && !s.Trace.Variables[it.Name] {
			m.Items = append(m.Items, source.Item{Name: setting, Value: it.Value, At: it.At, As: it.Name, Guessed: s.Preset.Variables == nil || setting == "brokerRole"})
		}
	}
	// The operator's brokerGenConfig.sh derives the role from the id; only other scripts read BROKER_ROLE.
	if id := s.Env.Find("BROKER_ID"); id != nil && s.Preset.Variables != nil && start.Path == "" &&
		source.Digits.MatchString(id.Value) && id.Value != "0" && m.Items.Has("brokerRole") {
		m.Items = append(m.Items, source.Item{Name: "brokerRole", Value: "SLAVE", At: id.At, As: id.Name})
	}
	for _, it := range slices.Concat(s.Env, start.Env) {
		if found := nameServerOption.FindStringSubmatch(it.Value); found != nil && strings.HasPrefix(it.Name, "JAVA_OPT") {
			m.Defaults = append(m.Defaults, source.Item{Name: "namesrvAddr", Value: found[1], At: it.At, As: it.Name})
		}
		if it.Name == "NAMESRV_ADDR" || (s.Preset.Name == "" && nameServerVariable.MatchString(it.Name)) {
			m.Defaults = append(m.Defaults, source.Item{Name: "namesrvAddr", Value: it.Value, At: it.At, As: it.Name, Built: it.Built})
		}
	}
}

// readRocketArguments reads -n, and warns of settings on the command line.
func (s *Server) readRocketArguments(start *shell.Call) {
	m := s.Machine
	for _, w := range start.Options("-n", "--namesrvAddr") {
		m.Items = append(m.Items, source.Item{Name: "namesrvAddr", Value: w.Text, At: w.At})
	}
	for _, w := range start.Args {
		name, value, _ := strings.Cut(strings.TrimLeft(w.Text, "-"), "=")
		if value != "" && name != "namesrvAddr" && product.Tables()["rocketmq"].Knows(models.Broker, name) && m.Items.Get(name) != value {
			s.r.Log.Warn(w.At, name, "mqbroker ignores settings on its command line; put this one in the file that -c names")
		}
	}
}

// proxyBrokerFile returns the mounted file that a broker in a proxy reads without -c (ProxyConfig.brokerConfigPath).
func (s *Server) proxyBrokerFile(start *shell.Call) (deployment.MountedFile, bool) {
	if start == nil || s.Machine.Role != "broker" || (start.Name != "mqproxy" && !start.Has("--enable-proxy")) {
		return deployment.MountedFile{}, false
	}
	home := cmp.Or(s.Env.Get("RMQ_PROXY_HOME"), s.Env.Get("ROCKETMQ_HOME"), "/home/rocketmq/rocketmq-"+s.Machine.Version.Number)
	return s.Named(path.Join(home, "conf/broker.conf"))
}

// rocketConfig reads the file of -c: a mounted one, or a sample of the distribution.
func (s *Server) rocketConfig(name string, at source.Place) {
	f, mounted := s.findRocketConfig(name)
	if mounted {
		for _, other := range s.Files { // a folder that several servers share holds their files too
			if other.Mount == f.Mount && rocketFile.MatchString(other.Path()) {
				s.Visited[other.Path()] = true
			}
		}
		d := s.Load(f)
		if d == nil {
			return
		}
		s.Machine.Items, name = s.r.Log.Parse(d, (*source.Notes).ReadProperties), d.Base
		if name == "" {
			return
		}
	}
	if p := product.PresetFor("sample", name); p != nil && p.Model == "rocketmq" {
		text := p.Pattern.ExpandString(nil, p.Settings, name, p.Pattern.FindStringSubmatchIndex(name))
		s.Machine.Defaults = p.Items(string(text), at)
	} else if !mounted || !s.Machine.Items.Has("brokerName") {
		s.r.Out.Missing = append(s.r.Out.Missing, deployment.Missing{At: at, File: source.Revealed(name), Machine: s.Machine})
	}
}

// findRocketConfig returns the mounted file behind the path of -c, if there is one.
func (s *Server) findRocketConfig(name string) (deployment.MountedFile, bool) {
	f, mounted := s.Named(name)
	if mounted && s.Preset.Name == "apache/rocketmq" && !strings.Contains(name, "rocketmq-") && s.Dir == "" && f.Written == nil {
		if other := product.Download.FindStringSubmatch(f.Target); other != nil && other[1] != s.Machine.Version.Number {
			s.r.Log.Warn(f.At, "", "the file is mounted into the folder of version %s, so this image reads its own", other[1])
			mounted, s.Visited[f.Path()] = false, true
		}
	}
	if s.isOutsideInstallation(name, f, mounted) {
		s.r.Log.Assume("rocketmq", f.At, f.Name(),
			"the command names its file by a relative path, and this mount is outside of the image's folder rocketmq-VERSION; it is assumed to be that file")
	}
	if !mounted && (s.Trace.Incomplete() || slices.ContainsFunc(s.Files, func(f deployment.MountedFile) bool { return f.Derived })) {
		f, mounted = s.firstFile(rocketFile) // a program may copy it
	}
	for i, layer := range s.Layers { // a mount may hide the file of the image, or its folder is not known
		if !mounted && path.Base(layer.Target) == path.Base(name) && product.PresetFor("sample", name) == nil {
			f, mounted = deployment.MountedFile{Mount: &s.Layers[i]}, true
		}
	}
	return f, mounted
}

// isOutsideInstallation says that a relative path does not lead to a mounted file in a known image.
func (s *Server) isOutsideInstallation(name string, f deployment.MountedFile, mounted bool) bool {
	return mounted && s.Preset.Data != nil && !path.IsAbs(name) && s.Dir == "" && f.Written == nil && !f.Layer && !strings.Contains(f.Target, "rocketmq-")
}

// runsApacheScript says that nothing but Apache's start script stands between the command and the JVM.
func (s *Server) runsApacheScript() bool {
	return s.Preset.NoCommand || (s.Preset.Name == "foxiswho/rocketmq" && s.Trace.Find(shell.StartsRocketMQ) != nil)
}

var changesHome = lazyregexp.New(`\b(su|gosu|su-exec|runuser|chroot)\s|user\.home`)

// rocketHome returns the home directory of a broker's JVM, or "" if that is not known.
func (s *Server) rocketHome() string {
	_, start := RocketStart(s.Trace)
	env := s.Environment(start)
	if found := homeOption.FindStringSubmatch(env.Get("JAVA_OPT") + " " + env.Get("JAVA_OPT_EXT")); found != nil {
		return found[1]
	}
	name, tag := source.SplitImage(s.Image.Str())
	user, _, _ := strings.Cut(s.User, ":")
	// The Dockerfile then installs the server on a system whose user is root.
	whole := s.Built != nil && !strings.Contains(name, "rocketmq") &&
		!changesHome.MatchString(s.r.ScriptsOf(s.Container)+shell.Joined(slices.Concat(s.Built.Words, s.CommandLine())))
	switch {
	case s.Preset.Name == "foxiswho/rocketmq" && roleByName(tag) != "": // it runs as root, and only its own command moves the home directory
		return map[bool]string{true: "/root", false: "/opt"}[s.runsApacheScript()]
	case s.Preset.Data == nil && !whole:
	case user == "root" || user == "0" || (user == "" && whole):
		return "/root"
	case s.Preset.Name == "rocketmqinc/rocketmq" && models.CompareVersions(s.Machine.Version.Number, "4.4") < 0:
	case user == "" || user == "rocketmq" || user == "3000":
		return "/home/rocketmq"
	}
	return ""
}

// rocketDisk says whether the CommitLog outlives the container. By default it is in the home directory of the user.
func (s *Server) rocketDisk() deployment.Disk {
	setting, folder := "storePathCommitLog", "commitlog"
	dledger := strings.EqualFold(s.Machine.Items.Get("enableDLegerCommitLog"), "true")
	if dledger { // see the constructor of DLedgerCommitLog
		setting, folder = "storePathDLedgerCommitLog", "dledger-"+s.Machine.Items.Get("dLegerSelfId")
	}
	dirs, started := Directories(s.Machine.Items, setting), s.Trace.Find(shell.StartsRocketMQ) != nil
	// Before 4.9.4 (apache/rocketmq#4057), the default of storePathCommitLog does not follow storePathRootDir.
	ownDefault := (s.Preset.Data != nil || started) && s.Machine.Version.Number != "" && models.CompareVersions(s.Machine.Version.Number, "4.9.4") < 0
	settings := []string{setting}
	if dledger || !ownDefault {
		settings = append(settings, "storePathRootDir")
		if root := Directories(s.Machine.Items, "storePathRootDir"); len(dirs) == 0 && len(root) > 0 {
			dirs = []string{path.Join(root[0], folder)}
		}
	}
	home := s.rocketHome()
	usual := s.usualStores(folder, started, home)
	kept := diskOf(s.Container, dirs, unlessMoved(usual, s.Machine.Items, settings...))
	s.nameAsCommitLog(folder)
	if home == "" && len(dirs) == 0 && s.AssumedVolume == nil {
		s.AssumedVolume = s.VolumeAt(s.DataDir)
	}
	if home == "" && len(dirs) == 0 && s.MissedDir != "" {
		s.MissedDir = path.Join("~/store", folder)
	}
	if v := s.VolumeAt("/home/rocketmq/store"); kept == deployment.DiskLost && home == "/root" && len(dirs) == 0 && v != nil && v.Durable {
		s.r.Log.Warn(v.At, s.Name, "the container runs as root, so the broker stores its messages under /root and not in this volume")
	}
	return kept
}

// nameAsCommitLog gives the folder of a log one name in every mode, because DLedger goes on reading the earlier CommitLog.
func (s *Server) nameAsCommitLog(folder string) {
	for _, v := range s.Volumes {
		v["directory"] = strings.Replace(v["directory"], folder, "commitlog", 1)
	}
}

// usualStores returns where a folder of the store can be if no setting moves it.
func (s *Server) usualStores(folder string, started bool, home string) []string {
	homes := []string{cmp.Or(home, "/home/rocketmq")}
	if home == "" || (!s.runsApacheScript() && s.Preset.Name == "") {
		homes = append(homes, "/root")
		for _, m := range s.Mounts {
			if before, _, found := strings.Cut(m.Target+"/", "/store/"); found {
				homes = append(homes, before)
			}
		}
		if found := homeOption.FindStringSubmatch(s.Env.Get("JAVA_OPTS")); found != nil && !s.runsApacheScript() { // Apache's scripts ignore it
			homes = append(homes, found[1])
		}
	}
	var usual []string
	for _, home := range homes {
		// Without the server's command or file, the directory may be anywhere.
		if dir := path.Join("/", home, "store", folder); (s.Preset.Name != "" || started) && (!s.LacksFiles() || s.Durable(dir)) {
			usual = append(usual, dir)
		}
	}
	return usual
}

// BrokerContainer reads the brokers of a BrokerContainer, which runs those of brokerConfigPaths in one process.
func (r *Reader) BrokerContainer(host *deployment.Machine, open func(name string) *source.Document) {
	paths := host.Items.Find("brokerConfigPaths")
	for _, name := range strings.Split(strings.TrimSpace(paths.Value), ":") {
		d := open(name)
		if d == nil {
			r.Files.NotFound("rocketmq", paths.At, paths.Name, name)
			continue
		}
		m := *host
		m.Host, m.At, m.Items = cmp.Or(host.Name, host.At.File), d.Start(), r.Log.Parse(d, (*source.Notes).ReadProperties)
		m.Items = m.Items.Without("haListenPort") // BrokerContainerStartup overwrites it in every version
		if it := host.Items.Find("namesrvAddr"); it != nil {
			m.Defaults = source.Items{*it}
		}
		r.Out.Machines = append(r.Out.Machines, &m)
	}
}

// namesRocketSetting says that a variable is named after a broker's setting, as BROKER_IP1 is after brokerIP1.
func namesRocketSetting(variable string) bool {
	t, plain := product.Tables()["rocketmq"], strings.ReplaceAll(variable, "_", "")
	return variable != "NAMESRV_ADDR" &&
		slices.ContainsFunc(slices.Concat(t.NamesIn(models.Broker), t.Idle.Words(models.Broker), source.SortedKeys(t.Instead)), func(name string) bool {
			return strings.EqualFold(name, plain) || strings.EqualFold("broker"+name, plain)
		})
}
