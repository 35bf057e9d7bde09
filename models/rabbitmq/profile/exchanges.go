package profile

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Exchange is one word of exchanges: NAME:TYPE, with :transient behind it if it is not durable.
type Exchange struct {
	Name, Type string
	Transient  bool
}

var exchangeTypes = []string{"direct", "fanout", "topic"}

// Exchanges reads the exchanges of an entry. The error says what is wrong with a word.
func Exchanges(text string) ([]Exchange, error) {
	var out []Exchange
	for _, word := range words(text) {
		name, kind, ok := strings.Cut(word, ":")
		kind, life, more := strings.Cut(kind, ":")
		x := Exchange{Name: name, Type: kind, Transient: life == "transient"}
		switch {
		case !ok || name == "" || more && !x.Transient:
			return nil, i18n.Errorf("%q is not a valid exchange; use NAME:TYPE, or NAME:TYPE:transient for a non-durable one", word)
		case strings.HasPrefix(name, "amq."):
			return nil, i18n.Errorf("%s: names that begin with amq. are reserved for the broker", name)
		case !slices.Contains(exchangeTypes, kind):
			return nil, i18n.Errorf("%q is not one of %s", kind, strings.Join(exchangeTypes, ", "))
		}
		for _, y := range out {
			if y.Name == name {
				return nil, i18n.Errorf("%s is listed twice", name)
			}
		}
		out = append(out, x)
	}
	return out, nil
}

// Binding is one word of bindings: EXCHANGE:KEY, or EXCHANGE alone where the key plays no part.
type Binding struct{ Exchange, Key string }

// Bindings reads the bindings of a queue.
func Bindings(text string) []Binding {
	var out []Binding
	for _, word := range words(text) {
		exchange, key, _ := strings.Cut(word, ":")
		out = append(out, Binding{exchange, key})
	}
	return out
}

// words are the values of a list.
func words(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

// exchanges checks that what queues, publishers and policies name is there.
func (c *checker) exchanges(streams []models.Stream) {
	const key = "exchanges"
	list, err := Exchanges(c.r.Str(models.Topology, key))
	if err != nil {
		c.problem(c.place(c.sys.Sections[models.Topology], key), key, "%s", err)
		return
	}
	var names []string
	for _, x := range list {
		names = append(names, x.Name)
	}
	for _, kind := range exchangeTypes {
		names = append(names, "amq."+kind)
	}
	known := func(written models.Settings, path, key, name string) {
		if name == "" || slices.Contains(names, name) {
			return
		}
		c.problem(c.place(written, key), path+key, "there is no exchange %q; declare it under the name of the system with exchanges: [%s:direct]", name, name)
	}
	check := func(r *models.Resolved, queue, policy models.Settings, path string) {
		for _, b := range Bindings(r.Str(models.Queue, "bindings")) {
			known(queue, path+"queue.", "bindings", b.Exchange)
		}
		known(queue, path+"queue.", "x-dead-letter-exchange", r.Str(models.Queue, "x-dead-letter-exchange"))
		known(policy, path+"policy.", "alternate-exchange", r.Str(models.Policy, "alternate-exchange"))
	}
	check(c.r, c.sys.Sections[models.Queue], c.sys.Sections[models.Policy], "")
	known(c.sys.Sections[models.ProducerSection], "producer.", "exchange", c.r.Str(models.ProducerSection, "exchange"))
	for i := range streams {
		s := &streams[i]
		path := "streams[" + s.Name + "]."
		if len(s.Queue)+len(s.Policy) > 0 {
			check(c.r.With(models.Queue, s.Queue).With(models.Policy, s.Policy), s.Queue, s.Policy, path)
		}
		for _, g := range s.Producers {
			own := c.r.With(models.ProducerSection, g.Settings)
			known(g.Settings, path+"producers.", "exchange", own.Str(models.ProducerSection, "exchange"))
			if len(g.To) > 0 && own.Str(models.ProducerSection, "exchange") != "" {
				c.problem(g.Pos, path+"producers.to", "`to:` creates its own exchange; remove `exchange:`")
			}
		}
	}
}
