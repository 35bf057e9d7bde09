package scenarios

import (
	"regexp"
	"sort"
	"strconv"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file puts into plain words what is no YAML. The library names rules of its grammar, sometimes without a line;
// people meet a few mistakes again and again.

var (
	errAnchor = regexp.MustCompile(`^unknown anchor '([^']*)' referenced$`)
	errLine   = regexp.MustCompile(`^line (\d+): (.*)$`)
	// errInBlock matches the errors that indentation can cause. The library reports most at the start of their block.
	errInBlock = regexp.MustCompile(`^did not find expected (key|'-' indicator)|tab character|cannot start any token`)
	noSpace    = regexp.MustCompile(`^\s*(?:- )?["']?[A-Za-z][\w.-]*["']?:[^\s/]`)
)

// yamlError words what the library says.
func yamlError(src int, data []byte, err error) (models.Pos, i18n.Text) {
	text := strings.TrimPrefix(err.Error(), "yaml: ")
	at := models.Pos{Src: src, Line: 1, Col: 1}
	lines := strings.Split(string(data), "\n")
	if m := errLine.FindStringSubmatch(text); m != nil {
		if n, err := strconv.Atoi(m[1]); err == nil {
			at.Line, text = max(n, 1), m[2]
		}
		if strings.HasPrefix(text, "did not find expected") {
			at.Line++ // errors of yaml.v3's parser, in contrast to its scanner's, count lines from 0
		}
	}
	at.Line = min(at.Line, len(lines))
	if m := errAnchor.FindStringSubmatch(text); m != nil {
		for i, line := range lines {
			if col := strings.Index(line, "*"+m[1]); col >= 0 {
				if credential.IsMentioned(line) { // a password that begins with *
					m[1] = credential.Redacted
				}
				return models.Pos{Src: src, Line: i + 1, Col: utf8.RuneCountInString(line[:col]) + 1}, i18n.Textf("no anchor &%s is defined before this alias", m[1])
			}
		}
	}
	if strings.HasPrefix(text, "found incompatible YAML document") {
		return at, i18n.T("only YAML 1.1 and 1.2 are supported; remove this line")
	}
	if errInBlock.MatchString(text) {
		at.Line = failingLine(lines, err)
		if col, what := indentationError(lines[at.Line-1]); col > 0 {
			at.Col = col
			return at, what
		}
	}
	if strings.Contains(text, "cannot start any token") {
		if strings.HasPrefix(strings.TrimSpace(lines[at.Line-1]), "```") {
			return at, i18n.T("invalid YAML: this is a Markdown code fence; remove the lines with ```")
		}
		return at, i18n.Textf("invalid YAML: %s; quote values that start with %% @ ` or >", text)
	}
	if mark, what, found := foreignMark(data, at.Line); found {
		mark.Src = src
		return mark, what
	}
	for _, n := range []int{at.Line, at.Line - 1} {
		if n >= 1 && noSpace.MatchString(lines[n-1]) {
			col := strings.IndexByte(lines[n-1], ':')
			return models.Pos{Src: src, Line: n, Col: utf8.RuneCountInString(lines[n-1][:col]) + 1}, i18n.T("invalid YAML: a space is missing after the colon")
		}
	}
	if strings.HasPrefix(text, "mapping values are not allowed") {
		return at, i18n.Textf("invalid YAML: %s; the line is indented too far, or a string that contains a colon is not quoted", text)
	}
	return at, i18n.Textf("invalid YAML: %s", text)
}

// failingLine returns the number of the line that causes err: the last one of the shortest prefix that fails with it.
func failingLine(lines []string, err error) int {
	return 1 + sort.Search(len(lines)-1, func(i int) bool {
		_, got := decodeDocuments(withoutVersion([]byte(strings.Join(lines[:i+1], "\n"))))
		return got != nil && got.Error() == err.Error()
	})
}

// indentationError describes what is wrong with the indentation of a failing line. col is 0 if the mistake is another.
func indentationError(line string) (col int, text i18n.Text) {
	indent := len(line) - len(strings.TrimLeft(line, " \t"))
	if tab := strings.IndexByte(line[:indent], '\t'); tab >= 0 {
		return tab + 1, i18n.T("invalid YAML: indent with spaces, not tabs")
	}
	if alone, _ := decodeDocuments([]byte(line)); alone != nil && alone.Kind != yaml.ScalarNode {
		return indent + 1, i18n.T("invalid YAML: the indentation of this line does not fit the lines above it")
	}
	return 0, i18n.Text{}
}

// marks are characters that look like those of YAML and are none, each with what stands before it where it is taken for
// one: in running text they are right.
var marks = []struct {
	is   *regexp.Regexp
	text i18n.Msg
}{
	{regexp.MustCompile(`^[\s{,-]*["']?[A-Za-z][\w.-]*["']?：`), wideColon},
	{regexp.MustCompile(`[{,]\s*["']?[A-Za-z][\w.-]*["']?：`), wideColon},
	{regexp.MustCompile(`[{\[][^"'#]*[\w}\]"']，`), "this is a full-width comma; use an ASCII comma"},
	{regexp.MustCompile(`(?:^|[:\[{,-])\s*[“”]`), "this is a curly quotation mark; use an ASCII \""},
	{regexp.MustCompile(`(?:^|[:,{-])[ ]*[\x{a0}\x{3000}]`), "this is a full-width or no-break space; use a normal space"},
}

const wideColon i18n.Msg = "this is a full-width colon; use an ASCII colon followed by a space"

// foreignMark finds such a character in a line or the one before it.
func foreignMark(data []byte, line int) (at models.Pos, text i18n.Text, found bool) {
	lines := strings.Split(string(data), "\n")
	for _, n := range []int{line, line - 1} {
		if n < 1 || n > len(lines) {
			continue
		}
		for _, m := range marks {
			if hit := m.is.FindStringIndex(lines[n-1]); hit != nil {
				return models.Pos{Line: n, Col: utf8.RuneCountInString(lines[n-1][:hit[1]])}, i18n.Textf("invalid YAML: %s", m.text), true
			}
		}
	}
	return models.Pos{}, i18n.Text{}, false
}

// notUTF8 finds the first byte that is no UTF-8.
func notUTF8(data []byte) (at models.Pos, ok bool) {
	if utf8.Valid(data) {
		return at, true
	}
	at = models.Pos{Line: 1, Col: 1}
	for len(data) > 0 {
		r, n := utf8.DecodeRune(data)
		if r == utf8.RuneError && n == 1 {
			break
		}
		at.Col++
		if r == '\n' {
			at.Line, at.Col = at.Line+1, 1
		}
		data = data[n:]
	}
	return at, false
}
