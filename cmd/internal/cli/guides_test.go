package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The blocks of a guide are its test:
//
//   - Each line of an sh block is a command. It exits with 0, unless it ends in a comment such as "# exits with 1".
//   - A text block is part of the last command's output. A line with only "…" stands for what is left out.
//   - A block whose first line is a comment with a file's name creates that file. If it is a diff, it edits the file.
//   - A block after "<!-- not run here: REASON -->" is left out, for instance because it needs a browser or a client library.
var (
	blockNotRun = regexp.MustCompile("(?ms)^<!-- not run here: [^\n]+ -->\n+```\\w*\n.*?^```$")
	namedFile   = regexp.MustCompile(`\A(?:#|//) ([\w./-]+\.\w+)\n`)
)

func listGuides(t *testing.T) (names []string) {
	entries, err := os.ReadDir(repo.Path("docs/guides"))
	require.NoError(t, err)
	for _, entry := range entries {
		names = append(names, "guides/"+entry.Name())
	}
	return append(names, "concepts.md") // which teaches by an example too
}

// stepsOf returns the blocks of a guide that a test can follow.
func stepsOf(page string) []codeBlock {
	return parseBlocks(blockNotRun.ReplaceAllString(read(page), ""))
}

// A reader who follows a guide in an empty folder gets the exit codes and the output that it shows.
// The Chinese guides have the same commands, so only -exhaustive repeats those for their output.
func TestGuidesWork(t *testing.T) {
	testflag.Long(t)
	filetree.RequireGit(t)
	for _, name := range listGuides(t) {
		for _, lang := range []string{"en", "zh"} {
			page := manualPage(name, lang)
			if lang == "zh" && (!testflag.Exhaustive() || read(page) == "") {
				continue
			}

			t.Run(lang+"-"+filepath.Base(name), func(t *testing.T) {
				t.Parallel()
				reader := guideReader{dir: t.TempDir(), lang: lang}
				for _, block := range stepsOf(page) {
					reader.follow(t, block)
				}
			})
		}
	}
}

func TestChineseGuidesHaveTheSameSteps(t *testing.T) {
	for _, page := range []string{"concepts.md", "guides/learn.md", "guides/read-a-report.md", "guides/audit.md", "guides/ci.md"} {
		english := withoutLanguage(parseBlocks(read(manualPage(page, "en"))))
		require.NotEmpty(t, english, page)
		require.Equal(t, english, withoutLanguage(parseBlocks(read(manualPage(page, "zh")))), page)
	}
}

// withoutLanguage removes what a translation changes: reports and comments, but not the exit codes in those.
func withoutLanguage(blocks []codeBlock) (steps []codeBlock) {
	for _, block := range blocks {
		if block.kind == "text" {
			block.text = ""
		}
		block.text = lineComment.ReplaceAllString(shownExitCode.ReplaceAllString(block.text, "exit $1 # "), "")
		steps = append(steps, block)
	}
	return steps
}

// guideReader follows a guide in a shell.
type guideReader struct {
	dir    string // the working directory, which a command may change
	lang   string
	output string // of the last command
}

func (r *guideReader) follow(t *testing.T, block codeBlock) {
	file := namedFile.FindStringSubmatch(block.text)
	switch {
	case block.kind == "sh":
		for line := range strings.Lines(strings.ReplaceAll(block.text, "\\\n", "")) {
			r.run(t, strings.TrimSpace(line))
		}
	case block.kind == "text":
		requireExcerpt(t, r.output, block.text)
	case file != nil && block.kind == "diff":
		applyDiff(t, filepath.Join(r.dir, file[1]), strings.TrimPrefix(block.text, file[0]))
	case file != nil:
		files{file[1]: block.text}.Write(t, r.dir)
	}
}

func (r *guideReader) run(t *testing.T, line string) {
	// A pipe gets English, where the reader's terminal would choose the language.
	const script = `mqsim() { command mqsim --lang "$LANGUAGE_OF_PAGE" "$@"; }; trap 'pwd > "$LAST_DIR"' EXIT; `
	lastDir := filepath.Join(t.TempDir(), "dir")
	shell := exec.CommandContext(t.Context(), "sh", "-c", script+line)
	shell.Dir = r.dir
	shell.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + filepath.Dir(lastDir), "LANGUAGE_OF_PAGE=" + r.lang, "LAST_DIR=" + lastDir,
		"GIT_AUTHOR_NAME=reader", "GIT_COMMITTER_NAME=reader", "EMAIL=reader@example.com",
	}
	output, err := shell.CombinedOutput()
	require.NotNil(t, shell.ProcessState, "%s: %v", line, err)

	wantCode := "0"
	if match := shownExitCode.FindStringSubmatch(line); match != nil {
		wantCode = match[1]
	}
	require.Equal(t, wantCode, strconv.Itoa(shell.ProcessState.ExitCode()), "%s\n%s", line, output)
	r.output = string(output)
	r.dir = strings.TrimSpace(read(lastDir))
}

// requireExcerpt checks that the output has each passage of the excerpt, as whole lines and in order.
func requireExcerpt(t *testing.T, output, excerpt string) {
	rest := "\n" + output
	for _, passage := range regexp.MustCompile(`(?m)^ *…\n`).Split(excerpt, -1) {
		_, after, found := strings.Cut(rest, "\n"+passage)
		require.True(t, found, "the guide shows\n%s\nbut the command printed\n%s", passage, output)
		rest = "\n" + after
	}
}

// applyDiff edits the one place of a file that has the unchanged and the removed lines of the diff.
func applyDiff(t *testing.T, path, diff string) {
	var before, after strings.Builder
	for line := range strings.Lines(diff) {
		if line[0] != '+' {
			before.WriteString(line[1:])
		}
		if line[0] != '-' {
			after.WriteString(line[1:])
		}
	}

	text := read(path)
	require.Equal(t, 1, strings.Count(text, before.String()), "%q in\n%s", before.String(), text)
	require.NoError(t, os.WriteFile(path, []byte(strings.Replace(text, before.String(), after.String(), 1)), 0o600))
}
