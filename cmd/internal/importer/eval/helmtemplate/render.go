// Package helmtemplate renders the templates of a Helm chart as helm template does, and keeps the line from which each
// value comes. A template that calls a function which is not supported is not rendered, and gets a Failure.
package helmtemplate

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"text/template"
	"text/template/parse"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Limits of the rendering of one chart.
const (
	maxIncludes = 20_000
	maxNested   = 30 // includes
	maxLacking  = 30 // mappings that the values lack
)

var (
	lackingValue = lazyregexp.New(`at <\$?\.Values\.([\w.]+)>: nil pointer`)
	errorLine    = lazyregexp.New(`^template: [^:]+:(\d+)`)
)

// Chart is a chart with the values that it gets.
type Chart struct {
	Name             string
	Folder           source.Place // of Chart.yaml
	Metadata, Values *source.Tree

	data map[string]any // what its templates see, and can change
}

// Template is a file in the folder templates.
type Template struct {
	source.File
	Chart *Chart
	Name  string // CHART/templates/FILE
}

// Failure says why a template was not rendered as Helm renders it.
type Failure struct {
	At  source.Place
	Why i18n.Text
}

const notRendered i18n.Msg = "the template could not be rendered; use: helm template ... | mqsim audit -"

func (f *Template) failure(line int, why i18n.Text) Failure {
	return Failure{source.Place{File: f.At.File, Line: max(line, 1), Col: 1}, why}
}

// failures explains an error, which may be nil.
func (f *Template) failures(err error) []Failure {
	if err == nil {
		return nil
	}
	line, why := 1, notRendered.Text()
	if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
		line, _ = strconv.Atoi(m[1]) // it has only digits
	}
	if m := lackingValue.FindStringSubmatch(err.Error()); m != nil {
		why = i18n.Textf("the template needs %s, which the values do not set; pass the other values files too", m[1])
	}
	return []Failure{f.failure(line, why)}
}

// Add parses a template, so that it can be rendered and others can use what it defines.
func (e *Engine) Add(f *Template) []Failure { return f.failures(e.parse(f.Name, f.Text)) }

// Render returns the resources of a template that was added.
func (e *Engine) Render(f *Template) (resources []*source.Tree, failures []Failure) {
	text, failures := e.output(f)
	syntax := source.Notes{Extents: source.Extents{}}
	lines := sourceLines(text, f.Text)
	for _, doc := range syntax.ReadYAML(emptyValue.ReplaceAllString(text, ""), f.At) {
		doc.MoveLines(lines)
		doc.Walk(e.restoreIntegers)
		resources = append(append(resources, doc), doc.Items("items")...)
	}

	placeOf := func(line int) source.Place {
		return source.Place{File: f.At.File, Line: lines[min(line, len(lines))-1]}
	}
	e.log.Extents.Adopt(syntax.Extents, placeOf)
	if len(syntax.Problems) > 0 {
		failures = append(failures, f.failure(placeOf(syntax.Problems[0].Line).Line, notRendered.Text()))
	}
	return resources, failures
}

var largeFloat = lazyregexp.New(`\b\d(\.\d+)?e\+(0[6-9]|1\d)\b`)

// restoreIntegers writes out the numbers that a template has printed with an exponent. Kubernetes does that too, but not in a string.
func (e *Engine) restoreIntegers(t *source.Tree) {
	t.Text = largeFloat.ReplaceAllStringFunc(t.Text, func(text string) string {
		if t.Tag != "!!float" {
			e.log.Warn(t.At, "", "Helm writes a large number here with an exponent, which is not an integer; it is read as if the template used int64")
		}
		x, _ := strconv.ParseFloat(text, 64) // it has the form of one
		return strconv.FormatFloat(x, 'f', -1, 64)
	})
}

// output returns the text of a template. If it fails only for lack of values, it is rendered without them.
func (e *Engine) output(f *Template) (string, []Failure) {
	if f.Chart.data == nil {
		f.Chart.data = e.templateData(f.Chart)
	}
	data := f.Chart.data
	data["Template"] = map[string]any{"BasePath": f.Chart.Name + "/templates", "Name": f.Name}
	e.unmet = ""
	text, err := e.renderFile(f.At, f.Name, data)
	if errors.Is(err, errTooLarge) {
		e.log.OverLimit("", f.At, "the template computes too much to be rendered; use: helm template ... | mqsim audit -")
		return "", nil
	}
	failures := f.failures(err)
	for i := 0; err != nil && i < maxLacking && addLacking(data, err); i++ {
		text, err = e.renderFile(f.At, f.Name, data)
	}
	if err != nil {
		return "", failures
	}
	if e.unmet != "" {
		e.log.Warn(e.files.Locate(f.At, e.unmet), "required",
			"the values leave a value empty that this template requires, so Helm fails unless it is set at installation")
	}
	return text, failures
}

// addLacking adds the empty mappings without which a template failed to look a value up, and reports whether it did.
func addLacking(data map[string]any, err error) (added bool) {
	steps := strings.Split("Values."+append(lackingValue.FindStringSubmatch(err.Error()), "", "")[1], ".")
	for _, step := range steps[:len(steps)-1] {
		if data != nil && data[step] == nil {
			data[step], added = map[string]any{}, true
		}
		data, _ = data[step].(map[string]any)
	}
	return added
}

// emptyValue matches what toYaml writes for a value that only another values file sets. After other keys it is not YAML.
var emptyValue = lazyregexp.New(`(?m)^ +(\{\}|\[\]|null)$`)

// Engine renders templates with the functions of Helm. Those that reach the environment or the network are left out,
// and random text is constant.
type Engine struct {
	templates     *template.Template
	name          string // of the chart
	calls, nested int
	work          int    // see spend
	unmet         string // the message of the first call of required with an empty value
	limited       map[*parse.Tree]bool
	files         *source.Files
	log           *source.Log
	budget        *source.Budget
	at            source.Place // of the file that is being rendered
}

// New returns an engine for the templates of a release.
func New(name string, files *source.Files, b *source.Budget, log *source.Log) *Engine {
	e := &Engine{name: name, files: files, budget: b, log: log, limited: map[*parse.Tree]bool{}}
	e.templates = template.New("chart").Funcs(e.functions()).Option("missingkey=zero")
	return e
}

var (
	errTooLarge = errors.New("the output is too large")
	errNoHelper = errors.New("the helper is not defined")
)

// limitedText is an output that fails when it grows beyond maxRendered.
type limitedText struct {
	text   []byte
	writes int
}

func (l *limitedText) Write(p []byte) (int, error) {
	l.writes++
	if len(l.text)+len(p)+l.writes > source.MaxRendered {
		return 0, errTooLarge
	}
	l.text = append(l.text, p...)
	return len(p), nil
}

var (
	templateAction    = lazyregexp.New(`(\{\{-?\s*)template(\s+"[^"]+")\s+((?:"(?:[^"\\]|\\.)*"|[^"}])+?)(\s*-?\}\})`)
	bareTemplate      = lazyregexp.New(`(\{\{-?\s*)template(\s+"[^"]+")(\s*-?\}\})`)
	undefinedFunction = lazyregexp.New(`function "(\w+)" not defined`)
)

// parse adds a template. A function that is not supported fails only if it is called.
func (e *Engine) parse(name, text string) (err error) {
	if len(text) > source.MaxRendered {
		return errTooLarge
	}
	text = templateAction.ReplaceAllString(bareTemplate.ReplaceAllString(text, "${1}include${2} nil${3}"), "${1}include${2} (${3})${4}")
	for range maxNested {
		_, err = e.templates.New(name).Parse(text)
		missing := undefinedFunction.FindStringSubmatch(fmt.Sprint(err))
		if missing == nil || source.Safely(func() error {
			e.templates.Funcs(template.FuncMap{missing[1]: func(...any) (any, error) { return nil, errNoHelper }})
			return nil
		}) != nil {
			break
		}
	}
	return err
}

func (e *Engine) include(name string, data any) (string, error) {
	e.calls++
	if e.calls > maxIncludes || e.nested > maxNested {
		return "", errTooLarge
	}
	if e.templates.Lookup(name) == nil {
		return e.libraryHelper(name, data)
	}
	e.limit(name)
	e.nested++
	defer func() { e.nested-- }()
	var out limitedText
	err := e.templates.ExecuteTemplate(&out, name, data)
	return strings.ReplaceAll(string(out.text), "<no value>", ""), err
}

// libraryHelper stands in for a helper of a library chart that is not unpacked. Such helpers produce names, labels and
// images, or render a value. Any other is an error.
func (e *Engine) libraryHelper(name string, data any) (string, error) {
	arguments, _ := data.(map[string]any)
	name = strings.ToLower(name)
	switch {
	case strings.HasSuffix(name, ".image"):
		for _, key := range []string{"imageRoot", "image"} {
			if image, ok := arguments[key].(map[string]any); ok {
				return fmt.Sprint(image["repository"], ":", image["tag"]), nil
			}
		}
	case strings.HasSuffix(name, ".render"):
		if text, ok := arguments["value"].(string); ok {
			return e.tpl(text, arguments["context"])
		}
		return toYAML(arguments["value"])
	case strings.HasSuffix(name, "name") || strings.HasSuffix(name, "namespace") || strings.HasSuffix(name, "apiversion"):
		return e.name, nil
	case source.CommonKeys.MatchString(name) || strings.Contains(name, "affinit") || strings.HasSuffix(name, ".merge"):
		return "", nil
	}
	return "", errNoHelper
}

func (e *Engine) tpl(text string, data any) (string, error) {
	name := fmt.Sprint("tpl ", e.calls)
	if err := e.parse(name, text); err != nil || text == "" {
		return "", err
	}
	return e.include(name, data)
}
