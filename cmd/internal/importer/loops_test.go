package importer

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// A loop yields all of its topics, or else the reading says that it has reached a limit.
func TestLoopsDropNoTopicSilently(t *testing.T) {
	testflag.Long(t)
	const create, task = "kafka-topics.sh --create --topic t$i", "- hosts: all\n  tasks:\n  - kafka_topic: {name: 't{{ item }}'}\n    "
	for name, loop := range map[string]string{
		"for.sh":       "for ((i = 0; i < %d; i++)); do " + create + "; kafka-topics.sh --list; done",
		"while.sh":     "i=0\nwhile [ $i -lt %d ]; do " + create + "; i=$((i+1)); done",
		"main.tf":      "resource \"kafka_topic\" \"t\" {\n count = %d\n name = \"t${count.index}\"\n}",
		"range.yml":    task + "loop: '{{ range(%d) | list }}'",
		"sequence.yml": task + "with_sequence: count=%d",
	} {
		for _, n := range []int{1500, source.MaxElements + 1} {
			inv, err := Read([]File{{"server.properties", []byte("broker.id=1")}, {name, fmt.Appendf(nil, loop+"\n", n)}}, Options{})
			require.NoError(t, err, name)
			c := inv.Clusters[0]
			overLimit := slices.ContainsFunc(c.Reading.Unread, func(o Omission) bool { return o.OverLimit })
			require.Equal(t, n > source.MaxElements, overLimit, "%s with %d", name, n)
			require.True(t, overLimit || len(c.Declared) == n, "%s yields %d of %d", name, len(c.Declared), n)
		}
	}
}

func TestEndlessLoopReachesNoLimit(t *testing.T) {
	inv, err := Read([]File{{"topics.sh", []byte("while true; do kafka-topics.sh --create --topic t; kafka-topics.sh --list; sleep 9; done\n")}}, Options{})
	require.NoError(t, err)
	require.Empty(t, inv.Clusters[0].Reading.Unread)
}
