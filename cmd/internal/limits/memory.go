package limits

import (
	"math"
	"runtime/debug"
	"strconv"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// memory is the memory that this process can have. The zero value means that it is not known.
type memory struct {
	bytes  int64
	source i18n.Msg // a phrase with a place for the size
}

// detectUlimit returns what the limits of ulimit leave. No swap softens them: beyond them the Go runtime crashes.
func detectUlimit() (m memory) {
	addresses, data := ulimitRoom()
	m.lower(addresses, i18n.Msg("the %s that ulimit -v leaves"))
	m.lower(data, i18n.Msg("the %s that ulimit -d leaves"))
	return m
}

// detectMemory returns the lowest limit that applies.
func detectMemory() memory {
	m := detectUlimit()
	if bytes, err := memlimit.FromSystem(); err == nil {
		m.lower(bytes, i18n.Msg("the %s of this machine"))
	}
	if bytes, err := memlimit.FromCgroup(); err == nil {
		m.lower(bytes, i18n.Msg("the %s of this container"))
	}
	if strconv.IntSize == 32 {
		m.lower(3<<30, i18n.Msg("the %s that a 32-bit program can address"))
	}
	m.lower(uint64(debug.SetMemoryLimit(-1)), i18n.Msg("the %s that GOMEMLIMIT allows"))
	return m
}

func (m *memory) lower(bytes uint64, source i18n.Msg) {
	if bytes > 0 && bytes < math.MaxInt64 && (m.bytes == 0 || int64(bytes) < m.bytes) {
		m.bytes, m.source = int64(bytes), source
	}
}

// FirstHeap is the garbage that any heap has room for.
const FirstHeap = 96 << 20

// programBytes is the resident memory of the program outside its heap.
const programBytes = 48 << 20

// usable is what the heap may take. The rest is for the program itself and for other programs.
func (m memory) usable() int64 { return m.bytes - max(m.bytes/5, min(programBytes, m.bytes/2)) }

// peakOf is the resident memory of a process whose runs hold some bytes: the program, the runs and their garbage. With less
// room for garbage than that, the collector takes most of the CPU time.
func peakOf(held int64) int64 { return programBytes + held + min(held, FirstHeap+held/10) }

// forRuns is the most that runs may hold, so that they and their garbage fit into the usable memory. It inverts peakOf.
func (m memory) forRuns() int64 { return max(m.usable()/2, (m.usable()-FirstHeap)/11*10) }

// safe is the memory that a named rate aims at. It leaves room for what no estimate knows, such as how many messages a
// fault delays or duplicates.
func (m memory) safe() int64 { return m.forRuns() / 3 * 2 }

func (m memory) text() i18n.Text { return i18n.Textf(m.source, bytesOf(m.bytes)) }
