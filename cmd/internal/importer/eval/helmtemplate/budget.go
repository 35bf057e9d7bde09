package helmtemplate

import (
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"text/template"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file applies the budget to the functions of Helm templates.

// builtinPrinters are the functions of text/template that build a text.
var builtinPrinters = template.FuncMap{"print": fmt.Sprint, "printf": fmt.Sprintf, "println": fmt.Sprintln,
	"html": template.HTMLEscaper, "js": template.JSEscaper, "urlquery": template.URLQueryEscaper}

// budgeted wraps a function so that it is not called if its result can exceed the budget.
func (e *Engine) budgeted(name string, function any) any {
	f := reflect.ValueOf(function)
	call := f.Call
	if f.Type().IsVariadic() {
		call = f.CallSlice
	}
	prints := f.Type().Out(0).Kind() == reflect.String
	return reflect.MakeFunc(f.Type(), func(args []reflect.Value) []reflect.Value {
		if e.budget.Allows(e.at, copiedSize(name, prints, args)+templateGrowth(name, args)) {
			if out := call(args); e.budget.Spend(e.at, allocatedSize(out[0])) {
				return out
			}
		}
		panic(errTooLarge) // text/template makes it the error of the call
	}).Interface()
}

// allocatedSize is the size of a result without that of its elements. A result of the type any is usually an argument.
func allocatedSize(v reflect.Value) int64 {
	switch v.Kind() {
	case reflect.String:
		return int64(v.Len())
	case reflect.Slice:
		return source.Times(v.Len(), source.ElementSize)
	}
	return 0
}

// copiedSize returns the size of the arguments that a function copies into its result.
func copiedSize(name string, prints bool, args []reflect.Value) int64 {
	var m measurement
	switch {
	case name == "include" || name == "tpl" || name == "kindOf" || name == "typeOf":
	case name == "dict": // it prints its keys
		for i := 0; i < args[0].Len(); i += 2 {
			m.add(args[0].Index(i), 0)
		}
	case prints || name == "concat" || name == "keys" || name == "toStrings" || name == "sortAlpha" || name == "toDecimal":
		for _, arg := range args {
			m.add(arg, 0)
		}
	}
	return m.size
}

// templateGrowth returns at most how many bytes a function adds to its arguments, if it can multiply their size.
func templateGrowth(name string, args []reflect.Value) int64 {
	text := func(i int) string { return args[i].String() }
	switch strings.ToLower(strings.TrimPrefix(name, "must")) {
	case "repeat":
		return source.Times(int(args[0].Int()), source.Length(text(1)))
	case "randalphanum", "randalpha", "randascii", "randnumeric":
		return source.Times(int(args[0].Int()), 1)
	case "indent", "nindent":
		return source.Times(int(args[0].Int()), int64(strings.Count(text(1), "\n")+1))
	case "replace":
		return source.Times(strings.Count(text(2), text(0)), source.Length(text(1)))
	case "regexreplaceall", "regexreplaceallliteral":
		return source.Times(countMatches(text(0), text(1)), source.Length(text(2))) + source.Times(strings.Count(text(2), "$"), source.Length(text(1)))
	case "regexsplit", "regexfindall":
		return source.Times(countMatches(text(0), text(1)), source.ElementSize)
	case "split", "splitn", "splitlist":
		return source.Times(strings.Count(text(len(args)-1), text(0)), source.ElementSize)
	case "fromyaml", "fromyamlarray", "fromjson", "fromjsonarray":
		return source.DecodingGrowth(text(0))
	case "join":
		return source.Times(measure(args[1]).elements, source.Length(text(0)))
	case "printf":
		m := measure(args[1])
		return source.FormatGrowth(text(0), m.elements, m.size)
	}
	return 0
}

// countMatches counts the matches of a pattern without keeping them. An invalid pattern has none.
func countMatches(pattern, text string) (n int) {
	if re, err := regexp.Compile(pattern); err == nil {
		re.ReplaceAllStringFunc(text, func(string) string { n++; return "" })
	}
	return n
}

// measurement is the approximate size of printed values, with their indentation. It stops growing beyond maxValueSize.
type measurement struct {
	size     int64
	elements int
}

func measure(v reflect.Value) (m measurement) {
	m.add(v, 0)
	return m
}

func (m *measurement) add(v reflect.Value, depth int) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	m.elements++
	m.size += source.ElementSize + int64(depth)
	switch v.Kind() {
	case reflect.String:
		m.size += int64(v.Len())
	case reflect.Slice:
		for i := 0; i < v.Len() && m.size <= source.MaxValueSize; i++ {
			m.add(v.Index(i), depth+1)
		}
	case reflect.Map:
		for it := v.MapRange(); it.Next() && m.size <= source.MaxValueSize; {
			m.size += allocatedSize(it.Key())
			m.add(it.Value(), depth+1)
		}
	}
}

var errorPosition = lazyregexp.New(`^template: [^:]+:(\d+):(\d+)`)

// renderFile renders the template of a file. If that exceeds the budget, the budget gets the place of the action.
func (e *Engine) renderFile(at source.Place, name string, data any) (string, error) {
	e.at = at
	text, err := e.include(name, data)
	if found := errorPosition.FindStringSubmatch(fmt.Sprint(err)); found != nil && e.budget.At == at {
		line, _ := strconv.Atoi(found[1]) // both have only digits
		offset, _ := strconv.Atoi(found[2])
		e.budget.At = source.Place{File: at.File, Line: line, Col: offset + 1}
	}
	return text, err
}
