package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/scenarios"
)

// This file names the placeholders that decide the shape of a cluster, in any format, if no reader has warned of them.

const unresolvedValue i18n.Msg = "the value cannot be determined from the files, so what follows from it is assumed"

var (
	shapingSetting = anyOf(`num\.partitions zookeeper\.connect controller\.quorum\.(voters|bootstrap\.servers)
		enableDLegerCommitLog enableController(Mode|InNamesrv) dLegerPeers controllerDLegerPeers controllerAddr namesrvAddr`)
	shapingKey = anyOf(`enabled type controllerOnly size storage roles partitions topologyKey`)
)

// accountForPlaceholders names the switches and the lists of servers that are not known. A list with separators still
// shows the number of servers.
func (r *reader) accountForPlaceholders() {
	for _, m := range r.machines {
		for _, it := range m.items {
			if it.from == "" && shapingSetting.MatchString(it.name) && unset(it.value) && !strings.ContainsAny(it.value, ",;:") &&
				m.items.find(it.name).at == it.at && !r.warnedAt(it.at) {
				r.assume(m.model, it.at, cmp.Or(it.as, it.name), unresolvedValue)
			}
		}
	}
}

// wiringSetting matches the settings from which the checks conclude that servers start and find each other.
var wiringSetting = anyOf(`(broker|node)\.id process\.roles (advertised\.)?listeners listener\.security\.protocol\.map advertised\.host\.name
	controller\.(listener\.names|quorum\.voters) inter\.broker\.listener\.name zookeeper\.connect log\.dirs?
	broker(Name|Id|IP[12]) listenPort dLeger(SelfId|Group|Peers) namesrvAddr storePath(RootDir|CommitLog) cluster_formation\.classic_config\..*`)

// accountForUnchecked names the values that have passed the checks only because they are not known.
func (r *reader) accountForUnchecked() {
	for _, m := range r.machines {
		list := items{m.node.written}
		if m.contained && len(r.machines) > 1 { // a playbook gives its hosts one id, and any id suits a single server
			list = append(list, m.clusterID)
		}
		for _, it := range m.items {
			if wiringSetting.MatchString(it.name) && it.from == "" && m.items.find(it.name).at == it.at {
				list = append(list, it)
			}
		}
		for _, it := range list {
			if m.undetermined(it) && !r.warnedAt(it.at) && !slices.ContainsFunc(r.faults, func(f fault) bool { return f.At == it.at }) {
				r.assume(m.model, it.at, cmp.Or(it.as, it.name), "the files do not determine this value, so it was not checked; the servers are assumed to start and find each other with it")
			}
		}
	}
}

// podField matches what Kubernetes fills in.
var podField = lazyregexp.New(`\$\{((metadata|status|spec)\.[^}]*|pod-index)\}`)

// undetermined says that a value is not known, apart from the name and address that a pod or a host usually looks up.
func (m *machine) undetermined(it item) bool {
	value := podField.ReplaceAllString(it.value, "")
	if m.inKubernetes || m.installed {
		if strings.HasPrefix(it.name, "brokerIP") || it.name == "advertised.host.name" {
			return false
		}
		value, _, _ = strings.Cut(listenerAddress.ReplaceAllString(value, ""), "@")
	}
	return unset(value) && !m.wired()
}

// accountForSwitches names the keys of a resource or of Helm values that were read and hold a placeholder.
func (r *reader) accountForSwitches(model string, t *tree) {
	t.walk(func(t *tree) {
		for _, k := range t.keys {
			if v := k.value; v != nil && v.read && shapingKey.MatchString(k.name) && unset(v.text) && !r.warnedAt(v.at) {
				r.assume(model, v.at, k.name, unresolvedValue)
			}
		}
	})
}

// warnedAt reports whether a place has a warning. One that is not in a file needs none.
func (r *reader) warnedAt(at Place) bool {
	return at.IsZero() || slices.ContainsFunc(r.warnings, func(p scenarios.Problem) bool { return at == Place{p.File, p.Line, p.Col} })
}
