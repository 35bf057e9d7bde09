package erlang

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Hundreds of consumers of hundreds of queues are more than 65,536 channels of a node. Each is found under its own number.
func TestManyProcesses(t *testing.T) {
	n := &VM{}
	list := make([]Process, 100_000)
	for i := range list {
		n.Spawn(&list[i], nil, "channel")
	}
	for i := range list {
		require.Same(t, &list[i], n.find(list[i].Pid))
	}
}

// quietNode ignores the end of a process.
type quietNode struct{ Env }

func (quietNode) ProcessDown(wire.Down) {}

// An application may open a channel for each message. Streams deduplicate by its pid, so none may come again.
func TestPidsDoNotRepeat(t *testing.T) {
	n := &VM{env: quietNode{}, deadPids: map[wire.Pid]bool{}}
	seen := map[wire.Pid]bool{}
	for i := range 70_000 {
		pr := n.Spawn(new(Process), nil, "channel")
		require.False(t, seen[pr.Pid], "process %d", i)
		seen[pr.Pid] = true
		pr.Exit(false, false)
	}
}
