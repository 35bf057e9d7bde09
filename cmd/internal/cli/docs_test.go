package cli

import (
	"context"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// shownScenario finds the scenario of a README, and shownExcerpt the excerpt of its report.
var (
	shownScenario = regexp.MustCompile("(?s)```yaml\n(.*?\n)```")
	shownExcerpt  = regexp.MustCompile("(?s)```text\n(.*?\n)```")
)

// oneRun is an engine that simulates only for its first command. Later commands, which may differ in how they print, get
// the same results.
type oneRun struct {
	realEngine
	file *result.File
	code int // with which its commands exit
}

func (e *oneRun) Run(ctx context.Context, opt runner.Options) (_ *result.File, err error) {
	if e.file == nil {
		e.file, err = e.realEngine.Run(ctx, opt)
	}
	return e.file, err
}

// print returns the output of a command.
func (e *oneRun) print(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, e.code, run(e, args, streams{out: &out, err: &errs, env: func(string) string { return "" }}), errs.String())
	return out.String()
}

// failoverRun runs that scenario for all tests that read its report.
var failoverRun oneRun

// The READMEs show a scenario, and its real report without the last paragraph, which has the expectations and further commands.
func TestShownReportIsTodays(t *testing.T) {
	testflag.Long(t)
	scenario := shownScenario.FindStringSubmatch(read(repo.Path("README.md")))[1]
	pages := map[string]string{"en": repo.Path("README.md"), "zh": repo.Path("README.zh-CN.md")}
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("orders.yaml", []byte(scenario), 0o600))

	orders := oneRun{code: codeFail}
	for lang, page := range pages {
		require.Contains(t, read(page), scenario)
		require.Contains(t, read(page), "`mqsim run orders.yaml`")

		text := orders.print(t, "run", "orders.yaml", "--lang", lang)
		require.Contains(t, text, "acks=all", "the READMEs promise a tested fix")
		excerpt, _, _ := strings.CutLast(text, "\n\n")
		requireShown(t, page, shownExcerpt, excerpt+"\n")
	}
}

// The READMEs give the score of all blind runs, and that of current versions.
func TestReadmesQuoteTheBlindScores(t *testing.T) {
	row := regexp.MustCompile(`\*\*(\d+) of (\d+)\*\* \| \d+ % \| (\d+) of`)
	for _, score := range row.FindAllStringSubmatch(read(repo.Path("docs/accuracy.md")), -1)[:2] {
		for _, right := range []string{score[1], score[3]} {
			require.Contains(t, read(repo.Path("README.md")), right+" of "+score[2])
			require.Contains(t, read(repo.Path("README.zh-CN.md")), right+"/"+score[2])
		}
	}
}

// manualPage returns the path of a page below docs. The Chinese pages have the same file names, in one folder.
func manualPage(name, lang string) string {
	if lang == "zh" {
		return repo.Path("docs/zh/" + path.Base(name))
	}
	return repo.Path("docs/" + name)
}

// requireShown checks that a page has a report in the place that a pattern finds.
func requireShown(t *testing.T, page string, place *regexp.Regexp, report string) {
	t.Helper()
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	at := place.FindSubmatchIndex(text)
	require.NotNil(t, at, page)
	if testflag.Update() {
		require.NoError(t, os.WriteFile(page, []byte(string(text[:at[2]])+report+string(text[at[3]:])), 0o644))
		return
	}
	require.Equal(t, report, string(text[at[2]:at[3]]), "%s: go test ./cmd/internal/cli -run %s -update", page, t.Name())
}

// Both READMEs have the same commands, picture and pages.
func TestReadmesAgree(t *testing.T) {
	parts := map[string][]string{}
	for _, page := range []string{"README.md", "README.zh-CN.md"} {
		text, err := os.ReadFile(repo.Path(page))
		require.NoError(t, err)
		text = shownScenario.ReplaceAll(shownExcerpt.ReplaceAll(text, nil), nil)
		for _, block := range regexp.MustCompile("(?s)\n```(?:go)?\n(.*?)\n```").FindAllStringSubmatch(string(text), -1) {
			for line := range strings.Lines(block[1]) {
				command, _, _ := strings.Cut(line, " #")
				command, _, _ = strings.Cut(command, "// ")
				parts[page] = append(parts[page], strings.TrimSpace(command))
			}
		}
		for _, link := range regexp.MustCompile(`\]\((docs/[^)]+)\)`).FindAllStringSubmatch(string(text), -1) {
			parts[page] = append(parts[page], strings.Replace(path.Base(link[1]), ".zh-CN", "", 1))
		}
	}
	require.Greater(t, len(parts["README.md"]), 15)
	require.ElementsMatch(t, parts["README.md"], parts["README.zh-CN.md"])
}

// fewSeeds is an engine that repeats a run with one other seed at most.
type fewSeeds struct{ realEngine }

func (e fewSeeds) Run(ctx context.Context, opt runner.Options) (*result.File, error) {
	if opt.OtherSeeds != 0 {
		opt.OtherSeeds = 1
	}
	return e.realEngine.Run(ctx, opt)
}

// The commands that the READMEs and the page of formats show run as written, one after the other in one folder. Those over
// many seeds are left out, because they take long, and so is what serves until Ctrl-C.
func TestShownCommandsRun(t *testing.T) {
	testflag.Long(t)
	var shown []string
	leftOut := regexp.MustCompile("--seeds|mqsim (serve|play)")
	for _, page := range []string{"README.md", "deploy/archive/README.md", "docs/README.md", "docs/reference/formats.md"} {
		text, err := os.ReadFile(repo.Path(page))
		require.NoError(t, err)
		for _, line := range regexp.MustCompile(`(?m)^(?:go run \./cmd/)?mqsim .*$`).FindAllString(string(text), -1) {
			line, _, _ = strings.Cut(line, " #")
			if !leftOut.MatchString(line) {
				shown = append(shown, strings.Split(line, "&&")...)
			}
		}
	}
	require.Greater(t, len(shown), 12)
	example := []byte(read(repo.Path("examples/server.properties")))
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("examples", 0o700))
	require.NoError(t, os.WriteFile("examples/server.properties", example, 0o600))
	filetree.Git(t, ".", "init", "-q", "-b", "main")
	filetree.Git(t, ".", "add", ".")
	filetree.Git(t, ".", "commit", "-q", "-m", "the base of compare --against")
	done := map[string]bool{"mqsim run comparison": true, "mqsim run production-crash": true} // other tests run these
	for _, command := range shown {
		command = strings.TrimSpace(strings.TrimPrefix(command, "go run ./cmd/"))
		if done[command] { // several pages show it
			continue
		}
		done[command] = true
		args := splitCommand(command)
		var out, problems strings.Builder
		code := run(fewSeeds{}, args[1:], streams{out: &out, err: &problems, env: func(string) string { return "" }})
		want := codeOK
		if args[1] == "audit" || slices.Contains(args, "--what-if") { // the example has a finding, or fails an expectation
			want = codeFail
		}
		require.Equal(t, want, code, "%s\n%s", command, problems.String())
	}
}

// splitCommand returns the words of a command, of which one in double quotes may have spaces.
func splitCommand(command string) (words []string) {
	for _, word := range regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(command, -1) {
		words = append(words, strings.Trim(word, `"`))
	}
	return words
}
