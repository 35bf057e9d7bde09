package profile

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// TestTable checks the table against itself: no name twice, defaults that parse and are in order, both
// languages.
func TestTable(t *testing.T) {
	tab := Table()
	seen := map[string]bool{}
	for _, list := range [][]models.Setting{tab.Topology, tab.Settings} {
		for i := range list {
			s := &list[i]
			key := s.Section.String() + "/" + s.Name
			require.False(t, seen[key], "%s twice", key)
			seen[key] = true
			require.NotEmpty(t, s.Doc, key)
			require.NotEmpty(t, s.Doc.In("zh"), key)
			last := ""
			for _, d := range s.Defaults {
				if last != "" {
					require.Positive(t, models.CompareVersions(d.From, last), key)
				}
				last = d.From
				_, _, err := s.Parse(d.Value)
				require.NoError(t, err, key)
			}
		}
	}
	for _, q := range tab.Quirks {
		require.NotEmpty(t, q.Doc.In("zh"), q.Name)
		require.NotEmpty(t, q.Where, q.Name)
		require.NotEmpty(t, q.Source, q.Name)
	}
}

// TestHistory: what a default was in which version.
func TestHistory(t *testing.T) {
	for _, c := range []struct {
		section             models.Section
		name, version, want string
	}{
		{models.Broker, "brokerRole", "4.9.8", "ASYNC_MASTER"},
		{models.Broker, "flushCommitLogTimed", "4.8.0", "false"},
		{models.Broker, "flushCommitLogTimed", "4.9.8", "true"},
		{models.Broker, "sendMessageThreadPoolNums", "4.9.0", "1"},
		{models.Broker, "sendMessageThreadPoolNums", "4.9.1", "4"},
		{models.Broker, "registerBrokerTimeoutMills", "4.9.8", "6000"},
		{models.Broker, "registerBrokerTimeoutMills", "5.3.3", "24000"},
		{models.Broker, "inSyncReplicas", "5.3.3", "1"},
		{models.ConsumerSection, "pullTimeDelayMillsWhenException", "4.5.2", "3000"},
		{models.ConsumerSection, "pullTimeDelayMillsWhenException", "4.6.0", "1000"},
		{models.ProducerSection, "sendMsgTimeout", "4.9.8", "3000"},
	} {
		s := Table().Find(c.section, c.name)
		require.NotNil(t, s, c.name)
		got, _ := s.DefaultAt(c.version)
		require.Equal(t, c.want, got, "%s in %s", c.name, c.version)
	}
	ok, why := Table().Find(models.Broker, "inSyncReplicas").In("4.9.8")
	require.False(t, ok)
	require.Equal(t, "it was added in 5.0", why)
	ok, why = Table().Find(models.ProducerSection, "autoBatch").In("5.1.3")
	require.False(t, ok)
	require.Equal(t, "it was added in 5.1.4", why)
}

func TestHosts(t *testing.T) {
	sys := &models.System{Name: "r", Model: "rocketmq", Version: "4.9"}
	sys.Sections[models.Topology] = models.Settings{{Name: "brokerGroups", Value: "2"}}
	r, problems := models.Resolve(Table(), sys)
	require.Empty(t, problems)
	require.Equal(t, []string{"namesrv-1", "namesrv-2", "broker-a-0", "broker-a-1", "broker-b-0", "broker-b-1"}, Table().Hosts(r))
	require.Equal(t, []string{"a", "b"}, Table().Groups(r))
	require.True(t, r.Quirk("fin-not-failed-fast"))
	require.False(t, r.Quirk("slave-rejects-pulls"))
	require.Empty(t, Table().Nobody(r, nil, "slave", "a"))
}

// Without a word about slaves a DLedger group has three members: two of them could lose none.
func TestMembersOfADLedger(t *testing.T) {
	for _, c := range []struct {
		topology models.Settings
		want     int64
	}{
		{models.Settings{{Name: "mode", Value: "dledger"}}, 2},
		{models.Settings{{Name: "mode", Value: "DLedger"}}, 2},
		{models.Settings{{Name: "mode", Value: "dledger"}, {Name: "slaves", Value: "1"}}, 1},
		{models.Settings{{Name: "mode", Value: "controller"}}, 1},
		{nil, 1},
	} {
		sys := &models.System{Name: "r", Model: "rocketmq", Version: "5.3"}
		sys.Sections[models.Topology] = c.topology
		r, problems := models.Resolve(Table(), sys)
		require.Empty(t, problems)
		require.Equal(t, c.want, r.Int(models.Topology, "slaves"), "%v", c.topology)
		require.Len(t, Table().Hosts(r), int(r.Int(models.Topology, "nameservers")+c.want+1)+map[string]int{"controller": 3}[r.Str(models.Topology, "mode")])
	}
}

// TestCheck: what cannot be meant is said.
func TestCheck(t *testing.T) {
	sys := &models.System{Name: "r", Model: "rocketmq", Version: "4.9"}
	sys.Sections[models.Broker] = models.Settings{{Name: "brokerRole", Value: "SLAVE"}}
	r, problems := models.Resolve(Table(), sys)
	require.Empty(t, problems)
	require.Len(t, Table().Check(sys, r, nil), 1)
	sys.Sections[models.Broker] = nil
	sys.Sections[models.Topology] = models.Settings{{Name: "mode", Value: "controller"}}
	r, problems = models.Resolve(Table(), sys)
	require.Empty(t, problems)
	require.Len(t, Table().Check(sys, r, nil), 1)
}

// Members of a group that read different topics are warned of once: the queues of each topic are divided among all of them.
func TestGroupsThatShareTheirMembers(t *testing.T) {
	sys := &models.System{Name: "r", Model: "rocketmq", Version: "4.9", Pos: models.Pos{Line: 7}}
	r, problems := models.Resolve(Table(), sys)
	require.Empty(t, problems)
	reads := func(topic, group string, set ...models.Entry) models.Stream {
		return models.Stream{Name: topic, Consumers: []models.ConsumerGroup{{Group: group, Settings: set}}}
	}
	all := models.Entry{Name: "messageModel", Value: "BROADCASTING"}
	require.Empty(t, Table().Check(sys, r, []models.Stream{reads("t0", "a"), reads("t1", "b")}))
	require.Empty(t, Table().Check(sys, r, []models.Stream{reads("t0", "a", all), reads("t1", "a", all)}))
	found := Table().Check(sys, r, []models.Stream{reads("t0", "a"), reads("t1", "a"), reads("t2", "a")})
	require.Len(t, found, 1)
	require.True(t, found[0].Warn)
	require.Equal(t, 7, found[0].Pos.Line)
	require.Contains(t, found[0].Text.En, "group a also subscribes to t0")
}

// TestOnlyInTheirVersions: a setting that a version lacks is an error that says when it came or went.
func TestOnlyInTheirVersions(t *testing.T) {
	for _, c := range []struct {
		version, name, value, want string
		section                    models.Section
	}{
		{"4.3", "slaveTimeout", "3000", "it was added in 4.9.3", models.Broker},
		{"4.9", "inSyncReplicas", "2", "it was added in 5.0", models.Broker},
		{"4.9", "readUnCommitted", "true", "it was added in 5.3.0", models.Broker},
		{"5.3", "haSlaveFallbehindMax", "1024", "5.0", models.Broker},
		{"4.9", "sendMsgMaxTimeoutPerRequest", "800", "it was added in 5.3.3", models.ProducerSection},
	} {
		sys := &models.System{Name: "r", Model: "rocketmq", Version: c.version}
		sys.Sections[c.section] = models.Settings{{Name: c.name, Value: c.value}}
		_, problems := models.Resolve(Table(), sys)
		require.Len(t, problems, 1, "%s in %s", c.name, c.version)
		require.False(t, problems[0].Warn)
		require.Contains(t, problems[0].Text.En, c.want)
	}
	for _, v := range []string{"4.3", "4.9", "5.3"} {
		_, problems := models.Resolve(Table(), &models.System{Name: "r", Model: "rocketmq", Version: v})
		require.Empty(t, problems, v)
	}
}

// TestDelayLevels reads messageDelayLevel as ScheduleMessageService.parseDelayLevel does.
func TestDelayLevels(t *testing.T) {
	got, err := DelayLevels("1s 2m 1h 1d")
	require.NoError(t, err)
	require.Equal(t, []sim.Time{sim.Second, 2 * sim.Minute, sim.Hour, 24 * sim.Hour}, got)
	for _, bad := range []string{"5", "s", "1w", "-1s"} {
		_, err := DelayLevels(bad)
		require.Error(t, err, bad)
	}
}

func TestConsumeTimestamp(t *testing.T) {
	at, _, err := ConsumeTimestamp("20231114221320") // sim's clocks at the beginning
	require.NoError(t, err)
	require.Equal(t, int64(1_700_000_000_000), at)
	at, _, err = ConsumeTimestamp("20240229000000")
	require.NoError(t, err)
	require.Equal(t, int64(1_709_164_800_000), at)
	_, ago, err := ConsumeTimestamp("1m30s")
	require.NoError(t, err)
	require.Equal(t, 90*sim.Second, ago)
	for _, text := range []string{"", "-5s", "2023-11-14", "20231314221320", "30"} {
		_, _, err := ConsumeTimestamp(text)
		require.Error(t, err, text)
	}
}
