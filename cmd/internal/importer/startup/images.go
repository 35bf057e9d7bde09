package startup

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file checks what the images of Kafka and ZooKeeper need.

// checkLatestImage reports a broker that needs ZooKeeper and has the newest image.
func (s serverCheck) checkLatestImage() {
	m := s.Machine
	if it := m.Items.Find("zookeeper.connect"); it != nil && m.Version.Latest && m.Version.Number == "" && !m.Items.Has("process.roles") &&
		!strings.Contains(s.Image.Str(), "cp-enterprise") { // that image ended before Kafka 4
		s.r.suspect(m, source.Item{Name: "image", At: s.ImageAt()},
			"the latest image has Kafka 4, which does not start with ZooKeeper; an earlier version is assumed")
	}
}

// checkSampleVoter reports a controller that has an id of its own and keeps the only voter of Kafka's sample file,
// 1@localhost:9093. Later samples can have a dynamic quorum.
func (s serverCheck) checkSampleVoter() {
	m, all := s.Machine, slices.Concat(s.Machine.Defaults, s.Machine.Items)
	if !s.FileOnly || !s.Sample || s.Built == nil || s.UnknownImage() || s.Trace.Incomplete() ||
		m.Version.Number == "" || models.CompareVersions(m.Version.Number, "3.9") >= 0 {
		return
	}
	if code := s.r.images.ScriptsOf(s.Container) + shell.Joined(s.Built.Words) + shell.Joined(s.CommandLine()); strings.Contains(code, "1@") {
		return // a command may replace the voter without naming the setting
	}
	if id := m.Items.Get("node.id"); source.Digits.MatchString(id) && id != "1" && deployment.Voters(all) == nil &&
		m.Defaults.Has("process.roles") && strings.Contains(all.Get("process.roles"), "controller") {
		s.r.suspect(m, source.Item{Name: "controller.quorum.voters", At: s.At},
			"%s is a controller with the id %s and keeps the sample file's only voter, 1, so it does not start; it is simulated as running", m.Label(), id)
	}
}

// checkClusterIDFile warns of a server that expects the cluster id in a volume to which no other container can write.
func (s serverCheck) checkClusterIDFile() {
	if !s.ComputesID {
		return
	}
	for _, file := range s.Trace.UnknownFiles {
		v := s.MountAt(file.Text)
		if v != nil && v.Written == nil && s.IsPrivate(*v) && clusterIDFile.MatchString(path.Base(file.Text)) && !s.Trace.Incomplete() {
			s.r.suspect(s.Machine, source.Item{Name: source.Revealed(path.Base(file.Text)), At: file.At},
				"the server reads the cluster id from a volume that it does not share, and nothing writes it there; it is simulated as running")
			return
		}
	}
}

// checkListForm reports a list of ZooKeeper servers that the image cannot parse.
func (s serverCheck) checkListForm() {
	for _, it := range s.ServerLists {
		if p := s.Preset; p.ServerList != "" && strings.HasSuffix(it.Name, "_SERVERS") && !source.Unset(it.Value) && len(s.Visited) == 0 && s.StartsAsShipped() &&
			!lazyregexp.New(p.ServerList).MatchString(strings.TrimSpace(it.Value)) {
			s.r.broken(s.Machine, it, "the image %s expects this list in another form, so the server does not start; it is simulated as running", p.Name)
		}
	}
}

// checkClientPort reports a list of servers with which ZooKeeper's official image serves no clients.
func (s serverCheck) checkClientPort() {
	m, env := s.Machine, s.StartEnv
	if _, tag := source.SplitImage(s.Image.Str()); s.Preset.Name == "zookeeper" && !strings.HasPrefix(tag, "3.4") &&
		!strings.HasPrefix(tag, "3.3") && !source.Unset(tag) && len(s.Visited) == 0 {
		if it := env.Find("ZOO_SERVERS"); it != nil && !strings.Contains(it.Value, ";") && !source.Unset(it.Value) &&
			!strings.Contains(env.Get("ZOO_CFG_EXTRA"), "lientPort") {
			s.r.suspect(m, *it, "since 3.5, the image opens no port for clients unless each entry ends with it, as in ;2181; the server is simulated as reachable")
		}
	}
}

var clusterIDFile = lazyregexp.New(`(?i)cluster.?id|uuid`)
