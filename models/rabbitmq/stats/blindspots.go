package stats

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// This file records where a run has reached something that the model does not simulate.

// BlindSpots is the evidence for the caveats of a run.
type BlindSpots struct {
	// Declarations lists what real nodes would write to disk only some time after they have confirmed it.
	Declarations []Declaration
	// Damaged lists the nodes that have started although their indexes, logs or metadata were damaged.
	Damaged []*sim.Host
}

// Declaration is the creation of a durable queue in Mnesia, or of one member of a Raft group.
type Declaration struct {
	At    sim.Time
	Queue string
	// Member is the node of the new member; nil for a record of Mnesia.
	Member *sim.Host
}

// NoteDeclaration records a Declaration that happens now.
func (s *Stats) NoteDeclaration(queue string, member *sim.Host) {
	s.Declarations = append(s.Declarations, Declaration{s.w.Now(), queue, member})
}

// NoteDamagedStart records that a node has started from damaged files.
func (s *Stats) NoteDamagedStart(node *sim.Host) {
	if !slices.Contains(s.Damaged, node) {
		s.Damaged = append(s.Damaged, node)
	}
}
