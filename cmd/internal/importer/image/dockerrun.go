package image

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// DockerRun matches a line that starts a container.
var DockerRun = lazyregexp.New(`(?m)^\s*(sudo )?(docker|podman) (container )?run `)

// runFlag matches the options of docker run that take no value.
var runFlag = source.AnyOf(`-[ditP]+ --(detach|rm|privileged|init|interactive|tty|publish-all|read-only|no-healthcheck|oom-kill-disable|quiet)`)

var shortOption = lazyregexp.New(`^(-[a-zA-Z])=?(.+)$`) // with its value attached

// runLists and runScalars are the keys of a Compose service by the options of docker run.
var runLists = map[string]string{"-e": "environment", "--env": "environment", "--env-file": "env_file", "-v": "volumes",
	"--volume": "volumes", "--mount": "volumes", "-p": "ports", "--publish": "ports", "--link": "links", "--tmpfs": "tmpfs",
	"--add-host": "extra_hosts", "--volumes-from": "volumes_from", "--entrypoint": "entrypoint"}

var runScalars = map[string]string{"--name": "container_name", "-h": "hostname", "--hostname": "hostname", "-m": "mem_limit",
	"--memory": "mem_limit", "--net": "network_mode", "--network": "network_mode", "-u": "user", "--user": "user",
	"-w": "working_dir", "--workdir": "working_dir", "--cpus": "cpus", "--cpuset-cpus": "cpuset", "--cpu-quota": "cpu_quota", "--cpu-period": "cpu_period"}

// RunServices returns the containers that docker run starts, as Compose services.
func RunServices(t *deployment.Trace) (out []source.Key) {
	for _, call := range t.Calls {
		if i := slices.Index(shell.TextsOf(call.Args), "run"); call.ManagesContainers() && i >= 0 && i < 2 && !call.Has("compose") {
			service := serviceOf(call.Args[i+1:], call.At)
			relocate(service, call.Folder)
			out = append(out, source.Key{Name: cmp.Or(service.Str("container_name"), service.Str("hostname"), "container-"+strconv.Itoa(len(out)+1)),
				At: call.At, Value: service})
		}
	}
	return out
}

// relocate makes the paths of a container that a script starts in a folder relative to the script's own.
func relocate(service *source.Tree, folder string) {
	for _, v := range service.Peek("volumes").Items() {
		v = cmp.Or(v.Peek("source"), v)
		if source, _, _ := strings.Cut(v.Text, ":"); strings.HasPrefix(source, ".") {
			v.Text = shell.FromFolder(folder, source) + v.Text[len(source):]
		}
	}
	for _, v := range service.Peek("env_file").Items() {
		v.Text = shell.FromFolder(folder, v.Text)
	}
}

// serviceOf turns the arguments of docker run into a Compose service.
func serviceOf(args []shell.Word, at source.Place) *source.Tree {
	service := source.Object(at)
	add := func(name string, value *source.Tree) {
		if !service.Has(name) {
			service.Set(source.Key{Name: name, At: value.At, Value: &source.Tree{Kind: source.List, At: value.At}})
		}
		service.Peek(name).List = append(service.Peek(name).List, value)
	}
	for ; len(args) > 0 && strings.HasPrefix(args[0].Text, "-"); args = args[1:] {
		option, text, attached := strings.Cut(args[0].Text, "=")
		if m := shortOption.FindStringSubmatch(args[0].Text); m != nil && !runFlag.MatchString(args[0].Text) {
			option, text, attached = m[1], m[2], true
		}
		value := &source.Tree{Text: text, At: args[0].At, From: args[0].At}
		if !attached && !runFlag.MatchString(option) && len(args) > 1 && !strings.HasPrefix(args[1].Text, "-") {
			args = args[1:]
			value.Text = args[0].Text
		}
		if option == "--mount" {
			value = longVolume(value)
		}
		if name := runScalars[option]; name != "" {
			service.Set(source.Key{Name: name, At: value.At, Value: value})
		} else if name := runLists[option]; name != "" {
			add(name, value)
		} else if option == "--ip" || option == "--network-alias" {
			add("aliases", value)
		}
	}
	for i, w := range args {
		if value := (&source.Tree{Text: w.Text, At: w.At, From: w.At}); i == 0 {
			service.Set(source.Key{Name: "image", At: w.At, Value: value})
		} else {
			add("command", value)
		}
	}
	return service
}

// longVolume turns the value of --mount into the long form of a volume.
func longVolume(value *source.Tree) *source.Tree {
	out := source.Object(value.At)
	for _, pair := range strings.Split(value.Text, ",") {
		name, text, _ := strings.Cut(pair, "=")
		name = cmp.Or(map[string]string{"src": "source", "dst": "target", "destination": "target"}[name], name)
		out.Set(source.Key{Name: name, At: value.At, Value: &source.Tree{Text: text, At: value.At}})
	}
	return out
}
