package importer

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	// otherComponent matches the variables of cp-ansible's components that are not simulated.
	otherComponent = anyOf(`(kafka_(connect|rest)|schema_registry|ksql|control_center)\w*`)
	// confluentVariable matches the variables of its brokers, controllers and ZooKeeper servers.
	confluentVariable = anyOf(`(kafka|kraft|zookeeper)(_\w+)?`)
	// confluentHarmless matches those about security, monitoring, the JVM and the installation.
	confluentHarmless = lazyregexp.New(`ssl|tls|sasl|auth|ldap|kerberos|keytab|principal|passw|user|group$|admins|secret|cert|(key|trust)store|key_path|` +
		`jolokia|jmx|metric|telemetry|health|log4j|log_(level|file)|logger|java_args|(?i:heap|opts|log_dir|limit)|rest_|mds|schema|` +
		`packages|copy_files|cluster_name|service_name|config_prefix|skip_restarts|deployment|client_properties`)
)

func platformVersion(number string, at Place) version {
	return version{written: number, number: ofPlatform(number), at: at, why: i18n.Raw("Confluent Platform " + number)}
}

// confluentDefaults returns the defaults and variables of a copy of cp-ansible in the project; nil if there is none.
func (p *ansibleProject) confluentDefaults() *tree {
	for _, folder := range p.ancestors() {
		for _, role := range []string{"variables", "confluent.variables", "confluent.variables_handlers"} {
			if defaults := p.variablesAt(p.at, path.Join(folder, "roles", role, "defaults/main")); defaults.has("confluent_package_version") {
				defaults = defaults.overlay(p.variablesAt(p.at, path.Join(folder, "roles/confluent.kafka_broker/defaults/main")))
				return defaults.overlay(p.variablesAt(p.at, path.Join(folder, "roles", role, "vars/main")))
			}
		}
	}
	return nil
}

// confluentPlays gives the hosts the variables of their plays, and names the tasks that touch a server's file.
func (p *ansibleProject) confluentPlays(playbooks []*tree) {
	for _, playbook := range playbooks {
		for _, play := range playbook.list {
			for _, h := range p.hostsOfPattern(cmp.Or(words(play.peek("hosts")), "all")) {
				if len(play.pairs("vars")) > 0 {
					h.merged = h.merged.overlay(play.peek("vars"))
				}
			}
			if play.has("vars_files") {
				p.unread("kafka", play.placeOf("vars_files"), "vars_files", "this key was not read")
			}
			play.walk(func(t *tree) {
				if brokerFile.MatchString(path.Base(t.str("path") + t.str("dest"))) {
					p.unread("kafka", t.at, "", "this command was not read, and it can change the configuration")
				}
			})
		}
	}
}

// cpAnsible reads the brokers, controllers and ZooKeeper servers in an inventory of cp-ansible, Confluent's collection.
// copied are the variables of the project's copy of it, or nil.
func (r *reader) cpAnsible(inv *ansibleProject, copied *tree) {
	for _, h := range inv.hosts {
		h.vars = h.merged // cp-ansible refuses to run without hash_behaviour=merge
		h.vars.forgetReads()
	}
	brokers, controllers := inv.members["kafka_broker"], inv.members["kafka_controller"]
	all := brokers[0].vars
	combined := strings.EqualFold(all.str("kraft_combined"), "true")
	p := presetNamed("chart", "cp-ansible")
	replicas := min(len(brokers), all.num(all.num(3, "default_internal_replication_factor"), "kafka_broker_default_internal_replication_factor"))
	defaults := strings.NewReplacer("$1", strconv.Itoa(replicas), "$2", strconv.Itoa(min(2, replicas))).Replace(p.Settings)
	add := func(h *ansibleHost, role, group, roles string) {
		m := &machine{model: "kafka", role: role, name: h.name, host: h.name, count: 1, counted: true, installed: role == "broker", style: yamlStyle, at: h.at}
		s := confluentHost{inv.scope()}
		s.host = h
		if own := s.value(group + "_custom_properties"); own != nil {
			m.items, m.configAt = own.settings(), own.at
		}
		if role == "broker" {
			m.defaults = asCopied(append(p.items(defaults, h.at), s.wiring(roles)...), copied.peek(group+"_properties"))
			m.defaults = withConstants(m.defaults, copied.peek(group, "properties")) // the layout of 5.5
		} else {
			m.defaults = items{s.setting("myid", strconv.Itoa(slices.Index(inv.members[group], h)+1), "zookeeper_id")}
		}
		m.items = append(s.value(group, "properties").settings(), m.items...)
		if roles != "" {
			m.items = append(m.items, item{name: "process.roles", value: roles, at: h.at})
		}
		if release := copied.peek("confluent_package_version"); release != nil {
			m.version = platformVersion(anyVersion.FindString(release.text), release.at)
		}
		for _, name := range []string{"confluent_repo_version", "confluent_archive_file_source", "confluent_package_version"} {
			if number := anyVersion.FindString(path.Base(h.vars.str(name))); number != "" {
				m.version = platformVersion(number, h.vars.get(name).at)
			}
		}
		r.machines = append(r.machines, m)
	}
	first := len(r.machines)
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
	r.checkConfluentIDs(r.machines[first:])
	for _, group := range confluentGroups {
		for _, h := range inv.members[group] {
			r.accountForConfluent(h)
		}
	}
}

// asCopied adapts the settings that cp-ansible derives to a copy of it, which may have been edited. sections are the
// copy's groups of properties. What none of them has is removed, and the simulated constants among its defaults are added.
func asCopied(derived items, sections *tree) items {
	if !sections.has("defaults", "properties") {
		return derived
	}
	derived = slices.DeleteFunc(derived, func(it item) bool {
		return !strings.HasSuffix(it.name, ".id") && // node.id also stands for broker.id
			!slices.ContainsFunc(sections.pairs(), func(k key) bool { return k.value.has("properties", it.name) })
	})
	return withConstants(derived, sections.peek("defaults", "properties"))
}

// withConstants adds the properties that are simulated and have no expression.
func withConstants(derived items, properties *tree) items {
	for _, it := range properties.settings() {
		if set := tables["kafka"].Find(models.Broker, it.name); set != nil && set.Effect && !strings.Contains(it.value, "{") {
			derived = append(derived.without(it.name), it)
		}
	}
	return derived
}

// confluentGroups are the groups of the servers that are simulated.
var confluentGroups = []string{"kafka_broker", "kafka_controller", "zookeeper"}

// accountForConfluent names the variables of a host that can change its servers and were not read.
func (r *reader) accountForConfluent(h *ansibleHost) {
	for _, k := range h.vars.pairs() {
		group := strings.TrimSuffix(k.name, "_custom_properties")
		if strings.HasPrefix(group, "kafka_broker") {
			group = "kafka_broker"
		}
		if otherComponent.MatchString(k.name) || slices.Contains(confluentGroups, group) && !slices.Contains(h.groups, group) {
			continue
		}
		unread := unreadKeys(&tree{kind: mapping, keys: []key{k}}, nil, true)
		if len(unread) == 0 && confluentVariable.MatchString(k.name) && hasUnreadValue(k) {
			unread = []key{k}
		}
		for _, k := range unread {
			r.unread("kafka", k.at, k.name, "this key was not read")
		}
	}
}

// hasUnreadValue says that a variable of cp-ansible has a value that is neither read nor harmless.
func hasUnreadValue(k key) bool {
	return !confluentHarmless.MatchString(k.name) && (unreadValue(k.value) || slices.ContainsFunc(k.value.keys, hasUnreadValue) ||
		slices.ContainsFunc(k.value.list, func(t *tree) bool { return hasUnreadValue(key{value: t}) }))
}

// confluentHost derives settings from the variables of a host, as roles/variables of cp-ansible does.
type confluentHost struct{ scope }

// value returns a variable with its templates evaluated, and marks it as read.
func (s confluentHost) value(keys ...string) *tree {
	written := s.host.vars.peek(keys...)
	written.markRead()
	out := s.resolved(written)
	out.walk(func(t *tree) { t.text, t.at = revealed(t.text), orPlace(t.at, written.at) })
	return out
}

// setting returns a setting with the value of the first of the variables that is defined, or else with its default.
func (s confluentHost) setting(name, usual string, variables ...string) item {
	for _, variable := range variables {
		if t := s.value(variable); t.str() != "" {
			return item{name: name, value: t.str(), at: t.at, as: variable}
		}
	}
	it := item{name: name, value: usual, at: s.host.at}
	it.from, it.why = presetNamed("chart", "cp-ansible").origin()
	return it
}

// wiring returns the id, the voters and the listeners of a server with the given process.roles.
func (s confluentHost) wiring(roles string) items {
	const firstController = 9991
	controllers := s.members["kafka_controller"]
	id := strconv.Itoa(slices.Index(s.members["kafka_broker"], s.host) + 1)
	if roles == "" {
		return append(s.listeners(), s.setting("broker.id", id, "broker_id"))
	}
	own := s.value("kafka_controller_listeners", "controller")
	name, port := cmp.Or(own.str("name"), "CONTROLLER"), cmp.Or(own.str("port"), s.value("kafka_controller_port").str(), "9093")
	var quorum []string
	for i, h := range controllers {
		quorum = append(quorum, strconv.Itoa(firstController+i)+"@"+h.name+":"+port)
	}
	out := items{s.setting("controller.quorum.voters", strings.Join(quorum, ","), "kafka_controller_quorum_voters"), s.setting("controller.listener.names", name)}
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
func (s confluentHost) listeners(bound ...string) items {
	entry := func(id, port string) *tree {
		return nested([]string{id, "name"}, &tree{text: strings.ToUpper(id)}).overlay(nested([]string{id, "port"}, &tree{text: port}))
	}
	all, between, variable := entry("internal", "9092"), "internal", "kafka_broker_custom_listeners"
	multiple := cmp.Or(s.value("kafka_broker_configure_multiple_listeners"), s.value("kafka_broker_configure_additional_brokers"))
	var custom *tree
	if !strings.EqualFold(multiple.str(), "false") {
		all, between, custom = all.overlay(entry("broker", "9091")), "broker", s.value(variable)
	}
	all = cmp.Or(s.value("kafka_broker_default_listeners"), all).overlay(custom)
	if whole := s.value("kafka_broker_listeners"); whole != nil {
		all, variable = whole, "kafka_broker_listeners"
	}
	var advertised []string
	named, known := false, len(all.pairs()) > 0
	for _, k := range all.pairs() {
		name, host, port := k.value.str("name"), k.value.str("hostname"), k.value.str("port")
		named, known = named || host != "", known && name != "" && port != ""
		bound = append(bound, name+"://"+k.value.str("ip")+":"+port)
		advertised = append(advertised, name+"://"+cmp.Or(host, s.host.name)+":"+port)
	}
	at := s.host.vars.peek(variable).place()
	if !known {
		s.unread("kafka", orPlace(at, s.host.at), variable, "this key was not read")
		return nil
	}
	out := items{s.setting("listeners", strings.Join(bound, ","))}
	if named {
		out = append(out, s.setting("advertised.listeners", strings.Join(advertised, ",")))
	}
	for i, it := range out {
		if !at.IsZero() {
			out[i] = item{name: it.name, value: it.value, at: at, as: variable}
		}
	}
	it := s.setting("inter.broker.listener.name", between, "kafka_broker_inter_broker_listener_name")
	if it.value = all.str(it.value, "name"); it.value == "" {
		s.unread("kafka", it.at, "kafka_broker_inter_broker_listener_name", "this key was not read")
		return out
	}
	return append(out, it)
}

// checkConfluentIDs reports servers of an inventory that share an id. Brokers and controllers have one range of ids.
func (r *reader) checkConfluentIDs(machines []*machine) {
	taken := map[string]*machine{}
	for _, m := range machines {
		all := slices.Concat(m.defaults, m.items)
		it := cmp.Or(all.find("node.id"), all.find("broker.id"), all.find("myid"))
		if it == nil || !digits.MatchString(it.value) {
			continue
		}
		if other := taken[m.role+it.value]; other != nil {
			r.suspect(m, *it, "%s and %s both have the id %s, so only one of them can join the cluster; they are simulated with distinct ids", other.label(), m.label(), it.value)
		}
		taken[m.role+it.value] = m
	}
}
