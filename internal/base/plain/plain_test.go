package plain

import (
	"encoding/binary"
	"encoding/json"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

func utf16Of(order binary.AppendByteOrder, text string) (out []byte) {
	for _, u := range utf16.Encode([]rune(text)) {
		out = order.AppendUint16(out, u)
	}
	return out
}

func TestUTF8(t *testing.T) {
	const text = "{\"title\": \"主节点 🙂\"}\r\n"
	for name, data := range map[string][]byte{
		"UTF-8":                  []byte(text),
		"UTF-8 with a mark":      []byte("\ufeff" + text),
		"PowerShell":             utf16Of(binary.LittleEndian, "\ufeff"+text),
		"big endian":             utf16Of(binary.BigEndian, "\ufeff"+text),
		"little, without a mark": utf16Of(binary.LittleEndian, text),
		"big, without a mark":    utf16Of(binary.BigEndian, text),
	} {
		require.Equal(t, text, string(UTF8(data)), name)
	}
	for _, short := range []string{"", "{", "\x00", "\xff"} {
		require.Equal(t, short, string(UTF8([]byte(short))))
	}
}

func TestNumbers(t *testing.T) {
	for in, want := range map[string]string{
		`8.5e-05`: "0.000085", `1e+05`: "100000", `1E5`: "100000", `-2.5e1`: "-25", `42.0`: "42", `0.10`: "0.1",
		`33.333333000000003`: "33.333333", `0.0000004`: "0", `-0.0`: "0", `14.2`: "14.2", `100`: "100", `18446744073709551615`: "18446744073709551615",
		`1e999999999`: "1e999999999", `1e+`: "1e+", `1-2e3`: "1-2e3", `"1e5 \" 2.0"`: `"1e5 \" 2.0"`,
	} {
		require.Equal(t, `{"a": `+want+`, "b": 1}`, string(Read([]byte(`{"a": `+in+`, "b": 1}`)).Text))
	}
}

func TestRows(t *testing.T) {
	const lines = "{\"schema\":\"x\"}\n[{\"p50\":0.5}]\n"
	require.False(t, Spread([]byte(lines)))
	spread := "{\r\n  \"schema\": \"x\"\r\n}\r\n[\r\n  {\r\n    \"p50\": 5e-01\r\n  }\r\n]\r\n"
	for _, data := range [][]byte{[]byte(spread), []byte("\ufeff" + spread), utf16Of(binary.LittleEndian, "\ufeff"+spread), utf16Of(binary.LittleEndian, "\ufeff"+lines)} {
		require.True(t, Spread(data[:min(len(data), 40)]))
		require.Equal(t, lines, string(Rows(data)))
	}
	require.Equal(t, lines+"[ { \"p50\":", string(Rows([]byte(spread+"[\n  {\n    \"p50\":"))), "what was cut off stays so")
}

func TestPosition(t *testing.T) {
	j := Read([]byte("{\"a\": 1e5,\n \"b\": [1e5, 2.0, oops], \"c\": 8.5e-05}"))
	var v any
	var syntax *json.SyntaxError
	require.ErrorAs(t, json.Unmarshal(j.Text, &v), &syntax)
	line, column := j.Position(int(syntax.Offset) - 1)
	require.Equal(t, []int{2, 18}, []int{line, column})
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(`{"a": [1e5, -2.50, "x\\"]}`))
	f.Add([]byte("\xff\xfe{\x00}\x00"))
	f.Fuzz(func(t *testing.T, data []byte) {
		j := Read(data)
		for i := 0; i <= len(j.Text); i += 1 + len(j.Text)/100 { // each looks at all before it
			line, column := j.Position(i)
			require.Positive(t, line)
			require.Positive(t, column)
		}
		if json.Valid(UTF8(data)) {
			require.True(t, json.Valid(j.Text))
		}
	})
}
