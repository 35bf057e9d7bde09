package startup

import (
	"cmp"
	"path"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// checkServices warns of what makes Compose reject a project, or start only some of its servers.
func (r *Runner) checkServices(c work.ComposeProject) {
	p, machines := c.Project, c.Servers
	names, addresses := map[string]string{}, map[string]string{}
	for _, m := range machines {
		t := p.Services.Peek(m.Name)
		if name := t.Peek("container_name"); name != nil && !source.Unset(name.Text) {
			if other := cmp.Or(names[name.Text], m.Name); other != m.Name {
				r.broken(m, source.Item{Name: "container_name", At: name.At}, sameContainerName, source.Short(other))
			}
			names[name.Text] = m.Name
		}
		for _, k := range t.Pairs("networks") {
			if address := k.Value.Peek("ipv4_address"); address != nil && !source.Unset(address.Text) {
				if other := cmp.Or(addresses[address.Text], m.Name); other != m.Name {
					r.broken(m, source.Item{Name: "ipv4_address", At: address.At}, sameAddress, source.Short(other))
				}
				addresses[address.Text] = m.Name
			}
		}
		if mode := t.Peek("network_mode"); mode.Str() == "none" && !p.Shared["service:"+m.Name] {
			r.suspect(m, source.Item{Name: "network_mode", At: mode.At},
				"the container has no network, so no client or other server reaches it; it is simulated as reachable")
		}
		r.checkEntries(p, t, m)
		r.checkMountTargets(p, t)
	}
}

// misplacedVariable matches an entry of environment:.
var misplacedVariable = lazyregexp.New(`^[A-Za-z_][\w.]*=`)

// checkEntries warns of variables in a service's other lists, and of volumes whose place in the container is not known.
func (r *Runner) checkEntries(p *deployment.Project, t *source.Tree, m *deployment.Machine) {
	for _, list := range []string{"volumes", "ports", "expose"} {
		for _, v := range t.Peek(list).Items() {
			target := p.Volume(v, "").Target
			switch {
			case misplacedVariable.MatchString(v.Str()):
				r.suspect(m, source.Item{Name: list, At: v.At},
					"this entry is a variable and belongs under environment:; Docker rejects it here, and the server is simulated without it")
			case list == "volumes" && !path.IsAbs(target):
				r.Log.Unread(m.Model, v.At, list, "the entry names no absolute path in the container, so what it mounts is not known")
			}
		}
	}
}

// checkMountTargets warns of a volume that a later one of the same list replaces. An override file does so on purpose.
func (r *Runner) checkMountTargets(p *deployment.Project, t *source.Tree) {
	mounts := map[string]deployment.Mount{} // by target
	for _, v := range t.Peek("volumes").Items() {
		m := p.Volume(v, "")
		if old := mounts[m.Target]; old.Durable && old.Store != m.Store && old.At.File == m.At.File &&
			path.IsAbs(m.Target) && !source.Unset(m.Target) && !t.Has("extends") {
			r.Log.Warn(old.At, "volumes", "a later entry has the same path in the container, so this one is not mounted; older versions of Compose reject the service")
		}
		mounts[m.Target] = m
	}
}

// checkReferences warns of the volumes, networks and services that a service names and the project lacks.
func (r *Runner) checkReferences(p *deployment.Project, t *source.Tree) {
	for _, v := range t.Items("volumes") {
		if name := p.Volume(v, "").Volume; name != "" && !source.Unset(name) && p.Volumes.Peek(name) == nil {
			r.Log.Warn(v.At, "volumes", "Compose rejects a volume that is not declared under volumes:; it is read as if it were")
		}
	}
	networks := t.Peek("networks").Texts()
	for _, k := range t.Pairs("networks") {
		networks = append(networks, k.Name)
	}
	for _, name := range networks {
		if name != "default" && !source.Unset(name) && p.Networks.Peek(name) == nil {
			r.Log.Warn(t.PlaceOf("networks"), "networks",
				"Compose rejects a network that is not declared under networks:; if another file declares it, pass that file too")
		}
	}
	for _, name := range dependencies(t) {
		if !source.Unset(name) && p.Services.Peek(name) == nil {
			r.Log.Assume("", t.PlaceOf("depends_on"), "depends_on",
				"no service is called %s, so Compose rejects the project; if another file defines it, pass that file too", source.Short(name))
		}
	}
}
