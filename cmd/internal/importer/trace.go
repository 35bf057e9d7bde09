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
//
// Each change of the effective configuration (effective.go) is told by the edited line that gives its value. If there is none, it is an edit
// of its own. The other edited lines are overridden, or have keys that no reader resolves.

// Edit is a changed key that concerns a cluster, and is not known to be harmless.
type Edit struct {
	edits.Edit
	// Decides has the keys of the cluster that depend on it, such as broker.min.insync.replicas. It is empty if it is not simulated.
	Decides []string
	// MovesStorage says that it changes the address of stored data. That need not lose the data; only the gate can tell.
	MovesStorage bool
	// IsEffective says that a server or a resource is known to get another value from its line than it had before.
	IsEffective bool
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

	t := &clusterTracer{Tracer: shared, was: newRevision(was, before), is: newRevision(is, after),
		namesakes: map[string][]string{}, readings: map[trial][]*receiver{}, dependents: map[edits.Edit]map[string]bool{}}
	t.changed = listDifferences(t.was.keys, t.is.keys)
	return t.traceAll()
}

func (t *clusterTracer) traceAll() (list []Edit) {
	before, after := t.listEntries(t.was), t.listEntries(t.is)
	written := newSides()
	written.add(before, after)
	lines, foreign := t.diffFiles(before, after)
	changes, resolved := compareReceivers(t.was.origin.receivers, t.is.origin.receivers, written)

	effective, edited := indexEdits(changes), indexEdits(lines)
	changes = slices.DeleteFunc(changes, func(e edits.Edit) bool { return edited.touches(e) || t.isHarmless(e) })
	add := func(e edits.Edit, names []string) {
		decides := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return strings.HasPrefix(name, storageKey) })
		list = append(list, Edit{e, decides, len(decides) < len(names), effective.touches(e)})
	}

	for _, e := range t.dropCovered(slices.Clone(lines), before, after) {
		if resolved.repeats(e) && !effective.touches(e) { // the same receivers get the same value from another line
			continue
		}
		names, isSure := t.trace(e)
		if len(names) == 0 && !isSure && len(lines) == 1 { // nothing else can have changed them
			names = t.changed
		}
		add(t.locate(e), names)
	}

	changes = t.dropCoveredByLines(changes, lines)
	var decided [][]string
	for _, e := range changes { // first, so that the search for places does not use up the trials
		decided = append(decided, t.traceResolved(e))
	}
	lines = append(lines, foreign...)
	for i, e := range changes {
		add(t.pointAtCause(e, lines), decided[i])
	}
	return list
}

func (t *clusterTracer) locate(e edits.Edit) edits.Edit { return t.is.index(e.At.File).Locate(e) }

// pointAtCause moves a change of the effective configuration to the edited line on which it depends. Without one, it stays at the line that
// now counts.
func (t *clusterTracer) pointAtCause(e edits.Edit, lines []edits.Edit) edits.Edit {
	i := slices.IndexFunc(lines, func(line edits.Edit) bool { return t.dependsOn(e, line) })
	if i < 0 {
		return t.locate(e)
	}
	e.At = t.locate(lines[i]).At
	return e
}

// diffFiles returns the edits between the entries of the files that have changed.
func (t *clusterTracer) diffFiles(before, after []*edits.Entry) (own, foreign []edits.Edit) {
	isEqual := map[string]bool{}
	for name, text := range t.was.texts {
		isEqual[name] = text == t.is.texts[name]
	}
	selectChanged := func(entries []*edits.Entry) []*edits.Entry {
		return slices.DeleteFunc(slices.Clone(entries), func(e *edits.Entry) bool { return isEqual[e.At.File] })
	}
	return edits.Diff(selectChanged(before), selectChanged(after))
}

// dropCovered leaves out the edits that are harmless, or that only add or remove a server, a topic or a queue.
func (t *clusterTracer) dropCovered(list []edits.Edit, before, after []*edits.Entry) []edits.Edit {
	list = edits.DropRemoved(list, t.was.findOwnParts(t.is.Cluster), before)
	list = edits.DropAdded(list, t.is.findOwnParts(t.was.Cluster), before, after)
	return slices.DeleteFunc(list, t.isHarmless)
}

func (t *clusterTracer) isHarmless(e edits.Edit) bool { return e.Entry().IsHarmless(t.is.Model) }

// dropCoveredByLines returns, each once, the changes of the effective configuration for which no edited line stands. A line stands for the values
// that are computed from it. One that selects other files or blocks does not stand for their keys, unless it is harmless, as a switch for monitoring is.
func (t *clusterTracer) dropCoveredByLines(changes, lines []edits.Edit) []edits.Edit {
	harmless := slices.DeleteFunc(slices.Clone(lines), func(line edits.Edit) bool { return !t.isHarmless(line) })
	isSeen := map[string]bool{} // several servers can get one line
	return slices.DeleteFunc(changes, func(e edits.Edit) bool {
		isRepeated := isSeen[e.ID()]
		isSeen[e.ID()] = true

		candidates := harmless
		if e.Entry().IsComputed || (e.Old != nil && e.Old.IsComputed) {
			candidates = lines
		}
		return isRepeated || slices.ContainsFunc(candidates, func(line edits.Edit) bool { return t.dependsOn(e, line) })
	})
}

// dependsOn reports whether the key of a resolved entry depends on an edited line.
func (t *clusterTracer) dependsOn(e, line edits.Edit) bool {
	if t.dependents[line] == nil {
		t.dependents[line] = t.findDependents(line)
	}
	return t.dependents[line][fmt.Sprint(e.Entry().Path)]
}

// findDependents returns the paths of the resolved entries that differ if an edit is undone, or else varied.
func (t *clusterTracer) findDependents(e edits.Edit) map[string]bool {
	c, entry, former := t.planTrial(e)
	if e.Old != nil && entry == e.New {
		former = e.Old.Value
	}
	if _, isDone := t.readings[trial{entry, former}]; !isDone && t.trials < maxTrials {
		t.trials++
		t.try(c, entry, former)
	}

	paths := map[string]bool{}
	if other := t.readings[trial{entry, former}]; other != nil {
		changes, _ := compareReceivers(c.origin.receivers, other, sides{})
		for _, change := range changes {
			paths[fmt.Sprint(change.Entry().Path)] = true
		}
	}
	return paths
}

// traceResolved returns the keys that depend on a change of the effective configuration. Its line need not spell its value, which
// a trial needs, so this first looks among the changed keys.
func (t *clusterTracer) traceResolved(e edits.Edit) []string {
	names := slices.DeleteFunc(slices.Clone(t.changed), func(name string) bool {
		return !t.was.isTakenFrom(name, e.Old) && !t.is.isTakenFrom(name, e.New)
	})
	if len(names) == 0 {
		names, _ = t.trace(e)
	}
	return names
}

// isTakenFrom reports whether a key has the name of a resolved entry, or its line and a part of its value, as a version has of an image.
func (c revision) isTakenFrom(key string, e *edits.Entry) bool {
	if e == nil {
		return false
	}
	isOnLine := slices.Contains(c.byLine[Place{File: e.From.File, Line: e.From.Line}], key)
	return strings.HasSuffix(key, "."+strings.Join(e.Path, ".")) || (isOnLine && strings.Contains(e.Value, c.keys[key].Value))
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
		add(storageKey, Value{Name: name, Value: all[storageKey+name].Value + fmt.Sprint(s.Volumes, s.Sizes)})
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
	was, is    revision
	changed    []string
	trials     int
	namesakes  map[string][]string            // what the latest trial of a key with each name has found
	readings   map[trial][]*receiver          // what each trial has found; nil if it has failed
	dependents map[edits.Edit]map[string]bool // see findDependents
}

// trial is a reading of the files in which an entry has its former value, or any other if that is empty.
type trial struct {
	entry  *edits.Entry
	former string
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
	t.readings[trial{entry, former}] = nil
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
	t.readings[trial{entry, former}] = other.origin.receivers

	isOldFinding := func(name string) bool { return strings.HasPrefix(name, findingKey) && !t.hasChanged(name) }
	return slices.DeleteFunc(listDifferences(c.keys, other.listKeys()), isOldFinding), isUndone
}

var separators = strings.NewReplacer(".", "", "_", "", "-", "")

// spellsKey reports whether a key of a file can stand for a setting, as KAFKA_NODE_ID does for node.id.
func spellsKey(written, setting string) bool {
	fold := func(name string) string { return separators.Replace(strings.ToLower(name)) }
	return strings.HasSuffix(fold(written), fold(setting))
}

// findKeysAt returns the keys whose value the importer has taken from an entry. A line of a script can have any.
func (c revision) findKeysAt(e *edits.Entry) (names []string) {
	for _, line := range slices.Compact([]int{e.At.Line, e.From.Line}) {
		for _, name := range c.byLine[Place{File: e.At.File, Line: line}] {
			if e.Name() == "" || spellsKey(e.Name(), c.keys[name].Name) {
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
