package audit

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file applies a mitigation to a plan, and spells it as the cluster's files do.

// spreadReplicas is the change that assigns a partition's replicas to different zones. The audit assigns replicas
// itself, so no model offers it.
const spreadReplicas = "topic.assignment=rack-aware"

// change is one entry of a mitigation, such as topic.min.insync.replicas=2.
type change struct {
	section     models.Section
	name, value string
}

func parseChange(set string) change {
	c := spelling.Parse(set)
	return change{c.Section, c.Name, c.Value}
}

// edit is a change as the operator makes it.
type edit struct {
	change
	source  string // the entry of the mitigation that requires it
	text    result.Text
	current []auditrecord.Setting // never empty
	note    result.Text
}

// changesAgain reports whether some edits give another value to what one of some earlier mitigations has changed.
func changesAgain(edits []edit, earlier []*fix) bool {
	for _, x := range earlier {
		for _, was := range x.edits {
			if slices.ContainsFunc(edits, func(e edit) bool {
				return e.section == was.section && e.name == was.name && e.value != was.value && e.current[0].Of == was.current[0].Of
			}) {
				return true
			}
		}
	}
	return false
}

// listSources returns the entries of a mitigation that require some edits.
func listSources(edits []edit) (set []string) {
	for _, e := range edits {
		set = sliceutil.AppendNew(set, e.source)
	}
	return set
}

// verbatim returns a text that has both languages, as every change has in JSON.
func verbatim(s string) result.Text { return result.Text{En: s, Zh: s} }

func spelt(edits []edit) (texts []result.Text) {
	for _, e := range edits {
		texts = append(texts, e.text)
	}
	return texts
}

// apply returns the plan with the changes of a mitigation for the kind with an index, and the edits that they require.
// It leaves out what is set already. The plan is nil if nothing changes or the cluster cannot have the changes.
func (p *plan) apply(set []string, target int) (*plan, []edit) {
	next := *p
	cluster := *p.Cluster
	next.Cluster, next.kinds = &cluster, slices.Clone(p.kinds)
	next.opt.Gate, next.opt.Seeds = nil, 0 // they and the search for a loss concern the cluster as it is
	next.opt.SeeksLoss = false
	var edits []edit
	for _, text := range set {
		earlier := len(edits)
		switch c := parseChange(text); {
		case text == spreadReplicas:
			edits = append(edits, next.spread(c))
		case text == migration.SeparateMachines:
			edits = append(edits, next.separate(c))
		case c.name == requireSendOK:
			edits = append(edits, next.checkStatuses(c)...)
		case c.name != "version" && p.set.Table().Find(c.section, c.name) == nil:
			return nil, nil // it changes single hosts or zones, which the plan places itself
		case c.section == models.Topology:
			edits = append(edits, next.changeTopology(c)...)
			if c.name == "mode" {
				_ = next.resolve() // for the settings of the new mode; the plan is checked when it is complete
			}
		case c.section == models.Topic && c.name == topicFactor:
			edits = append(edits, next.changeFactor(c)...)
		case c.section == models.Topic:
			edits = append(edits, next.changeTopics(c, target)...)
		case c.section == models.Queue || c.section == models.Policy:
			edits = append(edits, next.changeQueues(c, target)...)
		default:
			edits = append(edits, next.changeSetting(c)...)
		}
		for i := earlier; i < len(edits); i++ {
			edits[i].source = text
		}
	}
	if len(edits) == 0 || next.resolve() != nil {
		return nil, nil
	}
	return &next, edits
}

// changeSetting changes a setting of all brokers or clients.
func (p *plan) changeSetting(c change) []edit {
	if !p.applies(c.section, c.name) {
		return nil
	}
	value, _, _ := p.set.Table().Find(c.section, c.name).Parse(c.value)
	current := slices.DeleteFunc(p.settings(c.section, c.name), func(s auditrecord.Setting) bool { return s.Value == value })
	if len(current) == 0 {
		return nil
	}
	e := edit{change: c, current: current, text: p.spell(c, current[0])}
	if c.name == blockedPublish { // no library has such a setting
		e.current = []auditrecord.Setting{{}}
	}
	if c.section == models.Broker && c.name == minISR && p.usesELR() {
		p.Controllers = replaced(p.Controllers, minISR, c.value)
		if p.count("controllers") > 0 {
			e.text = i18n.Textf("%s in the controllers", e.text)
		}
		e.note = i18n.Textf("With eligible leader replicas, a running cluster takes the value only from: %s",
			clusterMinISR(c.value))
	}
	p.Cluster = p.With(c.section, c.name, c.value)
	property := p.SpellClient(c.section, c.name, c.value)
	for _, other := range []models.Section{models.ProducerSection, models.ConsumerSection} { // one property can set both
		if other != c.section && property != "" && p.applies(other, c.name) && p.SpellClient(other, c.name, c.value) == property {
			p.Cluster = p.With(other, c.name, c.value)
		}
	}
	return []edit{e}
}

// checkStatuses lets the application treat weak acknowledgements as failures. No file has a line for that.
func (p *plan) checkStatuses(c change) []edit {
	if is(p.Settings[c.section], c.name, c.value) {
		return nil
	}
	p.Cluster = p.With(c.section, c.name, c.value)
	return []edit{{change: c, current: []auditrecord.Setting{{}}, text: spelling.Change{Section: c.section, Name: c.name, Value: c.value}.Action()}}
}

func clusterMinISR(value string) string {
	return "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type brokers --entity-default --add-config " + minISR + "=" + value
}

// locate says on which servers the settings of some edits belong. The text of any other edit has its place.
func (p *plan) locate(edits []edit) result.Text {
	var places []result.Text
	var file result.Text
	for _, e := range edits {
		switch {
		case e.section != models.Broker, e.name == minISR && p.usesELR(): // its note has the command, which needs no restart
			continue
		case p.Model == kafka && p.count("controllers") > 0 && slices.Contains([]string{minISR, uncleanElection, defaultFactor}, e.name):
			places = append(places, i18n.Textf("%s on the brokers and the controllers", e.name)) // ReplicationControlManager reads its own
		default:
			places = append(places, i18n.Textf(spelling.Change{Section: e.section, Name: e.name}.Place(), e.name))
		}
		file = cmp.Or(file, p.nameFile(e.name, e.current[0]))
	}
	return i18n.Join(sliceutil.AppendNew(sliceutil.AppendNew(nil, i18n.List(places)), file), ", ")
}

// nameFile says where a setting is written if that is not at its place in the files, and returns the zero Text otherwise.
func (p *plan) nameFile(name string, s auditrecord.Setting) result.Text {
	inManifest := slices.Contains([]string{".yml", ".yaml"}, filepath.Ext(s.At.File)) && len(p.Reading.Servers) > 0
	switch {
	case inManifest && slices.Contains(strings.Split(filepath.ToSlash(s.At.File), "/"), "templates"):
		return i18n.T("through the chart's values if its template takes them from there")
	case !inManifest || s.From == importer.FromFile || s.Under != "" || s.Key != name:
		return result.Text{}
	case p.Model == rocketmq:
		return i18n.T("in a mounted broker.conf that mqbroker reads with -c")
	}
	return i18n.Textf("in a mounted %s", map[string]string{kafka: "server.properties", rabbitmq: "rabbitmq.conf"}[p.Model])
}

// spell writes the change of a setting with the key that the files use.
func (p *plan) spell(c change, current auditrecord.Setting) result.Text {
	inSpring, change := p.SpellClient(c.section, c.name, c.value), spelling.Change{Section: c.section, Name: c.name, Value: c.value}
	if inSpring != "" && (current.Key == c.name || c.name == "confirms") {
		return verbatim(inSpring)
	}
	usual := spelling.Describe(p.set.Version(), []spelling.Change{change})
	if strings.HasPrefix(change.Assignment(p.set.Version()), "-D") || !change.Action().IsZero() { // no file of a broker has these
		return usual
	}
	if text := p.Spell(c.name, c.value); c.section == models.Broker && strings.Contains(text, current.Key) {
		if p.isStrimzi() && strings.HasPrefix(c.name, "broker.") && !p.set.AtLeast("4.1") {
			return i18n.Textf("%s (needs Strimzi 0.48 or later)", verbatim(text))
		}
		return verbatim(text)
	}
	text := current.Key + "=" + c.value
	switch {
	case c.section == models.Broker && current.Key != c.name && p.Under != "" && current.Key != strings.ToUpper(current.Key):
		return verbatim(current.Key + ": " + c.value) // a key of a chart
	case current.Key != c.name:
		return verbatim(text)
	case c.section != models.Broker:
		return usual
	}
	return verbatim(text)
}

// changeTopology changes the version, the mode or the number of some servers.
func (p *plan) changeTopology(c change) []edit {
	if c.name == "version" {
		e := edit{change: c, current: []auditrecord.Setting{p.version()}, text: counted(c.name, c.value)}
		p.Version = importer.Value{Name: c.name, Value: c.value}
		return []edit{e}
	}
	c.value = p.findAcceptedCount(c)
	if p.topology(c.name) == c.value {
		return nil
	}
	e := edit{change: c, current: p.settings(c.section, c.name), text: counted(c.name, c.value)}
	if settings := p.ModeSettings(c.value); settings != nil && c.value != "acting-master" { // that one needs the NameServers too
		var lines []string
		for _, v := range settings {
			lines = append(lines, p.Spell(v.Name, v.Value))
		}
		e.text = verbatim(strings.Join(lines, ", "))
	}
	sharesWithController := slices.Contains(p.machine("broker-1"), "controller-1")
	p.Cluster = p.With(c.section, c.name, c.value)
	if p.Model == kafka && sharesWithController && (c.name == "brokers" || c.name == "controllers") && p.count("controllers") < 3 {
		p.Together = p.zones()
		p.Cluster = p.With(c.section, "controllers", "combined")
		if c.name == "brokers" {
			e.text = i18n.Textf("%s that are also controllers", e.text)
		}
	}
	return []edit{e}
}

// findAcceptedCount returns the lowest number of servers, from that of a change, that the start-up checks accept: MSK needs as
// many brokers in each zone. If no number up to twice as many passes, they object to something else, and the value stays.
func (p *plan) findAcceptedCount(c change) string {
	least, _ := strconv.Atoi(c.value)
	for n := least; n < 2*least; n++ {
		if value := strconv.Itoa(n); !p.addsFaults(p.With(c.section, c.name, value)) {
			return value
		}
	}
	return c.value
}

// addsFaults reports whether the start-up checks find something in a changed cluster that they do not find in the plan's.
func (p *plan) addsFaults(changed *importer.Cluster) bool {
	known := p.Recheck()
	return !sliceutil.ContainsAll(known, changed.Recheck())
}

// changeFactor raises the replication factor of the topics that have a lower one.
func (p *plan) changeFactor(c change) (edits []edit) {
	want, _ := strconv.Atoi(c.value)
	e := edit{change: c}
	var names []result.Text
	inherits := false
	for i := range p.kinds {
		switch k := &p.kinds[i]; {
		case k.replicas == 0:
			inherits = true
		case k.replicas < want:
			e.current, names = append(e.current, p.factorOf(k)), append(names, k.text)
			k.replicas = want
		}
	}
	if inherits && p.number(defaultFactor) < want {
		edits = p.changeSetting(change{models.Broker, defaultFactor, c.value})
	}
	if len(names) > 0 {
		e.text = i18n.Textf("replication factor %d for %s", want, i18n.Join(names, ", "))
		edits = append(edits, e)
	}
	return edits
}

// changeTopics changes a setting where the target kind gets it from: in the topics that have the same value of their
// own, or in the brokers.
func (p *plan) changeTopics(c change, target int) []edit {
	own := find(p.kinds[target].settings, c.name)
	if own == nil {
		name, inherited := inheritedFrom(p.set.Table(), c.name)
		if !inherited {
			return nil
		}
		return p.changeSetting(change{models.Broker, name, c.value})
	}
	if own.Value == c.value {
		return nil
	}
	e, names := p.changeKinds(c, func(k *kind) bool { return is(k.settings, c.name, own.Value) })
	e.text = i18n.Textf("%s=%s for %s", c.name, c.value, names)
	command := fmt.Sprintf("kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name %s --add-config %s=%s",
		shell.Word(p.kinds[target].example(p.Model)), c.name, c.value)
	e.note = i18n.Textf("A topic's own value overrides the brokers' value, so change it for each topic: %s", command)
	return []edit{e}
}

// inheritedFrom returns the setting of the brokers that is the default of a topic's setting.
func inheritedFrom(table *models.Table, name string) (string, bool) {
	setting := table.Find(models.Topic, name)
	if setting == nil {
		return "", false
	}
	return strings.CutPrefix(setting.Fallback, "broker/")
}

// changeQueues changes an argument or the policy of the queues that have the target kind's type.
func (p *plan) changeQueues(c change, target int) []edit {
	typ := p.kinds[target].queueType()
	e, names := p.changeKinds(c, func(k *kind) bool {
		return k.queueType() == typ && p.settingOf(k, c.section, c.name).Value != c.value && !p.lacksLimitToRaise(k, c)
	})
	switch {
	case len(e.current) == 0:
		return nil
	case c.section == models.Policy:
		e.text = i18n.Textf("%s: %s in the policy of %s", c.name, c.value, names)
	case c.name == queueType && len(p.Streams) == 0 && p.set.AtLeast("3.13.3"): // rabbitmq.conf has the key since then
		e.text = verbatim(p.Spell("default_queue_type", c.value))
	case len(p.Streams) == 0:
		e.text = i18n.Textf("%s=%s when queues are declared", c.name, c.value)
	default:
		e.text = i18n.Textf("%s=%s for %s", c.name, c.value, names)
	}
	return []edit{e}
}

// changeKinds changes a setting or the policy of some kinds, and returns an edit without a text and their names.
func (p *plan) changeKinds(c change, selected func(*kind) bool) (edit, result.Text) {
	e := edit{change: c}
	var names []result.Text
	for i := range p.kinds {
		k := &p.kinds[i]
		if !selected(k) {
			continue
		}
		e.current, names = append(e.current, p.settingOf(k, c.section, c.name)), append(names, k.text)
		switch {
		case c.section == models.Policy:
			k.policy = replaced(k.policy, c.name, c.value)
		case c.name == queueType:
			k.settings, k.policy = replaced(p.selectLimits(k.settings), c.name, c.value), p.selectLimits(k.policy)
		default:
			k.settings = replaced(k.settings, c.name, c.value)
		}
	}
	return e, i18n.Join(names, ", ")
}

// spread assigns the replicas of every partition to different zones.
func (p *plan) spread(c change) edit {
	e := edit{change: c, note: i18n.T("Move the replicas of existing topics with kafka-reassign-partitions.sh.")}
	var names []result.Text
	for i := range p.kinds {
		if k := &p.kinds[i]; k.crowded > 0 {
			e.current, names = append(e.current, p.factorOf(k)), append(names, k.text)
			k.crowded = 0
		}
	}
	e.text = i18n.Textf("replicas in different zones for %s", i18n.Join(names, ", "))
	if !p.rackAware() {
		e.current = p.settings(models.Broker, "broker.rack")
		e.text = i18n.Textf("%s set to the zone of each broker", e.current[0].Key)
	}
	return e
}

// separate gives each server a machine of its own.
func (p *plan) separate(c change) edit {
	p.Together, p.separated = p.zones(), true
	return edit{change: c, text: i18n.T("a separate machine for each server"), current: []auditrecord.Setting{{At: placeOf(p.At)}}}
}

// example returns the name of one topic or queue of the kind.
func (k *kind) example(model string) string {
	return cmp.Or(k.name, map[string]string{rabbitmq: "my-queue"}[model], "my-topic")
}
