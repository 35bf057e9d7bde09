package log

// Bookmark is how far Peek has read a log. The zero value is its start.
type Bookmark struct{ base, position int64 }

// Peek visits the batches after a bookmark and advances it. It is for observers: it takes no time and meets no fault.
// A bookmark is invalid once the log has been truncated or cleaned.
func (l *Log) Peek(at *Bookmark, visit func(c *Cursor)) {
	for _, s := range l.segments {
		if s.base < at.base {
			continue
		}
		if s.base > at.base {
			*at = Bookmark{base: s.base}
		}
		for c := NewCursor(s.arena, s.file.Peek(at.position, s.file.Size())); c.Next(); {
			at.position += c.Header.Size()
			visit(&c)
		}
	}
}
