package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// operations reads operations: or, with setup, setup:.
func (c *schedule) operations(root *object, key string) []faults.Operation {
	var out []faults.Operation
	for i, n := range root.items(key) {
		o := c.d.object(n, index(key, i))
		if o == nil {
			continue
		}
		c.forSome(n, func() {
			if op, ok := c.operation(o, i, key == "setup"); ok {
				out = append(out, op)
			}
		})
	}
	return out
}

func (c *schedule) operation(o *object, i int, setup bool) (faults.Operation, bool) {
	op := faults.Operation{Setup: setup, Pos: o.n.at, Name: fmt.Sprintf("op-%d", i+1)}
	if setup {
		op.Name = fmt.Sprintf("setup-%d", i+1)
	}
	o.require("do", "the operation to run (start, stop, restart, wait ...)")
	word := o.scalar("do", "an operation")
	o.known = append(o.known, operationKeys...)
	var verb *operation
	if word != nil {
		if verb = operationNamed(word.text); verb == nil {
			c.d.failHint(word.at, join(o.path, "do"), c.d.nearest(word.text, operationNames()), "unknown operation %s", quoted(word.text))
		}
	}
	if verb == nil {
		for _, v := range operations {
			o.known = append(o.known, v.keys...)
		}
		o.nameless("do", operationNames())
		return op, false
	}
	op.Do = verb.name
	switch {
	case slices.Contains(verb.needs, "name"):
		op.Target = o.str("name", "")
		o.require("name", neededOf["name"])
	case !slices.Contains(verb.keys, "name"):
		op.Name = c.claim(o, op.Name)
	}
	if !setup {
		op.At, op.When = c.start(o)
	} else if o.has("at") || o.has("when") {
		key := map[bool]string{true: "at", false: "when"}[o.has("at")]
		o.fail(key, "is not allowed in setup, whose steps run in order before the load")
	}
	op.Systems = c.limited(o)
	c.specs[op.Name] = op.Systems
	op.MustFail = o.word("must", "succeed", "succeed", "fail") == "fail"
	systems := c.concerned(op.Systems)
	for _, s := range systems {
		if verb.models != nil && !slices.Contains(verb.models, s.Model) {
			c.d.fail(word.at, join(o.path, "do"), "%s applies only to %s, but %s is %s; restrict this entry with systems: [...]",
				verb.name, strings.Join(verb.models, ", "), s.Name, s.Model)
		}
	}
	if n := o.scalar("selector", "a selector (primary, broker-1, primary+replica)"); n != nil {
		op.Selector = c.selector(n, join(o.path, "selector"), systems, false)
		c.suits(op.Selector, verb.name, verb.on, n, join(o.path, "selector"), systems)
		if verb.on == onAll {
			narrowZones(op.Selector, onServers) // an operator who restarts a zone leaves its applications running
		}
	}
	c.verbKeys(o, &op, verb, systems)
	o.other = func(key string) i18n.Text {
		var of []string
		for _, v := range operations {
			if slices.Contains(v.keys, key) {
				of = append(of, v.name)
			}
		}
		if len(of) == 0 {
			return i18n.Text{}
		}
		return i18n.Textf("not a key of %s (it applies to %s)", verb.name, strings.Join(of, ", "))
	}
	o.done()
	return op, true
}
