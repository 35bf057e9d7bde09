package gate

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/repo"
)

type margins = map[string]int

// deploy gives a cluster hosts of one role. Each letter is the machine of a host, and a capital one is also its zone.
func deploy(role, machines string) func(*auditedCluster) {
	return func(c *auditedCluster) {
		for _, machine := range strings.Split(machines, "") {
			h := auditrecord.Host{Name: role + "-" + machine, Machine: machine, Coordinator: role != "broker"}
			if machine == strings.ToUpper(machine) {
				h.Zone = i18n.Raw(machine)
			}
			c.Hosts = append(slices.DeleteFunc(c.Hosts, func(h auditrecord.Host) bool { return h.Machine == "" }), h)
		}
	}
}

func tolerate(measure string, m margins) func(*auditedCluster) {
	return func(c *auditedCluster) { c.Record.Margins = auditrecord.Margins{measure: m} }
}

func TestMarginsOfServers(t *testing.T) {
	combine := func(c *auditedCluster) {
		c.Record.Settings["controllers"] = auditrecord.SimulatedSetting{Value: "combined"}
	}
	for _, c := range []struct {
		edits edits
		want  margins
	}{
		{edits{deploy("broker", "a"), deploy("zk", "xy")}, margins{brokers: 0, zones: 0, voters: 0}},
		{edits{deploy("broker", "AAB"), deploy("zk", "wxyz")}, margins{brokers: 1, zones: 1, voters: 1}},
		{edits{deploy("broker", "ABCD"), deploy("controller", "vwxyz")}, margins{brokers: 2, zones: 2, voters: 2}},
		{edits{deploy("broker", "abc"), combine}, margins{brokers: 2, zones: 0, voters: 1}},
		{edits{deploy("broker", "ab"), combine}, margins{brokers: 1, zones: 0, voters: 0}},
		{edits{deploy("namesrv", "wxyz")}, margins{nameServers: 3}},
	} {
		got := margins{}
		for measure, m := range listClusters(auditWith(c.edits))[0].measureMargins() {
			if measure != durable {
				got[measure] = m[""]
			}
		}
		require.Equal(t, c.want, got)
	}
}

func TestMarginsFollowRenames(t *testing.T) {
	for _, c := range []struct {
		was, is margins
		want    []string
	}{
		{margins{"a": 2, "b": 1, "c": 1}, margins{"a": 1, "b": 1, "c": 2}, []string{"a"}},
		{margins{"a": 2}, margins{"a": 2, "x": 0}, nil},
		{margins{"a": 2, "b": 0}, margins{"a": 2}, nil},
		{margins{"a": 1, "b": 0}, margins{"x": 0, "y": 1}, nil},
		{margins{"a": 1, "b": 0}, margins{"x": 0, "y": 0}, []string{"y"}},
		{margins{"a": 1, "b": 0}, margins{"x": 0}, nil},
		{margins{"a": 1}, margins{"x": 1, "y": 0}, nil},
		{margins{"a": 1, "b": 2}, margins{"a": 1, "x": 1}, []string{"x"}},
	} {
		require.Equal(t, c.want, findReduced(c.was, c.is, true), c)
	}
}

func TestAClusterThatToleratesFewerFailuresFails(t *testing.T) {
	three, single, broken := deploy("broker", "abc"), deploy("broker", "a"), find("broken", true)
	declare := func(name string, kinds ...int) func(*auditedCluster) {
		return func(c *auditedCluster) {
			delete(c.Record.Topics, "orders")
			c.Record.Topics[name] = append([]int{}, kinds...)
		}
	}
	volumes := func(second int) func(*auditedCluster) { return tolerate("volume:broker", margins{"a": 0, "b": second}) }

	for name, c := range map[string]struct {
		base, now edits
		want      []string
	}{
		"fewer brokers":           {edits{three}, edits{single, setKey("brokers")}, []string{"shop kafka.brokers=1"}},
		"one machine":             {edits{three}, edits{deploy("broker", "aaa")}, []string{"shop kafka.failure=brokers"}},
		"more brokers":            {edits{single}, edits{three}, nil},
		"it did not work":         {edits{three, broken}, edits{single, broken}, []string{"shop kafka.failure=brokers"}},
		"beside a repair":         {edits{three, broken}, edits{single}, []string{"shop kafka.failure=brokers"}},
		"it may not have worked":  {edits{three, find("probably-broken", false)}, edits{single}, []string{"shop kafka.failure=brokers"}},
		"a partition was offline": {edits{three, find("offline", true), find("below-min-isr", true)}, edits{single}, []string{"shop kafka.failure=brokers"}},
		"another measure":         {edits{tolerate(auditrecord.Replicas, margins{"a": 2})}, edits{tolerate(auditrecord.Majority, margins{"a": 1})}, nil},
		"a renamed topic": {edits{tolerate(auditrecord.Replicas, margins{"a": 2})}, edits{tolerate(auditrecord.Replicas, margins{"b": 1})},
			[]string{"shop kafka.failure=replicas:b"}},
		"a volume":           {edits{volumes(1), broken}, edits{volumes(0), broken, setKey("version")}, []string{"shop kafka.failure=volume:b"}},
		"a transient queue":  {edits{broken}, edits{declare("orders"), broken}, []string{"shop kafka.failure=durable:orders"}},
		"a durable one":      {edits{declare("orders")}, edits{declare("orders", 0)}, nil},
		"another, temporary": {nil, edits{declare("replies")}, nil},
	} {
		comparison := CompareAudits(auditWith(c.base), auditWith(c.now))
		require.Equal(t, c.want, comparison.acceptances(), name)
		require.Equal(t, c.want != nil, comparison.Verdict == "regression", name)
	}
}

// The audit of 0.4.0 records no margins.
func TestAStoredAuditHasTheMarginsOfItsServers(t *testing.T) {
	read := func() *auditrecord.Report {
		data, err := os.ReadFile(repo.Path("cmd/internal/stored/testdata/8cd3c06d/audit.json"))
		require.NoError(t, err)
		a, err := ReadAudit("audit.json", data)
		require.NoError(t, err)
		return a
	}

	now := read()
	c := now.Clusters[0]
	c.Record.Margins = auditrecord.Margins{auditrecord.Replicas: {"default.replication.factor": 0}}
	require.Equal(t, "ok", CompareAudits(read(), now).Verdict)

	c.Hosts = c.Hosts[:1]
	require.Contains(t, text(t, CompareAudits(read(), now)), "fewer failures of brokers or nodes are tolerated")
}

func TestAProblemCitesTheKeysThatDecideIt(t *testing.T) {
	const offsets = "offsets.topic.replication.factor"
	combine := func(c *auditedCluster) {
		c.Record.Settings["controllers"] = auditrecord.SimulatedSetting{Value: "combined"}
	}
	ofThisRelease := func(c *auditedCluster) { c.Record.Subjects = map[string][]string{auditrecord.KnownDefect: {}} }
	replicas := func(subject string, n int) edits { return edits{tolerate(auditrecord.Replicas, margins{subject: n})} }
	changed := []string{"broker.num.io.threads", "broker." + offsets, "brokers", "nameservers", "topic.replication.factor", "zookeepers"}

	for _, c := range []struct {
		base, now edits
		line      string
	}{
		{edits{deploy("broker", "abc")}, edits{deploy("broker", "a")}, "nodes are tolerated (brokers 3 -> 1, c.yaml:20)"},
		{edits{deploy("zk", "abc")}, edits{deploy("zk", "a")}, "servers are tolerated (zookeepers 3 -> 1, c.yaml:20)"},
		{edits{deploy("broker", "abc"), combine}, edits{deploy("broker", "a"), combine}, "servers are tolerated (brokers 3 -> 1, c.yaml:20; zookeepers"},
		{edits{deploy("namesrv", "ab"), combine}, edits{deploy("namesrv", "a"), combine}, "NameServers are tolerated (nameservers 3 -> 1, c.yaml:20)"},
		{replicas("orders", 2), replicas("orders", 0), "for orders: fewer failures of replicas are tolerated (brokers 3"},
		{replicas(offsets, 2), replicas(offsets, 0), "for __consumer_offsets: fewer failures of replicas are tolerated (broker." + offsets},
		{nil, edits{suffer("dies", 1, auditrecord.Lost, one)}, "messages are lost (broker." + offsets},
		{edits{ofThisRelease}, edits{suffer("dies", 1, auditrecord.Expired, one)}, "consumed (broker.num.io.threads"},
	} {
		for _, key := range changed {
			c.now = append(c.now, setKey(key))
		}
		comparison := CompareAudits(auditWith(c.base), auditWith(c.now))
		require.Contains(t, text(t, comparison), c.line)
	}
}

func TestTheLinesOfAllKeysAcceptAMarginThatNoneDecides(t *testing.T) {
	c := CompareAudits(auditWith(edits{deploy("broker", "abc")}), auditWith(edits{deploy("broker", "aaa"), setKey("acks"), setKey("version")}))
	require.Equal(t, []string{"shop kafka.failure=brokers"}, c.acceptances())

	c.Enforce(Accepted{"shop kafka.acks=1"}, true)
	require.Equal(t, "regression", c.Verdict)

	c.Enforce(Accepted{"shop kafka.acks=1", "shop kafka.version=1"}, true)
	require.Equal(t, "ok", c.Verdict)
}

func TestLongListsOfKeysAreAbridgedUnlessAllAreWanted(t *testing.T) {
	var limits edits
	for _, name := range "abcdefghijkl" {
		limits = append(limits, setKey(string(name)+".retention.ms"))
	}
	c := CompareAudits(auditWith(nil), auditWith(limits))
	require.Equal(t, 2, strings.Count(text(t, c), "4 more keys"))

	var b strings.Builder
	require.NoError(t, c.Write(&b, "table", "en", true))
	require.Contains(t, b.String(), "kafka.l.retention.ms 3 -> 1")
}
