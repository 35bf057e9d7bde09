package ansible

import (
	"cmp"
	"maps"
	"net"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file finds the parts of an Ansible project around the files that were given: its inventory, playbooks and roles.
// Their tasks are evaluated for each host (tasks.go), and the servers are read from what they leave there (package host).

// Files are the files on the command line that belong to an Ansible project.
type Files struct {
	Inventories, Playbooks []*source.Tree
	Parts                  []source.File // templates, tasks and variables
}

// ansibleProject is a project while its tasks are evaluated.
type ansibleProject struct {
	r *Reader
	*inventory
	at      source.Place // of the first file that was given
	assumed bool         // there is no inventory, so the hosts are in every group
	merges  bool         // ansible.cfg sets hash_behaviour=merge
	steps   int
	// expected are the hosts of servers by the name of their group, or of a role that is not among the files.
	expected map[string][]*ansibleHost
	deploys  map[string]source.Place // by product, the first role or play that is named after it
	ranOn    map[onceTask]*ansibleHost
	chosen   bool // the user gave the playbooks, so only the hosts that their tasks concern have servers
}

// assumedHost and a number name a host if there is no inventory.
const assumedHost = "host-"

// IsPlaybook says that a document is a list of plays.
func IsPlaybook(t *source.Tree) bool {
	return slices.ContainsFunc(t.Items(), func(play *source.Tree) bool { return play.Has("hosts") || importedPlaybook(play) != nil })
}

func importedPlaybook(play *source.Tree) *source.Tree {
	return cmp.Or(play.Peek("import_playbook"), play.Peek("ansible.builtin.import_playbook"))
}

var (
	roleFolders = []string{"templates", "tasks", "defaults", "vars", "group_vars", "host_vars"}
	roleFolder  = lazyregexp.New(`(^|/)(` + strings.Join(roleFolders, "|") + `)/`)
	jinjaFile   = lazyregexp.New(`\.(j2|jinja2?)$`)
)

// AnsiblePart says that a file is a template of a server's file, or is in a folder of a role or of variables.
func (r *Reader) AnsiblePart(f source.File) bool {
	defer r.Files.Searching()()
	name := filepath.ToSlash(f.At.File)
	if strings.Contains(f.Text, "apiVersion:") {
		return false
	}
	for _, folder := range roleFolders { // the path may not show the folder
		if r.isRole(f.At, "..") && r.Files.FromDisk(source.Resolve(f.At, path.Join("..", folder, path.Base(name)))).Text == f.Text {
			return true
		}
	}
	if at := roleFolder.FindStringIndex(name); at != nil && r.isRole(source.Place{}, name[:at[0]]) {
		return true
	}
	return jinjaFile.MatchString(name) || strings.Contains(name, "_vars/") ||
		(jinja.IsTemplate(f.Text) && !source.YamlKey.MatchString(f.Text) && (strings.Contains(f.Text, "{%") || path.Base(path.Dir(name)) == "templates"))
}

func (r *Reader) isRole(by source.Place, folder string) bool {
	return r.Files.Exists(by, path.Join(folder, "tasks/main.yml")) || r.Files.Exists(by, path.Join(folder, "tasks/main.yaml"))
}

// Read reads the project of the files on the command line.
func (r *Reader) Read(given Files) {
	p := &ansibleProject{r: r, expected: map[string][]*ansibleHost{}, deploys: map[string]source.Place{},
		ranOn: map[onceTask]*ansibleHost{}, chosen: len(given.Playbooks) > 0}
	for _, t := range slices.Concat(given.Playbooks, given.Inventories) {
		p.at = cmp.Or(p.at, t.At)
	}
	for _, f := range given.Parts {
		p.at = cmp.Or(p.at, f.At)
	}
	if p.at.IsZero() {
		return
	}
	machines, resources := len(r.Out.Machines), len(r.manifests.Resources())+r.Out.Releases
	playbooks, inventories := given.Playbooks, given.Inventories
	if len(playbooks) == 0 {
		playbooks = p.nearbyPlaybooks()
	}
	if len(inventories) == 0 {
		inventories = p.nearbyInventory(playbooks)
	}
	p.loadHosts(inventories, playbooks)
	if len(p.members["kafka_broker"]) > 0 && !p.assumed && p.usesConfluent(playbooks) {
		p.confluentPlays(given.Playbooks)
		r.cpAnsible(p, p.confluentDefaults())
		r.Deploys = true
		return
	}
	p.run(playbooks, given)
	for _, h := range p.hosts {
		p.readHost(h)
	}
	p.groupMembers(r.Out.Machines[machines:])
	if len(r.Out.Machines) > machines && len(r.manifests.Resources())+r.Out.Releases == resources {
		p.checkProducts()
	}
	r.Deploys = len(r.Out.Machines) > machines || len(r.manifests.Resources())+r.Out.Releases > resources
	if !r.Deploys && len(r.Out.Topics) == 0 && r.Out.Definitions.Empty() && len(given.Playbooks) > 0 {
		r.Log.Unread("", p.at, "", "no task of this playbook configures a broker on the hosts of the inventory")
	}
}

// run evaluates the playbooks, or else the roles, and then the given files that none of them used.
func (p *ansibleProject) run(playbooks []*source.Tree, given Files) {
	var names []string
	for _, t := range playbooks {
		before := p.serverFiles()
		p.playbook(t, 0)
		if p.serverFiles() > before {
			p.r.Playbooks = append(p.r.Playbooks, t.At.File)
		}
		names = append(names, t.At.File)
	}
	if len(playbooks) == 0 {
		p.bareRoles(len(given.Parts) == 0)
	} else if len(given.Playbooks) == 0 {
		p.r.Log.Warn(p.at, "", "the servers are assumed to be configured by %s", strings.Join(names, ", "))
	}
	for _, f := range given.Parts {
		if !p.r.Files.Used[f.At] {
			p.loosePart(f)
		}
	}
}

// serverFiles counts the configuration files of servers that the tasks have written.
func (p *ansibleProject) serverFiles() (n int) {
	for _, h := range p.hosts {
		for _, f := range h.Written() {
			if host.ServerPath.MatchString(f.Target) && source.IsConfig(f.Target) {
				n++
			}
		}
	}
	return n
}

// checkProducts names the roles and plays for a product of which no server was found, while those of another were.
func (p *ansibleProject) checkProducts() {
	for _, model := range source.SortedKeys(p.deploys) {
		if !slices.ContainsFunc(p.r.Out.Machines, func(m *deployment.Machine) bool { return m.Model == model }) {
			p.r.Log.Unread("", p.deploys[model], model, "no task that was read configures a server of this product, so it was left out")
		}
	}
}

// ancestors returns the folder of the first file and those above it, up to the root of its repository.
func (p *ansibleProject) ancestors() (out []string) {
	for up := range 5 {
		folder := path.Join(".", strings.Repeat("../", up))
		entries := p.r.Files.Entries(p.at, folder)
		out = append(out, folder)
		if slices.Contains(entries, ".git/") || slices.Contains(entries, "ansible.cfg") || slices.Contains(entries, "roles/") {
			return out
		}
	}
	if p.r.Files.Access.List != nil {
		if _, err := p.r.Files.Access.List(source.Resolve(p.at, "..")); source.IsRefusal(err) {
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
func (p *ansibleProject) nearbyPlaybooks() (out []*source.Tree) {
	for _, folder := range p.ancestors() {
		for _, name := range slices.Concat(p.r.Files.FilesBelow(p.at, folder, 0), p.r.Files.FilesBelow(p.at, folder+"/playbooks", 0)) {
			f := source.File{}
			if ending := path.Ext(name); (ending == ".yml" || ending == ".yaml") && !otherPlaybook.MatchString(path.Base(name)) {
				f = p.r.Files.FromDisk(source.Resolve(p.at, name))
			}
			if docs := p.r.Log.Quiet().ReadYAML(f.Text, f.At); len(docs) > 0 && IsPlaybook(docs[0]) {
				if mainPlaybook.MatchString(path.Base(name)) && usesOthers.MatchString(f.Text) {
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
func (p *ansibleProject) nearbyInventory(playbooks []*source.Tree) []*source.Tree {
	if t := p.moleculeInventory(); t != nil {
		return []*source.Tree{t}
	}
	var names, configured []string
	for _, folder := range slices.Backward(p.ancestors()) {
		if m := inventoryOption.FindStringSubmatch(p.r.Files.FromDisk(source.Resolve(p.at, folder+"/ansible.cfg")).Text); m != nil {
			configured = append(append(configured, path.Join(folder, m[1])), p.r.Files.FilesBelow(p.at, path.Join(folder, m[1]), 0)...)
		}
		names = append(names, slices.DeleteFunc(p.r.Files.FilesBelow(p.at, folder, 3), func(name string) bool {
			name = strings.TrimPrefix(name, folder+"/")
			first, _, nested := strings.Cut(name, "/")
			return (nested && folder != "." && !strings.HasPrefix(first, "inv")) || (!inventoryName.MatchString(name) &&
				path.Ext(name) != ".ini" && (nested || path.Ext(name) != "")) || otherPlaybook.MatchString(name) || roleFolder.MatchString(name)
		})...)
	}
	var best *source.Tree
	most := 0
	for _, name := range append(configured, names...) {
		f := p.r.Files.FromDisk(source.Resolve(p.at, name))
		t := cmp.Or(ReadINI(f.Text, f.At), cmp.Or(sliceutil.Filter(p.r.Log.Quiet().ReadYAML(f.Text, f.At), IsInventory)...))
		if t == nil || jinjaFile.MatchString(name) || strings.Contains(f.Text, "${") {
			continue
		}
		if n := p.r.inventoryOf([]*source.Tree{t}).hostsOfPlays(playbooks); n > most {
			best, most = t, n
			if slices.Contains(configured, name) {
				break
			}
		}
	}
	if best == nil {
		return nil
	}
	p.r.Log.Warn(p.at, "", "the hosts are assumed to be those of %s; pass another inventory to change that", best.At.File)
	return []*source.Tree{best}
}

// moleculeInventory returns the platforms and variables of the Molecule scenario beside the first file, or nil.
func (p *ansibleProject) moleculeInventory() *source.Tree {
	f := p.r.Files.FromDisk(source.Resolve(p.at, "molecule.yml"))
	scenario := cmp.Or(p.r.Log.Quiet().ReadYAML(f.Text, f.At)...)
	if len(scenario.Items("platforms")) == 0 {
		return nil
	}
	groups, vars := source.Object(f.At), scenario.Peek("provisioner", "inventory")
	for _, platform := range scenario.Items("platforms") {
		name := platform.Str("name")
		for _, group := range append(platform.Peek("groups").Texts(), "all") {
			if !groups.Has(group) {
				groups.Set(source.Key{Name: group, At: platform.At,
					Value: source.Object(platform.At, "hosts", &source.Tree{Kind: source.Mapping}, "vars", vars.Peek("group_vars", group))})
			}
			groups.Peek(group, "hosts").Set(source.Key{Name: name, At: platform.At, Value: cmp.Or(vars.Peek("host_vars", name), &source.Tree{Kind: source.Null})})
		}
	}
	p.r.Log.Warn(p.at, "", "the hosts are assumed to be those of %s; pass another inventory to change that", f.At.File)
	return groups
}

var severalHosts = lazyregexp.New(`groups[\[.]|play_hosts|play_batch|join_cluster`)

var indexedHost = lazyregexp.New(`groups(?:\[['"]|\.)([\w-]+)(?:['"]\])?\[(\d\d?)\]`)

// impliedHosts returns the number of hosts that a file suggests: one, three if it refers to others, or as many as its
// highest index into the group of a play needs.
func impliedHosts(text string, playbooks []*source.Tree) int {
	if !severalHosts.MatchString(text) {
		return 1
	}
	n := 3
	for _, m := range indexedHost.FindAllStringSubmatch(text, -1) {
		index, _ := strconv.Atoi(m[2]) // it has only digits
		for _, t := range playbooks {
			if slices.ContainsFunc(t.Items(), func(play *source.Tree) bool { return play.Peek("hosts").Str() == m[1] }) {
				n = max(n, index+1)
			}
		}
	}
	return n
}

// loadHosts reads the inventories. Without one, it assumes as many hosts as the project's files imply.
func (p *ansibleProject) loadHosts(inventories, playbooks []*source.Tree) {
	var beside []source.Place
	for _, t := range slices.Concat(inventories, playbooks) {
		beside = append(beside, t.At)
	}
	folders := p.ancestors()
	root := folders[len(folders)-1]
	p.assumed = len(inventories) == 0
	if p.assumed {
		n := 1
		for _, name := range p.r.Files.FilesBelow(p.at, root, 3) {
			if roleFolder.MatchString(name) || slices.Contains(beside, source.Place{File: source.Resolve(p.at, name), Line: p.at.Line, Col: p.at.Col}) {
				n = max(n, impliedHosts(p.r.Files.FromDisk(source.Resolve(p.at, name)).Text, playbooks))
			}
		}
		hosts, groups := &source.Tree{Kind: source.Mapping}, source.Object(p.at)
		for i := range cmp.Or(p.r.Options.Nodes, n) {
			hosts.Set(source.Key{Name: assumedHost + strconv.Itoa(i+1), At: p.at, Value: &source.Tree{Kind: source.Null}})
		}
		for _, name := range append(p.r.Files.Entries(p.at, root+"/group_vars"), "all") {
			name, _, _ = strings.Cut(strings.TrimSuffix(name, "/"), ".")
			if name == "all" || product.Name.MatchString(name) || serverGroup.MatchString(name) {
				groups.Set(source.Key{Name: name, At: p.at, Value: source.Object(p.at, "hosts", hosts)})
			}
		}
		inventories, beside = []*source.Tree{groups}, append(beside, source.Place{File: source.Resolve(p.at, root+"/file")})
	}
	if groups := root + "/group_vars"; !p.assumed && len(p.r.Files.Entries(p.at, groups)) > 0 && !slices.ContainsFunc(beside, func(at source.Place) bool {
		return len(p.r.Files.Entries(at, "group_vars")) > 0
	}) {
		beside = append(beside, source.Place{File: source.Resolve(p.at, root+"/file")})
		p.r.Log.Assume("", p.at, "group_vars",
			"Ansible looks for this folder only next to the inventory and the playbook; %s is assumed to apply", source.Short(source.Resolve(p.at, groups)))
	}
	p.inventory = p.r.inventoryOf(inventories)
	p.r.loadVariables(p.inventory, beside)
	if !p.assumed {
		maps.Copy(p.expected, p.members)
	}
	p.merges = slices.ContainsFunc(folders, func(folder string) bool {
		return mergeOption.MatchString(p.r.Files.FromDisk(source.Resolve(p.at, folder+"/ansible.cfg")).Text)
	})
	if p.merges {
		for _, h := range p.hosts {
			h.vars = source.Replaced(h.merged, nil)
		}
	}
}

var mergeOption = lazyregexp.New(`(?m)^hash_behaviour\s*[=:]\s*merge\b`)

// combined returns two sets of variables as one, as hash_behaviour says.
func (p *ansibleProject) combined(vars, over *source.Tree) *source.Tree {
	if p.merges {
		return source.Replaced(vars, nil).Overlay(source.Replaced(over, nil))
	}
	return source.Replaced(vars, over)
}

// usesConfluent says that the group kafka_broker is deployed by cp-ansible, and not by the project's own roles.
func (p *ansibleProject) usesConfluent(playbooks []*source.Tree) bool {
	found := len(playbooks) == 0 || slices.ContainsFunc(p.hosts[0].vars.Pairs(), func(k source.Key) bool {
		return strings.HasPrefix(k.Name, "confluent_") || strings.HasSuffix(k.Name, "_custom_properties")
	})
	for _, t := range playbooks {
		t.Walk(func(t *source.Tree) { found = found || strings.Contains(t.Text, "confluent.") })
	}
	return found || p.confluentDefaults() != nil
}

// namedHosts returns the hosts of the groups of servers that a role, a template or another group is named after.
func (p *ansibleProject) namedHosts(name string) []*ansibleHost {
	keeper, rabbit := strings.Contains(name, "zoo"), strings.Contains(name, "rabbit")
	return slices.DeleteFunc(slices.Clone(p.hosts), func(h *ansibleHost) bool {
		return (!product.ServerRole.MatchString(name) && !keeper) || !slices.ContainsFunc(h.groups, func(group string) bool {
			kind := serverGroup.FindStringSubmatch(group)
			return kind != nil && keeper == (kind[1]+kind[2] == "") && rabbit == (kind[2] != "")
		})
	})
}

// hostsFor returns the hosts that a name suggests, or else those of Kafka's brokers, or else all.
func (p *ansibleProject) hostsFor(name string) []*ansibleHost {
	for _, hosts := range [][]*ansibleHost{p.namedHosts(name), p.namedHosts(cmp.Or(product.ServerRole.FindString(name), "kafka"))} {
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
		for _, name := range p.r.Files.Entries(p.at, folder+"/roles") {
			if product.Name.MatchString(name) || strings.Contains(name, "zoo") {
				roles = append(roles, path.Join(folder, "roles", name))
			}
		}
		for _, role := range roles {
			if p.r.isRole(p.at, role) {
				p.scope().role(p.hostsFor(path.Base(role)), source.Resolve(p.at, role), "main")
				continue
			}
			for _, name := range p.r.Files.FilesBelow(p.at, role+"/templates", 0) {
				if f := p.r.Files.FromDisk(source.Resolve(p.at, name)); templates && roleTemplate.MatchString(path.Base(name)) {
					p.r.Log.Warn(p.at, "", "the servers are assumed to be configured by %s", f.At.File)
					p.loosePart(f)
				}
			}
		}
	}
}

// loosePart reads a file that no task uses. A template is taken to be installed on the hosts of its product.
func (p *ansibleProject) loosePart(f source.File) {
	name := jinjaFile.ReplaceAllString(filepath.Base(f.At.File), "")
	if ending := path.Ext(name); (ending == ".yml" || ending == ".yaml" || ending == "") &&
		!strings.Contains(f.Text, "services:") && !image.DockerRun.MatchString(f.Text) {
		p.r.Log.Unread("", f.At, "", "no task that was evaluated uses this file")
		return
	}
	s := p.scope().inRole(source.Resolve(f.At, ".."))
	for _, h := range p.hostsFor(name) {
		s.host = h
		d, sh := s.jinja().Render(f.Text, f.At), h.Shell(nil, f.At)
		switch model, section := native.OwnerOf(p.r.hosts.SettingsOf(d)); {
		case image.DockerRun.MatchString(f.Text) || path.Ext(name) == ".sh":
			sh.Script(d)
		case model != "" && section != models.Broker:
			p.r.Work.Add(work.Settings{Content: source.File{At: f.At, Text: source.Revealed(d.Text())}})
			return
		case strings.Contains(name, "rabbit") || model == "rabbitmq":
			sh.WriteFile("/etc/rabbitmq/"+name, d, false)
		default:
			sh.WriteFile("/etc/"+name, d, false)
		}
		for _, model := range source.SortedKeys(product.Tables()) {
			h.Versions[model] = cmp.Or(h.Versions[model], s.namedVersion(model))
		}
	}
}

// readHost adds the servers of a host, with the origin of their number.
func (p *ansibleProject) readHost(h *ansibleHost) {
	s := p.scope()
	s.host = h
	if t := h.vars.Peek("ansible_host"); t != nil && t.Text == "" {
		p.r.Log.Assume("", t.At, "ansible_host", "the address is empty; the host is assumed to be reachable by its name")
	}
	if address := s.variable("ansible_host").Str(); !p.assumed && !source.Unset(address) && !source.PlaceholderHost.MatchString(address) &&
		(net.ParseIP(address) != nil || !deployment.DottedNumber.MatchString(address)) {
		h.Address, h.Port = address, cmp.Or(h.vars.Str("ansible_port"), h.vars.Str("ansible_ssh_port"))
	}
	if h.last.ansibleProject != nil {
		s = h.last
	}
	for _, model := range source.SortedKeys(product.Tables()) {
		s.host = h
		named := cmp.Or(h.named[model], s.namedVersion(model))
		if at, ok := h.Packages[model+"-server"]; ok && h.Versions[model].Number == "" && named.Number != "" {
			named.From, named.Why = source.Assumed, i18n.Textf("assumed, as %s says", source.Short(named.At.File))
			p.r.Log.Warn(at, model+"-server", "the package is not pinned here, so its repository may hold another version than %s", named.Number)
		}
		h.Versions[model] = cmp.Or(h.Versions[model], named)
	}
	before := len(p.r.Out.Machines)
	h.ReadServers(len(p.hosts) > 1)
	found := slices.DeleteFunc(p.r.Out.Machines[before:], func(m *deployment.Machine) bool { // nothing shows that there are several nodes
		return p.assumed && p.r.Options.Nodes == 0 && h != p.hosts[0] && m.Model == "rabbitmq" && m.Joins == deployment.JoinsNot && !p.r.Out.Joined
	})
	for _, m := range found {
		p.markAssumed(m)
	}
	p.r.Out.Machines = p.r.Out.Machines[:before+len(found)]
}

// markAssumed marks the number of servers if there is no inventory.
func (p *ansibleProject) markAssumed(m *deployment.Machine) {
	if !p.assumed {
		return
	}
	m.Host, m.CountFrom, m.CountWhy = "", source.Assumed, i18n.T("assumed: there is no inventory; pass one, or set the number with --nodes")
	if p.r.Options.Nodes > 0 {
		m.CountFrom, m.CountWhy = source.FromFlag, i18n.Raw("--nodes")
	} else if len(p.hosts) == 1 && m.Installed {
		m.Loose, m.Counted, m.Hosts = true, false, nil
	}
}

// groupMembers adds the hosts of groups such as kafka if no task was found to deploy them, as with a role from Galaxy.
// Their settings are guessed from the names of their variables.
func (p *ansibleProject) groupMembers(found []*deployment.Machine) {
	seen := map[[2]string]bool{}
	for _, group := range source.SortedKeys(p.expected) {
		kind := serverGroup.FindStringSubmatch(group)
		if kind == nil {
			continue
		}
		like, file := deployment.Machine{Model: "kafka", Role: "broker", Count: 1, Counted: true}, "server.properties"
		if kind[2] != "" {
			like.Model, file = "rabbitmq", "rabbitmq.conf"
		} else if kind[1] == "" {
			like.Role = "zookeeper"
		}
		if slices.ContainsFunc(found, func(m *deployment.Machine) bool { return m.Role == like.Role }) || strings.Contains(group, "controller") ||
			(len(found) > 0 && !slices.ContainsFunc(found, func(m *deployment.Machine) bool { return m.Model == like.Model })) {
			continue
		}
		for _, h := range p.expected[group] {
			// The brokers may use ZooKeeper servers that another playbook deploys.
			if p.chosen && h.concerns[like.Model].IsZero() &&
				(like.Role == "broker" || !slices.ContainsFunc(p.r.Out.Machines, func(m *deployment.Machine) bool { return m.Model == like.Model })) {
				continue
			}
			m, s := like, h.last
			if id := [2]string{m.Model + m.Role, h.Name}; seen[id] {
				continue
			} else {
				seen[id] = true
				if s.ansibleProject == nil {
					s = p.scope()
				}
			}
			s.host, m.Name, m.At, m.Host = h, h.Name, h.At, h.MachineName()
			p.markAssumed(&m)
			p.r.Out.Machines = append(p.r.Out.Machines, &m)
			if m.Role == "broker" {
				s.checkDeclarations()
				m.Items, m.Version = s.guessedSettings(m.Model), s.namedVersion(m.Model)
				p.r.Out.Missing = append(p.r.Out.Missing, deployment.Missing{At: p.expected[group][0].At, File: file, Machine: &m})
			}
		}
	}
}
