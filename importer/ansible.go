package importer

import (
	"cmp"
	"maps"
	"net"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds the parts of an Ansible project around the files that were given: its inventory, playbooks and roles.
// Their tasks are evaluated for each host (ansible_tasks.go), and the servers are read from what they leave there (host.go).

// ansibleFiles are the files on the command line that belong to an Ansible project.
type ansibleFiles struct {
	inventories, playbooks []*tree
	parts                  []source // templates, tasks and variables
}

// ansibleProject is a project while its tasks are evaluated.
type ansibleProject struct {
	*reader
	*inventory
	at      Place // of the first file that was given
	assumed bool  // there is no inventory, so the hosts are in every group
	merges  bool  // ansible.cfg sets hash_behaviour=merge
	steps   int
	// expected are the hosts of servers by the name of their group, or of a role that is not among the files.
	expected map[string][]*ansibleHost
	deploys  map[string]Place // by product, the first role or play that is named after it
	ranOn    map[onceTask]*ansibleHost
	chosen   bool // the user gave the playbooks, so only the hosts that their tasks concern have servers
}

// assumedHost and a number name a host if there is no inventory.
const assumedHost = "host-"

func isPlaybook(t *tree) bool {
	return slices.ContainsFunc(t.items(), func(play *tree) bool { return play.has("hosts") || importedPlaybook(play) != nil })
}

func importedPlaybook(play *tree) *tree {
	return cmp.Or(play.peek("import_playbook"), play.peek("ansible.builtin.import_playbook"))
}

var (
	roleFolders = []string{"templates", "tasks", "defaults", "vars", "group_vars", "host_vars"}
	roleFolder  = lazyregexp.New(`(^|/)(` + strings.Join(roleFolders, "|") + `)/`)
	jinjaFile   = lazyregexp.New(`\.(j2|jinja2?)$`)
)

// ansiblePart says that a file is a template of a server's file, or is in a folder of a role or of variables.
func (r *reader) ansiblePart(f source) bool {
	defer r.searching()()
	name := filepath.ToSlash(f.at.File)
	if strings.Contains(f.text, "apiVersion:") {
		return false
	}
	for _, folder := range roleFolders { // the path may not show the folder
		if r.isRole(f.at, "..") && r.fromDisk(resolve(f.at, path.Join("..", folder, path.Base(name)))).text == f.text {
			return true
		}
	}
	if at := roleFolder.FindStringIndex(name); at != nil && r.isRole(Place{}, name[:at[0]]) {
		return true
	}
	return jinjaFile.MatchString(name) || strings.Contains(name, "_vars/") || isTemplate(f.text) && !yamlKey.MatchString(f.text) && (strings.Contains(f.text, "{%") || path.Base(path.Dir(name)) == "templates")
}

func (r *reader) isRole(by Place, folder string) bool {
	return r.exists(by, path.Join(folder, "tasks/main.yml")) || r.exists(by, path.Join(folder, "tasks/main.yaml"))
}

// ansible reads the project of the files on the command line.
func (r *reader) ansible(given ansibleFiles) {
	p := &ansibleProject{reader: r, expected: map[string][]*ansibleHost{}, deploys: map[string]Place{},
		ranOn: map[onceTask]*ansibleHost{}, chosen: len(given.playbooks) > 0}
	for _, t := range slices.Concat(given.playbooks, given.inventories) {
		p.at = cmp.Or(p.at, t.at)
	}
	for _, f := range given.parts {
		p.at = cmp.Or(p.at, f.at)
	}
	if p.at.IsZero() {
		return
	}
	machines, resources := len(r.machines), len(r.resources)+r.releases
	playbooks, inventories := given.playbooks, given.inventories
	if len(playbooks) == 0 {
		playbooks = p.nearbyPlaybooks()
	}
	if len(inventories) == 0 {
		inventories = p.nearbyInventory(playbooks)
	}
	p.loadHosts(inventories, playbooks)
	if len(p.members["kafka_broker"]) > 0 && !p.assumed && p.usesConfluent(playbooks) {
		p.confluentPlays(given.playbooks)
		r.cpAnsible(p, p.confluentDefaults())
		r.ansibleDeploys = true
		return
	}
	var names []string
	for _, t := range playbooks {
		before := p.serverFiles()
		if p.playbook(t, 0); p.serverFiles() > before {
			r.playbooks = append(r.playbooks, t.at.File)
		}
		names = append(names, t.at.File)
	}
	if len(playbooks) == 0 {
		p.bareRoles(len(given.parts) == 0)
	} else if len(given.playbooks) == 0 {
		r.warn(p.at, "", "the servers are assumed to be configured by %s", strings.Join(names, ", "))
	}
	for _, f := range given.parts {
		if !r.used[f.at] {
			p.loosePart(f)
		}
	}
	for _, h := range p.hosts {
		p.readHost(h)
	}
	p.groupMembers(r.machines[machines:])
	if len(r.machines) > machines && len(r.resources)+r.releases == resources {
		p.checkProducts()
	}
	r.ansibleDeploys = len(r.machines) > machines || len(r.resources)+r.releases > resources
	if !r.ansibleDeploys && len(r.topics) == 0 && r.broker.empty() && len(given.playbooks) > 0 {
		r.unread("", p.at, "", "no task of this playbook configures a broker on the hosts of the inventory")
	}
}

// serverFiles counts the configuration files of servers that the tasks have written.
func (p *ansibleProject) serverFiles() (n int) {
	for _, h := range p.hosts {
		for _, f := range h.written() {
			if serverPath.MatchString(f.target) && isConfig(f.target) {
				n++
			}
		}
	}
	return n
}

// checkProducts names the roles and plays for a product of which no server was found, while those of another were.
func (p *ansibleProject) checkProducts() {
	for _, model := range sortedKeys(p.deploys) {
		if !slices.ContainsFunc(p.machines, func(m *machine) bool { return m.model == model }) {
			p.unread("", p.deploys[model], model, "no task that was read configures a server of this product, so it was left out")
		}
	}
}

// ancestors returns the folder of the first file and those above it, up to the root of its repository.
func (p *ansibleProject) ancestors() (out []string) {
	for up := range 5 {
		folder := path.Join(".", strings.Repeat("../", up))
		entries := p.entries(p.at, folder)
		if out = append(out, folder); slices.Contains(entries, ".git/") || slices.Contains(entries, "ansible.cfg") || slices.Contains(entries, "roles/") {
			return out
		}
	}
	if p.opt.List != nil {
		if _, err := p.opt.List(resolve(p.at, "..")); isRefusal(err) {
			return out[:1]
		}
	}
	return out[:2]
}

var (
	mainPlaybook = lazyregexp.New(`(?i)^(site|main|playbook)\.`)
	usesOthers   = lazyregexp.New(`\b(roles|(import|include)\w*):`)
	// otherPlaybook matches the playbooks and inventories that do not deploy the cluster.
	otherPlaybook = lazyregexp.New(`(?i)uninstall|remove|clean|destroy|del(ete)?[_.-]|reset|grade|restart|stop|test|verify|check|add_?[nu]|mirror|molecule|migrat`)
)

// nearbyPlaybooks returns the main playbook of the project or, if there is none, those that deploy something.
func (p *ansibleProject) nearbyPlaybooks() (out []*tree) {
	for _, folder := range p.ancestors() {
		for _, name := range slices.Concat(p.filesBelow(p.at, folder, 0), p.filesBelow(p.at, folder+"/playbooks", 0)) {
			f := source{}
			if ending := path.Ext(name); (ending == ".yml" || ending == ".yaml") && !otherPlaybook.MatchString(path.Base(name)) {
				f = p.fromDisk(resolve(p.at, name))
			}
			if docs := (&notes{}).readYAML(f.text, f.at); len(docs) > 0 && isPlaybook(docs[0]) {
				if mainPlaybook.MatchString(path.Base(name)) && usesOthers.MatchString(f.text) {
					return docs[:1]
				}
				out = append(out, docs[0])
			}
		}
		if len(out) > 0 {
			break
		}
	}
	return out
}

var inventoryOption = lazyregexp.New(`(?m)^(?:inventory|hostfile)\s*=\s*(\S+)`)

// nearbyInventory returns the inventory that ansible.cfg names, or else the one with the most hosts for the playbooks.
func (p *ansibleProject) nearbyInventory(playbooks []*tree) []*tree {
	if t := p.moleculeInventory(); t != nil {
		return []*tree{t}
	}
	var names, configured []string
	for _, folder := range slices.Backward(p.ancestors()) {
		if m := inventoryOption.FindStringSubmatch(p.fromDisk(resolve(p.at, folder+"/ansible.cfg")).text); m != nil {
			configured = append(append(configured, path.Join(folder, m[1])), p.filesBelow(p.at, path.Join(folder, m[1]), 0)...)
		}
		names = append(names, slices.DeleteFunc(p.filesBelow(p.at, folder, 3), func(name string) bool {
			name = strings.TrimPrefix(name, folder+"/")
			first, _, nested := strings.Cut(name, "/")
			return nested && folder != "." && !strings.HasPrefix(first, "inv") || !inventoryName.MatchString(name) && path.Ext(name) != ".ini" && (nested || path.Ext(name) != "") || otherPlaybook.MatchString(name) || roleFolder.MatchString(name)
		})...)
	}
	var best *tree
	most := 0
	for _, name := range append(configured, names...) {
		f := p.fromDisk(resolve(p.at, name))
		t := cmp.Or(readINI(f.text, f.at), cmp.Or(only((&notes{}).readYAML(f.text, f.at), isInventory)...))
		if t == nil || jinjaFile.MatchString(name) || strings.Contains(f.text, "${") {
			continue
		}
		if n := p.inventoryOf([]*tree{t}).hostsOfPlays(playbooks); n > most {
			if best, most = t, n; slices.Contains(configured, name) {
				break
			}
		}
	}
	if best == nil {
		return nil
	}
	p.warn(p.at, "", "the hosts are assumed to be those of %s; pass another inventory to change that", best.at.File)
	return []*tree{best}
}

// moleculeInventory returns the platforms and variables of the Molecule scenario beside the first file, or nil.
func (p *ansibleProject) moleculeInventory() *tree {
	f := p.fromDisk(resolve(p.at, "molecule.yml"))
	scenario := cmp.Or((&notes{}).readYAML(f.text, f.at)...)
	if len(scenario.items("platforms")) == 0 {
		return nil
	}
	groups, vars := &tree{kind: mapping, at: f.at}, scenario.peek("provisioner", "inventory")
	for _, platform := range scenario.items("platforms") {
		name := platform.str("name")
		for _, group := range append(platform.peek("groups").texts(), "all") {
			if !groups.has(group) {
				groups.set(key{group, platform.at, object(platform.at, "hosts", &tree{kind: mapping}, "vars", vars.peek("group_vars", group))})
			}
			groups.peek(group, "hosts").set(key{name, platform.at, cmp.Or(vars.peek("host_vars", name), &tree{kind: null})})
		}
	}
	p.warn(p.at, "", "the hosts are assumed to be those of %s; pass another inventory to change that", f.at.File)
	return groups
}

var severalHosts = lazyregexp.New(`groups[\[.]|play_hosts|play_batch|join_cluster`)

var indexedHost = lazyregexp.New(`groups(?:\[['"]|\.)([\w-]+)(?:['"]\])?\[(\d\d?)\]`)

// impliedHosts returns the number of hosts that a file suggests: one, three if it refers to others, or as many as its
// highest index into the group of a play needs.
func impliedHosts(text string, playbooks []*tree) int {
	if !severalHosts.MatchString(text) {
		return 1
	}
	n := 3
	for _, m := range indexedHost.FindAllStringSubmatch(text, -1) {
		index, _ := strconv.Atoi(m[2]) // it has only digits
		for _, t := range playbooks {
			if slices.ContainsFunc(t.items(), func(play *tree) bool { return play.peek("hosts").str() == m[1] }) {
				n = max(n, index+1)
			}
		}
	}
	return n
}

// loadHosts reads the inventories. Without one, it assumes as many hosts as the project's files imply.
func (p *ansibleProject) loadHosts(inventories, playbooks []*tree) {
	var beside []Place
	for _, t := range slices.Concat(inventories, playbooks) {
		beside = append(beside, t.at)
	}
	folders := p.ancestors()
	root := folders[len(folders)-1]
	if p.assumed = len(inventories) == 0; p.assumed {
		n := 1
		for _, name := range p.filesBelow(p.at, root, 3) {
			if roleFolder.MatchString(name) || slices.Contains(beside, Place{resolve(p.at, name), p.at.Line, p.at.Col}) {
				n = max(n, impliedHosts(p.fromDisk(resolve(p.at, name)).text, playbooks))
			}
		}
		hosts, groups := &tree{kind: mapping}, &tree{kind: mapping, at: p.at}
		for i := range cmp.Or(p.opt.Nodes, n) {
			hosts.set(key{assumedHost + strconv.Itoa(i+1), p.at, &tree{kind: null}})
		}
		for _, name := range append(p.entries(p.at, root+"/group_vars"), "all") {
			if name, _, _ = strings.Cut(strings.TrimSuffix(name, "/"), "."); name == "all" || productName.MatchString(name) || serverGroup.MatchString(name) {
				groups.set(key{name, p.at, object(p.at, "hosts", hosts)})
			}
		}
		inventories, beside = []*tree{groups}, append(beside, Place{File: resolve(p.at, root+"/file")})
	}
	if groups := root + "/group_vars"; !p.assumed && len(p.entries(p.at, groups)) > 0 && !slices.ContainsFunc(beside, func(at Place) bool {
		return len(p.entries(at, "group_vars")) > 0
	}) {
		beside = append(beside, Place{File: resolve(p.at, root+"/file")})
		p.assume("", p.at, "group_vars", "Ansible looks for this folder only next to the inventory and the playbook; %s is assumed to apply", short(resolve(p.at, groups)))
	}
	p.inventory = p.inventoryOf(inventories)
	if p.loadVariables(p.inventory, beside); !p.assumed {
		maps.Copy(p.expected, p.members)
	}
	p.merges = slices.ContainsFunc(folders, func(folder string) bool {
		return mergeOption.MatchString(p.fromDisk(resolve(p.at, folder+"/ansible.cfg")).text)
	})
	if p.merges {
		for _, h := range p.hosts {
			h.vars = replaced(h.merged, nil)
		}
	}
}

var mergeOption = lazyregexp.New(`(?m)^hash_behaviour\s*[=:]\s*merge\b`)

// combined returns two sets of variables as one, as hash_behaviour says.
func (p *ansibleProject) combined(vars, over *tree) *tree {
	if p.merges {
		return replaced(vars, nil).overlay(replaced(over, nil))
	}
	return replaced(vars, over)
}

// usesConfluent says that the group kafka_broker is deployed by cp-ansible, and not by the project's own roles.
func (p *ansibleProject) usesConfluent(playbooks []*tree) bool {
	found := len(playbooks) == 0 || slices.ContainsFunc(p.hosts[0].vars.pairs(), func(k key) bool {
		return strings.HasPrefix(k.name, "confluent_") || strings.HasSuffix(k.name, "_custom_properties")
	})
	for _, t := range playbooks {
		t.walk(func(t *tree) { found = found || strings.Contains(t.text, "confluent.") })
	}
	return found || p.confluentDefaults() != nil
}

// namedHosts returns the hosts of the groups of servers that a role, a template or another group is named after.
func (p *ansibleProject) namedHosts(name string) []*ansibleHost {
	keeper, rabbit := strings.Contains(name, "zoo"), strings.Contains(name, "rabbit")
	return slices.DeleteFunc(slices.Clone(p.hosts), func(h *ansibleHost) bool {
		return !serverRole.MatchString(name) && !keeper || !slices.ContainsFunc(h.groups, func(group string) bool {
			kind := serverGroup.FindStringSubmatch(group)
			return kind != nil && keeper == (kind[1]+kind[2] == "") && rabbit == (kind[2] != "")
		})
	})
}

// hostsFor returns the hosts that a name suggests, or else those of Kafka's brokers, or else all.
func (p *ansibleProject) hostsFor(name string) []*ansibleHost {
	for _, hosts := range [][]*ansibleHost{p.namedHosts(name), p.namedHosts(cmp.Or(serverRole.FindString(name), "kafka"))} {
		if len(hosts) > 0 {
			return hosts
		}
	}
	return p.hosts
}

var roleTemplate = lazyregexp.New(`^(server[\w.-]*\.properties|kafka[\w.-]*\.properties|rabbitmq\.conf(ig)?|[\w-]*\.sh)(\.j2|\.jinja2?)?$`)

// bareRoles evaluates the roles of a project without a playbook. With templates, those of folders without tasks count too.
func (p *ansibleProject) bareRoles(templates bool) {
	for _, folder := range p.ancestors() {
		roles := []string{folder}
		for _, name := range p.entries(p.at, folder+"/roles") {
			if productName.MatchString(name) || strings.Contains(name, "zoo") {
				roles = append(roles, path.Join(folder, "roles", name))
			}
		}
		for _, role := range roles {
			if p.isRole(p.at, role) {
				p.scope().role(p.hostsFor(path.Base(role)), resolve(p.at, role), "main")
				continue
			}
			for _, name := range p.filesBelow(p.at, role+"/templates", 0) {
				if f := p.fromDisk(resolve(p.at, name)); templates && roleTemplate.MatchString(path.Base(name)) {
					p.warn(p.at, "", "the servers are assumed to be configured by %s", f.at.File)
					p.loosePart(f)
				}
			}
		}
	}
}

// loosePart reads a file that no task uses. A template is taken to be installed on the hosts of its product.
func (p *ansibleProject) loosePart(f source) {
	name := jinjaFile.ReplaceAllString(filepath.Base(f.at.File), "")
	if ending := path.Ext(name); (ending == ".yml" || ending == ".yaml" || ending == "") && !strings.Contains(f.text, "services:") && !dockerRun.MatchString(f.text) {
		p.unread("", f.at, "", "no task that was evaluated uses this file")
		return
	}
	s := p.scope().inRole(resolve(f.at, ".."))
	for _, h := range p.hostsFor(name) {
		s.host = h
		d, sh := s.render(f.text, f.at), h.shell(nil, f.at)
		switch model, section := ownerOf(p.settingsOf(d)); {
		case dockerRun.MatchString(f.text) || path.Ext(name) == ".sh":
			sh.script(d)
		case model != "" && section != models.Broker:
			p.settingsFile(revealed(d.text()), f.at)
			return
		case strings.Contains(name, "rabbit") || model == "rabbitmq":
			sh.writeFile("/etc/rabbitmq/"+name, d, false)
		default:
			sh.writeFile("/etc/"+name, d, false)
		}
		for _, model := range sortedKeys(tables) {
			h.versions[model] = cmp.Or(h.versions[model], s.namedVersion(model))
		}
	}
}

// readHost adds the servers of a host, with the origin of their number.
func (p *ansibleProject) readHost(h *ansibleHost) {
	s := p.scope()
	s.host = h
	if t := h.vars.peek("ansible_host"); t != nil && t.text == "" {
		p.assume("", t.at, "ansible_host", "the address is empty; the host is assumed to be reachable by its name")
	}
	if address := s.variable("ansible_host").str(); !p.assumed && !unset(address) && !placeholderHost.MatchString(address) &&
		(net.ParseIP(address) != nil || !dottedNumber.MatchString(address)) {
		h.address, h.port = address, cmp.Or(h.vars.str("ansible_port"), h.vars.str("ansible_ssh_port"))
	}
	if h.last.ansibleProject != nil {
		s = h.last
	}
	for _, model := range sortedKeys(tables) {
		s.host = h
		named := cmp.Or(h.named[model], s.namedVersion(model))
		if at, ok := h.packages[model+"-server"]; ok && h.versions[model].number == "" && named.number != "" {
			named.from, named.why = Assumed, i18n.Textf("assumed, as %s says", short(named.at.File))
			p.warn(at, model+"-server", "the package is not pinned here, so its repository may hold another version than %s", named.number)
		}
		h.versions[model] = cmp.Or(h.versions[model], named)
	}
	before := len(p.machines)
	h.readServers(len(p.hosts) > 1)
	found := slices.DeleteFunc(p.machines[before:], func(m *machine) bool { // nothing shows that there are several nodes
		return p.assumed && p.opt.Nodes == 0 && h != p.hosts[0] && m.model == "rabbitmq" && m.joins == joinsNot && !p.joined
	})
	for _, m := range found {
		p.markAssumed(m)
	}
	p.machines = p.machines[:before+len(found)]
}

// markAssumed marks the number of servers if there is no inventory.
func (p *ansibleProject) markAssumed(m *machine) {
	if !p.assumed {
		return
	}
	m.host, m.countFrom, m.countWhy = "", Assumed, i18n.T("assumed: there is no inventory; pass one, or set the number with --nodes")
	if p.opt.Nodes > 0 {
		m.countFrom, m.countWhy = FromFlag, i18n.Raw("--nodes")
	} else if len(p.hosts) == 1 && m.installed {
		m.loose, m.counted, m.hosts = true, false, nil
	}
}

// groupMembers adds the hosts of groups such as kafka if no task was found to deploy them, as with a role from Galaxy.
// Their settings are guessed from the names of their variables.
func (p *ansibleProject) groupMembers(found []*machine) {
	seen := map[[2]string]bool{}
	for _, group := range sortedKeys(p.expected) {
		kind := serverGroup.FindStringSubmatch(group)
		if kind == nil {
			continue
		}
		like, file := machine{model: "kafka", role: "broker", count: 1, counted: true}, "server.properties"
		if kind[2] != "" {
			like.model, file = "rabbitmq", "rabbitmq.conf"
		} else if kind[1] == "" {
			like.role = "zookeeper"
		}
		if slices.ContainsFunc(found, func(m *machine) bool { return m.role == like.role }) || strings.Contains(group, "controller") ||
			len(found) > 0 && !slices.ContainsFunc(found, func(m *machine) bool { return m.model == like.model }) {
			continue
		}
		for _, h := range p.expected[group] {
			// The brokers may use ZooKeeper servers that another playbook deploys.
			if p.chosen && h.concerns[like.model].IsZero() && (like.role == "broker" || !slices.ContainsFunc(p.machines, func(m *machine) bool { return m.model == like.model })) {
				continue
			}
			m, s := like, h.last
			if id := [2]string{m.model + m.role, h.name}; seen[id] {
				continue
			} else if seen[id] = true; s.ansibleProject == nil {
				s = p.scope()
			}
			s.host, m.name, m.at, m.host = h, h.name, h.at, h.machineName()
			p.markAssumed(&m)
			if p.machines = append(p.machines, &m); m.role == "broker" {
				s.checkDeclarations()
				m.items, m.version = s.guessedSettings(m.model), s.namedVersion(m.model)
				p.missing = append(p.missing, missing{at: p.expected[group][0].at, file: file, machine: &m})
			}
		}
	}
}
