package terraform

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// This file reads the containers and virtual machines of Terraform's providers.

// dockerContainer adds a docker_container as a service of Compose.
func (m *Module) dockerContainer(b *hclsyntax.Block) {
	at, imageName := placeOfRange(b.TypeRange), m.own(b, "image")
	if a := b.Body.Attributes["image"]; a != nil && len(a.Expr.Variables()) == 1 && source.Unset(imageName.Str()) { // docker_image.NAME.image_id
		reference := a.Expr.Variables()[0]
		imageName = cmp.Or(m.referredName(append(reference[:min(2, len(reference)):min(2, len(reference))], hcl.TraverseAttr{Name: "name"})), imageName)
	}
	volumes, aliases := &source.Tree{Kind: source.List, At: at}, &source.Tree{Kind: source.List, At: at}
	m.inner(b.Body, func(name string, body *hclsyntax.Body) {
		get := func(names ...string) *source.Tree { return m.attribute(body, names...) }
		switch name {
		case "volumes", "mounts":
			sourceName, kind := "volume", "volume"
			var invented any
			if host := get("host_path"); host != nil || get("type").Str() == "bind" {
				sourceName, kind = "./"+path.Clean(image.UnknownFolder.ReplaceAllString(cmp.Or(host, get("source")).Str(), "")), "bind"
			} else if own := get("volume_name", "source").Str(); !source.Unset(own) {
				sourceName = cmp.Or(own, sourceName)
			} else {
				sourceName += "-" + m.own(b, "name").Str() + "-" + path.Base(get("container_path", "target").Str())
				invented = "true"
			}
			volumes.List = append(volumes.List,
				source.Object(placeOfRange(body.SrcRange), "type", kind, "source", sourceName, "target", get("container_path", "target"), deployment.Invented, invented))
		case "networks_advanced":
			aliases.List = append(aliases.List, get("aliases").Items()...)
		case "upload":
			if file := get("file"); source.IsConfig(file.Str()) {
				m.r.Log.Unread("", file.At, "upload", "this key was not read")
			}
		}
	})
	name := m.own(b, "name")
	if name == nil || source.Unset(name.Str()) {
		name = &source.Tree{Text: b.Labels[len(b.Labels)-1], At: at}
	}
	m.r.containers.Open = true // networks and ports are not read, so addresses cannot be checked
	m.r.containers.Services.Set(source.Key{Name: name.Text, At: at,
		Value: source.Object(at, "image", imageName, "container_name", name, "hostname", m.own(b, "hostname"),
			"environment", m.own(b, "env"), "command", m.own(b, "command"), "entrypoint", m.own(b, "entrypoint"), "volumes", volumes, "aliases", aliases)})
}

// cloudContainers matches the resources with which clouds run containers.
var cloudContainers = source.AnyOf(`aws_ecs_task_definition azurerm_container_(app|group) google_cloud_run(_v2)?_service`)

// cloudContainer adds the containers of such a resource as services of Compose.
func (m *Module) cloudContainer(b *hclsyntax.Block) {
	whole := m.manifest(b.Body)
	var containers []*source.Tree
	whole.Walk(func(t *source.Tree) { containers = append(containers, t.Items("containers")...) })
	if a := b.Body.Attributes["container_definitions"]; a != nil {
		e := a.Expr
		if call, ok := e.(*hclsyntax.FunctionCallExpr); ok && call.Name == "jsonencode" && len(call.Args) == 1 {
			e = call.Args[0] // so that an unknown value does not hide the others
		}
		definitions := m.text(e, placeOfRange(a.NameRange))
		if definitions.Str() != "" {
			definitions = (&source.Notes{}).ReadJSON(definitions.Text, definitions.From)
		}
		containers = definitions.Items()
	}
	var namespace *source.Tree // the containers of one resource share localhost
	for _, c := range containers {
		env, volumes := source.Object(c.At), &source.Tree{Kind: source.List, At: c.At}
		for _, k := range c.Pairs("environmentVariables") {
			env.Set(k)
		}
		for _, v := range append(c.Items("env"), c.Items("environment")...) {
			env.Set(source.Key{Name: v.Str("name"), At: v.At, Value: cmp.Or(v.Get("value"), &source.Tree{Text: source.UnknownValue, At: v.At})})
		}
		name := cmp.Or(c.Str("name"), "container")
		if source.Unset(name) || m.r.containers.Services.Has(name) {
			name = b.Labels[len(b.Labels)-1] + "-" + source.PlainName(name)
		}
		c.Walk(func(t *source.Tree) {
			if target := cmp.Or(t.Get("containerPath"), t.Get("mountPath"), t.Get("path")); target != nil && (t.Has("name") || t.Has("sourceVolume")) {
				volumes.List = append(volumes.List,
					source.Object(t.At, "type", "volume", "source", name+"-"+path.Base(target.Text), "target", target, deployment.Invented, "true"))
			}
		})
		entrypoint, command := c.Get("entryPoint"), c.Get("command")
		if b.Labels[0] != "aws_ecs_task_definition" { // as in Kubernetes
			entrypoint, command = cmp.Or(command, c.Get("commands")), c.Get("args")
		}
		m.r.containers.Open = true
		m.r.containers.Services.Set(source.Key{Name: name, At: c.At,
			Value: source.Object(c.At, "image", c.Get("image"), "environment", deployment.VariableList(env), "entrypoint", entrypoint,
				"command", command, "volumes", volumes, "network_mode", namespace, "scale", m.taskCount(b))})
		namespace = cmp.Or(namespace, &source.Tree{Text: "service:" + name, At: c.At})
	}
}

// taskCount returns how often the containers of a resource run, or nil.
func (m *Module) taskCount(b *hclsyntax.Block) *source.Tree {
	for _, service := range m.blocks {
		if a := service.Body.Attributes["task_definition"]; a != nil && len(a.Expr.Variables()) == 1 {
			reference := a.Expr.Variables()[0]
			if label, _ := reference[min(1, len(reference)-1)].(hcl.TraverseAttr); label.Name == b.Labels[len(b.Labels)-1] {
				return m.own(service, "desired_count")
			}
		}
	}
	return m.attribute(b.Body, "min_replicas")
}

// startScripts are the attributes that hold the script with which a virtual machine starts.
var startScripts = []string{"user_data", "user_data_base64", "custom_data", "metadata_startup_script"}

// provisioning is a script that runs on a machine, or a file that is copied to it.
type provisioning struct {
	*source.Tree
	destination string // of a file
	cloudConfig bool   // it is declared as YAML for cloud-init
}

// startScript returns the script with which a virtual machine starts, or nil.
func (m *Module) startScript(b *hclsyntax.Block) *source.Tree {
	if a := b.Body.Attributes["metadata"]; a != nil { // of Google and Yandex
		pairs, _ := hcl.ExprMap(a.Expr) // a computed map has no pairs
		for _, pair := range pairs {
			if name := treeOf(m.value(pair.Key), source.Place{}).Str(); name == "startup-script" || name == "user-data" {
				return m.text(pair.Value, placeOfRange(pair.Key.Range()))
			}
		}
	}
	return m.own(b, startScripts...)
}

// cloudInitParts returns the parts of the cloudinit_config or template_cloudinit_config with which a virtual machine starts.
func (m *Module) cloudInitParts(b *hclsyntax.Block) (parts []provisioning) {
	for _, name := range startScripts {
		a := b.Body.Attributes[name]
		if a == nil {
			continue
		}
		if config := m.dataSource(a.Expr); config != nil && strings.HasSuffix(config.Labels[0], "cloudinit_config") {
			m.inner(config.Body, func(_ string, part *hclsyntax.Body) {
				parts = append(parts, provisioning{Tree: m.attribute(part, "content"), cloudConfig: m.attribute(part, "content_type").Str() == "text/cloud-config"})
			})
		}
	}
	return parts
}

// virtualMachine reads the start script and the provisioners of a resource.
func (m *Module) virtualMachine(b *hclsyntax.Block) {
	steps := m.cloudInitParts(b)
	if len(steps) == 0 {
		steps = []provisioning{{Tree: m.startScript(b)}}
	}
	file := func(name *source.Tree) *source.Tree {
		text, at, _ := m.r.Files.Open(m.at, cmp.Or(name.Str(), "."))
		return &source.Tree{Text: text, At: at, From: at}
	}
	for _, p := range b.Body.Blocks {
		if p.Type != "provisioner" {
			continue
		}
		if command := m.own(p, "command"); command != nil && !runsOnDestroy(p) { // local-exec
			m.r.Work.Add(work.Script{Content: source.File{At: command.From, Text: strings.ReplaceAll(command.Text, source.UnknownValue, source.Opaque)}})
		}
		if a := p.Body.Attributes["inline"]; a != nil {
			elements, _ := hcl.ExprList(a.Expr) // a computed list has no elements
			for _, e := range elements {
				steps = append(steps, provisioning{Tree: m.text(e, placeOfRange(e.Range()))})
			}
		}
		for _, name := range m.own(p, "script", "scripts").Scalars() {
			steps = append(steps, provisioning{Tree: file(name)})
		}
		if to := m.own(p, "destination").Str(); to != "" {
			steps = append(steps, provisioning{Tree: cmp.Or(m.own(p, "content"), file(m.own(p, "source"))), destination: to})
		}
	}
	steps = slices.DeleteFunc(steps, func(s provisioning) bool { return s.Str() == "" })
	if slices.ContainsFunc(steps, func(s provisioning) bool {
		return product.Name.MatchString(s.Text) || image.CallsRocketMQ.MatchString(s.Text) || strings.Contains(s.Text, "zookeeper")
	}) {
		m.runScripts(b, steps)
	}
}

func runsOnDestroy(provisioner *hclsyntax.Block) bool {
	a := provisioner.Body.Attributes["when"]
	if a == nil {
		return false
	}
	quoted, _ := a.Expr.Value(nil) // a keyword has no value
	return cmp.Or(hcl.ExprAsKeyword(a.Expr), treeOf(quoted, source.Place{}).Str()) == "destroy"
}

// runScripts adds the servers that scripts start on each machine of a resource.
func (m *Module) runScripts(b *hclsyntax.Block, scripts []provisioning) {
	label := b.Labels[len(b.Labels)-1]
	read := func(r *Reader) []*deployment.Machine {
		before, h := len(r.Out.Machines), r.hosts.NewHost(label+"-"+strconv.Itoa(m.r.startedHosts+1), scripts[0].From)
		for _, script := range scripts {
			h.NoteSteps(script.Text)
			// it is no variable of the shell
			script.Tree = &source.Tree{Text: strings.ReplaceAll(script.Text, source.UnknownValue, source.Opaque), At: script.At, From: script.From}
			switch sh := h.Shell(nil, script.From); {
			case script.destination != "":
				sh.WriteFile(script.destination, source.DocumentOf(script.Text, script.From), false)
			case script.cloudConfig, strings.HasPrefix(strings.TrimSpace(script.Text), "#cloud-config"):
				r.cloudConfig(h, cmp.Or((&source.Notes{}).ReadYAML(script.Text, script.From)...))
			case script.From == script.At && script.At.File == b.TypeRange.Filename: // an expression has computed it, so its lines are in no file
				sh.In = &source.Document{}
				sh.In.Write(image.InShell(script.Tree)[2].Text, script.At)
				sh.Start(image.InShell(script.Tree)[:1])
			default:
				sh.Start(image.InShell(script.Tree))
			}
			for _, cd := range image.ChangesFolder.FindAllString(script.Text, source.MaxSiblings) { // a folder may be named after the version
				h.Note(cd, script.From)
			}
		}
		preinstalled := notePackages(h)
		h.ReadServers(true)
		for _, server := range r.Out.Machines[before:] {
			if preinstalled && server.Joins == deployment.JoinsNot && len(server.Items) == 0 { // the image has its settings
				server.Joins = deployment.JoinsPerhaps
			}
		}
		return r.Out.Machines[before:]
	}
	if len(read(m.r.trial())) == 0 { // it may only use a broker
		for _, model := range source.SortedKeys(image.ServerStart) {
			if i := slices.IndexFunc(scripts, func(t provisioning) bool { return image.ServerStart[model].MatchString(t.Text) }); i >= 0 {
				m.r.Log.Unread("", scripts[i].At, label, "this script seems to start a server, but it could not be evaluated; pass the server's files")
			}
		}
		for _, script := range scripts {
			m.r.Out.NamedScripts = append(m.r.Out.NamedScripts, m.r.Files.FromDisk(script.From.File))
		}
		return
	}
	for _, name := range []string{"create", "create_asg"} { // the switches of terraform-aws-modules
		if on := m.own(b, name); on.Str() == "false" {
			m.r.Log.Assume("", on.At, name, "with these variables the cluster is not created; it is read as if it were")
		}
	}
	for range m.r.Number(label, m.groupSize(b), 1) {
		for _, server := range read(m.r) {
			m.r.Log.Unread(server.Model, placeOfRange(b.TypeRange), b.Labels[0], "only the start script of this machine was read, not its image, disks or zone")
		}
		m.r.startedHosts++
	}
}

var packageManager = source.AnyOf(`apt(-get)? yum dnf zypper`)

// notePackages notes the servers that commands install as packages or start as services. It reports whether a server is
// only started, and so comes with the machine's image.
func notePackages(h *host.Host) (preinstalled bool) {
	installed := false
	for _, c := range h.Trace.Calls {
		installs := packageManager.MatchString(c.Name) && c.Has("install")
		runs := (c.Name == "systemctl" || c.Name == "service") && (c.Has("start") || c.Has("restart") || c.Has("enable"))
		for _, w := range c.Args {
			if (installs || runs) && host.ServerPackage.MatchString(w.Text) {
				h.Note(w.Text, c.At)
				installed, preinstalled = installed || installs, preinstalled || runs
			}
		}
	}
	return preinstalled && !installed
}

// groupSize returns the number of machines in the group that a resource is, or is the template of; nil if it is one machine.
func (m *Module) groupSize(template *hclsyntax.Block) *source.Tree {
	root, kind := template.Labels[0], template.Labels[0]
	if template.Type == "module" {
		root, kind = "module", m.own(template, "source").Str()
	}
	if !strings.Contains(kind, "template") && !strings.Contains(kind, "launch") {
		return m.own(template, "instances", "instance_count", "desired_capacity", "min_size")
	}
	for _, b := range m.blocks {
		refers := false
		_ = hclsyntax.VisitAll(b.Body, func(n hclsyntax.Node) hcl.Diagnostics { // the visitor returns no diagnostics
			if e, ok := n.(*hclsyntax.ScopeTraversalExpr); ok && len(e.Traversal) > 1 {
				name, _ := e.Traversal[1].(hcl.TraverseAttr)
				refers = refers || (e.Traversal.RootName() == root && name.Name == template.Labels[len(template.Labels)-1])
			}
			return nil
		})
		if size := m.own(b, "desired_capacity", "target_size", "min_size"); refers && size != nil {
			return size
		}
	}
	return &source.Tree{Text: source.UnknownValue, At: placeOfRange(template.TypeRange)}
}

// cloudConfig evaluates the files, packages and commands of cloud-init.
func (r *Reader) cloudConfig(h *host.Host, t *source.Tree) {
	for _, f := range t.Items("write_files") {
		if content := f.Get("content"); content != nil && !f.Has("encoding") {
			h.Shell(nil, f.At).WriteFile(f.Str("path"), source.DocumentOf(content.Text, content.From), f.Str("append") == "true")
		} else if source.IsConfig(f.Str("path")) {
			r.Log.Unread("", f.At, path.Base(f.Str("path")), "a command computes the content of this file, so it was not read")
		}
	}
	for _, name := range t.Items("packages") {
		h.Note(name.Text, name.At)
	}
	sh := h.Shell(nil, t.Place())
	for _, command := range append(t.Items("bootcmd"), t.Items("runcmd")...) {
		sh.Leaving = ""
		if command.Kind == source.List {
			sh.Start(shell.WordsOf(command.List))
		} else {
			sh.Start([]shell.Word{{Text: "eval", At: command.At}, {Text: command.Text, At: command.From}})
		}
	}
}
