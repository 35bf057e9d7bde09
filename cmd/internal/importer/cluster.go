package importer

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/group"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Cluster is one cluster in the words of the scenario language.
type Cluster struct {
	Name    string // of its entry
	Title   string // what people call it
	Model   string
	Version Value
	// Scenario names the scenario that has the cluster as a system; "" if it was read from other files.
	Scenario string
	// Topology are keys of the entry itself (brokers, controllers ...), Settings those of its sections.
	Topology []Value
	Settings [models.NumSections][]Value
	// Hosts are settings of single hosts, by the names that the scenario gives them.
	Hosts []Host
	// Streams are the kinds of topics or queues that a scenario gets; nil: the files name none.
	Streams []Stream
	// Declared has every topic or queue that the files name, internal ones too, with all partitions.
	// In their assignments, an unknown broker is 0, and a partition that is not listed is nil.
	Declared []Stream
	// Undeclared is a queue of any other name, if the files declare only temporary ones.
	Undeclared Stream
	// Together are hosts that share a machine or a rack, and so fail together.
	Together []Group
	// Facts are things that the files show and no run can: a replica that is out of sync, data without a volume.
	Facts []Fact
	// Partitions of a topic that no file sizes, Memory and Disk of a server; without a value where the files do not say it.
	Partitions, Memory, Disk Value
	// Controllers are the settings in the files of Kafka's KRaft controllers, combined or not.
	Controllers []Value
	// ExplicitTopics says that Kafka creates no topic automatically.
	ExplicitTopics bool
	// Reading is what was taken from the files, and what was not.
	Reading Reading
	// At is where the first broker is defined, and so where a missing setting is added.
	At Place
	// Under is the key under which a setting is added in a manifest or in Helm values; "" in other files.
	Under string

	// Zones are the availability zones over which the servers are spread; Together has the hosts of each.
	Zones []string

	pinned bool   // hosts are not dealt to Zones in turn
	full   string // the version with its patch
	real   string // the version that the files name, if it is another one
	style  product.Style
	spring bool // its clients are applications of Spring Boot

	hardware []Value // see Hardware

	cpu Value // the cores; zero if the files do not limit them
	tls Value // without a value if nothing is known to be encrypted

	deadLettered map[deployment.Address]bool // the queues that get nothing but dead letters

	abridged      bool     // Streams lacks some kinds
	cutPartitions bool     // Partitions is less than the files say
	streamsAsRead string   // see AllStreams
	notSimulated  []string // sorted; see leaveOut

	origin origin // see Recheck
}

// Value is one setting or key with its origin.
type Value struct {
	Name, Value string
	At          Place       // where the files say so; zero: nowhere
	Why         result.Text // what was assumed, or how it follows from what the files say
	From        Origin
	Key         string // the name as the file spells it, if that differs: KAFKA_CFG_MIN_INSYNC_REPLICAS
	Written     string // the value in the files, if Value stands in for it: it cannot be simulated, or is spelt otherwise
}

// Host is one server.
type Host struct {
	Name     string // broker-1
	Calls    string // what the files call it: kafka-1, or id 280
	At       Place  // where it is configured, and so where a missing setting is added
	Settings []Value
	// Shared are the settings of the whole cluster, with the places where this host has them.
	Shared []Value `json:"-"`
}

// Group are hosts that fail together: one machine, or all of a rack.
type Group struct {
	Hosts []string
	Rack  bool
	// Zone is the name of the availability zone, if the rack is one. A zone may also hold controllers.
	Zone string
	// From and At are the origin of a zone: Assumed if the files spread servers over zones without naming them.
	From Origin
	At   Place
	Why  result.Text
}

// Stream stands for all topics or queues that are alike.
type Stream struct {
	Name       string
	Partitions int
	Assignment [][]int
	Section    models.Section // topic, queue
	Settings   []Value
	Policy     []Value
	Dead       bool     // it gets nothing but dead letters
	Names      []string // of all that it stands for
	At         Place
	Why        result.Text
	// Managed says of an entry of Cluster.Declared that an operator or Terraform deletes it when its resource is removed.
	Managed bool
	// Vhost is the virtual host of such an entry, if it is a queue and the files name one.
	Vhost string

	// standsFor is the sum of Cluster.LoadedPartitions over all that the stream is an example of, if isExample.
	standsFor int
	isExample bool
	// hasDeadRoute says that its dead letters reach a declared queue.
	hasDeadRoute bool
}

// address is that of a declared queue, or of the first one for which an example stands.
func (s *Stream) address() deployment.Address {
	return deployment.Address{Vhost: s.Vhost, Name: cmp.Or(s.Names...)}
}

// Fact is something about the cluster as it is that wants a look.
type Fact = deployment.Fact

// Spell writes a setting as the files of this cluster do: KAFKA_MIN_INSYNC_REPLICAS=2.
func (c *Cluster) Spell(name, value string) string { return c.style.Write(name, value) }

// Spelling returns the key with which the files of this cluster would set a setting.
func (c *Cluster) Spelling(name string) string { return c.style.Key(name) }

// Topological is the value of a key of the entry, "" if it has none.
func (c *Cluster) Topological(name string) string { return valueOf(c.Topology, name) }

func valueOf(list []Value, name string) string {
	for _, v := range list {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}

// key adds a key to the entry. One without a place that has a reason counts as assumed.
func (c *Cluster) key(name string, value any, at Place, why result.Text) {
	c.Topology = append(c.Topology, Value{Name: name, Value: fmt.Sprint(value), At: at, Why: why})
}

// keyFrom adds a key whose origin is not a file.
func (c *Cluster) keyFrom(name string, value any, at Place, from Origin, why result.Text) {
	c.key(name, value, at, why)
	c.Topology[len(c.Topology)-1].From = from
}

// countKey adds a key that counts the servers of machines.
func (c *Cluster) countKey(name string, n int, machines []*deployment.Machine) {
	m := machines[0]
	if i := slices.IndexFunc(machines, func(m *deployment.Machine) bool { return m.CountFrom == "" }); i >= 0 {
		m = machines[i]
	}
	c.keyFrom(name, n, source.OrPlace(m.CountAt, m.At), m.CountFrom, m.CountWhy)
}

// clusterReader turns a Deployment into clusters. It knows no format.
type clusterReader struct {
	work.Env
	nearby *nearby.Finder
	native *native.Reader
	images *image.Reader
	checks *startup.Runner
	groups *group.Grouper

	concerns     map[int]*Cluster // the cluster of a warning, by its index, if that is known
	unknownNames []unknownName
}

// clusters makes entries of the inventory, in the order in which the files name them.
func (r *clusterReader) clusters() []*Cluster {
	if !r.groups.Gather() {
		return nil
	}
	type id struct{ model, cluster string }
	var order []id
	groups := map[id][]*deployment.Machine{}
	add := func(k id, machines ...*deployment.Machine) {
		if _, there := groups[k]; !there {
			order = append(order, k)
		}
		groups[k] = append(groups[k], machines...)
	}
	for _, m := range r.Out.Machines {
		add(id{m.Model, m.Cluster}, m)
	}
	for _, t := range r.Out.Topics {
		t.Cluster = r.clusterOf(t)
		add(id{"kafka", t.Cluster})
	}
	for _, model := range []string{"kafka", "rabbitmq"} {
		described := (model == "kafka" && len(r.Out.Dynamic) > 0) || (model == "rabbitmq" && !r.Out.Definitions.Empty())
		if described && !slices.ContainsFunc(order, func(k id) bool { return k.model == model }) {
			add(id{model, ""})
		}
	}
	var out []*Cluster
	definitions := r.Out.Definitions
	for _, k := range order {
		machines, told := groups[k], len(r.Log.Warnings)
		var c *Cluster
		switch k.model {
		case "kafka":
			c = r.kafka(k.cluster, machines)
		case "rocketmq":
			c = r.rocketmq(machines)
		case "rabbitmq":
			if slices.ContainsFunc(order, func(o id) bool { return o.model == k.model && o != k }) {
				r.Out.Definitions = definitions.Of(k.cluster, r.Out.Machines)
			}
			c = r.rabbitmq(machines)
		}
		if c == nil {
			continue
		}
		r.Work.Check(startup.Members(machines))
		c.Facts = append(r.checks.FaultsOf(k.model, k.cluster), c.Facts...)
		r.clientSettings(c)
		r.noteTLS(c, machines)
		c.defaults()
		c.fillOrigins()
		r.traceToValues(c)
		c.Reading.Servers, c.Reading.customImages = serversOf(machines), listCustomImages(machines)
		c.origin.checks = r.checks
		c.origin.cluster = k.cluster
		c.origin.machines = machines
		c.origin.receivers = r.listReceivers(k.model, k.cluster, machines)
		c.Reading.Storage = r.listStorage(k.model, k.cluster, machines)
		r.locate(machines, c)
		c.Name, c.Title = entryName(k.cluster, k.model, out), title(k.cluster, k.model, machines)
		for i := told; i < len(r.Log.Warnings); i++ {
			r.concerns[i] = c
		}
		out = append(out, c)
	}
	r.Out.Definitions = definitions
	return out
}

// locate notes where a missing setting of the cluster is added.
func (r *clusterReader) locate(machines []*deployment.Machine, c *Cluster) {
	if i := slices.IndexFunc(machines, deployment.IsBroker); i >= 0 {
		c.At, c.Under = configPlace(machines[i]), machines[i].Under
	} else if len(c.Streams) > 0 {
		c.At = c.Streams[0].At
	} else {
		c.At = r.Files.Given[0].At
	}
}

// title is what people call a cluster: by its resource, its file, or the folder of its files.
func title(cluster, model string, machines []*deployment.Machine) string {
	if cluster != "" || len(machines) == 0 {
		return cmp.Or(cluster, model)
	}
	file := machines[0].At.File
	if i := slices.IndexFunc(machines, deployment.IsBroker); i >= 0 && machines[i].InKubernetes && strings.Contains(filepath.ToSlash(file), "templates/") {
		if slices.ContainsFunc(machines, func(m *deployment.Machine) bool { return deployment.IsBroker(m) && m.Name != machines[i].Name }) {
			return model
		}
		return machines[i].Name
	}
	same := func(m *deployment.Machine) bool { return m.At.File == file }
	if !slices.ContainsFunc(machines, func(m *deployment.Machine) bool { return !same(m) }) {
		return filepath.Base(file)
	}
	folder := filepath.Dir(file)
	for filepath.Dir(folder) != folder && slices.ContainsFunc(machines, func(m *deployment.Machine) bool {
		return !source.Within(filepath.ToSlash(filepath.Clean(m.At.File)), filepath.ToSlash(folder))
	}) {
		folder = filepath.Dir(folder)
	}
	if dir := filepath.Base(folder); dir != "." && dir != ".." && dir != "/" && !product.CoordinatorName.MatchString(dir) {
		return dir
	}
	return model
}

// entryName is a name that no other entry has: the product's, unless there are several clusters of it.
func entryName(cluster, model string, others []*Cluster) string {
	taken := func(name string) bool {
		return slices.ContainsFunc(others, func(c *Cluster) bool { return c.Name == name })
	}
	name := model
	if taken(name) && cluster != "" {
		name = source.PlainName(cluster)
	}
	for i := 2; taken(name); i++ {
		name = model + "-" + strconv.Itoa(i)
	}
	return name
}

// settings sorts what machines have into what they share and what single ones have. names are those of the hosts, in the
// order of the machines. use says of an item under which name and with which value the scenario has it; ok is false if it is
// said in another way, or counted already.
func (r *clusterReader) settings(c *Cluster, machines []*deployment.Machine, names []string, use func(*deployment.Machine, source.Item) (source.Item, bool)) {
	values := make([]map[string]Value, len(machines))
	var order []string
	seen := map[string]bool{}
	done := map[*deployment.Machine]map[string]Value{}
	for i, m := range machines {
		if done[m] == nil {
			done[m] = r.known(c, models.Broker, m.Items, func(it source.Item) (source.Item, bool) { return use(m, it) }, func(name string) {
				if !seen[name] {
					seen[name], order = true, append(order, name)
				}
			})
		}
		values[i] = done[m]
	}
	hosts := make([]Host, len(machines))
	for _, name := range order {
		first, same := Value{}, true
		for i := range values {
			v, ok := values[i][name]
			if i == 0 {
				first = v
			}
			same = same && ok && v.Value == first.Value
		}
		if same {
			c.Settings[models.Broker] = append(c.Settings[models.Broker], first)
		}
		for i := range values {
			switch v, ok := values[i][name]; {
			case same:
				hosts[i].Shared = append(hosts[i].Shared, v)
			case ok:
				hosts[i].Settings = append(hosts[i].Settings, v)
			}
		}
	}
	for i := range hosts {
		hosts[i].Name, hosts[i].Calls, hosts[i].At = names[i], source.Starred(machines[i].Name), configPlace(machines[i])
	}
	c.Hosts = append(c.Hosts, hosts...)
}

// configPlace returns where a missing setting of a server is added. That is the file that a container mounts, unless
// variables configure it.
func configPlace(m *deployment.Machine) Place {
	inFile := m.Style == product.ConfStyle || m.Style == product.PropertiesStyle
	i := slices.IndexFunc(m.Items, func(it source.Item) bool {
		return it.As == "" && it.From == "" && !it.At.IsZero() && it.At.File != m.At.File
	})
	if m.ConfigAt.IsZero() && m.Contained && inFile && i >= 0 {
		return m.Items[i].At
	}
	return source.OrPlace(m.ConfigAt, m.At)
}

// known are the settings of a section that matter here, by name. Others are counted, and those that are unknown or that the
// version does not have are told.
func (r *clusterReader) known(c *Cluster, section models.Section, list source.Items,
	use func(source.Item) (source.Item, bool), visit func(name string)) map[string]Value {
	t := product.Tables()[c.Model]
	out := map[string]Value{}
	for _, written := range list {
		it, ok := written, true
		if use != nil {
			it, ok = use(written)
		}
		if !ok {
			continue
		}
		as := it.Spelling()
		set := t.Find(section, it.Name)
		if set == nil {
			r.unknown(c, section, it, list)
			continue
		}
		if in, _ := set.In(c.full); !in {
			r.notInVersion(c, set, it)
			continue
		}
		if key, want, only := strings.Cut(set.OnlyWith, "="); !set.Effect || (only && c.Topological(key) != want && c.Topological(key) != "") {
			r.idleSetting(c, section, it)
			continue
		}
		if source.Unset(it.Value) {
			r.Log.Undetermined(c.Model, it.At, as)
			continue
		}
		if strings.TrimSpace(it.Value) == "" && it.As != "" { // an empty variable
			r.native.CheckForm(t, section, it)
			continue
		}
		it = r.native.Fitted(c.Model, set, it)
		text, _, err := set.Parse(it.Value)
		quotes := source.Unquoted(text) != text
		if err != nil || quotes {
			r.refuseValue(c, it, set, err, quotes)
			continue
		}
		if section == models.ProducerSection && set.Name == "heartbeat" { // the scenario language wants a unit here
			text += "s"
		}
		visit(set.Name)
		if it.Guessed {
			it.From, it.Why = Assumed, i18n.Textf("assumed from the name of the variable %s; it may have no effect", source.Short(it.As))
		}
		r.checkOverride(section, out, it, set, text)
		out[set.Name] = Value{Name: set.Name, Value: text, At: it.At, Why: it.Why, From: it.From, Key: it.As, Written: source.Short(it.Written)}
	}
	return out
}

// refuseValue says why the broker does not take a value.
func (r *clusterReader) refuseValue(c *Cluster, it source.Item, set *models.Setting, err error, quotes bool) {
	as := it.Spelling()
	switch {
	case strings.Contains(it.Value, "#"):
		r.refuse(c, it.At, as, "the value extends to the end of the line; put the comment on its own line")
	case quotes, source.Unquoted(it.Value) != it.Value:
		r.refuse(c, it.At, as, "%s treats the quotation marks as part of the value", c.Model)
	case set.Kind == models.KindInt && !numeric.MatchString(it.Value):
		r.refuse(c, it.At, as, "the value is not a number")
	case !source.PlainValue.MatchString(it.Value), set.Kind != models.KindEnum && set.Kind != models.KindBool && !numeric.MatchString(it.Value):
		r.refuse(c, it.At, as, "the value is not valid for this setting")
	default:
		r.refuse(c, it.At, as, "%s", err)
	}
}

// checkOverride warns of a deciding setting that one file has twice, with different values.
func (r *clusterReader) checkOverride(section models.Section, out map[string]Value, it source.Item, set *models.Setting, text string) {
	as := it.Spelling()
	if old, again := out[set.Name]; again && old.Value != text && old.From == "" && old.At.File == it.At.File && old.Key == "" && it.As == "" &&
		old.At != it.At && source.Decisive.MatchString(source.SettingWords.Replace(set.Name)) && section == models.Broker {
		r.Log.Warn(it.At, as, "this overrides the value in line %d", old.At.Line)
	}
}

// notInVersion counts, or warns of, a setting that the simulated version does not have.
func (r *clusterReader) notInVersion(c *Cluster, set *models.Setting, it source.Item) {
	as := it.Spelling()
	switch inReal, _ := set.In(c.real); {
	case set.Ignored(c.full):
		r.Log.Idle[it.Name] = true
		if it.From == "" && set.Effect {
			r.Log.Warn(it.At, as, "%s %s ignores this setting; use --version if you run another version", c.Model, c.Version.Value)
		}
	case !it.Why.IsZero() || (c.real != "" && inReal):
		r.Log.Idle[it.Name] = true
	default:
		_, why := set.In(c.full)
		r.Log.Warn(it.At, as, "%s %s does not have this setting: %s", c.Model, c.Version.Value, why)
	}
}

// numeric matches a value that was meant as a number. Another one can be a password on the wrong line.
var numeric = lazyregexp.New(`^\s*[-+]?[\d.,_]+ ?[a-zA-Z]{0,7}\s*$`)

// refuse tells of a value that the broker does not take: Kafka and RabbitMQ do not start with it, RocketMQ keeps its default
// and says nothing (MixAll.properties2Object).
func (r *clusterReader) refuse(c *Cluster, at Place, key string, format i18n.Msg, args ...any) {
	if c.Model == "rocketmq" {
		r.Log.Warn(at, key, "%s; rocketmq ignores the setting and keeps its default", i18n.Textf(format, args...))
		return
	}
	r.Log.Fail(at, key, format, args...)
}

// clientSettings adds the settings of the clients of a cluster's product.
func (r *clusterReader) clientSettings(c *Cluster) {
	c.spring = len(r.native.Applications)+len(r.native.ApplicationVariables) > 0
	for _, s := range []models.Section{models.ProducerSection, models.ConsumerSection} {
		var order []string
		found := r.known(c, s, r.Out.Clients[deployment.Client{Model: c.Model, Section: s}], nil, func(name string) {
			if !slices.Contains(order, name) {
				order = append(order, name)
			}
		})
		for _, name := range order {
			c.Settings[s] = append(slices.DeleteFunc(c.Settings[s], func(v Value) bool { return v.Name == name }), found[name])
		}
	}
}

// volumesOf notes the servers of a role whose data is lost with their container.
func (c *Cluster) volumesOf(role string, machines []*deployment.Machine) {
	var names []string
	at, dir := source.Place{}, ""
	for _, m := range machines {
		if m.Disk == deployment.DiskLost && !slices.Contains(names, source.Starred(m.Name)) {
			names, at, dir = append(names, source.Starred(m.Name)), cmp.Or(at, m.DiskAt, m.At), cmp.Or(dir, source.Short(m.MissedDir))
		}
	}
	if len(names) == 0 {
		return
	}
	text := i18n.Textf("no volume holds the data of %s, so it is lost when the container is recreated", strings.Join(names, ", "))
	if slices.ContainsFunc(machines, func(m *deployment.Machine) bool { return m.UnnamedVolume }) {
		text = i18n.Textf("%s; an anonymous volume does not count, because docker compose down abandons it", text)
	} else if dir != "" && slices.ContainsFunc(machines, func(m *deployment.Machine) bool { return m.Role == "zookeeper" && m.Store != "" }) {
		text = i18n.Textf(
			"no volume holds the transaction log of %s in %s, so its latest data is lost when the container is recreated", strings.Join(names, ", "), dir)
	} else if dir != "" {
		text = i18n.Textf("%s; the data directory is %s, and no volume is mounted there", text, dir)
	}
	c.Facts = append(c.Facts, Fact{Kind: "no-volume", Role: role, At: at, Text: text})
}

// sharedHosts groups the servers that run on one host. names are those of the machines in the scenario.
func (c *Cluster) sharedHosts(machines []*deployment.Machine, names []string) {
	hosts := map[string][]string{}
	for i, m := range machines {
		added := m.Installed && slices.Index(machines, m) < i // by --nodes, so it has a host of its own
		if m.Host != "" && !added {
			hosts[m.Host] = append(hosts[m.Host], names[i])
		}
	}
	c.groupByHost(hosts)
}

// sharedAddresses groups the brokers and coordinators whose files give them one address. A container counts as a host of
// its own, and so does each of several brokers for which one file stands.
func (c *Cluster) sharedAddresses(brokers []*deployment.Machine, names []string, prefix string, coordinators []string) {
	hosts := map[string][]string{}
	for i, m := range brokers[:min(len(brokers), len(names))] {
		addresses := slices.DeleteFunc(m.Addresses(), func(a string) bool { return deployment.Loopback(a) || source.Unset(a) })
		if m.Contained || (m.Installed && !m.Loose) || len(addresses) == 0 || slices.Contains(brokers[:i], m) {
			continue
		}
		shared := max(0, slices.IndexFunc(addresses, func(a string) bool { return slices.Contains(coordinators, a) }))
		hosts[addresses[shared]] = append(hosts[addresses[shared]], names[i])
	}
	for i, address := range coordinators[:min(len(coordinators), 9)] {
		if (len(brokers) == 0 || !brokers[0].Contained) && !deployment.Loopback(address) && !source.Unset(address) && !source.PlaceholderHost.MatchString(address) {
			hosts[address] = append(hosts[address], prefix+"-"+strconv.Itoa(i+1))
		}
	}
	c.groupByHost(hosts)
}

// numbered returns prefix-1 to prefix-n.
func numbered(prefix string, n int) []string {
	var out []string
	for i := range n {
		out = append(out, prefix+"-"+strconv.Itoa(i+1))
	}
	return out
}

// coordinatorSettings gives the entry those settings of controllers or NameServers that match own. They replace what
// the brokers' files say, because the scenario has one section for all servers.
func (r *clusterReader) coordinatorSettings(c *Cluster, coordinators []*deployment.Machine, own *lazyregexp.Regexp) {
	found := r.known(c, models.Broker, deployment.Written(coordinators), func(it source.Item) (source.Item, bool) {
		return it, own.MatchString(it.Name) && product.Tables()[c.Model].Find(models.Broker, it.Name) != nil
	}, func(string) {})
	for _, name := range source.SortedKeys(found) {
		c.drop(name)
		c.Settings[models.Broker] = append(c.Settings[models.Broker], found[name])
	}
}

// drop removes a setting of the brokers.
func (c *Cluster) drop(name string) {
	named := func(v Value) bool { return v.Name == name }
	c.Settings[models.Broker] = slices.DeleteFunc(c.Settings[models.Broker], named)
	for i := range c.Hosts {
		c.Hosts[i].Settings = slices.DeleteFunc(c.Hosts[i].Settings, named)
	}
}

// groupByHost notes the servers that have their host in common.
func (c *Cluster) groupByHost(servers map[string][]string) {
	for _, host := range source.SortedKeys(servers) {
		if len(servers[host]) > 1 {
			c.Together = append(c.Together, Group{Hosts: servers[host], Why: i18n.Textf("they are on %s", host)})
		}
	}
}
