package deployment

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/dlclark/regexp2/v2"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
)

// Definitions is what RabbitMQ's definitions hold. Users, passwords, permissions and parameters of plugins are never read.
type Definitions struct {
	Queues       []*Queue
	Policies     []*Policy
	Operator     []*Policy // set by the operator of a shared broker: its limits count as well
	Exchanges    []Exchange
	Bindings     []Binding
	DefaultTypes map[string]string // by virtual host
	Members      []string          // the nodes on which the listed quorum queues and streams run
	Version      product.Version
	At           source.Place
}

// Empty says that no definitions were read.
func (b *Definitions) Empty() bool { return b.At.IsZero() }

// Queue is a queue of RabbitMQ as the files declare it.
type Queue struct {
	Name, Vhost string
	Cluster     string // that a resource refers to
	Durable     bool
	AutoDelete  bool
	Managed     bool     // it is deleted with its resource
	Addresses   []Volume // of the resources that create it
	Listed      bool     // by the management API, so it is the queue as it runs
	Kind        string   // classic, quorum, stream, "" = the default
	Items       source.Items
	At          source.Place
}

// Policy is a policy or an operator policy of RabbitMQ.
type Policy struct {
	Name, Vhost, Pattern, ApplyTo string
	Priority                      int
	Cluster                       string // that a resource refers to
	Version                       string // of the cluster that is being read
	Compiled                      *regexp2.Regexp
	Items                         source.Items
	At                            source.Place
}

// Exchange is an exchange as the files declare it.
type Exchange struct {
	Address
	Kind string
}

// Binding routes the messages of an exchange.
type Binding struct {
	Vhost, Exchange, Queue, Key string
	At                          source.Place // of the key
}

// SetDefaultType records the default queue type of a virtual host.
func (b *Definitions) SetDefaultType(vhost, kind string) {
	if b.DefaultTypes == nil {
		b.DefaultTypes = map[string]string{}
	}
	b.DefaultTypes[vhost] = kind
}

// SetExchange records the type of an exchange.
func (b *Definitions) SetExchange(vhost, name, kind string) {
	b.Exchanges = append(b.Exchanges, Exchange{Address{vhost, name}, kind})
}

// Of returns the queues and policies of one of several clusters.
func (b Definitions) Of(cluster string, machines []*Machine) Definitions {
	mounted := map[string]bool{} // by the file of definitions: whether a node of this cluster has it
	for _, m := range machines {
		for _, file := range m.Node.Definitions {
			mounted[file] = mounted[file] || m.Cluster == cluster
		}
	}
	other := func(name string, at source.Place) bool {
		own, known := mounted[at.File]
		return (name != "" && name != cluster) || (known && !own)
	}
	b.Queues = slices.DeleteFunc(slices.Clone(b.Queues), func(q *Queue) bool { return other(q.Cluster, q.At) })
	b.Policies = slices.DeleteFunc(slices.Clone(b.Policies), func(p *Policy) bool { return other(p.Cluster, p.At) })
	b.Operator = slices.DeleteFunc(slices.Clone(b.Operator), func(p *Policy) bool { return other(p.Cluster, p.At) })
	return b
}

// Replaces says that setting a policy removes an older one. Names that are not known count as equal only with equal patterns.
func (p *Policy) Replaces(old *Policy) bool {
	return old.Name == p.Name && old.Vhost == p.Vhost && (!UnresolvedName(p.Name) || old.Pattern == p.Pattern)
}

// Matches says whether the policy applies to a queue (rabbit_policy:matches).
func (p *Policy) Matches(q *Queue, kind string) bool {
	return p.Selects(q, kind) && len(p.FindUnsupported(kind)) == 0
}

// FindUnsupported returns the keys for which a type of queue ignores the policy.
func (p *Policy) FindUnsupported(kind string) []string {
	var keys models.Settings
	for _, it := range p.Items {
		keys = append(keys, models.Entry{Name: it.Name})
	}
	return profile.FindUnsupported(p.Version, kind, keys)
}

// Selects says whether the policy's virtual host, apply-to and pattern include a queue.
func (p *Policy) Selects(q *Queue, kind string) bool {
	if p.Vhost != "" && q.Vhost != "" && p.Vhost != q.Vhost {
		return false
	}
	switch p.ApplyTo {
	case "", "all", "queues":
	case "classic_queues", "quorum_queues":
		if p.ApplyTo != kind+"_queues" {
			return false
		}
	case "streams":
		if kind != "stream" {
			return false
		}
	default:
		return false
	}
	return p.Match(q.Name)
}

// Match compares a name with the pattern. Patterns are Perl's: ^(?!amq\.) is a usual one.
func (p *Policy) Match(name string) bool {
	if p.Compiled == nil {
		re, err := regexp2.Compile(p.Pattern, regexp2.None)
		if err != nil {
			return false
		}
		re.MatchTimeout, p.Compiled = 100*time.Millisecond, re
	}
	ok, err := p.Compiled.MatchString(name)
	return ok && err == nil
}

// PolicyFor is the one policy that applies to a queue: that of the highest priority.
func PolicyFor(list []*Policy, q *Queue, kind string) *Policy {
	var best *Policy
	for _, p := range list {
		if p.Matches(q, kind) && (best == nil || p.Priority > best.Priority) {
			best = p
		}
	}
	return best
}

// RulesOtherHost says that a policy would give a queue other settings if the queue were in the policy's virtual host.
func (b *Definitions) RulesOtherHost(p *Policy, q *Queue, kind string) bool {
	rivals := slices.DeleteFunc(slices.Clone(b.Policies), func(o *Policy) bool { return cmp.Or(o.Vhost, "/") != cmp.Or(p.Vhost, "/") })
	own := PolicyFor(b.Policies, q, kind)
	return own != nil && PolicyFor(rivals, &Queue{Name: q.Name}, kind) == p &&
		!slices.EqualFunc(own.Items, p.Items, func(x, y source.Item) bool { return x.Name == y.Name && x.Value == y.Value })
}

// PolicyItems are the settings that policies give a queue: of a limit that both the policy and the operator's set, the
// lower value (rabbit_policies:merge_policy_value).
func (b *Definitions) PolicyItems(q *Queue, kind string) (out source.Items) {
	if p := PolicyFor(b.Policies, q, kind); p != nil {
		out = slices.Clone(p.Items)
	}
	if p := PolicyFor(b.Operator, q, kind); p != nil {
		for _, it := range p.Items {
			own := out.Find(it.Name)
			if own == nil {
				out = append(out, it)
				continue
			}
			limit, err := strconv.ParseInt(it.Value, 10, 64)
			if n, errOwn := strconv.ParseInt(own.Value, 10, 64); err == nil && errOwn == nil && limit < n {
				*own = it
			}
		}
	}
	return out
}
