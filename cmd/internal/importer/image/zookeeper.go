package image

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var (
	keeperFile     = lazyregexp.New(`^(zoo\.cfg|zookeeper\.properties)$`)
	memberVariable = lazyregexp.New(`(?i)id$|server|node|peer|host|ensemble|cluster|replica|quorum`)
	// keeperTiming matches the variables that zkGenConfig.sh and the scripts of similar images write to zoo.cfg.
	keeperTiming = source.AnyOf(`ZK_(TICK_TIME|(INIT|SYNC)_LIMIT|(MIN|MAX)_SESSION_TIMEOUT)`)
)

// ZooKeeper reads a ZooKeeper container. ZOOKEEPER_TICK_TIME and ZOO_TICK_TIME are tickTime.
func (s *Server) ZooKeeper() {
	m := s.Machine
	if f, mounted := s.firstFile(keeperFile); mounted {
		if d := s.Load(f); d != nil {
			m.Items = s.r.Log.Parse(d, (*source.Notes).ReadProperties)
		}
	}
	listed := len(m.Peers()) > 0
	start := cmp.Or(s.Trace.Find(shell.StartsZooKeeper), s.Trace.Find(shell.StartsImage))
	env := s.Environment(start)
	s.readKeeperVariables(listed, env)
	if id := s.writtenWord(path.Join(m.Items.Get("dataDir"), "myid")); id.Value != "" && !m.Installed {
		m.Items = append(m.Items, id)
	}
	m.Standalone = s.isStandalone()
	for _, w := range cmp.Or(start, &shell.Call{}).Options("--data_dir") { // of the script start-zookeeper
		m.Items = append(m.Items, source.Item{Name: "dataDir", Value: w.Text, At: w.At})
	}
	s.readKeeperPort(env)
	s.readServerID()
	s.checkEnsemble(env, start)
	s.StartEnv = env
	s.keeperDisk()
}

// readKeeperVariables turns variables into settings. listed says that a file has the list of servers.
func (s *Server) readKeeperVariables(listed bool, env source.Items) {
	for i, it := range env {
		if (s.Preset.Model == "zookeeper" && !strings.HasPrefix(it.Name, s.Preset.Prefix)) || env[i+1:].Has(it.Name) {
			continue
		}
		if fixed, ignored := s.Preset.Fixed[it.Name]; ignored && (len(s.Trace.Scripts) == 0 || s.StartsAsShipped()) {
			if path.Clean(it.Value) != fixed {
				s.r.Log.Warn(it.At, it.Name, "the image %s ignores this variable", s.Preset.Name)
			}
			continue
		}
		s.readKeeperVariable(listed, it)
	}
}

// readKeeperVariable adds the settings of one variable.
func (s *Server) readKeeperVariable(listed bool, it source.Item) {
	m := s.Machine
	name := strings.TrimPrefix(strings.TrimPrefix(it.Name, "ZOOKEEPER_"), "ZOO_")
	guessed := s.Preset.Name == "" && len(s.Visited) == 0 && keeperTiming.MatchString(name)
	if guessed {
		name = strings.TrimPrefix(name, "ZK_")
	}
	name = cmp.Or(map[string]string{"PORT_NUMBER": "CLIENT_PORT", "TLS_PORT_NUMBER": "SECURE_CLIENT_PORT"}[name], name)
	for _, known := range []string{"tickTime", "syncLimit", "initLimit", "dataDir", "dataLogDir", "clientPort", "secureClientPort",
		"maxSessionTimeout", "minSessionTimeout", "forceSync"} {
		if strings.EqualFold(strings.ReplaceAll(name, "_", ""), known) {
			m.Items = append(m.Items, source.Item{Name: known, Value: it.Value, At: it.At, As: it.Name, Guessed: guessed})
		}
	}
	if official := s.Preset.Name == "zookeeper"; (name == "MY_ID" && (official || s.Preset.Name == "")) || (name == "SERVER_ID" && !official) {
		m.Items = append(m.Items, source.Item{Name: "myid", Value: it.Value, At: it.At, As: it.Name})
	}
	if !listed && (name == "SERVERS" || strings.HasPrefix(it.Name, "ZOOKEEPER_SERVER_")) {
		if source.Unset(it.Value) || (s.Preset.Name == "" && !zooKeeperEntry.MatchString(it.Value)) { // so the length of the list is not known
			m.Items = append(m.Items, source.Item{Name: "server.", Value: it.Value, At: it.At, As: it.Name})
		}
		m.Items = append(m.Items, s.serverList(it)...)
	}
}

// isStandalone says that nothing can give a ZooKeeper server peers.
func (s *Server) isStandalone() bool {
	m := s.Machine
	return len(m.Peers()) == 0 && !m.Items.Has("server.") && len(s.Files)+len(s.Absent) == 0 && (len(s.Trace.Calls) == 0 || s.StartsAsShipped()) &&
		((s.Preset.Model == "zookeeper" && !s.Env.Has("SERVER_COUNT")) ||
			(s.Network != nil && !slices.ContainsFunc(s.Env, func(it source.Item) bool { return memberVariable.MatchString(it.Name) })))
}

// readKeeperPort finds the port for clients of an unchanged image.
func (s *Server) readKeeperPort(env source.Items) {
	m := s.Machine
	if s.Network != nil && s.Built == nil && len(s.Files)+len(s.Trace.Calls)+len(s.Absent) == 0 && !s.Env.Has("ZOO_PORT") && !s.Env.Has("ZOO_CFG_EXTRA") {
		m.Port = s.Preset.Port
		if found := clientPortOfEntry.FindAllStringSubmatch(env.Get("ZOO_SERVERS"), -1); slices.ContainsFunc(found, func(f []string) bool { return f[1] != m.Port }) {
			m.Port = ""
			s.readOwnClientPort(env.Find("ZOO_SERVERS"))
		}
	}
	if s.Preset.Prefix == "none" {
		m.FixedPort = s.Preset.Port
	}
}

// keeperDisk finds out whether the snapshots and the transaction log outlive the container.
func (s *Server) keeperDisk() {
	m := s.Machine
	usual := s.Preset.Data
	if s.Preset.Model != "zookeeper" {
		usual = nil
	}
	if _, tag := source.SplitImage(s.Image.Str()); tag != "" { // the folder can be named after the version
		if i := slices.IndexFunc(usual, func(dir string) bool { return strings.Contains(dir, "-"+tag+"/") }); i >= 0 {
			usual = usual[i : i+1]
		}
	}
	usual = unlessMoved(usual, m.Items, "dataDir")
	logs := Directories(m.Items, "dataLogDir") // the transaction log holds all changes since the last snapshot
	if len(logs) == 0 && len(s.Visited) == 0 && s.StartsAsShipped() && s.Preset.Log != "" {
		logs = []string{s.Preset.Log}
	}
	m.Disk = diskOf(s.Container, Directories(m.Items, "dataDir"), usual)
	if m.Disk == deployment.DiskKept && len(logs) > 0 && !s.Durable(logs[0]) {
		m.Disk, s.MissedDir = deployment.DiskLost, logs[0]
	}
}

// readOwnClientPort takes the port for clients from the server's own entry in the list of its ensemble.
func (s *Server) readOwnClientPort(list *source.Item) {
	for entry := range strings.FieldsSeq(list.Value) {
		if found := clientPortOfEntry.FindStringSubmatch(entry); found != nil && strings.HasPrefix(entry, "server."+s.Machine.Items.Get("myid")+"=") {
			s.Machine.Items = append(s.Machine.Items, source.Item{Name: "clientPort", Value: found[1], At: list.At, As: list.Name})
		}
	}
}

var clientPortOfEntry = lazyregexp.New(`;(?:[\w.-]+:)?(\d+)(?:\s|$)`)

var ensembleWord = lazyregexp.New(`(?i)servers|replicas|ensemble|server_count|cluster_size`)

// checkEnsemble warns if only the number of a ZooKeeper workload's replicas suggests that they form an ensemble.
func (s *Server) checkEnsemble(env source.Items, start *shell.Call) {
	sized := ensembleWord.MatchString(shell.Joined(cmp.Or(start, &shell.Call{}).Args)) ||
		slices.ContainsFunc(env, func(it source.Item) bool { return ensembleWord.MatchString(it.Name) })
	if m := s.Machine; m.Count > 1 && !m.Standalone && len(m.Peers()) == 0 && !sized {
		s.r.Log.Assume("kafka", m.CountAt, m.Name, "no list of ZooKeeper servers was found; the %d replicas are assumed to form an ensemble", m.Count)
	}
}

var zooKeeperEntry = lazyregexp.New(`(?:server\.(\d+)=)?([\w.-]+:\d+:\d+(?::observer)?)(?:::(\d+))?`)

// serverList returns the entries of a variable as settings server.ID. Of an unknown image, an entry without an id keeps none.
func (s *Server) serverList(it source.Item) (out source.Items) {
	entries := zooKeeperEntry.FindAllStringSubmatch(it.Value, source.MaxServers)
	if len(entries) > 1 {
		s.ServerLists = append(s.ServerLists, it)
	}
	for i, entry := range entries {
		id := cmp.Or(entry[1], entry[3], entry[2])
		if id == entry[2] && s.Preset.ServerList != "" && strings.HasSuffix(it.Name, "_SERVERS") {
			id = strconv.Itoa(i + 1)
		}
		out = append(out, source.Item{Name: "server." + id, Value: entry[2], At: it.At, As: it.Name})
	}
	return out
}

// readServerID gives a ZooKeeper server the id in a mounted file myid, which its image keeps, or else the image's default.
func (s *Server) readServerID() {
	if s.Preset.DefaultID == "" || s.Network == nil {
		return
	}
	if f, mounted := s.File(path.Join(source.FirstOr(s.Preset.Data, "/"), "myid")); mounted {
		if d := s.r.Content(f); d != nil {
			s.Machine.Items = append(s.Machine.Items, source.Item{Name: "myid", Value: strings.TrimSpace(d.Text()), At: d.Start()})
		}
	}
	if !s.Machine.Items.Has("myid") && len(s.Machine.Links()) > 1 && !s.Trace.Incomplete() && !s.LacksFiles() {
		s.Machine.Items = append(s.Machine.Items, source.Item{Name: "myid", Value: s.Preset.DefaultID, At: s.At, From: source.FromImage})
	}
}
