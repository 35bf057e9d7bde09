package osiris

// Peek visits the messages of the chunks from the one with an offset on. It is for observers: it takes no time and meets
// no fault.
func (l *Log) Peek(offset uint64, visit func(offset uint64, body []byte)) {
	var b []byte
	for _, p := range l.chunks[l.chunkAt(offset):] {
		b = b[:0]
		for _, r := range p.seg.file.Peek(p.at, p.at+int64(p.size)) {
			b = append(b, l.arena.Bytes(r)...)
		}
		next := p.id
		_ = check(b, func(from, n int) { // a damaged chunk has no messages
			if body, ok := decodeHead(b[from:from+n], &Entry{}); ok {
				visit(next, b[from+body:from+n])
			}
			next++
		})
	}
}
