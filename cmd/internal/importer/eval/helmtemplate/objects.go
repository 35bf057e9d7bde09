package helmtemplate

import (
	"errors"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/huandu/xstrings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file has the objects that templates see: .Values, .Files, .Chart and the others.

// The booleans of YAML 1.1.
var (
	yes = source.AnyOf(`[yY] [yY]es YES [tT]rue TRUE [oO]n ON`)
	no  = source.AnyOf(`[nN] [nN]o NO [fF]alse FALSE [oO]ff OFF`)
)

// Value returns what Helm reads for a tree: maps, slices, strings, booleans, and a float64 for any number.
func Value(t *source.Tree) any {
	switch {
	case t == nil || t.Kind == source.Mapping:
		out := map[string]any{}
		for _, k := range t.Pairs() {
			out[k.Name] = Value(k.Value)
		}
		return out
	case t.Kind == source.List:
		out := []any{}
		for _, element := range t.List {
			out = append(out, Value(element))
		}
		return out
	case t.Tag == "!!int" || t.Tag == "!!float" || (t.Unquoted && t.Tag == ""): // the last is JSON
		digits := strings.ReplaceAll(t.Text, "_", "")
		if n, err := strconv.ParseInt(digits, 0, 64); err == nil {
			return float64(n)
		}
		if x, err := strconv.ParseFloat(digits, 64); err == nil {
			return x
		}
	}
	if (t.Unquoted || t.Tag == "!!bool") && (yes.MatchString(t.Text) || no.MatchString(t.Text)) {
		return yes.MatchString(t.Text)
	}
	return t.Plain()
}

// templateFiles is .Files in a template.
type templateFiles struct {
	files *source.Files
	chart source.Place
}

// Get returns a file of the chart.
func (f templateFiles) Get(name string) string {
	name = strings.TrimPrefix(path.Join("/", name), "/")
	text := f.files.FromDisk(source.Resolve(f.chart, name)).Text
	if text == "" && f.files.Refused(f.chart, name) {
		return refusedText
	}
	return text
}

// refusedText is the placeholder for the content of a refused file.
const refusedText = "${unread}"

// Glob returns the files of a folder of the chart whose names match.
func (f templateFiles) Glob(pattern string) (fileSet, error) {
	folder, glob := path.Split(pattern)
	out, entries := fileSet{}, f.files.Entries(f.chart, path.Join(".", path.Join("/", folder)))
	descends := strings.Contains(glob, "**") && slices.ContainsFunc(entries, func(name string) bool { return strings.HasSuffix(name, "/") })
	if descends || strings.ContainsAny(folder, "*?[") || strings.Contains(pattern, "{") {
		return nil, errors.ErrUnsupported
	}
	for _, name := range f.files.List(f.chart, path.Join(".", path.Join("/", folder))) {
		if source.MatchesGlob(glob, name) {
			out[folder+name] = f.Get(folder + name)
		}
	}
	return out, nil
}

// Lines returns the lines of a file of the chart.
func (f templateFiles) Lines(name string) []string {
	if f.Get(name) == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(f.Get(name), "\n"), "\n")
}

// fileSet is the content of files by their paths.
type fileSet map[string]string

// AsConfig returns the files as the data of a ConfigMap.
func (s fileSet) AsConfig() (string, error) {
	data := map[string]string{}
	for name, text := range s {
		data[path.Base(name)] = text
	}
	return toYAML(data)
}

// apiVersions is .Capabilities.APIVersions in a template.
type apiVersions struct{}

// Has reports that the cluster has any API.
func (apiVersions) Has(string) bool { return true }

// templateData returns the objects that the templates of a chart see.
func (e *Engine) templateData(c *Chart) map[string]any {
	values, _ := Value(c.Values).(map[string]any)
	for _, name := range []string{"global", "werf"} {
		if values != nil && values[name] == nil && (name == "global" || strings.Contains(c.Folder.File, ".helm")) {
			values[name] = map[string]any{"env": ""}
		}
	}
	chart := map[string]any{"Version": "", "AppVersion": "", "Description": "", "Annotations": map[string]any{}}
	for _, k := range c.Metadata.Pairs() {
		if k.Value.Kind != source.Null {
			chart[xstrings.FirstRuneToUpper(k.Name)] = k.Value.Plain()
		}
	}
	chart["Name"], chart["APIVersion"] = c.Name, c.Metadata.Str("apiVersion")
	return map[string]any{"Values": values, "Files": templateFiles{e.files, c.Folder},
		"Chart": chart,
		"Release": map[string]any{"Name": e.name, "Namespace": "default", "Service": "Helm", "IsInstall": true, "IsUpgrade": false, "Revision": 1,
			"Time": map[string]any{"Seconds": 0}},
		"Capabilities": map[string]any{"APIVersions": apiVersions{},
			"KubeVersion": map[string]any{"Version": "v1.33.0", "GitVersion": "v1.33.0", "Major": "1", "Minor": "33"}}}
}
