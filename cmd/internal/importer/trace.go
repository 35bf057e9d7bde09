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
	// MovesStorage says that it changes the address of stored data. That need not lose the data; only the gate can tell.
	MovesStorage bool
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
	found, isSingle := t.listEdits()
	for _, e := range found {
		names, isSure := t.trace(e)
		if len(names) == 0 && !isSure && isSingle { // nothing else can have changed them
			names = t.changed
		}
		decides := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return strings.HasPrefix(name, storageKey) })
		list = append(list, Edit{t.is.index(e.At.File).Locate(e), decides, len(decides) < len(names)})
	}
	return list
}

// listEdits returns the edits that need to be accounted for, and whether the cluster has only one edit of any kind.
func (t *clusterTracer) listEdits() (list []edits.Edit, isSingle bool) {
	before, after := t.listEntries(t.was), t.listEntries(t.is)
	selectChanged := func(entries []*edits.Entry) []*edits.Entry {
		isEqual := map[string]bool{}
		for name, text := range t.was.texts {
			isEqual[name] = text == t.is.texts[name]
		}
		return slices.DeleteFunc(slices.Clone(entries), func(e *edits.Entry) bool { return isEqual[e.At.File] })
	}

	list = edits.Diff(selectChanged(before), selectChanged(after))
	isSingle = len(list) == 1
	list = edits.DropRemoved(list, t.was.findOwnParts(t.is.Cluster), before)
	list = edits.DropAdded(list, t.is.findOwnParts(t.was.Cluster), before, after)
	return slices.DeleteFunc(list, func(e edits.Edit) bool { return e.Entry().IsHarmless(t.is.Model) }), isSingle
}

// findOwnParts returns the servers, topics and queues that another revision of the cluster lacks.
func (c *Cluster) findOwnParts(other *Cluster) edits.Parts {
	servers, streams := c.listParts()
	otherServers, otherStreams := other.listParts()
	return edits.Parts{Servers: findOwnPlaces(servers, otherServers), Streams: findOwnPlaces(streams, otherStreams)}
}

// listParts returns the places of the servers, and of the topics and queues, by their names.
func (c *Cluster) listParts() (servers, streams map[string]Place) {
	servers, streams = map[string]Place{}, map[string]Place{}
	for _, m := range c.origin.machines {
		servers[cmp.Or(m.Name, m.At.File)] = m.At
	}
	for _, s := range c.origin.asRead.Declared {
		streams[s.Vhost+"/"+cmp.Or(s.Names...)] = s.At
	}
	return servers, streams
}

// findOwnPlaces returns the places that define only parts which the others lack. A place with one more replica is none of them.
func findOwnPlaces(parts, others map[string]Place) (places []Place) {
	isShared := map[Place]bool{}
	for name, at := range parts {
		_, exists := others[name]
		isShared[at] = isShared[at] || exists
	}
	maps.DeleteFunc(isShared, func(_ Place, is bool) bool { return is })
	return slices.Collect(maps.Keys(isShared))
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
	texts   map[string]string
	indexed map[string]*edits.Text
	keys    keys
	byLine  map[Place][]string // the names of the keys
}

func newRevision(c *Cluster, texts map[string]string) revision {
	r := revision{c, texts, map[string]*edits.Text{}, c.origin.asRead.listKeys(), map[Place][]string{}}
	for name, v := range r.keys {
		line := Place{File: filepath.Clean(v.At.File), Line: v.At.Line}
		r.byLine[line] = append(r.byLine[line], name)
	}
	return r
}

func (c revision) index(file string) *edits.Text {
	if c.indexed[file] == nil {
		c.indexed[file] = edits.NewText(c.texts[file])
	}
	return c.indexed[file]
}

// listEntries returns the entries of all files, and marks those of the cluster.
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
	return entries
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
	o.places = append(o.places, r.Files.Cited...)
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

// storageKey begins those of them that have the addresses of the stored data.
const storageKey = findingKey + "storage."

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
		add(prefix, Value{Name: "partitions", Value: strconv.Itoa(s.Partitions), At: s.At}, Value{Name: "assignment", Value: fmt.Sprint(s.Assignment)})
	}
	for _, g := range c.Together {
		add("together.", Value{Name: strings.Join(g.Hosts, ","), Value: "true"})
	}

	for _, f := range c.Facts {
		add(findingKey, Value{Name: f.Kind + "." + f.Check, Value: "true"})
	}
	for _, s := range c.Reading.Storage {
		name := s.Role + "." + s.Stream
		add(storageKey, Value{Name: name, Value: all[storageKey+name].Value + fmt.Sprint(s.Volumes)})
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

func (t *clusterTracer) hasChanged(key string) bool {
	_, isFound := slices.BinarySearch(t.changed, key)
	return isFound
}

// planTrial returns the side on which an edit is tried, its entry there, and the former value if the trial can undo the edit. Any other
// is varied, since a default that is only written out, or moved to a variable, changes nothing.
func (t *clusterTracer) planTrial(e edits.Edit) (c revision, entry *edits.Entry, former string) {
	switch {
	case e.Old == nil:
		return t.is, e.New, ""
	case e.New == nil || e.New.Value == "":
		return t.was, e.Old, ""
	case slices.Equal(edits.ListVariables(e.Old.Value), edits.ListVariables(e.New.Value)):
		return t.is, e.New, e.Old.Value
	}
	return t.is, e.New, ""
}

// trace returns the keys that depend on an edit. isSure says that it has missed none, which takes a trial that undoes the edit.
func (t *clusterTracer) trace(e edits.Edit) (names []string, isSure bool) {
	c, entry, former := t.planTrial(e)
	isUndone := former != ""

	placed := slices.DeleteFunc(c.findKeysAt(entry), func(name string) bool { return isUndone && !t.hasChanged(name) })
	if len(placed) > 0 {
		return placed, true
	}

	last, isRepeated := t.namesakes[entry.Name()]
	switch isSettled := t.changed == nil && (isUndone || t.tried[e.ID()]); {
	case isSettled:
		return nil, true
	case isRepeated && t.trials >= maxRepeatedTrials:
		return last, true
	case t.trials >= maxTrials:
		return nil, false
	}

	t.trials++
	t.tried[e.ID()] = true
	names, isSure = t.try(c, entry, former)
	if entry.Name() != "" { // the lines of a script have nothing in common
		t.namesakes[entry.Name()] = names
	}
	return names, isSure
}

// try reads a cluster with the former value of an entry. If there is none, or if it leaves no cluster, it takes another.
func (t *clusterTracer) try(c revision, entry *edits.Entry, former string) (names []string, isUndone bool) {
	var other *Cluster
	if former != "" {
		other, _ = c.readWith(entry, former)
	}
	isUndone = other != nil
	if !isUndone {
		varied, isWhole := c.readWith(entry, edits.Vary(entry.Value))
		if varied == nil || !isWhole {
			return nil, false
		}
		other = varied
	}

	isOldFinding := func(name string) bool { return strings.HasPrefix(name, findingKey) && !t.hasChanged(name) }
	return slices.DeleteFunc(listDifferences(c.keys, other.listKeys()), isOldFinding), isUndone
}

var separators = strings.NewReplacer(".", "", "_", "", "-", "")

// findKeysAt returns the keys whose value the importer has taken from an entry. A line of a script can have any.
func (c revision) findKeysAt(e *edits.Entry) (names []string) {
	fold := func(name string) string { return separators.Replace(strings.ToLower(name)) }
	for _, line := range slices.Compact([]int{e.At.Line, e.From.Line}) {
		for _, name := range c.byLine[Place{File: e.At.File, Line: line}] {
			if e.Name() == "" || strings.HasSuffix(fold(e.Name()), fold(c.keys[name].Name)) {
				names = append(names, name)
			}
		}
	}
	return names
}

// readWith returns the cluster as it would be if an entry had another value; nil if that cannot be told. isWhole is false if the value
// keeps more from being read, such as a template. The cluster then differs whatever the entry means.
func (c revision) readWith(e *edits.Entry, value string) (other *Cluster, isWhole bool) {
	text, isFound := c.index(e.At.File).Replace(e, value)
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
