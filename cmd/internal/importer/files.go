package importer

import (
	"encoding/json"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/ansible"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/compose"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/helm"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/terraform"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds out what each file is. Its content decides; its name matters little.

// pending are parsed files by kind. They are read when all are known, because they refer to each other.
type pending struct {
	chartValues, helmfiles              []*source.Tree
	givenScripts, terraformFiles, plain []source.File
	ansibleFiles                        ansible.Files
}

var (
	envLine    = lazyregexp.New(`(?m)^(?:export )?[A-Z][A-Z0-9_]*=`)
	jinjaStart = lazyregexp.New(`^\{[{%#]`)
)

// readFiles reads the files on the command line into the inventory.
func (r *reader) readFiles(files []File) {
	for _, f := range files {
		at := Place{File: f.Name, Line: 1, Col: 1}
		if text, err := source.DecodeText(f.Data); err != nil {
			r.Log.Fail(at, "", "%s", err)
		} else if r.Log.AdmitsData(text, at) {
			r.Files.Given = append(r.Files.Given, source.File{At: at, Text: text})
			r.Files.Marks[f.Name] = source.MarkOf(f.Data)
		}
	}
	if r.Log.Excess != nil {
		return
	}
	for _, f := range r.Files.Given {
		r.readFile(f.At, f.At.File, f.Text)
	}
	r.ansible.Read(r.ansibleFiles)
	for _, f := range r.givenScripts {
		r.compose.ComposeScript(f)
	}
	for _, p := range r.compose.Projects(r.compose.ComposeFiles) {
		r.compose.Read(p)
	}
	for _, t := range r.helmfiles {
		r.helm.ReadHelmfile(t)
	}
	for _, f := range r.givenScripts {
		if !r.Files.Used[f.At] {
			r.helm.ReadScript(f)
		}
	}
	for _, t := range r.chartValues {
		r.Files.Used[t.At] = r.Files.Used[t.At] || r.valuesOfApplication(t)
	}
	if len(r.terraformFiles) > 0 {
		r.terraform.Read(r.terraformFiles)
	}
	r.helm.ReadValues(slices.DeleteFunc(r.chartValues, func(t *source.Tree) bool {
		return r.Files.Used[t.At] || r.Files.Used[Place{File: t.At.File, Line: 1, Col: 1}]
	}))
	r.Add(work.Resources{})
	r.readUnclaimed()
	r.hosts.Finish()
	r.native.ReadSpring(r.native.WithProfileFiles(r.native.Applications))
}

// readUnclaimed reads the given scripts, Dockerfiles and settings that no other file has used.
func (r *reader) readUnclaimed() {
	unused := slices.DeleteFunc(slices.Clone(r.plain), func(f source.File) bool { return r.Files.Used[f.At] })
	for _, f := range r.compose.CallersFirst(r.givenScripts) {
		if !r.Files.Used[f.At] {
			r.compose.ReadScript(f, r.plain)
		}
	}
	if len(r.Out.Machines) == 0 { // the scripts only copy the files to where no reader follows
		for _, f := range unused {
			delete(r.Files.Used, f.At)
		}
	}
	for _, f := range r.nearby.GivenDockerfiles {
		if !r.Files.Used[f.At] {
			r.compose.ReadDockerfile(f)
		}
	}
	slices.SortStableFunc(r.plain, func(a, b source.File) int { // a BrokerContainer's file names those of its brokers
		return min(strings.Count(b.Text, "brokerConfigPaths"), 1) - min(strings.Count(a.Text, "brokerConfigPaths"), 1)
	})
	for _, f := range r.plain {
		if !r.Files.Used[f.At] {
			r.settingsFile(f.Text, f.At)
		}
	}
}

// valuesOfApplication says that an Application of Argo CD names a values file, and so reads it.
func (r *reader) valuesOfApplication(values *source.Tree) (named bool) {
	for _, application := range r.manifests.ResourcesOf("argoproj.io Application") {
		application.Walk(func(t *source.Tree) {
			for _, name := range t.Get("valueFiles").Texts() {
				named = named || path.Base(name) == filepath.Base(values.At.File)
			}
		})
	}
	return named
}

// isEnv says that a file sets variables, as .env does.
func isEnv(text string) bool {
	env := len(envLine.FindAllString(text, -1))
	return env > 0 && 2*env > len(source.Assignment.FindAllString(text, -1)) && len(source.YamlKey.FindAllString(text, -1)) < env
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
	case !r.Log.AdmitsData(text, at):
	case trimmed == "":
		r.Log.Warn(at, "", "the file is empty")
	case r.helm.ChartTemplate(at, text):
	case r.ansible.AnsiblePart(source.File{At: at, Text: text}):
		r.ansibleFiles.Parts = append(r.ansibleFiles.Parts, source.File{At: at, Text: text})
	case compose.DockerfileStart.MatchString(text):
		r.nearby.GivenDockerfiles = append(r.nearby.GivenDockerfiles, source.File{At: at, Text: text})
	case isScript(text, trimmed, ending), ending == ".sh" && !onlyVariables(text),
		ending == "" && image.DockerRun.MatchString(text):
		if r.Log.Admits(source.Code, text, at) {
			r.givenScripts = append(r.givenScripts, source.File{At: at, Text: text})
		}
	case slices.Contains([]string{".txt", ".ps1", ".bat", ".cmd"}, ending) && image.DockerRun.MatchString(text):
		r.Log.Assume("", at, "", "this is no shell script, so only its docker commands were read, as if each ran once")
		r.givenScripts = append(r.givenScripts, source.File{At: at, Text: compose.DockerCommands(text)})
	case isTerraform(name, text, ending):
		r.terraformFiles = append(r.terraformFiles, source.File{At: at, Text: text})
	case ansible.ReadINI(text, at) != nil:
		r.ansibleFiles.Inventories = append(r.ansibleFiles.Inventories, ansible.ReadINI(text, at))
	default:
		r.readDataFile(at, text, trimmed, ending)
	}
}

// isScript says that a file is a shell script by its first line.
func isScript(text, trimmed, ending string) bool {
	return strings.HasPrefix(trimmed, "#!") && !slices.Contains([]string{".properties", ".conf", ".yml", ".yaml"}, ending) && !onlyVariables(text)
}

// isTerraform says that a file has Terraform's blocks or variables.
func isTerraform(name, text, ending string) bool {
	return ending == ".tf" || ending == ".tfvars" || terraform.ExampleVariables.MatchString(name) ||
		(ending != ".yaml" && ending != ".yml" && terraform.TerraformBlock.MatchString(text))
}

// isJSON says that a file is meant as JSON, and is no template or INI file.
func isJSON(text, trimmed, ending string) bool {
	return (trimmed[0] == '{' && !jinjaStart.MatchString(trimmed) && (!source.ValuesName.MatchString(ending) || json.Valid([]byte(text)))) ||
		(trimmed[0] == '[' && ending != ".properties" && ending != ".conf" && ending != ".ini")
}

// readDataFile is readFile for JSON, YAML, settings and the output of tools.
func (r *reader) readDataFile(at Place, text, trimmed, ending string) {
	switch {
	case native.ErlangStart.MatchString(text):
		r.plain = append(r.plain, source.File{At: at, Text: text})
	case isJSON(text, trimmed, ending):
		if t := r.Log.ReadJSON(text, at); t != nil {
			r.Out.Defined[at] = true
			r.document(t)
		}
	case native.DescribesTopics(text):
		r.native.DescribedTopics(text, at)
	case native.DescribesConfigs(text):
		r.native.DescribedConfigs(text, at)
	case native.ListsPolicies(text):
		r.native.ListedPolicies(text, at)
	case native.QueueTable.MatchString(text):
		r.Log.Fail(at, "", "the table of rabbitmqctl list_queues is not read; pass the output of rabbitmqctl export_definitions or of GET /api/queues")
	case native.BrokerHeader.MatchString(text):
		r.plain = append(r.plain, native.BrokerConfigs(text, at)...)
	case ending == ".yaml" || ending == ".yml" ||
		(ending != ".properties" && len(source.YamlKey.FindAllString(text, -1)) > len(source.Assignment.FindAllString(text, -1))):
		r.readYAMLFile(at, text)
	default:
		if isEnv(text) {
			r.compose.Variables = append(r.compose.Variables, r.native.ReadEnv(text, at, nil)...)
		}
		r.plain = append(r.plain, source.File{At: at, Text: text})
	}
}

// readYAMLFile sorts the documents of a YAML file, which may be a template.
func (r *reader) readYAMLFile(at Place, text string) {
	docs := r.ansible.RenderedCompose(text, at)
	if docs == nil {
		docs = r.Log.ReadTemplate(r.terraform.FilledIn(manifestsOf(text), at), at)
	}
	resource := slices.ContainsFunc(docs, manifest.IsResource)
	for _, doc := range docs {
		if !manifest.IsResource(doc) && !doc.Has("items") && (resource || (doc.Has("metadata") && doc.Has("spec"))) {
			r.Log.Unread("", doc.At, "", "this document lacks apiVersion or kind, so Kubernetes rejects it; it may be truncated, and it was left out")
		} else {
			r.document(doc)
		}
	}
}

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
func (r *reader) document(t *source.Tree) {
	switch {
	case strings.HasSuffix(t.Str("kind"), "List") || (t.Str("kind") == "" && t.Has("items") && t.Has("apiVersion")):
		for _, item := range t.Items("items") {
			r.document(item)
		}
	case t.Has("sops", "mac") && t.Str("kind") != "Secret":
		r.Log.Fail(t.PlaceOf("sops"), "sops", "the file is encrypted with SOPS; pass the output of sops --decrypt")
	case kustomize.IsKustomization(t):
		r.manifests.Kustomize(t)
	case t.Str("kind") == "Template" && t.Has("objects"):
		r.kube.OpenShiftTemplate(t)
	case manifest.IsResource(t):
		r.manifests.Add(t)
	case t.Has("destination") && (t.Has("source", "repoURL") || len(t.Items("sources")) > 0): // as Argo CD's page shows it
		r.manifests.Add(source.Object(t.At, "apiVersion", "argoproj.io/v1alpha1", "kind", "Application", "spec", t))
	default:
		r.otherDocument(t)
	}
}

// otherDocument sorts a document that is no Kubernetes resource.
func (r *reader) otherDocument(t *source.Tree) {
	switch {
	case helm.IsHelmfile(t):
		r.helmfiles = append(r.helmfiles, t)
	case compose.IsCompose(t):
		r.compose.ComposeFiles = append(r.compose.ComposeFiles, t)
	case native.IsDefinitions(t):
		r.native.ReadDefinitions(t)
	case ansible.IsInventory(t):
		r.ansibleFiles.Inventories = append(r.ansibleFiles.Inventories, t)
	case t.Has("name") && filepath.Base(t.At.File) == "Chart.yaml":
		r.helm.ChartFiles = append(r.helm.ChartFiles, t.At)
	case t.Has("AWSTemplateFormatVersion") || t.Has("Resources"):
		r.Log.Unread("", t.At, "", "CloudFormation templates are not supported")
	case native.IsSpringDocument(t):
		r.native.Applications = append(r.native.Applications, r.native.Flatten(t))
	case ansible.IsPlaybook(t):
		r.ansibleFiles.Playbooks = append(r.ansibleFiles.Playbooks, t)
	case t.Kind == source.Mapping:
		r.chartValues = append(r.chartValues, t)
	default:
		r.Log.Unread("", t.At, "", "describes no broker")
	}
}

// settingsFile reads a file that no container claimed: the properties of Kafka, RocketMQ, ZooKeeper or a client, a file
// of variables, or one of RabbitMQ. The product that knows most of its names owns it.
func (r *reader) settingsFile(text string, at Place) {
	if !r.Log.Admits(source.Settings, text, at) {
		return
	}
	m := &deployment.Machine{Role: "broker", Loose: true, At: at}
	list := (&source.Notes{}).ReadProperties(text, at)
	switch {
	case native.ErlangStart.MatchString(text):
		m.Model, m.Style, m.Items = "rabbitmq", product.ErlangStyle, native.ReadErlang(&r.Log.Notes, text, at)
		r.nearbyDefinitions(m.Items)
		r.Out.Machines = append(r.Out.Machines, m)
		return
	case isEnv(text):
		if c := (&deployment.Container{Env: r.native.ReadEnv(text, at, nil)}); c.Count(image.BrokerVariable) > 1 && len(r.compose.ComposeFiles) == 0 {
			m.Model, m.Style, m.Items = "kafka", product.EnvStyle, r.images.KafkaVariables(c.Env, &product.Preset{}, false)
			r.Out.Machines = append(r.Out.Machines, m)
		} else if strings.Contains(path.Base(at.File), "rabbitmq-env") {
			m.Model, m.Style, m.Items = "rabbitmq", product.ConfStyle, image.RabbitVariables(c.Env, &product.Preset{})
			r.Out.Machines = append(r.Out.Machines, m)
		} else if len(r.compose.ComposeFiles) == 0 {
			r.Log.Unread("", at, "", "the file sets variables, and no Compose file that uses them was given")
		}
		return
	case native.IsSpring(list):
		r.native.Applications = append(r.native.Applications, list)
		return
	case list.Has("brokerConfigPaths"):
		m.Model, m.Items = "rocketmq", list
		r.images.BrokerContainer(m, func(name string) *source.Document {
			if text, at, ok := r.Files.Open(at, path.Base(name)); ok {
				return source.DocumentOf(text, at)
			}
			return nil
		})
		return
	}
	model, section := native.OwnerOf(native.TranslateLibrdkafka(list))
	if len(list) == 0 { // all of it is commented out: the defaults
		model, section = native.OwnerByName(path.Base(strings.ToLower(at.File))), models.Broker
	}
	switch other := native.OtherProgram(list); {
	case other != "":
		r.Log.Warn(at, "", "the file configures %s; it was left out", other)
		r.Log.Skip(at, at.File, "the file configures %s; it was left out", other)
	case model == "":
		r.Log.Unread("", at, "", "the file has no setting of Kafka, RocketMQ or RabbitMQ")
	case section != models.Broker:
		r.addClientFile(deployment.Client{Model: model, Section: section}, r.Log.ReadProperties(text, at))
	case model == "rabbitmq":
		m.Model, m.Style, m.Items = model, product.ConfStyle, native.ReadConf(&r.Log.Notes, text, at)
		r.nearbyDefinitions(m.Items)
		r.Out.Machines = append(r.Out.Machines, m)
	default:
		m.Model, m.Role, m.Items = model, native.RoleOf(list), append(r.Log.ReadProperties(text, at), r.compose.OverridesOf(at)...)
		r.Out.Machines = append(r.Out.Machines, m)
	}
}

// nearbyDefinitions reads the definitions that a node's settings load, if none were given and a file of that name is next
// to the settings.
func (r *reader) nearbyDefinitions(list source.Items) {
	for _, it := range list {
		if f := r.Files.FromDisk(source.Resolve(it.At, path.Base(it.Value))); product.LoadsDefinitions.MatchString(it.Name) &&
			!f.At.IsZero() && r.Out.Definitions.Empty() {
			r.Log.Warn(it.At, it.Name, "%s was not found, so %s is read in its place", source.Short(it.Value), source.Short(f.At.File))
			r.native.EmbeddedDefinitions(f.Text, f.At)
		}
	}
}
