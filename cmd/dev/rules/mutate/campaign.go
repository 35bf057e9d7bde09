package main

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// survived stands in a journal for the test of a mutant that none caught.
const survived = "-"

// campaign tries the mutants of a package, records the catches, and compares the survivors with their reasons. With
// keep, mutants that are recorded as caught are not tried again.
func campaign(root string, s *subject, keep bool) error {
	record := s.file(root, home+"/caught")
	before, err := readCatches(record)
	if err != nil {
		return err
	}
	names, err := s.testNames()
	if err != nil {
		return err
	}
	tests, err := s.measure(names)
	if err != nil {
		return err
	}
	journal, known, err := s.openJournal(root)
	if err != nil {
		return err
	}
	defer func() { _ = journal.Close() }() // each write is checked
	catches := map[string]string{}
	for i, m := range s.mutants {
		catcher, last := known[m.id()], before[m.id()]
		if keep && slices.Contains(names, last) {
			catcher = last
		}
		if catcher == "" {
			if catcher, err = s.tryAndNote(i+1, preferring(tests, last), journal); err != nil {
				return err
			}
		}
		if catcher != survived {
			catches[m.id()] = catcher
		}
	}
	if err := errors.Join(writeCatches(record, catches), os.Remove(journal.Name())); err != nil {
		return err
	}
	return s.checkReasons(s.file(root, home+"/reasons"), catches, tests)
}

// openJournal returns the file that gets each outcome at once, and what an interrupted campaign with the same binary left in it.
func (s *subject) openJournal(root string) (*os.File, map[string]string, error) {
	binary, err := os.ReadFile(s.binary)
	if err != nil {
		return nil, nil, err
	}
	path := filepath.Join(root, "dist", "mutants", fmt.Sprintf("%x.txt", sha256.Sum256(binary)))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, nil, err
	}
	known, err := readCatches(path)
	if err != nil {
		return nil, nil, err
	}
	journal, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	return journal, known, err
}

func (s *subject) tryAndNote(number int, tests []*test, journal *os.File) (string, error) {
	catcher, err := s.try(number, tests)
	if err != nil {
		return "", err
	}
	if catcher == "" {
		catcher = survived
	}
	_, err = fmt.Fprintln(journal, catcher, s.mutants[number-1].id())
	return catcher, err
}

// preferring moves the test with a name to the front.
func preferring(tests []*test, name string) []*test {
	i := slices.IndexFunc(tests, func(t *test) bool { return t.name == name })
	if i < 0 {
		return tests
	}
	return slices.Concat(tests[i:i+1], tests[:i], tests[i+1:])
}

// checkReasons requires a reason for each survivor, and a survivor for each reason. It records a new survivor as open.
func (s *subject) checkReasons(path string, catches map[string]string, tests []*test) error {
	reasons, err := readReasons(path)
	if err != nil {
		return err
	}
	var problems, gaps []string
	for i, m := range s.mutants {
		if catches[m.id()] != "" {
			continue
		}
		if reasons[m.key] == "" {
			how := "unreached"
			if slices.ContainsFunc(tests, func(t *test) bool { return t.reaches[i+1] }) {
				how = "unnoticed"
			}
			problems = append(problems, fmt.Sprintf("%s:%d: %s\t%s", filepath.Base(m.pos.Filename), m.pos.Line, how, m.key))
			gaps = append(gaps, m.key)
		}
		delete(reasons, m.key)
	}
	for _, key := range slices.Sorted(maps.Keys(reasons)) {
		problems = append(problems, "caught or gone\t"+key)
	}
	if len(problems) > 0 {
		return errors.Join(fmt.Errorf("add a test, or correct %s:\n%s", path, strings.Join(problems, "\n")), recordOpen(path, gaps))
	}
	return nil
}

// draw returns the n items that a seed ranks first. An item's rank depends on its name alone, so other items can come and go.
func draw[T any](items []T, n int, seed string, name func(T) string) []T {
	rank := func(item T) []byte {
		sum := sha256.Sum256([]byte(seed + " " + name(item)))
		return sum[:]
	}
	items = slices.Clone(items)
	slices.SortFunc(items, func(a, b T) int { return bytes.Compare(rank(a), rank(b)) })
	return items[:min(n, len(items))]
}

// sample requires that n of the mutants that the last campaign caught are still caught. Newer mutants wait for the next campaign.
func sample(root string, s *subject, n int, seed string) error {
	catches, err := readCatches(s.file(root, home+"/caught"))
	if err != nil {
		return err
	}
	names, err := s.testNames()
	if err != nil {
		return err
	}
	tests, err := s.measure(names)
	if err != nil {
		return err
	}
	settled := slices.DeleteFunc(slices.Clone(s.mutants), func(m *mutant) bool { return catches[m.id()] == "" })
	var problems []error
	for _, m := range draw(settled, n, seed, (*mutant).id) {
		catcher, err := s.try(slices.Index(s.mutants, m)+1, preferring(tests, catches[m.id()]))
		if err != nil {
			return err
		}
		if catcher == "" {
			problems = append(problems, fmt.Errorf("%s:%d: %s no longer catches %s", filepath.Base(m.pos.Filename), m.pos.Line, catches[m.id()], m.key))
		}
	}
	return errors.Join(problems...)
}
