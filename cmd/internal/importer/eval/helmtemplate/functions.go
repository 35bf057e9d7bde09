package helmtemplate

import (
	"cmp"
	"crypto/sha512"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"dario.cat/mergo"
	"github.com/Masterminds/semver/v3"
	sprig "github.com/go-task/slim-sprig/v3"
	"github.com/huandu/xstrings"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file completes slim-sprig to the functions of Helm, with the libraries that Helm uses for them.

func (e *Engine) functions() template.FuncMap {
	functions := sprig.HermeticTxtFuncMap()
	define := func(names string, function any) {
		for name := range strings.FieldsSeq(names) {
			functions[name] = function
		}
	}
	define("randBytes uuidv4 now date dateInZone dateModify htmlDate unixEpoch htpasswd bcrypt derivePassword genPrivateKey",
		func(...any) string { return "generated" })
	define("randAlphaNum randAlpha randAscii randNumeric", func(n int) string { return strings.Repeat("g", n) })
	define("genCA genSignedCert genSelfSignedCert lookup", func(...any) map[string]any { return map[string]any{} })
	define("merge mustMerge", e.mergeWith())
	define("mergeOverwrite mustMergeOverwrite", e.mergeWith(mergo.WithOverride))
	define("deepCopy mustDeepCopy", e.deepCopy)
	define("toYaml toYamlPretty mustToYaml", toYAML)
	define("fromYaml fromJson", fromYAML)
	define("fromYamlArray fromJsonArray", fromYAMLArray)
	maps.Copy(functions, template.FuncMap{
		"include": e.include, "tpl": e.tpl, "required": e.required, "set": e.set, "bounded": e.bounded, "iterated": e.iterated,
		"semver": semver.NewVersion, "semverCompare": semverCompare,
		"snakecase": xstrings.ToSnakeCase, "kebabcase": xstrings.ToKebabCase, "camelcase": xstrings.ToPascalCase,
		"untilStep": untilStep,
		"until":     func(n int) ([]int, error) { return untilStep(0, n, cmp.Compare(n, 0)) },
		"nospace":   func(text string) string { return strings.Join(strings.Fields(text), "") },
		"sha512sum": func(text string) string { return fmt.Sprintf("%x", sha512.Sum512([]byte(text))) },
	})
	for name := range strings.FieldsSeq("int int64 atoi add add1 sub mul div mod min max biggest") {
		functions[name] = onIntegers(functions[name], name != "atoi")
	}
	delete(functions, "seq") // its size has no limit
	maps.Copy(functions, builtinPrinters)
	for name, function := range functions {
		functions[name] = e.budgeted(name, function)
	}
	return functions
}

var zeroFraction = lazyregexp.New(`\.0+$`)

// onIntegers wraps a function of integers. It passes refusedText on, because 0 would count as a setting's value. With casts it
// reads strings as Helm does, for which "010" is 8 and "3.0" is 3.
func onIntegers(function any, casts bool) func(...any) any {
	return func(args ...any) any {
		var in []reflect.Value
		for _, arg := range args {
			if text, ok := arg.(string); text == refusedText {
				return text
			} else if casts && (ok || arg == nil) {
				arg, _ = strconv.ParseInt(zeroFraction.ReplaceAllString(text, ""), 0, 64) // anything else is 0
			}
			in = append(in, reflect.ValueOf(arg))
		}
		return reflect.ValueOf(function).Call(in)[0].Interface() // text/template turns a panic into an error
	}
}

func untilStep(from, to, step int) (out []int, _ error) {
	for i := from; step != 0 && cmp.Compare(to, i) == cmp.Compare(step, 0); i += step {
		out = append(out, i)
		if len(out) > source.MaxElements {
			return nil, errTooLarge
		}
	}
	return out, nil
}

func semverCompare(constraint, version string) (bool, error) {
	c, err := semver.NewConstraint(constraint)
	if err != nil {
		return false, err
	}
	v, err := semver.NewVersion(version)
	return err == nil && c.Check(v), err
}

// required notes an empty value, for which Helm fails, and lets the rendering go on.
func (e *Engine) required(message string, v any) any {
	if v == nil || v == "" {
		e.unmet = cmp.Or(e.unmet, message)
	}
	return v
}

func (e *Engine) set(values map[string]any, name string, value any) (any, error) {
	values[name] = value
	if _, err := e.bounded(value); err != nil {
		delete(values, name) // other templates see these values too
		return nil, err
	}
	return values, nil
}

func (e *Engine) mergeWith(options ...func(*mergo.Config)) func(map[string]any, ...map[string]any) (any, error) {
	return func(into map[string]any, sources ...map[string]any) (any, error) {
		for _, from := range sources {
			if _, err := e.bounded([]any{into, from}); err != nil {
				return nil, err
			}
			if seen := map[uintptr]bool{}; repeats(into, seen) || repeats(from, seen) { // mergo could build a cycle, and follow it for ever
				from, _ = copied(from, false).(map[string]any)
			}
			if err := mergo.Merge(&into, from, options...); err != nil {
				return nil, err
			}
		}
		return into, nil
	}
}

// repeats says that a value holds a mapping that was seen before.
func repeats(v any, seen map[uintptr]bool) bool {
	elements, _ := v.([]any)
	if values, _ := v.(map[string]any); values != nil {
		id := reflect.ValueOf(values).Pointer()
		if seen[id] {
			return true
		}
		seen[id], elements = true, slices.Collect(maps.Values(values))
	}
	return slices.ContainsFunc(elements, func(element any) bool { return repeats(element, seen) })
}

func (e *Engine) deepCopy(v any) (any, error) {
	if _, err := e.bounded(v); err != nil {
		return nil, err
	}
	return copied(v, false), nil
}

// copied returns a copy of the lists and mappings in a value. With integers, whole floats become integers.
func copied(v any, integers bool) any {
	switch v := v.(type) {
	case map[string]any:
		out := maps.Clone(v)
		for name, element := range v {
			out[name] = copied(element, integers)
		}
		return out
	case []any:
		out := slices.Clone(v)
		for i, element := range v {
			out[i] = copied(element, integers)
		}
		return out
	case float64:
		if integers && v == float64(int64(v)) {
			return int64(v)
		}
	}
	return v
}

// toYAML writes the data that Helm writes, but indents lists further.
func toYAML(v any) (string, error) {
	var text strings.Builder
	encoder := yaml.NewEncoder(&text)
	encoder.SetIndent(2)
	err := errors.Join(encoder.Encode(copied(v, true)), encoder.Close())
	return strings.TrimSuffix(text.String(), "\n"), err
}

// fromYAML reports an error in its result, as Helm does.
func fromYAML(text string) any {
	var syntax source.Notes
	if v, ok := Value(cmp.Or(syntax.ReadYAML(text, source.Place{})...)).(map[string]any); ok && len(syntax.Problems) == 0 {
		return v
	}
	return map[string]any{"Error": "invalid"}
}

func fromYAMLArray(text string) any {
	var syntax source.Notes
	docs := append(syntax.ReadYAML(text, source.Place{}), &source.Tree{Kind: source.List})
	if docs[0].Kind != source.List || len(syntax.Problems) > 0 {
		return []any{"invalid"}
	}
	return Value(docs[0])
}
