package outfile

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// This file marks and recognises baselines. Git merges them line by line, so each run has a checksum of its own: one for the whole
// file would conflict between any two branches that renew it.

// Baseline is a result that users commit, and may annotate. One from before 0.9.0, or from standard output, has only the schema of results.
const (
	Baseline     Kind = "baseline"
	resultSchema Kind = "mqsim.result/v1"
)

var runMember = syntax{before: ",\n   \"mqsim_checksum\": \"", after: `"`}

// resultFile is a result or a baseline.
type resultFile struct {
	keys []string // of the top level
	runs []resultEntry
}

// resultEntry is an element of its list "results".
type resultEntry struct {
	text     json.RawMessage
	Scenario string
	Config   struct{ Defaults map[string]string }
	Checksum string `json:"mqsim_checksum"`
}

// parseResults returns what it can read. Whether the data is a result at all shows in its schema.
func parseResults(data []byte) (f resultFile) {
	var members map[string]json.RawMessage
	var texts []json.RawMessage
	_ = json.Unmarshal(data, &members)
	_ = json.Unmarshal(members["results"], &texts)

	f.keys = slices.Sorted(maps.Keys(members))
	for _, text := range texts {
		run := resultEntry{text: text}
		_ = json.Unmarshal(text, &run)
		f.runs = append(f.runs, run)
	}
	return f
}

func readResults(path string) resultFile {
	data, _ := os.ReadFile(path)
	return parseResults(textfile.Decode(data))
}

// sum returns the checksum of a run's text. It also covers the keys of the top level, to notice a note that the user has added there.
func (f resultFile) sum(run []byte) checksum {
	return checksum(0).add([]byte(strings.Join(f.keys, " "))).add(run)
}

// isBaseline tells a baseline from a whole result, whose runs list their default settings, also if they were interrupted.
func (f resultFile) isBaseline() bool {
	return len(f.runs) > 0 && !slices.ContainsFunc(f.runs, func(run resultEntry) bool { return len(run.Config.Defaults) > 0 })
}

// isEdited reports whether a run does not match its checksum. A file without any checksum cannot tell.
func (f resultFile) isEdited() bool {
	hasChecksum := func(run resultEntry) bool { return run.Checksum != "" }
	differs := func(run resultEntry) bool {
		text := bytes.ReplaceAll(run.text, []byte("\r"), nil)
		member := runMember.before + run.Checksum + runMember.after
		return runMember.spell(f.sum(bytes.Replace(text, []byte(member), nil, 1))) != member
	}
	return slices.ContainsFunc(f.runs, hasChecksum) && slices.ContainsFunc(f.runs, differs)
}

// markRuns adds a checksum to each run of a complete baseline.
func markRuns(file *os.File) error {
	rest, err := io.ReadAll(io.NewSectionReader(file, 0, math.MaxInt64))
	if err != nil {
		return err
	}

	var marked []byte
	f := parseResults(rest)
	for _, run := range f.runs {
		members := bytes.TrimRight(bytes.TrimSuffix(run.text, []byte("}")), " \n")
		end := bytes.Index(rest, run.text) + len(members)
		marked = append(append(marked, rest[:end]...), runMember.spell(f.sum(run.text))...)
		rest = rest[end:]
	}
	_, err = file.WriteAt(append(marked, rest...), 0)
	return err
}

// CheckScenarios refuses to replace a baseline that has none of the scenarios of the new one.
func (f *File) CheckScenarios(names []string) error {
	replacesFile := f.info != nil && !f.stream()
	if f.kind != Baseline || f.forced || !replacesFile {
		return nil
	}

	old := readResults(f.path).runs
	if len(old) == 0 || slices.ContainsFunc(old, func(run resultEntry) bool { return slices.Contains(names, run.Scenario) }) {
		return nil
	}
	return i18n.Errorf("%s: the file is the baseline of another scenario, %q; choose another file, or overwrite it with --force", f, old[0].Scenario)
}
