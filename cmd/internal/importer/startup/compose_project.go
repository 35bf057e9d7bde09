package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// This file finds what keeps a server from starting in the rest of its Compose project.

// serviceSchema matches the keys of a service in compose-spec.json, and those of the formats before it.
var serviceSchema = source.AnyOf(`x-.* annotations attach blkio_config build cap_(add|drop) cgroup(_parent)? command configs container_name
	cpu(s|set|_\w+) credential_spec depends_on deploy develop device(s|_cgroup_rules) dns(_opt|_search)? domainname entrypoint env_file
	environment expose extends external_links extra_hosts gpus group_add healthcheck hostname image init ipc isolation label(s|_file)
	links logging mac_address mem_(limit|reservation|swappiness) memswap_limit models network(s|_mode) oom_\w+ pid pids_limit platform
	ports post_start pre_(start|stop) privileged profiles provider pull_\w+ read_only restart runtime scale secrets security_opt shm_size
	stdin_open stop_(grace_period|signal) storage_opt sysctls tmpfs tty ulimits umask use_api_socket user userns_mode uts volumes(_from)?
	working_dir dockerfile log_(driver|opt) net volume_driver`)

// checkProject checks the keys and dependencies of all services, because Compose rejects a project as a whole.
func (r *Runner) checkProject(c work.ComposeProject) {
	p, servers := c.Project, c.Servers
	if !p.Declares || p.Partial || len(servers) == 0 {
		return
	}
	for _, s := range p.Services.Pairs() {
		for _, k := range s.Value.Pairs() {
			if !serviceSchema.MatchString(k.Name) && !source.Unset(k.Name) &&
				!slices.ContainsFunc(r.Log.Omissions, func(o source.Entry) bool { return o.At == k.At }) {
				r.Log.Assume("", k.At, k.Name, "a service has no such key, so Compose rejects the project; it is read without the key")
			}
		}
		i := slices.IndexFunc(servers, func(m *deployment.Machine) bool { return m.Name == s.Name })
		if i < 0 && s.Value.Has("profiles") {
			continue
		}
		r.checkReferences(p, s.Value)
		if dependsOn(p, s.Name, s.Name, map[string]bool{}) {
			r.Log.Assume("", s.Value.PlaceOf("depends_on"), "depends_on", "the dependencies form a cycle, so Compose rejects the project; it is read without them")
		}
		if s.Value.Has("network_mode") && s.Value.Has("networks") {
			r.Log.Assume("", s.Value.PlaceOf("networks"), "networks", "Compose rejects networks: beside network_mode:; the service is read without networks:")
		}
		if i >= 0 {
			r.checkAwaited(p, s.Value, servers[i])
			r.checkValues(p, s.Value, servers[i])
		} else {
			r.checkTakenPorts(s, servers)
		}
	}
}

// dependencies returns the services that a service requires.
func dependencies(service *source.Tree) []string {
	out := service.Peek("depends_on").Texts()
	for _, k := range service.Peek("depends_on").Pairs() {
		if k.Value.Str("required") != "false" {
			out = append(out, k.Name)
		}
	}
	return out
}

// dependsOn says that one service requires another, directly or not.
func dependsOn(p *deployment.Project, from, to string, seen map[string]bool) bool {
	seen[from] = true
	return slices.ContainsFunc(dependencies(p.Services.Peek(from)), func(next string) bool {
		return next == to || (!seen[next] && dependsOn(p, next, to, seen))
	})
}

// checkAwaited warns of a server that waits for the health of a known image without a health check.
func (r *Runner) checkAwaited(p *deployment.Project, service *source.Tree, m *deployment.Machine) {
	for _, k := range service.Peek("depends_on").Pairs() {
		other := p.Services.Peek(k.Name)
		if image, _ := source.SplitImage(other.Str("image")); k.Value.Str("condition") == "service_healthy" && product.PresetFor("image", image) != nil &&
			!other.Has("healthcheck") && !other.Has("build") {
			r.suspect(m, source.Item{Name: "depends_on", At: k.At},
				"%s has no health check, so Compose does not start this server; it is simulated as running", source.Short(k.Name))
		}
	}
}

// checkTakenPorts warns of a service that is no server and publishes a port that a server publishes too.
func (r *Runner) checkTakenPorts(service source.Key, servers []*deployment.Machine) {
	for _, port := range service.Value.Items("ports") {
		found := deployment.PublishedPort.FindStringSubmatch(strings.TrimSpace(port.Str()))
		for _, m := range servers {
			if n := cmp.Or(m.Network, &deployment.Network{}); found != nil && n.Published[found[2]] != "" && !n.Swarm &&
				!n.Project.OwnAddresses && !service.Value.Has("network_mode") {
				r.Log.Assume(m.Model, port.At, "ports", "%s publishes this port too, so only one of the two services starts; the server is simulated as running", m.Label())
			}
		}
	}
}
