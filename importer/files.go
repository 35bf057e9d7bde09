package importer

import (
	"cmp"
	"encoding/json"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds out what each file is. Its content decides; its name matters little.

// source is the text of a file, or of a file inside another one.
type source struct {
	at   Place // where the text begins
	text string
}

// pending are parsed files by kind. They are read when all are known, because they refer to each other.
type pending struct {
	composeFiles, chartValues      []*tree
	helmfiles                      []*tree
	givenScripts, givenDockerfiles []source
	terraformFiles, plain          []source
	applications                   []items
	ansibleFiles                   ansibleFiles
	applicationVariables           items             // of containers; they count more than the files
	chartFiles                     []Place           // of Chart.yaml, for each that is given or whose templates are
	variables                      items             // of .env files on the command line
	execs                          []*call           // the programs that a script runs in the containers of the Compose files
	overriding                     map[Place][]*call // by given file of settings, the commands that start Kafka with it and --override
	composeHost                    *container        // has the files that a script writes before it starts the Compose files
}

var (
	assignment  = lazyregexp.New(`(?m)^[ \t]*[A-Za-z][\w.*/-]*[ \t]*=`)
	yamlKey     = lazyregexp.New(`(?m)^[ \t]*(?:- )?["']?[A-Za-z][\w./-]*["']?[ \t]*:(?:[ \t]|$)`)
	envLine     = lazyregexp.New(`(?m)^(?:export )?[A-Z][A-Z0-9_]*=`)
	jinjaStart  = lazyregexp.New(`^\{[{%#]`)
	erlangStart = lazyregexp.New(`^(?:\s|%.*\n)*\[(?:\s|%.*\n)*(?:\{(?:\s|%.*\n)*[a-z]|\]\s*\.)`)
)

// readFiles reads the files on the command line into the inventory.
func (r *reader) readFiles(files []File) {
	for _, f := range files {
		if text, err := decodeText(f.Data); err != nil {
			r.fail(Place{File: f.Name}, "", "%s", err)
		} else {
			r.given = append(r.given, source{Place{f.Name, 1, 1}, text})
		}
	}
	for _, f := range r.given {
		r.readFile(f.at, f.at.File, f.text)
	}
	r.ansible(r.ansibleFiles)
	for _, f := range r.givenScripts {
		r.composeScript(f)
	}
	for _, p := range r.projects(r.composeFiles) {
		r.compose(p)
	}
	for _, t := range r.helmfiles {
		r.helmfile(t)
	}
	for _, f := range r.givenScripts {
		if !r.used[f.at] {
			r.installs(f)
		}
	}
	for _, t := range r.chartValues {
		r.used[t.at] = r.used[t.at] || r.valuesOfApplication(t)
	}
	if len(r.terraformFiles) > 0 {
		r.terraform(r.terraformFiles)
	}
	r.valuesFiles(slices.DeleteFunc(r.chartValues, func(t *tree) bool { return r.used[t.at] || r.used[Place{t.at.File, 1, 1}] }))
	r.kubernetes()
	unused := slices.DeleteFunc(slices.Clone(r.plain), func(f source) bool { return r.used[f.at] })
	for _, f := range r.callersFirst(r.givenScripts) {
		if !r.used[f.at] {
			r.handScript(f)
		}
	}
	if len(r.machines) == 0 { // the scripts only copy the files to where no reader follows
		for _, f := range unused {
			delete(r.used, f.at)
		}
	}
	for _, f := range r.givenDockerfiles {
		if !r.used[f.at] {
			r.loneDockerfile(f)
		}
	}
	slices.SortStableFunc(r.plain, func(a, b source) int { // a BrokerContainer's file names those of its brokers
		return min(strings.Count(b.text, "brokerConfigPaths"), 1) - min(strings.Count(a.text, "brokerConfigPaths"), 1)
	})
	for _, f := range r.plain {
		if !r.used[f.at] {
			r.settingsFile(f.text, f.at)
		}
	}
	r.checkInstallations()
	r.spring(r.withProfileFiles(r.applications))
}

// valuesOfApplication says that an Application of Argo CD names a values file, and so reads it.
func (r *reader) valuesOfApplication(values *tree) (named bool) {
	for _, application := range r.resourcesOf("argoproj.io Application") {
		application.walk(func(t *tree) {
			for _, name := range t.get("valueFiles").texts() {
				named = named || path.Base(name) == filepath.Base(values.at.File)
			}
		})
	}
	return named
}

// isEnv says that a file sets variables, as .env does.
func isEnv(text string) bool {
	env := len(envLine.FindAllString(text, -1))
	return env > 0 && 2*env > len(assignment.FindAllString(text, -1)) && len(yamlKey.FindAllString(text, -1)) < env
}

// onlyVariables says that a script does nothing but set variables.
func onlyVariables(text string) bool {
	return !slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool {
		line = strings.TrimSpace(line)
		return line != "" && line[0] != '#' && !envLine.MatchString(line)
	})
}

// readFile parses one file. at is where its text begins.
func (r *reader) readFile(at Place, name, text string) {
	trimmed := strings.TrimSpace(text)
	ending := strings.ToLower(path.Ext(name))
	switch {
	case trimmed == "":
		r.warn(at, "", "the file is empty")
	case r.chartTemplate(at, text):
	case r.ansiblePart(source{at, text}):
		r.ansibleFiles.parts = append(r.ansibleFiles.parts, source{at, text})
	case dockerfileStart.MatchString(text):
		r.givenDockerfiles = append(r.givenDockerfiles, source{at, text})
	case strings.HasPrefix(trimmed, "#!") && !slices.Contains([]string{".properties", ".conf", ".yml", ".yaml"}, ending) && !onlyVariables(text), ending == ".sh" && !onlyVariables(text),
		ending == "" && dockerRun.MatchString(text):
		r.givenScripts = append(r.givenScripts, source{at, text})
	case slices.Contains([]string{".txt", ".ps1", ".bat", ".cmd"}, ending) && dockerRun.MatchString(text):
		r.assume("", at, "", "this is no shell script, so only its docker commands were read, as if each ran once")
		r.givenScripts = append(r.givenScripts, source{at, dockerCommands(text)})
	case ending == ".tf" || ending == ".tfvars" || exampleVariables.MatchString(name) || ending != ".yaml" && ending != ".yml" && terraformBlock.MatchString(text):
		r.terraformFiles = append(r.terraformFiles, source{at, text})
	case readINI(text, at) != nil:
		r.ansibleFiles.inventories = append(r.ansibleFiles.inventories, readINI(text, at))
	case erlangStart.MatchString(text):
		r.plain = append(r.plain, source{at, text})
	case trimmed[0] == '{' && !jinjaStart.MatchString(trimmed) && (!valuesName.MatchString(ending) || json.Valid([]byte(text))) || trimmed[0] == '[' && ending != ".properties" && ending != ".conf" && ending != ".ini":
		if t := r.readJSON(text, at); t != nil {
			r.defined[at] = true
			r.document(t)
		}
	case describesTopics(text):
		r.describedTopics(text, at)
	case describesConfigs(text):
		r.describedConfigs(text, at)
	case listsPolicies(text):
		r.listedPolicies(text, at)
	case queueTable.MatchString(text):
		r.fail(at, "", "the table of rabbitmqctl list_queues is not read; pass the output of rabbitmqctl export_definitions or of GET /api/queues")
	case brokerHeader.MatchString(text):
		r.plain = append(r.plain, brokerConfigs(text, at)...)
	case ending == ".yaml" || ending == ".yml" ||
		ending != ".properties" && len(yamlKey.FindAllString(text, -1)) > len(assignment.FindAllString(text, -1)):
		docs := r.renderedCompose(text, at)
		if docs == nil {
			docs = r.readTemplate(r.filledIn(manifestsOf(text), at), at)
		}
		manifest := slices.ContainsFunc(docs, isResource)
		for _, doc := range docs {
			if !isResource(doc) && !doc.has("items") && (manifest || doc.has("metadata") && doc.has("spec")) {
				r.unread("", doc.at, "", "this document lacks apiVersion or kind, so Kubernetes rejects it; it may be truncated, and it was left out")
			} else {
				r.document(doc)
			}
		}
	default:
		if isEnv(text) {
			r.variables = append(r.variables, r.readEnv(text, at, nil)...)
		}
		r.plain = append(r.plain, source{at, text})
	}
}

func isResource(t *tree) bool { return t.has("apiVersion") && t.has("kind") }

var releaseStatus = lazyregexp.New(`(?s)\ANAME: .*?\n(HOOKS|MANIFEST):\r?\n`)

// manifestsOf returns the manifests in the output of helm install --dry-run, each on its line. Any other text is unchanged.
func manifestsOf(text string) string {
	status := releaseStatus.FindString(text)
	if status == "" {
		return text
	}
	text, _, _ = strings.Cut(text[len(status):], "\nNOTES:")
	return strings.Repeat("\n", strings.Count(status, "\n")) + strings.TrimPrefix(strings.Replace(text, "\nMANIFEST:", "\n", 1), "MANIFEST:")
}

// document sorts a YAML or JSON document by its keys.
func (r *reader) document(t *tree) {
	switch {
	case strings.HasSuffix(t.str("kind"), "List") || t.str("kind") == "" && t.has("items") && t.has("apiVersion"):
		for _, item := range t.items("items") {
			r.document(item)
		}
	case t.has("sops", "mac") && t.str("kind") != "Secret":
		r.fail(t.placeOf("sops"), "sops", "the file is encrypted with SOPS; pass the output of sops --decrypt")
	case isKustomization(t):
		r.kustomize(t)
	case t.str("kind") == "Template" && t.has("objects"):
		r.openShiftTemplate(t)
	case isResource(t):
		r.addResource(t)
	case t.has("destination") && (t.has("source", "repoURL") || len(t.items("sources")) > 0): // as Argo CD's page shows it
		r.addResource(object(t.at, "apiVersion", "argoproj.io/v1alpha1", "kind", "Application", "spec", t))
	case isHelmfile(t):
		r.helmfiles = append(r.helmfiles, t)
	case isCompose(t):
		r.composeFiles = append(r.composeFiles, t)
	case isDefinitions(t):
		r.definitions(t)
	case isInventory(t):
		r.ansibleFiles.inventories = append(r.ansibleFiles.inventories, t)
	case t.has("name") && filepath.Base(t.at.File) == "Chart.yaml":
		r.chartFiles = append(r.chartFiles, t.at)
	case t.has("AWSTemplateFormatVersion") || t.has("Resources"):
		r.unread("", t.at, "", "CloudFormation templates are not supported")
	case isSpring(flatten(t, "")):
		r.applications = append(r.applications, flatten(t, ""))
	case isPlaybook(t):
		r.ansibleFiles.playbooks = append(r.ansibleFiles.playbooks, t)
	case t.kind == mapping:
		r.chartValues = append(r.chartValues, t)
	default:
		r.unread("", t.at, "", "describes no broker")
	}
}

// settingsFile reads a file that no container claimed: the properties of Kafka, RocketMQ, ZooKeeper or a client, a file
// of variables, or one of RabbitMQ. The product that knows most of its names owns it.
func (r *reader) settingsFile(text string, at Place) {
	m := &machine{role: "broker", loose: true, at: at}
	list := (&notes{}).readProperties(text, at)
	switch {
	case erlangStart.MatchString(text):
		m.model, m.style, m.items = "rabbitmq", erlangStyle, r.readErlang(text, at)
		r.nearbyDefinitions(m.items)
		r.machines = append(r.machines, m)
		return
	case isEnv(text):
		if c := (&container{env: r.readEnv(text, at, nil)}); c.count(brokerVariable) > 1 && len(r.composeFiles) == 0 {
			m.model, m.style, m.items = "kafka", envStyle, r.kafkaVariables(c.env, &preset{}, false)
			r.machines = append(r.machines, m)
		} else if strings.Contains(path.Base(at.File), "rabbitmq-env") {
			m.model, m.style, m.items = "rabbitmq", confStyle, rabbitVariables(c.env, &preset{})
			r.machines = append(r.machines, m)
		} else if len(r.composeFiles) == 0 {
			r.unread("", at, "", "the file sets variables, and no Compose file that uses them was given")
		}
		return
	case isSpring(list):
		r.applications = append(r.applications, list)
		return
	case list.has("brokerConfigPaths"):
		m.model, m.items = "rocketmq", list
		r.brokerContainer(m, func(name string) *document {
			if text, at, ok := r.open(at, path.Base(name)); ok {
				return documentOf(text, at)
			}
			return nil
		})
		return
	}
	model, section := ownerOf(list)
	if len(list) == 0 { // all of it is commented out: the defaults
		model, section = ownerByName(path.Base(strings.ToLower(at.File))), models.Broker
	}
	switch other := otherProgram(list); {
	case other != "":
		r.warn(at, "", "the file configures %s; it was left out", other)
		r.skip(at, at.File, "the file configures %s; it was left out", other)
	case model == "":
		r.unread("", at, "", "the file has no setting of Kafka, RocketMQ or RabbitMQ")
	case section != models.Broker:
		for _, it := range r.readProperties(text, at) {
			r.usesBroker(model, it)
			if tables[model].Knows(section, it.name) || !tables[model].Knows(models.ProducerSection+models.ConsumerSection-section, it.name) {
				r.clients[client{model, section}] = append(r.clients[client{model, section}], it)
			} else { // one file for producers and consumers
				r.addClient(model, "both", it)
			}
		}
	case model == "rabbitmq":
		m.model, m.style, m.items = model, confStyle, r.readConf(text, at)
		r.nearbyDefinitions(m.items)
		r.machines = append(r.machines, m)
	default:
		m.model, m.role, m.items = model, roleOf(list), append(r.readProperties(text, at), r.overridesOf(at)...)
		r.machines = append(r.machines, m)
	}
}

// nearbyDefinitions reads the definitions that a node's settings load, if none were given and a file of that name is next
// to the settings.
func (r *reader) nearbyDefinitions(list items) {
	for _, it := range list {
		if f := r.fromDisk(resolve(it.at, path.Base(it.value))); loadsDefinitions.MatchString(it.name) && !f.at.IsZero() && r.broker.empty() {
			r.warn(it.at, it.name, "%s was not found, so %s is read in its place", short(it.value), short(f.at.File))
			r.embeddedDefinitions(f.text, f.at)
		}
	}
}

var clientFile = lazyregexp.New(`^(producer|consumer)\.properties$`)

// ownerOf is the product, and the part of it, that knows most of the settings; "" if none knows one.
func ownerOf(list items) (model string, section models.Section) {
	if roleOf(list) == "zookeeper" {
		return "kafka", models.Broker
	}
	if roleOf(list) == "namesrv" {
		return "rocketmq", models.Broker
	}
	forClients := len(list) > 0 && clientFile.MatchString(path.Base(list[0].at.File))
	client := (list.has("bootstrap.servers") || list.has("security.protocol") || forClients) && !list.has("process.roles") && !list.has("log.dirs")
	most := 0
	for _, c := range []struct {
		model   string
		section models.Section
	}{{"kafka", models.Broker}, {"rocketmq", models.Broker}, {"rabbitmq", models.Broker}, {"kafka", models.ProducerSection}, {"kafka", models.ConsumerSection}} {
		if client != (c.section != models.Broker) {
			continue
		}
		known := 0
		for _, it := range list {
			if c.model == "rocketmq" && strings.ContainsAny(it.name, "._") { // its names are one word: authorizationEnabled
				continue
			}
			if tables[c.model].Knows(c.section, it.name) {
				known++
			}
		}
		if c.section == models.ConsumerSection && list.has("group.id") {
			known++
		}
		if known > most && 4*known >= len(list) { // any text has a word or two
			most, model, section = known, c.model, c.section
		}
	}
	return model, section
}

func ownerByName(name string) string {
	switch {
	case strings.Contains(name, "rabbitmq"):
		return "rabbitmq"
	case strings.Contains(name, "kafka"), strings.HasPrefix(name, "server."):
		return "kafka"
	case strings.Contains(name, "rocketmq"), strings.HasPrefix(name, "broker"):
		return "rocketmq"
	}
	return ""
}

// otherProgram names the program whose properties these are, if it is none that is simulated.
func otherProgram(list items) string {
	switch {
	case list.has("key.converter") || list.has("offset.storage.topic") || list.has("connector.class"):
		return "Kafka Connect"
	case list.has("kafkastore.bootstrap.servers"):
		return "Schema Registry"
	}
	for _, it := range list {
		if strings.HasPrefix(it.name, "log4j.") || strings.HasPrefix(it.name, "appender.") {
			return "Log4j"
		}
	}
	return ""
}

var nameServerFile = lazyregexp.New(`(?i)name[_-]?s(rv|erver)`)

// roleOf finds ZooKeeper's and the name server's own files among those of brokers.
func roleOf(list items) string {
	switch {
	case list.has("clientPort") || list.has("dataDir") || list.has("tickTime"):
		return "zookeeper"
	case list.has("brokerName") || list.has("brokerRole") || list.has("brokerClusterName"):
		return "broker"
	case list.has("enableControllerInNamesrv") || list.has("supportActingMaster") || list.has("kvConfigPath") || list.get("listenPort") == "9876",
		len(list) > 0 && nameServerFile.MatchString(path.Base(list[0].at.File)):
		return "namesrv"
	case list.has("controllerDLegerPeers") || list.has("controllerDLegerSelfId"):
		return "controller"
	}
	return "broker"
}

// resolve returns the path of a file that another one names.
func resolve(by Place, name string) string {
	if name = filepath.FromSlash(name); filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(filepath.Dir(by.File), name)
}

// open reads a file that another one names. If it is not at that path, the file on the command line whose path ends
// most like it stands for it.
func (r *reader) open(by Place, name string) (text string, at Place, ok bool) {
	name = resolve(by, name)
	best, longest, ties := source{}, 0, 0
	for _, f := range r.given {
		switch n := commonTail(filepath.Clean(f.at.File), name); {
		case n > 0 && r.withheld(f):
		case filepath.Clean(f.at.File) == name:
			r.used[f.at] = true
			return f.text, f.at, true
		case n > longest:
			best, longest, ties = f, n, 0
		case n == longest:
			ties++
		}
	}
	if f := r.namedBy(by, name); !f.at.IsZero() {
		if strings.HasPrefix(name, "..") && longest > 0 && best.text == f.text { // a path that leads out of the working directory and back
			r.used[best.at], f = true, best
		}
		return f.text, f.at, true
	}
	if claimed := cmp.Or(r.standsFor[best.at], name); longest == 0 || ties > 0 || claimed != name || best.at.File == by.File || r.refused(Place{}, name) {
		return "", Place{}, false
	}
	r.used[best.at], r.standsFor[best.at] = true, name
	return best.text, best.at, true
}

// fromDisk returns the file at a path; its place is zero if it cannot be read.
func (r *reader) fromDisk(name string) source { return r.namedBy(Place{}, name) }

// namedBy is fromDisk with the place that names the path.
func (r *reader) namedBy(by Place, name string) source {
	f, known := r.disk[name]
	if r.opened++; r.opt.Open == nil || r.opened > maxOpened {
		return source{}
	}
	if !known {
		data, err := r.opt.Open(name)
		if isRefusal(err) { // not cached, because a search or a probe may be the first to ask
			r.noteRefusal(by, name, err)
			return source{}
		}
		if err == nil {
			if f.text, err = decodeText(data); err == nil {
				f.at = Place{name, 1, 1}
				r.crlf[name] = strings.Contains(string(data), "\r\n")
			}
		}
		r.disk[name] = f
	}
	return f
}

// locate returns the place of a word in a text that begins at a place, or that place if the word is not there. YAML joins the
// lines of a folded text, so their places cannot be counted.
func (r *reader) locate(from Place, word string) Place {
	f := r.disk[from.File]
	if i := slices.IndexFunc(r.given, func(f source) bool { return f.at.File == from.File }); i >= 0 {
		f = r.given[i]
	}
	n := 0
	for line := range strings.Lines(f.text) {
		if n++; n < from.Line {
			continue
		}
		if before, _, found := strings.Cut(line, word); found && (before == "" || strings.ContainsAny(before[len(before)-1:], ` ="'`)) {
			return Place{from.File, n, utf8.RuneCountInString(before) + 1}
		}
		if n > from.Line+maxShellLoop {
			break
		}
	}
	return from
}

func (r *reader) exists(by Place, name string) bool {
	return !r.namedBy(by, resolve(by, name)).at.IsZero()
}

// maxOpened limits how often files are opened, because files can include each other many times over.
const maxOpened = 50_000

// commonTail counts the last elements that two paths share.
func commonTail(a, b string) int {
	x, y := strings.Split(filepath.ToSlash(a), "/"), strings.Split(filepath.ToSlash(b), "/")
	n := 0
	for n < min(len(x), len(y)) && x[len(x)-1-n] == y[len(y)-1-n] {
		n++
	}
	return n
}

// list returns the names of the files in a folder that another file names.
func (r *reader) list(by Place, folder string) []string {
	return slices.DeleteFunc(r.entries(by, folder), func(name string) bool { return strings.HasSuffix(name, "/") })
}

// entries returns the names of the files and folders in a folder; those of folders end with a slash.
func (r *reader) entries(by Place, folder string) []string {
	if r.opened++; r.opt.List == nil || r.opened > maxOpened {
		return nil
	}
	names, err := r.opt.List(resolve(by, folder)) // a folder that is not there has no files
	if path.Base(folder) != ".." {                // many readers look around in the folders above a file
		r.noteRefusal(by, resolve(by, folder), err)
	}
	return names
}
