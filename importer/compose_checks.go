package importer

import (
	"cmp"
	"path"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

const (
	sameContainerName i18n.Msg = "%s has the same container name, so Compose starts only one of them; both are simulated"
	sameAddress       i18n.Msg = "%s has the same address, so Compose starts only one of them; both are simulated"
)

// checkServices warns of what makes Compose reject a project, or start only some of its servers.
func (r *reader) checkServices(p *project, machines []*machine) {
	names, addresses := map[string]string{}, map[string]string{}
	for _, m := range machines {
		t := p.services.peek(m.name)
		if name := t.peek("container_name"); name != nil && !unset(name.text) {
			if other := cmp.Or(names[name.text], m.name); other != m.name {
				r.broken(m, item{name: "container_name", at: name.at}, sameContainerName, short(other))
			}
			names[name.text] = m.name
		}
		for _, k := range t.pairs("networks") {
			if address := k.value.peek("ipv4_address"); address != nil && !unset(address.text) {
				if other := cmp.Or(addresses[address.text], m.name); other != m.name {
					r.broken(m, item{name: "ipv4_address", at: address.at}, sameAddress, short(other))
				}
				addresses[address.text] = m.name
			}
		}
		if mode := t.peek("network_mode"); mode.str() == "none" && !p.shared["service:"+m.name] {
			r.suspect(m, item{name: "network_mode", at: mode.at}, "the container has no network, so no client or other server reaches it; it is simulated as reachable")
		}
		r.checkEntries(p, t, m)
		r.checkMountTargets(p, t)
	}
	r.checkProject(p, machines)
}

// misplacedVariable matches an entry of environment:.
var misplacedVariable = lazyregexp.New(`^[A-Za-z_][\w.]*=`)

// checkEntries warns of variables in a service's other lists, and of volumes whose place in the container is not known.
func (r *reader) checkEntries(p *project, t *tree, m *machine) {
	for _, list := range []string{"volumes", "ports", "expose"} {
		for _, v := range t.peek(list).items() {
			target := p.volume(v, "").target
			switch {
			case misplacedVariable.MatchString(v.str()):
				r.suspect(m, item{name: list, at: v.at}, "this entry is a variable and belongs under environment:; Docker rejects it here, and the server is simulated without it")
			case list == "volumes" && !path.IsAbs(target):
				r.unread(m.model, v.at, list, "the entry names no absolute path in the container, so what it mounts is not known")
			}
		}
	}
}

// checkMountTargets warns of a volume that a later one of the same list replaces. An override file does so on purpose.
func (r *reader) checkMountTargets(p *project, t *tree) {
	mounts := map[string]mount{} // by target
	for _, v := range t.peek("volumes").items() {
		m := p.volume(v, "")
		if old := mounts[m.target]; old.durable && old.store != m.store && old.at.File == m.at.File && path.IsAbs(m.target) && !unset(m.target) && !t.has("extends") {
			r.warn(old.at, "volumes", "a later entry has the same path in the container, so this one is not mounted; older versions of Compose reject the service")
		}
		mounts[m.target] = m
	}
}

// checkReferences warns of the volumes, networks and services that a service names and the project lacks.
func (r *reader) checkReferences(p *project, t *tree) {
	for _, v := range t.items("volumes") {
		if name := p.volume(v, "").volume; name != "" && !unset(name) && p.volumes.peek(name) == nil {
			r.warn(v.at, "volumes", "Compose rejects a volume that is not declared under volumes:; it is read as if it were")
		}
	}
	networks := t.peek("networks").texts()
	for _, k := range t.pairs("networks") {
		networks = append(networks, k.name)
	}
	for _, name := range networks {
		if name != "default" && !unset(name) && p.networks.peek(name) == nil {
			r.warn(t.placeOf("networks"), "networks", "Compose rejects a network that is not declared under networks:; if another file declares it, pass that file too")
		}
	}
	for _, name := range dependencies(t) {
		if !unset(name) && p.services.peek(name) == nil {
			r.assume("", t.placeOf("depends_on"), "depends_on", "no service is called %s, so Compose rejects the project; if another file defines it, pass that file too", short(name))
		}
	}
}
