// Package textfile turns the bytes of a user's file into text, in the same way for every kind of file. It also writes JSON for people to read.
//
// A file is UTF-8, unless a byte-order mark says that it is UTF-16. Bytes that are not UTF-8 are kept, because only the
// reader of a format knows whether they are in a comment, where they are harmless, or in a name.
package textfile

import (
	"bytes"
	"encoding/json"
	"io"
	"strconv"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// NotUTF8 is the message for a value in another encoding.
const NotUTF8 i18n.Msg = "invalid UTF-8; save the file as UTF-8"

func decoder() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// Decode returns the text of a file.
func Decode(data []byte) []byte {
	text, _, _ := transform.Bytes(decoder(), data) // the decoder replaces a broken unit of UTF-16, and does not fail
	return text
}

// NewReader is Decode for a file that is too large to hold.
func NewReader(file io.Reader) io.Reader { return transform.NewReader(file, decoder()) }

// standIns is where the characters of private use begin that stand for bytes.
const standIns = 0xe000

// ReplaceInvalid returns a text in valid UTF-8, for a parser that refuses other bytes even in a comment. Each byte gets a
// stand-in of its own, so that different names stay different. Such bytes can also spell a control character or a line
// break by chance, so a text that has any keeps only ASCII and what can be printed.
func ReplaceInvalid(text []byte) (valid []byte) {
	if utf8.Valid(text) {
		return text
	}
	for len(text) > 0 {
		r, size := utf8.DecodeRune(text)
		isPrintable := size > 1 && strconv.IsGraphic(r)
		if r >= utf8.RuneSelf && !isPrintable {
			r, size = standIns+rune(text[0]), 1
		}
		valid = utf8.AppendRune(valid, r)
		text = text[size:]
	}
	return valid
}

// IsStandIn reports whether ReplaceInvalid uses a character in place of a byte.
func IsStandIn(r rune) bool { return standIns+utf8.RuneSelf <= r && r <= standIns+0xff }

// CheckUTF8 refuses a text of a format without comments, such as JSON, at its first byte that is not UTF-8. A parser
// would replace such bytes, and so make one name of two.
func CheckUTF8(name string, text []byte) error {
	if utf8.Valid(text) {
		return nil
	}
	line, column := Position(text, IndexInvalid(text))
	return i18n.Errorf("%s:%d:%d: %s", name, line, column, NotUTF8)
}

// IndexInvalid returns the offset of the first byte that is not UTF-8, or -1.
func IndexInvalid(text []byte) int {
	for offset := 0; offset < len(text); {
		r, size := utf8.DecodeRune(text[offset:])
		if r == utf8.RuneError && size == 1 {
			return offset
		}
		offset += size
	}
	return -1
}

// Position returns the line and the column of a byte. Both count from 1, and the column counts characters.
func Position(text []byte, offset int) (line, column int) {
	before := text[:min(offset, len(text))]
	lineStart := bytes.LastIndexByte(before, '\n') + 1
	return bytes.Count(before, []byte("\n")) + 1, utf8.RuneCount(before[lineStart:]) + 1
}

// WriteJSON writes a value as indented JSON. It leaves out the escapes for HTML, so "acks < 2" stays readable.
func WriteJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}
