package importer

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/edits"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/bug"
	"github.com/mqsim/mqsim/models"
)

// This file finds out what each changed key of a deployment does to a cluster. It knows no format: a key can act through variables,
// templates or patches, so the files are read again with another value in its place.

// Edit is a changed key that concerns a cluster, and is not known to be harmless.
type Edit struct {
	edits.Edit
	// Decides has the keys of the cluster that depend on it, such as broker.min.insync.replicas. It is empty if it is not simulated.
	Decides []string
}

// The limits on how often the files of a cluster are read again. After the first, a key is taken to act as its last namesake did.
const (
	maxRepeatedTrials = 16
	maxTrials         = 64
)

// Tracer compares clusters, and keeps what those with the same files have in common. The zero value is ready.
type Tracer struct {
	entries map[source.File][]*edits.Entry
	tried   map[string]bool // by Edit.ID
}

// Trace returns the edits that lead from the files of one cluster to those of another. Both are of deployments.
func (shared *Tracer) Trace(was, is *Cluster) (list []Edit) {
	before, after := was.completeTexts(is), is.completeTexts(was)
	if maps.Equal(before, after) {
		return nil
	}
	if shared.entries == nil {
		shared.entries, shared.tried = map[source.File][]*edits.Entry{}, map[string]bool{}
	}

	t := &clusterTracer{Tracer: shared, was: newRevision(was, before), is: newRevision(is, after), namesakes: map[string][]string{}}
	t.changed = listDifferences(t.was.keys, t.is.keys)
	for _, e := range edits.Diff(t.listEntries(t.was), t.listEntries(t.is)) {
		if !e.Entry().IsHarmless(is.Model) {
			list = append(list, Edit{e.Locate(after[e.At.File]), t.trace(e)})
		}
	}

	if len(list) == 1 && len(list[0].Decides) == 0 { // a trial cannot be made for each spelling
		list[0].Decides = t.changed
	}
	return list
}

// completeTexts returns the files of a cluster, and those that only the other side reads. A file that is merely no longer used has no edits.
func (c *Cluster) completeTexts(other *Cluster) map[string]string {
	texts := maps.Clone(c.origin.texts)
	for name := range other.origin.texts {
		if texts[name] != "" || c.origin.options.Open == nil {
			continue
		}
		data, _ := c.origin.options.Open(name) // a missing file has no entries
		texts[name], _ = source.DecodeText(data)
	}
	return texts
}

// revision is a cluster on one side of a change.
type revision struct {
	*Cluster
	texts map[string]string
	keys  keys
}

func newRevision(c *Cluster, texts map[string]string) revision {
	return revision{c, texts, c.origin.asRead.listKeys()}
}

// listEntries returns the entries of the files that have changed, and marks those of the cluster.
func (t *clusterTracer) listEntries(c revision) (entries []*edits.Entry) {
	for _, name := range source.SortedKeys(c.texts) {
		file := source.File{At: Place{File: name}, Text: c.texts[name]}
		if t.entries[file] == nil {
			t.entries[file] = edits.Split(name, file.Text)
		}
		for _, e := range t.entries[file] {
			entries = append(entries, new(*e))
		}
	}

	edits.Select(entries, c.Model, c.origin.places, c.origin.allPlaces)
	return slices.DeleteFunc(entries, func(e *edits.Entry) bool { return t.was.texts[e.At.File] == t.is.texts[e.At.File] })
}

// noteSources keeps what Trace needs of a cluster.
func (r *reader) noteSources(c *Cluster, files []File, opt Options) {
	o := &c.origin
	o.files, o.options = files, opt
	o.failures = r.countFailures()
	for _, m := range o.machines {
		o.places = append(o.places, m.At, m.CountAt, m.ConfigAt, m.Version.At)
		o.places = append(o.places, r.Out.Blocks[m.At]...)
		for _, it := range m.Items {
			o.places = append(o.places, it.At)
		}
	}
	for _, p := range r.Out.Pods {
		if slices.ContainsFunc(o.machines, func(m *deployment.Machine) bool { return m.Name == p.Machine.Name }) {
			o.places = append(o.places, p.Workload.At, p.Container.Image.Place())
		}
	}
	for _, item := range r.Log.Omissions {
		if r.ansible.Deploys && item.Unread { // a task that writes an unknown file may configure a server
			o.places = append(o.places, item.At)
		}
	}
	for _, s := range c.Declared {
		o.places = append(o.places, s.At)
	}
	if c.Model == "rabbitmq" {
		o.places = append(o.places, r.Out.Definitions.At)
		for _, p := range slices.Concat(r.Out.Definitions.Policies, r.Out.Definitions.Operator) {
			o.places = append(o.places, p.At)
		}
	}
	for _, values := range r.Out.ChartValues[c.Model] {
		values.Walk(func(t *source.Tree) { o.places = append(o.places, t.At) })
	}

	for _, m := range r.Out.Machines {
		o.allPlaces = append(o.allPlaces, m.At)
	}
	for _, t := range r.Out.Topics {
		o.allPlaces = append(o.allPlaces, t.At)
	}
	o.texts = r.listTexts(c)
}

// listTexts returns the files of a cluster by their names. Of those that a search has opened, it takes only the ones in use,
// because the rest belong to other deployments.
func (r *reader) listTexts(c *Cluster) map[string]string {
	names := slices.Concat(c.Reading.Files, source.SortedKeys(r.Out.Rendered))
	for _, at := range c.origin.places {
		names = append(names, at.File)
	}
	for _, m := range r.terraform.Deploying {
		names = append(names, m.ListFiles()...)
	}
	for name, isNeeded := range r.Files.Needed {
		if isNeeded {
			names = append(names, name)
		}
	}

	texts := map[string]string{}
	for _, name := range names {
		if text := r.Files.TextOf(name); text != "" {
			texts[filepath.Clean(name)] = text
		}
	}
	return texts
}

// keys has all that the gate can judge of a cluster, under the names that it uses.
type keys map[string]Value

// findingKey begins the keys that are not simulated, but become a finding if they change.
const findingKey = "finding."

func (c *Cluster) listKeys() keys {
	all := keys{}
	add := func(prefix string, values ...Value) {
		for _, v := range values {
			isGuess := v.From == Assumed && v.Key == "" // both sides may get the same one; see AlignAssumptions
			if v.Value != "" && !isGuess {
				v.Value = cmp.Or(v.Written, v.Value)
				all[prefix+v.Name] = v
			}
		}
	}

	add("", slices.Concat(c.Topology, c.hardware, []Value{c.Version, c.tls})...)
	add("broker.", Value{Name: "num.partitions", Value: c.Partitions.Value, At: c.Partitions.At})
	for section, values := range c.Settings {
		add(models.Section(section).String()+".", values...)
	}
	for _, h := range c.Hosts {
		add("hosts."+h.Name+".", h.Settings...)
	}
	for _, s := range slices.Concat(c.Declared, []Stream{c.Undeclared}) {
		prefix := "streams." + cmp.Or(cmp.Or(s.Names...), s.Name) + "."
		add(prefix, slices.Concat(s.Settings, s.Policy)...)
		add(prefix, Value{Name: "partitions", Value: strconv.Itoa(s.Partitions)}, Value{Name: "assignment", Value: fmt.Sprint(s.Assignment)})
	}
	for _, g := range c.Together {
		add("together.", Value{Name: strings.Join(g.Hosts, ","), Value: "true"})
	}

	for _, f := range c.Facts {
		add(findingKey, Value{Name: f.Kind + "." + f.Check, Value: "true"})
	}
	return all
}

func listDifferences(a, b keys) (names []string) {
	all := maps.Clone(a)
	maps.Copy(all, b)
	for _, name := range source.SortedKeys(all) {
		if a[name].Value != b[name].Value {
			names = append(names, name)
		}
	}
	return names
}

// clusterTracer has both sides of a cluster.
type clusterTracer struct {
	*Tracer
	was, is   revision
	changed   []string
	trials    int
	namesakes map[string][]string // what the latest trial of a key with each name has found
}

// trace returns Edit.Decides.
func (t *clusterTracer) trace(e edits.Edit) []string {
	c, entry := t.is, e.Entry()
	if e.New == nil {
		c = t.was
	}

	// A changed value is undone. Any other is varied, since a default that is only written out, or moved to a variable, changes nothing.
	isUndone := e.Old != nil && e.New != nil && slices.Equal(edits.ListVariables(e.Old.Value), edits.ListVariables(e.New.Value))
	value := edits.Vary(entry.Value)
	if isUndone {
		value = e.Old.Value
	}

	placed := slices.DeleteFunc(c.keys.findAt(entry), func(name string) bool { return isUndone && !slices.Contains(t.changed, name) })
	if len(placed) > 0 {
		return placed
	}

	last, isRepeated := t.namesakes[entry.Name()]
	isSettled := t.changed == nil && (isUndone || t.tried[e.ID()])
	switch {
	case isSettled, t.trials >= maxTrials && !isRepeated:
		return nil
	case isRepeated && t.trials >= maxRepeatedTrials:
		return last
	}

	t.trials++
	t.tried[e.ID()] = true
	var names []string
	if other, isWhole := c.readWith(entry, value); other != nil && (isWhole || isUndone) {
		names = slices.DeleteFunc(listDifferences(c.keys, other.listKeys()), func(name string) bool {
			return strings.HasPrefix(name, findingKey) && !slices.Contains(t.changed, name)
		})
	}
	t.namesakes[entry.Name()] = names
	return names
}

var separators = strings.NewReplacer(".", "", "_", "", "-", "")

// findAt returns the keys whose value the importer has taken from an entry.
func (k keys) findAt(e *edits.Entry) (names []string) {
	fold := func(name string) string { return separators.Replace(strings.ToLower(name)) }
	for name, v := range k {
		isOnLine := v.At.Line == e.At.Line || v.At.Line == e.From.Line
		if isOnLine && filepath.Clean(v.At.File) == e.At.File && strings.HasSuffix(fold(e.Name()), fold(v.Name)) {
			names = append(names, name)
		}
	}
	return names
}

// readWith returns the cluster as it would be if an entry had another value; nil if that cannot be told. isWhole is false if the value
// keeps more from being read, such as a template. The cluster then differs whatever the entry means.
func (c revision) readWith(e *edits.Entry, value string) (other *Cluster, isWhole bool) {
	text, isFound := e.Replace(c.texts[e.At.File], value)
	if !isFound {
		return nil, false
	}

	files, opt := slices.Clone(c.origin.files), c.origin.options
	for i, f := range files {
		if filepath.Clean(f.Name) == e.At.File {
			files[i].Data = []byte(text)
		}
	}
	if open := opt.Open; open != nil {
		opt.Open = func(name string) ([]byte, error) {
			if source.SameFile(name, e.At.File) {
				return []byte(text), nil
			}
			return open(name)
		}
	}

	_ = bug.Catch(func() { // the user's own files were read, so a crash on these is no reason to fail
		r := newReader(opt)
		if clusters := r.readClusters(files); c.origin.index < len(clusters) {
			other, isWhole = clusters[c.origin.index], r.countFailures() <= c.origin.failures
		}
	})
	return other, isWhole
}

// countFailures counts the problems, and what could not be read.
func (r *reader) countFailures() int {
	n := len(r.Log.Problems)
	for _, o := range r.Log.Omissions {
		if o.Unread && !o.Assumed {
			n++
		}
	}
	return n
}
