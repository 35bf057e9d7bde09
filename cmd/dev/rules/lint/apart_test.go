package lint

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// apart says what a package must not know, not even through a third one: machines that are tested alone know no process, and
// queues of one type know none of another.
var apart = map[string][]string{
	"rabbitmq/fifo":    {"rabbitmq/erlang"},
	"rabbitmq/osiris":  {"rabbitmq/erlang"},
	"rabbitmq/classic": {"rabbitmq/quorum", "rabbitmq/stream", "rabbitmq/channel"},
	"rabbitmq/quorum":  {"rabbitmq/classic", "rabbitmq/stream", "rabbitmq/channel"},
	"rabbitmq/stream":  {"rabbitmq/classic", "rabbitmq/quorum", "rabbitmq/channel"},
}

func TestPartsAreApart(t *testing.T) {
	const models = "github.com/mqsim/mqsim/models/"
	out, err := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Deps " "}}`, models+"rabbitmq/...").Output()
	require.NoError(t, err)
	found := 0
	for _, line := range strings.Split(string(out), "\n") {
		name, deps, _ := strings.Cut(line, " ")
		name = strings.TrimPrefix(name, models)
		for _, other := range apart[name] {
			found++
			require.False(t, slices.Contains(strings.Fields(deps), models+other), "%s knows %s", name, other)
		}
	}
	require.Equal(t, 11, found, "a package has another name")
}
