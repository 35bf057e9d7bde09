package audit

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file describes what the audit understood of the files.

// deciding lists, by model, the settings on which most findings depend.
var deciding = map[string][]string{
	kafka: {"brokers", "controllers", "zookeepers", "broker." + defaultFactor, "broker." + minISR, "broker." + offsetsFactor,
		"broker.unclean.leader.election.enable", "producer.acks"},
	rocketmq: {"mode", "brokerGroups", "slaves", "nameservers", "controllers", "broker.brokerRole", "broker.flushDiskType",
		"broker.inSyncReplicas", "broker.allAckInSyncStateSet", "broker.slaveReadEnable"},
	rabbitmq: {"nodes", "broker.cluster_partition_handling", "broker.heartbeat"},
}

var roleNames = map[string]i18n.Msg{
	"broker": "broker", "node": "node", "controller": "controller",
	"zookeeper": "ZooKeeper", "zk": "ZooKeeper", "namesrv": "NameServer",
}

//nolint:gocyclo // older than the limit; only a type in its signature has moved
func (p *plan) reading() auditrecord.Reading {
	r := auditrecord.Reading{Files: p.Reading.Files, Servers: p.servers(), Settings: []auditrecord.Setting{p.version()},
		Skipped: items(p.Reading.Skipped), Unread: items(p.Reading.Unread)}
	for _, g := range p.Together {
		if !g.Rack {
			r.Servers = append(r.Servers, auditrecord.Item{Name: i18n.Names(g.Hosts), Text: i18n.T("on one machine, so they fail together")})
		}
	}
	for _, g := range p.zones() {
		text := i18n.Names(g.Hosts)
		if g.From == importer.Assumed {
			text = i18n.Textf("assumed to hold %s", text)
		}
		r.Zones = append(r.Zones, auditrecord.Item{Name: zoneName(g), Text: text, At: placeOf(g.At)})
	}
	for _, key := range deciding[p.Model] {
		if c := parseChange(key); p.applies(c.section, c.name) {
			r.Settings = append(r.Settings, p.settings(c.section, c.name)...)
		}
	}
	if p.Model == rabbitmq && len(p.Streams) == 0 && p.applies(models.Queue, queueType) {
		r.Settings = append(r.Settings, p.settingOf(&p.kinds[0], models.Queue, queueType))
	}
	for _, section := range []models.Section{models.ProducerSection, models.ConsumerSection} {
		for _, v := range p.Settings[section] {
			if v.From == importer.FromFile && v.Name != "acks" {
				r.Settings = append(r.Settings, p.settings(section, v.Name)...)
			}
		}
	}
	for i, s := range r.Settings {
		r.Settings[i] = asWritten(s)
	}
	r.Topics = p.topics()
	if len(p.temporary) > 0 {
		r.Skipped = append(r.Skipped, auditrecord.Item{Name: abridged(raw(p.temporary)),
			Text: i18n.T("exclusive, auto-delete and non-durable queues are not meant to survive a failure")})
	}
	for _, n := range p.opt.Copies {
		if p.Model == kafka && (n > p.count("brokers") || len(p.Streams) > 0) {
			r.Skipped = append(r.Skipped, auditrecord.Item{Name: i18n.Raw("--copies " + strconv.Itoa(n)),
				Text: i18n.T("it applies only if no file lists topics, and only up to the number of brokers")})
		}
	}
	for _, item := range p.listUnreadLimits() {
		if !slices.Contains(p.opt.Ignore, item.ID) {
			r.Unread = append(r.Unread, item)
		}
	}
	if len(p.leftOut) > 0 {
		r.Unread = append(r.Unread, auditrecord.Item{Name: abridged(p.leftOut), At: placeOf(p.At), OverLimit: true,
			Text: i18n.Textf("only the %d weakest kinds of topics or queues are simulated; audit the others in a file of their own", maxKinds)})
	}
	if p.Version.From != "" { // otherwise the cluster is a scenario's
		for _, w := range p.Warnings() {
			name := cmp.Or(w.Path, filepath.Base(w.File))
			w.Path = ""
			r.Warnings = append(r.Warnings, auditrecord.Item{Name: i18n.Raw(name), Text: w.Description(),
				At: auditrecord.Place{File: w.File, Line: w.Line, Column: w.Col}})
		}
	}
	return r
}

// topics lists the simulated kinds, each followed by what it covers.
func (p *plan) topics() (list []auditrecord.Item) {
	for i := range p.kinds {
		k := &p.kinds[i]
		if p.Model != rocketmq && (len(k.labels) > 0 || k.crowded > 0 || p.Model == rabbitmq) {
			list = append(list, auditrecord.Item{Name: k.text, Text: p.describe(k), At: placeOf(k.at)})
		}
		if len(k.safer) > 0 {
			list = append(list, auditrecord.Item{Name: abridged(k.safer), Text: i18n.Textf("at least as safe as %s, so not simulated separately", k.labels[0])})
		}
	}
	return list
}

func items(list []importer.Omission) (out []auditrecord.Item) {
	for _, o := range list {
		if !slices.ContainsFunc(out, func(item auditrecord.Item) bool { return item.Name.En == o.Name && item.Text == o.Why }) {
			out = append(out, auditrecord.Item{Name: i18n.Raw(o.Name), Text: o.Why, At: placeOf(o.At), Assumed: o.Assumed, OverLimit: o.OverLimit, ID: o.ID})
		}
	}
	return out
}

// servers lists what was taken as servers. Neighbours with the same roles and image share an item.
func (p *plan) servers() (out []auditrecord.Item) {
	for list := p.Reading.Servers; len(list) > 0; {
		first := list[0]
		var names []string
		count := 0
		for ; len(list) > 0 && slices.Equal(list[0].Roles, first.Roles) && list[0].Image == first.Image; list = list[1:] {
			names, count = sliceutil.AppendNew(names, list[0].Name), count+list[0].Count
		}
		var roles []result.Text
		for _, role := range first.Roles {
			if role == "broker" && p.Model == rabbitmq {
				role = "node"
			}
			roles = append(roles, cmp.Or(roleNames[role].Text(), i18n.Raw(role)))
		}
		text := i18n.List(roles)
		if count > len(names) {
			text = i18n.Textf("%s, %d instances", text, count)
		}
		if first.Image != "" {
			text = i18n.Textf("%s (%s)", text, first.Image)
		}
		out = append(out, auditrecord.Item{Name: i18n.Join(raw(names), ", "), Text: text, At: placeOf(first.At)})
	}
	return out
}

// describe lists the decisive settings of a kind.
func (p *plan) describe(k *kind) result.Text {
	var parts []result.Text
	if p.Model == kafka {
		parts = append(parts, i18n.Textf("replication factor %d", cmp.Or(k.replicas, p.number(defaultFactor))))
	}
	if k.crowded > 0 {
		parts = append(parts, i18n.Textf("up to %d replicas in one zone", k.crowded))
	}
	for _, v := range slices.Concat(k.settings, k.policy) {
		parts = append(parts, i18n.Raw(v.Name+"="+v.Value))
	}
	if p.Model == rabbitmq && k.queueType() == "classic" && find(k.policy, "ha-mode") == nil {
		parts = append(parts, i18n.T("not replicated"))
	}
	return i18n.Join(parts, ", ")
}

func (p *plan) settingFrom(v importer.Value) auditrecord.Setting {
	s := auditrecord.Setting{Key: cmp.Or(v.Key, v.Name), Value: v.Value, From: cmp.Or(v.From, importer.FromFile),
		At: placeOf(cmp.Or(v.At, p.At)), Written: v.Written}
	s.LineUnknown = v.At.File != "" && v.At.Line == 0
	if v.From == importer.FromOperator || v.From == importer.FromChart { // the origin's usual name may not fit
		s.DefaultOf = v.Why
	}
	return s
}

// asWritten returns the setting as the files have it, even if another value is simulated.
func asWritten(s auditrecord.Setting) auditrecord.Setting {
	if s.Written != "" {
		s.Value, s.Written = s.Written, ""
		s.From = importer.FromFile
	}
	return s
}

func (p *plan) version() auditrecord.Setting {
	s := p.settingFrom(p.Version)
	s.Key = "version"
	return s
}

// settings returns the value of a setting with its origin; one for each distinct value if hosts differ.
//
//nolint:gocyclo // older than the limit; only a type in its signature has moved
func (p *plan) settings(section models.Section, name string) (out []auditrecord.Setting) {
	shared := importer.Value{Name: name, From: importer.FromBroker}
	if section == models.Topology {
		shared.From = importer.Assumed
	}
	if v := find(p.Settings[section], name); v != nil {
		shared = *v
	} else if v := find(p.Topology, name); v != nil && section == models.Topology {
		shared = *v
	}
	if section == models.ProducerSection && name == "heartbeat" && shared.Value != "" {
		shared.Value = strings.TrimSuffix(shared.Value, "s") // it is a key of the scenario language, so p.set lacks it
	} else {
		shared.Value = p.set.Str(section, name)
	}
	if section != models.Broker {
		s := p.settingFrom(shared)
		if section != models.Topology && shared.At.IsZero() { // a client's setting does not belong in a broker's file
			s.At = auditrecord.Place{}
		}
		if p.applies(models.ProducerSection, s.Key) && p.applies(models.ConsumerSection, s.Key) {
			s.Of = map[models.Section]result.Text{models.ProducerSection: i18n.T("producers"), models.ConsumerSection: i18n.T("consumers")}[section]
		}
		return []auditrecord.Setting{s}
	}
	key := p.Setting(section, name).Key
	var hosts [][]string
	for _, host := range p.brokers() {
		if name == "brokerRole" && !slices.Contains(p.leaders(), host) { // slaves keep their role
			continue
		}
		v := shared
		for _, h := range p.Hosts {
			if h.Name != host {
				continue
			}
			if own := find(h.Settings, name); own != nil {
				v = *own
			} else if own := find(h.Shared, name); own != nil && own.Value == v.Value {
				v.At = own.At
			}
			v.At = cmp.Or(v.At, h.At)
		}
		v.Key = cmp.Or(v.Key, key)
		own := p.settingFrom(v)
		i := slices.IndexFunc(out, func(s auditrecord.Setting) bool {
			return s.Value == own.Value && s.At.File == own.At.File && (s.From != importer.FromFile || s.At == own.At)
		})
		if i < 0 {
			i, out, hosts = len(out), append(out, own), append(hosts, nil)
		}
		hosts[i] = append(hosts[i], host)
	}
	differ := slices.ContainsFunc(out, func(s auditrecord.Setting) bool { return s.Value != out[0].Value })
	for i := 0; differ && i < len(out); i++ {
		out[i].Of = abridged(raw(hosts[i]))
	}
	for i, s := range out {
		if s.From != importer.FromFile && s.Key == p.Spelling(name) {
			out[i].Under = p.Under
		}
	}
	return out
}

// settingOf returns a setting or a policy key of a kind.
func (p *plan) settingOf(k *kind, section models.Section, name string) auditrecord.Setting {
	v := importer.Value{Name: name, From: importer.FromBroker, At: k.at}
	if own := find(slices.Concat(k.settings, k.policy), name); own != nil {
		v = *own
	} else if p.applies(section, name) {
		v.Value = p.set.Str(section, name)
	}
	s := p.settingFrom(v)
	if len(p.Streams)+len(k.labels) > 0 {
		s.Of = k.text
	}
	return s
}

// factorOf returns the replication factor of a kind of topics.
func (p *plan) factorOf(k *kind) auditrecord.Setting {
	if k.replicas == 0 {
		return p.settings(models.Broker, defaultFactor)[0]
	}
	s := p.settingFrom(importer.Value{Name: topicFactor, Value: strconv.Itoa(k.replicas), At: k.at, Written: k.written})
	s.Of = k.text
	if len(k.labels) == 0 {
		s.From = importer.Assumed
	}
	return s
}

// picture lists the simulated servers.
func (p *plan) picture() (hosts []auditrecord.Host) {
	zones, failures := p.zones(), p.failures()
	for _, name := range p.hosts {
		h := auditrecord.Host{Name: name, Role: roleNames[roleOf(name)].Text(), Coordinator: !storesMessages(name)}
		switch {
		case h.Coordinator:
		case p.Model == rocketmq && strings.HasSuffix(name, "-0"):
			h.Role = i18n.T("master")
		case p.Model == rocketmq:
			h.Role = i18n.T("slave")
		case p.isVoter(name):
			h.Role = i18n.List([]result.Text{h.Role, roleNames["controller"].Text()})
		}
		for _, known := range p.Hosts {
			if known.Name == name {
				h.Alias = known.Calls
			}
		}
		if z := p.zoneOf(name); z >= 0 {
			h.Zone = zoneName(zones[z])
		}
		h.Machine = slices.Min(p.machine(name))
		for _, f := range failures {
			if slices.ContainsFunc(f.faults, func(x fault) bool { return slices.Contains(x.targets, name) }) {
				h.Failures = append(h.Failures, f.id)
			}
		}
		hosts = append(hosts, h)
	}
	return hosts
}

// counted words a key of the topology with its value.
func counted(key, value string) result.Text {
	return spelling.Change{Section: models.Topology, Name: key, Value: value}.Action()
}

func (p *plan) product() string {
	return map[string]string{kafka: "Kafka", rocketmq: "RocketMQ", rabbitmq: "RabbitMQ"}[p.Model] + " " + p.Version.Value
}

// size describes the servers and the version of the cluster.
func (p *plan) size() result.Text {
	var list []result.Text
	for _, key := range []string{"brokers", "nodes", "brokerGroups", "slaves", "controllers", "zookeepers", "nameservers"} {
		switch n := p.topology(key); {
		case n == "combined":
			list = append(list, i18n.T("combined controllers"))
		case n == "0" && key == "slaves":
			list = append(list, i18n.T("no slaves"))
		case n != "":
			list = append(list, counted(key, n))
		}
	}
	modes := map[string]i18n.Msg{"dledger": "DLedger mode", "controller": "controller mode", "acting-master": "acting-master mode"}
	if mode, ok := modes[p.topology("mode")]; ok {
		list = append(list, mode.Text())
	}
	product := i18n.Raw(p.product())
	switch v := p.Version; {
	case v.From == importer.Assumed:
		product = i18n.Textf("%s assumed", product)
	case !v.Why.IsZero() && v.From != importer.FromFlag:
		product = i18n.Join([]result.Text{product, v.Why}, ", ")
	}
	return i18n.Textf("%s (%s)", i18n.Join(list, ", "), product)
}

// kindNames enumerates the selected kinds, and what they cover.
func (p *plan) kindNames(selected func(index int) bool) result.Text {
	var list, safer []result.Text
	for i := range p.kinds {
		if selected(i) {
			list, safer = append(list, p.kinds[i].text), append(safer, p.kinds[i].safer...)
		}
	}
	if len(safer) > 0 {
		return i18n.Textf("%s; possibly also %s", i18n.Join(list, ", "), abridged(safer))
	}
	return i18n.Join(list, ", ")
}
