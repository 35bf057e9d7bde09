package scenarios

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// expectations reads expect: and gives every system its checks, those of all first.
func (c *schedule) expectations(root *object, ops []faults.Operation) {
	o := c.d.object(root.field("expect"), "expect")
	if o == nil {
		return
	}
	phases := []string{"steady", "fault", "recovery"}
	phases = append(phases, c.faults...)
	for _, op := range ops {
		phases = append(phases, op.Name)
	}
	o.known = append([]string{"all"}, c.names...)
	for _, p := range o.n.pairs {
		if !slices.Contains(o.known, p.key) && !strings.HasPrefix(p.key, "x-") {
			c.d.failHint(p.at, "expect."+short(p.key), c.d.nearest(p.key, o.known), "there is no system %s", quoted(p.key))
		}
	}
	for pass := 0; pass < 2; pass++ {
		for _, p := range o.n.pairs {
			if (p.key == "all") != (pass == 0) || !slices.Contains(o.known, p.key) || (pass == 1 && !c.wants(p.key)) {
				continue
			}
			path := "expect." + p.key
			if p.value.null {
				c.d.fail(p.at, path, "has no value")
				continue
			}
			if p.value.kind != list {
				c.d.fail(p.value.at, path, "must be a list of checks ([lost == 0]), not %s", p.value.what())
				continue
			}
			for i, n := range p.value.items {
				if e, ok := c.expectation(n, index(path, i), phases); ok {
					c.attach(e, p.key, n, index(path, i))
				}
			}
		}
	}
}

// expectation reads one check, short or long.
func (c *schedule) expectation(n *node, path string, phases []string) (checker.Expectation, bool) {
	var e checker.Expectation
	check := n
	var during, after string
	var long *object
	if n.kind == mapping {
		long = c.d.object(n, path)
		long.require("check", "the condition that must hold (lost == 0)")
		check = long.scalar("check", "a check (lost == 0)")
		during, after = c.phase(long, "during", phases), c.phase(long, "after", c.faults)
		e.Because = long.sentence("because")
		if seed := long.count("seed", -1, 0, 1<<62); seed >= 0 {
			e.Seed = new(uint64(seed))
		}
		long.done()
	} else {
		check = c.d.scalarOf(n, path, "a check (lost == 0)")
	}
	if check == nil {
		return e, false
	}
	because, seed := e.Because, e.Seed
	text, replaced := checker.Migrate(result.Plain(check.text), result.Seconds(cmp.Or(c.slo, workload.DefaultSLO)))
	for _, name := range replaced {
		c.d.warn(check.at, path, "the metric %s no longer exists, so this check is read as %s; write that instead", name, strconv.Quote(text))
	}
	e, err := checker.ParseExpectation(text, c.metricNames()...)
	if err == nil {
		err = e.Within(during, after)
	}
	if err != nil {
		c.d.fail(check.at, path, "%s", clip(err))
		return e, false
	}
	if one := result.Int(1); e.Left.Metric.Unit == "%" && e.Right == nil && (e.Low == one || e.High == one) && !strings.Contains(check.text, "%") {
		c.d.warn(check.at, path, "%s is a percentage, so 1 means 1%%; write 100%% or 1%% to make this explicit", e.Left.Metric.Name)
	}
	e.Because, e.Seed, e.Line = because, seed, check.at.Line
	return e, true
}

func (c *schedule) phase(o *object, key string, words []string) string {
	n := o.scalar(key, "a phase")
	if n == nil {
		return ""
	}
	return c.d.wordOf(n, join(o.path, key), "", words)
}

// metricNames are the metrics that models add.
func (c *schedule) metricNames() []string {
	var out []string
	for _, t := range tables() {
		for _, m := range t.Metrics {
			out = append(out, m.Name)
		}
	}
	return out
}

// attach gives the check to the systems that it is for, if they can be judged by it.
func (c *schedule) attach(e checker.Expectation, under string, n *node, path string) {
	for _, name := range e.Systems() {
		if !slices.Contains(c.names, name) {
			c.d.failHint(n.at, path, c.d.nearest(name, c.names), "there is no system %s", quoted(name))
			return
		}
	}
	e.All = under == "all"
	for _, s := range c.systems {
		if !e.All && s.Name != under {
			continue
		}
		fits := true
		for _, ref := range e.Refs() {
			of := s
			if ref.System != "" {
				if of = c.named(ref.System); of == nil {
					continue
				}
			}
			fits = c.fits(of, ref, e.All, n, path) && fits
		}
		if fits && c.says(s, e, n, path) {
			s.Expect = append(s.Expect, e)
			c.checks++
			if c.checks == maxTogether+1 {
				c.d.fail(n.at, path, "the systems have more than %d checks in total", maxTogether)
			}
		}
		if c.checks > maxTogether {
			return
		}
	}
}

func (c *schedule) named(name string) *System {
	for _, s := range c.systems {
		if s.Name == name {
			return s
		}
	}
	return nil
}

// fits says whether a system has the metric and what it is narrowed to.
func (c *schedule) fits(s *System, ref checker.Ref, all bool, n *node, path string) bool {
	m := ref.Metric
	if m.Model && !s.counts(m.Name) {
		if !all {
			c.d.fail(n.at, path, "%s has no metric %s", s.Model, m.Name)
		}
		return false
	}
	if strings.HasPrefix(m.Name, "read_") || strings.HasPrefix(m.Name, "e2e_") {
		if !s.reads() {
			if !all {
				c.d.fail(n.at, path, "%s has no %s, because no consumer runs before the drain phase", s.Name, m.Name)
			}
			return false
		}
	}
	if m.Name == "send_status" && len(s.Table.Statuses) > 0 && !slices.Contains(s.Table.Statuses, ref.Part) {
		c.d.failHint(n.at, path, c.d.nearest(ref.Part, s.Table.Statuses), "%s has no send status %s", s.Model, ref.Part)
		return false
	}
	return c.scope(s, ref.Scope, n, path)
}

// counts says whether the model of a system has a metric of its own.
func (s *System) counts(metric string) bool {
	for _, w := range s.Table.Metrics {
		if w.Name == metric {
			return true
		}
	}
	return false
}

// reads says whether anybody consumes before the drain.
func (s *System) reads() bool {
	for i := range s.Streams {
		for _, g := range s.Streams[i].Consumers {
			if !g.Drain {
				return true
			}
		}
	}
	return false
}

// scope checks what `of` names.
func (c *schedule) scope(s *System, sc checker.Scope, n *node, path string) bool {
	before := len(c.d.problems)
	switch {
	case sc.Name == "":
	case sc.Kind == "fault":
		if !slices.Contains(c.faults, sc.Name) {
			c.d.failHint(n.at, path, c.d.nearest(sc.Name, c.faults), "there is no fault %s", quoted(sc.Name))
		}
	case sc.Kind == "group":
		if words := append(s.groups(), s.consumerGroups()...); !slices.Contains(words, sc.Name) {
			c.d.failFor(s, n.at, path, c.d.nearest(sc.Name, words), "there is no consumer group %s", quoted(sc.Name))
		} else if s.groupPerTopic && sc.Name == defaultConsumer.Group {
			c.d.warn(n.at, path, "in %s, group g reads only t0, because each topic has its own group; write of t0, or leave out the scope to check all", s.Name)
		}
	default:
		if is, has := s.isClient(sc.Name); is {
			if !has {
				c.d.failFor(s, n.at, path, "", "there is no client %s", sc.Name)
			}
		} else {
			c.partition(s, sc.Name, n.at, path)
		}
	}
	return len(c.d.problems) == before
}
