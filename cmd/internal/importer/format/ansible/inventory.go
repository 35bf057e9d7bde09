package ansible

import (
	"cmp"
	"fmt"
	"net"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file reads Ansible's inventories.

// serverGroups matches the usual names of groups of servers; the first two submatches are Kafka's and RabbitMQ's.
const serverGroups = `(?i:(kafka(?:[_-]?(?:broker|server|node|cluster|host|combined|kraft|controller)s?)*|brokers)|` +
	`(rabbit(?:mq)?(?:[_-]?(?:broker|server|node|cluster|host|master|slave|primary|replica)s?)*)|(?:zookeeper|` +
	`zk)s?(?:[_-]?(?:server|node|cluster|host)s?)?)`

var (
	serverGroup   = lazyregexp.New("^" + serverGroups + "$")
	iniInventory  = lazyregexp.New(`(?m)^\[` + serverGroups + `(:children)?\]|^([\w.\[\]:-]+[ \t].*\b)?ansible_\w+=`)
	inventoryName = lazyregexp.New(`(?i)(^|/)(hosts|inv\w*)[^/]*$|invent\w+/`)
	hostLine      = lazyregexp.New(`^[\w.\[\]:-]+(\s+\w+=.*|\s+[#;].*)?$`)
	hostRange     = lazyregexp.New(`\[(\d+):(\d+)\]`)
)

// IsInventory recognises the groups of an inventory.
func IsInventory(t *source.Tree) bool {
	return t.Has("all", "children") || slices.ContainsFunc(t.Pairs(), func(k source.Key) bool {
		hosts := slices.Concat(k.Value.Pairs("hosts"), k.Value.Pairs("children"))
		named := k.Name == "all" || serverGroup.MatchString(k.Name) || inventoryName.MatchString(k.At.File)
		return len(hosts) > 0 && (named || hosts[0].Value.Has("ansible_host"))
	})
}

// ReadINI reads an inventory in INI form into the tree that its YAML form has. It returns nil for any other text.
func ReadINI(text string, at source.Place) *source.Tree {
	if ending := path.Ext(at.File); (!iniInventory.MatchString(text) && !inventoryName.MatchString(at.File)) || ending == ".yml" || ending == ".yaml" {
		return nil
	}
	if !source.Settings.Allows(text) { // the reader of settings refuses it
		return nil
	}
	root, section := source.Object(at), []string{"ungrouped", "hosts"}
	for i, line := range strings.Split(text, "\n") {
		where, line := at.Below(i, line), strings.TrimSpace(line)
		entry, fields := source.Object(where), []string{line}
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
			fields = shell.TextsOf(shell.CommandOf(&source.Tree{Text: line}))
		}
		for _, pair := range fields {
			if name, value, ok := strings.Cut(pair, "="); ok {
				entry.Set(source.Key{Name: strings.TrimSpace(name), At: where, Value: iniValue(source.Unquoted(strings.TrimSpace(value)), where)})
			}
		}
		if section[1] != "vars" {
			entry = source.Nested(fields[:1], entry)
		}
		addEntry(root, section, entry)
	}
	if !slices.ContainsFunc(root.Keys, func(k source.Key) bool { return k.Value.Has("hosts") }) {
		return nil
	}
	return root
}

// addEntry merges a mapping into the one at a path. Unlike Overlay it does not copy, so a long inventory takes linear time.
func addEntry(t *source.Tree, path []string, entry *source.Tree) {
	for _, name := range path {
		below := cmp.Or(t.Peek(name), source.Object(entry.At))
		t.Set(source.Key{Name: name, At: entry.At, Value: below})
		t = below
	}
	for _, k := range entry.Keys {
		k.Value = t.Peek(k.Name).Overlay(k.Value)
		t.Set(k)
	}
}

var collectionLiteral = lazyregexp.New(`^[{\[]\s*['"].*[}\]]$`)

// iniValue reads the value of a variable. A Python dict or list of strings is also valid YAML.
func iniValue(text string, at source.Place) *source.Tree {
	if collectionLiteral.MatchString(text) {
		var own source.Notes
		if docs := own.ReadYAML(text, at); len(docs) == 1 && len(own.Problems) == 0 {
			return docs[0]
		}
	}
	t := &source.Tree{Text: text, At: at}
	if source.Digits.MatchString(text) {
		t.Tag = jinja.NumberTag
	}
	return t
}

// ansibleHost is a host of an inventory.
type ansibleHost struct {
	*host.Host
	groups   []string                   // a parent comes before its children
	own      *source.Tree               // the variables in its entries
	vars     *source.Tree               // with those of its groups, group_vars and host_vars
	entries  []*source.Tree             // own, entry by entry
	merged   *source.Tree               // vars with hash_behaviour=merge
	facts    *source.Tree               // that tasks set
	named    map[string]product.Version // by product, what the variables of its roles say
	concerns map[string]source.Place    // by product, the first task or role that mentions it
	origin   *ansibleHost               // for which a delegated task runs on this machine
	last     scope                      // of its last play
}

// inventory is the hosts and groups of inventories.
type inventory struct {
	hosts        []*ansibleHost
	members      map[string][]*ansibleHost // by group
	groupEntries map[string]*source.Tree   // of the groups
}

func (r *Reader) inventoryOf(files []*source.Tree) *inventory {
	inv := &inventory{members: map[string][]*ansibleHost{}, groupEntries: map[string]*source.Tree{}}
	var order []string
	var define func(groups *source.Tree)
	define = func(groups *source.Tree) {
		for _, k := range groups.Pairs() {
			if inv.groupEntries[k.Name] == nil {
				order = append(order, k.Name)
			}
			inv.groupEntries[k.Name] = inv.groupEntries[k.Name].Overlay(k.Value)
			define(k.Value.Peek("children"))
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
func (r *Reader) addGroup(inv *inventory, groups []string, seen map[string]bool) {
	group := inv.groupEntries[groups[len(groups)-1]]
	for _, entry := range group.Pairs("hosts") {
		for _, name := range hostNames(entry.Name) {
			h := inv.host(name)
			if h == nil && len(inv.hosts) < 5*source.MaxServers {
				h = &ansibleHost{Host: r.hosts.NewHost(name, entry.At), facts: &source.Tree{Kind: source.Mapping},
					named: map[string]product.Version{}, concerns: map[string]source.Place{}}
				inv.hosts = append(inv.hosts, h)
			} else if h == nil {
				return
			}
			h.own, h.entries = source.Replaced(h.own, entry.Value), append(h.entries, entry.Value)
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
	for _, child := range group.Pairs("children") {
		if !seen[child.Name] && len(groups) <= 2*source.MaxDepth {
			seen[child.Name] = true
			r.addGroup(inv, append(slices.Clip(groups), child.Name), seen)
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
	for i := range min(max(last-first, 0), source.MaxServers) + 1 {
		out = append(out, hostRange.ReplaceAllString(entry, fmt.Sprintf("%0*d", len(m[1]), first+i)))
	}
	return out
}

func (inv *inventory) host(name string) *ansibleHost {
	if i := slices.IndexFunc(inv.hosts, func(h *ansibleHost) bool { return h.Name == name }); i >= 0 {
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
			return !slices.ContainsFunc(append([]string{h.Name}, h.groups...), func(own string) bool {
				return own == name || (strings.Contains(name, "*") && source.MatchesGlob(name, own))
			})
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
func (inv *inventory) hostsOfPlays(playbooks []*source.Tree) (n int) {
	for _, playbook := range playbooks {
		for _, play := range playbook.List {
			if pattern := source.Words(play.Peek("hosts")); pattern == "" || jinja.IsTemplate(pattern) {
				return len(inv.hosts)
			} else if !deployment.Loopback(pattern) {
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
func (r *Reader) loadVariables(inv *inventory, files []source.Place) {
	loaded := map[string][]*source.Tree{}
	load := func(name string) (vars []*source.Tree) {
		for _, at := range files {
			id := source.Resolve(at, name)
			if _, known := loaded[id]; !known {
				loaded[id] = r.variableFiles(at, name)
			}
			vars = append(vars, loaded[id]...)
		}
		return vars
	}
	for _, h := range inv.hosts {
		var layers []*source.Tree
		for _, group := range h.groups {
			layers = append(layers, inv.groupEntries[group].Peek("vars"))
		}
		for _, group := range h.groups {
			layers = append(layers, load("group_vars/"+group)...)
		}
		for _, layer := range slices.Concat(layers, h.entries, []*source.Tree{h.own}, load("host_vars/"+h.Name)) {
			h.vars, h.merged = source.Replaced(h.vars, layer), h.merged.Overlay(layer)
		}
	}
}

// variablesAt reads a file of variables, whose ending is optional, or a folder of such files.
func (r *Reader) variablesAt(by source.Place, name string) (vars *source.Tree) {
	for _, doc := range r.variableFiles(by, name) {
		vars = source.Replaced(vars, doc)
	}
	return vars
}

// variableFiles returns the documents of variablesAt one by one, because hash_behaviour decides how they combine.
func (r *Reader) variableFiles(by source.Place, name string) (vars []*source.Tree) {
	files := append([]string{name, name + ".yml", name + ".yaml"}, r.Files.FilesBelow(by, name, 0)...)
	files = slices.DeleteFunc(files, func(file string) bool { return !r.reachable(by, file) })
	if example := cmp.Or(r.nearby.ExampleOf(by, name+".yml"), r.nearby.ExampleOf(by, name)); len(files) == 0 && example != "" {
		r.Log.Assume("", source.StartOf(source.Resolve(by, example)), "",
			"the file of variables is missing, so those of this example are assumed")
		files = []string{example}
	}
	for _, file := range files {
		if text, at, ok := r.Files.Open(by, file); ok && !strings.HasPrefix(text, "$ANSIBLE_VAULT") {
			vars = append(vars, r.ansibleYAML(text, at)...)
		}
	}
	return vars
}

// reachable says that a file exists at its path or was given under it.
func (r *Reader) reachable(by source.Place, name string) bool {
	return r.Files.Exists(by, name) ||
		slices.ContainsFunc(r.Files.Given, func(f source.File) bool { return source.Resolve(source.Place{}, f.At.File) == source.Resolve(by, name) })
}

// ansibleYAML parses a file that a playbook refers to. Whether the playbook runs is not this importer's concern, so a
// file that is not valid is only named.
func (r *Reader) ansibleYAML(text string, at source.Place) []*source.Tree {
	var own source.Notes
	docs := own.ReadYAML(text, at)
	for _, p := range own.Problems {
		r.Log.Unread("", source.Place{File: p.File, Line: p.Line, Col: p.Col}, "", "%s", p.Text)
	}
	return docs
}
