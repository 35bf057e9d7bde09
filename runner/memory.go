package runner

import (
	"sync"

	"github.com/mqsim/mqsim/sim"
)

// stepPieces is the memory in which finished runs have recorded their steps, a quarter of all that a run allocates.
var stepPieces = sync.Pool{New: func() any { return new(sim.StepPiece) }}

func takeSteps() *sim.StepPiece {
	piece, _ := stepPieces.Get().(*sim.StepPiece) // the pool holds nothing else
	return piece
}

func discardSteps(w *sim.World) {
	for _, piece := range w.DiscardSteps() {
		stepPieces.Put(piece)
	}
}
