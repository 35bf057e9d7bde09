package importer

import (
	"cmp"
	"fmt"
	"net"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads Ansible's inventories.

// serverGroups matches the usual names of groups of servers; the first two submatches are Kafka's and RabbitMQ's.
const serverGroups = `(?i:(kafka(?:[_-]?(?:broker|server|node|cluster|host|combined|kraft|controller)s?)*|brokers)|(rabbit(?:mq)?(?:[_-]?(?:broker|server|node|cluster|host|master|slave|primary|replica)s?)*)|(?:zookeeper|zk)s?(?:[_-]?(?:server|node|cluster|host)s?)?)`

var (
	serverGroup   = lazyregexp.New("^" + serverGroups + "$")
	iniInventory  = lazyregexp.New(`(?m)^\[` + serverGroups + `(:children)?\]|^([\w.\[\]:-]+[ \t].*\b)?ansible_\w+=`)
	inventoryName = lazyregexp.New(`(?i)(^|/)(hosts|inv\w*)[^/]*$|invent\w+/`)
	hostLine      = lazyregexp.New(`^[\w.\[\]:-]+(\s+\w+=.*|\s+[#;].*)?$`)
	hostRange     = lazyregexp.New(`\[(\d+):(\d+)\]`)
)

// isInventory recognises the groups of an inventory.
func isInventory(t *tree) bool {
	return t.has("all", "children") || slices.ContainsFunc(t.pairs(), func(k key) bool {
		hosts := slices.Concat(k.value.pairs("hosts"), k.value.pairs("children"))
		named := k.name == "all" || serverGroup.MatchString(k.name) || inventoryName.MatchString(k.at.File)
		return len(hosts) > 0 && (named || hosts[0].value.has("ansible_host"))
	})
}

// readINI reads an inventory in INI form into the tree that its YAML form has. It returns nil for any other text.
func readINI(text string, at Place) *tree {
	if ending := path.Ext(at.File); !iniInventory.MatchString(text) && !inventoryName.MatchString(at.File) || ending == ".yml" || ending == ".yaml" {
		return nil
	}
	root, section := &tree{kind: mapping, at: at}, []string{"ungrouped", "hosts"}
	for i, line := range strings.SplitN(text, "\n", maxShellSteps/10) {
		where, line := at.below(i, line), strings.TrimSpace(line)
		entry, fields := &tree{kind: mapping, at: where}, []string{line}
		switch {
		case line == "" || strings.ContainsAny(line[:1], "#;"):
			continue
		case line[0] == '[':
			name, _, _ := strings.Cut(line[1:], "]")
			section = append(strings.Split(name, ":"), "hosts")[:2]
			continue
		case section[1] != "vars" && !hostLine.MatchString(line) && !iniInventory.MatchString(text):
			return nil
		case section[1] != "vars" && !hostLine.MatchString(line):
			continue
		case section[1] != "vars":
			fields = textsOf(commandOf(&tree{text: line}))
		}
		for _, pair := range fields {
			if name, value, ok := strings.Cut(pair, "="); ok {
				entry.set(key{strings.TrimSpace(name), where, iniValue(unquoted(strings.TrimSpace(value)), where)})
			}
		}
		if section[1] != "vars" {
			entry = nested(fields[:1], entry)
		}
		root = root.overlay(nested(section, entry))
	}
	if !slices.ContainsFunc(root.keys, func(k key) bool { return k.value.has("hosts") }) {
		return nil
	}
	return root
}

var collectionLiteral = lazyregexp.New(`^[{\[]\s*['"].*[}\]]$`)

// iniValue reads the value of a variable. A Python dict or list of strings is also valid YAML.
func iniValue(text string, at Place) *tree {
	if collectionLiteral.MatchString(text) {
		var own notes
		if docs := own.readYAML(text, at); len(docs) == 1 && len(own.problems) == 0 {
			return docs[0]
		}
	}
	t := &tree{text: text, at: at}
	if digits.MatchString(text) {
		t.tag = numberTag
	}
	return t
}

// ansibleHost is a host of an inventory.
type ansibleHost struct {
	*host
	groups   []string           // a parent comes before its children
	own      *tree              // the variables in its entries
	vars     *tree              // with those of its groups, group_vars and host_vars
	entries  []*tree            // own, entry by entry
	merged   *tree              // vars with hash_behaviour=merge
	facts    *tree              // that tasks set
	named    map[string]version // by product, what the variables of its roles say
	concerns map[string]Place   // by product, the first task or role that mentions it
	origin   *ansibleHost       // for which a delegated task runs on this machine
	last     scope              // of its last play
}

// inventory is the hosts and groups of inventories.
type inventory struct {
	hosts        []*ansibleHost
	members      map[string][]*ansibleHost // by group
	groupEntries map[string]*tree          // of the groups
}

func (r *reader) inventoryOf(files []*tree) *inventory {
	inv := &inventory{members: map[string][]*ansibleHost{}, groupEntries: map[string]*tree{}}
	var order []string
	var define func(groups *tree)
	define = func(groups *tree) {
		for _, k := range groups.pairs() {
			if inv.groupEntries[k.name] == nil {
				order = append(order, k.name)
			}
			inv.groupEntries[k.name] = inv.groupEntries[k.name].overlay(k.value)
			define(k.value.peek("children"))
		}
	}
	for _, t := range files {
		define(t)
	}
	for _, name := range order {
		r.addGroup(inv, []string{"all", name}, map[string]bool{})
	}
	return inv
}

// addGroup adds the hosts of the last of groups, and those of its children, to all of groups.
func (r *reader) addGroup(inv *inventory, groups []string, seen map[string]bool) {
	group := inv.groupEntries[groups[len(groups)-1]]
	for _, entry := range group.pairs("hosts") {
		for _, name := range hostNames(entry.name) {
			h := inv.host(name)
			if h == nil && len(inv.hosts) < 5*maxServers {
				h = &ansibleHost{host: r.newHost(name, entry.at), facts: &tree{kind: mapping}, named: map[string]version{}, concerns: map[string]Place{}}
				inv.hosts = append(inv.hosts, h)
			} else if h == nil {
				return
			}
			h.own, h.entries = replaced(h.own, entry.value), append(h.entries, entry.value)
			for i, name := range groups {
				if !slices.Contains(h.groups, name) {
					at := len(h.groups)
					if child := slices.IndexFunc(h.groups, func(other string) bool { return slices.Contains(groups[i:], other) }); child >= 0 {
						at = child
					}
					h.groups, inv.members[name] = slices.Insert(h.groups, at, name), append(inv.members[name], h)
				}
			}
		}
	}
	for _, child := range group.pairs("children") {
		if !seen[child.name] && len(groups) <= 2*maxDepth {
			seen[child.name] = true
			r.addGroup(inv, append(slices.Clip(groups), child.name), seen)
		}
	}
}

// hostNames expands kafka[01:03], and drops a port.
func hostNames(entry string) (out []string) {
	m := hostRange.FindStringSubmatch(entry)
	if name, _, err := net.SplitHostPort(entry); m == nil && err == nil {
		return []string{name}
	} else if m == nil {
		return []string{entry}
	}
	first, _ := strconv.Atoi(m[1])
	last, _ := strconv.Atoi(m[2])
	for i := range min(max(last-first, 0), maxServers) + 1 {
		out = append(out, hostRange.ReplaceAllString(entry, fmt.Sprintf("%0*d", len(m[1]), first+i)))
	}
	return out
}

func (inv *inventory) host(name string) *ansibleHost {
	if i := slices.IndexFunc(inv.hosts, func(h *ansibleHost) bool { return h.name == name }); i >= 0 {
		return inv.hosts[i]
	}
	return nil
}

var groupIndex = lazyregexp.New(`\[(\d+)\]$`)

// hostsOfPattern returns the hosts of a play's pattern.
func (inv *inventory) hostsOfPattern(pattern string) []*ansibleHost {
	var out []*ansibleHost
	for _, term := range strings.FieldsFunc(pattern, func(r rune) bool { return strings.ContainsRune(",: ", r) }) {
		name := groupIndex.ReplaceAllString(strings.TrimLeft(term, "!&"), "")
		hosts := slices.DeleteFunc(slices.Clone(inv.hosts), func(h *ansibleHost) bool {
			return !slices.ContainsFunc(append([]string{h.name}, h.groups...), func(own string) bool { return own == name || strings.Contains(name, "*") && matchesGlob(name, own) })
		})
		if m := groupIndex.FindStringSubmatch(term); m != nil {
			i, _ := strconv.Atoi(m[1])
			hosts = hosts[min(i, len(hosts)):]
			hosts = hosts[:min(1, len(hosts))]
		}
		out = slices.DeleteFunc(out, func(h *ansibleHost) bool { return slices.Contains(hosts, h) == (term[0] != '&') })
		if term[0] != '!' && term[0] != '&' {
			out = append(out, hosts...)
		}
	}
	return out
}

// hostsOfPlays returns the greatest number of hosts that a play has; all hosts if the plays do not tell.
func (inv *inventory) hostsOfPlays(playbooks []*tree) (n int) {
	for _, playbook := range playbooks {
		for _, play := range playbook.list {
			if pattern := words(play.peek("hosts")); pattern == "" || isTemplate(pattern) {
				return len(inv.hosts)
			} else if !loopback(pattern) {
				n = max(n, len(inv.hostsOfPattern(pattern)))
			}
		}
	}
	if len(playbooks) == 0 {
		return len(inv.hosts)
	}
	return n
}

// loadVariables gives each host its variables in Ansible's order. group_vars and host_vars are next to the files.
func (r *reader) loadVariables(inv *inventory, files []Place) {
	loaded := map[string][]*tree{}
	load := func(name string) (vars []*tree) {
		for _, at := range files {
			id := resolve(at, name)
			if _, known := loaded[id]; !known {
				loaded[id] = r.variableFiles(at, name)
			}
			vars = append(vars, loaded[id]...)
		}
		return vars
	}
	for _, h := range inv.hosts {
		var layers []*tree
		for _, group := range h.groups {
			layers = append(layers, inv.groupEntries[group].peek("vars"))
		}
		for _, group := range h.groups {
			layers = append(layers, load("group_vars/"+group)...)
		}
		for _, layer := range slices.Concat(layers, h.entries, []*tree{h.own}, load("host_vars/"+h.name)) {
			h.vars, h.merged = replaced(h.vars, layer), h.merged.overlay(layer)
		}
	}
}

// variablesAt reads a file of variables, whose ending is optional, or a folder of such files.
func (r *reader) variablesAt(by Place, name string) (vars *tree) {
	for _, doc := range r.variableFiles(by, name) {
		vars = replaced(vars, doc)
	}
	return vars
}

// variableFiles returns the documents of variablesAt one by one, because hash_behaviour decides how they combine.
func (r *reader) variableFiles(by Place, name string) (vars []*tree) {
	files := append([]string{name, name + ".yml", name + ".yaml"}, r.filesBelow(by, name, 0)...)
	files = slices.DeleteFunc(files, func(file string) bool { return !r.reachable(by, file) })
	if example := cmp.Or(r.exampleOf(by, name+".yml"), r.exampleOf(by, name)); len(files) == 0 && example != "" {
		r.unread("", Place{resolve(by, example), 1, 1}, "", "the file of variables is missing, so those of this example are assumed")
		files = []string{example}
	}
	for _, file := range files {
		if text, at, ok := r.open(by, file); ok && !strings.HasPrefix(text, "$ANSIBLE_VAULT") {
			vars = append(vars, r.ansibleYAML(text, at)...)
		}
	}
	return vars
}

// reachable says that a file exists at its path or was given under it.
func (r *reader) reachable(by Place, name string) bool {
	return r.exists(by, name) || slices.ContainsFunc(r.given, func(f source) bool { return resolve(Place{}, f.at.File) == resolve(by, name) })
}

// ansibleYAML parses a file that a playbook refers to. Whether the playbook runs is not this importer's concern, so a
// file that is not valid is only named.
func (r *reader) ansibleYAML(text string, at Place) []*tree {
	var own notes
	docs := own.readYAML(text, at)
	for _, p := range own.problems {
		r.unread("", Place{p.File, p.Line, p.Col}, "", "%s", p.Message())
	}
	return docs
}
