package gate_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

func TestManualShowsTheExample(t *testing.T) {
	example, err := os.ReadFile("example_test.go")
	require.NoError(t, err)
	manual, err := os.ReadFile(repo.Path("docs/reference/go-api.md"))
	require.NoError(t, err)

	program := strings.NewReplacer("package gate_test", "package main", "func Example()", "func main()").Replace(string(example))
	_, block, _ := strings.Cut(string(manual), "```go\n")
	block, _, _ = strings.Cut(block, "```")
	require.Equal(t, program, block, "copy example_test.go to docs/reference/go-api.md")
}
