package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// schedule reads faults, operations and setup against the systems that they concern.
type schedule struct {
	d         *decoder
	systems   []*System
	names     []string // of all entries of systems, those with problems too
	wants     func(system string) bool
	findModel func(system string) string
	duration  sim.Time
	slo       sim.Time
	faults    []string            // names of faults, for after:
	taken     []string            // names of faults and operations
	specs     map[string][]string // of these: the systems that they concern, nil = all
	checks    int                 // that systems have so far
	grows     bool                // an operation may give partitions or queues copies that they lack at the start
}

// grows says whether an operation of the scenario can do that.
func grows(root *node) bool {
	for _, key := range []string{"setup", "operations"} {
		if list := root.get(key); list != nil {
			for _, item := range list.items {
				if do := item.get("do"); do != nil && slices.Contains([]string{"set-policy", "reassign", "grow"}, do.text) {
					return true
				}
			}
		}
	}
	return false
}

// limited reads systems and models: the entries that a fault or an operation concerns.
func (c *schedule) limited(o *object) []string {
	texts, nodes := o.words("systems")
	for i, name := range texts {
		if !slices.Contains(c.names, name) {
			c.d.failHint(nodes[i].at, join(o.path, "systems"), c.d.nearest(name, c.names), "there is no system %s", quoted(name))
		}
	}

	texts, nodes = o.words("models")
	for i, model := range texts {
		c.d.checkModel(model, nodes[i].at, join(o.path, "models"))
	}
	return c.listAddressed(o.n)
}

// concerned are the systems that stand and that a list names.
func (c *schedule) concerned(list []string) []*System {
	var out []*System
	for _, s := range c.systems {
		if len(list) == 0 || slices.Contains(list, s.Name) {
			out = append(out, s)
		}
	}
	return out
}

// claim gives an entry its name, once.
func (c *schedule) claim(o *object, def string) string {
	name := o.name("name", def)
	if slices.Contains([]string{"steady", "fault", "recovery"}, name) {
		o.fail("name", "%s is reserved as the name of a phase", quoted(name))
	}
	if slices.Contains(c.taken, name) {
		o.fail("name", "another fault or operation is already named %s", quoted(name))
	}
	c.taken = append(c.taken, name)
	return name
}

func (c *schedule) readFaults(root *object) []faults.Spec {
	items := root.items("faults")
	for i, n := range items {
		name := n.get("name")
		if name == nil {
			c.faults = append(c.faults, fmt.Sprintf("fault-%d", i+1))
		} else {
			c.faults = append(c.faults, name.text)
		}
	}
	var out []faults.Spec
	for i, n := range items {
		o := c.d.object(n, index("faults", i))
		if o == nil {
			continue
		}
		c.forSome(n, func() {
			if f, ok := c.fault(o, i); ok {
				out = append(out, f)
			}
		})
	}
	return out
}

// forSome reads an entry of faults or operations. What is wrong with one that concerns only systems that nobody wants is
// no problem.
func (c *schedule) forSome(n *node, read func()) {
	before := len(c.d.problems)
	read()
	if list := c.listAddressed(n); len(list) > 0 && !slices.ContainsFunc(list, func(s string) bool { return c.wants(s) || !slices.Contains(c.names, s) }) {
		c.d.problems = c.d.problems[:before]
	}
}

// fault reads one entry; false if its action is unknown.
func (c *schedule) fault(o *object, i int) (faults.Spec, bool) {
	f := newFault()
	f.Name, f.Pos = c.claim(o, fmt.Sprintf("fault-%d", i+1)), o.n.at
	o.require("action", "the type of fault (kill, stop, pause, power-loss, partition, delay ...)")
	word := o.scalar("action", "a fault action")
	o.known = append(o.known, faultKeys...)
	a := c.action(o, word)
	c.timing(o, &f)
	f.Systems = c.limited(o)
	f.Optional = o.boolean("optional", false)
	f.Permanent = o.boolean("permanent", false)
	f.Stagger = o.span("stagger", 0)
	if n := o.field("boot"); n != nil {
		if r, ok := c.d.rangeOf(n, o.path+".boot"); ok {
			f.Boot = &r
		}
	}
	if a == nil {
		// Its own keys cannot be told; those of every fault can.
		if o.has("selector") {
			c.aim(o, &f, &action{target: bySelector})
		}
		for _, b := range actions {
			o.known = append(o.known, b.keys...)
		}
		o.nameless("action", ActionNames())
		return f, false
	}
	f.Action = a.name
	c.specs[f.Name] = f.Systems
	before := len(c.d.problems)
	c.aim(o, &f, a)
	c.keys(o, &f, a)
	if len(c.d.problems) == before {
		c.matches(o, &f, a)
	}
	o.other = func(key string) i18n.Text {
		var of []string
		for _, b := range actions {
			if slices.Contains(b.keys, key) {
				of = append(of, b.name)
			}
		}
		if len(of) == 0 {
			return i18n.Text{}
		}
		return i18n.Textf("not a key of %s (it applies to %s)", a.name, strings.Join(of, ", "))
	}
	o.done()
	return f, true
}

// action finds an action by its word; nil after a problem.
func (c *schedule) action(o *object, word *node) *action {
	if word == nil {
		return nil
	}
	a := actionNamed(word.text)
	if a == nil {
		near, all := c.d.nearest(word.text, ActionNames()), i18n.Text{}
		if near == "" {
			all = i18n.Textf("; the available actions are %s", strings.Join(ActionNames(), ", "))
		}
		c.d.failHint(word.at, join(o.path, "action"), near, "unknown action %s%s", quoted(word.text), all)
	}
	return a
}

// maxRepeats bounds how often a fault without times: begins again.
const maxRepeats = 100_000

// timing reads when the fault begins and how long and how often it holds.
func (c *schedule) timing(o *object, f *faults.Spec) {
	f.At, f.When = c.start(o)
	f.Duration = o.positive("duration", sim.Nanosecond)
	if !o.has("duration") {
		f.Duration = 0
	}
	f.Every = o.positive("every", sim.Nanosecond)
	if !o.has("every") {
		f.Every = 0
	}
	f.Times = int(o.count("times", 0, 1, 10_000))
	switch {
	case f.Times > 0 && !o.has("every"):
		o.fail("times", "requires `every:`, the interval between repetitions")
	case f.Every > 0 && f.When != nil:
		o.fail("every", "works only with `at:`, not with `when:`")
	case f.Every > 0 && f.Times == 0 && (c.duration-f.At.Min)/f.Every > maxRepeats:
		o.fail("every", "would repeat the fault %d times before the load ends; the limit is %d", (c.duration-f.At.Min)/f.Every, maxRepeats)
	case f.Every > 0 && f.Duration > f.Every:
		o.fail("every", "is shorter than duration (%s), so the fault would start again while it is still active", f.Duration)
	}
	if f.Permanent = o.boolean("permanent", false); f.Permanent && f.Duration > 0 {
		o.fail("permanent", "cannot be combined with %s", "duration")
	}
}

// start reads at: or when:; exactly one of them must be there.
func (c *schedule) start(o *object) (at sim.Range, when *faults.When) {
	switch {
	case o.has("at") && o.has("when"):
		o.fail("when", "cannot be combined with %s", "at")
	case !o.has("at") && !o.has("when"):
		o.require("at", "a time (10s), a range (10s..12s), or when: {event: ...}")
	}
	if n := o.field("at"); n != nil {
		r, ok := c.d.rangeOf(n, join(o.path, "at"))
		if ok && r.Max >= c.duration && c.duration > 0 {
			c.d.fail(n.at, join(o.path, "at"), "%s must be earlier than the end of the load (duration: %s)", quoted(n.text), c.duration)
		}
		at = r
	}
	if w := c.d.object(o.field("when"), join(o.path, "when")); w != nil {
		when = c.when(w, c.concerned(c.listAddressed(o.n)))
	}
	return at, when
}

// listOf are the scalars of a list, for a look ahead.
func listOf(n *node) []string {
	var out []string
	if n != nil {
		for _, i := range n.items {
			out = append(out, i.text)
		}
	}
	return out
}

func (c *schedule) when(w *object, systems []*System) *faults.When {
	out := &faults.When{}
	w.require("event", "the event to wait for (leader-elected, process-ready ...)")
	out.Event = c.event(w, "event", systems)
	if n := w.scalar("host", "the name of a host"); n != nil {
		out.Host = n.text
		for _, s := range systems {
			if is, has := s.isClient(n.text); !is || !has {
				c.d.host(s, n.text, n.at, join(w.path, "host"))
			}
		}
	}
	if n := w.scalar("partition", "the name of a partition or queue (t0-0)"); n != nil {
		out.Partition = n.text
		for _, s := range systems {
			c.partition(s, n.text, n.at, join(w.path, "partition"))
		}
	}
	out.Nth = int(w.count("nth", 1, 1, 1_000_000))
	out.Delay = w.span("delay", 0)
	if n := w.scalar("after", "the name of a fault"); n != nil {
		out.After = n.text
		if !slices.Contains(c.faults, n.text) {
			c.d.failHint(n.at, join(w.path, "after"), c.d.nearest(n.text, c.faults), "there is no fault %s", quoted(n.text))
		}
	}
	w.done()
	return out
}

// event reads the name of an event that every concerned system can have.
func (c *schedule) event(o *object, key string, systems []*System) string {
	n := o.scalar(key, "an event")
	if n == nil {
		return ""
	}
	path := join(o.path, key)
	if slices.Contains(commonEvents, n.text) {
		return n.text
	}
	words := slices.Clone(commonEvents)
	var has, lacks []string
	for _, s := range systems {
		found := false
		for _, e := range s.Table.Events {
			words = append(words, e.Name)
			if e.Name == n.text {
				found = true
			}
		}
		if found {
			has = append(has, s.Name)
		} else {
			lacks = append(lacks, s.Name)
		}
	}
	switch {
	case len(systems) == 0 || len(lacks) == 0:
	case len(has) == 0:
		c.d.failHint(n.at, path, c.d.nearest(n.text, words), "unknown event %s", quoted(n.text))
	default:
		c.d.fail(n.at, path, "%s has no event %s; restrict this entry with systems: [%s]", lacks[0], n.text, strings.Join(has, ", "))
	}
	return n.text
}

// aim reads selector, mode and the sides of a cut.
func (c *schedule) aim(o *object, f *faults.Spec, a *action) {
	f.Mode = pick(o, "mode", faults.One, faults.Modes()...)
	f.Value = int(o.count("value", 0, 1, 1000))
	switch {
	case f.Mode == faults.Fixed && !o.has("value"):
		o.require("value", "the number of hosts to select with `mode: fixed`")
	case f.Mode != faults.Fixed && o.has("value"):
		o.fail("value", "applies only to mode: fixed")
	}
	systems := c.concerned(f.Systems)
	if n := o.field("selector"); n != nil {
		f.Selector = c.selector(n, join(o.path, "selector"), systems, f.Optional)
		if o.has("mode") && f.Mode == faults.One && f.Selector.Several() {
			f.Mode = faults.First
		}
		c.suits(f.Selector, a.name, a.on, n, join(o.path, "selector"), systems)
	}
	ways := []string{"selector"}
	if a.target >= bySides {
		ways = append(ways, "between")
		f.Between = c.between(o, systems, f.Optional)
	}
	if a.target == byCut {
		ways = append(ways, "groups", "shape")
		f.Groups = c.groups(o, systems, f.Optional)
		f.Shape = o.word("shape", "", shapeWords...)
	}
	var given []string
	for _, w := range ways {
		if o.has(w) {
			given = append(given, w)
		}
	}
	switch {
	case len(given) == 0 && len(ways) > 1:
		o.d.fail(o.n.at, o.path, "the target is missing: set one of %s", strings.Join(ways, ", "))
	case len(given) == 0:
		o.require("selector", "the target of the fault")
	case len(given) > 1:
		o.fail(given[1], "cannot be combined with %s", given[0])
	}
}

// suits checks that an action or operation can do something to what a selector names: only clients crash as clients, and
// clients have neither disks nor memory of a known size.
func (c *schedule) suits(sel faults.Selector, name string, on victims, n *node, path string, systems []*System) {
	narrowZones(sel, on)
	if len(systems) == 0 {
		return
	}
	sel.Words(func(t faults.Term) {
		is, _ := systems[0].isClient(t.Word)
		is = is || systems[0].namesAllOfKind(t.Word)
		switch {
		case t.Word == faults.ZoneWord:
		case on == onClients && !is:
			c.d.fail(n.at, path, "%s applies to clients (producer-0, consumer-0), and %s is not a client", name, quoted(t.Word))
		case on == onServers && is:
			c.d.fail(n.at, path, "%s applies to servers, and %s is a client", name, quoted(t.Word))
		}
	})
}

func (c *schedule) between(o *object, systems []*System, optional bool) []faults.Selector {
	var out []faults.Selector
	items := o.items("between")
	for i, n := range items {
		out = append(out, c.selector(n, index(join(o.path, "between"), i), systems, optional))
	}
	if o.has("between") && len(items) != 2 {
		o.fail("between", "must have exactly two sides, as in between: [broker-1, broker-2]")
	}
	return out
}

func (c *schedule) groups(o *object, systems []*System, optional bool) [][]faults.Selector {
	var out [][]faults.Selector
	items := o.items("groups")
	for i, g := range items {
		path := index(join(o.path, "groups"), i)
		if g.kind != list {
			c.d.fail(g.at, path, "must be a list of selectors, not %s", g.what())
			continue
		}
		var group []faults.Selector
		for j, n := range g.items {
			group = append(group, c.selector(n, index(path, j), systems, optional))
		}
		out = append(out, group)
	}
	if o.has("groups") && len(items) < 2 {
		o.fail("groups", "needs at least two groups, as in groups: [[broker-1], [broker-2, broker-3]]")
	}
	return out
}
