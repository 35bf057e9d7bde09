package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file gives two states of one deployment the same assumptions. Each state's guesses follow from its own settings, so a change
// of one setting would otherwise also change the guessed version, servers, clients or topics.

// Change is a deployment's cluster before and after a change.
type Change struct {
	Was, Is *Cluster
	// Guesses are the common assumptions that decide what the change does, so that a reader should check them.
	Guesses []i18n.Text
}

// AlignAssumptions returns clusters that differ only in what their files state. It returns those that need no other assumption themselves.
func AlignAssumptions(was, is *Cluster) Change {
	ch := Change{Was: was, Is: is}
	if was.origin.files == nil || is.origin.files == nil { // a scenario states everything
		return ch
	}

	ch.alignVersion()
	ch.alignServers()
	ch.alignClients()
	ch.alignFactors()
	ch.alignUnnamed()
	return ch
}

// reread returns the cluster as it is read with other options; nil if the files then have errors. It keeps what the caller of Read has added.
func (c *Cluster) reread(opt Options) *Cluster {
	inv, err := Read(c.origin.files, opt)
	i := slices.IndexFunc(inv.Clusters, func(o *Cluster) bool { return o.Model == c.Model && o.origin.cluster == c.origin.cluster })
	if err != nil || i < 0 {
		return nil
	}

	out := inv.Clusters[i]
	out.Name, out.Title = c.Name, c.Title
	out.Reading.Unread, out.Reading.Spans = c.Reading.Unread, c.Reading.Spans
	return out
}

// alignVersion replaces a version that no file implies by that of the other state, if the settings fit it.
func (ch *Change) alignVersion() {
	switch was, is := ch.Was, ch.Is; {
	case was.Version.Value == is.Version.Value || !was.guessesVersion(): // to drop a stated version is a change
		return
	case is.guessesVersion():
		ch.Is = cmp.Or(is.withVersion(was.Version.Value), is)
	}
	if ch.Was.Version.Value != ch.Is.Version.Value {
		ch.Was = cmp.Or(ch.Was.withVersion(ch.Is.Version.Value), ch.Was)
	}

	if ch.Was.Version.Value == ch.Is.Version.Value {
		ch.Guesses = append(ch.Guesses, i18n.Textf("the files did not determine the version, so both sides are simulated with %s; --version sets another",
			ch.Is.Version.Value))
	}
}

func (c *Cluster) guessesVersion() bool { return c.Version.From == Assumed && c.Version.At.IsZero() }

// withVersion returns the cluster with another assumed version; nil if its files do not fit that.
func (c *Cluster) withVersion(version string) *Cluster {
	opt := c.origin.options
	opt.Version = version
	out := c.reread(opt)
	if out == nil || out.Version.Value != version || len(out.Facts) > len(c.Facts) || out.listValues() != c.listValues() {
		return nil
	}

	out.Version = c.Version
	out.Version.Value = version
	return out
}

// listValues is equal for two readings of the same files unless one has dropped or replaced a setting.
func (c *Cluster) listValues() (text string) {
	lists := append(slices.Clone(c.Settings[:]), c.Topology)
	for _, s := range c.Declared {
		lists = append(lists, s.Settings, s.Policy)
	}
	for _, v := range slices.Concat(lists...) {
		if v.From != FromBroker {
			text += v.Name + "=" + v.Value + "\n"
		}
	}
	return text
}

// alignServers gives the larger of two assumed numbers of brokers or nodes to both states, where one file stands for all servers.
func (ch *Change) alignServers() {
	key := map[string]string{"kafka": "brokers", "rabbitmq": "nodes"}[ch.Is.Model]
	before, after := ch.Was.Setting(models.Topology, key), ch.Is.Setting(models.Topology, key)
	leavesCluster := ch.Was.discoversPeers() && !ch.Is.discoversPeers()
	if before.From != Assumed || after.From != Assumed || before.Value == after.Value || leavesCluster {
		return
	}

	fewer, most := &ch.Was, after
	if ch.Is.countServers(key) < ch.Was.countServers(key) {
		fewer, most = &ch.Is, before
	}
	if slices.ContainsFunc((*fewer).origin.machines, (*deployment.Machine).Deployed) {
		return
	}

	opt := (*fewer).origin.options
	opt.Nodes = max(ch.Was.countServers(key), ch.Is.countServers(key))
	grown := (*fewer).reread(opt)
	if grown == nil {
		return
	}

	grown.Version = (*fewer).Version
	count := &grown.Topology[slices.IndexFunc(grown.Topology, func(v Value) bool { return v.Name == key })]
	count.From, count.Why = Assumed, most.Why
	*fewer = grown
	ch.Guesses = append(ch.Guesses, i18n.Textf("no file states the number of servers, so both sides are simulated with %d; --nodes sets another", opt.Nodes))
}

func (c *Cluster) countServers(key string) int {
	n, _ := strconv.Atoi(c.Topological(key)) // the importer wrote it
	return n
}

func (c *Cluster) discoversPeers() bool {
	return slices.ContainsFunc(deployment.Written(c.origin.machines), deployment.DiscoversPeers)
}

// alignClients gives both states the clients' defaults of the later state's version. They are inferred from the brokers' version,
// but an upgrade of the brokers leaves the applications as they are.
func (ch *Change) alignClients() {
	table := product.Tables()[ch.Is.Model]
	for i := range table.Settings {
		s := &table.Settings[i]
		if !s.Effect || (s.Section != models.ProducerSection && s.Section != models.ConsumerSection) {
			continue
		}

		before, after := ch.Was.findInferred(s), ch.Is.findInferred(s)
		if before == "" || after == "" || before == after {
			continue
		}
		// A stated setting can rule the value out, as acks=1 does idempotence.
		if was, is := ch.Was.withInferred(s, after), ch.Is.withInferred(s, after); was.isValid() && is.isValid() {
			ch.Was, ch.Is = was, is
		}
	}
}

// findInferred returns the default of a client's setting; "" if it is stated, or if the version lacks it.
func (c *Cluster) findInferred(s *models.Setting) string {
	own := c.Setting(s.Section, s.Name)
	if isIn, _ := s.In(c.full); !isIn || (valueOf(c.Settings[s.Section], s.Name) != "" && own.From != FromBroker) {
		return ""
	}
	usual, _ := s.DefaultAt(c.full)
	return cmp.Or(valueOf(c.Settings[s.Section], s.Name), usual)
}

func (c *Cluster) withInferred(s *models.Setting, value string) *Cluster {
	out := c.With(s.Section, s.Name, value)
	out.Settings[s.Section][len(out.Settings[s.Section])-1].From = FromBroker
	return out
}

func (c *Cluster) isValid() bool {
	inv := Inventory{Clusters: []*Cluster{c}}
	_, problems := inv.Scenario([]File{{}}, "en").Load(c.Name)
	return len(problems) == 0
}

// alignFactors assumes for both states that applications set the replication factor of their topics, if one state implies that.
func (ch *Change) alignFactors() {
	if ch.Was.AssumesOwnFactors() == ch.Is.AssumesOwnFactors() {
		return
	}

	for _, side := range []**Cluster{&ch.Was, &ch.Is} {
		c := new(**side)
		least := c.Setting(models.Broker, minISR)
		c.Reading.Unread = slices.DeleteFunc(slices.Clone(c.Reading.Unread), func(o Omission) bool {
			isNote := c.AssumesOwnFactors() && o.Assumed && o.At == least.At // of checkDefaultFactor
			if isNote && side == &ch.Is {
				ch.Guesses = append(ch.Guesses, i18n.Textf("%s: %s", o.Name, o.Why))
			}
			return isNote
		})
		c.origin.sharesOwnFactors = true
		*side = c
	}
}

// AssumesOwnFactors reports whether no topic is taken to have Kafka's default replication factor. That is so if none is created
// automatically, and one with the default would have fewer replicas than min.insync.replicas.
func (c *Cluster) AssumesOwnFactors() bool {
	least, _ := strconv.Atoi(c.Setting(models.Broker, minISR).Value) // 0 if it is not set
	return c.ExplicitTopics && (c.origin.sharesOwnFactors || c.findDefaultFactor() < least)
}

// alignUnnamed keeps the topics or queues that were assumed while the files named none. To declare the first one removes no other.
func (ch *Change) alignUnnamed() {
	was, is := ch.Was, ch.Is
	if len(was.Streams) > 0 || len(is.Streams) == 0 || was.origin.policies != is.origin.policies {
		return
	}

	ch.Is = new(*is)
	ch.Is.origin.keepsUnnamed = true
	switch {
	case was.origin.defaultType.Value != is.origin.defaultType.Value: // that is a change of those queues, and no assumption
		ch.Is.Undeclared = Stream{Settings: []Value{is.origin.defaultType}}
	case len(was.Declared) == 0:
		ch.Is.Undeclared = Stream{Settings: was.Settings[models.Queue], Policy: was.Settings[models.Policy]}
	default:
		ch.Is.Undeclared = was.Undeclared
	}
}

// KeepsUnnamed reports whether the cluster has the topics or queues of one whose files name none, beside its own. Undeclared describes such a queue.
func (c *Cluster) KeepsUnnamed() bool { return c.origin.keepsUnnamed }

// describePolicies is equal for definitions whose policies have the same effect.
func describePolicies(d *deployment.Definitions) (text string) {
	for _, p := range slices.Concat(d.Policies, d.Operator) {
		text += fmt.Sprintln(p.Vhost, p.Pattern, p.ApplyTo, p.Priority)
		for _, it := range p.Items {
			text += fmt.Sprintln(it.Name, it.Value)
		}
	}
	return text
}
