package blocker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Cause is a rule as it applies to some hosts and figures. The zero value says that no cause was found.
// Causes can be compared with == and used as keys. No text is formatted until Message is called.
type Cause struct {
	Rule   *Rule
	Kind   Kind
	Traits Traits
	// Host is where the cause lies; empty if there is no single host.
	Host string
	// Setting is the setting that decides, as --set takes it after the system's name, and Value is its value.
	Setting, Value string
	// Quirk names the known defect without which the condition would not arise.
	Quirk string
	// RoundTrip is the most that the condition adds to one request, if it is mere latency.
	RoundTrip sim.Time
	// Concurrent is a further condition that holds at the same time; nil if there is none. Only the rest of the run
	// shows which of the two decides.
	Concurrent *Cause

	args [maxArgs]any
}

// maxArgs is the most arguments that a message has.
const maxArgs = 5

// Hosts is an argument that names hosts.
type Hosts string

// Named returns the argument for the hosts with these names.
func Named(names ...string) Hosts { return Hosts(strings.Join(names, "\n")) }

func (h Hosts) names() []string { return strings.Split(string(h), "\n") }

// Text enumerates the hosts.
func (h Hosts) Text() i18n.Text { return i18n.Names(h.names()) }

// Size is an argument that is a number of bytes.
type Size int64

// At returns the rule's cause at a host, which may be nil. A nil rule has no cause.
//
// The arguments must be comparable, and the message prints each with %s. Besides what i18n.Textf takes, they may be a
// *sim.Host, Hosts, a sim.Time, a Size, an int, an int64 or a Cause.
func (r *Rule) At(host *sim.Host, args ...any) Cause {
	if r == nil {
		return Cause{}
	}
	c := Cause{Rule: r, Kind: r.Kind, Traits: r.Traits, Quirk: r.Quirk}
	if host != nil {
		c.Host = host.Name
	}
	copy(c.args[:len(args)], args)
	return c
}

// Because returns the rule's cause as the consequence of another one, which is the first argument of its message and
// passes on its host, traits and setting. It returns inner if that is zero or the rule is nil.
func (r *Rule) Because(inner Cause, args ...any) Cause {
	if r == nil || !inner.Found() {
		return inner
	}
	c := inner
	if inner.Concurrent != nil {
		c.Concurrent, inner.Concurrent = new(r.Because(*inner.Concurrent, args...)), nil
	}
	c.Rule, c.Kind, c.Traits, c.args = r, cmp.Or(r.Kind, inner.Kind), r.Traits|inner.Traits, [maxArgs]any{inner}
	copy(c.args[1:1+len(args)], args)
	return c
}

// Found reports whether c is a cause.
func (c Cause) Found() bool { return c.Kind != "" }

// Has reports whether the cause has one of some traits.
func (c Cause) Has(traits Traits) bool { return c.Traits&traits != 0 }

// Inner returns the cause that c is the consequence of, or zero.
func (c Cause) Inner() Cause {
	inner, _ := c.args[0].(Cause)
	return inner
}

// Root returns the innermost cause, which may be c itself.
func (c Cause) Root() Cause {
	if inner := c.Inner(); inner.Found() {
		return inner.Root()
	}
	return c
}

// Rules returns the rule of the cause and those of the causes in its arguments, the outermost first.
func (c Cause) Rules() []*Rule {
	if c.Rule == nil {
		return nil
	}
	rules := []*Rule{c.Rule}
	for _, arg := range c.args {
		if inner, ok := arg.(Cause); ok {
			rules = append(rules, inner.Rules()...)
		}
	}
	return rules
}

// Alike reports whether two causes follow the same rules and setting, whatever their hosts and figures.
func (c Cause) Alike(other Cause) bool {
	return c.Rule == other.Rule && c.Setting == other.Setting && c.Value == other.Value && slices.Equal(c.Rules(), other.Rules())
}

// movedFrom reports whether c says the same of its host as another cause does of its own.
func (c Cause) movedFrom(other Cause) bool {
	rest := func(x Cause) []any {
		return slices.DeleteFunc(x.args[:], func(arg any) bool { h, ok := arg.(*sim.Host); return ok && h.Name == x.Host })
	}
	return c.Rule == other.Rule && slices.Equal(rest(c), rest(other))
}

// Hosts returns the hosts that the message names, sorted.
func (c Cause) Hosts() (names []string) {
	for _, arg := range c.args {
		switch arg := arg.(type) {
		case *sim.Host:
			names = append(names, arg.Name)
		case Hosts:
			names = append(names, arg.names()...)
		case Cause:
			names = append(names, arg.Hosts()...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Set names the setting that decides, provided that the settings are known and the version has it.
func (c Cause) Set(r *models.Resolved, section models.Section, name string) Cause {
	if c.Found() && r != nil && r.Has(section, name) {
		c.Setting, c.Value = r.Table().Find(section, name).Key(), r.Str(section, name)
	}
	return c
}

// Under is Set with the setting that the cause's rule declares, if any. It returns zero if the rule needs another value.
func (c Cause) Under(r *models.Resolved) Cause {
	if c.Rule == nil || c.Rule.Setting == "" {
		return c
	}
	section, name := c.Rule.setting()
	c = c.Set(r, section, name)
	if c.Rule.When != "" && c.Value != c.Rule.When {
		return Cause{}
	}
	return c
}

// Message words the cause.
func (c Cause) Message() i18n.Text {
	if c.Rule == nil {
		return i18n.Text{}
	}
	var args []any
	for _, arg := range c.args {
		if arg != nil {
			args = append(args, worded(arg))
		}
	}
	return i18n.Textf(c.Rule.Msg, args...)
}

func worded(arg any) any {
	switch arg := arg.(type) {
	case *sim.Host:
		return arg.Name
	case Cause:
		return arg.Message()
	case sim.Time:
		return Duration(arg)
	case Size:
		return Bytes(int64(arg))
	case int:
		return i18n.Number(arg)
	case int64:
		return i18n.Number(arg)
	}
	return arg
}

// Reason returns the cause as a result has it, without a period or a count. A zero cause becomes that of CannotTell.
func (c Cause) Reason() result.Reason {
	if !c.Found() {
		c = CannotTell.At(nil)
	}
	r := result.Reason{Blocker: string(c.Kind), Host: c.Host, Hosts: strings.Join(c.Hosts(), " "), Text: c.Message(), Setting: c.Setting, Value: c.Value}
	if quote, ok := c.Root().args[0].(Quote); ok {
		r.Source = quote.Source
	}
	var others []string
	for _, rule := range c.Rules() {
		r.Source = cmp.Or(r.Source, rule.Source)
		if r.Rule == "" && rule.Traits&Connective == 0 {
			r.Rule = rule.ID
		} else {
			others = append(others, rule.ID)
		}
	}
	r.Because, r.Quirk = strings.Join(others, " "), c.Quirk
	return r
}
