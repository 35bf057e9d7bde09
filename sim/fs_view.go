package sim

// View shows n bytes at off of the real file in a data directory, as a program sees them that mapped it:
// from the mapping where the system maps files (Linux, macOS), else by a positional read, in memory that the
// next call on the disk reuses. It is nil if the disk is kept in memory or the file has no such
// bytes. As a load through a mapping it is no call: it costs nothing and meets no fault.
func (f *File) View(off int64, n int) []byte {
	if !f.ok() || f.d.dir == nil || off < 0 || off+int64(n) > f.in.size {
		return nil
	}
	return f.d.dir.load(f.in, off, int64(n))
}

// Real says whether the file is kept in a data directory, so that View shows something.
func (f *File) Real() bool { return f.in != nil && f.d.dir != nil }
