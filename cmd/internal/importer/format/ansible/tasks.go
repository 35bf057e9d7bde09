package ansible

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file follows the plays, roles, includes, conditions and loops of a playbook.

func (p *ansibleProject) playbook(t *source.Tree, depth int) {
	for _, play := range t.Items() {
		s := p.scope()
		s.folders = []string{filepath.Dir(t.At.File)}
		if name := cmp.Or(importedPlaybook(play), play.Peek("include")); name != nil {
			if text, at, ok := p.r.Files.Open(t.At, name.Str()); !ok {
				p.r.Files.NotFound("", name.At, "import_playbook", name.Str())
			} else if depth < source.MaxDepth && !p.exhaustedBy(stepsPerFile) {
				p.playbook(cmp.Or(append(p.r.ansibleYAML(text, at), &source.Tree{})...), depth+1)
			}
		} else if len(p.hosts) > 0 {
			s.play(play)
		}
	}
}

func (s scope) play(play *source.Tree) {
	s.host, s.vars = s.hosts[0], variablesOf(play.Peek("vars"))
	s.serial, s.mayContinue = play.Has("serial"), play.Has("ignore_errors") || play.Has("vars_prompt")
	pattern := source.Words(s.resolved(play.Peek("hosts")))
	s.pattern, s.playHosts = pattern, s.hostsOfPattern(pattern)
	switch {
	case len(s.playHosts) > 0:
	case deployment.Loopback(pattern):
		s.playHosts = s.hosts[:1] // its tasks may still create topics or Kubernetes resources
	case s.assumed || strings.Contains(pattern, source.Opaque):
		s.playHosts = s.hostsFor(pattern)
	case len(s.namedHosts(pattern)) > 0 && !product.Companion.MatchString(pattern) && !otherPlaybook.MatchString(pattern) && s.groupEntries[pattern] == nil:
		s.playHosts = s.namedHosts(pattern)
		s.r.Log.Warn(play.PlaceOf("hosts"), "hosts", "the inventory has no such group, so the hosts of a group with a similar name are assumed")
	default:
		s.r.Log.Skip(play.PlaceOf("hosts"), source.Short(pattern), "no host of the inventory matches this play")
		return
	}
	for _, name := range play.Peek("vars_files").Scalars() {
		s.vars = s.combined(s.vars, s.r.variablesAt(play.At, s.resolved(name).Text))
	}
	var roles []func()
	for _, entry := range play.Items("roles") { // the variables of each role are visible to the whole play
		if folder := s.findRole(entry); folder != "" {
			in := s.inRole(folder)
			s.defaults, s.vars = in.defaults, in.vars
		}
		roles = append(roles, func() { s.roleEntry(s.playHosts, entry, "") })
	}
	s.tasks(s.playHosts, play.Items("pre_tasks"))
	for _, role := range roles {
		role()
	}
	s.tasks(s.playHosts, slices.Concat(play.Items("tasks"), play.Items("post_tasks"), play.Items("handlers")))
	for _, h := range s.playHosts {
		h.last = s
	}
}

// variablesOf returns vars:, which can be a list of mappings.
func variablesOf(t *source.Tree) *source.Tree {
	out := source.Replaced(t, nil)
	for _, element := range t.Items() {
		out = source.Replaced(out, element)
	}
	return out
}

func (s scope) roleName(entry *source.Tree) string {
	return s.resolved(cmp.Or(entry.Peek("role"), entry.Peek("name"), entry)).Str()
}

// findRole returns the folder of a role, or "".
func (s scope) findRole(entry *source.Tree) string {
	name, base := s.roleName(entry), source.InFolderOf(s.folders[len(s.folders)-1])
	candidates := []string{"roles/" + name, name, "../roles/" + name, "../" + name, "../../roles/" + name}
	if product.Name.MatchString(name) || !jinja.Name.MatchString(name) { // the repository is the role
		candidates = append(candidates, ".", "..")
	}
	// its scenarios test the role above
	if slices.Contains(s.r.Files.Entries(base, "../.."), "molecule/") && (product.Name.MatchString(name) || deployment.UnresolvedName(name)) {
		candidates = append(candidates, "../..")
	}
	for _, folder := range candidates {
		if s.r.isRole(base, folder) || (strings.HasSuffix(folder, "roles/"+name) && len(s.r.Files.Entries(base, folder)) > 0) {
			return source.Resolve(base, folder)
		}
	}
	return ""
}

// inRole returns the scope with the variables and the folder of a role.
func (s scope) inRole(folder string) scope {
	at := source.InFolderOf(folder)
	s.defaults, s.vars = s.combined(s.defaults, s.r.variablesAt(at, "defaults/main")), s.combined(s.vars, s.r.variablesAt(at, "vars/main"))
	s.folders = append([]string{folder}, s.folders...)
	return s
}

// roleEntry evaluates an entry of roles: or of a role's dependencies, or the arguments of include_role. Only the
// latter can name another file of tasks than the main one.
func (s scope) roleEntry(hosts []*ansibleHost, entry *source.Tree, tasks string) {
	if len(hosts) == 0 {
		return
	}
	s.host = hosts[0]
	folder, name := s.findRole(entry), s.roleName(entry)
	if !product.Companion.MatchString(name) {
		if model := product.Name.FindString(name); model != "" && s.condition(entry) != source.Fails {
			s.deploys[model] = cmp.Or(s.deploys[model], entry.At)
		}
		for _, h := range hosts {
			h.mention(name, entry.At)
		}
	}
	if folder == "" {
		if group := product.ServerRole.FindString(name); group != "" && !product.Companion.MatchString(name) {
			s.expected[group] = hosts
			for _, h := range hosts {
				h.facts = source.Replaced(h.facts, source.Replaced(entry, entry.Peek("vars")))
			}
			s.r.Log.Unread(product.Name.FindString(name), entry.At, source.Short(name), "the role is not among the files, so what it configures is not known")
		} else if deployment.UnresolvedName(name) {
			s.r.Log.Unread("", entry.At, "role", "the role is not among the files, so what it configures is not known")
		}
		return
	}
	if file := "tasks/" + tasks; tasks != "" && product.ServerRole.MatchString(name) &&
		!slices.ContainsFunc([]string{file, file + ".yml", file + ".yaml"}, func(file string) bool {
			return s.r.Files.Exists(source.InFolderOf(folder), file)
		}) {
		s.r.Files.NotFound("", entry.At, "tasks_from", source.Revealed(tasks))
	}
	params := source.Replaced(entry, entry.Peek("vars"))
	params.Keys, params.Index = slices.DeleteFunc(params.Keys, func(k source.Key) bool { return taskKeyword.MatchString(k.Name) || k.Name == "role" }), nil
	s.params = source.Replaced(s.params, params)
	in := s.inRole(folder)
	s.mayContinue = s.mayContinue || in.excusesFailure(entry) || in.condition(entry) == source.Unsure
	s.role(slices.DeleteFunc(slices.Clone(hosts), func(h *ansibleHost) bool {
		in.host = h
		return in.condition(entry) == source.Fails
	}), folder, cmp.Or(tasks, "main"))
}

func (s scope) role(hosts []*ansibleHost, folder, tasks string) {
	s.Depth += 4
	if s.Depth > jinja.MaxDepth/2 || s.exhausted() {
		return
	}
	in := s.inRole(folder)
	for _, entry := range s.r.variablesAt(source.InFolderOf(folder), "meta/main").Items("dependencies") {
		in.roleEntry(hosts, entry, "")
	}
	for _, name := range []string{"tasks/" + tasks, "tasks/" + tasks + ".yml", "tasks/" + tasks + ".yaml", "handlers/main.yml", "handlers/main.yaml"} {
		if s.r.Files.Exists(source.InFolderOf(folder), name) {
			text, at, _ := s.r.Files.Open(source.InFolderOf(folder), name)
			in.tasks(hosts, cmp.Or(s.r.ansibleYAML(text, at)...).Items())
		}
	}
	for _, h := range hosts {
		for _, model := range source.SortedKeys(product.Tables()) {
			in.host = h
			h.named[model] = cmp.Or(h.named[model], in.namedVersion(model))
		}
	}
}

// findFile looks for a file as Ansible does: in a folder of the role, in the role, and next to the playbook.
func (s scope) findFile(name string, subfolders ...string) (source.File, bool) {
	for _, folder := range s.folders {
		for _, subfolder := range append(subfolders, ".") {
			if file := path.Join(subfolder, name); !path.IsAbs(name) && s.r.reachable(source.InFolderOf(folder), file) {
				s.exhaustedBy(stepsPerFile) // the caller stops at its next step
				text, at, _ := s.r.Files.Open(source.InFolderOf(folder), file)
				return source.File{At: at, Text: text}, true
			}
		}
	}
	if base := path.Base(name); base != name && !strings.Contains(base, source.Opaque) { // a path on the author's machine
		return s.findFile(base, subfolders...)
	}
	return source.File{}, false
}

// tasks evaluates each task for all hosts before the next, so that one host can use the facts of another.
func (s scope) tasks(hosts []*ansibleHost, list []*source.Tree) {
	for _, t := range list {
		for _, s.host = range hosts {
			if !s.exhausted() && s.Depth < jinja.MaxDepth/2 && !slices.Contains(t.Peek("tags").Texts(), "never") {
				s.task(t)
			}
		}
	}
}

var taskKeyword = source.AnyOf(`name when register tags become\w* sudo\w* loop\w* with_\w+ vars args notify listen ignore_\w+ \w+_when delegate_\w+ run_once
	environment no_log until retries delay check_mode diff async poll any_errors_fatal remote_user connection throttle timeout rescue always
	collections module_defaults debugger static always_run tasks_from`)

// harmlessModule matches the modules that only report, wait or prepare the operating system.
var harmlessModule = source.AnyOf(`debug meta pause ping setup gather_facts \w+_(facts|info) stat find slurp fetch getent wait_for\w* user group hostname
	timezone sysctl selinux seport sefcontext pam_limits firewalld ufw iptables cron acl alternatives authorized_key known_hosts \w+_key pip tempfile
	\w*(cert|keystore|openssl|x509)\w* docker_(network|volume|image|login|prune|swarm)\w* podman_(network|volume|image|login) helm_(repository|plugin)
	rabbitmq_(user\w*|feature_flag) kafka_(acls?|users?|quotas) archive mount filesystem parted lvg lvol reboot`)

// mention notes the product that a role or a task on the host names.
func (h *ansibleHost) mention(text string, at source.Place) {
	h.NoteSteps(text)
	model := product.ServerRole.FindString(strings.ToLower(text))
	if model == "zookeeper" {
		model = "kafka"
	}
	h.concerns[model] = cmp.Or(h.concerns[model], at)
}

func (s scope) task(t *source.Tree) {
	i := slices.IndexFunc(t.Pairs(), func(k source.Key) bool { return !taskKeyword.MatchString(k.Name) })
	s.once = s.once || (t.Has("run_once") && jinja.Bool(s.resolved(t.Peek("run_once"))) != source.Fails)
	s.delegate = cmp.Or(t.Peek("delegate_to"), s.delegate)
	if name := t.Str("register"); name != "" {
		defer s.register(name, t)
	}
	if i < 0 {
		return
	}
	module := t.Keys[i]
	if module.Name == "action" || module.Name == "local_action" { // the module is the first word
		name, rest, _ := strings.Cut(cmp.Or(module.Value.Str(), module.Value.Str("module")), " ")
		module.Name = name
		if module.Value.Kind == source.Scalar {
			module.Value = &source.Tree{Text: rest, At: module.Value.At, From: module.Value.From}
		}
	}
	name := module.Name[strings.LastIndexByte(module.Name, '.')+1:]
	if harmlessModule.MatchString(name) {
		return
	}
	s.runLoop(t, module, name)
}

// runLoop runs a module for each item for which the task's condition may hold.
func (s scope) runLoop(t *source.Tree, module source.Key, name string) {
	run := modules[name]
	if run == nil {
		run = (*task).unknown
	}
	if name != "block" && name != "fail" && name != "assert" {
		module.Value.Walk(func(t *source.Tree) { s.host.mention(t.Text, module.At) })
	}
	s.vars = s.combined(s.vars, variablesOf(t.Peek("vars")))
	s.mayContinue = s.mayContinue || s.excusesFailure(t)
	for _, element := range s.loop(t) {
		each := s
		if element != nil {
			each.Locals = source.Replaced(s.Locals, source.Object(t.At, cmp.Or(t.Str("loop_control", "loop_var"), "item"), element))
		}
		if holds := each.condition(t); holds != source.Fails && !s.exhausted() {
			each.doubtful, each.guarded = each.doubtful || holds == source.Unsure, each.guarded || (name == "block" && t.Has("when"))
			if steersPlay.MatchString(name) || each.chooseHost(t) {
				run(&task{each, t, module})
			}
		}
	}
}

// steersPlay matches the modules that set variables or lead to other tasks. They are evaluated for every host.
var steersPlay = source.AnyOf(`block set_fact add_host group_by (include|import)\w*`)

// onceTask identifies a task with run_once in a play.
type onceTask struct {
	at      source.Place
	pattern string
}

// chooseHost applies run_once and delegate_to, and reports whether the task runs for this host. What is prepared on the
// control machine counts for every host, because later tasks copy it there.
func (s *scope) chooseHost(t *source.Tree) bool {
	target := s.resolved(cmp.Or(s.delegate, &source.Tree{})).Str()
	if (target != "" && deployment.Loopback(target)) || t.Has("local_action") {
		return true
	}
	if id := (onceTask{t.At, s.pattern}); s.once && !s.serial {
		s.ranOn[id] = cmp.Or(s.ranOn[id], s.host)
		if s.ranOn[id] != s.host {
			return false
		}
	}
	if i := slices.IndexFunc(s.hosts, func(h *ansibleHost) bool { return h.Name == target }); i >= 0 {
		there := *s.host // it keeps its variables
		there.Host, there.origin, s.host = s.hosts[i].Host, s.host, &there
	}
	return true
}

// register gives a variable the result of a task. It is not known, except that a new cluster id differs from host to host.
func (s scope) register(name string, t *source.Tree) {
	result := &source.Tree{Text: source.Opaque, Tag: jinja.ResultTag}
	t.Walk(func(t *source.Tree) {
		if strings.HasSuffix(strings.TrimSpace(t.Text), " random-uuid") && !strings.ContainsAny(t.Text, "|;\n") && !s.once {
			result.Keys = []source.Key{{Name: "stdout", Value: jinja.TextOf(fmt.Sprintf("%022d", slices.Index(s.hosts, s.host)))}}
		}
	})
	if t.Has("when") || s.doubtful || s.guarded {
		result.Keys = nil
	}
	s.host.facts.Set(source.Key{Name: name, Value: result})
}

// loop returns the items of a task; one that is nil if it has no loop.
func (s scope) loop(t *source.Tree) []*source.Tree {
	for _, k := range t.Keys {
		if k.Name != "loop" && !strings.HasPrefix(k.Name, "with_") {
			continue
		}
		over := s.resolved(k.Value)
		if over.Kind == source.Scalar && jinja.Name.FindString(over.Text) == over.Text { // older versions need no braces
			over = cmp.Or(s.variable(over.Text), jinja.ListOf([]*source.Tree{over}))
		}
		switch k.Name {
		case "loop", "with_list":
			return jinja.ElementsOf(over)
		case "with_items":
			return jinja.ElementsOf(s.jinja().Apply("flatten", over, jinja.NumberOf(1)))
		case "with_indexed_items":
			out := jinja.ElementsOf(over)
			for i, element := range out {
				out[i] = jinja.ListOf([]*source.Tree{{Text: strconv.Itoa(i), Tag: jinja.NumberTag}, element})
			}
			return out
		case "with_sequence":
			return jinja.ElementsOf(s.jinja().Budgeted(jinja.ListOf(sequence(source.Words(over)))))
		case "with_fileglob":
			return s.matchingFiles(over.Texts())
		case "with_dict":
			return jinja.ElementsOf(s.jinja().Apply("dict2items", over))
		case "with_subelements":
			return jinja.ElementsOf(s.jinja().Apply("subelements", s.jinja().Member(over, "0"), s.jinja().Member(over, "1")))
		case "with_nested", "with_together":
			name := map[string]string{"with_nested": "product", "with_together": "zip"}[k.Name]
			return jinja.ElementsOf(s.jinja().Apply(name, s.jinja().Member(over, "0"), s.jinja().Member(over, "1")))
		}
		return jinja.ElementsOf(nil)
	}
	return []*source.Tree{nil}
}

var sequenceOption = lazyregexp.New(`(start|end|count)=(\d+)(?:\s|$)`)

// sequence returns the items of with_sequence.
func sequence(text string) (out []*source.Tree) {
	n := map[string]int{"start": 1}
	for _, m := range sequenceOption.FindAllStringSubmatch(text, -1) {
		n[m[1]], _ = strconv.Atoi(m[2])
	}
	if strings.TrimSpace(sequenceOption.ReplaceAllString(text, "")) != "" {
		return jinja.ElementsOf(nil)
	}
	for i := range min(cmp.Or(n["count"], n["end"]-n["start"]+1), source.MaxElements+1) {
		out = append(out, jinja.TextOf(strconv.Itoa(n["start"]+i)))
	}
	return out
}

// matchingFiles returns the items of with_fileglob: paths that findFile finds.
func (s scope) matchingFiles(patterns []string) (out []*source.Tree) {
	for _, pattern := range patterns {
		folder, glob := path.Split(pattern)
		var found []string
		for _, base := range s.folders {
			for _, sub := range []string{path.Join("files", folder), path.Join(".", folder), path.Base(folder)} {
				for _, name := range s.r.Files.List(source.InFolderOf(base), sub) {
					if source.MatchesGlob(glob, name) && !slices.Contains(found, name) {
						found, out = append(found, name), append(out, jinja.TextOf(path.Join(sub, name)))
					}
				}
			}
		}
	}
	return out
}

var identifier = lazyregexp.New(`\w+`)

// condition evaluates when:. One about the result of a task or about the operating system only avoids repeated work or
// chooses among equivalent tasks, so it is taken to hold.
func (s scope) condition(t *source.Tree) source.Status {
	holds := source.Succeeds
	for _, c := range t.Peek("when").Scalars() {
		one := s.outcomeOf(c)
		if one == source.Unsure && s.needsRun(c) {
			one = source.Succeeds
		}
		holds = source.Both(holds, one)
	}
	return holds
}

// outcomeOf evaluates one condition.
func (s scope) outcomeOf(c *source.Tree) source.Status {
	return s.jinja().Condition(c)
}

// needsRun says that a condition refers to a gathered fact or to the result of a task.
func (s scope) needsRun(c *source.Tree) bool {
	return slices.ContainsFunc(identifier.FindAllString(c.Text, -1), func(name string) bool {
		return strings.HasPrefix(name, "ansible_") || cmp.Or(s.host.facts.Peek(name), c).Tag == jinja.ResultTag
	})
}
