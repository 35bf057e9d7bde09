// Package yamlerror says in plain words why a text is not YAML. The library names rules of its grammar, sometimes without
// a line, while people make a few mistakes again and again. No explanation quotes the text, which may hold a password.
package yamlerror

import (
	"errors"
	"fmt"
	"io"
	"sort"
	"strconv"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Mistake is what is wrong with a text, and where.
type Mistake struct {
	Line, Col int // from 1, in characters
	Text      i18n.Text
}

var (
	errAnchor = lazyregexp.New(`(?s)^unknown anchor '(.*)' referenced$`)
	errLine   = lazyregexp.New(`^line (\d+): (.*)$`)
	// errOfParser matches the errors of yaml.v3's parser, which in contrast to its scanner counts lines from 0.
	errOfParser = lazyregexp.New(`^did not find expected (<|key|node content|'-' indicator|',' or)`)
	// errInBlock matches the errors that indentation can cause. The library reports most at the start of their block.
	errInBlock = lazyregexp.New(`^did not find expected (key|'-' indicator)|tab character|cannot start any token`)
	noSpace    = lazyregexp.New(`^\s*(?:- )?["']?[A-Za-z][\w.-]*["']?:[^\s/]`)
)

// Explain describes the error that yaml.v3 gave for a text. The line of the result is one of the text.
func Explain(text string, err error) Mistake {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	line, reason := splitError(err)
	line = min(line, len(lines))

	if m := errAnchor.FindStringSubmatch(reason); m != nil {
		return unknownAnchor(lines, m[1])
	}
	if strings.HasPrefix(reason, "found incompatible YAML document") {
		return Mistake{line, 1, i18n.T("invalid YAML: this version is not supported; remove this line")}
	}
	if errInBlock.MatchString(reason) {
		line = failingLine(lines, err)
		if col, what := indentationError(lines[line-1]); col > 0 {
			return Mistake{line, col, what}
		}
	}
	if strings.Contains(reason, "cannot start any token") {
		if strings.HasPrefix(strings.TrimSpace(lines[line-1]), "```") {
			return Mistake{line, 1, i18n.T("invalid YAML: this is a Markdown code fence; remove the lines with ```")}
		}
		return Mistake{line, 1, i18n.Textf("invalid YAML: %s; quote values that start with %% @ ` or >", reason)}
	}
	if mistake, found := FindLookalike(text, line); found {
		return mistake
	}
	for _, n := range []int{line, line - 1} {
		if n >= 1 && noSpace.MatchString(lines[n-1]) {
			key, _, _ := strings.Cut(lines[n-1], ":")
			return Mistake{n, utf8.RuneCountInString(key) + 1, i18n.T("invalid YAML: a space is missing after the colon")}
		}
	}
	if strings.HasPrefix(reason, "mapping values are not allowed") {
		return Mistake{line, 1, i18n.Textf("invalid YAML: %s; the line is indented too far, or a string that contains a colon is not quoted", reason)}
	}
	return Mistake{line, 1, i18n.Textf("invalid YAML: %s", reason)}
}

// splitError returns the line that an error names, or 1, and the rest of the error.
func splitError(err error) (line int, reason string) {
	reason = strings.TrimPrefix(err.Error(), "yaml: ")
	m := errLine.FindStringSubmatch(reason)
	if m == nil {
		return 1, reason
	}
	line, _ = strconv.Atoi(m[1]) // they are digits
	if errOfParser.MatchString(m[2]) {
		line++
	}
	return max(line, 1), m[2]
}

// unknownAnchor finds the alias of an anchor that is not defined. It is often a password that begins with *.
func unknownAnchor(lines []string, name string) Mistake {
	what := i18n.T("invalid YAML: no anchor of this name is defined before this alias; quote values that start with *")
	for i, line := range lines {
		if before, _, found := strings.Cut(line, "*"+name); found {
			return Mistake{i + 1, utf8.RuneCountInString(before) + 1, what}
		}
	}
	return Mistake{1, 1, what}
}

// failingLine returns the number of the line that causes err: the last one of the shortest prefix that fails with it.
func failingLine(lines []string, err error) int {
	return 1 + sort.Search(len(lines)-1, func(i int) bool {
		_, got := parse(strings.Join(lines[:i+1], "\n"))
		return got != nil && got.Error() == err.Error()
	})
}

// parse returns the kind of the last document of a text, or the first error. A panic of the library is an error too.
func parse(text string) (kind yaml.Kind, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v", r)
		}
	}()
	documents := yaml.NewDecoder(strings.NewReader(text))
	for {
		var document yaml.Node
		err := documents.Decode(&document)
		if errors.Is(err, io.EOF) {
			return kind, nil
		}
		if err != nil {
			return 0, err
		}
		kind = document.Content[0].Kind
	}
}

// indentationError describes what is wrong with the indentation of a failing line. col is 0 if the mistake is another.
func indentationError(line string) (col int, text i18n.Text) {
	indent := len(line) - len(strings.TrimLeft(line, " \t"))
	if tab := strings.IndexByte(line[:indent], '\t'); tab >= 0 {
		return tab + 1, i18n.T("invalid YAML: indent with spaces, not tabs")
	}
	if alone, _ := parse(line); alone == yaml.MappingNode || alone == yaml.SequenceNode {
		return indent + 1, i18n.T("invalid YAML: the indentation of this line does not fit the lines above it")
	}
	return 0, i18n.Text{}
}

// lookalikes are characters that look like those of YAML and are none, each with what stands before it where it is taken for
// one: in running text they are right.
var lookalikes = []struct {
	is   *lazyregexp.Regexp
	text i18n.Msg
}{
	{lazyregexp.New(`^[\s{,-]*["']?[A-Za-z][\w.-]*["']?：`), WideColon},
	{lazyregexp.New(`[{,]\s*["']?[A-Za-z][\w.-]*["']?：`), WideColon},
	{lazyregexp.New(`[{\[][^"'#]*[\w}\]"']，`), "this is a full-width comma; use an ASCII comma"},
	{lazyregexp.New(`(?:^|[:\[{,-])\s*[“”]`), "this is a curly quotation mark; use an ASCII \""},
	{lazyregexp.New(`(?:^|[:,{-])[ ]*[\x{a0}\x{3000}]`), "this is a full-width or no-break space; use a normal space"},
}

// WideColon is the message for a full-width colon, which can also pass for a part of a key.
const WideColon i18n.Msg = "this is a full-width colon; use an ASCII colon followed by a space"

// FindLookalike finds a character that only looks like punctuation of YAML, in a line or the one before it.
func FindLookalike(text string, line int) (mistake Mistake, found bool) {
	lines := strings.Split(text, "\n")
	for _, n := range []int{line, line - 1} {
		if n < 1 || n > len(lines) {
			continue
		}
		for _, l := range lookalikes {
			if hit := l.is.FindStringIndex(lines[n-1]); hit != nil {
				return Mistake{n, utf8.RuneCountInString(lines[n-1][:hit[1]]), i18n.Textf("invalid YAML: %s", l.text)}, true
			}
		}
	}
	return Mistake{}, false
}
