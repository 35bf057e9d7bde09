package sim

import "slices"

// Contents is what a file held when it was read. It refers to the arena, so it takes little memory whatever its length.
type Contents struct {
	arena *Arena
	ext   extents
	buf   []byte
}

// NewContents returns the contents of a file that consists of the given extents.
func NewContents(a *Arena, refs ...Ref) *Contents {
	c := &Contents{arena: a}
	for _, r := range refs {
		c.ext.push(c.ext.end(), r)
	}
	return c
}

// Contents reads the whole file in one call, or in none if it is empty.
func (f *File) Contents() (*Contents, error) {
	if f.Size() == 0 {
		return NewContents(&f.d.w.Arena), nil
	}
	refs, err := f.Read(0, int(f.Size()), nil)
	return NewContents(&f.d.w.Arena, refs...), err
}

// Len is the number of bytes.
func (c *Contents) Len() int { return int(c.ext.end()) }

// Bytes returns n bytes from an offset on, or as many as there are. The next call overwrites them.
func (c *Contents) Bytes(from, n int) []byte {
	c.buf = c.Append(c.buf[:0], from, n)
	return c.buf
}

// Append appends to dst what Bytes returns.
func (c *Contents) Append(dst []byte, from, n int) []byte {
	n = max(0, min(n, c.Len()-from))
	dst = slices.Grow(dst, n)[:len(dst)+n]
	c.ext.scan(int64(from), int64(from+n)).copyOut(c.arena, dst[len(dst)-n:])
	return dst
}
