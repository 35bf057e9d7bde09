package runner

import (
	"sync"

	"github.com/mqsim/mqsim/sim"
)

// memory holds the payload of all runs, nearly everything that they allocate. It is no part of the heap: there
// the collector would learn late that a run is over, and give pages back to the system that the next run needs
// again. A fresh page costs more than to fill it.
var memory chunks

// chunks are the memory of arenas. What a run gives back waits for the next one.
type chunks struct {
	mu   sync.Mutex
	free []sim.Chunk
	out  int // how many runs hold
}

func (m *chunks) take() sim.Chunk {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.out++
	n := len(m.free)
	if n == 0 {
		return sim.NewChunk(fresh(sim.ChunkSize))
	}
	c := m.free[n-1]
	m.free = m.free[:n-1]
	return c
}

func (m *chunks) give(free []sim.Chunk) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.out -= len(free)
	m.free = append(m.free, free...)
}

// size is how many bytes runs hold.
func (m *chunks) size() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return uint64(m.out) * sim.ChunkSize
}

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
