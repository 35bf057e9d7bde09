package importer

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/override"
	"github.com/compose-spec/compose-go/v2/template"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file resolves Compose files as docker compose does. The rules for variables, .env files and merging are those
// of compose-go, the reference implementation. Its loader is not used, because it rejects public projects that can be
// read, mostly for a variable or a file that is not in the repository, and because its result has no line numbers.
// TestComposeAgreesWithItsLoader measures the first and compares the results; docs/audit.md has the figures.

// project is a Compose file with the files that override it and those that it includes.
type project struct {
	at                        Place
	env                       map[string]string
	envFile                   string             // the name of the file that stands in for a missing .env
	filled                    map[Place]bool     // the lines that refer to one of env
	fromShell                 map[Place][]string // by value, the variables that neither env nor a default fills in
	services                  *tree              // by name, after interpolation and merging
	configs, secrets, volumes *tree
	script                    *container // the script that starts the services with docker run; nil for a Compose file

	dir string // the folder of the Compose file on the script's host

	names        []string            // all by which the containers can be reached
	networks     *tree               // that the files declare
	aliases      map[string][]string // that links: gives to a service
	shared       map[string]bool     // the network namespaces that several services use
	partial      bool                // an included file was not read
	declares     bool                // its format demands that named volumes are declared
	open         bool                // its services can be on a network of another project
	ownAddresses bool                // a port is published on one address of the host only
}

func newProject(at Place) *project {
	return &project{at: at, services: &tree{kind: mapping}, networks: &tree{kind: mapping}, aliases: map[string][]string{}, shared: map[string]bool{}, filled: map[Place]bool{},
		fromShell: map[Place][]string{}}
}

// isCompose recognises a Compose file. Format 1 has its services at the top level.
func isCompose(t *tree) bool {
	if services := t.get("services"); services != nil && services.kind == mapping {
		return !t.has("image") && !t.has("replicaCount") && !t.has("spring")
	}
	return onlyDeclares(t) || len(t.items("include")) > 0 || len(t.keys) > 0 && !slices.ContainsFunc(t.keys, func(k key) bool {
		s := k.value
		service := s.str("image") != "" && !s.has("imageTag") || s.has("build") || s.has("extends")
		return !service && k.name != "version" && !strings.HasPrefix(k.name, "x-")
	}) && !t.has("version")
}

var declarationKey = anyOf(`version name networks volumes configs secrets services x-.*`)

// onlyDeclares says that a file has networks or volumes for the services of other files.
func onlyDeclares(t *tree) bool {
	return len(t.pairs("networks"))+len(t.pairs("volumes")) > 0 && len(t.pairs("services")) == 0 &&
		!slices.ContainsFunc(t.keys, func(k key) bool { return !declarationKey.MatchString(k.name) })
}

func servicesOf(file *tree) *tree {
	if onlyDeclares(file) || file.has("services") || file.has("include") {
		return file.get("services")
	}
	return file
}

var defaultComposeName = lazyregexp.New(`^(docker-)?compose\.ya?ml$`)

// projects merges Compose files in their order, as docker compose -f A -f B does. Files that describe different hosts
// with the same service names stay apart.
func (r *reader) projects(files []*tree) []*project {
	if len(files) == 1 {
		files = r.withOverride(files[0])
	}
	var out []*project
	perHost := publishTwice(files)
	for _, file := range files {
		if len(out) == 0 || out[len(out)-1].otherHost(file) || perHost && !isPartial(file) {
			p := newProject(file.at)
			p.env, p.envFile = r.projectVariables(file.at)
			out = append(out, p)
		}
		r.addFile(out[len(out)-1], file, 0)
	}
	return out
}

// withOverride returns a file together with the override file that Compose merges into it. For an override file, which
// may be given alone, it adds the file that it overrides.
func (r *reader) withOverride(file *tree) []*tree {
	first := func(suffix string) []*tree {
		for _, name := range []string{"compose%s.yml", "compose%s.yaml", "docker-compose%s.yml", "docker-compose%s.yaml"} {
			if text, at, ok := r.open(file.at, fmt.Sprintf(name, suffix)); ok {
				return r.readYAML(text, at)
			}
		}
		return nil
	}
	if defaultComposeName.MatchString(filepath.Base(file.at.File)) {
		return append([]*tree{file}, first(".override")...)
	}
	if !isPartial(file) {
		return []*tree{file}
	}
	base := first("")
	if len(base) > 0 {
		r.warn(file.at, "", "a service has no image, so the file is read as an override of %s", short(base[0].at.File))
	}
	return append(base, file)
}

// isPartial says that a file only adds to a service of another one.
func isPartial(file *tree) bool {
	return slices.ContainsFunc(servicesOf(file).pairs(), func(s key) bool {
		return !s.value.has("image") && !s.value.has("build") && !s.value.has("extends")
	})
}

// publishTwice says that different services in two files publish one port of a broker, so each file is for a host of its own.
func publishTwice(files []*tree) bool {
	owners := map[string]key{}
	for _, file := range files {
		for _, s := range servicesOf(file).pairs() {
			for _, port := range s.value.peek("ports").texts() {
				m := publishedPort.FindStringSubmatch(port)
				if m == nil || !brokerPort.MatchString(m[3]) {
					continue
				}
				if other, taken := owners[m[2]]; taken && other.name != s.name && other.at.File != s.at.File {
					return true
				}
				owners[m[2]] = s
			}
		}
	}
	return false
}

var identityVariable = lazyregexp.New(`(BROKER|NODE|MY|SERVER)_ID=|NODE_?NAME=`)

// otherHost says that a file defines one of the project's services again in full, for another host.
func (p *project) otherHost(file *tree) bool {
	identity := func(service *tree) string {
		out := service.str("hostname") + " " + service.str("container_name")
		for _, line := range variableList(service.get("environment")).items() {
			if identityVariable.MatchString(line.text) {
				out += " " + line.text
			}
		}
		return strings.TrimSpace(out)
	}
	return !strings.Contains(file.at.File, "override") && slices.ContainsFunc(servicesOf(file).pairs(), func(s key) bool {
		old := p.services.get(s.name)
		return old.has("image") && s.value.has("image") && (filepath.Dir(file.at.File) != filepath.Dir(p.at.File) ||
			identity(s.value) != "" && identity(s.value) != identity(old))
	})
}

// projectVariables are those of the .env file beside a Compose file, and those of files on the command line.
func (r *reader) projectVariables(at Place) (env map[string]string, example string) {
	env = map[string]string{}
	text, from, found := r.open(at, ".env")
	if !found && len(r.variables) == 0 {
		if example = r.exampleOf(at, ".env"); example != "" {
			text, from, _ = r.open(at, example)
		}
	}
	for _, it := range append(r.readEnv(text, from, nil), r.variables...) {
		env[it.name] = it.value
	}
	return env, example
}

// exampleOf returns the example that stands in for a missing file of variables; "" if there is none.
func (r *reader) exampleOf(by Place, name string) string {
	if r.refused(by, name) {
		return ""
	}
	defer r.searching()()
	folder, base := path.Split(name)
	for _, word := range []string{"example", "sample", "template", "dist", "default", "tpl"} {
		plain := strings.TrimPrefix(base, ".")
		for _, example := range []string{base + "." + word, base + "-" + word, base + "_" + word, plain + "." + word,
			plain + "-" + word, word + "." + plain, "." + word + "." + plain} {
			if r.exists(by, folder+example) {
				return folder + example
			}
		}
	}
	return ""
}

// addFile merges a file, after those that it includes, into the project.
func (r *reader) addFile(p *project, file *tree, depth int) {
	p.interpolate(file, r.budget)
	for _, entry := range file.items("include") {
		for _, name := range append(entry.scalars(), entry.get("path").scalars()...) {
			if included := r.composeFile(name, "include"); included != nil && depth < maxDepth {
				outer := p.env // an included file has its own variables, below those of the project
				p.env = r.includedVariables(entry, included.at, outer)
				r.addFile(p, included, depth+1)
				p.env = outer
			} else {
				p.partial = true
			}
		}
	}
	for _, k := range file.pairs("networks") {
		k.value = p.networks.peek(k.name).overlay(k.value)
		p.networks.set(k)
		p.open = p.open || k.value.has("external") || k.value.has("name")
	}
	services := servicesOf(file)
	if file.has("services") || depth > 0 || onlyDeclares(file) {
		services = file.get("services")
		p.declares = true
		p.configs, p.secrets, p.volumes = p.configs.overlay(file.get("configs")), p.secrets.overlay(file.get("secrets")), p.volumes.overlay(file.get("volumes"))
	}
	for _, s := range services.pairs() {
		service := r.extended(p, file, s.value, 0)
		if i := p.services.find(s.name); i >= 0 {
			s.at, service = p.services.keys[i].at, r.mergeService(p.services.keys[i].value, service)
		}
		p.services.set(key{s.name, s.at, service})
	}
}

// includedVariables returns the variables of an entry of include:.
func (r *reader) includedVariables(entry *tree, at Place, outer map[string]string) map[string]string {
	var list items
	if text, from, ok := r.open(at, ".env"); ok && !entry.has("env_file") {
		list = r.readEnv(text, from, outer)
	}
	for _, name := range entry.get("env_file").scalars() {
		if text, from, ok := r.open(name.at, name.text); ok {
			list = append(list, r.readEnv(text, from, outer)...)
		} else {
			r.notFound("", name.at, "env_file", name.text)
		}
	}
	env := map[string]string{}
	for _, it := range list {
		env[it.name] = it.value
	}
	maps.Copy(env, outer)
	return env
}

// composeFile reads a Compose file that another one names, or returns nil.
func (r *reader) composeFile(name *tree, by string) *tree {
	text, at, ok := r.open(name.at, name.text)
	if !ok {
		r.notFound("", name.at, by, name.text)
		return nil
	}
	if docs := r.readYAML(text, at); len(docs) > 0 {
		return docs[0]
	}
	return nil
}

// extended returns a service merged with the one that it extends, in this file or in another.
func (r *reader) extended(p *project, file, service *tree, depth int) *tree {
	if env := service.get("environment"); env != nil && env.kind == mapping {
		service.set(key{"environment", env.at, variableList(env)})
	}
	from := service.get("extends")
	if from == nil {
		return service
	}
	if other := from.get("file"); other != nil {
		if file = r.composeFile(other, "extends"); file == nil {
			return service
		}
		p.interpolate(file, r.budget)
	}
	base := servicesOf(file).get(from.str() + from.str("service"))
	if base == nil || depth > 2*maxDepth {
		r.unread("", from.at, "extends", "the service that this one extends is missing, or the services extend each other")
		return service
	}
	return r.mergeService(r.extended(p, file, base, depth+1), service)
}

// variableList returns environment: as a list of NAME=VALUE, each at the place of its name.
func variableList(env *tree) *tree {
	if env == nil || env.kind != mapping {
		return env
	}
	out := &tree{kind: list, at: env.at, tag: env.tag}
	for _, k := range env.keys {
		line := &tree{text: k.name, at: k.at, from: k.at}
		if k.value.kind == scalar && k.value.tag != "!reset" {
			line.text += "=" + k.value.text
		}
		out.list = append(out.list, line)
	}
	return out
}

// serviceKeys are the keys of a service that are read. Others are not merged, so that they cannot cause an error.
var serviceKeys = []string{"image", "build", "command", "entrypoint", "environment", "env_file", "volumes",
	"volumes_from", "tmpfs", "configs", "profiles", "deploy", "scale", "mem_limit", "hostname", "container_name",
	"ports", "links", "user", "working_dir", "post_start", "dockerfile", "secrets", "networks", "network_mode", "extra_hosts"}

// mergeService merges two definitions of a service by the rules of Compose.
func (r *reader) mergeService(base, over *tree) *tree {
	a, b := map[string]any{}, map[string]any{}
	for _, name := range serviceKeys {
		tag := ""
		if v := over.get(name); v != nil {
			if tag = v.tag; tag != "!reset" {
				b[name] = v.plain()
			}
		}
		if base.has(name) && tag != "!reset" && tag != "!override" {
			a[name] = base.get(name).plain()
		}
	}
	var merged any
	err := safely(func() (err error) {
		merged, err = override.ExtendService(a, b)
		return err
	})
	if err != nil {
		r.unread("", over.at, "", "this service cannot be merged with the one that it overrides or extends")
		return over
	}
	out := *placed(merged, over, base)
	out.keys, out.index = slices.Clone(out.keys), nil
	for _, k := range slices.Concat(base.pairs(), over.pairs()) {
		if !slices.Contains(serviceKeys, k.name) {
			out.set(k)
		}
	}
	out.keys, out.index = slices.DeleteFunc(out.keys, func(k key) bool { return k.name == "extends" }), nil
	return &out
}

// placed turns a merged value back into a tree. Each part gets the place of the first source that has it.
func placed(value any, sources ...*tree) *tree {
	sources = slices.DeleteFunc(sources, func(t *tree) bool { return t == nil })
	for _, s := range sources {
		if reflect.DeepEqual(s.plain(), value) {
			return s
		}
	}
	out := &tree{kind: null}
	if len(sources) > 0 {
		out.at, out.from = sources[0].at, sources[0].at
	}
	switch v := value.(type) {
	case string:
		out.kind, out.text = scalar, v
	case []any:
		var candidates []*tree
		for _, s := range sources {
			candidates = append(append(candidates, s.list...), s)
		}
		out.kind = list
		for _, element := range v {
			out.list = append(out.list, placed(element, candidates...))
		}
	case map[string]any:
		out.kind = mapping
		for _, name := range sortedKeys(v) {
			var candidates []*tree
			for _, s := range sources {
				candidates = append(candidates, s.get(name))
			}
			t := placed(v[name], candidates...)
			t.at = orPlace(t.at, out.at)
			out.set(key{name, t.at, t})
		}
	}
	return out
}

// interpolate replaces the variables of a file, and notes the lines that use one of the project's.
func (p *project) interpolate(file *tree, b *budget) {
	file.walk(func(t *tree) {
		for _, reference := range referencedName.FindAllStringSubmatch(t.text, -1) {
			if _, set := p.env[reference[1]]; set {
				p.filled[Place{File: t.at.File, Line: t.at.Line}] = true
			}
		}
		if _, seen := p.fromShell[t.at]; !seen && strings.Contains(t.text, "$") {
			p.fromShell[t.at] = p.unsetVariables(t.text)
		}
	})
	interpolate(file, p.env, b)
}

var referencedName = lazyregexp.New(`\$\{?(\w+)`)

// usesVariables says that the project's variables fill in a part of a service that is read.
func (p *project) usesVariables(service *tree) (uses bool) {
	for _, name := range []string{"image", "build", "command", "entrypoint", "environment", "volumes", "deploy"} {
		service.peek(name).walk(func(t *tree) { uses = uses || p.filled[Place{File: t.at.File, Line: t.at.Line}] })
	}
	return uses
}

// interpolate replaces the variables in all values of a file.
func interpolate(file *tree, env map[string]string, b *budget) {
	file.walk(func(t *tree) {
		if t.kind == scalar && strings.Contains(t.text, "$") && b.spend(t.at, referencedSize(t.text, env)) {
			if text, err := template.Substitute(t.text, lookup(t.text, env)); err == nil {
				t.text = text
			}
		}
	})
}

// referencedSize returns the size of the values to which a text refers.
func referencedSize(text string, env map[string]string) (size int64) {
	for _, reference := range referencedName.FindAllStringSubmatch(text, -1) {
		size += length(env[reference[1]])
	}
	return size
}

var withoutDefault = lazyregexp.New(`\$(?:\{(\w+)(?:\}|:?\?)|(\w+))`)

// lookup finds the variables of text in env. One that has neither a value nor a default may be set in the user's
// shell, so it stays a placeholder instead of becoming empty.
func lookup(text string, env map[string]string) func(string) (string, bool) {
	open := map[string]bool{}
	for _, m := range withoutDefault.FindAllStringSubmatch(text, -1) {
		open[m[1]+m[2]] = true
	}
	return func(name string) (string, bool) {
		if value, ok := env[name]; ok || !open[name] {
			return value, ok
		}
		return "${" + name + "}", true
	}
}

var nextAssignment = lazyregexp.New(`["'][\s\x{85}\x{a0}]*(?:export\s+)?(\w+)[\s\x{85}\x{a0}]*[=:]`)

// envLineSize estimates the size of the values of a line. After a quoted value, the library reads further assignments
// from the same line, and they can refer to each other.
func envLineSize(line string, env map[string]string) (size int64) {
	sizes, name, from := map[string]int64{}, templateWord.FindString(strings.TrimPrefix(strings.TrimSpace(line), "export ")), 0
	for _, next := range append(nextAssignment.FindAllStringSubmatchIndex(line, -1), []int{len(line), len(line), 0, 0}) {
		text := line[from:next[0]]
		own := length(text)
		for _, reference := range referencedName.FindAllStringSubmatch(text, -1) {
			own += max(length(env[reference[1]]), sizes[reference[1]])
		}
		if size += own; size > maxValueSize {
			break
		}
		sizes[name] = own
		name, from = line[next[2]:next[3]], next[1]
	}
	return size
}

// readEnv reads a .env file or an env_file. Its values can refer to outer and to earlier lines.
func (r *reader) readEnv(text string, at Place, outer map[string]string) items {
	var out items
	env := map[string]string{}
	for name, value := range outer {
		env[name] = value
	}
	for i, line := range strings.Split(text, "\n") {
		if !strings.ContainsAny(line, "=:") {
			continue
		}
		if !r.budget.spend(at.below(i, line), envLineSize(line, env)) {
			break
		}
		parsed, err := dotenv.UnmarshalWithLookup(line, lookup(line, env))
		if err != nil {
			continue // a part of a value of several lines, such as a certificate
		}
		for _, name := range sortedKeys(parsed) {
			env[name] = parsed[name]
			out = append(out, item{name: name, value: parsed[name], at: at.below(i, line)})
		}
	}
	return out
}
