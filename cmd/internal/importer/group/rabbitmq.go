package group

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// separateUnjoined gives a cluster of its own to each node that joins no other and that no other names. It returns the rest.
func (r *Grouper) separateUnjoined(nodes []*deployment.Machine) []*deployment.Machine {
	mentions, doubtful := "", false
	for _, m := range nodes {
		mentions, doubtful = mentions+m.Node.Mentions, doubtful || m.Joins == deployment.JoinsPerhaps
		if m.Network == nil && !m.Installed {
			return nodes
		}
	}
	words := strings.FieldsFunc(mentions, func(r rune) bool { return strings.ContainsRune(" @,:.", r) })
	named := func(m *deployment.Machine) bool {
		return slices.ContainsFunc(m.Hosts, func(host string) bool { return host != "" && slices.Contains(words, deployment.ShortHost(host)) })
	}
	if !slices.ContainsFunc(nodes, named) || source.Unset(mentions) {
		return nodes
	}
	rest := slices.DeleteFunc(nodes, func(m *deployment.Machine) bool {
		if m.Joins != deployment.JoinsNot || named(m) || (doubtful && !m.Node.OwnCookie) {
			return false
		}
		r.Log.Warn(m.At, m.Name, "this node joins no other and no other joins it, so it is a separate broker")
		m.Cluster = m.Name
		return true
	})
	for _, m := range rest {
		if len(rest) < len(nodes) { // the cluster may have had the name of a node that left it
			m.Cluster = rest[0].Name
		}
	}
	return rest
}

var joinCommand = lazyregexp.New(`join_cluster`)

// separateNodes gives each node that nothing joins to the others a cluster of its own, and marks a cluster that is only
// likely as assumed.
func (r *Grouper) separateNodes(machines []*deployment.Machine) {
	clusters := map[string][]*deployment.Machine{}
	for _, m := range machines {
		clusters[m.Cluster] = append(clusters[m.Cluster], m)
	}
	for _, name := range source.SortedKeys(clusters) {
		nodes, best := clusters[name], deployment.JoinsNot
		for _, m := range nodes {
			best = max(best, m.Joins)
			if (!m.Contained && !m.Installed) || r.Out.Joined || slices.ContainsFunc(m.Items, deployment.DiscoversPeers) {
				best = deployment.JoinsSurely
			}
		}
		first, n := nodes[0], len(deployment.EachServer(nodes))
		if first.Loose && n > 1 && !r.Out.Joined && !slices.ContainsFunc(deployment.Written(nodes), deployment.DiscoversPeers) {
			best = deployment.JoinsPerhaps
		}
		if n > 1 && best == deployment.JoinsSurely && !r.Out.Joined && r.Options.Nodes == 0 {
			nodes = r.separateUnjoined(nodes)
		}
		r.Work.Check(startup.RabbitMQ{Nodes: nodes, First: first, Joining: best == deployment.JoinsSurely && max(n, r.Options.Nodes) > 1})
		if n == 1 || best == deployment.JoinsSurely || r.Options.Nodes > 0 {
			continue
		}
		r.decideUnjoined(nodes, best, first, n)
	}
}

// decideUnjoined assumes that n nodes which nothing joins are joined by hand, or else separates them.
func (r *Grouper) decideUnjoined(nodes []*deployment.Machine, best deployment.Joining, first *deployment.Machine, n int) {
	mirrored := slices.ContainsFunc(r.Out.Definitions.Policies, func(p *deployment.Policy) bool { return p.Items.Has("ha-mode") })
	switch command := cmp.Or(r.nearby.NearbyText(first.At, nearby.NotesName, joinCommand),
		r.nearby.NearbyText(source.Place{File: source.Resolve(first.At, "../file")}, nearby.Makefile, joinCommand)); {
	case !command.IsZero() && (best != deployment.JoinsNot || !strings.Contains(filepath.Base(command.File), "entrypoint")): // that is not run by hand
		r.Log.Assume("rabbitmq", command, "join_cluster", "nothing that was read runs this command; the %d nodes are assumed to be joined with it", n)
		first.CountFrom, first.CountWhy = source.Assumed, i18n.Textf("assumed: joined by hand, as in %s", command.String())
	case best == deployment.JoinsPerhaps || mirrored:
		first.CountFrom, first.CountWhy = source.Assumed, i18n.Textf("assumed: nothing in the files joins the %d nodes into one cluster", n)
		r.Log.Assume("rabbitmq", first.At, first.Name, "neither peer discovery nor join_cluster was found; the %d nodes are assumed to be joined in another way", n)
	default:
		r.Log.Warn(first.At, first.Name,
			"neither peer discovery nor join_cluster joins the %d nodes, so they are separate brokers; if you join them by hand, use --nodes %[1]d", n)
		for _, m := range nodes {
			m.Cluster = m.Name
			if m.Count > 1 {
				m.Count, m.CountWhy = 1, i18n.Textf("one of %d separate brokers", m.Count)
			}
		}
	}
}
