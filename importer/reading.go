package importer

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Origin says where a value comes from.
type Origin string

// The origins of a value.
const (
	FromFile     Origin = "file"     // a file sets it
	FromFlag     Origin = "flag"     // --nodes or --version sets it
	FromImage    Origin = "image"    // the container image's default
	FromChart    Origin = "chart"    // the default of a Helm chart or an Ansible role
	FromOperator Origin = "operator" // the default of a Kubernetes operator or a managed service
	FromBroker   Origin = "broker"   // the default of the broker or of its client library
	Assumed      Origin = "assumed"  // nothing says it
)

// Reading is what the importer understood of the files of a cluster.
type Reading struct {
	// Servers are the services, resources and files that were taken as servers of the cluster.
	Servers []Server
	// Skipped are the services, resources and files that were left out. They cannot change a result.
	Skipped []Omission
	// Unread is what looks like configuration and was not read, or was assumed. If it is not empty, a clean result is conditional.
	Unread []Omission
	// Warnings are those of the Inventory that are neither in Skipped nor in Unread, and are not known to concern another cluster.
	Warnings scenarios.Problems
}

// Server is a service, resource or file that was taken as one or more servers.
type Server struct {
	Name  string   // as the files call it
	Roles []string // broker, controller, zookeeper, namesrv
	Count int
	Image string // empty if no file names one
	At    Place
	// UnknownImage says that the image can contain settings that were not read.
	UnknownImage bool
}

// Omission is something in the files that was not used.
type Omission struct {
	Name string // a service, resource, file, folder or variable
	Why  result.Text
	At   Place
	// Assumed says that it was read, and that the simulation rests on an assumption about it.
	Assumed bool
	// OverLimit says that the files have it, and that it was left out because of a limit of mqsim.
	OverLimit bool
}

// Setting returns the value that the cluster has for a setting or, in section models.Topology, for a key of its
// entry. If hosts differ, it returns the value of the first host that has one. If nothing sets it, the result has an
// empty Value, the origin FromBroker and the place where the setting would be added.
func (c *Cluster) Setting(section models.Section, name string) Value {
	lists, key := [][]Value{c.Settings[section]}, name
	switch section {
	case models.Topology:
		lists = [][]Value{c.Topology}
	case models.Broker:
		key = c.style.key(name)
		for _, h := range c.Hosts {
			lists = append(lists, h.Settings)
		}
	}
	for _, list := range lists {
		if i := slices.IndexFunc(list, func(v Value) bool { return v.Name == name }); i >= 0 {
			v := list[i]
			v.At, v.Key = cmp.Or(v.At, c.At), cmp.Or(v.Key, key)
			return v
		}
	}
	return Value{Name: name, Key: key, From: FromBroker, At: c.At}
}

// fillOrigins gives an origin to each value whose reader did not name one.
func (c *Cluster) fillOrigins() {
	fill := func(v *Value) {
		switch {
		case v.From != "" || v.Name == "":
		case v.At.IsZero() && !v.Why.IsZero():
			v.From = Assumed
		default:
			v.From = FromFile
		}
	}
	lists := append([][]Value{c.Topology, c.Controllers}, c.Settings[:]...)
	for _, h := range c.Hosts {
		lists = append(lists, h.Settings)
	}
	for _, s := range slices.Concat(c.Streams, c.Declared) {
		lists = append(lists, s.Settings, s.Policy)
	}
	for _, list := range lists {
		for i := range list {
			fill(&list[i])
		}
	}
	for _, v := range []*Value{&c.Version, &c.Partitions, &c.Memory, &c.Disk} {
		fill(v)
	}
}

// serversOf lists the machines of a cluster for its Reading.
func serversOf(machines []*machine) []Server {
	var out []Server
	for _, m := range machines {
		roles := []string{m.role}
		if written := m.items.get("process.roles"); written != "" && m.role == "broker" && !unset(written) {
			roles = slices.DeleteFunc([]string{"broker", "controller"}, func(role string) bool { return !strings.Contains(written, role) })
		}
		s := Server{Name: cmp.Or(starred(m.name), distinctName(m, machines)), Roles: roles, Count: max(m.count, 1), Image: short(m.version.image), At: m.at,
			UnknownImage: m.unreadImage}
		if n := len(out) - 1; n >= 0 && out[n].Name == s.Name && out[n].At == s.At && slices.Equal(out[n].Roles, roles) {
			out[n].Count += s.Count
		} else {
			out = append(out, s)
		}
	}
	return out
}

// distinctName returns the shortest end of the path of a server's file that no other server's file has.
func distinctName(m *machine, machines []*machine) string {
	parts, n := strings.Split(filepath.ToSlash(m.at.File), "/"), 1
	for _, other := range machines {
		if other.at.File != m.at.File {
			n = max(n, commonTail(m.at.File, other.at.File)+1)
		}
	}
	return strings.Join(parts[max(0, len(parts)-n):], "/")
}

// omission is an Omission while the files are read.
type omission struct {
	Omission
	model  string // the product that it concerns; "" for any
	unread bool
	inert  bool // it cannot remove a fault that keeps a server from starting or joining
}

// missing is a file that a container needs and that was not found. A file on the command line can replace it.
type missing struct {
	at      Place
	file    string
	machine *machine
}

// skip notes something that is left out because it cannot change a result.
func (r *reader) skip(at Place, name string, why i18n.Msg, args ...any) {
	r.omissions = append(r.omissions, omission{Omission: Omission{Name: starred(name), Why: i18n.Textf(why, args...), At: at}})
}

// unread notes, and warns of, something that can change a result and was not read.
func (r *reader) unread(model string, at Place, name string, why i18n.Msg, args ...any) {
	r.warn(at, name, why, args...)
	r.omissions = append(r.omissions, omission{Omission: Omission{Name: cmp.Or(starred(name), filepath.Base(at.File)), Why: i18n.Textf(why, args...), At: at}, model: model, unread: true})
}

// assume notes, and warns of, something that was read and is simulated in a way that the files do not prove.
func (r *reader) assume(model string, at Place, name string, why i18n.Msg, args ...any) {
	r.unread(model, at, name, why, args...)
	r.omissions[len(r.omissions)-1].Assumed = true
}

// overLimit notes, and warns of, something that is left out because of a limit of mqsim.
func (r *reader) overLimit(model string, at Place, why i18n.Msg, args ...any) {
	r.unread(model, at, "", why, args...)
	r.omissions[len(r.omissions)-1].OverLimit = true
}

// broken notes why a server cannot start or join its cluster. The audit makes a finding of it, which is certain unless
// something that was not read can change how the server starts.
func (r *reader) broken(m *machine, it item, why i18n.Msg, args ...any) {
	r.addFault("broken", m, it, why, args)
}

// serverID matches the settings that the start scripts of images usually derive from the name of a pod.
var serverID = anyOf(`(broker|node)\.id myid dLegerSelfId`)

func (r *reader) addFault(kind string, m *machine, it item, why i18n.Msg, args []any) {
	text, key := i18n.Textf(why, args...), cmp.Or(it.as, it.name)
	if m.unreadImage && m.inKubernetes && serverID.MatchString(it.name) {
		r.assume(m.model, it.at, key, "unless the image's script changes this: %s", text)
		return
	}
	if strings.Contains(it.value, unknownValue) {
		r.assume(m.model, cmp.Or(it.at, m.at), key, "unless the unknown part of the value changes this: %s", text)
		return
	}
	at := cmp.Or(it.at, m.at)
	if slices.ContainsFunc(r.faults, func(f fault) bool {
		return f.At == at && f.why == why && f.of != m && f.of.installed && f.of.cluster == m.cluster
	}) {
		return // one template configures all hosts
	}
	if short(key) != "" {
		text = i18n.Textf("%s: %s", short(key), text)
	}
	r.faults = append(r.faults, fault{m, why, Fact{Kind: kind, At: at, Text: text}})
}

// suspect is broken for a reason that something outside the files can remove, such as an image that was pulled long ago.
func (r *reader) suspect(m *machine, it item, why i18n.Msg, args ...any) {
	r.addFault(probablyBroken, m, it, why, args)
}

const probablyBroken = "probably-broken"

// fault is a Fact that keeps a server from working, while the files are read.
type fault struct {
	of  *machine
	why i18n.Msg
	Fact
}

// dependsOnUnread says that something which was not read can remove the fault. Nothing in a container can if the
// container is never created. A resource of an operator, a chart or a service is whole.
func (f fault) dependsOnUnread() bool {
	if f.of.contained && (f.why == notCreated || f.why == sameContainerName || f.why == sameAddress) {
		return false
	}
	return f.of.leftovers || !f.of.complete && !f.of.wired()
}

// faultsOf returns the faults of a cluster, and those of servers that belong to none. What holds for several servers
// is reported once.
func (r *reader) faultsOf(model, cluster string) (out []Fact) {
	for _, f := range r.faults {
		elsewhere := f.of.cluster != cluster && slices.ContainsFunc(r.machines, func(m *machine) bool { return m.model == model && m.cluster == f.of.cluster })
		if f.of.model != model || elsewhere || slices.ContainsFunc(out, func(old Fact) bool { return old.Text == f.Text }) {
			continue
		}
		if f.dependsOnUnread() {
			f.Kind = probablyBroken
		}
		out = append(out, f.Fact)
	}
	return out
}

// urlCredentials matches the parts of a URL that can hold a secret: the user information and the query.
var urlCredentials = lazyregexp.New(`(://)[^?]*@|[?].*`)

func (r *reader) notFound(model string, at Place, key, file string) {
	if r.seemsRefused(at, file) {
		return // accountForRefusals gives the reason
	}
	if strings.Contains(file, "://") {
		file = urlCredentials.ReplaceAllString(file, "$1")
	}
	file = starred(file)
	r.unreadFile(model, at, key, file, i18n.Textf("%s was not found; pass that file too", result.Plain(file)))
}

// unreadFile is unread for a file that a key names.
func (r *reader) unreadFile(model string, at Place, key, file string, why result.Text) {
	r.warn(at, key, "%s", why)
	r.omissions = append(r.omissions, omission{Omission: Omission{Name: file, Why: why, At: at}, model: model, unread: true})
}

func (r *reader) undetermined(model string, at Place, key string) {
	r.unread(model, at, key, "the value cannot be determined from the files, so the default is used")
}

// hasUnread says that something which can configure a product was not read.
func (r *reader) hasUnread(model string) bool {
	_, unread := r.omissionsOf(model)
	return len(r.missing) > 0 || slices.ContainsFunc(unread, func(o Omission) bool { return !o.Assumed })
}

// omissionsOf returns, without repetitions, the omissions that concern a product.
func (r *reader) omissionsOf(model string) (skipped, unread []Omission) {
	seen := map[Omission]bool{}
	for _, o := range r.omissions {
		switch {
		case seen[o.Omission] || o.model != "" && o.model != model:
		case o.unread:
			unread = append(unread, o.Omission)
		default:
			skipped = append(skipped, o.Omission)
		}
		seen[o.Omission] = true
	}
	return skipped, unread
}

// otherWarnings returns the warnings for Reading.Warnings.
func (r *reader) otherWarnings(c *Cluster) (out scenarios.Problems) {
	type told struct {
		file string
		line int
		text string
	}
	omitted := map[told]bool{}
	for _, o := range r.omissions {
		omitted[told{o.At.File, max(o.At.Line, 1), starred(o.Why.En)}] = true
	}
	for i, p := range r.warnings {
		if cmp.Or(r.concerns[i], c) == c && !omitted[told{p.File, p.Line, p.Text}] {
			out = append(out, p)
		}
	}
	return out
}

// Warnings returns Reading.Warnings and the warnings about the cluster's scenario, each with its place in the files.
func (c *Cluster) Warnings() scenarios.Problems {
	out := slices.Clone(c.Reading.Warnings)
	const untraced = "(scenario)"
	s, _ := (&Inventory{Clusters: []*Cluster{c}}).Scenario([]File{{}}, "en").Load(untraced) // its problems are no warnings
	if s == nil {
		return out
	}
	for _, p := range s.Warnings {
		if p.File == untraced {
			p.File, p.Line, p.Col, p.Source, p.Path = c.At.File, c.At.Line, c.At.Col, "", entryPath.ReplaceAllString(p.Path, "")
		}
		out = append(out, p)
	}
	return out
}
