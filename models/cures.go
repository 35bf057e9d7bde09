package models

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/sim"
)

// Cure is a mitigation: a change of settings that operators make against a problem. Whether it helps in a given
// scenario is found out by running it.
type Cure struct {
	// ID names the findings of an audit that it fixes, and their rule in SARIF, so a released one has to stay. A mitigation
	// of one setting has the name of that setting by default; any other mitigation of a model declares its ID with Named.
	ID string
	// Set are the changes, as --set takes them after the system's name: "topic.replication.factor=3". A change of
	// the scenario itself has its whole path after a slash: "/workload.consumersPerTopic=4".
	Set []string
	// Against are the metrics that it may improve. It is credited with no others.
	Against []string
	// Needs, if set, limits it to runs that show one of these: the cause of a loss, the blocker of an incident, or a
	// rule or a setting that a reason names.
	Needs []string
	// Causes are further ones for which a report reruns it, beside its Needs and those that name a setting which it changes.
	// They are named as in Needs, or by the metric of a figure if it is for any cause of that.
	Causes []string
	// Together says that an audit advises all changes even if its runs need only the first; the note says why.
	Together bool
	// Drops says that it gives up the messages that a consumer always fails to process, so skipping them is no new loss.
	Drops bool
	// LastResort says that it is tried only after the other mitigations, as it only adds capacity or costs much.
	LastResort bool
	// RaisesLimit says that it only moves a limit beyond what the run needs.
	RaisesLimit bool
	// UpgradesClients says that its new version is needed in the client libraries, and not on the brokers.
	UpgradesClients bool
	// TradeOff is what the change costs, whether or not a run shows it.
	TradeOff i18n.Text
	// Note has the conditions that make the change safe, and what else has to be done.
	Note i18n.Text
	// Action, if set, says in words what is done: "running 4 consumers instead of 1".
	Action i18n.Text
	// Companion, if set, is added when the change alone makes another failure lose messages.
	Companion *Cure
	// Supersedes has the keys of settings that add nothing to it.
	Supersedes []string
	// Detections has, for each detector of a broker's failure that it shortens, the longest time that the detection then takes.
	Detections []sim.Time

	parts []Cure // what Plus has combined; nil for a single mitigation
}

// Curer is a Cluster that knows the mitigations for its configuration, in the order in which an expert would try them.
type Curer interface {
	Cures() []Cure
	// Harden returns the safest settings as one mitigation, and then together with the migration that they may need. The first
	// change of each is the one without which a producer cannot rely on the others.
	Harden() []Cure
	// Recommended returns the parts of the setup that suits most users of the cluster's version. Each part also makes sense alone.
	Recommended() []Cure
}

// Groups of metrics for Cure.Against.
var (
	AgainstLoss     = []string{"lost"}
	AgainstSplit    = []string{"problems"} // a cluster that does not recover has no other metric
	AgainstWrites   = []string{"write_downtime", "failed_sends", "write_availability"}
	AgainstReads    = []string{"read_downtime", "read_availability", "peak_lag"}
	AgainstDowntime = []string{"write_downtime", "read_downtime", "failed_sends", "write_availability"}
	AgainstFailure  = []string{"lost", "skipped", "write_downtime", "read_downtime", "failed_sends", "weak_acks", "write_availability"}
)

// CostOfUpgrade is the trade-off of a newer version.
const CostOfUpgrade i18n.Msg = "an upgrade also changes other defaults and behaviour"

// Mitigation returns a Cure with its trade-off.
func Mitigation(against []string, tradeOff i18n.Msg, set ...string) Cure {
	c := Cure{Set: set, Against: against, TradeOff: i18n.T(tradeOff)}
	if len(set) == 1 {
		path, _, _ := strings.Cut(set[0], "=")
		_, name, _ := strings.Cut(path, ".")
		c.ID = cmp.Or(name, path) // a key of the topology has no section
	}
	return c
}

// Named returns the Cure with its ID.
func (c Cure) Named(id string) Cure {
	c.ID = id
	return c
}

// Plus returns the Cure with the changes of further ones, each of which keeps its trade-off and its note. A further
// Cure without changes is left out.
func (c Cure) Plus(more ...Cure) Cure {
	if len(c.Set) == 0 {
		return c
	}
	if c.parts == nil {
		c.parts = []Cure{c}
	}
	for _, m := range more {
		if len(m.Set) > 0 {
			if m.parts == nil {
				m.parts = []Cure{m}
			}
			added := sliceutil.Without(m.Set, c.Set)
			c.Set, c.parts, c.Together = slices.Concat(c.Set, added), slices.Concat(c.parts, m.parts), c.Together || m.Together
			c.Companion, c.UpgradesClients = cmp.Or(c.Companion, m.Companion), c.UpgradesClients || m.UpgradesClients
			c.Drops, c.Supersedes = c.Drops || m.Drops, slices.Concat(c.Supersedes, m.Supersedes)
		}
	}
	return c.Only(c.Set)
}

// Combine returns one Cure with the changes of several, any of which may have none.
func Combine(list ...Cure) Cure {
	first := slices.IndexFunc(list, func(m Cure) bool { return len(m.Set) > 0 })
	if first < 0 {
		return Cure{}
	}
	return list[first].Plus(list[first+1:]...)
}

// Only returns the Cure with some of its changes, and without the trade-offs and notes of the others. It keeps its ID
// while the part with that ID remains, and otherwise has that of the next part.
func (c Cure) Only(set []string) Cure {
	c.Set = set
	if c.parts == nil {
		return c
	}
	var ids []string
	var tradeOffs, notes []i18n.Text
	add := func(list *[]i18n.Text, t i18n.Text) {
		if !t.IsZero() && !slices.Contains(*list, t) {
			*list = append(*list, t)
		}
	}
	c.RaisesLimit, c.Detections = false, nil
	for _, part := range c.parts {
		if sliceutil.Overlap(part.Set, set) {
			c.RaisesLimit, c.Detections = c.RaisesLimit || part.RaisesLimit, append(c.Detections, part.Detections...)
			ids = append(ids, part.ID)
			add(&tradeOffs, part.TradeOff)
			add(&notes, part.Note)
		}
	}
	if !slices.Contains(ids, c.ID) {
		c.ID = cmp.Or(ids...)
	}
	c.TradeOff, c.Note = i18n.Join(tradeOffs, "; "), i18n.Text{}
	for _, note := range notes {
		c.addNote(note)
	}
	return c
}

// Leading returns the Cure with the trade-offs of some of its changes before the others.
func (c Cure) Leading(set []string) Cure {
	leads := func(part Cure) bool {
		return sliceutil.Overlap(part.Set, set)
	}
	c.parts = slices.Concat(sliceutil.Filter(c.parts, leads), slices.DeleteFunc(slices.Clone(c.parts), leads))
	return c.Only(c.Set)
}

// And returns the Cure with further changes that its trade-off covers.
func (c Cure) And(set ...string) Cure {
	if len(c.Set) > 0 {
		c.Set = slices.Concat(c.Set, set)
	}
	return c
}

// Given returns the Cure with its Needs.
func (c Cure) Given(needs ...string) Cure {
	c.Needs = needs
	return c
}

// For returns the Cure with its Causes.
func (c Cure) For(causes ...string) Cure {
	c.Causes = causes
	return c
}

// Noting returns the Cure with a further note on how to apply it safely.
func (c Cure) Noting(note i18n.Msg) Cure {
	c.addNote(note.Text())
	return c
}

// addNote appends a sentence. Chinese has no space between sentences.
func (c *Cure) addNote(note i18n.Text) {
	c.Note = i18n.Text{En: strings.TrimSpace(c.Note.En + " " + note.En), Zh: c.Note.Zh + note.Zh}
}

// Outlasting returns the Cure with RaisesLimit set.
func (c Cure) Outlasting() Cure {
	c.RaisesLimit = true
	return c
}

// Accompanied returns the Cure with a Companion.
func (c Cure) Accompanied(companion Cure) Cure {
	c.Companion = &companion
	return c
}

// Detecting returns the Cure as one that shortens a failure detector, which then notices a silent broker within a time.
func (c Cure) Detecting(within sim.Time) Cure {
	c.Detections = []sim.Time{within}
	return c
}

// ChangePath returns an element of Cure.Set as --set takes it, for a system.
func ChangePath(system, change string) string {
	if whole, ok := strings.CutPrefix(change, "/"); ok {
		return whole
	}
	return system + "." + change
}

// Whole returns the Cure with Together set.
func (c Cure) Whole() Cure {
	c.Together = true
	return c
}

// Last returns the Cure with LastResort set.
func (c Cure) Last() Cure {
	c.LastResort = true
	return c
}

// Dropping returns the Cure with Drops set.
func (c Cure) Dropping() Cure {
	c.Drops = true
	return c
}

// If returns the Cure if it suits the configuration, and otherwise one without changes, which is never tried. That one
// keeps the ID, so that any cluster lists the IDs of its model.
func (c Cure) If(suits bool) Cure {
	if !suits {
		return Cure{ID: c.ID}
	}
	return c
}

// values returns the values that a numeric setting has in the streams or, if it is a client's setting, in their clients.
func (cfg *Config) values(s Section, name string) (list []int64) {
	for i := range cfg.Streams {
		stream := &cfg.Streams[i]
		set := cfg.Set.ForStream(stream)
		switch s {
		case ProducerSection:
			for _, g := range stream.Producers {
				list = append(list, set.With(s, g.Settings).Int(s, name))
			}
		case ConsumerSection:
			for _, g := range stream.Consumers {
				list = append(list, set.With(s, g.Settings).Int(s, name))
			}
		default:
			list = append(list, set.Int(s, name))
		}
	}
	return list
}

// Highest returns the highest value that a numeric setting has in any stream or client; 0 if none has it.
func (cfg *Config) Highest(s Section, name string) int64 {
	return slices.Max(append(cfg.values(s, name), 0))
}

// Lower returns a Cure that lowers a setting to a value, if some stream or client has a higher one.
func (cfg *Config) Lower(against []string, tradeOff i18n.Msg, s Section, name string, value int64) Cure {
	return Mitigation(against, tradeOff, fmt.Sprintf("%s.%s=%d", s, name, value)).If(cfg.Highest(s, name) > value)
}

// Raise returns a Cure that raises a setting to a value, if some stream or client has a lower one. There is none if a
// value is negative, which means unlimited.
func (cfg *Config) Raise(against []string, tradeOff i18n.Msg, s Section, name string, value int64) Cure {
	lowest := slices.Min(append(cfg.values(s, name), value))
	return Mitigation(against, tradeOff, fmt.Sprintf("%s.%s=%d", s, name, value)).If(lowest >= 0 && lowest < value)
}

// ShorterTimeout is Lower for a timeout, whose value should be the least that is usual in production. It is tried only
// if clients waited for that timeout.
func (cfg *Config) ShorterTimeout(against []string, tradeOff i18n.Msg, s Section, name string, value int64) Cure {
	return cfg.Lower(against, tradeOff, s, name, value).Given(fmt.Sprintf("%s.%s", s, name))
}

// Tenfold returns a Cure that raises the tightest limit of the backlog to ten times its value, or to that of another
// stream if this is more. There is none if the limit is not in force, or if the consumers of a stream with the tightest
// limit cannot keep up: a higher one would only be reached later.
func (cfg *Config) Tenfold(against []string, tradeOff i18n.Msg, s Section, name string) Cure {
	limits, tightest := cfg.values(s, name), int64(1<<40)
	for _, own := range limits {
		if own > 0 {
			tightest = min(tightest, own)
		}
	}
	for i, own := range limits {
		if own == tightest && i < len(cfg.Streams) && cfg.overloaded(cfg.Streams[i]) {
			return Cure{}
		}
	}
	m := cfg.Raise(against, tradeOff, s, name, max(10*tightest, cfg.Highest(s, name))).Outlasting()
	if cfg.Highest(s, name) > tightest {
		m = m.Noting("It was tested with this limit on every topic or queue.")
	}
	return m.If(tightest < 1<<40)
}

// KeepsUp reports whether the consumers of every stream can process its final rate.
func (cfg *Config) KeepsUp() bool { return !slices.ContainsFunc(cfg.Streams, cfg.overloaded) }

// overloaded reports whether the producers of a stream end up sending faster than one of its groups can process.
func (cfg *Config) overloaded(s Stream) bool {
	var rate int64 // in millionths of a message per second
	for _, g := range s.Producers {
		if n := len(g.Rate); n > 0 {
			rate += g.Rate[n-1].Micros()
		}
	}
	fallsBehind := func(member ConsumerGroup) bool {
		var capacity int64
		for _, g := range s.Consumers {
			switch {
			case g.Group != member.Group:
			case g.Process == 0:
				return false
			default:
				threads := Threads(cfg.Set.ForStream(&s).With(ConsumerSection, g.Settings))
				capacity += int64(g.Count) * 1_000_000 * int64(sim.Second) / int64(g.Process) * int64(threads)
			}
		}
		return rate > capacity
	}
	return (len(s.Consumers) == 0 && rate > 0) || slices.ContainsFunc(s.Consumers, fallsBehind)
}

// AnyConsumer reports whether a condition holds for some consumers.
func (cfg *Config) AnyConsumer(holds func(ConsumerGroup) bool) bool {
	return slices.ContainsFunc(cfg.Streams, func(s Stream) bool { return slices.ContainsFunc(s.Consumers, holds) })
}

// IdleTimeout returns the shortest time after which a load balancer drops a connection of some client; 0 if none does.
func (cfg *Config) IdleTimeout() (shortest sim.Time) {
	note := func(t sim.Time) {
		if t > 0 && (shortest == 0 || t < shortest) {
			shortest = t
		}
	}
	for i := range cfg.Streams {
		for _, g := range cfg.Streams[i].Producers {
			note(g.IdleTimeout)
		}
		for _, g := range cfg.Streams[i].Consumers {
			note(g.IdleTimeout)
		}
	}
	return shortest
}

// BelowIdleTimeout returns a Cure that sets a time of producers and consumers, in a unit, to half of IdleTimeout.
func (cfg *Config) BelowIdleTimeout(tradeOff i18n.Msg, name string, unit sim.Time) Cure {
	value := int64(cfg.IdleTimeout() / 2 / unit)
	return Mitigation(append([]string{"lost", "read_availability"}, AgainstDowntime...), tradeOff,
		fmt.Sprintf("producer.%s=%d", name, value), fmt.Sprintf("consumer.%s=%d", name, value)).
		Named(name).Given("idle-connection").If(value > 0)
}

// FitMessages returns a Cure that raises a size limit to twice the size of the largest message.
func (cfg *Config) FitMessages(s Section, name string) Cure {
	var largest int64
	for i := range cfg.Streams {
		largest = max(largest, int64(cfg.Streams[i].MessageSize))
	}
	return Mitigation(append([]string{"lost"}, AgainstWrites...), "large messages use more memory on brokers and clients, and delay the messages after them",
		fmt.Sprintf("%s.%s=%d", s, name, 2*largest)).Given(fmt.Sprintf("%s.%s", s, name))
}

// IndependentServers is the note of a mitigation that adds servers, which the faults of a scenario do not name.
const IndependentServers i18n.Msg = "It helps only if the new servers do not share the fault."
