package sim

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"sort"
)

// This file stores the steps of a run. Few of them are ever read, so older ones can be packed or forgotten.

const (
	pieceBits = 16 // a piece has a megabyte
	blockSize = 128
)

// StepPiece is memory for recorded steps.
type StepPiece [1 << pieceBits]Step

// lineage is the record of steps. It lies in pieces, so that it grows without being copied.
type lineage struct {
	last    *StepPiece // that of the last piece
	n       uint32     // steps, with the first one, which is none
	pieces  []storedSteps
	thinned int               // the pieces that are packed or forgotten
	spare   []*StepPiece      // their memory
	source  func() *StepPiece // see World.StepSource
	cues    []Cue

	// The packed block that was read last, and its number plus one.
	block   [blockSize]Step
	blockAt uint32
	nowhere Step // takes the changes to a step that was thinned
}

// storedSteps holds the steps of one piece in full, packed, or not at all.
type storedSteps struct {
	full   *StepPiece
	blocks [][]byte
	// Once it is thinned, the times of its first step and of the first step of the next piece.
	from, to Time
}

func (l *lineage) grow() {
	switch n := len(l.spare) - 1; {
	case n >= 0:
		l.last, l.spare = l.spare[n], l.spare[:n]
	case l.source != nil:
		l.last = l.source()
	default:
		l.last = new(StepPiece)
	}
	l.pieces = append(l.pieces, storedSteps{full: l.last})
}

func (l *lineage) add(s Step) uint32 {
	i := l.n
	if i%(1<<pieceBits) == 0 {
		l.grow()
	}
	l.last[i%(1<<pieceBits)] = s
	l.n++
	return i
}

// at returns the present step for a change. Between events that is step 0, which may have been thinned.
func (l *lineage) at(i uint32) *Step {
	if full := l.pieces[i>>pieceBits].full; full != nil {
		return &full[i%(1<<pieceBits)]
	}
	return &l.nowhere
}

// Step returns a recorded step. Of a forgotten one it knows only a time that keeps the steps in order.
func (w *World) Step(i uint32) Step {
	l, within := w.K.lineage, i%(1<<pieceBits)
	p := &l.pieces[i>>pieceBits]
	switch {
	case p.full != nil:
		return p.full[within]
	case p.blocks == nil:
		return Step{At: p.to}
	case l.blockAt != i/blockSize+1:
		l.blockAt = i/blockSize + 1
		unpackSteps(l.block[:], p.blocks[within/blockSize], i-i%blockSize)
	}
	return l.block[i%blockSize]
}

// ThinSteps frees the memory of the steps before an instant, a piece at a time. It packs the pieces of the periods that
// are needed to about a third, and forgets the others. It must be called between events.
func (w *World) ThinSteps(before Time, needed func(from, to Time) bool) {
	l := w.K.lineage
	for ; l.thinned+1 < len(l.pieces) && l.pieces[l.thinned+1].full[0].At < before; l.thinned++ {
		p := &l.pieces[l.thinned]
		p.from, p.to = p.full[0].At, l.pieces[l.thinned+1].full[0].At
		if needed(p.from, p.to) {
			p.blocks = packPiece(p.full, uint32(l.thinned)<<pieceBits)
		}
		l.spare, p.full = append(l.spare, p.full), nil
	}
}

// HasSteps reports whether the run records steps and has forgotten none from one instant to another.
func (w *World) HasSteps(from, to Time) bool {
	l := w.K.lineage
	if l == nil {
		return false
	}
	for i := sort.Search(l.thinned, func(i int) bool { return l.pieces[i].to >= from }); i < l.thinned && l.pieces[i].from <= to; i++ {
		if l.pieces[i].blocks == nil {
			return false
		}
	}
	return true
}

// DiscardSteps ends the recording, and returns its memory for reuse. It must be called between events.
func (w *World) DiscardSteps() (pieces []*StepPiece) {
	l := w.K.lineage
	if l == nil {
		return nil
	}
	w.K.lineage, pieces = nil, l.spare
	for _, p := range l.pieces[l.thinned:] {
		pieces = append(pieces, p.full)
	}
	return pieces
}

// kindRotation moves the bits that mark the world's own kinds to the low end, which makes most kinds one byte.
const kindRotation = 4

// packPiece encodes steps, of which the first has a number, as varints in blocks that can each be read alone.
func packPiece(steps *StepPiece, first uint32) [][]byte {
	blocks := make([][]byte, 0, len(steps)/blockSize)
	var b []byte
	var previous Time
	for i, s := range steps[:] {
		b = binary.AppendUvarint(b, uint64(s.At-previous))
		b = binary.AppendUvarint(b, uint64(first+uint32(i)-s.By))
		b = binary.AppendUvarint(b, uint64(s.Node))
		b = binary.AppendUvarint(b, uint64(bits.RotateLeft16(s.Kind, kindRotation)))
		previous = s.At
		if (i+1)%blockSize == 0 {
			blocks, b, previous = append(blocks, bytes.Clone(b)), b[:0], 0
		}
	}
	return blocks
}

// unpackSteps decodes one block of packPiece.
func unpackSteps(steps []Step, b []byte, first uint32) {
	next := func() uint64 {
		v, n := binary.Uvarint(b)
		b = b[n:]
		return v
	}
	var at Time
	for i := range steps {
		at += Time(next())
		steps[i] = Step{At: at, By: first + uint32(i) - uint32(next()), Node: NodeID(next()), Kind: bits.RotateLeft16(uint16(next()), -kindRotation)}
	}
}
