package cli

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
	"github.com/mqsim/mqsim/scenarios"
)

// This file reads the paths of compare --against, in the same way at the revision and in the work tree.

// side is what the paths describe in one of the two.
type side struct {
	reading    importer.Options
	tree       *git.Tree
	isRevision bool
	clusters   []*importer.Cluster
	paths      []string              // of each cluster; see auditrecord.Source.Path
	scenarios  []*scenarios.Scenario // with cases in place of their scenario
	written    []*scenarios.Scenario // as their files have them
	groups     map[string][]string   // see discover.Found.Groups
	unread     []importer.Omission   // see discover.Found.Unread
	// refused are the files that could not be read, and err has the problems that leave a path without a result.
	refused []string
	err     error
	bugs    error // of mqsim
}

func (s *side) refuse(err error, files ...string) {
	s.err, s.refused = errors.Join(s.err, err), append(s.refused, files...)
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
			path += ":" + pathEscapes.Replace(strings.TrimSuffix(c.Title, " ("+files[0]+")")) // discover may have added the file
		}
		s.clusters, s.paths = append(s.clusters, c), append(s.paths, path)
	}
}

// readSides reads both sides. Only the work tree has to be free of errors, because a change can repair the revision's.
func (a *app) readSides(tree *git.Tree, paths []string, o *compareOptions) (base, now *side, _ error) {
	disk, err := o.forImporter(append([]string{tree.Top}, paths...)) // a removed path does not add its repository to the root
	if err != nil {
		return nil, nil, err
	}
	disk.Ignore = o.ignore
	disk.Open = o.files.Watch(disk.Open)
	base = &side{reading: tree.Overlay(disk), tree: tree, isRevision: true, groups: map[string][]string{}}
	now = &side{reading: disk, tree: tree, groups: map[string][]string{}}

	var earlier []string
	for _, path := range paths {
		was, err := tree.Locate(path)
		if err == nil && !now.has(path) && !base.has(was) {
			err = usage("%s exists neither in the work tree nor at %s", path, o.against)
		}
		now.refuse(err)
		earlier = append(earlier, was)
	}

	if now.err == nil {
		a.readSide(now, paths, o)
		a.readSide(base, earlier, o)
	}
	if err := cmp.Or(tree.Err, now.err, o.files.Check()); err != nil {
		return nil, nil, usage("%w", err)
	}
	if now.bugs != nil {
		return nil, nil, now.bugs
	}
	if len(base.clusters)+len(now.clusters) == 0 {
		return nil, nil, usage("the paths have neither a scenario nor a deployment of a broker; to see why, run: mqsim audit %s", paths[0])
	}

	_ = applySets(base.clusters, o.sets) // the change may add the cluster that a setting is for
	if len(now.clusters) > 0 {
		err = applySets(now.clusters, o.sets)
	}
	return base, now, err
}

func (s *side) has(path string) bool {
	_, notFile := s.reading.Open(path)
	_, notFolder := s.reading.List(path)
	return notFolder == nil || !errors.Is(notFile, fs.ErrNotExist)
}

// readSide reads each directory and each scenario by itself, and the other files together. It passes over missing paths.
func (a *app) readSide(s *side, paths []string, o *compareOptions) {
	var files []importer.File
	var names, written []string
	for i, path := range paths {
		data, err := s.reading.Open(path)
		switch {
		case slices.Index(paths, path) < i || !s.has(path): // after a rename, two paths can lead to one file
		case errors.Is(err, fs.ErrNotExist):
			written = append(written, s.readDirectory(path, len(paths) > 1)...)
		case err != nil:
			s.refuse(usage("%s: %w", path, err), path)
		case inputs.IsScenario(data):
			written = append(written, filepath.Clean(path))
		default:
			files, names = append(files, importer.File{Name: path, Data: data}), append(names, path)
		}
	}

	slices.Sort(written)
	for _, name := range slices.Compact(written) {
		if err := a.readScenario(s, name, o); err != nil {
			s.refuse(err, name)
		}
	}
	if len(files) == 0 {
		return
	}

	inv, err := importer.Read(files, s.reading)
	switch _, isProblem := errors.AsType[scenarios.Problems](err); {
	case err == nil:
		s.add(inv.Clusters, names...)
	case !isProblem:
		s.bugs, s.refused = errors.Join(s.bugs, err), append(s.refused, names...)
	case inv.NoBroker: // so a broker that the change adds is new
		s.refuse(err)
	default:
		s.refuse(err, names...)
	}
}

// readDirectory adds the deployments below a directory, and returns the files of its scenarios.
func (s *side) readDirectory(dir string, amongOthers bool) []string {
	found, err := inputs.Find(dir, s.reading)
	if len(found.Refused) == 0 { // the files have no broker
		err = nil
	}
	if len(found.Clusters) > inputs.Limit {
		err = tooManyClusters(dir, found)
	}
	for _, crash := range found.Crashes {
		s.bugs = errors.Join(s.bugs, crash.Err)
	}
	s.refuse(err, found.Refused...)
	maps.Copy(s.groups, found.Groups)
	s.unread = append(s.unread, found.Unread...)

	if amongOthers && len(found.Clusters) == 1 { // discover tells only the clusters of one directory apart
		found.Clusters[0].Title += " (" + filepath.Clean(dir) + ")"
	}
	for _, d := range found.Deployments {
		s.add(d.Clusters, d.Name)
	}
	return found.Scenarios
}

// readScenario adds the runs of a scenario, and the clusters of its systems.
func (a *app) readScenario(s *side, name string, o *compareOptions) error {
	data, err := s.reading.Open(name)
	if err != nil {
		return err
	}
	whole, problems := a.Load(name, data, nil, nil)
	if len(problems) > 0 {
		return problems
	}
	whole.OnDisk = true

	list, problems := listDefaultRuns(whole)
	if err := cmp.Or(problems.Err(), a.affordable(list, &runOptions{noLimit: o.noLimit})); err != nil {
		return err
	}
	for _, other := range s.clusters {
		if other.Scenario == whole.Name {
			return usage(sameName, other.At.File, name, whole.Name)
		}
	}
	for _, other := range s.scenarios { // a scenario can have the full name of another's case
		if slices.ContainsFunc(list, func(own *scenarios.Scenario) bool { return own.Name == other.Name }) {
			return usage(sameName, other.File, name, other.Name)
		}
	}

	s.scenarios, s.written = append(s.scenarios, list...), append(s.written, whole)
	s.add(clustersOfScenario(whole), name)
	return nil
}

// listDefaultRuns returns the cases of a scenario that need no request, or else the scenario itself.
func listDefaultRuns(whole *scenarios.Scenario) ([]*scenarios.Scenario, scenarios.Problems) {
	if cases := whole.DefaultCaseNames(); len(cases) > 0 {
		return whole.Cases(nil, cases...)
	}
	return []*scenarios.Scenario{whole}, nil
}
