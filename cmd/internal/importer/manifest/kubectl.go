package manifest

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the content of ConfigMaps that no manifest defines, because kubectl creates them from files.

var (
	createsConfigMap = lazyregexp.New(`\bcreate\s+(?:configmap|cm)\s[^\n]*`)
	fromOption       = lazyregexp.New(`--from-(file|env-file|literal)[= ]["']?([^\s"'` + "`" + `]+)`)
)

// createdConfigMap returns the data that a kubectl create configmap in the scripts and notes around a file gives a
// ConfigMap, or nil.
func (r *Store) createdConfigMap(by source.Place, name string) *source.Tree {
	for _, folder := range []string{".", "..", "../..", "scripts", "../scripts"} {
		for _, file := range slices.DeleteFunc(r.Files.List(by, folder), func(file string) bool { return !nearby.NotesName.MatchString(file) }) {
			f := r.Files.FromDisk(source.Resolve(by, folder+"/"+file))
			for _, span := range createsConfigMap.FindAllStringIndex(strings.ReplaceAll(f.Text, "\\\n", "  "), -1) {
				command := f.Text[span[0]:span[1]]
				if !slices.Contains(strings.Fields(command), name) {
					continue
				}
				at := f.At.Below(strings.Count(f.Text[:span[0]], "\n"), "")
				if data := r.commandData(by, at, command); data != nil {
					r.Log.Warn(at, name, "no manifest defines this ConfigMap, so it is read as this command creates it")
					return data
				}
			}
		}
	}
	return nil
}

// commandData returns the data of a kubectl create configmap; nil if one of its files is missing.
func (r *Store) commandData(manifest, at source.Place, command string) *source.Tree {
	data := source.Object(at)
	set := func(name string, f source.File) {
		data.Set(source.Key{Name: name, At: f.At, Value: f.Scalar()})
	}
	for _, option := range fromOption.FindAllStringSubmatch(command, -1) {
		name, value, named := strings.Cut(option[2], "=")
		if option[1] == "literal" {
			set(name, source.File{At: at, Text: value})
			continue
		}
		if !named {
			name, value = path.Base(name), name
		}
		names := r.Files.List(at, value)
		for _, file := range names {
			text, from, _ := r.Files.Open(at, path.Join(value, file))
			set(file, source.File{At: from, Text: text})
		}
		f := cmp.Or(r.Files.FromDisk(source.Resolve(at, value)), r.Files.FromDisk(source.Resolve(manifest, value)), r.nearby.NearbyFile(manifest, path.Base(value)))
		switch {
		case len(names) > 0:
		case f.At.IsZero():
			return nil
		case option[1] == "file":
			set(name, f)
		default:
			for _, it := range r.native.ReadEnv(f.Text, f.At, nil) {
				set(it.Name, source.File{At: it.At, Text: it.Value})
			}
		}
	}
	if len(data.Keys) == 0 {
		return nil
	}
	return data
}

// standIns returns nearby files for the keys that a pod takes from a ConfigMap which was not found; nil if one has none.
func (r *Store) standIns(ref *source.Tree, keys []string) *source.Tree {
	data := source.Object(ref.At)
	for _, name := range slices.DeleteFunc(keys, func(name string) bool { return !source.IsConfig(name) }) {
		f := r.nearby.NearbyFile(ref.At, name)
		if f.At.IsZero() {
			return nil
		}
		r.Log.Unread("", ref.At, name, "%s was not found, so %s is read in its place", "ConfigMap "+source.Short(ref.Str("name")), source.Short(f.At.File))
		data.Set(source.Key{Name: name, At: f.At, Value: f.Scalar()})
	}
	if len(data.Keys) == 0 {
		return nil
	}
	return data
}
