// Package plain reads JSON that other tools wrote again: a Windows shell in UTF-16, an editor with a byte order
// mark, Python with exponents (8.5e-05), R with 1e+05 for a count, others with more digits than were there.
package plain

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"math/big"
	"strconv"
	"strings"
	"unicode/utf16"
)

// UTF8 gives a text without its byte order mark in UTF-8, whichever Unicode encoding it has.
func UTF8(data []byte) []byte {
	if rest, marked := bytes.CutPrefix(data, []byte("\xef\xbb\xbf")); marked {
		return rest
	}
	order := wide(data)
	if order == nil {
		return data
	}
	units := make([]uint16, 0, len(data)/2)
	for i := 0; i+1 < len(data); i += 2 {
		units = append(units, order.Uint16(data[i:]))
	}
	return []byte(strings.TrimPrefix(string(utf16.Decode(units)), "\ufeff"))
}

// wide is the order of bytes of a text in UTF-16; nil for any other.
func wide(head []byte) binary.ByteOrder {
	switch {
	case len(head) < 2:
		return nil
	case (head[0] == 0xff && head[1] == 0xfe) || (head[0] != 0 && head[1] == 0): // a text begins with an ASCII character
		return binary.LittleEndian
	case (head[0] == 0xfe && head[1] == 0xff) || (head[0] == 0 && head[1] != 0):
		return binary.BigEndian
	}
	return nil
}

// Spread says of the begin of a file of JSON lines that its values are not one a line any more, or not in UTF-8.
func Spread(head []byte) bool {
	first, _, _ := bytes.Cut(UTF8(head), []byte("\n"))
	first = bytes.TrimSpace(first)
	return wide(head) != nil || (len(first) == 1 && (first[0] == '{' || first[0] == '['))
}

// Rows puts the values of such a file on a line each. What follows the last whole one becomes one line.
func Rows(data []byte) []byte {
	text := Read(data).Text
	values := json.NewDecoder(bytes.NewReader(text))
	var out bytes.Buffer
	for {
		var v json.RawMessage
		end := values.InputOffset()
		if values.Decode(&v) != nil {
			if rest := bytes.Fields(text[end:]); len(rest) > 0 {
				out.Write(bytes.Join(rest, []byte(" ")))
			}
			return out.Bytes()
		}
		if json.Compact(&out, v) == nil {
			out.WriteByte('\n')
		}
	}
}

// JSON is a text in which every number is a decimal with at most six digits behind the point, as mqsim writes them.
type JSON struct {
	Text []byte

	source []byte // what Text was made of
	edits  []edit
}

// edit is a number that was written anew.
type edit struct{ end, grew int } // where it ends in Text, and by how much it grew

// Read makes the text of a file plain.
func Read(data []byte) *JSON {
	j := &JSON{source: UTF8(data)}
	done := 0
	for i := 0; i < len(j.source); {
		switch c := j.source[i]; {
		case c == '"':
			i = afterString(j.source, i)
		case c == '-' || (c >= '0' && c <= '9'):
			end := i + 1
			for end < len(j.source) && strings.IndexByte("0123456789.eE+-", j.source[end]) >= 0 {
				end++
			}
			if number := j.source[i:end]; odd(number) {
				text := Number(number)
				j.Text = append(append(j.Text, j.source[done:i]...), text...)
				j.edits = append(j.edits, edit{len(j.Text), len(text) - len(number)})
				done = end
			}
			i = end
		default:
			i++
		}
	}
	if done == 0 {
		j.Text = j.source
	} else {
		j.Text = append(j.Text, j.source[done:]...)
	}
	return j
}

// afterString is the index behind the string that begins at i.
func afterString(text []byte, i int) int {
	for i++; i < len(text) && text[i] != '"'; i++ {
		if text[i] == '\\' {
			i++
		}
	}
	return i + 1
}

// odd finds numbers that mqsim would not write.
func odd(number []byte) bool {
	point := bytes.IndexByte(number, '.')
	return bytes.ContainsAny(number, "eE") || (point >= 0 && (len(number)-point > 7 || number[len(number)-1] == '0'))
}

// Number writes a number of JSON in its shortest form without an exponent, rounded half away from zero to six digits
// behind the point. What is none, or out of any range, stays as it is, for the decoder to refuse.
func Number(number []byte) string {
	text := string(number)
	if !odd(number) || len(text) > 100 {
		return text
	}
	if _, exponent, ok := strings.Cut(strings.ToLower(text), "e"); ok {
		if n, err := strconv.Atoi(exponent); err != nil || n < -99 || n > 20 {
			return text
		}
	}
	value, ok := new(big.Rat).SetString(text)
	if !ok {
		return text
	}
	text = strings.TrimSuffix(strings.TrimRight(value.FloatString(6), "0"), ".")
	if text == "-0" {
		return "0"
	}
	return text
}

// Position is the line and column, from 1, at which a byte of Text stands in the file.
func (j *JSON) Position(offset int) (line, column int) {
	at := offset
	for _, e := range j.edits {
		if e.end <= offset {
			at -= e.grew
		}
	}
	before := j.source[:min(max(at, 0), len(j.source))]
	return bytes.Count(before, []byte("\n")) + 1, len(before) - bytes.LastIndexByte(before, '\n')
}

// ErrTooLarge is returned by ReadJSON.
var ErrTooLarge = errors.New("the file is too large")

// ReadJSON reads a file of at most limit bytes. It stops early, after a block that shows that the file is no JSON: the
// caller's decoder then says what is wrong.
func ReadJSON(from io.Reader, limit int) ([]byte, error) {
	const blockSize = 1 << 16
	var blocks [][]byte
	for size := 0; size <= limit; size += blockSize {
		block, err := io.ReadAll(io.LimitReader(from, blockSize))
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, block)
		foreign := bytes.Contains(block, []byte{0, 0, 0, 0}) // not even UTF-16 has these
		if size == 0 {
			head := bytes.TrimSpace(UTF8(block))
			foreign = foreign || (len(head) > 0 && head[0] != '{' && head[0] != '[')
		}
		if foreign || len(block) < blockSize {
			return bytes.Join(blocks, nil), nil
		}
	}
	return nil, ErrTooLarge
}
