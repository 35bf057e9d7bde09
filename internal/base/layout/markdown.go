//go:build !js

package layout

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

var (
	markdownEscapes = strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "`", "\\`", "[", `\[`, "]", `\]`, "~", `\~`, "$", `\$`,
		"<", "&lt;", ">", "&gt;", "&", "&amp;", "://", `\://`, "www.", `www\.`)

	// reference matches what a code host takes for a user, an issue or a merge request. It looks for these in the rendered text, so a
	// backslash does not help, but a space of zero width does.
	reference = lazyregexp.New(`\B@[\w\\]|[#!]\d`)
	// blockMark matches the mark of a heading or a list item at the start of a text.
	blockMark = lazyregexp.New(`^(?:(\d+)([.)] )|([-+] |#+ ))`)
)

// Escape returns a line of text as Markdown that shows it as it is. On GitHub and GitLab, it mentions no user and no issue.
func Escape(s string) string {
	s = reference.ReplaceAllStringFunc(markdownEscapes.Replace(s), func(found string) string { return found[:1] + "&#8203;" + found[1:] })
	return blockMark.ReplaceAllString(s, `${1}\${2}${3}`)
}

// Code is a text as code in Markdown, which nothing in it ends.
func Code(s string) string { return "`" + strings.ReplaceAll(s, "`", "'") + "`" }
