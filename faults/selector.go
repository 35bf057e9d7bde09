package faults

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// resolve names the hosts of a selector at this moment, thinned out by mode.
func (in *Injector) resolve(sel Selector, mode Mode, value int) ([]*sim.Host, error) {
	all := mode != One && mode != First
	hosts := in.match(sel, all)
	if len(hosts) == 0 {
		return nil, i18n.Errorf("selector %q matches no host at this moment", sel.Text)
	}
	n := len(hosts)
	switch mode {
	case One:
		// A sum or a plain host name means exactly what it says; a role alone is its first.
		return hosts, nil
	case All:
		return hosts, nil
	case First:
		return hosts[:1], nil
	case Fixed:
		n = min(value, n)
	case Random:
		n = 1
	case Minority:
		n = (n - 1) / 2
	case Majority:
		n = n/2 + 1
	}
	perm := in.w.Rand("selector").Perm(len(hosts))
	out := make([]*sim.Host, 0, n)
	for _, i := range perm[:n] {
		out = append(out, hosts[i])
	}
	if len(out) == 0 {
		return nil, i18n.Errorf("selector %q with mode %s matches no hosts", sel.Text, mode)
	}
	return out, nil
}

// match returns the union of a selector's terms in order, each host once.
func (in *Injector) match(sel Selector, all bool) []*sim.Host {
	return in.matchTerms(sel, func(Term) bool { return all })
}

// matchTerms is match with a choice for each role: all of its hosts, or the first.
func (in *Injector) matchTerms(sel Selector, all func(Term) bool) []*sim.Host {
	var out []*sim.Host
	seen := sim.HostSet{}
	add := func(hosts []*sim.Host) {
		for _, h := range hosts {
			if !seen.Has(h.ID) {
				seen = seen.With(h)
				out = append(out, h)
			}
		}
	}
	for _, t := range sel.Terms {
		add(in.term(t, all(t)))
	}
	return out
}

func (in *Injector) term(t Term, all bool) []*sim.Host {
	switch {
	case t.Not != nil:
		return without(in.servers(), in.match(*t.Not, true))
	case t.Word == "all":
		return in.c.Servers()
	case t.Word == "brokers":
		return in.servers()
	case t.Word == Producers || t.Word == Consumers:
		prefix := strings.TrimSuffix(t.Word, "s") + "-"
		return slices.DeleteFunc(in.clients(), func(h *sim.Host) bool { return !strings.HasPrefix(h.Name, prefix) })
	case t.Word == ZoneWord:
		return in.zone(t.Arg, t.Among)
	}
	if h := in.w.HostNamed(t.Word); h != nil {
		return []*sim.Host{h}
	}
	if t.Word == AllClients {
		return in.clients()
	}
	return in.c.Select(t.Word, t.Arg, all)
}

// zone returns the hosts of one kind in a zone, servers first.
func (in *Injector) zone(name string, kind HostKind) (hosts []*sim.Host) {
	for _, h := range in.w.Hosts {
		if h.Zone == name && (kind == AnyHost || (kind == ServerHost) == h.Spec.Server) {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

// servers are the hosts that hold data: no coordinators, no clients.
func (in *Injector) servers() []*sim.Host {
	var out []*sim.Host
	for _, h := range in.c.Servers() {
		if h.Service(models.ServerService) != nil {
			out = append(out, h)
		}
	}
	return out
}

func without(hosts, minus []*sim.Host) []*sim.Host {
	gone := sim.NewHostSet(minus...)
	var out []*sim.Host
	for _, h := range hosts {
		if !gone.Has(h.ID) {
			out = append(out, h)
		}
	}
	return out
}

func (in *Injector) isClient(h *sim.Host) bool { return h.Service(models.ClientService) != nil }

// clients are the hosts of the workload's clients.
func (in *Injector) clients() []*sim.Host {
	var out []*sim.Host
	for _, h := range in.w.Hosts {
		if in.isClient(h) {
			out = append(out, h)
		}
	}
	return out
}
