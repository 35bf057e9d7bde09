package zk

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Knows says whether a file is a transaction log of ZooKeeper, or a folder holds some; "" if not.
func Knows(fsys fs.FS, name string) string {
	info, err := fs.Stat(fsys, name)
	switch {
	case err != nil:
		return ""
	case info.IsDir():
		if len(logsOf(fsys, name)) > 0 {
			return "ZooKeeper data directory"
		}
		return ""
	case strings.HasPrefix(path.Base(name), logPrefix) && isLog(fsys, name):
		return "ZooKeeper transaction log"
	}
	return ""
}

// logsOf are the transaction logs of a folder, oldest first.
func logsOf(fsys fs.FS, dir string) []string {
	files, err := fs.ReadDir(fsys, dir)
	if err != nil {
		return nil
	}
	var names, out []string
	for _, f := range files {
		names = append(names, f.Name())
	}
	for _, first := range logZxids(names) {
		if name := path.Join(dir, fmt.Sprintf("%s%x", logPrefix, first)); isLog(fsys, name) {
			out = append(out, name)
		}
	}
	return out
}

func isLog(fsys fs.FS, name string) bool {
	f, err := fsys.Open(name)
	if err != nil {
		return false
	}
	var magic [4]byte
	_, err = f.Read(magic[:])
	return f.Close() == nil && err == nil && binary.BigEndian.Uint32(magic[:]) == logMagic
}

// Inspect prints the transactions of a log, or of all logs of a folder: what was created, set and deleted, with the data as text.
func Inspect(in *models.Inspection) (damaged int, err error) {
	names := []string{in.Path}
	if info, err := fs.Stat(in.FS, in.Path); err != nil {
		return 0, err
	} else if info.IsDir() {
		names = logsOf(in.FS, in.Path)
	}
	for _, name := range names {
		b, err := fs.ReadFile(in.FS, name)
		if err != nil {
			return damaged, err
		}
		var out bytes.Buffer
		if name != in.Path {
			fmt.Fprintf(&out, "%s\n", path.Base(name))
		}
		damaged += list(&out, b, in.Max, in.Lang)
		if _, err := in.Out.Write(out.Bytes()); err != nil {
			return damaged, err
		}
	}
	return damaged, nil
}

// list writes a line for each transaction. A log may end with zeros, which ZooKeeper writes ahead.
func list(out *bytes.Buffer, b []byte, most int, lang string) (damaged int) {
	n := 0
	for off := min(logHeaderLen, len(b)); len(bytes.TrimLeft(b[off:], "\x00")) > 0; n++ {
		t, size, err := decodeRecord(b[off:])
		if err != nil {
			fmt.Fprintln(out, i18n.Sprintf(lang, "damaged at byte %d: no complete transaction follows", off))
			damaged++
			break
		}
		if most == 0 || n < most {
			fmt.Fprintf(out, "zxid 0x%x session 0x%x %s\n", t.zxid, t.session, t.text())
		}
		off += size
	}
	if most > 0 && n > most {
		fmt.Fprintf(out, "... %d more\n", n-most)
	}
	return damaged
}

// text is a transaction as one would type it in ZooKeeper's shell.
func (t *txn) text() string {
	out := t.op.String()
	if t.path != "" {
		out += " " + t.path
	}
	if t.ephemeral {
		out += " (ephemeral)"
	}
	switch {
	case len(t.data) == 0:
	case utf8.Valid(t.data):
		out += " " + string(t.data)
	default:
		out += fmt.Sprintf(" %d bytes", len(t.data))
	}
	if len(t.paths) > 0 {
		out += " deletes " + strings.Join(t.paths, ", ")
	}
	for i := range t.ops {
		out += "; " + t.ops[i].text()
	}
	return out
}
