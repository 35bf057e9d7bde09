// Package htmlframe is the frame of every HTML report: a single file that fits a phone and may load nothing from the network.
package htmlframe

import (
	_ "embed"
	"html/template"
	"sync"
)

//go:embed frame.tmpl
var frame string

// New returns a function that gives the template of a whole page, and parses it on the first call. The text is the page's
// body, and defines the templates "title" and "style". The page's data has the language in Lang.
func New(text string, funcs template.FuncMap) func() *template.Template {
	return sync.OnceValue(func() *template.Template {
		page := template.Must(template.New("frame").Funcs(funcs).Option("missingkey=error").Parse(frame))
		template.Must(page.New("body").Parse(text))
		return page
	})
}
