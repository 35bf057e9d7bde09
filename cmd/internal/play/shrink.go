//go:build !js

package play

import (
	"encoding/binary"
	"errors"
	"slices"
)

// Codes of the WebAssembly binary format.
const (
	wasmHeaderSize  = 8
	wasmDataSection = 11
	wasmI32Const    = 0x41
	wasmEnd         = 0x0b
)

var errModule = errors.New("the engine's WebAssembly module has an unexpected format")

// shrink rewrites a module so that it compresses better. It initializes the memory from
// one data segment: Go's linker omits runs of zeros by writing up to 100,000 segments, whose addresses compress far
// worse than the zeros do.
func shrink(module []byte) ([]byte, error) {
	r := &wasmReader{rest: module}
	for r.bytes(wasmHeaderSize); len(r.rest) > 0; {
		before := module[:len(module)-len(r.rest)]
		id, section := r.number(), r.bytes(r.number())
		if id != wasmDataSection {
			continue
		}
		memory, err := initialMemory(section)
		if err != nil {
			return nil, err
		}
		// The section has one active segment, at address 0.
		head := binary.AppendUvarint([]byte{1, 0, wasmI32Const, 0, wasmEnd}, uint64(len(memory)))
		size := binary.AppendUvarint([]byte{wasmDataSection}, uint64(len(head)+len(memory)))
		return slices.Concat(before, size, head, memory, r.rest), nil
	}
	return nil, errModule
}

// initialMemory returns the memory that a data section describes, up to its last segment.
func initialMemory(section []byte) (memory []byte, err error) {
	r := &wasmReader{rest: section}
	for range r.number() {
		// An address is a signed number, but a positive one reads the same as an unsigned one.
		mode, op, address, end := r.number(), r.number(), r.number(), r.number()
		data := r.bytes(r.number())
		if r.truncated || mode != 0 || op != wasmI32Const || end != wasmEnd {
			return nil, errModule
		}
		memory = append(memory, make([]byte, max(0, int(address)+len(data)-len(memory)))...)
		copy(memory[address:], data) // segments need not be in order
	}
	if memory == nil {
		return nil, errModule
	}
	return memory, nil
}

// wasmReader reads the binary format. After the end of its input it returns zero values.
type wasmReader struct {
	rest      []byte
	truncated bool
}

// number reads an unsigned LEB128 number.
func (r *wasmReader) number() uint64 {
	v, n := binary.Uvarint(r.rest)
	if n <= 0 {
		r.rest, r.truncated = nil, true
		return 0
	}
	r.rest = r.rest[n:]
	return v
}

func (r *wasmReader) bytes(n uint64) (data []byte) {
	if n > uint64(len(r.rest)) {
		r.rest, r.truncated = nil, true
		return nil
	}
	data, r.rest = r.rest[:n], r.rest[n:]
	return data
}
