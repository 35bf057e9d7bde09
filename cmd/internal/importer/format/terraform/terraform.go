package terraform

import (
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file finds the resources of Terraform files. values.go evaluates their expressions.

// TerraformBlock matches a line by which a Terraform file is recognised.
var TerraformBlock = lazyregexp.New(`(?m)^(resource\s+"[\w-]+"|module|variable|provider)\s+"[^"]+"\s*\{`)

// Module is the Terraform files of one directory, with the values of their variables and locals.
type Module struct {
	r         *Reader
	at        source.Place // of one of its files
	blocks    []*hclsyntax.Block
	values    map[string]cty.Value // from .tfvars files, or from the module that calls this one
	examples  map[string]cty.Value // from an example of a .tfvars file, for variables without a default
	exampleAt source.Place
	assigned  source.Items     // the names and places of the variables in its .tfvars files
	caller    *Module          // of a given module, if one was found
	calledBy  *hclsyntax.Block // the block of caller
	varFiles  bool             // the user has given a .tfvars file
	malformed source.Place     // of a syntax error in one of its files
	scope     *hcl.EvalContext
	current   evaluation
	evaluated []hcl.Expression // for the blocks that deploy a part of a cluster, and for the one that is being read
	prefix    string           // of the addresses in a module that another one calls
	moves     []move           // its own, and those of the modules that call it
	depth     int              // of calls of modules
	nested    int              // locals and templates that are being evaluated
}

var localCall = lazyregexp.New(`\bsource\s*=\s*"\.\.?/`)

// Read reads Terraform files. Those of one directory are a module. A file of variables elsewhere applies to all modules.
func (r *Reader) Read(files []source.File) {
	var folders []string
	for _, callers := range []bool{true, false} { // a module is read with its caller
		for _, f := range files {
			if !strings.Contains(filepath.Base(f.At.File), "tfvars") && localCall.MatchString(f.Text) == callers {
				folders = source.Distinct(append(folders, source.FolderOf(f.At)))
			}
		}
	}
	if len(folders) == 0 {
		folders = []string{source.FolderOf(files[0].At)}
	}
	before := r.serversFound()
	for _, folder := range folders {
		if !slices.Contains(r.modules, folder) {
			own := slices.DeleteFunc(slices.Clone(files), func(f source.File) bool {
				return source.FolderOf(f.At) != folder && slices.Contains(folders, source.FolderOf(f.At))
			})
			r.givenModule(own[slices.IndexFunc(own, func(f source.File) bool { return source.FolderOf(f.At) == folder })].At, own)
		}
	}
	if r.serversFound() == before {
		r.Log.Unread("", files[0].At, "",
			"no broker was found in the managed services, Helm releases, Kubernetes resources, "+
				"containers and start scripts of these Terraform files; pass the files that configure the brokers")
	}
}

func (r *Reader) serversFound() int {
	return len(r.Out.Machines) + len(sliceutil.Filter(r.manifests.Resources(), r.trial().manifests.DeploysBroker))
}

// givenModule reads the given files of the module at a place. As Terraform does, it reads the other files of the directory
// too, and follows the calls of local modules.
func (r *Reader) givenModule(at source.Place, files []source.File) {
	m := r.loadModule(at, files)
	m.varFiles = slices.ContainsFunc(files, func(f source.File) bool { return filepath.Ext(f.At.File) == ".tfvars" })
	m.inputs(0)
	m.loadExample()
	m.evaluate()
	before := r.serversFound()
	given := func(b *hclsyntax.Block) bool {
		return slices.ContainsFunc(files, func(f source.File) bool { return filepath.Clean(f.At.File) == filepath.Clean(b.TypeRange.Filename) })
	}
	read := func(selected func(*hclsyntax.Block) bool) {
		r.containers = deployment.NewProject(at)
		m.deploy(selected, 0)
		if len(r.containers.Services.Keys) > 0 {
			r.Work.Add(work.Services{Project: r.containers})
		}
	}
	read(given)
	all := r.serversFound() == before // otherwise the user has chosen among the clusters of the module
	read(func(b *hclsyntax.Block) bool { return !given(b) && (all || m.completes(b)) })
	if r.serversFound() > before {
		r.Deploying = append(r.Deploying, m)
	}

	m.accountForExample()
	m.accountForVariableFiles(m.listChosen())
}

// completes says that a block defines a topic, a queue or a policy for a product that was found, in a module that has no
// second cluster to which it could belong.
func (m *Module) completes(b *hclsyntax.Block) bool {
	kind, clusters := b.Labels[0], 0
	for _, other := range m.blocks {
		if name := source.FirstOr(other.Labels, ""); other.Type == "resource" &&
			(brokerDeployment.MatchString(`"`+name+`"`) || product.PresetFor("service", name) != nil) {
			clusters++
		}
	}
	return b.Type == "resource" && clusters < 2 && slices.ContainsFunc(m.r.Out.Machines, func(server *deployment.Machine) bool {
		return (server.Model == "kafka" && topicType.MatchString(kind)) || (server.Model == "rabbitmq" && (kind == "rabbitmq_queue" || kind == "rabbitmq_policy"))
	})
}

// loadModule parses the given files, and the others in the directory of a file.
func (r *Reader) loadModule(at source.Place, given []source.File) *Module {
	m := &Module{r: r, at: at, values: map[string]cty.Value{}}
	for _, name := range r.Files.List(at, ".") {
		again := slices.ContainsFunc(given, func(f source.File) bool { return filepath.Clean(f.At.File) == source.Resolve(at, name) })
		if !again && (filepath.Ext(name) == ".tf" || isAutomatic(name)) {
			m.parse(r.Files.FromDisk(source.Resolve(at, name)), &source.Notes{})
		}
	}
	for _, f := range given {
		m.parse(f, &r.Log.Notes)
	}
	return m
}

// localSource returns a place in the directory of the local module that a block calls.
func (m *Module) localSource(b *hclsyntax.Block) (at source.Place, ok bool) {
	if a := b.Body.Attributes["source"]; b.Type == "module" && a != nil {
		if sourceName := treeOf(m.value(a.Expr), source.Place{}).Str(); strings.HasPrefix(sourceName, ".") {
			return source.StartOf(source.Resolve(m.at, sourceName+"/main.tf")), true
		}
	}
	return source.Place{}, false
}

// call evaluates a local module with the arguments of a block.
func (m *Module) call(b *hclsyntax.Block, source source.Place) *Module {
	callee := m.r.loadModule(source, nil)
	callee.depth = m.depth + 1
	callee.prefix = m.spellInstance(b) + "."
	callee.moves = slices.Clone(m.moves)
	m.pass(b, callee)
	callee.evaluate()
	return callee
}

// pass gives a module the arguments of a call.
func (m *Module) pass(call *hclsyntax.Block, callee *Module) {
	first := len(m.evaluated)
	for name, a := range call.Body.Attributes {
		callee.values[name] = m.value(a.Expr)
	}
	m.evaluated = m.evaluated[:first] // see useArguments
}

// inputs looks for a call of the module in the directories above it and in those of environments, and takes its
// arguments. If there are several calls, it takes the first and says so.
func (m *Module) inputs(depth int) {
	defer m.r.Files.Searching()()
	var folders []string
	for _, up := range []string{"..", "../..", "../../.."} {
		folders = append(folders, up)
		for _, parent := range []string{up, up + "/environments", up + "/envs", up + "/env", up + "/examples", up + "/live"} {
			for _, name := range m.r.Files.Entries(m.at, parent) {
				if strings.HasSuffix(name, "/") && up != "../../.." {
					folders = append(folders, parent+"/"+name)
				}
			}
		}
	}
	var first *hclsyntax.Block
	for _, folder := range folders {
		at := source.StartOf(source.Resolve(m.at, folder+"/main.tf"))
		if !slices.ContainsFunc(m.r.Files.List(at, "."), func(name string) bool {
			return filepath.Ext(name) == ".tf" && strings.Contains(m.r.Files.FromDisk(source.Resolve(at, name)).Text, "module ")
		}) {
			continue
		}
		caller := m.r.loadModule(at, nil)
		for _, b := range caller.blocks {
			switch sourceName, ok := caller.localSource(b); {
			case !ok || !source.SameFile(filepath.Dir(sourceName.File), filepath.Dir(m.at.File)):
			case first == nil:
				first = b
				if m.varFiles { // Terraform applies them to the root module
					caller.varFiles = true
					maps.Copy(caller.values, m.values)
				}
				if depth == 0 {
					caller.inputs(depth + 1)
				}
				caller.evaluate()
				m.caller, m.calledBy = caller, b
				caller.pass(b, m)
				m.r.Deploying = append(m.r.Deploying, caller)
			case first.TypeRange != b.TypeRange:
				m.r.Log.Assume("", placeOfRange(first.TypeRange), "", "the module is called several times; the arguments of this call were read")
				m.r.Log.Unread("", placeOfRange(b.TypeRange), "module."+source.FirstOr(b.Labels, ""), "this call of the module was not read")
			}
		}
	}
}

// deploy reads the selected blocks that deploy a broker.
func (m *Module) deploy(selected func(*hclsyntax.Block) bool, depth int) {
	for _, b := range m.blocks {
		if len(b.Labels) > 0 && selected(b) && (b.Type == "resource" || b.Type == "module") {
			first := len(m.r.Out.Machines)
			m.trace(func() { m.deployBlock(b, depth) })
			for _, server := range m.r.Out.Machines[min(first, len(m.r.Out.Machines)):] {
				m.r.Out.Blocks[server.At] = append(m.r.Out.Blocks[server.At], placeOfRange(b.TypeRange))
			}
		}
	}
}

// deployBlock reads each instance of a resource or of a module.
func (m *Module) deployBlock(b *hclsyntax.Block, depth int) {
	instances, known := m.instances(b)
	kind := b.Labels[0]
	if len(instances) == 0 && depth == 0 && (kind == "aws_msk_cluster" || kind == "aws_msk_serverless_cluster" || kind == "aws_mq_broker") {
		m.r.Log.Warn(placeOfRange(b.TypeRange), "count", "with these variables the cluster is not created; it is read as if it were")
		instances = []map[string]cty.Value{nil}
	}
	if len(instances) == 0 && m.mayDeploy(b) {
		m.r.Log.Unread("", placeOfRange(b.TypeRange), b.Labels[len(b.Labels)-1],
			"with these variables it is not created, so it was not read; pass a .tfvars file that enables it")
	}
	if !known && b.Body.Attributes["for_each"] != nil && topicType.MatchString(kind) {
		m.r.Log.Undetermined("kafka", placeOfRange(b.TypeRange), "for_each")
		if m.attribute(b.Body, "replication_factor", "replication").Num(0) == 0 { // otherwise one topic stands for all
			return
		}
	}
	outer := m.scope
	for _, variables := range instances {
		m.scope = outer.NewChild()
		m.scope.Variables = variables
		m.instance(b, depth)
	}
	m.scope = outer
}

// mayDeploy reports whether a release, or a local module, names a broker.
func (m *Module) mayDeploy(b *hclsyntax.Block) bool {
	if b.Labels[0] == "helm_release" {
		chart := path.Base(m.own(b, "chart").Str())
		return product.Name.MatchString(chart) && !product.Companion.MatchString(chart)
	}
	sourceName, local := m.localSource(b)
	return local && slices.ContainsFunc(m.r.Files.List(sourceName, "."), func(name string) bool {
		return path.Ext(name) == ".tf" && brokerDeployment.MatchString(m.r.Files.FromDisk(source.Resolve(sourceName, name)).Text)
	})
}

var brokerDeployment = lazyregexp.New(`"aws_(msk_(serverless_)?cluster|mq_broker)"|\bchart\s*=.*(kafka|rabbitmq|rocketmq)"`)

// instance reads one instance of a resource or of a module.
func (m *Module) instance(b *hclsyntax.Block, depth int) {
	if b.Type == "module" {
		m.moduleCall(b, depth)
	} else {
		m.resourceOfType(b)
	}
}

// moduleCall reads a module from the files, or else by its arguments.
func (m *Module) moduleCall(b *hclsyntax.Block, depth int) {
	sourceName, local := m.localSource(b)
	address := m.own(b, "source").Str()
	remote := !local && mskSource.MatchString(address)
	if remote && depth == 0 && !knownModule.MatchString(address) {
		sourceName, local = m.enclosingModule(b)
	}
	switch kind := b.Labels[0]; {
	case local && len(m.r.Files.List(sourceName, ".")) > 0 && depth < source.MaxDepth:
		m.r.modules = append(m.r.modules, source.FolderOf(sourceName))
		callee, before := m.call(b, sourceName), len(m.r.Out.Machines)
		callee.deploy(func(*hclsyntax.Block) bool { return true }, depth+1)
		m.useArguments(b, callee)
		if len(m.r.Out.Machines) > before {
			m.r.Deploying = append(m.r.Deploying, callee)
		}
	case remote && strings.Contains(address, "serverless"):
		m.service(b, product.PresetNamed("service", "MSK Serverless"))
	case kind == "aws_msk_cluster", remote, m.own(b, "number_of_broker_nodes", "broker_per_zone") != nil:
		m.cluster(b)
	case m.own(b, startScripts...) != nil:
		m.virtualMachine(b)
	case product.Name.MatchString(strings.ToLower(address)) && !product.Companion.MatchString(path.Base(address)):
		m.r.Log.Unread(product.Name.FindString(address), placeOfRange(b.TypeRange), kind, "the module is not among the files, so it was not read")
	}
}

// resourceOfType passes a resource to the reader of its type.
func (m *Module) resourceOfType(b *hclsyntax.Block) {
	switch kind := b.Labels[0]; {
	case kind == "aws_msk_cluster":
		m.cluster(b)
	case kind == "aws_mq_broker":
		m.amazonMQ(b)
	case kind == "helm_release":
		m.release(b)
	case topicType.MatchString(kind):
		m.topicResource(b)
	case kind == "rabbitmq_queue" || kind == "rabbitmq_policy":
		m.rabbitResource(b)
	case strings.HasPrefix(kind, "kubernetes_") || kind == "kubectl_manifest":
		m.kubernetesResource(b)
	case kind == "docker_container":
		m.dockerContainer(b)
	case cloudContainers.MatchString(kind):
		m.cloudContainer(b)
	case product.PresetFor("service", kind) != nil:
		m.service(b, product.PresetFor("service", kind))
	case managedBroker.MatchString(kind):
		m.r.Log.Unread("", placeOfRange(b.TypeRange), kind, "this resource type is not supported")
	default:
		m.virtualMachine(b)
	}
}

var mskSource = lazyregexp.New(`msk(-(apache-)?kafka)?(-cluster)?(\.git|/aws$|/aws//|\?|$)`)

// enclosingModule looks for the source of a remote MSK module in the folders above, because the examples of a module
// often call it by its URL.
func (m *Module) enclosingModule(call *hclsyntax.Block) (at source.Place, ok bool) {
	defer m.r.Files.Searching()()
	for _, up := range []string{"..", "../.."} {
		at = source.StartOf(source.Resolve(m.at, up+"/main.tf"))
		if strings.Contains(m.r.Files.FromDisk(at.File).Text, `"aws_msk_cluster"`) {
			m.r.Log.Assume("kafka", placeOfRange(call.TypeRange), "source", "the module is assumed to be the one in %s", at.File)
			return at, true
		}
	}
	return source.Place{}, false
}

var (
	topicType     = source.AnyOf(`(\w+_)?kafka_topic aws_msk_topic`)
	managedBroker = source.AnyOf(`\w+_hdinsight_kafka_cluster alicloud_(alikafka|rocketmq|amqp)_instance cloudamqp_instance`)
)

// topicResource reads a resource that creates a topic.
func (m *Module) topicResource(b *hclsyntax.Block) {
	name := m.attribute(b.Body, "name", "topic_name", "topic_id").Str()
	delete(m.r.Out.TopicIndex, [2]string{name, ""}) // two resources are never one topic
	t := m.r.Out.Topic(name, "", placeOfRange(b.TypeRange))
	t.Resource = true
	t.Managed = true
	t.ClusterAt = m.referencedCluster(b)
	t.Addresses = []deployment.Volume{m.locate(b)}
	t.Partitions = m.attribute(b.Body, "partitions", "partition_count", "partitions_count").Num(1)
	m.r.ReplicationFactor(t, m.attribute(b.Body, "replication_factor", "replication"), 0)
	config := m.attribute(b.Body, "config", "configs")
	if config.Str() != "" { // as JSON
		config = (&source.Notes{}).ReadJSON(config.Text, config.At)
	}
	t.Items = config.Settings()
	if config == nil && m.attribute(b.Body, "config", "configs") != nil {
		m.r.Log.Undetermined("kafka", t.At, "config")
	}
	t.Items = append(t.Items, m.settingsIn(b.Body, models.Topic)...)
}

// referencedCluster returns the place of the resource or module that a topic names as its cluster, if there is one.
func (m *Module) referencedCluster(topic *hclsyntax.Block) source.Place {
	a := cmp.Or(topic.Body.Attributes["cluster_arn"], topic.Body.Attributes["cluster_id"], topic.Body.Attributes["cluster"])
	if a == nil {
		return source.Place{}
	}
	for _, v := range a.Expr.Variables() {
		name, ok := v[min(1, len(v)-1)].(hcl.TraverseAttr)
		for _, b := range m.blocks {
			if ok && ((b.Type == "resource" && slices.Equal(b.Labels, []string{v.RootName(), name.Name})) ||
				(b.Type == v.RootName() && slices.Equal(b.Labels, []string{name.Name}))) {
				return placeOfRange(b.TypeRange)
			}
		}
	}
	return source.Place{}
}

// settingsIn returns the attributes in the blocks of a body that are named like settings of Kafka, with _ for each dot.
func (m *Module) settingsIn(body *hclsyntax.Body, section models.Section) (out source.Items) {
	m.inner(body, func(_ string, body *hclsyntax.Body) {
		for _, name := range source.SortedKeys(body.Attributes) {
			setting := strings.ReplaceAll(name, "_", ".")
			if value := m.attribute(body, name); value.Str() != "" && setting != name && product.Tables()["kafka"].Find(section, setting) != nil {
				if strings.HasPrefix(value.Text, "CLEANUP_POLICY_") { // an enumeration of Yandex
					value.Text = strings.Replace(strings.ToLower(value.Text[len("CLEANUP_POLICY_"):]), "_and_", ",", 1)
				}
				out = append(out, source.Item{Name: setting, Value: value.Text, At: value.At, As: name})
			}
		}
		out = append(out, m.settingsIn(body, section)...)
	})
	return out
}

// rabbitResource reads a queue or a policy of RabbitMQ's provider.
func (m *Module) rabbitResource(b *hclsyntax.Block) {
	at, get := placeOfRange(b.TypeRange), func(name string) *source.Tree { return m.attribute(b.Body, name) }
	vhost := get("vhost")
	if source.Unset(vhost.Str()) {
		vhost = nil
	}
	m.r.Out.Definitions.At = cmp.Or(m.r.Out.Definitions.At, at)
	spec := source.Object(at, "name", get("name"), "vhost", vhost, "pattern", get("pattern"), "priority", get("priority"),
		"auto_delete", get("auto_delete"), "arguments", cmp.Or(get("arguments"), m.r.Log.InlineValues(get("arguments_json"))))
	if spec.Str("arguments") != "" || get("definition").Str() != "" {
		m.r.Log.Undetermined("rabbitmq", at, b.Labels[0])
	}
	for _, name := range []string{"durable", "auto_delete", "pattern", "apply_to"} {
		if v := get(name); source.Unset(v.Str()) {
			m.r.Log.Undetermined("rabbitmq", v.At, name)
		}
	}
	if b.Labels[0] == "rabbitmq_queue" {
		q := m.r.native.Queue(spec, get("durable").Str() == "true")
		q.Managed, q.Addresses = true, []deployment.Volume{m.locate(b)}
	} else {
		m.r.Out.Definitions.Policies = append(m.r.Out.Definitions.Policies, native.PolicyOf(spec, get("apply_to").Str(), get("definition")))
	}
}

// FilledIn replaces the placeholders of a file for which Terraform calls templatefile in a directory above.
func (r *Reader) FilledIn(text string, at source.Place) string {
	defer r.Files.Searching()()
	if !strings.Contains(text, "${") || !strings.Contains(text, "apiVersion") {
		return text
	}
	for up := range 3 {
		m := r.loadModule(source.StartOf(source.Resolve(at, strings.Repeat("../", up)+"main.tf")), nil)
		m.depth = source.MaxDepth // the outputs of other modules are not needed
		m.evaluate()
		for _, b := range m.blocks {
			_ = hclsyntax.VisitAll(b, func(n hclsyntax.Node) hcl.Diagnostics { // the visitor reports nothing
				if call, ok := n.(*hclsyntax.FunctionCallExpr); ok && call.Name == "templatefile" {
					if t := m.text(call, m.at); source.SameFile(t.At.File, at.File) {
						text = t.Text
					}
				}
				return nil
			})
		}
	}
	return text
}

func placeOfRange(r hcl.Range) source.Place {
	return source.Place{File: r.Filename, Line: r.Start.Line, Col: r.Start.Column}
}

// Parse returns the body of a file. If it is refused, that is nil, and the place is that of a syntax error.
func Parse(f source.File, n *source.Notes) (_ *hclsyntax.Body, malformed source.Place) {
	if !n.Admits(source.Code, f.Text, f.At) {
		return nil, malformed
	}
	if tooDeep(f.Text, hclsyntax.LexConfig) {
		n.Fail(f.At, "", "the file is nested too deeply, or its aliases expand infinitely")
		return nil, malformed
	}
	file, diagnostics := hclsyntax.ParseConfig([]byte(f.Text), f.At.File, hcl.InitialPos)
	body, ok := file.Body.(*hclsyntax.Body)
	if diagnostics.HasErrors() || !ok {
		at := f.At
		if len(diagnostics) > 0 && diagnostics[0].Subject != nil {
			at = placeOfRange(*diagnostics[0].Subject)
		}
		n.Fail(at, "", "not valid Terraform syntax") // the library's message can quote the file
		return nil, at
	}
	return body, malformed
}

func (m *Module) parse(f source.File, n *source.Notes) {
	body, malformed := Parse(f, n)
	if body == nil {
		m.malformed = cmp.Or(malformed, m.malformed)
		return
	}
	m.meter(body)
	m.markEntries(body)
	m.blocks = append(m.blocks, body.Blocks...)
	for _, name := range source.SortedKeys(body.Attributes) {
		m.values[name] = m.kept(body.Attributes[name].Expr)
		m.assigned = append(m.assigned, source.Item{Name: name, At: placeOfRange(body.Attributes[name].NameRange)})
	}
}

// markEntries records the extents of the attributes and blocks in a body.
func (m *Module) markEntries(body *hclsyntax.Body) {
	for _, a := range body.Attributes {
		m.r.Log.Extents.Mark(placeOfRange(a.SrcRange), a.SrcRange.End.Line)
	}
	for _, b := range body.Blocks {
		m.r.Log.Extents.Mark(placeOfRange(b.TypeRange), b.Range().End.Line)
		m.markEntries(b.Body)
	}
}
