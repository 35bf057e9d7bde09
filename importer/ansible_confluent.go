package importer

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/i18n"
)

// otherComponent matches the variables of cp-ansible's components that are not brokers.
var otherComponent = anyOf(`(kafka_(connect|rest|controller)|schema_registry|ksql|control_center|zookeeper)\w*`)

func platformVersion(number string, at Place) version {
	return version{written: number, number: ofPlatform(number), at: at, why: i18n.Raw("Confluent Platform " + number)}
}

// confluentDefaults returns the variables of a copy of cp-ansible in the project; nil if there is none.
func (p *ansibleProject) confluentDefaults() *tree {
	for _, folder := range p.ancestors() {
		for _, role := range []string{"variables", "confluent.variables", "confluent.variables_handlers"} {
			if defaults := p.variablesAt(p.at, path.Join(folder, "roles", role, "defaults/main")); defaults.has("confluent_package_version") {
				return defaults
			}
		}
	}
	return nil
}

// cpAnsible reads the brokers, controllers and ZooKeeper servers in an inventory of cp-ansible, Confluent's collection.
// release is the version of Confluent Platform that it installs by default, if that is known.
func (r *reader) cpAnsible(inv *inventory, release *tree) {
	brokers, controllers := inv.members["kafka_broker"], inv.members["kafka_controller"]
	all := brokers[0].vars
	combined := strings.EqualFold(all.str("kraft_combined"), "true")
	p := presetNamed("chart", "cp-ansible")
	replicas := min(len(brokers), all.num(all.num(3, "default_internal_replication_factor"), "kafka_broker_default_internal_replication_factor"))
	defaults := strings.NewReplacer("$1", strconv.Itoa(replicas), "$2", strconv.Itoa(min(2, replicas))).Replace(p.Settings)
	add := func(h *ansibleHost, role, group, roles string) {
		m := &machine{model: "kafka", role: role, name: h.name, host: h.name, count: 1, counted: true, style: yamlStyle, at: h.at}
		if own := h.vars.get(group + "_custom_properties"); own != nil {
			m.items, m.configAt = own.settings(), own.at
		}
		if role == "broker" {
			m.defaults = p.items(defaults, h.at)
			m.items = append(h.vars.settings("kafka_broker", "properties"), m.items...)
		}
		if roles != "" {
			m.items = append(m.items, item{name: "process.roles", value: roles, at: h.at})
		}
		if release != nil {
			m.version = platformVersion(anyVersion.FindString(release.text), release.at)
		}
		for _, name := range []string{"confluent_repo_version", "confluent_archive_file_source", "confluent_package_version"} {
			if number := anyVersion.FindString(path.Base(h.vars.str(name))); number != "" {
				m.version = platformVersion(number, h.vars.get(name).at)
			}
		}
		r.machines = append(r.machines, m)
		for _, k := range unreadKeys(h.vars, otherComponent, true) {
			if role == "broker" && group == "kafka_broker" {
				r.unread("kafka", k.at, k.name, "this key was not read")
			}
		}
	}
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
}
