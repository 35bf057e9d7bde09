package inputs

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var (
	// passedOver matches the folders of dependencies, builds and test data, and those that only a playbook gives a meaning.
	passedOver   = lazyregexp.New(`^(\..*|node_modules|vendor|target|testdata|roles|group_vars|host_vars)/$`)
	chartValues  = lazyregexp.New(`values.*\.ya?ml$`)
	overrideFile = lazyregexp.New(`^(.*compose)\.override(\.ya?ml)$`)
	// ownContent matches a report of mqsim in JSON, which quotes settings but deploys nothing.
	ownContent  = lazyregexp.New(`"schema": ?"mqsim\.|"name": "mqsim audit"`)
	localModule = lazyregexp.New(`(?m)^\s*source\s*=\s*"(\.[^"]*)"`)
	// listedPath matches an entry of a list, or the value of path, in a kustomization.
	listedPath = lazyregexp.New(`(?m)(?:^[ \t-]*path: |^[ \t]*- |^[ \t-]*\{path: |[\[,] *)["']?([\w./-]+)`)
)

// AcceptFile is the default file of compare --accept. It quotes settings, also in its comments, but belongs to no deployment.
const AcceptFile = "mqsim-accepted.txt"

// walk collects the candidates in a folder and below it. It does not follow links to folders.
func (s *search) walk(folder string) {
	entries, err := s.opt.List(folder)
	if err != nil {
		s.notRead(folder, i18n.ErrorText(err))
	}
	if slices.Contains(entries, "Chart.yaml") {
		s.addChart(folder, entries)
		return
	}
	for _, entry := range entries {
		if !strings.HasSuffix(entry, "/") {
			s.addFile(filepath.Join(folder, entry))
		} else if !passedOver.MatchString(entry) {
			s.walk(filepath.Join(folder, entry))
		}
	}
}

// open returns a file, or none if it is no regular file, cannot be read or has too many values.
func (s *search) open(name string) []importer.File {
	data, err := s.opt.Open(name)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			s.notRead(name, i18n.ErrorText(err))
		}
		return nil
	}
	file := importer.File{Name: name, Data: data}
	if problems := importer.CheckSize(file); len(problems) > 0 { // even the search for its format would take long
		s.problems = append(s.problems, problems...)
		s.overLimit(name, problems[0])
		return nil
	}
	return []importer.File{file}
}

// addChart adds a chart with its default values, and with each further values file.
func (s *search) addChart(folder string, entries []string) {
	helm, defaults := formatOf("Chart.yaml", ""), s.open(filepath.Join(folder, "values.yaml"))
	if defaults == nil {
		defaults = s.open(filepath.Join(folder, "Chart.yaml"))
	}
	s.candidates = append(s.candidates, &deployment{format: helm, name: folder, files: defaults})
	for _, entry := range entries {
		if name := filepath.Join(folder, entry); entry != "values.yaml" && chartValues.MatchString(entry) {
			s.candidates = append(s.candidates, &deployment{format: helm, name: name, files: slices.Concat(defaults, s.open(name))})
		}
	}
}

// addFile adds a file to the candidate to which it belongs, if it has one of the formats.
func (s *search) addFile(name string) {
	base := filepath.Base(name)
	if strings.HasPrefix(base, ".") || base == AcceptFile || !slices.ContainsFunc(formats, func(f *format) bool { return f.files.MatchString(base) }) {
		return
	}
	for _, file := range s.open(name) {
		text := string(file.Data)
		f := formatOf(name, text)
		switch {
		case holdsScenario(file): // its name can suggest a format
			s.found.Scenarios = append(s.found.Scenarios, name)
		case f == nil:
			if decidingSetting.MatchString(text) && !ownContent.MatchString(text) {
				s.strays = append(s.strays, name)
			}
		case f.unit == eachFolder:
			d := s.candidate(f, filepath.Dir(name))
			d.files = append(d.files, file)
		default: // compose.override.yaml is listed before compose.yaml, and is read after it
			d := s.candidate(f, overrideFile.ReplaceAllString(name, "$1$2"))
			d.files = slices.Insert(d.files, 0, file)
		}
		if strings.HasPrefix(base, "kustomization.") {
			s.claimListed(file)
		} else if filepath.Ext(base) == ".tf" {
			s.claimModules(file)
		} else if strings.HasPrefix(base, "application-") && mentions(file, brokerWord) {
			s.profiled[filepath.Join(filepath.Dir(name), "application")] = true
		}
	}
}

// candidate returns the candidate with a name, and adds it if there is none.
func (s *search) candidate(f *format, name string) *deployment {
	for _, d := range slices.Backward(s.candidates) {
		if d.format == f && d.name == name {
			return d
		}
	}
	d := &deployment{format: f, name: name}
	s.candidates = append(s.candidates, d)
	return d
}

// claimListed notes that the resources, patches and bases of a kustomization are deployed only through it.
func (s *search) claimListed(kustomization importer.File) {
	for _, m := range listedPath.FindAllStringSubmatch(string(kustomization.Data), -1) {
		for _, below := range []string{"", "kustomization.yaml", "kustomization.yml"} {
			if name := filepath.Join(filepath.Dir(kustomization.Name), m[1], below); name != kustomization.Name {
				s.claimed[name], s.listed[kustomization.Name] = true, append(s.listed[kustomization.Name], name)
			}
		}
	}
}

// claimModules notes that the local modules which a Terraform file calls are deployed only through their callers.
func (s *search) claimModules(caller importer.File) {
	for _, m := range localModule.FindAllStringSubmatch(string(caller.Data), -1) {
		if folder := filepath.Dir(caller.Name); filepath.Join(folder, m[1]) != folder {
			s.claimed[filepath.Join(folder, m[1], "*.tf")] = true
		}
	}
}

func (s *search) isClaimed(name string) bool {
	return s.claimed[name] || s.claimed[filepath.Join(filepath.Dir(name), "*"+filepath.Ext(name))]
}
