package node

import "github.com/mqsim/mqsim/models/internal/consensus"

// Broken are rules that a test breaks on purpose, one at a time, to see that the checks around the engine notice
// it. Nothing that a user can write sets them.
type Broken struct {
	NoGuard bool // confirms leave a node that ought to pause
	NoPause bool // a minority goes on under pause_minority
	Raft    consensus.Broken
}
