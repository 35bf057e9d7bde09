package importer

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// AssumedRate is the number of messages per second that each stream of an imported scenario gets.
const AssumedRate = 100

// Page is a scenario in YAML that remembers for each line which place of the files it comes from.
type Page struct {
	lines []pageLine
}

type pageLine struct {
	text, comment string
	key           string // as the files spell it
	from          Place
}

// Add writes a line, with a comment if there is one.
func (p *Page) Add(indent int, text, comment string, from Place) {
	p.lines = append(p.lines, pageLine{strings.Repeat("  ", indent) + text, result.Plain(comment), "", from})
}

// value writes a key with its value.
func (p *Page) value(indent int, v Value, lang string) {
	p.Add(indent, quoted(v.Name)+": "+quoted(v.Value), v.Why.In(lang), v.At)
	p.lines[len(p.lines)-1].key = source.Short(cmp.Or(v.Key, v.Name))
}

// String is the scenario. The comments of neighbouring lines stand below each other.
func (p *Page) String() string {
	const widest = 64
	var b strings.Builder
	for i := 0; i < len(p.lines); {
		end, width := i, 0
		for ; end < len(p.lines) && p.lines[end].text != ""; end++ {
			if n := utf8.RuneCountInString(p.lines[end].text); p.lines[end].comment != "" && n <= widest {
				width = max(width, n)
			}
		}
		end = max(end, i+1)
		for _, l := range p.lines[i:end] {
			b.WriteString(l.text)
			if l.comment != "" {
				b.WriteString(strings.Repeat(" ", max(0, width-utf8.RuneCountInString(l.text))) + "  # " + l.comment)
			}
			b.WriteByte('\n')
		}
		i = end
	}
	return b.String()
}

// Load checks the scenario. What is wrong with a line is told about the place that it comes from.
func (p *Page) Load(name string) (*scenarios.Scenario, scenarios.Problems) {
	s, problems := scenarios.Load(name, []byte(p.String()))
	if s != nil {
		s.Warnings = p.traced(s.Warnings)
	}
	return s, p.traced(problems)
}

// entryPath matches the part of a path in the scenario that the user's files do not have.
var entryPath = lazyregexp.New(`^systems\.[^.]+(\.(broker|topic|queue|policy|producer|consumer)\b)?\.?`)

// ownTopic matches the topic of the scenario's own workload in a message.
var ownTopic = lazyregexp.New(`^t0\b|\bt0$`)

func (p *Page) traced(list scenarios.Problems) scenarios.Problems {
	for i := range list {
		if n := list[i].Line; n >= 1 && n <= len(p.lines) && !p.lines[n-1].from.IsZero() {
			setting := entryPath.ReplaceAllString(list[i].Path, "") + ":" // a message about a topic can concern a setting of the brokers
			if k := slices.IndexFunc(p.lines[n:], func(l pageLine) bool {
				return strings.HasPrefix(strings.TrimSpace(l.text), setting) && !l.from.IsZero()
			}); k >= 0 && !strings.Contains(p.lines[n-1].text, setting) {
				n += k + 1
			}
			from := p.lines[n-1].from
			list[i].File, list[i].Line, list[i].Col, list[i].Source = from.File, from.Line, from.Col, ""
			list[i].Path = cmp.Or(p.lines[n-1].key, entryPath.ReplaceAllString(list[i].Path, ""))
			if ownTopic.MatchString(list[i].Text.En) {
				topic := i18n.T("a new topic")
				list[i].Text = i18n.Text{En: ownTopic.ReplaceAllString(list[i].Text.En, topic.En), Zh: strings.Replace(list[i].Text.Zh, "t0", topic.Zh, 1)}
			}
		}
	}
	return list
}

// plainList matches a list of the scenario language.
var plainList = lazyregexp.New(`^\[[\w.*#:, -]*\]$`)

// quoted writes a text so that YAML reads it as it is.
func quoted(text string) string {
	var n yaml.Node
	if plainList.MatchString(text) {
		return text
	}
	if text != "" && !strings.ContainsAny(text, "#\n") && yaml.Unmarshal([]byte("k: "+text), &n) == nil && len(n.Content) == 1 && len(n.Content[0].Content) == 2 {
		if v := n.Content[0].Content[1]; v.Kind == yaml.ScalarNode && v.Value == text && v.Tag != "!!null" && v.Style == 0 {
			return text
		}
	}
	return strconv.Quote(text)
}

// Entry writes the cluster as an entry of systems:. It is in English, and leaves out its streams.
func (c *Cluster) Entry(p *Page) {
	c.writeHead(p, "", "en")
	c.writeBody(p, "en", false)
}

func (c *Cluster) writeHead(p *Page, comment, lang string) {
	p.Add(1, c.Name+":", comment, source.OrPlace(c.Version.At, c.At))
	if c.Name != c.Model {
		p.Add(2, "model: "+c.Model, "", Place{})
	}
	p.Add(2, "version: "+strconv.Quote(c.Version.Value), c.Version.Why.In(lang), c.Version.At)
}

// writeImported writes the entry of an imported scenario. One of several has its own hardware and partitions.
func (c *Cluster) writeImported(p *Page, lang string, several bool) {
	title := ""
	if several && c.Title != c.Name {
		title = c.Title
	}
	c.writeHead(p, title, lang)
	if c.Version.From == Assumed {
		p.Add(2, "assumed: [version]", say(lang, "verify may run a nearby one"), Place{})
	}
	for _, text := range c.Reading.AssumedImages() {
		p.Add(2, "# "+result.Plain(i18n.Sprintf(lang, "assumed: %s", text)), "", Place{})
	}
	if c.compactsByDefault() {
		c = c.With(models.ProducerSection, "keys", assumedKeys)
		c.Settings[models.ProducerSection][len(c.Settings[models.ProducerSection])-1].Why = i18n.T(needsKeys)
	}
	if len(c.Streams) == 0 {
		writeHome(p, 2, c.Settings[models.Policy])
	}
	if several {
		c.writeHardware(p, 2, lang)
	}
	if n, err := strconv.Atoi(c.Partitions.Value); err == nil && several && len(c.Streams) == 0 {
		c = new(*c)
		c.Streams = []Stream{{Name: "t0", Section: models.Topic, Partitions: n, At: c.Partitions.At, Why: c.Partitions.Why}}
	}
	c.writeBody(p, lang, true)
}

const needsKeys i18n.Msg = "assumed; a compacted topic needs keys"

func (c *Cluster) writeBody(p *Page, lang string, streams bool) {
	for _, v := range c.Topology {
		p.value(2, v, lang)
	}
	c.writeZones(p, lang)
	for s := models.Broker; s < models.NumSections; s++ {
		if len(c.Settings[s]) > 0 {
			p.Add(2, s.String()+":", "", Place{})
			for _, v := range c.Settings[s] {
				p.value(3, v, lang)
			}
		}
	}
	c.hosts(p, lang)
	c.writeNotSimulated(p)
	if streams && len(c.Streams) > 0 {
		p.Add(2, "streams:", c.Abridgement().In(lang), Place{})
		for i := range c.Streams {
			c.Streams[i].write(p, lang)
		}
	}
}

func (c *Cluster) hosts(p *Page, lang string) {
	head, hosts := false, c.Hosts
	ofControllers, ofBrokers := cmp.Or(valueOf(c.Controllers, minISR), "1"), cmp.Or(valueOf(c.Settings[models.Broker], minISR), "1")
	if ofControllers != ofBrokers && c.usesELR() && source.Digits.MatchString(c.Topological("controllers")) { // see clusterMinISR
		hosts = slices.DeleteFunc(slices.Clone(hosts), func(h Host) bool { return strings.HasPrefix(h.Name, "controller-") })
		hosts = append(hosts, Host{Name: "controller-1", Settings: []Value{{Name: minISR, Value: ofControllers}}})
	}
	for _, h := range hosts {
		if len(h.Settings) == 0 {
			continue
		}
		if !head {
			p.Add(2, "hosts:", "", Place{})
			head = true
		}
		p.Add(3, h.Name+":", h.Calls, Place{})
		for _, v := range h.Settings {
			p.value(4, v, lang)
		}
	}
}

// write writes the stream with a producer and a consumer.
func (s *Stream) write(p *Page, lang string) {
	p.Add(3, "- name: "+quoted(s.Name), s.stands(lang), s.At)
	if s.Partitions > 1 || (s.Why.En != "" && s.Section == models.Topic) {
		p.Add(4, "partitions: "+strconv.Itoa(s.Partitions), s.Why.In(lang), s.At)
	}
	if s.isExample && s.standsFor != s.Partitions {
		p.Add(4, "standsFor: "+strconv.Itoa(min(s.standsFor, scenarios.MaxStandsFor)), say(lang, "partitions or queues that capacity loads"), Place{})
	}
	if len(s.Assignment) > 0 {
		p.Add(4, "assignment: "+strings.ReplaceAll(fmt.Sprint(s.Assignment), " ", ", "), "", s.At)
	}
	writeHome(p, 4, s.Policy)
	for _, part := range []struct {
		section models.Section
		list    []Value
	}{{s.Section, s.Settings}, {models.Policy, s.Policy}} {
		if len(part.list) > 0 {
			p.Add(4, part.section.String()+":", "", Place{})
			for _, v := range part.list {
				p.value(5, v, lang)
			}
		}
	}
	if strings.Contains(valueOf(s.Settings, "cleanup.policy"), "compact") {
		p.Add(4, fmt.Sprintf("producers: [{rate: %d, keys: %s}]", AssumedRate, assumedKeys), say(lang, needsKeys), Place{})
	} else if !s.Dead {
		p.Add(4, fmt.Sprintf("producers: [{rate: %d}]", AssumedRate), say(lang, "assumed"), Place{})
	}
	consumer := "count: 1"
	if valueOf(s.Settings, "bindings") != "" { // queues with the same binding each get a copy
		consumer += ", group: " + s.Name
	}
	if valueOf(s.Settings, "x-queue-type") == "stream" { // which takes none without
		consumer += ", prefetch: 100"
	}
	p.Add(4, "consumers: [{"+consumer+"}]", "", Place{})
}

// writeHome puts a queue on the first node that its policy lists, since RabbitMQ moves it away from any other.
func writeHome(p *Page, indent int, policy []Value) {
	if first, _, _ := strings.Cut(valueOf(policy, "ha-params"), ","); valueOf(policy, "ha-mode") == "nodes" && strings.HasPrefix(first, "n") {
		p.Add(indent, "home: "+first, "", Place{})
	}
}

// stands says for which topics or queues the stream is an example.
func (s *Stream) stands(lang string) string {
	if s.Section != models.Topic && s.Why.En != "" {
		return s.Why.In(lang)
	}
	switch n := len(s.Names); {
	case n > 1:
		return fmt.Sprintf(say(lang, "and %d more like it"), n-1)
	case n == 1 && s.Names[0] != s.Name:
		return source.Short(s.Names[0])
	}
	return ""
}

func say(lang string, text i18n.Msg) string { return text.In(lang) }

// Scenario writes a scenario of the clusters that validates and runs: their entries, a small load, and a first failure.
func (inv *Inventory) Scenario(files []File, lang string) *Page {
	p := &Page{}
	var names []string
	for _, f := range files {
		names = append(names, result.Plain(filepath.Base(f.Name)))
	}
	from := strings.Join(names, " ")
	if len(names) > 4 {
		from = fmt.Sprintf(say(lang, "%s and %d more files"), names[0], len(names)-1)
	}
	p.Add(0, "# "+i18n.Sprintf(lang, "Generated by mqsim import from %s.", from), "", Place{})
	p.Add(0, "# "+say(lang, "Comments mark what was assumed and why. Correct those lines where they differ from your cluster."), "", Place{})
	p.Add(0, "name: "+quoted(cmp.Or(source.PlainName(strings.TrimSuffix(names[0], filepath.Ext(names[0]))), "imported")), "", Place{})
	p.Add(0, "title: "+quoted(say(lang, "A server crashes and restarts 30 s later")), "", Place{})
	p.Add(0, "seed: 1", "", Place{})
	p.Add(0, "duration: 60s", "", Place{})
	p.Add(0, "", "", Place{})
	several := len(inv.Clusters) > 1
	inv.writeAssumed(p, lang)
	if !several {
		inv.Clusters[0].writeHardware(p, 0, lang)
	}
	p.Add(0, "", "", Place{})
	inv.writeWorkload(p, lang)
	p.Add(0, "systems:", "", Place{})
	for _, c := range inv.Clusters {
		c.writeImported(p, lang, several)
	}
	p.Add(0, "", "", Place{})
	p.Add(0, "faults:", "", Place{})
	inv.faults(p, lang)
	for _, c := range inv.Clusters {
		for _, g := range c.Together {
			if !g.Rack {
				p.Add(1, "# "+i18n.Sprintf(lang, "To fail a whole machine, use the selector %s (%s).", strings.Join(g.Hosts, "+"), result.Plain(g.Why.In(lang))),
					"", Place{})
			}
		}
	}
	p.Add(0, "", "", Place{})
	p.Add(0, "expect:", "", Place{})
	p.Add(1, "all: [problems == 0]", say(lang, "no message is lost, skipped or left unread, and all downtime ends"), Place{})
	return p
}

// faults writes a first failure: the server that leads dies, and what shares its machine with it.
func (inv *Inventory) faults(p *Page, lang string) {
	shared := map[string]string{}
	for _, c := range inv.Clusters {
		first := c.first()
		for _, g := range c.Together {
			if !g.Rack && g.Hosts[0] == first {
				shared[c.Name] = strings.Join(g.Hosts, "+")
			}
		}
	}
	p.Add(1, "- name: crash", "", Place{})
	p.Add(2, "at: 10s", "", Place{})
	p.Add(2, "duration: 30s", "", Place{})
	p.Add(2, "action: kill", say(lang, "or pause, power-loss, or partition with clients: majority"), Place{})
	if selector := shared[inv.Clusters[0].Name]; selector != "" && len(inv.Clusters) == 1 {
		p.Add(2, "selector: "+selector, say(lang, "they share a machine"), Place{})
		return
	}
	p.Add(2, "selector: primary", "", Place{})
}

// first is the host that leads the first partition.
func (c *Cluster) first() string {
	switch c.Model {
	case "rocketmq":
		return "broker-a-0"
	case "rabbitmq":
		return "n1"
	}
	if len(c.Streams) > 0 && len(c.Streams[0].Assignment) > 0 {
		return "broker-" + strconv.Itoa(c.Streams[0].Assignment[0][0])
	}
	return "broker-1"
}
