package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The test of this package has two gaps: it never passes the quorum itself, nor a replica that is down.
var toy = map[string]string{
	"go.mod":  "module toy\n\ngo 1.26\n",
	scopeFile: "- {package: vote, files: [vote.go]}\n",
	page:      "before\n" + tableHead + "| stale |\nafter\n",
	"vote/vote.go": `package vote

func Won(up []bool, quorum int) bool {
	votes := 0
	for i := 0; i != len(up); i = i + 1 {
		if !up[i] {
			continue
		}
		votes++
	}
	return votes >= min(quorum, len(up))
}
`,
	"vote/vote_test.go": `package vote

import "testing"

func TestWon(t *testing.T) {
	if !Won([]bool{true, true}, 1) {
		t.Fail()
	}
}
`,
}

func write(t *testing.T, root, name, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o644))
}

func TestCampaignAndSample(t *testing.T) {
	testflag.Long(t)
	root := t.TempDir()
	for name, text := range toy {
		write(t, root, name, text)
	}
	const reasons, survivors = home + "/reasons/vote.txt", "\tWon: !up[i]: never\n\tWon: votes >= min(quorum, len(up)): >\n"
	write(t, root, reasons, "It is said to change nothing.\n\tWon: gone: never\n")
	err := run(root, nil, options{})
	require.Error(t, err)
	require.Equal(t, []string{
		"vote.go:6: unreached\tWon: !up[i]: never",
		"vote.go:11: unreached\tWon: votes >= min(quorum, len(up)): >",
		"vote.go:11: unnoticed\tWon: min(quorum, len(up)): max",
		"caught or gone\tWon: gone: never",
	}, strings.Split(err.Error(), "\n")[1:], "the endless loop of i = i is caught")
	failed, err := os.ReadFile(filepath.Join(root, page))
	require.NoError(t, err)
	require.Contains(t, string(failed), "| 2 | 3 | 40 % |", "a failed campaign publishes its survivors as open")

	write(t, root, reasons, "open\n"+survivors+"It is said to change nothing.\n\tWon: min(quorum, len(up)): max\n")
	require.NoError(t, run(root, []string{"./vote"}, options{keep: true}))
	text, err := os.ReadFile(filepath.Join(root, page))
	require.NoError(t, err)
	require.Equal(t, "before\n"+tableHead+"| `vote` | 5 | 1 | 2 | 2 | 50 % |\n| all | 5 | 1 | 2 | 2 | 50 % |\nafter\n", string(text))

	write(t, root, "vote/vote.go", strings.Replace(toy["vote/vote.go"], "i = i + 1", "i++", 1)+"\nfunc Untested(n int) bool { return n > 0 }\n")
	require.NoError(t, run(root, nil, options{mutants: 9}), "new mutants wait for a campaign")
	write(t, root, "vote/vote_test.go", strings.Replace(toy["vote/vote_test.go"], "t.Fail()", "t.Log()", 1))
	require.ErrorContains(t, run(root, nil, options{mutants: 9}), "TestWon no longer catches Won: votes >= min(quorum, len(up)): negated")
}

func TestPageHasTheRecordedScores(t *testing.T) {
	root := repo.Path(".")
	scopes, err := readScopes(root)
	require.NoError(t, err)
	want, err := scoredPage(root, scopes)
	require.NoError(t, err)
	got, err := os.ReadFile(filepath.Join(root, page))
	require.NoError(t, err)
	require.Equal(t, string(want), string(got), "run make mutants")
}

func TestDrawKeepsItsOrderWhenOtherItemsComeAndGo(t *testing.T) {
	same := func(s string) string { return s }
	all := strings.Fields("a b c d e f g h")
	order := draw(all, 9, "1", same)
	require.Equal(t, order[1:4], draw(order[1:], 3, "1", same))
	require.NotEqual(t, order, draw(all, 9, "2", same))
}
