// Package page is the page of mqsim play: HTML, styles and standard modules, and the same as one text without a server.
//
// router.js shows what the address says. Every request that changes the screen goes through its load, which ends the one before and reports a failure.
// lesson.js and exhibits.js draw a lesson, and sequence.js a result.Sequence. editing.js polls for changes of the user's files.
// A static site keeps a learner's state in the browser (storage.js), and sends it to the engine with each answer.
//
// The front page (free*.js) shows the sequence of all messages of a small scenario. Each action runs it again, with permanent faults, for minutes more,
// and the page stops at the last change. The engine knows an action only by its time, so after a switch free-aim.js finds its step in a run without it.
package page

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"sync"
	"testing/fstest"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

//go:embed *.html *.css *.js comparison.json
var sources embed.FS

var files = sync.OnceValue(func() fstest.MapFS { return assemble(sources) })

// assemble returns the files of the page: its sources with LF line ends, whatever the checkout had, and the module
// translations.js, which holds the page's part of the catalogue.
func assemble(sources fs.FS) fstest.MapFS {
	chinese, _ := json.Marshal(i18n.Translations("report-page-js.po")) // a map of strings always encodes
	out := fstest.MapFS{"translations.js": {Data: fmt.Appendf(nil, "export const CHINESE = %s;\n", chinese)}}
	names, _ := fs.Glob(sources, "*") // the pattern is valid
	for _, name := range names {
		data, _ := fs.ReadFile(sources, name) // an embedded file is always readable
		out[name] = &fstest.MapFile{Data: bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))}
	}
	return out
}

// Files returns the files of the page, for a server or a static folder.
func Files() fs.FS { return files() }

var (
	imported = regexp.MustCompile(`(?m)^import \{.*\} from '\./(.*\.js)';\n`)
	exported = regexp.MustCompile(`(?m)^export `)
)

// Live is the page of clusters that outside clients use.
func Live() string {
	return strings.Replace(text("index.html"), `data-engine="http"`, `data-engine="live"`, 1)
}

// Offline is the page in one text that needs no network, no server and no engine: it plays the runs of a result file in "en" or
// "zh". The file is the key "results" of a JSON object, whose key "seeds" has the findings of other seeds.
func Offline(result []byte, lang string) string {
	html := strings.Replace(text("index.html"), `data-engine="http"`, `data-engine="file" data-lang="`+lang+`"`, 1)
	html = strings.Replace(html, `<link rel="stylesheet" href="style.css">`, "<style>"+text("style.css")+"</style>", 1)
	data := strings.ReplaceAll(string(result), "<", `\u003c`) // within strings only: JSON has none elsewhere
	return strings.Replace(html, `<script type="module" src="main.js"></script>`,
		`<script type="application/json" id="mqsim-result">`+data+"</script>\n<script>(() => {\n\"use strict\";\n"+joined("main.js", map[string]bool{})+"})();</script>", 1)
}

// joined is a module after those that it imports, as one script. Top-level names differ over all modules.
func joined(name string, seen map[string]bool) string {
	if seen[name] {
		return ""
	}
	seen[name] = true
	var out strings.Builder
	code := text(name)
	for _, m := range imported.FindAllStringSubmatch(code, -1) {
		out.WriteString(joined(m[1], seen))
	}
	out.WriteString(exported.ReplaceAllString(imported.ReplaceAllString(code, ""), ""))
	return out.String()
}

func text(name string) string { return string(files()[name].Data) }
