package importer

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file finds the content of ConfigMaps that no manifest defines, because kubectl creates them from files.

var (
	createsConfigMap = lazyregexp.New(`\bcreate\s+(?:configmap|cm)\s[^\n]*`)
	fromOption       = lazyregexp.New(`--from-(file|env-file|literal)[= ]["']?([^\s"'` + "`" + `]+)`)
)

// nearbyFile returns the only file of a name in or around the folder of another one; its place is zero if there is none.
func (r *reader) nearbyFile(by Place, name string) (f source) {
	defer r.searching()()
	for _, root := range []string{".", ".."} {
		found := slices.DeleteFunc(r.filesBelow(by, root, 2), func(file string) bool { return path.Base(file) != name })
		if len(found) == 1 {
			f.text, f.at, _ = r.open(by, found[0])
		}
		if len(found) > 0 {
			break
		}
	}
	return f
}

// createdConfigMap returns the data that a kubectl create configmap in the scripts and notes around a file gives a
// ConfigMap, or nil.
func (r *reader) createdConfigMap(by Place, name string) *tree {
	for _, folder := range []string{".", "..", "../..", "scripts", "../scripts"} {
		for _, file := range slices.DeleteFunc(r.list(by, folder), func(file string) bool { return !notesName.MatchString(file) }) {
			f := r.fromDisk(resolve(by, folder+"/"+file))
			for _, span := range createsConfigMap.FindAllStringIndex(strings.ReplaceAll(f.text, "\\\n", "  "), -1) {
				command := f.text[span[0]:span[1]]
				if !slices.Contains(strings.Fields(command), name) {
					continue
				}
				at := f.at.below(strings.Count(f.text[:span[0]], "\n"), "")
				if data := r.commandData(by, at, command); data != nil {
					r.warn(at, name, "no manifest defines this ConfigMap, so it is read as this command creates it")
					return data
				}
			}
		}
	}
	return nil
}

// commandData returns the data of a kubectl create configmap; nil if one of its files is missing.
func (r *reader) commandData(manifest, at Place, command string) *tree {
	data := &tree{kind: mapping, at: at}
	set := func(name string, f source) { data.set(key{name, f.at, &tree{text: f.text, at: f.at, from: f.at}}) }
	for _, option := range fromOption.FindAllStringSubmatch(command, -1) {
		name, value, named := strings.Cut(option[2], "=")
		if option[1] == "literal" {
			set(name, source{at, value})
			continue
		}
		if !named {
			name, value = path.Base(name), name
		}
		names := r.list(at, value)
		for _, file := range names {
			text, from, _ := r.open(at, path.Join(value, file))
			set(file, source{from, text})
		}
		f := cmp.Or(r.fromDisk(resolve(at, value)), r.fromDisk(resolve(manifest, value)), r.nearbyFile(manifest, path.Base(value)))
		switch {
		case len(names) > 0:
		case f.at.IsZero():
			return nil
		case option[1] == "file":
			set(name, f)
		default:
			for _, it := range r.readEnv(f.text, f.at, nil) {
				set(it.name, source{it.at, it.value})
			}
		}
	}
	if len(data.keys) == 0 {
		return nil
	}
	return data
}

// standIns returns nearby files for the keys that a pod takes from a ConfigMap which was not found; nil if one has none.
func (r *reader) standIns(ref *tree, keys []string) *tree {
	data := &tree{kind: mapping, at: ref.at}
	for _, name := range slices.DeleteFunc(keys, func(name string) bool { return !isConfig(name) }) {
		f := r.nearbyFile(ref.at, name)
		if f.at.IsZero() {
			return nil
		}
		r.unread("", ref.at, name, "%s was not found, so %s is read in its place", "ConfigMap "+short(ref.str("name")), short(f.at.File))
		data.set(key{name, f.at, &tree{text: f.text, at: f.at, from: f.at}})
	}
	if len(data.keys) == 0 {
		return nil
	}
	return data
}
