package audit

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	objections "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
)

func findSymptom(kind result.ObjectionKind) symptom {
	return firstObjection + symptom(slices.IndexFunc(otherGrounds, func(g objections.Ground) bool { return g.Kind == kind }))
}

// readSplitting returns the plan of three RabbitMQ nodes whose clients notice a failure in time.
func readSplitting(t *testing.T, version, handling string, queues ...string) *plan {
	files := rabbitFiles(3, version, queue("orders", true, `"x-queue-type": "quorum"`), "")
	if len(queues) > 0 {
		files = rabbitFiles(3, version, queue("orders", true, `"x-queue-type": "quorum"`)+","+queues[0], `"ha-mode": "all"`)
	}
	files[0] += "heartbeat = 10\ncluster_partition_handling = " + handling
	p := read(t, importer.Options{}, files...)
	p, err := newPlan(p.Cluster, Options{Ignore: []string{blockedPublish}})
	require.NoError(t, err)
	return only(p, "freezes", "cut-off")
}

// From 3.12, a frozen node can reconnect before it has paused, so pause_minority does not suffice.
func TestAClusterThatStaysSplitIsAFinding(t *testing.T) {
	c := audited(t, readSplitting(t, "3.13.7", "ignore"), maxFixes)
	found, also := summary(c)
	require.Equal(t, []string{"A node freezes -> cluster_partition_handling = autoheal"}, found)
	require.Empty(t, also)

	f := c.Findings[0]
	require.Equal(t, "partition-handling", f.ID)
	require.Equal(t, auditrecord.High, f.Severity)
	require.Equal(t, []string{"freezes", "cut-off"}, f.Failures)
	require.Contains(t, f.Effects[0].En, "the sides run as separate clusters; likewise if a node is partitioned")
	require.Contains(t, f.Cause.En, "until an operator restarts one side")
	require.Equal(t, "the cluster recovers by itself", f.After.En)
	printed := strings.Fields(rendered(t, reportOf(c), "table", "en"))
	require.Contains(t, strings.Join(printed, " "), "discard the acknowledged messages of mirrored queues")
	require.True(t, fails(t, c, "loss,uncertain"))

	fixed := audited(t, readSplitting(t, "3.13.7", "autoheal"), 0)
	require.Empty(t, fixed.Findings)
	isWorse, text := compareAudits(t, c, fixed)
	require.False(t, isWorse, text)
}

func TestAFixForAnOutageAndASplitIsOneFinding(t *testing.T) {
	testflag.Long(t)
	c := audited(t, only(readSplitting(t, "3.11.0", "ignore"), "freezes"), maxFixes)
	about := slices.DeleteFunc(c.Findings, func(f auditrecord.Finding) bool { return f.ID != "partition-handling" && f.ID != "stuck" })
	require.Len(t, about, 1)

	f := about[0]
	require.Regexp(t, "^messages wait for their consumers .* the sides run as separate clusters", i18n.Join(f.Effects, "; ").En)
	require.Regexp(t, "^messages wait for these consumers .*; the cluster recovers by itself", f.After.En)
	require.Equal(t, auditrecord.High, f.Severity)
	require.Empty(t, f.Checks, "ignoring the split would leave the outage")
}

// Policies are set at run time, so no file shows that a cluster has no mirrored queues.
func TestAutohealIsNotOfferedIfAnyQueueIsMirroredOrAMinorityPauses(t *testing.T) {
	stuck := findSymptom(objections.Stuck)
	offers := func(p *plan, kind int) bool {
		list, _, err := p.mitigations(problem{effect: effect{kind, stuck}, impact: impact{run: &result.Result{}}}, &p.failures()[2], fixScope)
		require.NoError(t, err)
		for _, m := range list {
			if slices.Contains(m.Set, "broker.cluster_partition_handling=autoheal") {
				return true
			}
		}
		return false
	}

	require.True(t, offers(readSplitting(t, "3.13.7", "ignore"), 0))
	require.False(t, offers(readSplitting(t, "3.13.7", "pause_minority"), 0))
	require.False(t, offers(read(t, importer.Options{Nodes: 3, Version: "3.13"}, "rabbitmq.conf\ncluster_partition_handling = pause_minority"), 0))

	mixed := readSplitting(t, "3.13.7", "ignore", queue("mails", true, ""))
	require.Greater(t, len(mixed.kinds), 1)
	for kind := range mixed.kinds {
		require.False(t, offers(mixed, kind))
	}
}

// An audit that ignores the split has the findings of 0.6.0, so it also stands for a stored audit of that release.
func TestAnIgnoredObjectionStaysInTheRecord(t *testing.T) {
	told := audited(t, readSplitting(t, "3.13.7", "ignore"), 0)
	require.Len(t, told.Findings, 1)
	require.Equal(t, "stuck", told.Findings[0].ID)

	p := readSplitting(t, "3.13.7", "ignore")
	p.opt.Ignore = append(p.opt.Ignore, told.Findings[0].Checks...)
	require.Subset(t, IgnorableIDs(), p.opt.Ignore)
	s, err := examine(t.Context(), newPlayer(p.opt), p, maxFixes)
	require.NoError(t, err)

	ignored := s.report()
	require.Empty(t, ignored.Findings)
	require.False(t, fails(t, ignored, DefaultGate))
	require.Empty(t, ignored.Expected)
	require.Contains(t, namesOf(ignored.Ignored), name("stuck"))
	require.Equal(t, told.Record, ignored.Record)

	for _, pair := range [][2]*auditrecord.Cluster{{ignored, told}, {told, ignored}} {
		isWorse, text := compareAudits(t, pair[0], pair[1])
		require.False(t, isWorse, text)
		require.NotContains(t, text, "recover")
	}
}

// The broker exits while its disk is full, and after a brief power loss until its former ZooKeeper session has expired.
func TestTheExitOfTheFailedBrokerIsToldButNoFinding(t *testing.T) {
	const file = "server.properties\nzookeeper.connect=x:2181,y:2181,z:2181\ndefault.replication.factor=3\nmin.insync.replicas=2\n"
	c := audited(t, only(read(t, importer.Options{Nodes: 3, Version: "3.6"}, file), "loses-power", "disk-full"), 0)
	require.Empty(t, c.Findings)

	r := reportOf(c)
	for _, format := range Formats {
		text := strings.Join(strings.Fields(rendered(t, r, format, "en")), " ")
		require.Contains(t, text, "a server exits on its own (if a broker loses power and if a broker runs out of disk space)", format)
	}
	require.Contains(t, rendered(t, r, "table", "en"), "Expected:")
}

func TestOmittedConditionsAreCountedAsFailures(t *testing.T) {
	text := abridgeConditions(raw([]string{"if a", "if b", "if c", "if d"}))
	require.Equal(t, "if a, if b, and in 2 other failures", text.En)
	require.Contains(t, text.Zh, "2 种故障")
}

// auditPlanted audits a single node whose runs have nothing but what plant adds.
func auditPlanted(t *testing.T, plant func(*result.Result)) *auditrecord.Cluster {
	p := only(read(t, importer.Options{Nodes: 1}, "rabbitmq.conf\nheartbeat = 10"), "dies")
	s, err := examine(t.Context(), newPlayer(Options{Inspect: func(r *result.Result) {
		r.Incidents, r.Harms = nil, nil
		plant(r)
		objections.Record(r)
	}}), p, 0)
	require.NoError(t, err)
	return s.report()
}

func TestAnObjectionWithoutAFailureFailsEveryGate(t *testing.T) {
	c := auditPlanted(t, func(r *result.Result) { r.Stuck = "it stays split" })
	require.Len(t, c.Findings, 1)
	require.Contains(t, c.Findings[0].Failures, healthyID)
	for _, gate := range []string{DefaultGate, "loss", "outage=1h", "uncertain"} {
		require.True(t, fails(t, c, gate), gate)
	}
}

func TestErasedMessagesAreNotToldBesideTheirLoss(t *testing.T) {
	c := auditPlanted(t, func(r *result.Result) {
		if len(r.Faults) > 0 {
			r.Harms = []result.Harm{{Kind: result.HarmLost, Count: 1}, {Kind: result.HarmDiscarded, Count: 1}}
		}
	})
	require.Len(t, c.Findings, 1)
	require.Len(t, c.Findings[0].Effects, 1)
	require.True(t, c.Findings[0].Loss)
	require.Empty(t, c.Expected)
}

// An audit simulates its own clients, so it cannot have the objections of a served session.
func TestEveryObjectionHasARule(t *testing.T) {
	for _, g := range otherGrounds {
		isServed := g.Kind == objections.NeverReturned || g.Kind == objections.Missed
		require.Equal(t, !isServed, ruleOf(string(g.Kind)).ignorable, g.Kind)
	}
}
