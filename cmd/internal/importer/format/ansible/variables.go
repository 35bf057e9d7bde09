package ansible

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file looks up the variables of a task in Ansible's order.

// Limits of the evaluation of one project.
const (
	maxJinjaSteps = 3_000_000
	stepsPerFile  = 200 // what opening and parsing a file counts as
)

// scope is where a task or a template is evaluated.
type scope struct {
	*ansibleProject
	jinja.State
	host      *ansibleHost
	playHosts []*ansibleHost
	pattern   string         // of the play's hosts
	defaults  *source.Tree   // of roles; the inventory overrides them
	vars      *source.Tree   // of the play, its roles and tasks
	params    *source.Tree   // of a role or an include; they override facts
	folders   []string       // in which files are looked for, the innermost first
	pending   []*source.Tree // the definitions that are being evaluated
	once      bool           // an enclosing task has run_once
	guarded   bool           // an enclosing block has a condition
	delegate  *source.Tree   // delegate_to of the task or of an enclosing block
	serial    bool           // the play runs in batches, and so repeats a task with run_once
	doubtful  bool           // an enclosing condition could not be evaluated

	mayContinue bool // a task that fails may not stop the play; see excusesFailure

}

func (p *ansibleProject) scope() scope {
	return scope{ansibleProject: p, playHosts: p.hosts, folders: []string{filepath.Dir(p.at.File)}}
}

// exhausted counts a step, and reports whether there were too many.
func (p *ansibleProject) exhausted() bool { return p.exhaustedBy(1) }

func (p *ansibleProject) exhaustedBy(steps int) bool {
	before := p.steps
	p.steps += steps
	if before < maxJinjaSteps && p.steps >= maxJinjaSteps {
		p.r.Log.OverLimit("", p.at, source.TooLong)
	}
	return p.steps >= maxJinjaSteps || p.r.Budget.Exceeded
}

// layers returns the definitions of variables, the strongest first.
func (s scope) layers() []*source.Tree {
	return []*source.Tree{s.params, s.host.facts, s.vars, s.host.vars, s.defaults}
}

var interfaceFact = lazyregexp.New(`^ansible_(default_ipv4|all_ipv4_addresses|e(th|n)\w+|bond\d)$`)

// variable returns the value of a variable; nil if it is undefined.
func (s scope) variable(name string) *source.Tree {
	if t := s.Locals.Peek(name); t != nil {
		return t
	}
	for i, layer := range s.layers() {
		if t := layer.Peek(name); t != nil && !slices.Contains(s.pending, t) && (name != "ansible_host" || t.Text != "") {
			s.pending = append(slices.Clip(s.pending), t)
			if s.merges {
				for _, weaker := range s.layers()[i+1:] {
					t = weaker.Peek(name).Overlay(t)
				}
			}
			return s.resolved(t)
		}
	}
	return s.builtinVariable(name)
}

// builtinVariable returns a fact or a variable that Ansible defines; nil for any other name.
func (s scope) builtinVariable(name string) *source.Tree {
	switch h := cmp.Or(s.host.origin, s.host); name {
	case "inventory_hostname", "ansible_fqdn", "ansible_nodename":
		return jinja.TextOf(h.Name)
	case "ansible_host":
		return cmp.Or(s.resolved(h.vars.Peek("ansible_ssh_host")), jinja.TextOf(h.Name))
	case "ansible_ssh_host":
		return s.variable("ansible_host")
	case "inventory_hostname_short", "ansible_hostname":
		return jinja.TextOf(deployment.ShortHost(h.Name))
	case "group_names":
		return jinja.TextList(slices.DeleteFunc(slices.Clone(h.groups), func(name string) bool { return name == "all" }))
	case "play_hosts", "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch":
		return namesOf(s.playHosts)
	case "hostvars", "groups", "omit":
		return &source.Tree{Tag: "!" + name}
	case "ansible_facts":
		return &source.Tree{Text: h.Name, Tag: jinja.HostTag}
	case "ansible_check_mode":
		return jinja.BoolOf(source.Fails)
	case "ansible_managed":
		return jinja.TextOf("")
	case "role_path", "playbook_dir":
		return jinja.TextOf(".")
	}
	if interfaceFact.MatchString(name) {
		return &source.Tree{Text: s.variable("ansible_host").Str(), Tag: jinja.AddressTag}
	} else if strings.HasPrefix(name, "ansible_") {
		return jinja.Unknown()
	}
	return nil
}

// variableOf returns a variable or a fact of another host.
func (s scope) variableOf(host, name string) *source.Tree {
	s.host, s.Locals, s.params = s.inventory.host(host), nil, nil
	if s.host == nil {
		return jinja.Unknown()
	}
	if fact := "ansible_" + name; interfaceFact.MatchString(fact) || slices.Contains([]string{"hostname", "fqdn", "os_family", "distribution"}, name) {
		return cmp.Or(s.variable(name), s.variable(fact))
	}
	return s.variable(name)
}

func namesOf(hosts []*ansibleHost) *source.Tree {
	var names []string
	for _, h := range hosts {
		names = append(names, h.Name)
	}
	return jinja.TextList(names)
}

// group returns the names of a group's hosts; nil if there is no such group.
func (s scope) group(name string) *source.Tree {
	if s.assumed {
		return namesOf(s.hosts)
	}
	for _, name := range []string{name, strings.ReplaceAll(name, "-", "_")} { // checkGroup warns of the second
		if s.groupEntries[name] != nil || name == "all" {
			return namesOf(s.members[name])
		}
	}
	if s.pattern != "" && len(s.hostsOfPattern(s.pattern)) == 0 && len(s.namedHosts(name)) > 0 { // as for the play
		return namesOf(s.namedHosts(name))
	}
	return nil
}

var (
	neededGroup  = lazyregexp.New(`\bgroups(?:\[\s*['"]([\w-]+)['"]\s*\]|\.(\w+))`)
	guardedValue = lazyregexp.New(`\b(default|d|if)\b`)
)

// checkGroup warns of an expression or a loop that needs a group of servers which the inventory does not have.
func (s scope) checkGroup(expression string, at source.Place) {
	m := neededGroup.FindStringSubmatch(expression)
	if m == nil || s.assumed || s.UnsureBranch || s.doubtful || guardedValue.MatchString(expression) {
		return
	}
	if name := m[1] + m[2]; serverGroup.MatchString(name) && s.groupEntries[name] == nil {
		s.r.Log.Assume("", at, name, "the inventory has no such group, so the play fails unless a task or another inventory adds it; it is simulated as succeeding")
	}
}

// names returns the names of all variables that files define.
func (s scope) names() (out []string) {
	for _, layer := range s.layers() {
		for _, k := range layer.Pairs() {
			out = append(out, k.Name)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// namedVersion returns the version that a variable names: in a download, or as PRODUCT_version.
func (s scope) namedVersion(model string) (v product.Version) {
	for _, name := range s.names() {
		plain := strings.EqualFold(strings.ReplaceAll(name, "_", ""), model+"version")
		if !plain && !strings.Contains(name, model) {
			continue
		}
		t := s.variable(name)
		if found := product.Download.FindStringSubmatch(t.Str()); found != nil && strings.HasPrefix(found[0], model) {
			return product.Version{Written: found[1], Number: found[1], At: t.At}
		} else if number := product.PlainVersion(model, t); plain && number.Number != "" {
			v = number
		}
	}
	return v
}

// guessedSettings returns the variables that are named like a setting, as kafka_min_insync_replicas is.
func (s scope) guessedSettings(model string) (out source.Items) {
	for _, name := range s.names() {
		setting, prefixed := strings.CutPrefix(name, model+"_")
		if model == "kafka" {
			setting = product.SettingName(setting)
		}
		if prefixed && (product.Tables()[model].Find(models.Broker, setting) != nil ||
			(slices.Contains(product.KafkaIdentity, setting) && !strings.HasSuffix(setting, ".id"))) {
			if t := s.variable(name); t.Kind == source.Scalar {
				out = append(out, source.Item{Name: setting, Value: source.Revealed(t.Text), At: t.At, As: name, Guessed: true})
			}
		}
	}
	return out
}

var declaresState = lazyregexp.New(`^(kafka_\w*topics|topics|rabbitmq_\w*(queues|policies))(_\w+)?$`)

// checkDeclarations names the variables from which a role that was not read creates topics, queues or policies.
func (s scope) checkDeclarations() {
	for _, layer := range s.layers() {
		for _, k := range layer.Pairs() {
			if declaresState.MatchString(k.Name) && len(k.Value.List)+len(k.Value.Keys) > 0 {
				s.r.Log.Unread("", k.At, k.Name, "the topics, queues or policies that a role creates from this variable were not read")
			}
		}
	}
}

// jinja returns the evaluator of templates in the scope.
func (s scope) jinja() jinja.Evaluator {
	return jinja.New(templateScope{s}, s.State, s.r.Budget, s.r.Log)
}

// resolved returns a copy of a value with the templates in it evaluated.
func (s scope) resolved(t *source.Tree) *source.Tree { return s.jinja().Resolved(t) }

// templateScope implements jinja.Environment.
type templateScope struct{ s scope }

func (t templateScope) in(state jinja.State) scope {
	t.s.State = state
	return t.s
}

func (t templateScope) Variable(state jinja.State, name string) *source.Tree {
	return t.in(state).variable(name)
}

func (t templateScope) HostVariable(state jinja.State, host, name string) *source.Tree {
	return t.in(state).variableOf(host, name)
}

func (t templateScope) Group(name string) *source.Tree { return t.s.group(name) }

func (t templateScope) MayEqual(text, other string) bool {
	return t.s.assumed && text == assumedHost+"1" && !strings.HasPrefix(other, assumedHost)
}

func (t templateScope) File(name string) (source.File, bool) {
	return t.s.findFile(name, "templates", "files", "tasks", "../templates")
}

func (t templateScope) Check(state jinja.State, expression string, at source.Place) {
	t.in(state).checkGroup(expression, at)
}

func (t templateScope) Exhausted(steps int) bool { return t.s.exhaustedBy(steps) }
