package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
)

// The methods of this file take RabbitMQ's definitions before Start. Queues are defined with Plan and Declared.

// DefineExchange adds an exchange to those that the cluster starts with.
func (c *Cluster) DefineExchange(x tables.Exchange) {
	c.defined = append(c.defined, tables.Change{Op: tables.DeclareExchange, Exch: x})
}

// DefineBinding adds a binding. Its exchanges and its queue must have been defined.
func (c *Cluster) DefineBinding(b tables.Binding) {
	c.defined = append(c.defined, tables.Change{Op: tables.Bind, Bind: b})
}

// DefinePolicy adds a policy, which takes precedence over earlier ones. Its keys must be such that SimulatesPolicy.
func (c *Cluster) DefinePolicy(name, pattern string, scope tables.Scope, definition models.Settings) error {
	_, problems := c.cfg.Set.Check(models.Policy, definition, "")
	for _, p := range problems {
		if !p.Warn {
			return i18n.Errorf("%s: %s", p.Path, i18n.Text{En: p.Text, Zh: p.TextZH})
		}
	}
	p, err := newPolicy(name, pattern, canonical(c.cfg.Set, definition))
	if err != nil {
		return i18n.Errorf("the pattern is not supported: %w", err)
	}
	p.scope = scope
	c.policies = append(c.policies, p)
	return nil
}

// SimulatesPolicy reports whether the nodes apply a key of a policy.
func (c *Cluster) SimulatesPolicy(key string) bool {
	onlyAsArguments := []string{"max-age", "stream-max-segment-size-bytes", "initial-cluster-size"}
	s := c.cfg.Set.Table().Find(models.Policy, key)
	return s != nil && s.Effect && !slices.Contains(onlyAsArguments, key)
}

// covers reports whether the scope of a policy includes a queue.
func (c *Cluster) covers(scope tables.Scope, name string) bool {
	if scope == (tables.Scope{}) {
		return true
	}
	q := c.exactly(name)
	if q == nil {
		return false
	}
	as := c.declaredAs(q)
	return scope.Covers(name, tables.Kind(&as.Args))
}

// importDefinitions is a step of the setup. It starts each change as soon as the previous one is done.
func (o *operator) importDefinitions() (bool, i18n.Text) {
	if o.next == len(o.c.defined) {
		return true, i18n.Text{}
	}
	o.call(func(done func(error)) {
		o.c.nodes[0].serving().Alter(&o.c.defined[o.next], func(err error) {
			done(err)
			if err == nil {
				o.importDefinitions()
			}
		})
	})
	return false, i18n.T("definitions are being imported")
}
