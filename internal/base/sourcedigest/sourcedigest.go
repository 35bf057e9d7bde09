// Package sourcedigest digests Go source without its tests and comments, so that builds of mqsim can be told apart.
package sourcedigest

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// sourceFile is the file that says which files decide results.
const sourceFile = "engine_source.go"

// EngineIn returns the mqsim.Engine of a build from the source below a folder, which is the module's root.
func EngineIn(root fs.FS) (string, error) {
	text, err := fs.ReadFile(root, sourceFile)
	if err != nil {
		return "", err
	}
	kept := chosen{FS: root}
	engine, _, _ := strings.Cut(string(text), "var source ")
	for line := range strings.Lines(engine) {
		if patterns, ok := strings.CutPrefix(line, "//go:embed "); ok {
			kept.patterns = append(kept.patterns, strings.Fields(patterns)...)
		}
	}
	if len(kept.patterns) == 0 {
		return "", fmt.Errorf("%s names no files", sourceFile)
	}
	return Of(kept)
}

// chosen are the files of a folder that match a pattern, and what is on the way to them.
type chosen struct {
	fs.FS
	patterns []string
}

func (c chosen) ReadDir(name string) ([]fs.DirEntry, error) {
	list, err := fs.ReadDir(c.FS, name)
	return slices.DeleteFunc(list, func(d fs.DirEntry) bool {
		at := path.Join(name, d.Name())
		return !slices.ContainsFunc(c.patterns, func(pattern string) bool {
			if d.IsDir() { // compared with as much of the pattern as it is deep
				steps := strings.Split(pattern, "/")
				pattern = strings.Join(steps[:min(len(steps)-1, strings.Count(at, "/")+1)], "/")
			}
			ok, _ := path.Match(pattern, at)
			return ok
		})
	}), err
}

// Of digests files without tests, comments and blank lines.
func Of(files fs.FS) (string, error) {
	sum := sha256.New()
	var text bytes.Buffer // all files share both buffers: page faults would take longer than hashing
	var code []byte
	err := fs.WalkDir(files, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(path, "_test.go") {
			return err
		}
		if err := readInto(&text, files, path); err != nil {
			return err
		}
		code = append(code[:0], path+"\n"...)
		for line := range bytes.Lines(text.Bytes()) {
			line = bytes.TrimSpace(line) // git may have given the lines other ends
			if len(line) > 0 && !bytes.HasPrefix(line, []byte("// ")) && !bytes.Equal(line, []byte("//")) {
				code = append(append(code, withoutComment(line)...), '\n')
			}
		}
		sum.Write(code)
		return nil
	})
	return hex.EncodeToString(sum.Sum(nil)[:6]), err
}

// readInto replaces the content of a buffer with that of a file.
func readInto(b *bytes.Buffer, files fs.FS, path string) error {
	f, err := files.Open(path)
	if err != nil {
		return err
	}
	b.Reset()
	_, err = b.ReadFrom(f)
	return errors.Join(err, f.Close())
}

// withoutComment returns a line of Go without its trailing comment.
func withoutComment(line []byte) []byte {
	if bytes.IndexByte(line, '/') < 0 { // much quicker than a search that stops at every space
		return line
	}
	code, _, found := bytes.Cut(line, []byte(" // "))
	if !found {
		return line
	}
	if !bytes.ContainsAny(code, "\"'`/") { // no literal and no other comment can contain the marker
		return bytes.TrimSpace(code)
	}
	var s scanner.Scanner
	file := token.NewFileSet().AddFile("", -1, len(line))
	s.Init(file, line, nil, scanner.ScanComments)
	for {
		switch at, kind, text := s.Scan(); {
		case kind == token.EOF:
			return line
		case kind == token.COMMENT && strings.HasPrefix(text, "// "):
			return bytes.TrimSpace(line[:file.Offset(at)])
		}
	}
}
