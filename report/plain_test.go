package report

import (
	"bytes"
	"encoding/csv"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// hostile reads the sample with something in each of its texts that a terminal, a page, a spreadsheet or a CI service
// would take for more than text.
func hostile(t *testing.T) *result.File {
	data, err := os.ReadFile("../result/testdata/sample.json")
	require.NoError(t, err)
	const evil = `=1+1\u001b[2J\u001b]0;x\u0007\n# h\n\n| a | b |\n::error::e\u009b1m` + "`" + `<img src=x>\\`
	texts := regexp.MustCompile(`(": *|\[|, |\{)"([^"\\]*)"([,\]}\n])`)
	skip := regexp.MustCompile(`^(mqsim\..*|pass|fail|invalid|allowed|known|violation|full|write|read|start|heal)$`)
	changed := 0
	data = texts.ReplaceAllFunc(data, func(m []byte) []byte {
		part := texts.FindSubmatch(m)
		if skip.Match(part[2]) {
			return m
		}
		changed++
		return []byte(string(part[1]) + `"` + evil + string(part[2]) + `"` + string(part[3]))
	})
	require.Greater(t, changed, 30)
	f, err := result.Read("sample.json", data)
	require.NoError(t, err)
	return f
}

func TestTextStaysText(t *testing.T) {
	f := hostile(t)
	for _, format := range Formats() {
		for _, lang := range []string{"en", "zh"} {
			var b bytes.Buffer
			require.NoError(t, format.Render(&b, f, Options{Lang: lang, Width: 80, Verbose: true}), format.Name)
			out := b.String()
			require.NotRegexp(t, "[\x00-\x08\x0b-\x1f\x7f\u0080-\u009f]", out, format.Name)
			require.NotRegexp(t, `(?m)^\s*::`, out, "%s: a command for GitHub's runner", format.Name)
			switch format.Name {
			case "markdown":
				require.NotRegexp(t, `(?m)^# `, out)
				code := regexp.MustCompile("(?s:```.*?\n```)|`[^`\n]*`|\n\n(    .*\n)+")
				require.NotContains(t, code.ReplaceAllString(strings.ReplaceAll(out, "\\`", ""), ""), "<img")
				columns := 0
				for line := range strings.Lines(out) {
					if !strings.HasPrefix(line, "|") {
						columns = 0
						continue
					}
					n := strings.Count(strings.ReplaceAll(line, `\|`, ""), "|")
					require.True(t, columns == 0 || n == columns, line)
					columns = n
				}
			case "html":
				require.NotContains(t, out, "<img")
			case "junit", "junit-strict":
				d := xml.NewDecoder(&b)
				for {
					if _, err := d.Token(); errors.Is(err, io.EOF) {
						break
					} else {
						require.NoError(t, err)
					}
				}
			case "csv":
				rows, err := csv.NewReader(&b).ReadAll()
				require.NoError(t, err)
				for _, row := range rows {
					for _, cell := range row {
						require.NotRegexp(t, `^[=+@]|^-[^0-9]`, cell)
					}
				}
			}
		}
	}
}
