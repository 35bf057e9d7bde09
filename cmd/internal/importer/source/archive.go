package source

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// maxUnpacked limits the bytes that are unpacked from all archives together.
const maxUnpacked = 64 << 20

// archives makes packed charts look like folders: charts/kafka-1.0.0.tgz/kafka/values.yaml.
type archives struct {
	disk     Access
	files    map[string]map[string][]byte // by archive and path in it
	refused  map[string]error             // by archive
	unpacked int64
}

// WithArchives returns an Access whose Open and List also look into .tgz files.
func WithArchives(access Access) Access {
	if a := (&archives{disk: access, files: map[string]map[string][]byte{}, refused: map[string]error{}}); access.Open != nil && access.List != nil {
		access.Open, access.List = a.open, a.list
	}
	return access
}

// split returns the files of the innermost archive on a path, and the rest of the path. files is nil if there is none.
func (a *archives) split(name string) (files map[string][]byte, rest string) {
	name = filepath.ToSlash(name)
	i := strings.LastIndex(name, ".tgz/")
	if i < 0 {
		return nil, ""
	}
	archive := filepath.FromSlash(name[:i+len(".tgz")])
	if _, known := a.files[archive]; !known {
		a.files[archive] = a.unpack(archive)
	}
	return a.files[archive], name[i+len(".tgz/"):]
}

// unpack returns the files of an archive; nil if it is damaged or too large.
func (a *archives) unpack(name string) map[string][]byte {
	data, err := a.open(name)
	if IsRefusal(err) {
		a.refused[name] = err
	}
	if err != nil {
		return nil
	}
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil
	}
	limited := &io.LimitedReader{R: unzipped, N: maxUnpacked - a.unpacked}
	defer func() { a.unpacked = maxUnpacked - limited.N }()
	files, entries := map[string][]byte{}, tar.NewReader(limited)
	for {
		header, err := entries.Next()
		switch {
		case err == io.EOF && limited.N > 0:
			return files
		case err != nil || header.Size > limited.N:
			return nil
		case header.Typeflag == tar.TypeReg:
			if files[path.Clean(header.Name)], err = io.ReadAll(entries); err != nil {
				return nil
			}
		}
	}
}

func (a *archives) open(name string) ([]byte, error) {
	files, rest := a.split(name)
	if files == nil {
		return a.disk.Open(name)
	}
	if data, ok := files[rest]; ok {
		return data, nil
	}
	return nil, fs.ErrNotExist
}

func (a *archives) list(folder string) (names []string, _ error) {
	files, rest := a.split(folder + "/")
	if err := a.refused[folder]; err != nil {
		return nil, err
	}
	if files == nil {
		return a.disk.List(folder)
	}
	for _, name := range SortedKeys(files) {
		if below, ok := strings.CutPrefix(name, rest); ok {
			names = append(names, strings.SplitAfter(below, "/")[0])
		}
	}
	return slices.Compact(names), nil
}
