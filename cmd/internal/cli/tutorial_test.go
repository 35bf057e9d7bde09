package cli

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

const tutorialFile = "scenarios/orders.yaml"

var (
	fencedBlock   = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	lineComment   = regexp.MustCompile(`(?m) +# .*$`)
	shownExitCode = regexp.MustCompile(`# (?:exits with|退出码为) (\d)`)
)

// codeBlock is a fenced block of a page.
type codeBlock struct{ kind, text string }

// tutorialClaim is what the tutorial's prose says about one mqsim command.
type tutorialClaim struct {
	prints  []string // patterns for its English output, with each run of white space as one space
	excerpt string   // a pattern for the part of its output that the pages show
	flags   []string // added to skip work that the claim does not need
}

// tutorialClaims has an entry for each mqsim command of the tutorial, in order.
var tutorialClaims = []tutorialClaim{
	{}, // new
	{flags: []string{"--advice=off"}, prints: []string{`Kafka .* is killed.*RocketMQ .* is killed.*RabbitMQ .* is killed`, `EXPECTATIONS \d+ met Details`}},
	{prints: []string{`orders.yaml: ok`}},
	{
		prints: []string{
			`worst of 10 seeds;`, `went on acknowledging messages by itself`, `acks=all in the producers( \S+%){2}( \S+ s){2} 0 `, `✗ kafka: problems == 0`,
		},
		excerpt: `(?s)\n\n(kafka ?[(（].*orders\.yaml:\d+\n)`,
	},
	{prints: []string{`after kafka \d+% \d+% 2\d s 2\d s 0 0 `, `request.timeout.ms=10000 in the`, `EXPECTATIONS 1 met`}}, // the partition lasts 20 s
	{prints: []string{`^No acknowledged message was lost`, `isolated crash`, `: mqsim run \S+ --case [^:]+$`}, excerpt: `(?s)(.*)`},
	{prints: []string{`^REGRESSION`, `problems == 0 was \d+`, `producer.acks all -> 1`,
		`kafka ✓ [^─]* s ✗ \d+ \(was 0\) 0 `, `case isolated [^─]* s ✗ \d+ \(was 0\) 0 `, `if a broker crashes, messages are lost`}},
	{prints: []string{`^OK`, `judged by its expectations alone`}, excerpt: `(?s)\n\n(  brokers\n.*?(?:alone\.|判定。)\n)`},
}

// Both tutorials have the same commands, exit codes and edits, so TestTutorialWorks follows only the English one.
func TestTutorialsAgree(t *testing.T) {
	english := withoutLanguage(parseBlocks(read(manualPage("tutorial.md", "en"))))
	require.NotEmpty(t, english)
	require.Equal(t, english, withoutLanguage(parseBlocks(read(manualPage("tutorial.md", "zh")))))
}

// A reader who follows the tutorial in an empty folder gets the exit codes and the reports that it shows.
func TestTutorialWorks(t *testing.T) {
	testflag.Long(t)
	filetree.RequireGit(t)
	t.Chdir(t.TempDir())

	reader := tutorialReader{claims: tutorialClaims}
	for _, block := range parseBlocks(read(manualPage("tutorial.md", "en"))) {
		switch block.kind {
		case "sh":
			for line := range strings.Lines(block.text) {
				reader.runLine(t, strings.TrimSpace(line))
			}
		case "yaml", "diff":
			editTutorialFile(t, block)
		default:
			require.Equal(t, "text", block.kind)
		}
	}

	require.Empty(t, reader.claims, "the tutorial has fewer commands than claims")
}

func parseBlocks(page string) (blocks []codeBlock) {
	for _, match := range fencedBlock.FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, codeBlock{kind: match[1], text: match[2]})
	}
	return blocks
}

// editTutorialFile applies a diff of one line, replaces the file with a whole scenario, or appends other keys.
// A block whose first line is a comment with a path is a file of its own.
func editTutorialFile(t *testing.T, block codeBlock) {
	t.Helper()
	if name, isOther := strings.CutPrefix(strings.SplitN(block.text, "\n", 2)[0], "# "); isOther {
		require.NoError(t, os.WriteFile(name, []byte(block.text), 0o600))
		return
	}

	data, err := os.ReadFile(tutorialFile)
	require.NoError(t, err)

	text := string(data)
	switch {
	case block.kind == "diff":
		removed, added, _ := strings.Cut(strings.TrimPrefix(block.text, "-"), "+")
		require.Equal(t, 1, strings.Count(text, removed), "%q in\n%s", removed, text)
		text = strings.Replace(text, removed, added, 1)
	case strings.HasPrefix(block.text, "name:"):
		text = block.text
	default:
		text += block.text
	}

	require.NoError(t, os.WriteFile(tutorialFile, []byte(text), 0o600))
}

// tutorialReader runs the tutorial's commands in the working directory.
type tutorialReader struct {
	claims   []tutorialClaim // of the commands that are still to come
	excerpts int             // how many it has checked
}

func (r *tutorialReader) runLine(t *testing.T, line string) {
	t.Helper()
	words := splitCommand(lineComment.ReplaceAllString(line, ""))
	switch words[0] {
	case "git":
		filetree.Git(t, ".", words[1:]...)
	case "cd":
		t.Chdir(words[1])
	case "mkdir":
		require.NoError(t, os.Mkdir(words[1], 0o755))
	default:
		require.Equal(t, "mqsim", words[0])
		r.runMqsim(t, line, words[1:])
	}
}

// runMqsim checks a command against the exit code in its comment, and against the next claim.
func (r *tutorialReader) runMqsim(t *testing.T, line string, args []string) {
	t.Helper()
	require.NotEmpty(t, r.claims, "%s has no claim", line)
	claim := r.claims[0]
	r.claims = r.claims[1:]

	var simulator engine = realEngine{}
	if claim.excerpt != "" && args[0] == "run" { // both languages print the same run
		simulator = &oneRun{}
	}

	wantCode := "0"
	if match := shownExitCode.FindStringSubmatch(line); match != nil {
		wantCode = match[1]
	}

	printIn := func(lang string) string {
		var out, errs strings.Builder
		to := streams{out: &out, err: &errs, env: func(string) string { return "" }}
		code := run(simulator, slices.Concat(args, claim.flags, []string{"--lang", lang}), to)
		require.Equal(t, wantCode, fmt.Sprint(code), "%s\n%s%s", line, out.String(), errs.String())
		require.Empty(t, errs.String(), line)
		return out.String()
	}

	printed := map[string]string{"en": printIn("en")}
	english := strings.Join(strings.Fields(printed["en"]), " ")
	for _, pattern := range claim.prints {
		require.Regexp(t, pattern, english, line)
	}
	if claim.excerpt == "" {
		return
	}

	r.excerpts++
	if args[0] == "run" || testflag.Exhaustive() || testflag.Update() { // compare would measure all rates again
		printed["zh"] = printIn("zh")
	}
	place := regexp.MustCompile(fmt.Sprintf("(?s)(?:.*?```text\n){%d}(.*?)```", r.excerpts))
	for lang, out := range printed {
		excerpt := regexp.MustCompile(claim.excerpt).FindStringSubmatch(out)
		require.NotNil(t, excerpt, "%s in %s", line, lang)
		requireShown(t, manualPage("tutorial.md", lang), place, excerpt[1])
	}
}
