package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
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

// DefinePolicy adds a policy, which takes precedence over earlier ones. Keys that are not simulated only decide whether it applies.
func (c *Cluster) DefinePolicy(name, pattern string, scope tables.Scope, definition models.Settings) error {
	simulated := slices.DeleteFunc(slices.Clone(definition), func(e models.Entry) bool { return !c.SimulatesPolicy(e.Name) })
	_, problems := c.cfg.Set.Check(models.Policy, simulated, "")
	for _, p := range problems {
		if !p.Warn {
			return i18n.Errorf("%s: %s", p.Path, p.Text)
		}
	}
	p, err := c.newPolicy(name, pattern, definition)
	if err != nil {
		return i18n.Errorf("the pattern is not supported: %w", err)
	}
	p.scope.VHost, p.scope.ApplyTo = scope.VHost, scope.ApplyTo
	c.policies = append(c.policies, p)
	return nil
}

// SimulatesPolicy reports whether the nodes apply a key of a policy.
func (c *Cluster) SimulatesPolicy(key string) bool {
	onlyAsArguments := []string{"max-age", "stream-max-segment-size-bytes", "initial-cluster-size"}
	s := c.cfg.Set.Table().Find(models.Policy, key)
	return s != nil && s.Effect && !slices.Contains(onlyAsArguments, key)
}

// ListIgnoredPolicies returns a warning for each policy that a defined queue ignores.
func (c *Cluster) ListIgnoredPolicies() (warnings []i18n.Text) {
	for _, p := range c.policies {
		if queueType, key := c.findIgnoring(&p); key != "" {
			warnings = append(warnings, i18n.Textf("%s: %s", p.name, profile.DescribeIgnored(queueType, key)))
		}
	}
	return warnings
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
