package source

import (
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

var errNoText = i18n.Errorf("is not a text file")

// DecodeText returns the text of a file in valid UTF-8, with \n for the line ends of any system.
func DecodeText(data []byte) (string, error) {
	text := string(textfile.ReplaceInvalid(textfile.Decode(data)))
	if strings.IndexByte(text, 0) >= 0 {
		return "", errNoText
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n"), nil
}

// Mark is the byte-order mark with which a file begins. DecodeText removes it, and a broker may not.
type Mark uint8

// The marks.
const (
	NoMark Mark = iota
	UTF8Mark
	UTF16Mark
)

// MarkOf returns the mark of a file.
func MarkOf(data []byte) Mark {
	switch start := string(data[:min(len(data), 3)]); {
	case start == "\xef\xbb\xbf":
		return UTF8Mark
	case strings.HasPrefix(start, "\xff\xfe"), strings.HasPrefix(start, "\xfe\xff"):
		return UTF16Mark
	}
	return NoMark
}

// blockComment ends with the text at the latest, so that the search for its end is not repeated.
const blockComment = `(?s:/\*.*?(?:\*/|\z)|<!--.*?(?:-->|\z)|\{#.*?(?:#\}|\z))`

// commentOrReplaced matches a comment in any of the formats that are read, or a character of private use, as DecodeText gives for a byte.
var commentOrReplaced = lazyregexp.New(`(?m)(?:^|[ \t]|\{\{)` + blockComment + `|(?:^|[ \t])(?:#|//|%).*|^[ \t]*[;!].*|\p{Co}`)

// WarnOfEncoding warns of the first character outside comments that was not UTF-8. The file is not refused, because most
// such text is a description or the message of a script.
func (n *Notes) WarnOfEncoding(name, text string) {
	if !strings.ContainsFunc(text, textfile.IsStandIn) {
		return
	}
	for _, match := range commentOrReplaced.FindAllStringIndex(text, -1) {
		if first, _ := utf8.DecodeRuneInString(text[match[0]:]); textfile.IsStandIn(first) {
			line, column := textfile.Position([]byte(text), match[0])
			n.Warn(Place{name, line, column}, "",
				"invalid UTF-8, so names with such characters cannot be shown or matched with those of other files; save the file as UTF-8")
			return
		}
	}
}
