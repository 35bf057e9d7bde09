package sim

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
)

const (
	noiseStarts = 64 << 10 // pieces begin at any byte of the first 64 KiB
	pieceSize   = 4 << 10
	idSize      = 8
)

// noise is what bodies are cut from. To copy and to compare it takes a fraction of the time of drawing
// every word, and a run does so three times for each message.
var noise = func() []byte {
	t := make([]byte, 0, noiseStarts+pieceSize)
	for x := uint64(0); len(t) < cap(t); x += golden {
		t = binary.LittleEndian.AppendUint64(t, splitmix(x))
	}
	return t
}()

// piece is the part of a body's stream that belongs to key.
func piece(key uint64) []byte { return noise[key>>48:][:pieceSize] }

// pieceKey is the key of a body's first piece; splitmix leads to the next. The multiplication spreads
// neighbours: 40,000 messages of one producer in a row have as many streams. Of two others one pair in
// 65,536 shares its stream, and only the id tells them apart.
func pieceKey(id MsgID) uint64 { return uint64(id) * golden }

// FillBody makes dst the body of id: the id (8 bytes, big endian, cut if dst is shorter), then a
// pseudo-random stream that depends on the id alone.
func FillBody(dst []byte, id MsgID) { fillBodyFrom(dst, id, 0) }

// fillBodyFrom fills dst with the body of id from an offset on.
func fillBodyFrom(dst []byte, id MsgID, from int) {
	if from < idSize {
		var b [idSize]byte
		binary.BigEndian.PutUint64(b[:], uint64(id))
		dst, from = dst[copy(dst, b[from:]):], idSize
	}
	from -= idSize
	for key := pieceKey(id); len(dst) > 0; key = splitmix(key) {
		dst = dst[copy(dst, piece(key)[min(from, pieceSize):]):]
		from = max(from-pieceSize, 0)
	}
}

// SealSize is what Seal takes of a body.
const SealSize = 16

// Seal makes a body of what an outside client sends: it fills the first SealSize bytes so that id is that of the body, whatever
// the others are.
func Seal(body []byte, id MsgID) {
	binary.BigEndian.PutUint64(body, uint64(id))
	binary.BigEndian.PutUint64(body[8:], seal(id, body[SealSize:]))
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func seal(id MsgID, data []byte) uint64 {
	return splitmix(pieceKey(id) ^ uint64(crc32.Checksum(data, castagnoli)))
}

// BodyID is the id of a body; false if the bytes are not exactly the body of that id, or too few
// to hold one. A body of 8 bytes is nothing but an id, and every one of them is right; from 16 on
// a flipped bit does not pass.
func BodyID(body []byte) (MsgID, bool) {
	id, ok := generatedID(body)
	return id, ok || (len(body) >= SealSize && binary.BigEndian.Uint64(body[8:]) == seal(id, body[SealSize:]))
}

// generatedID is BodyID for the bodies that FillBody makes.
func generatedID(body []byte) (MsgID, bool) {
	if len(body) < idSize {
		return 0, false
	}
	id := MsgID(binary.BigEndian.Uint64(body))
	return id, checkStream(body[idSize:], id)
}

// BodyID is the id of the body that r is, as the function of that name says. Extents are immutable, so a
// body that was found right, or was packed, is not compared again, whoever reads it.
func (a *Arena) BodyID(r Ref) (MsgID, bool) {
	if r.Len < idSize {
		return 0, false
	}
	c, key := a.chunks[r.Chunk], rangeKey(r.Off, r.Len)
	if id, ok := c.packedID(r); ok {
		return id, true
	}
	b := a.Peek(r)
	i, found := c.checked.at(key)
	if found {
		return MsgID(binary.BigEndian.Uint64(b)), true
	}
	id, ok := BodyID(b)
	if ok {
		c.checked.insert(i, key)
	}
	return id, ok
}

// CheckBody says whether body is exactly what FillBody makes for id at this length.
func CheckBody(body []byte, id MsgID) bool {
	if len(body) < idSize {
		return bytes.HasPrefix(binary.BigEndian.AppendUint64(nil, uint64(id)), body)
	}
	return MsgID(binary.BigEndian.Uint64(body)) == id && checkStream(body[idSize:], id)
}

// checkStream looks at what follows the id.
func checkStream(rest []byte, id MsgID) bool {
	for key := pieceKey(id); ; key = splitmix(key) {
		n := min(pieceSize, len(rest))
		if !bytes.Equal(rest[:n], piece(key)[:n]) {
			return false
		}
		if rest = rest[n:]; len(rest) == 0 {
			return true
		}
	}
}
