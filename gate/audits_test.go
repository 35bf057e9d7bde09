package gate

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/result"
)

type edits []func(*auditedCluster)

// auditWith returns the audit of a cluster whose topic logs is down while a broker is, and whose topic orders fails over in 40 s.
func auditWith(list edits) *auditrecord.Report {
	c := auditedCluster{Name: "shop", Model: "kafka", Hosts: []auditrecord.Host{{Name: "a"}, {Name: "b"}}, Record: &auditrecord.Record{
		Settings: map[string]auditrecord.SimulatedSetting{}, Topics: map[string][]int{"logs": {0}, "orders": {1}},
		Effects: []auditrecord.Effect{{Failure: "dies", Kind: 1, Symptom: auditrecord.Writes, Size: 40 * second, Seeds: 1}},
	}}
	for _, edit := range append(edits{suffer("dies", 0, auditrecord.Writes, result.Never)}, list...) {
		edit(&c)
	}

	return &auditrecord.Report{Clusters: []*auditrecord.Cluster{(*auditrecord.Cluster)(&c)}}
}

func suffer(failure string, kind int, symptom auditrecord.Symptom, size result.Number) func(*auditedCluster) {
	return func(c *auditedCluster) {
		c.Events = append(c.Events, auditrecord.Event{ID: failure, Text: i18n.Raw("it " + failure)})
		c.Record.Effects = append(c.Record.Effects, auditrecord.Effect{Failure: failure, Kind: kind, Symptom: symptom, Size: size, Found: 1, Seeds: 1})
	}
}

// repeatTenTimes gives the last effect to some of ten seeds.
func repeatTenTimes(found int) func(*auditedCluster) {
	return func(c *auditedCluster) {
		last := &c.Record.Effects[len(c.Record.Effects)-1]
		last.Found, last.Seeds, c.Events[0].Seeds = found, 10, 10
	}
}

func setKey(key string) func(*auditedCluster) {
	return func(c *auditedCluster) {
		c.Record.Settings[key] = auditrecord.SimulatedSetting{Value: "1", Default: "3", At: "c.yaml:20"}
	}
}

func find(id string, healthy bool) func(*auditedCluster) {
	return func(c *auditedCluster) {
		c.Findings = append(c.Findings, auditrecord.Finding{ID: id, Healthy: healthy})
	}
}

// unrecord moves the effects that suffer has added into their events, as in a release without records.
func unrecord(c *auditedCluster) {
	c.Events = nil
	for _, e := range c.Record.Effects[1:] {
		c.Events = append(c.Events, auditrecord.Event{ID: e.Failure, Writes: e.Size, Lost: e.Symptom.IsLoss(), Found: true})
	}
	c.Record = nil
}

func TestOnlyANewOrLargerProblemFailsAnAudit(t *testing.T) {
	const writes = auditrecord.Writes
	lose, skip := suffer("dies", 1, auditrecord.Lost, one), suffer("dies", 1, auditrecord.Skipped, one)
	unread := func(c *auditedCluster) {
		c.Reading.Unread = []auditrecord.Item{{Name: i18n.Raw("a.conf"), Text: i18n.Raw("unread"), At: auditrecord.Place{File: "c.yaml", Line: 7}}}
	}
	unplayed := func(c *auditedCluster) { c.Events[0].Unplayed = i18n.Raw("no effect") }
	type servers = map[string][]string
	alike := func(s servers) func(*auditedCluster) { return func(c *auditedCluster) { c.Record.Servers = s } }
	survive := func(c *auditedCluster) { c.Events = append(c.Events, auditrecord.Event{ID: "dies-broker-2"}) }
	stall := func(seconds result.Number) func(*auditedCluster) { return suffer("dies", 1, writes, seconds*second) }
	stop := suffer("dies", 1, writes, result.Never)
	foresee := func(c *auditedCluster) {
		c.Record.Fixed = []auditrecord.Effect{{Failure: "slave-dies", Kind: 1, Symptom: writes, Size: result.Never, Found: 1}}
		c.Events = append(c.Events, auditrecord.Event{ID: "slave-dies"})
	}
	assume := func(c *auditedCluster) { c.Unseen = i18n.Raw("Existing topics were not seen.") }
	rare := func(c *auditedCluster) { c.Record.Effects[0].Size, c.Record.Effects[0].Rare = 111*second, true }
	inherent := func(c *auditedCluster) { c.Events[1].Inherent, c.Record.Effects[2].Found = true, 0 }
	start := func(c *auditedCluster) { c.Events = append(c.Events, auditrecord.Event{ID: healthyID}) }
	reject := func(kind int) func(*auditedCluster) { return suffer(healthyID, kind, writes, result.Never) }
	offline := func(topics ...string) edits {
		return edits{find("offline", true), func(c *auditedCluster) { c.Record.Subjects = map[string][]string{"offline": topics} }}
	}
	split, erase := suffer("dies", auditrecord.AllKinds, "stuck", 0), suffer("dies", 1, "discarded", 0)
	recent := func(c *auditedCluster) { c.Record.WithObjections = true }
	halt, diverge := suffer("freezes", auditrecord.AllKinds, writes, result.Never), suffer("freezes", auditrecord.AllKinds, "stuck", 0)
	addLossy := func(c *auditedCluster) {
		c.Record.Topics["pay"] = []int{2}
		suffer("dies", 2, auditrecord.Lost, one)(c)
	}
	addTopic := func(c *auditedCluster) { c.Record.Topics["traces"] = []int{0} }

	for name, c := range map[string]struct {
		base, now     edits
		verdict, line string
	}{
		"a problem of both": {nil, nil, "ok", "OK: no regression found\n"},
		"one more topic has it": {nil, edits{suffer("dies", 1, writes, result.Never), setKey("controllers")},
			"regression", "✗ shop kafka: for orders: if it dies, writes are down until repair (controllers 3 -> 1, c.yaml:20)"},
		"a gain":                     {edits{suffer("dies", 1, writes, result.Never)}, nil, "ok", "✓ solved: shop kafka: for orders"},
		"the same on another server": {nil, edits{suffer("dies-broker-2", 0, writes, result.Never)}, "ok", "found\n"},
		"the same in a new failure":  {nil, edits{suffer("cut-off", 0, writes, result.Never)}, "ok", "found\n"},
		"more in a new failure":      {nil, edits{suffer("coordinator-dies", 1, writes, result.Never)}, "regression", "for orders"},
		"all consumer groups": {nil, edits{suffer("dies", auditrecord.AllKinds, auditrecord.Reads, result.Never)},
			"regression", "reads are down until repair"},
		"a new unsafe topic": {nil, edits{addTopic}, "regression", "for traces"},
		"a renamed one":      {nil, edits{addTopic, func(c *auditedCluster) { delete(c.Record.Topics, "logs") }}, "ok", "found\n"},

		"the phase of a timer":       {nil, edits{suffer("dies", 1, writes, 70*second)}, "ok", "Chance could"},
		"more than that":             {nil, edits{suffer("dies", 1, writes, 71*second)}, "regression", "down for 71 s"},
		"a loss, a harmless setting": {nil, edits{lose, setKey("producer.linger.ms")}, "ok", "Chance could"},
		"a loss, fewer acks":         {nil, edits{lose, setKey("producer.acks")}, "regression", "messages are lost"},
		"a loss for an outage":       {edits{suffer("dies", 1, writes, result.Never)}, edits{lose, setKey("slaves")}, "regression", "1 new problem\n"},
		"skips on five seeds":        {edits{repeatTenTimes(10)}, edits{skip, repeatTenTimes(5)}, "ok", "Chance could"},
		"skips on six seeds":         {edits{repeatTenTimes(10)}, edits{skip, repeatTenTimes(6)}, "regression", "skip acknowledged"},

		"a long outage doubles":  {edits{stall(70)}, edits{stall(170)}, "ok", "found\n"},
		"and grows beyond that":  {edits{stall(70)}, edits{stall(171)}, "regression", "down for 171 s"},
		"it outlasts the run":    {edits{stall(70)}, edits{stop}, "ok", "found\n"},
		"with fewer replicas":    {edits{stall(70)}, edits{stop, setKey("slaves")}, "regression", "writes are down until repair"},
		"a few more sends fail":  {edits{rare, repeatTenTimes(10)}, edits{stall(116), repeatTenTimes(10)}, "ok", "found\n"},
		"a second zone":          {edits{suffer("rack-1", 1, writes, result.Never), inherent}, edits{suffer("rack-1", 1, writes, result.Never)}, "ok", "found\n"},
		"an outage for a loss":   {edits{lose}, edits{stop}, "ok", "found\n"},
		"an outage and the loss": {edits{lose}, edits{lose, stop}, "regression", "writes are down until repair"},
		"the cost of a fix":      {edits{lose, foresee}, edits{suffer("slave-dies", 1, writes, result.Never)}, "ok", "found\n"},
		"without its gain": {edits{lose, foresee}, edits{lose, suffer("slave-dies", 1, writes, result.Never)},
			"regression", "writes are down until repair"},
		"a repair":              {edits{find("broken", true)}, nil, "ok", "1 problem is solved"},
		"and an outage":         {edits{find("broken", true)}, edits{stop}, "regression", "writes are down until repair"},
		"it took no writes":     {edits{reject(1)}, edits{start, lose, setKey("acks")}, "ok", "1 problem is solved"},
		"another one took none": {edits{reject(0)}, edits{start, lose, setKey("acks")}, "regression", "for orders"},
		"unknown which":         {edits{reject(0), unrecord}, edits{start, lose, unrecord, deploy("broker", "abc")}, "regression", "messages are lost"},
		"a repair pays no cost": {edits{reject(0), foresee}, edits{start, suffer("slave-dies", 1, writes, result.Never)},
			"regression", "writes are down until repair"},
		"no repair":                  {edits{find("broken", true)}, edits{find("broken", true), stop}, "regression", "writes are down until repair"},
		"a new objection":            {edits{recent}, edits{split, setKey("acks")}, "regression", "does not fully recover"},
		"it may be chance":           {edits{recent}, edits{split}, "ok", "Chance could explain"},
		"a known objection":          {edits{recent, split}, edits{split, setKey("acks")}, "ok", "found\n"},
		"it excuses no outage":       {edits{recent, split}, edits{stop}, "regression", "writes are down until repair"},
		"an older baseline":          {nil, edits{split, setKey("acks")}, "ok", "found\n"},
		"erased beside a loss":       {edits{recent, lose}, edits{lose, erase, setKey("acks")}, "ok", "found\n"},
		"it could not split":         {edits{recent, halt}, edits{diverge, deploy("broker", "abc")}, "ok", "1 problem is solved"},
		"it chose not to":            {edits{recent, halt}, edits{diverge, setKey("acks")}, "regression", "does not fully recover"},
		"a topic beside broken ones": {edits{reject(0), reject(1)}, edits{reject(0), reject(1), addLossy}, "regression", "for pay"},
		"an upgrade":                 {nil, edits{lose, setKey("version")}, "regression", "messages are lost"},
		"of assumed topics":          {nil, edits{lose, setKey("version"), assume}, "incomplete", "messages are lost. No file lists"},
		"with another change":        {nil, edits{lose, setKey("version"), setKey("acks"), assume}, "regression", "messages are lost"},
		"a server that was safe": {edits{survive, alike(servers{"dies": {"a"}, "dies-broker-2": {"b"}})}, edits{alike(servers{"dies": {"a", "b"}})},
			"regression", "for logs"},
		"one that stays safe": {edits{survive, alike(servers{"dies": {"a"}, "dies-broker-2": {"b"}})}, edits{alike(servers{"dies": {"a", "c"}})},
			"ok", "found\n"},

		"newly unread":         {nil, edits{unread}, "regression", "a.conf"},
		"unread in both":       {edits{unread}, edits{unread}, "incomplete", "INCOMPLETE"},
		"its place":            {nil, edits{unread}, "regression", "kafka: a.conf: unread (c.yaml:7)"},
		"not by the change":    {edits{unread}, edits{unread}, "incomplete", "on both sides, a.conf: unread (c.yaml:7)"},
		"newly not simulated":  {nil, edits{unplayed}, "regression", "could not be simulated"},
		"not in the baseline":  {edits{unplayed}, nil, "ok", "the baseline could not"},
		"a fault in the files": {nil, edits{func(c *auditedCluster) { c.Findings = []auditrecord.Finding{{ID: "broken"}} }}, "regression", "failure=broken"},
		"of a further topic":   {offline("logs"), offline("logs", "orders"), "regression", "for orders: "},
		"of unrecorded topics": {offline(), offline("logs", "orders"), "ok", "found\n"},
		"a renamed cluster":    {nil, edits{func(c *auditedCluster) { c.Name = "store" }}, "ok", "found\n"},
		"another cluster":      {nil, edits{func(c *auditedCluster) { c.Model = "rabbitmq" }}, "regression", "the cluster has gone"},
	} {
		comparison := CompareAudits(auditWith(c.base), auditWith(c.now))
		var b strings.Builder
		require.NoError(t, comparison.Write(&b, "table", "en", false))
		require.Equal(t, c.verdict, comparison.Verdict, "%s\n%s", name, &b)
		require.Contains(t, b.String(), c.line, name)

		accepted, err := ParseAccepted("printed", strings.Join(comparison.acceptances(), "\n"))
		require.NoError(t, err, name)
		comparison.Enforce(accepted, true)
		require.NotEqual(t, "regression", comparison.Verdict, name)
	}
}

func TestANewClusterFailsByACriticalFinding(t *testing.T) {
	for severity, verdict := range map[auditrecord.Severity]string{auditrecord.Critical: "regression", auditrecord.High: "incomplete"} {
		now := auditWith(edits{func(c *auditedCluster) { c.Findings = []auditrecord.Finding{{ID: "acks", Severity: severity}} }})
		now.Engine = "this"
		c := CompareAudits(&auditrecord.Report{}, now)
		require.Equal(t, verdict, c.Verdict)
		require.NotContains(t, text(t, c), "different builds")

		c.Enforce(Accepted{"shop kafka.failure=acks"}, true)
		require.Equal(t, "incomplete", c.Verdict)
	}
}

func TestRenamedClustersKeepTheirBaselines(t *testing.T) {
	for _, distinguish := range []func(*auditedCluster){
		func(c *auditedCluster) { c.Reading.Files = []string{"dev.yaml"} },
		func(c *auditedCluster) { c.Hosts = c.Hosts[:1] },
	} {
		weak := edits{distinguish, suffer("dies", 1, auditrecord.Writes, result.Never)}
		base, now := auditWith(weak), auditWith(nil)
		base.Clusters = append(base.Clusters, auditWith(nil).Clusters...)
		now.Clusters = append(now.Clusters, auditWith(weak).Clusters...)
		now.Clusters[0].Name, now.Clusters[1].Name = "prod", "dev"
		require.Empty(t, CompareAudits(base, now).Audited)
	}
}

func TestSettingsAreComparedAsTheyAreInForce(t *testing.T) {
	type settings = map[string]auditrecord.SimulatedSetting
	compare := func(was, is settings) *Comparison {
		with := func(s settings) *auditrecord.Report {
			return auditWith(edits{func(c *auditedCluster) { c.Record.Settings = s }})
		}
		return CompareAudits(with(was), with(is))
	}

	for millis, losses := range map[string]int{"7200000": 0, "60000": 1} {
		c := compare(settings{"broker.log.retention.hours": {Value: "1", Default: "168"}}, settings{"broker.log.retention.ms": {Value: millis}})
		require.Equal(t, losses, c.newLosses(), millis)
	}

	c := compare(settings{"broker.x": {Value: "on"}, "hosts.removed.x": {Value: "on", Shared: "broker.x"}},
		settings{"broker.x": {Value: "off"}, "hosts.a.x": {Value: "on", Shared: "broker.x"}, "hosts.b.x": {Value: "off", Shared: "broker.x"}})
	require.Equal(t, []Difference{{Scenario: "shop", Key: "kafka.hosts.b.x", Base: "on", New: "off"}}, c.Differences)
}

func TestAuditsOfEarlierReleasesAreCompared(t *testing.T) {
	names, err := filepath.Glob(repo.Path("cmd/internal/stored/testdata/*/audit.json"))
	require.NoError(t, err)
	require.NotEmpty(t, names)

	var releases []*auditrecord.Report
	for _, name := range names {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		stored, err := ReadAudit(name, data)
		require.NoError(t, err)

		releases = append(releases, stored) // all are of the same files
		for _, other := range releases {
			require.Empty(t, CompareAudits(other, stored).Audited, name)
		}

		sound := auditWith(nil)
		sound.Clusters[0].Model = stored.Clusters[0].Model
		c := CompareAudits(sound, stored)
		require.Contains(t, strings.Join(append(c.Problems("en"), c.Warnings("en")...), "\n"), "messages are lost", name)
		if len(stored.Clusters[0].Hosts) > 0 {
			require.Equal(t, "regression", c.Verdict, name)
		}
	}
}

func TestALineWithTheDefaultStillAcceptsAnInheritedValue(t *testing.T) {
	own := func(c *auditedCluster) {
		c.Record.Settings["streams.orders.replication.factor"] = auditrecord.SimulatedSetting{Value: "2", Default: "3", Topic: "orders"}
	}
	inherit := func(c *auditedCluster) { c.Record.Inherited = map[string]string{"replication.factor": "1"} }

	c := CompareAudits(auditWith(edits{own, inherit}), auditWith(edits{inherit, suffer("dies", 1, auditrecord.Lost, one)}))
	require.Equal(t, []string{"shop streams.orders.replication.factor=1"}, c.acceptances())

	c.Enforce(Accepted{"shop streams.orders.replication.factor=3"}, true)
	require.Equal(t, "ok", c.Verdict)
}

func TestWhatHasOnlyGoneIsNotSolved(t *testing.T) {
	base := edits{deploy("broker", "abc"), find("no-volume", false), suffer("dies", 1, auditrecord.Writes, result.Never)}
	for name, c := range map[string]struct {
		now    edits
		solved int
	}{
		"a fix":             {edits{deploy("broker", "abc")}, 2},
		"it does not work":  {edits{deploy("broker", "abc"), find("broken", true)}, 0},
		"a single broker":   {edits{deploy("broker", "a")}, 1},
		"the topic is gone": {edits{deploy("broker", "abc"), func(c *auditedCluster) { delete(c.Record.Topics, "orders") }}, 1},
	} {
		require.Equal(t, c.solved, strings.Count(text(t, CompareAudits(auditWith(base), auditWith(c.now))), "✓ solved"), name)
	}
}
