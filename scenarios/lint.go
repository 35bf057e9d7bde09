package scenarios

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker"
)

// This file finds at load time what would be INVALID, or say nothing, in every run: faults that no host can
// match, checks that nothing can fail.

// coordinators are the beginnings of the names of hosts that hold no data.
var coordinators = []string{"zk-", "controller-", "namesrv-"}

// data are the servers of a system that hold messages.
func (s *System) data() []string {
	return slices.DeleteFunc(slices.Clone(s.Hosts), func(h string) bool {
		return slices.ContainsFunc(coordinators, func(c string) bool { return strings.HasPrefix(h, c) })
	})
}

// static is whom a selector names in every run; known is false if that depends on roles.
func (s *System) static(sel faults.Selector) (hosts []string, known bool) {
	for _, t := range sel.Terms {
		var add []string
		switch is, _ := s.isClient(t.Word); {
		case t.Not != nil:
			inner, ok := s.static(*t.Not)
			if !ok {
				return nil, false
			}
			add = sliceutil.Without(s.data(), inner)
		case t.Word == "all":
			add = s.Hosts
		case t.Word == "brokers":
			add = s.data()
		case s.namesAllOfKind(t.Word):
			add = s.clientsOfKind(t.Word)
		case t.Word == faults.ZoneWord:
			add = s.inZone(t)
		case is || slices.Contains(s.Hosts, t.Word):
			add = []string{t.Word}
		default:
			return nil, false
		}
		hosts = append(hosts, sliceutil.Without(add, hosts)...)
	}
	return hosts, true
}

// matches checks that a fault hits somebody in every system that it concerns.
func (c *schedule) matches(o *object, f *faults.Spec, a *action) {
	if f.Optional {
		return
	}
	for _, s := range c.concerned(f.Systems) {
		switch {
		case !f.Selector.Empty():
			c.matchesSelector(o, f, a, s)
		case f.Shape != "":
			if n := len(s.data()); n < 3 {
				o.failFor(s, "shape", "`shape` needs at least 3 servers, not %d", n)
			} else if f.Shape == "ring" && n == 3 {
				o.failFor(s, "shape", "a ring of 3 servers blocks no links, because all servers are neighbours")
			}
		case len(f.Between) == 2:
			x, known := s.static(f.Between[0])
			y, known2 := s.static(f.Between[1])
			if known && known2 && len(sliceutil.Without(y, x)) == 0 {
				o.failFor(s, "between", "both sides contain the same hosts")
			}
		case len(f.Groups) > 0:
			c.disjoint(o, f, s)
		}
	}
}

func (c *schedule) matchesSelector(o *object, f *faults.Spec, a *action, s *System) {
	hosts, known := s.static(f.Selector)
	if !known {
		return
	}
	n := len(hosts)
	switch {
	case n == 0:
		o.failFor(s, "selector", "%s selects no host", quoted(f.Selector.Text))
	case f.Mode == faults.Minority && n < 3:
		o.failFor(s, "mode", "%d hosts are too few to select a minority", n)
	case f.Mode == faults.Fixed && f.Value > n:
		o.failFor(s, "value", "exceeds the number of selected hosts (%d)", n)
	case a.target == byCut && (f.Mode == faults.One || f.Mode == faults.All) && len(sliceutil.Without(s.Hosts, hosts)) == 0:
		o.failFor(s, "selector", "%s selects every server, so none is left on the other side of the network partition", quoted(f.Selector.Text))
	}
	for _, w := range []struct{ process, prefix string }{{"zookeeper", "zk-"}, {"namesrv", "namesrv-"}} {
		if f.Process == w.process && !slices.ContainsFunc(hosts, func(h string) bool { return strings.HasPrefix(h, w.prefix) }) {
			o.failFor(s, "process", "no host selected by %s runs a %s process", quoted(f.Selector.Text), w.process)
		}
	}
}

// disjoint checks that no host stands in two groups.
func (c *schedule) disjoint(o *object, f *faults.Spec, s *System) {
	var seen []string
	for _, g := range f.Groups {
		var group []string
		for _, sel := range g {
			hosts, known := s.static(sel)
			if !known {
				return
			}
			group = append(group, sliceutil.Without(hosts, group)...)
		}
		for _, h := range group {
			if slices.Contains(seen, h) {
				o.fail("groups", "%s is in two groups", h)
				return
			}
		}
		seen = append(seen, group...)
	}
}

// says checks that a check can fail in this system: that its fault happens there, and that it does not compare the system with itself.
func (c *schedule) says(s *System, e checker.Expectation, n *node, path string) bool {
	for _, name := range []string{e.During, e.After, faultScope(e.Left)} {
		if spec, ok := c.specs[name]; ok && !concerns(spec, s.Name) {
			if !e.All {
				c.d.fail(n.at, path, "%s does not apply to %s", quoted(name), s.Name)
			}
			return false
		}
	}
	if e.Right != nil && e.Right.System == s.Name && e.Left.Name() == e.Right.Name() && e.Left.Scope == e.Right.Scope {
		c.d.fail(n.at, path, "%s: compares %s with itself", quoted(e.Check), s.Name)
		return false
	}
	return true
}

func faultScope(r checker.Ref) string {
	if r.Scope.Kind == "fault" {
		return r.Scope.Name
	}
	return ""
}

func concerns(list []string, system string) bool {
	return len(list) == 0 || slices.Contains(list, system)
}
