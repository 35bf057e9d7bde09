package audit

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file states what the verdict and the findings rest on, although no file says it.

// assumed lists the assumptions about the servers, the clients and the load, with the flags that change them.
func (p *plan) assumed() []result.Text {
	load := i18n.Textf("%d msg/s per topic or queue", p.rate())
	if p.fillsBuffers() {
		load = i18n.Textf("%d msg/s per queue, and %d per publisher when a failure begins", p.rate(), importer.AssumedRate)
	}
	return slices.Concat(p.assumedServers(), p.assumedPlacement(), p.assumedSettings(), p.assumedClients(), []result.Text{withFlag(load, "--rate")})
}

func withFlag(what any, flag string) result.Text { return i18n.Textf("%s (%s)", what, flag) }

// assumedServers lists the numbers of servers, the version, and what is assumed of their programs.
func (p *plan) assumedServers() (out []result.Text) {
	for _, v := range p.Topology {
		switch {
		case v.From != importer.Assumed || (p.count(v.Name) == 0 && v.Name != "slaves"):
		case v.Name == "brokers" || v.Name == "nodes" || (v.Name == "slaves" && p.topology("mode") != "classic"):
			out = append(out, withFlag(counted(v.Name, v.Value), "--nodes"))
		default:
			out = append(out, counted(v.Name, v.Value))
		}
	}
	if p.Version.From == importer.Assumed {
		out = append(out, withFlag(p.product(), "--version"))
	}
	if p.usesDLedger() {
		out = append(out, i18n.T("a restarted DLedger leader accepts no sends until it is master (a real one does, and can lose them)"))
	}
	return append(out, p.Reading.AssumedImages()...)
}

// ownMachines word the assumption that servers do not fail together, by importer.Server.Unplaced.
var ownMachines = map[importer.Unit]i18n.Msg{
	importer.Container: "a separate machine for each container (on one Docker host, they all fail together)",
	importer.Pod:       "a separate Kubernetes node for each pod",
	importer.Process:   "a separate machine for each server",
}

// assumedPlacement lists what decides which servers fail together, whether they return, and how full a disk gets.
func (p *plan) assumedPlacement() (out []result.Text) {
	for _, s := range p.Reading.Servers {
		if s.Unplaced != "" && len(p.machine(p.hosts[0])) < len(p.hosts) {
			out = sliceutil.AppendNew(out, ownMachines[s.Unplaced].Text())
		}
	}
	if zones := p.zones(); slices.ContainsFunc(zones, func(g importer.Group) bool { return g.From == importer.Assumed }) {
		out = append(out, i18n.Pluralf(len(zones), "servers in %d zone", "servers spread evenly over %d zones", len(zones)))
	}
	if p.keepsEmptyMasterDown() {
		out = append(out, i18n.T("a master that loses its disk stays down (if it returned empty, the messages on its slaves would be lost)"))
	}
	if p.Model != kafka {
		out = append(out, i18n.T("a disk fills only until the broker stops writes (one that fills completely can lose messages)"))
	}
	return out
}

// assumedSettings lists the values that the importer has guessed.
func (p *plan) assumedSettings() (out []result.Text) {
	lists := slices.Clone(p.Settings[:])
	for _, h := range p.Hosts {
		lists = append(lists, h.Settings)
	}
	for _, v := range slices.Concat(lists...) {
		if v.From == importer.Assumed && v.Value != "" {
			out = sliceutil.AppendNew(out, verbatim(v.Name+"="+v.Value))
		}
	}
	return out
}

// simulatedClients name the library that the clients of each model follow.
var simulatedClients = map[string]i18n.Msg{
	kafka:    "Kafka's Java client",
	rocketmq: "RocketMQ's Java remoting client",
	rabbitmq: "a client like amqp091-go",
}

// assumedClients lists which library applications use, how they create topics or queues, and how they send.
func (p *plan) assumedClients() []result.Text {
	out := []result.Text{i18n.Textf("%s (test other libraries with mqsim serve)", simulatedClients[p.Model])}

	unnamed := p.kindNames(func(i int) bool { return len(p.kinds[i].labels) == 0 })
	switch p.Model {
	case kafka:
		if acks := p.settings(models.ProducerSection, "acks")[0]; acks.From == importer.FromBroker {
			text := i18n.Textf("acks=%s, as in Java producers of the brokers' version, whereas sarama defaults to 1 and kafka-go's Writer{} to 0", acks.Value)
			out = append(out, withFlag(text, "--acks"))
		}
		if len(p.Streams) == 0 {
			out = append(out, withFlag(unnamed, "--copies"))
		}
		if p.needsKeys() {
			out = append(out, i18n.T("messages with keys"), i18n.T("no compaction during the runs"))
		}
		if p.delaysFirstRebalance() {
			out = append(out, i18n.Textf("the default %s instead of yours", rebalanceDelay))
		}
	case rocketmq:
		if p.count("brokerGroups") > 1 {
			out = append(out, i18n.T("every topic has queues on all masters"))
		}
		if !is(p.Settings[models.ProducerSection], requireSendOK, "true") {
			out = append(out, i18n.T("any send status counts as an acknowledgement, even FLUSH_SLAVE_TIMEOUT"))
		}
	case rabbitmq:
		if len(p.Streams) == 0 {
			out = append(out, unnamed)
		}
		if !p.set.IsSet(models.ProducerSection, "confirms") {
			out = append(out, i18n.T("publisher confirms"))
		}
		out = append(out, i18n.T("persistent messages"), i18n.T("consumers acknowledge after processing"))
		if p.count("nodes") > 1 {
			out = append(out, i18n.T("clients reconnect to any node"))
		}
	}
	return out
}

// wordUnseen says that no file lists the topics or queues, and how to export them; the zero Text if one does. Existing ones
// keep the type and the replicas with which they were created, whatever the defaults are now.
func (p *plan) wordUnseen() result.Text {
	switch {
	case len(p.Streams) > 0:
	case p.Model == kafka:
		return i18n.T("Existing topics were not seen; add the output of kafka-topics.sh --describe.")
	case p.Model == rabbitmq:
		return i18n.T("Existing queues were not seen; add the file of rabbitmqctl export_definitions.")
	case p.count("brokerGroups") > 1:
		return i18n.T("Existing topics were not seen; mqadmin topicRoute shows whether each has queues on all masters.")
	}
	return result.Text{}
}

// versionNote says that a finding about a setting may not hold, if the version is assumed and another one lacks the
// setting or the default that is in effect. current are the setting's values.
func (p *plan) versionNote(section models.Section, name string, current []auditrecord.Setting) result.Text {
	if p.Version.From != importer.Assumed || !p.applies(section, name) || section == models.Topology ||
		!slices.ContainsFunc(current, func(s auditrecord.Setting) bool { return s.From == importer.FromBroker }) {
		return result.Text{}
	}
	set := p.set.Table().Find(section, name)
	own, _ := set.DefaultAt(p.set.Version())
	for _, line := range slices.Backward(p.set.Table().Versions) {
		in, _ := set.In(line.Last)
		if other, _ := set.DefaultAt(line.Last); !in || other != own {
			return i18n.Textf("This finding depends on the assumed version %s: %s is missing or has another default in %s. Set the version with --version.",
				p.Version.Value, name, line.Name)
		}
	}
	return result.Text{}
}

// oldClientsNote says that a finding concerns only old clients, if its whole fix is the default of newer ones. The
// default in effect was inferred from the brokers' version, but clients are upgraded separately.
func (s *study) oldClientsNote(x *fix) result.Text {
	p, since := s.plans[0], ""
	for _, e := range x.edits {
		if (e.section != models.ProducerSection && e.section != models.ConsumerSection) || e.current[0].From != importer.FromBroker {
			return result.Text{}
		}
		defaults := p.set.Table().Find(e.section, e.name).Defaults
		if len(defaults) == 0 || defaults[len(defaults)-1].Value != e.value {
			return result.Text{}
		}
		if from := defaults[len(defaults)-1].From; models.CompareVersions(from, since) > 0 {
			since = from
		}
	}
	switch {
	case models.CompareVersions(since, p.set.Version()) <= 0:
		return result.Text{}
	case x.edits[0].section == models.ConsumerSection:
		return i18n.Textf("This applies only if your consumers are older than %s. Their version was inferred from that of the brokers.", since)
	}
	return i18n.Textf("This applies only if your producers are older than %s. Their version was inferred from that of the brokers.", since)
}
