package ansible

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	// otherComponent matches the variables of cp-ansible's components that are not simulated.
	otherComponent = source.AnyOf(`(kafka_(connect|rest)|schema_registry|ksql|control_center)\w*`)
	// confluentVariable matches the variables of its brokers, controllers and ZooKeeper servers.
	confluentVariable = source.AnyOf(`(kafka|kraft|zookeeper)(_\w+)?`)
	// confluentHarmless matches those about security, monitoring, the JVM and the installation.
	confluentHarmless = lazyregexp.New(`ssl|tls|sasl|auth|ldap|kerberos|keytab|principal|passw|user|group$|admins|secret|cert|(key|trust)store|key_path|` +
		`jolokia|jmx|metric|telemetry|health|log4j|log_(level|file)|logger|java_args|(?i:heap|opts|log_dir|limit)|rest_|mds|schema|` +
		`packages|copy_files|cluster_name|service_name|config_prefix|skip_restarts|deployment|client_properties`)
)

// confluentDefaults returns the defaults and variables of a copy of cp-ansible in the project; nil if there is none.
func (p *ansibleProject) confluentDefaults() *source.Tree {
	for _, folder := range p.ancestors() {
		for _, role := range []string{"variables", "confluent.variables", "confluent.variables_handlers"} {
			if defaults := p.r.variablesAt(p.at, path.Join(folder, "roles", role, "defaults/main")); defaults.Has("confluent_package_version") {
				defaults = defaults.Overlay(p.r.variablesAt(p.at, path.Join(folder, "roles/confluent.kafka_broker/defaults/main")))
				return defaults.Overlay(p.r.variablesAt(p.at, path.Join(folder, "roles", role, "vars/main")))
			}
		}
	}
	return nil
}

// confluentPlays gives the hosts the variables of their plays, and names the tasks that touch a server's file.
func (p *ansibleProject) confluentPlays(playbooks []*source.Tree) {
	for _, playbook := range playbooks {
		for _, play := range playbook.List {
			for _, h := range p.hostsOfPattern(cmp.Or(source.Words(play.Peek("hosts")), "all")) {
				if len(play.Pairs("vars")) > 0 {
					h.merged = h.merged.Overlay(play.Peek("vars"))
				}
			}
			if play.Has("vars_files") {
				p.r.Log.Unread("kafka", play.PlaceOf("vars_files"), "vars_files", "this key was not read")
			}
			play.Walk(func(t *source.Tree) {
				if image.BrokerFile.MatchString(path.Base(t.Str("path") + t.Str("dest"))) {
					p.r.Log.Unread("kafka", t.At, "", "this command was not read, and it can change the configuration")
				}
			})
		}
	}
}

// cpAnsible reads the brokers, controllers and ZooKeeper servers in an inventory of cp-ansible, Confluent's collection.
// copied are the variables of the project's copy of it, or nil.
func (r *Reader) cpAnsible(inv *ansibleProject, copied *source.Tree) {
	for _, h := range inv.hosts {
		h.vars = h.merged // cp-ansible refuses to run without hash_behaviour=merge
		h.vars.ForgetReads()
	}
	brokers, controllers := inv.members["kafka_broker"], inv.members["kafka_controller"]
	all := brokers[0].vars
	combined := strings.EqualFold(all.Str("kraft_combined"), "true")
	p := product.PresetNamed("chart", "cp-ansible")
	replicas := min(len(brokers), all.Num(all.Num(3, "default_internal_replication_factor"), "kafka_broker_default_internal_replication_factor"))
	defaults := strings.NewReplacer("$1", strconv.Itoa(replicas), "$2", strconv.Itoa(min(2, replicas))).Replace(p.Settings)
	add := func(h *ansibleHost, role, group, roles string) {
		m := &deployment.Machine{Model: "kafka", Role: role, Name: h.Name, Host: h.Name, Count: 1, Counted: true,
			Installed: role == "broker", Style: product.YamlStyle, At: h.At}
		s := confluentHost{inv.scope()}
		s.host = h
		if own := s.value(group + "_custom_properties"); own != nil {
			m.Items, m.ConfigAt = own.Settings(), own.At
		}
		if role == "broker" {
			m.Defaults = asCopied(append(p.Items(defaults, h.At), s.wiring(roles)...), copied.Peek(group+"_properties"))
			m.Defaults = withConstants(m.Defaults, copied.Peek(group, "properties")) // the layout of 5.5
		} else {
			m.Defaults = source.Items{s.setting("myid", strconv.Itoa(slices.Index(inv.members[group], h)+1), "zookeeper_id")}
		}
		m.Items = append(s.value(group, "properties").Settings(), m.Items...)
		if roles != "" {
			m.Items = append(m.Items, source.Item{Name: "process.roles", Value: roles, At: h.At})
		}
		if release := copied.Peek("confluent_package_version"); release != nil {
			m.Version = product.PlatformVersion(product.AnyVersion.FindString(release.Text), release.At)
		}
		for _, name := range []string{"confluent_repo_version", "confluent_archive_file_source", "confluent_package_version"} {
			if number := product.AnyVersion.FindString(path.Base(h.vars.Str(name))); number != "" {
				m.Version = product.PlatformVersion(number, h.vars.Get(name).At)
			}
		}
		r.Out.Machines = append(r.Out.Machines, m)
	}
	first := len(r.Out.Machines)
	for _, h := range brokers {
		switch {
		case len(controllers) == 0:
			add(h, "broker", "kafka_broker", "")
		case combined && slices.Contains(controllers, h):
			add(h, "broker", "kafka_broker", "broker,controller")
		default:
			add(h, "broker", "kafka_broker", "broker")
		}
	}
	for _, h := range controllers {
		if !combined || !slices.Contains(brokers, h) {
			add(h, "broker", "kafka_controller", "controller")
		}
	}
	for _, h := range inv.members["zookeeper"] {
		add(h, "zookeeper", "zookeeper", "")
	}
	r.Work.Check(work.ConfluentInventory(r.Out.Machines[first:]))
	for _, group := range confluentGroups {
		for _, h := range inv.members[group] {
			r.accountForConfluent(h)
		}
	}
}

// asCopied adapts the settings that cp-ansible derives to a copy of it, which may have been edited. sections are the
// copy's groups of properties. What none of them has is removed, and the simulated constants among its defaults are added.
func asCopied(derived source.Items, sections *source.Tree) source.Items {
	if !sections.Has("defaults", "properties") {
		return derived
	}
	derived = slices.DeleteFunc(derived, func(it source.Item) bool {
		return !strings.HasSuffix(it.Name, ".id") && // node.id also stands for broker.id
			!slices.ContainsFunc(sections.Pairs(), func(k source.Key) bool { return k.Value.Has("properties", it.Name) })
	})
	return withConstants(derived, sections.Peek("defaults", "properties"))
}

// withConstants adds the properties that are simulated and have no expression.
func withConstants(derived source.Items, properties *source.Tree) source.Items {
	for _, it := range properties.Settings() {
		if set := product.Tables()["kafka"].Find(models.Broker, it.Name); set != nil && set.Effect && !strings.Contains(it.Value, "{") {
			derived = append(derived.Without(it.Name), it)
		}
	}
	return derived
}

// confluentGroups are the groups of the servers that are simulated.
var confluentGroups = []string{"kafka_broker", "kafka_controller", "zookeeper"}

// accountForConfluent names the variables of a host that can change its servers and were not read.
func (r *Reader) accountForConfluent(h *ansibleHost) {
	for _, k := range h.vars.Pairs() {
		group := strings.TrimSuffix(k.Name, "_custom_properties")
		if strings.HasPrefix(group, "kafka_broker") {
			group = "kafka_broker"
		}
		if otherComponent.MatchString(k.Name) || (slices.Contains(confluentGroups, group) && !slices.Contains(h.groups, group)) {
			continue
		}
		unread := source.UnreadKeys(&source.Tree{Kind: source.Mapping, Keys: []source.Key{k}}, nil, true)
		if len(unread) == 0 && confluentVariable.MatchString(k.Name) && hasUnreadValue(k) {
			unread = []source.Key{k}
		}
		for _, k := range unread {
			r.Log.Unread("kafka", k.At, k.Name, "this key was not read")
		}
	}
}

// hasUnreadValue says that a variable of cp-ansible has a value that is neither read nor harmless.
func hasUnreadValue(k source.Key) bool {
	return !confluentHarmless.MatchString(k.Name) && (source.UnreadValue(k.Value) || slices.ContainsFunc(k.Value.Keys, hasUnreadValue) ||
		slices.ContainsFunc(k.Value.List, func(t *source.Tree) bool { return hasUnreadValue(source.Key{Value: t}) }))
}

// confluentHost derives settings from the variables of a host, as roles/variables of cp-ansible does.
type confluentHost struct{ scope }

// value returns a variable with its templates evaluated, and marks it as read.
func (s confluentHost) value(keys ...string) *source.Tree {
	written := s.host.vars.Peek(keys...)
	written.MarkRead()
	out := s.resolved(written)
	out.Walk(func(t *source.Tree) { t.Text, t.At = source.Revealed(t.Text), source.OrPlace(t.At, written.At) })
	return out
}

// setting returns a setting with the value of the first of the variables that is defined, or else with its default.
func (s confluentHost) setting(name, usual string, variables ...string) source.Item {
	for _, variable := range variables {
		if t := s.value(variable); t.Str() != "" {
			return source.Item{Name: name, Value: t.Str(), At: t.At, As: variable}
		}
	}
	it := source.Item{Name: name, Value: usual, At: s.host.At}
	it.From, it.Why = product.PresetNamed("chart", "cp-ansible").Origin()
	return it
}

// wiring returns the id, the voters and the listeners of a server with the given process.roles.
func (s confluentHost) wiring(roles string) source.Items {
	const firstController = 9991
	controllers := s.members["kafka_controller"]
	id := strconv.Itoa(slices.Index(s.members["kafka_broker"], s.host) + 1)
	if roles == "" {
		return append(s.listeners(), s.setting("broker.id", id, "broker_id"))
	}
	own := s.value("kafka_controller_listeners", "controller")
	name, port := cmp.Or(own.Str("name"), "CONTROLLER"), cmp.Or(own.Str("port"), s.value("kafka_controller_port").Str(), "9093")
	var quorum []string
	for i, h := range controllers {
		quorum = append(quorum, strconv.Itoa(firstController+i)+"@"+h.Name+":"+port)
	}
	out := source.Items{s.setting("controller.quorum.voters", strings.Join(quorum, ","), "kafka_controller_quorum_voters"),
		s.setting("controller.listener.names", name)}
	if roles == "broker" {
		return append(append(out, s.listeners()...), s.setting("node.id", id, "node_id", "broker_id"))
	}
	out = append(out, s.setting("node.id", strconv.Itoa(firstController+slices.Index(controllers, s.host)), "node_id"))
	if roles == "controller" {
		return append(out, s.setting("listeners", name+"://:"+port))
	}
	return append(out, s.listeners(name+"://:"+port)...)
}

// listeners returns a broker's listeners, which are the custom ones merged into the defaults. bound has further ones.
func (s confluentHost) listeners(bound ...string) source.Items {
	entry := func(id, port string) *source.Tree {
		return source.Nested([]string{id, "name"}, &source.Tree{Text: strings.ToUpper(id)}).Overlay(source.Nested([]string{id, "port"}, &source.Tree{Text: port}))
	}
	all, between, variable := entry("internal", "9092"), "internal", "kafka_broker_custom_listeners"
	multiple := cmp.Or(s.value("kafka_broker_configure_multiple_listeners"), s.value("kafka_broker_configure_additional_brokers"))
	var custom *source.Tree
	if !strings.EqualFold(multiple.Str(), "false") {
		all, between, custom = all.Overlay(entry("broker", "9091")), "broker", s.value(variable)
	}
	all = cmp.Or(s.value("kafka_broker_default_listeners"), all).Overlay(custom)
	if whole := s.value("kafka_broker_listeners"); whole != nil {
		all, variable = whole, "kafka_broker_listeners"
	}
	var advertised []string
	named, known := false, len(all.Pairs()) > 0
	for _, k := range all.Pairs() {
		name, host, port := k.Value.Str("name"), k.Value.Str("hostname"), k.Value.Str("port")
		named, known = named || host != "", known && name != "" && port != ""
		bound = append(bound, name+"://"+k.Value.Str("ip")+":"+port)
		advertised = append(advertised, name+"://"+cmp.Or(host, s.host.Name)+":"+port)
	}
	at := s.host.vars.Peek(variable).Place()
	if !known {
		s.r.Log.Unread("kafka", source.OrPlace(at, s.host.At), variable, "this key was not read")
		return nil
	}
	out := source.Items{s.setting("listeners", strings.Join(bound, ","))}
	if named {
		out = append(out, s.setting("advertised.listeners", strings.Join(advertised, ",")))
	}
	for i, it := range out {
		if !at.IsZero() {
			out[i] = source.Item{Name: it.Name, Value: it.Value, At: at, As: variable}
		}
	}
	it := s.setting("inter.broker.listener.name", between, "kafka_broker_inter_broker_listener_name")
	it.Value = all.Str(it.Value, "name")
	if it.Value == "" {
		s.r.Log.Unread("kafka", it.At, "kafka_broker_inter_broker_listener_name", "this key was not read")
		return out
	}
	return append(out, it)
}
