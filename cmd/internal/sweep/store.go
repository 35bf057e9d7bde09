package sweep

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

// Schema is the first line's "schema" of a file of lines.
const Schema = "mqsim.sweep/v1"

// Header is the first line of a file. Another one follows where a command with further seeds, or another build, went on.
type Header struct {
	Schema  string `json:"schema"`
	Version string `json:"version"`
	Engine  string `json:"engine,omitempty"` // see result.File
	What    string `json:"what"`
}

func headerOf(what string) Header {
	return Header{Schema: Schema, Version: result.Version, Engine: mqsim.Engine(), What: what}
}

// build names the build that a header is of.
func (h Header) build() string {
	if h.Engine == "" {
		return h.Version
	}
	return h.Version + " (" + h.Engine + ")"
}

// ErrForeign says that a file holds something else than the results of a sweep.
var ErrForeign = i18n.Errorf("not a sweep results file: the first line is not a %s header", Schema)

// Store is a file of lines that survives being killed: each unit is appended with one write, and what it holds is not run
// again. A line that cannot be read costs its unit, which is run again.
type Store struct {
	// Header is that of the last command, with the seeds of all.
	Header Header
	Lines  []Line
	// Builds are the builds of mqsim that ran the units: version and engine.
	Builds []string
	// Damaged is how many lines cannot be read.
	Damaged int

	units map[unit][]int    // their places in Lines
	words map[string]string // a text that many lines repeat is kept once
	lists map[string][]string
	lean  bool // see ReadLean
	stray int  // so many of the first lines stand before any header

	file   *os.File
	unlock func()
	size   int64  // of what is whole in the file
	scars  []scar // within it
	torn   []byte // behind it
	ended  bool   // by the end of a line
	last   Header // in the file
}

// scar is where half a line is all that is left.
type scar struct {
	at     int64
	length int
}

// unit is one scenario with one seed.
type unit struct {
	scenario string
	seed     uint64
}

func newStore() *Store {
	return &Store{units: map[unit][]int{}, words: map[string]string{}, lists: map[string][]string{}, ended: true}
}

// has says whether a unit is done.
func (s *Store) has(scenario string, seed uint64) bool { return len(s.units[unit{scenario, seed}]) > 0 }

// Mixed are the builds whose runs the file will hold when this build goes on with it.
func (s *Store) Mixed() []string {
	if own := headerOf("").build(); len(s.Builds) > 0 && !slices.Contains(s.Builds, own) {
		return append(slices.Clone(s.Builds), own)
	}
	return s.Builds
}

// hasAll says whether a unit is done for all of these systems. An internal error ends it for all at once.
func (s *Store) hasAll(u unit, systems []string) bool {
	held := func(test func(l *Line) bool) bool {
		return slices.ContainsFunc(s.units[u], func(i int) bool { return test(&s.Lines[i]) })
	}
	for _, name := range systems {
		if !held(func(l *Line) bool { return l.System == name || l.Panic != "" }) {
			return false
		}
	}
	return len(s.units[u]) > 0
}

// Read reads a file of lines. A last line that is torn is left out: its unit counts as not done.
func Read(path string) (*Store, error) { return readStore(path, false) }

// ReadLean is Read for statistics: of their metrics the lines keep only those that a Summary shows, a fifth of the memory.
func ReadLean(path string) (*Store, error) { return readStore(path, true) }

func readStore(path string, lean bool) (*Store, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	s := newStore()
	s.lean = lean
	if err := s.read(textfile.NewReader(f)); err != nil {
		return nil, i18n.Errorf("%s: %w", path, err)
	}
	return s, nil
}

// maxRow is far more than a line of a sweep has.
const maxRow = 64 << 20

// maxForeign is how many lines are read in search of the first one of a sweep.
const maxForeign = 10_000

// readRow reads a line with its end. It fails on one that is too long to belong to a sweep.
func readRow(in *bufio.Reader) ([]byte, error) {
	var row []byte
	for len(row) <= maxRow {
		part, err := in.ReadSlice('\n')
		row = append(row, part...)
		if !errors.Is(err, bufio.ErrBufferFull) {
			return row, err
		}
	}
	return nil, i18n.Errorf("a line has more than %d MB, so this is not a result file of a sweep", maxRow>>20)
}

func (s *Store) read(from io.Reader) error {
	in := bufio.NewReaderSize(from, 1<<16)
	for {
		row, err := readRow(in)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		text := bytes.Trim(row, "\x00\ufeff\r\n\t ") // a crash leaves zeros, and joined files keep their byte-order marks
		known, problem := s.parse(text)
		switch {
		case problem != nil:
			return problem
		case s.Damaged > maxForeign && s.last.Schema == "" && len(s.Lines) == 0:
			return ErrForeign
		case err == nil && !known && len(text) > 0:
			s.Damaged++
			if (text[0] == '[' || text[0] == '{') && !json.Valid(text) {
				s.scars = append(s.scars, scar{s.size, len(row) - 1})
			}
		case err != nil && !known && (len(text) == 0 || text[0] == '[' || text[0] == '{'):
			s.torn = row
			return s.check()
		case err != nil && !known:
			s.Damaged++ // somebody's own words
		}
		s.size += int64(len(row))
		if err != nil {
			s.ended = false
			return s.check()
		}
	}
}

// check refuses a file that never was one of a sweep.
func (s *Store) check() error {
	header := []byte(`{"schema":"` + Schema)
	if s.last.Schema == "" && len(s.Lines) == 0 && (s.Damaged > 0 || (len(bytes.TrimSpace(s.torn)) > 0 && !bytes.HasPrefix(s.torn, header))) {
		return ErrForeign
	}
	return nil
}

// parse takes in a header or the lines of a unit.
func (s *Store) parse(text []byte) (known bool, err error) {
	if !utf8.Valid(text) { // the decoder would replace the bytes, and could make one name of two
		return false, nil
	}
	var h Header
	if bytes.HasPrefix(text, []byte("{")) && json.Unmarshal(text, &h) == nil && h.Schema == Schema {
		if s.last.Schema != "" && familyOf(h.What) != familyOf(s.last.What) {
			return false, i18n.Errorf("the file holds the results of different sweeps: %q and %q", s.last.What, h.What)
		}
		s.last = h
		s.widen(h)
		return true, nil
	}
	var rows []Line
	if json.Unmarshal(text, &rows) != nil || len(rows) == 0 || slices.ContainsFunc(rows, func(l Line) bool { return l.Scenario == "" }) {
		return false, nil
	}
	result.MakePlain(&rows)
	s.keep(rows)
	return true, nil
}

// widen makes h the header, for the seeds of both.
func (s *Store) widen(h Header) {
	if s.Header.Schema != "" {
		h.What = widened(s.Header.What, h.What)
	}
	s.Header = h
}

// keep takes in the lines of a unit. Those of an earlier run of it give way.
func (s *Store) keep(rows []Line) {
	if build := s.last.build(); build != "" && !slices.Contains(s.Builds, build) {
		s.Builds = append(s.Builds, build)
	}
	for _, l := range rows {
		for _, text := range []*string{&l.Scenario, &l.System, &l.Model, &l.Digest} {
			if _, ok := s.words[*text]; !ok {
				s.words[*text] = *text
			}
			*text = s.words[*text]
		}
		if s.lean {
			l.slim()
			for _, list := range []*[]string{&l.Promises, &l.Probes} {
				text := strings.Join(*list, "\n")
				if _, ok := s.lists[text]; !ok {
					s.lists[text] = *list
				}
				*list = s.lists[text]
			}
		}
		u := unit{l.Scenario, l.Seed}
		if i := slices.IndexFunc(s.units[u], func(i int) bool { return s.Lines[i].System == l.System }); i >= 0 {
			s.Lines[s.units[u][i]] = l
			continue
		}
		s.units[u] = append(s.units[u], len(s.Lines))
		s.Lines = append(s.Lines, l)
	}
	if s.last.Schema == "" {
		s.stray = len(s.Lines)
	}
}

// claim leaves out lines whose header is damaged, unless they are of this source: their digests tell.
func (s *Store) claim(src Source) error {
	if s.stray == 0 {
		return nil
	}
	place := map[unit]int{}
	for i := range src.Len {
		name, seed := src.Key(i)
		place[unit{name, seed}] = i
	}
	lines, stray := s.Lines, s.stray
	s.Lines, s.units, s.stray = nil, map[unit][]int{}, 0
	for n, l := range lines {
		if n < stray {
			i, ok := place[unit{l.Scenario, l.Seed}]
			if !ok {
				continue
			}
			u, err := src.Make(i)
			if err != nil {
				return err
			}
			if sys := u.Scenario.System(l.System); sys == nil || u.Scenario.Digest(l.System) != l.Digest {
				continue
			}
		}
		s.keep([]Line{l})
	}
	return nil
}

// Resume opens a file to go on with it, or creates it. It may hold other seeds of the same sweep; one of another sweep is
// refused, and so is one that another process writes to. With force, a file that is not a sweep's is emptied.
// The store is lean (see ReadLean), but the file gets whole lines.
func Resume(path, what string, force bool) (*Store, error) {
	s, err := openStore(path, what, true)
	if !errors.Is(err, ErrForeign) {
		return s, err
	}
	if !force {
		return nil, i18n.Errorf("%w; write to another file, or replace it with --force", err)
	}
	if err := os.Truncate(path, 0); err != nil {
		return nil, err
	}
	return openStore(path, what, true)
}

func openStore(path, what string, lean bool) (*Store, error) {
	if err := saveAsUTF8(path); err != nil {
		return nil, i18n.Errorf("%s: %w", path, err)
	}
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return nil, err
	}
	s := newStore()
	s.file, s.lean = f, lean
	if s.unlock, err = outfile.Lock(path); err == nil {
		if err = s.resume(headerOf(what)); err == nil {
			return s, nil
		}
		s.unlock()
	}
	return nil, errors.Join(i18n.Errorf("%s: %w", path, err), f.Close())
}

// saveAsUTF8 rewrites a file that has a byte-order mark, so that lines can be added to it and replaced in it.
func saveAsUTF8(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return nil // there is none, or openStore tells why not
	}
	defer func() { _ = f.Close() }()
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	head := make([]byte, 4)
	n, _ := f.ReadAt(head, 0)
	if bytes.Equal(textfile.Decode(head[:n]), head[:n]) {
		return nil
	}
	if err := newStore().read(textfile.NewReader(f)); err != nil {
		return err // something else, which stays as it is
	}
	unlock, err := outfile.Lock(path)
	if err != nil {
		return err
	}
	defer unlock()
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	files := &outfile.Plan{Force: true}
	file, err := files.File("", path, outfile.SweepResults)
	if err != nil {
		return err
	}
	return file.Put(textfile.Decode(data))
}

func (s *Store) resume(h Header) error {
	if info, err := s.file.Stat(); err != nil || !info.Mode().IsRegular() {
		s.Header = h // a pipe or a device only takes lines
		return err
	}
	if err := s.read(s.file); err != nil {
		return err
	}
	if s.last.Schema != "" && familyOf(s.last.What) != familyOf(h.What) {
		return i18n.Errorf("the file holds the results of another sweep (%s, mqsim %s)", s.Header.What, s.Header.Version)
	}
	s.widen(h)
	for _, c := range s.scars { // their runs are done again
		if _, err := s.file.WriteAt(bytes.Repeat([]byte(" "), c.length), c.at); err != nil {
			return err
		}
	}
	if err := s.file.Truncate(s.size); err != nil {
		return err
	}
	if _, err := s.file.Seek(s.size, io.SeekStart); err != nil {
		return err
	}
	if !s.ended {
		return s.write(nil)
	}
	return nil
}

// add appends the lines of one unit, behind a header if the last one does not speak of it.
func (s *Store) add(rows []Line) error {
	if s.last != s.Header {
		if err := s.writeJSON(s.Header); err != nil {
			return err
		}
		s.last = s.Header
	}
	if err := s.writeJSON(rows); err != nil {
		return err
	}
	s.keep(rows)
	return nil
}

func (s *Store) writeJSON(v any) error {
	row, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return s.write(row)
}

// write appends a line; of one that the disk does not take whole nothing stays.
func (s *Store) write(row []byte) error {
	n, err := s.file.Write(append(row, '\n'))
	if err != nil {
		if s.file.Truncate(s.size) == nil {
			_, _ = s.file.Seek(s.size, io.SeekStart)
		}
		return err
	}
	s.size += int64(n)
	return nil
}

// Close ends writing.
func (s *Store) Close() error {
	defer s.unlock()
	return s.file.Close()
}

// Merge puts the lines of several files of one sweep together; a unit that several hold counts once, and must be the same in
// each. Their seeds may differ.
func Merge(stores []*Store) (*Store, error) {
	out := newStore()
	for _, s := range stores {
		if s.Header.Schema == "" {
			continue // only its head is damaged
		}
		if out.Header.Schema != "" && familyOf(s.Header.What) != familyOf(out.Header.What) {
			return nil, i18n.Errorf("these files come from different sweeps: %q and %q", out.Header.What, s.Header.What)
		}
		out.widen(s.Header)
	}
	if out.Header.Schema == "" && len(stores) > 0 {
		return nil, i18n.Errorf("no file has a readable header; to repair a file, resume the sweep that wrote it")
	}
	for _, s := range stores {
		out.Damaged += s.Damaged
		for _, b := range s.Builds {
			if !slices.Contains(out.Builds, b) {
				out.Builds = append(out.Builds, b)
			}
		}
		for _, l := range s.Lines {
			for _, i := range out.units[unit{l.Scenario, l.Seed}] {
				if o := &out.Lines[i]; o.System == l.System && o.TraceHash != l.TraceHash {
					return nil, i18n.Errorf("%s seed %d, system %s: two files hold different runs (trace hashes %s and %s)", l.Scenario, l.Seed, l.System, o.TraceHash, l.TraceHash)
				}
			}
			out.keep([]Line{l})
		}
	}
	sortLines(out.Lines)
	return out, nil
}

// CheckReplaces returns an error if writing the store to path would lose runs, or if another process writes to that file.
func (s *Store) CheckReplaces(path string) error {
	old, err := ReadLean(path)
	if err != nil {
		return nil // there is no such file, or the caller's outfile.Plan has judged it
	}
	unlock, err := outfile.Lock(path)
	if err != nil {
		return err
	}
	unlock()
	for _, l := range old.Lines {
		if !s.has(l.Scenario, l.Seed) {
			return i18n.Errorf("the file contains runs that are not in any input file, such as %s with seed %d; write to "+
				"another file, or replace it with --force", l.Scenario, l.Seed)
		}
	}
	return nil
}

// WriteJSONL writes a store as a file of lines.
func (s *Store) WriteJSONL(w io.Writer) error {
	out := bufio.NewWriter(w)
	enc := json.NewEncoder(out)
	if err := enc.Encode(s.Header); err != nil {
		return err
	}
	rows := map[unit][]Line{}
	for _, l := range s.Lines {
		u := unit{l.Scenario, l.Seed}
		rows[u] = append(rows[u], l)
	}
	for _, l := range s.Lines {
		u := unit{l.Scenario, l.Seed}
		if rows[u] != nil { // a unit is one line
			if err := enc.Encode(rows[u]); err != nil {
				return err
			}
			delete(rows, u)
		}
	}
	return out.Flush()
}

func before(s, sep string) string {
	head, _, _ := strings.Cut(s, sep)
	return head
}
