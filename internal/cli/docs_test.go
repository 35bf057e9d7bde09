package cli

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The reports that the pages on reading a report show are those of today.
func TestShownReportIsTodays(t *testing.T) {
	for lang, page := range map[string]string{"en": "../../docs/reading.md", "zh": "../../docs/reading.zh-CN.md"} {
		var out strings.Builder
		args := []string{"run", "primary-crash", "--systems", "kafka,rabbitmq-classic", "--lang", lang}
		require.Equal(t, codeOK, run(realEngine{}, args, streams{out: &out, err: &out, env: func(string) string { return "" }}))
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		before, rest, found := strings.Cut(string(text), "```\n")
		require.True(t, found)
		_, after, found := strings.Cut(rest, "\n```")
		require.True(t, found)
		want := before + "```\n" + strings.TrimSuffix(out.String(), "\n") + "\n```" + after
		if testflag.Update() {
			require.NoError(t, os.WriteFile(page, []byte(want), 0o644))
			continue
		}
		require.Equal(t, want, string(text), "go test ./internal/cli -run Shown -update")
	}
}

// The picture of the README is the report of today.
func TestPictureIsTodays(t *testing.T) {
	var out strings.Builder
	args := []string{"run", "primary-crash", "--systems", "kafka,rabbitmq-classic"}
	env := func(name string) string { return map[string]string{"CLICOLOR_FORCE": "1"}[name] }
	require.Equal(t, codeOK, run(realEngine{}, args, streams{out: &out, err: &out, env: env}))
	report, _, found := strings.Cut(out.String(), "\n\x1b[1mEXPECTATIONS")
	require.True(t, found)
	picture := drawn("$ mqsim " + strings.Join(args, " ") + "\n" + report)
	const file = "../../docs/report.svg"
	if testflag.Update() {
		require.NoError(t, os.WriteFile(file, []byte(picture), 0o644))
	}
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, picture, string(text), "go test ./internal/cli -run Picture -update")
}

// drawn is what a dark terminal shows, as SVG. Each piece of a line has its place, so that columns hold in any font.
func drawn(text string) string {
	const column, row = 8, 18
	piece := regexp.MustCompile(`(?:\x1b\[(\d+)m)([^\x1b]*)\x1b\[0m|([^\x1b]+)`)
	group := regexp.MustCompile(`\S+(?: \S+)*`)
	looks := map[string]string{"1": ` fill="#fff" font-weight="bold"`, "2": ` fill="#8b949e"`, "31": ` fill="#ff7b72"`, "32": ` fill="#7ee787"`}
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="ui-monospace,Menlo,Consolas,monospace" font-size="13" fill="#c9d1d9">`+"\n",
		84*column, (len(lines)+1)*row)
	b.WriteString(`<rect width="100%" height="100%" rx="8" fill="#0d1117"/>` + "\n")
	for i, line := range lines {
		at := 2
		for _, m := range piece.FindAllStringSubmatch(line, -1) {
			text := m[2] + m[3]
			for _, words := range group.FindAllStringIndex(text, -1) { // blanks at an end are not drawn everywhere
				x, shown := at+utf8.RuneCountInString(text[:words[0]]), text[words[0]:words[1]]
				fmt.Fprintf(&b, `<text x="%d" y="%d" textLength="%d"%s>%s</text>`+"\n", x*column, (i+1)*row+4, utf8.RuneCountInString(shown)*column, looks[m[1]], html.EscapeString(shown))
			}
			at += utf8.RuneCountInString(text)
		}
	}
	return b.String() + "</svg>\n"
}

// Both READMEs have the same commands, picture and pages.
func TestReadmesAgree(t *testing.T) {
	parts := map[string][]string{}
	for _, page := range []string{"README.md", "README.zh-CN.md"} {
		text, err := os.ReadFile("../../" + page)
		require.NoError(t, err)
		for _, block := range regexp.MustCompile("(?s)\n```(?:go)?\n(.*?)\n```").FindAllStringSubmatch(string(text), -1) {
			for line := range strings.Lines(block[1]) {
				command, _, _ := strings.Cut(line, " #")
				command, _, _ = strings.Cut(command, "// ")
				parts[page] = append(parts[page], strings.TrimSpace(command))
			}
		}
		for _, link := range regexp.MustCompile(`\]\((docs/[^)]+)\)`).FindAllStringSubmatch(string(text), -1) {
			require.FileExists(t, "../../"+link[1])
			parts[page] = append(parts[page], strings.Replace(link[1], ".zh-CN", "", 1))
		}
	}
	require.Greater(t, len(parts["README.md"]), 15)
	require.Equal(t, parts["README.md"], parts["README.zh-CN.md"])
}

// The commands that the README and the page of formats show run as written, one after the other in one folder. Those over
// many seeds are left out, because they take long, and so is what serves until Ctrl-C.
func TestShownCommandsRun(t *testing.T) {
	testflag.Long(t)
	var shown []string
	leftOut := regexp.MustCompile("--seeds|^mqsim (serve|play)")
	for _, page := range []string{"../../README.md", "../../docs/use.md", "../../docs/formats.md"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, line := range regexp.MustCompile(`(?m)^(?:go run \./cmd/)?mqsim .*$`).FindAllString(string(text), -1) {
			line, _, _ = strings.Cut(line, " #")
			if !leftOut.MatchString(line) {
				shown = append(shown, strings.Split(line, "&&")...)
			}
		}
	}
	require.Greater(t, len(shown), 12)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("server.properties", []byte("broker.id=0\nzookeeper.connect=localhost:2181\n"), 0o600))
	for _, command := range shown {
		command = strings.TrimPrefix(command, "go run ./cmd/")
		var args []string
		for _, word := range regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(command, -1) {
			args = append(args, strings.Trim(word, `"`))
		}
		var out, problems strings.Builder
		code := run(realEngine{}, args[1:], streams{out: &out, err: &problems, env: func(string) string { return "" }})
		require.Equal(t, codeOK, code, "%s\n%s", command, problems.String())
	}
}
