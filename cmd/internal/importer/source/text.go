package source

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

var errNoText = i18n.Errorf("is not a text file")

// DecodeText reads a file as people save it: with or without a byte-order mark, in UTF-8, UTF-16, GBK or Latin-1, with the
// line ends of any system. What comes out is UTF-8 with \n.
func DecodeText(data []byte) (string, error) {
	text := string(data)
	if e := encodingOf(data); e != nil {
		decoded, err := e.NewDecoder().Bytes(data)
		if err != nil {
			return "", errNoText
		}
		text = string(decoded)
	}
	text = strings.TrimPrefix(text, "\ufeff")
	if strings.IndexByte(text, 0) >= 0 {
		return "", errNoText
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n"), nil
}

// encodingOf guesses how a text was saved; nil is UTF-8. Settings are ASCII in all of them but UTF-16, so a wrong guess
// between the last two costs a name or a comment at most.
func encodingOf(data []byte) encoding.Encoding {
	switch {
	case bytes.HasPrefix(data, []byte{0xff, 0xfe}), zeros(data, 1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(data, []byte{0xfe, 0xff}), zeros(data, 0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case utf8.Valid(data):
		return nil
	case pairs(data):
		return simplifiedchinese.GB18030
	}
	return charmap.Windows1252
}

// zeros says that every other byte of the beginning is 0, as in UTF-16 of ASCII text.
func zeros(data []byte, from int) bool {
	head := data[:min(len(data), 64)&^1]
	for i := from; i < len(head); i += 2 {
		if head[i] != 0 || head[i^1] == 0 {
			return false
		}
	}
	return len(head) > 0
}

// pairs says that bytes above ASCII stand in pairs nearly everywhere, as Chinese characters do in GBK. Letters with
// accents stand alone.
func pairs(data []byte) bool {
	even, odd, run := 0, 0, 0
	for _, b := range append(data[:len(data):len(data)], 0) {
		switch {
		case b >= 0x80:
			run++
		case run > 0 && run%2 == 0:
			even, run = even+1, 0
		case run > 0:
			odd, run = odd+1, 0
		}
	}
	return even > 4*odd
}
