package compare

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// This file reads the paths, in the same way at the revision and in the work tree.

// side is what the paths describe in one of the two.
type side struct {
	reading    importer.Options
	memo       *inputs.Memo // of both sides
	tree       *git.Tree
	isRevision bool
	clusters   []*importer.Cluster
	paths      []string              // of each cluster; see auditrecord.Source.Path
	scenarios  []*scenarios.Scenario // with cases in place of their scenario
	written    []*scenarios.Scenario // as their files have them
	groups     map[string][]string   // see inputs.Found.Groups
	unread     []importer.Omission   // see inputs.Found.Unread
	loadSets   []string              // the sets that state the load of deployments
	// refused are the files that could not be read, and err has the problems that leave a path without a result.
	refused []string
	faulty  []string // those of refused at which an error points
	err     error
	bugs    error // of mqsim
}

func (s *side) noteFailure(err error, files ...string) {
	s.err, s.refused = errors.Join(s.err, err), append(s.refused, files...)

	problems, _ := errors.AsType[scenarios.Problems](err)
	for _, p := range problems {
		s.faulty = append(s.faulty, p.File)
	}
}

// pathEscapes keeps a path one word of a line of --accept.
var pathEscapes = strings.NewReplacer(" ", "%20", "\t", "%09", "#", "%23", "=", "%3D")

// nameFiles returns one word for some files, which does not depend on the working directory.
func (s *side) nameFiles(files ...string) string {
	var names []string
	for _, file := range files {
		names = append(names, pathEscapes.Replace(s.tree.NameFromRoot(file)))
	}

	if len(names) > 3 { // a pattern of the shell
		return names[0] + "+" + digest(names[1:])
	}
	return strings.Join(names, "+")
}

// add takes the clusters of one deployment or scenario. The lines of a scenario name its systems themselves.
func (s *side) add(clusters []*importer.Cluster, files ...string) {
	for _, c := range clusters {
		path := s.nameFiles(files...)
		if c.Scenario == "" && slices.ContainsFunc(clusters, func(other *importer.Cluster) bool { return other != c && other.Model == c.Model }) {
			path += ":" + pathEscapes.Replace(strings.TrimSuffix(c.Title, " ("+files[0]+")")) // inputs.Find may have added the file
		}
		s.clusters, s.paths = append(s.clusters, c), append(s.paths, path)
	}
}

// readSides reads both sides. Only the work tree has to be free of errors, because a change can repair the revision's.
func (ch *Change) readSides() error {
	tree, paths := ch.tree, ch.opt.Paths
	ch.opt.Reading.NameFromRoot = tree.NameFromRoot
	disk, err := inputs.Confine(ch.opt.Reading, append([]string{tree.Top}, paths...), ch.opt.Roots) // a removed path does not add its repository to the root
	if err != nil {
		return err
	}
	disk.Ignore = ch.opt.Audit.Ignore
	disk.SkipUnused = !ch.opt.showsAudits()
	disk.Open = ch.opt.Files.Watch(disk.Open)
	memo := new(inputs.Memo)
	base := &side{reading: inputs.Cache(tree.Overlay(disk)), memo: memo, tree: tree, isRevision: true, groups: map[string][]string{}}
	now := &side{reading: inputs.Cache(disk), memo: memo, tree: tree, groups: map[string][]string{}}
	ch.base, ch.now = base, now

	var earlier []string
	for _, path := range paths {
		was, err := tree.Locate(path)
		if err == nil && !now.has(path) && !base.has(was) {
			err = refuse("%s exists neither in the work tree nor at %s", path, ch.opt.Revision)
		}
		now.noteFailure(err)
		earlier = append(earlier, was)
	}

	if now.err == nil {
		now.read(paths, ch.opt.CheckSize)
		base.read(earlier, ch.opt.CheckSize)
		ch.addFormerBases()
	}
	if err := cmp.Or(tree.Err, now.err, ch.opt.Files.Check()); err != nil {
		return refuse("%w", err)
	}
	if now.bugs != nil {
		return now.bugs
	}
	if len(base.clusters)+len(now.clusters) == 0 {
		return refuse("the paths have neither a scenario nor a deployment of a broker; to see why, run: mqsim audit %s", paths[0])
	}
	return ch.applySets()
}

func (s *side) has(path string) bool {
	_, notFile := s.reading.Open(path)
	_, notFolder := s.reading.List(path)
	return notFolder == nil || !errors.Is(notFile, fs.ErrNotExist)
}

// read reads each directory and each scenario by itself. The other files join the clusters that they belong to, or else are read together.
// It passes over missing paths.
func (s *side) read(paths []string, checkSize func([]*scenarios.Scenario) error) {
	var files []importer.File
	var dirs, written []string
	for i, path := range paths {
		data, err := s.reading.Open(path)
		switch {
		case slices.Index(paths, path) < i || !s.has(path): // after a rename, two paths can lead to one file
		case errors.Is(err, fs.ErrNotExist):
			dirs = append(dirs, path)
		case err != nil:
			s.noteFailure(refuse("%s: %w", path, err), path)
		case inputs.IsScenario(data):
			written = append(written, filepath.Clean(path))
		default:
			files = append(files, importer.File{Name: path, Data: data})
		}
	}

	all, files := inputs.FindAll(dirs, files, s.reading, s.memo)
	for i, found := range all {
		s.addDirectory(dirs[i], found, len(paths) > 1)
		written = append(written, found.Scenarios...)
	}

	slices.Sort(written)
	for _, name := range slices.Compact(written) {
		if err := s.readScenario(name, checkSize); err != nil {
			s.noteFailure(err, name)
		}
	}
	if len(files) > 0 {
		s.readFiles(files)
	}
}

// readFiles adds the clusters of one deployment.
func (s *side) readFiles(files []importer.File) {
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}

	inv, err := s.memo.Read(files, s.reading)
	_, isProblem := errors.AsType[scenarios.Problems](err)
	switch {
	case err == nil:
		s.add(inv.Clusters, names...)
	case !isProblem:
		s.bugs, s.refused = errors.Join(s.bugs, err), append(s.refused, names...)
	case inv.NoBroker: // so a broker that the change adds is new
		s.noteFailure(err)
	default:
		s.noteFailure(err, names...)
	}
}

// addDirectory adds the deployments below a directory.
func (s *side) addDirectory(dir string, found inputs.Found, amongOthers bool) {
	s.bugs = errors.Join(s.bugs, inputs.JoinCrashes(found.Crashes))
	if len(found.Refused) > 0 { // otherwise the problems only say that the files have no broker
		s.noteFailure(found.Problems.Err(), found.Refused...)
	}
	maps.Copy(s.groups, found.Groups)
	s.unread = append(s.unread, found.Unread...)

	if amongOthers && len(found.Clusters) == 1 { // inputs.Find tells only the clusters of one directory apart
		found.Clusters[0].Title += " (" + filepath.Clean(dir) + ")"
	}
	for _, d := range found.Deployments {
		s.add(d.Clusters, d.Name)
	}
}

// readScenario adds the runs of a scenario, and the clusters of its systems.
func (s *side) readScenario(name string, checkSize func([]*scenarios.Scenario) error) error {
	data, err := s.reading.Open(name)
	if err != nil {
		return err
	}
	whole, problems := scenarios.Load(name, data)
	if len(problems) > 0 {
		return problems
	}
	whole.OnDisk = true

	list, problems := listDefaultRuns(whole)
	if err := cmp.Or(problems.Err(), checkSize(list)); err != nil {
		return err
	}

	const sameName i18n.Msg = "%s and %s have the same name: %s; their results could not be told apart"
	for _, other := range s.clusters {
		if other.Scenario == whole.Name {
			return refuse(sameName, other.At.File, name, whole.Name)
		}
	}
	for _, other := range s.scenarios { // a scenario can have the full name of another's case
		if slices.ContainsFunc(list, func(own *scenarios.Scenario) bool { return own.Name == other.Name }) {
			return refuse(sameName, other.File, name, other.Name)
		}
	}

	s.scenarios, s.written = append(s.scenarios, list...), append(s.written, whole)
	s.add(inputs.ClustersOf(whole), name)
	return nil
}

// listDefaultRuns returns the cases of a scenario that need no request, or else the scenario itself.
func listDefaultRuns(whole *scenarios.Scenario) ([]*scenarios.Scenario, scenarios.Problems) {
	if cases := whole.DefaultCaseNames(); len(cases) > 0 {
		return whole.Cases(nil, cases...)
	}
	return []*scenarios.Scenario{whole}, nil
}
