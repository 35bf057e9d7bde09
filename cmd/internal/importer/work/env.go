// Package work is the contract between the readers and the importer. A reader gets an Env, adds what it understands to
// Env.Out, and hands all else to Env.Work, so that no format depends on another.
package work

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Env is what all readers of one set of files share.
type Env struct {
	Options Options
	Files   *source.Files
	Log     *source.Log
	Budget  *source.Budget
	Out     *deployment.Deployment
	Work    List
}

// Options say what the files do not; see importer.Options.
type Options struct {
	Nodes    int
	Version  string
	Chart    string
	Profiles []string

	NameFromRoot func(name string) string
}

// FilesInUse returns the given files, those that were read for them, and the scripts that are mounted into servers.
func (e *Env) FilesInUse() []source.File {
	out := slices.Concat(e.Files.Given, e.Out.NamedScripts)
	for _, name := range source.SortedKeys(e.Files.Disk) {
		if f := e.Files.Disk[name]; e.Files.Used[f.At] {
			out = append(out, f)
		}
	}
	return slices.DeleteFunc(out, func(f source.File) bool { return len(f.Text) > source.MaxNeighbour })
}

// Number reads a number of servers. It returns def if t is nil or holds no number that can be simulated.
func (e *Env) Number(name string, t *source.Tree, def int) int {
	switch n := t.Num(-1); {
	case t == nil || t.Kind == source.Null:
	case n > source.MaxServers || (n < 0 && source.Digits.MatchString(t.Str())):
		e.Log.Fail(t.At, "", "at most %d servers of a kind can be simulated", source.MaxServers)
	case n < 0:
		e.Log.Assume("", t.At, name, "the number of its instances cannot be determined from the files, so %d is assumed", def)
	default:
		return n
	}
	return def
}

// SetCount sets the number of servers that a machine stands for.
func (e *Env) SetCount(m *deployment.Machine, t *source.Tree, def int) {
	m.Count, m.CountAt, m.CountFrom, m.CountWhy = e.Number(m.Name, t, def), t.Place(), "", result.Text{}
	if t != nil && t.Num(-1) < 0 {
		m.Counted, m.CountFrom, m.CountWhy = false, source.Assumed, i18n.T("assumed; set the number with --nodes")
	}
}

// Deviates notes a setting because of which the real cluster differs from the simulated one.
func (e *Env) Deviates(it source.Item, why i18n.Msg, args ...any) {
	e.Log.Assume("kafka", it.At, it.Spelling(), why, args...)
}

// AddServers adds a machine, unless its resource is scaled to zero.
func (e *Env) AddServers(m *deployment.Machine) {
	if m.Count == 0 {
		e.Log.Skip(m.At, m.Name, "it has no replicas")
		return
	}
	e.Out.Machines = append(e.Out.Machines, m)
}

// ReplicationFactor sets a topic's replication factor to the number in t, or to def if t has none. A factor of 0 means the brokers' default.
func (e *Env) ReplicationFactor(of *deployment.Topic, t *source.Tree, def int) {
	if _, err := strconv.Atoi(t.Str()); err != nil && t.Str() != "" {
		e.Log.Undetermined("kafka", t.At, "replication.factor")
	}
	of.Copies, of.CopiesAt = max(0, t.Num(def)), t.Place()
}

// HasUnread says that something which can configure a product was not read.
func (e *Env) HasUnread(model string) bool {
	_, unread := e.Log.OmissionsOf(model)
	return len(e.Out.Missing) > 0 || slices.ContainsFunc(unread, func(o source.Omission) bool { return !o.Assumed })
}

// NewEnv returns an environment with an empty log and an empty deployment. Its work list is yet to be set.
func NewEnv(opt Options, access source.Access) Env {
	log := source.NewLog()
	return Env{Options: opt, Files: source.NewFiles(access, log), Log: log, Budget: &source.Budget{}, Out: deployment.New()}
}
