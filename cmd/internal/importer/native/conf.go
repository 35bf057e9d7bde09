package native

import (
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// ReadConf reads rabbitmq.conf: key = value, with a comment behind # anywhere but in quotes.
func ReadConf(n *source.Notes, text string, at source.Place) source.Items {
	if !n.Admits(source.Settings, text, at) {
		return nil
	}
	var out source.Items
	for i, line := range strings.Split(text, "\n") {
		where := at.Below(i, line)
		line = strings.TrimSpace(uncommented(line))
		name, value, ok := strings.Cut(line, "=")
		name = strings.TrimSpace(name)
		switch {
		case line == "":
		case !ok || name == "":
			n.Warn(where, "", "not a setting: the line has no =")
		default:
			n.Extents.Mark(where, where.Line)
			value = strings.TrimSpace(value)
			out = append(out, source.Item{Name: name, Value: source.Unquoted(value), At: where, InConf: true, Quoted: strings.HasPrefix(value, `"`)})
		}
	}
	return out
}

// uncommented is a line without what follows a # outside of quotes.
func uncommented(line string) string {
	quoted := false
	for i, r := range line {
		switch r {
		case '\'':
			quoted = !quoted
		case '#':
			if !quoted || !strings.Contains(line[i:], "'") {
				return line[:i]
			}
		}
	}
	return line
}

// ReadErlang reads rabbitmq.config and advanced.config, the older format: [{rabbit, [{heartbeat, 60}]}]. The settings come
// out under their names in rabbitmq.conf.
func ReadErlang(n *source.Notes, text string, at source.Place) source.Items {
	if !n.Admits(source.Settings, text, at) {
		return nil
	}
	p := &Erlang{Text: text, At: at}
	root, ok := p.Term()
	if !ok {
		n.Fail(p.place(), "", "not a valid Erlang term; RabbitMQ would not start")
		return nil
	}
	var out source.Items
	for _, app := range root.items {
		if len(app.items) != 2 {
			continue
		}
		misplaced(n, app)
		for _, set := range app.items[1].items {
			n.Extents.Mark(set.at, set.last)
			switch name := app.items[0].Text; {
			case len(set.items) != 2:
			case name == "rabbit" || (name == "kernel" && strings.HasPrefix(set.items[0].Text, "net_")):
				out = append(out, ErlangSetting(set.items[0], set.items[1])...)
			case set.items[0].Text == "load_definitions":
				out = append(out, ErlangSetting(set.items[0], set.items[1])...)
			case name == "autocluster" || name == "rabbitmq_clusterer":
				out = append(out, source.Item{Name: "cluster_formation." + name, At: set.items[0].at})
			case name == "ra" || name == "aten": // the libraries of quorum queues; other applications are plugins
				out = append(out, source.Item{Name: "raft." + set.items[0].Text, Value: set.items[1].Text, At: set.items[0].at, As: set.items[0].Text})
			case !strings.HasPrefix(name, "rabbitmq_") || set.items[0].Text == "cluster_partition_handling": // plugins reuse some names
				misplaced(n, set)
			}
		}
	}
	return out
}

// misplaced warns of a pair outside of the section rabbit that is named like one of its settings.
func misplaced(n *source.Notes, pair *ErlangTerm) {
	if key := pair.items[0]; key.Text == "cluster_nodes" || product.Tables()["rabbitmq"].Find(models.Broker, key.Text) != nil {
		n.Warn(key.at, key.Text, "the setting is outside of the section rabbit, so RabbitMQ ignores it")
	}
}

// ErlangSetting is one setting of the application rabbit as rabbitmq.conf writes it.
func ErlangSetting(key, value *ErlangTerm) source.Items {
	name := key.Text
	one := func(name, value string) source.Items { return source.Items{{Name: name, Value: value, At: key.at}} }
	switch {
	case name == "cluster_nodes": // {['rabbit@a', 'rabbit@b'], disc}
		var out source.Items
		if len(value.items) > 0 {
			for _, node := range value.items[0].items {
				out = append(out, source.Item{Name: "cluster_formation.classic_config.nodes." + node.Text, Value: node.Text, At: node.at})
			}
		}
		return out
	case name == "cluster_formation":
		return one(name+".peer_discovery_backend", "")
	case name == "quorum_cluster_size":
		return one(product.QuorumSize, value.Text)
	case name == "forced_feature_flags_on_init" || name == "default_consumer_prefetch":
		return one(name, "")
	case len(value.items) == 0:
		return one(name, value.Text)
	case value.items[0].Text == "absolute":
		return one(name+".absolute", value.items[len(value.items)-1].Text)
	case value.items[0].Text == "mem_relative":
		return one(name+".relative", value.items[len(value.items)-1].Text)
	case value.items[0].Text == "pause_if_all_down" && len(value.items) == 3:
		out := one(name, "pause_if_all_down")
		for _, node := range value.items[1].items {
			out = append(out, source.Item{Name: name + ".pause_if_all_down.nodes." + node.Text, Value: node.Text, At: node.at})
		}
		return append(out, one(name+".pause_if_all_down.recover", value.items[2].Text)...)
	}
	return nil // lists of listeners and users: nothing that matters here
}

// ErlangTerm is an atom, number or string in text, or a list or tuple in items.
type ErlangTerm struct {
	Text  string
	items []*ErlangTerm
	at    source.Place
	last  int // the line on which a list or tuple ends
}

// Erlang parses the Erlang terms of a text.
type Erlang struct {
	Text  string
	At    source.Place
	pos   int
	depth int

	last    source.Place // of counted
	counted int
}

// place counts on from the last place that was asked for.
func (p *Erlang) place() source.Place {
	if p.last.IsZero() {
		p.last = p.At
	}
	for _, c := range p.Text[p.counted:min(p.pos, len(p.Text))] {
		p.last.Col++
		if c == '\n' {
			p.last.Line, p.last.Col = p.last.Line+1, p.At.Col
		}
	}
	p.counted = min(p.pos, len(p.Text))
	return p.last
}

// skip passes blanks and comments.
func (p *Erlang) skip() {
	for p.pos < len(p.Text) {
		switch c := p.Text[p.pos]; c {
		case '%':
			for p.pos < len(p.Text) && p.Text[p.pos] != '\n' {
				p.pos++
			}
		case ' ', '\t', '\n':
			p.pos++
		default:
			return
		}
	}
}

var erlangBinary = lazyregexp.New(`^<<\s*(?:"((?:[^"\\]|\\.)*)")?[^>]*>>`)

// Term parses the next term, and reports whether it is valid.
func (p *Erlang) Term() (*ErlangTerm, bool) {
	p.skip()
	t := &ErlangTerm{at: p.place()}
	if p.pos >= len(p.Text) || p.depth > 64 {
		return nil, false
	}
	switch c := p.Text[p.pos]; {
	case c == '[' || c == '{':
		p.depth++
		defer func() { p.depth-- }()
		return t, p.list(t, map[byte]byte{'[': ']', '{': '}'}[c])
	case strings.HasPrefix(p.Text[p.pos:], "#{"):
		p.pos++
		return p.Term()
	case strings.HasPrefix(p.Text[p.pos:], "<<"):
		m := erlangBinary.FindStringSubmatch(p.Text[p.pos:])
		if m == nil {
			return nil, false
		}
		t.Text, p.pos = m[1], p.pos+len(m[0])
		return t, true
	case c == '"' || c == '\'':
		var text strings.Builder
		for p.pos++; p.pos < len(p.Text) && p.Text[p.pos] != c; p.pos++ {
			if p.Text[p.pos] == '\\' && p.pos+1 < len(p.Text) {
				p.pos++
			}
			text.WriteByte(p.Text[p.pos])
		}
		t.Text = text.String()
		p.pos++
		return t, p.pos <= len(p.Text)
	}
	from := p.pos
	for p.pos < len(p.Text) && !strings.ContainsRune(" \t\n,[]{}<>=%\"'", rune(p.Text[p.pos])) {
		p.pos++
	}
	t.Text = p.Text[from:p.pos]
	return t, p.pos > from
}

// list reads the elements of a list or tuple up to its end.
func (p *Erlang) list(t *ErlangTerm, end byte) bool {
	p.pos++
	for {
		p.skip()
		if p.pos >= len(p.Text) {
			return false
		}
		if p.Text[p.pos] == end {
			p.pos++
			t.last = p.place().Line
			return true
		}
		if len(t.items) > 0 {
			switch {
			case strings.HasPrefix(p.Text[p.pos:], "=>"): // in a map
				p.pos += 2
			case p.Text[p.pos] == ',':
				p.pos++
			case p.Text[p.pos] == '"' || t.items[len(t.items)-1].Text == "fun": // adjacent strings are one
				more, ok := p.Term()
				if !ok {
					return false
				}
				t.items[len(t.items)-1].Text += more.Text
				continue
			default:
				return false
			}
		}
		item, ok := p.Term()
		if !ok {
			return false
		}
		t.items = append(t.items, item)
	}
}

var exportWord = lazyregexp.New(`(?m)^[ \t]*export[ \t]+`)

// ReadEnvConf reads rabbitmq-env.conf, which a shell sources.
func ReadEnvConf(n *source.Notes, text string, at source.Place) source.Items {
	return ReadConf(n, exportWord.ReplaceAllString(text, ""), at)
}

// ErlangStart matches the start of a configuration file in Erlang terms.
var ErlangStart = lazyregexp.New(`^(?:\s|%.*\n)*\[(?:\s|%.*\n)*(?:\{(?:\s|%.*\n)*[a-z]|\]\s*\.)`)
