package shell

import (
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// CommandOf returns the words of a command of Compose, which is a list or a text with quotation marks.
func CommandOf(t *source.Tree) []Word {
	if t == nil || t.Kind != source.Scalar {
		return WordsOf(t.Scalars())
	}
	out, at, text, last := []Word{}, t.From, t.Str(), 0
	for _, m := range commandWord.FindAllStringIndex(text, -1) {
		at.Line, last = at.Line+strings.Count(text[last:m[0]], "\n"), m[0]
		out = append(out, Word{quotedPart.ReplaceAllStringFunc(text[m[0]:m[1]], unquote), at})
	}
	return out
}

// quoted matches an escaped character, or a text in quotation marks that may lack the closing one.
const quoted = `\\.|'[^']*'?|"(?s:[^"\\]|\\.)*"?`

var (
	quotedPart   = lazyregexp.New(quoted)
	commandWord  = lazyregexp.New(`(?:` + quoted + `|[^ \t\n\\])+`)
	doubleQuoted = strings.NewReplacer(`\"`, `"`, `\\`, `\`, `"`, "")
)

func unquote(part string) string {
	switch part[0] {
	case '"':
		return doubleQuoted.Replace(part)
	case '\'':
		return strings.Trim(part, "'")
	}
	return part[1:]
}

// WordsOf returns scalars as words.
func WordsOf(list []*source.Tree) []Word {
	var out []Word
	for _, t := range list {
		out = append(out, Word{t.Text, t.From})
	}
	return out
}
