package sourcedigest

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestOnlyCodeCounts(t *testing.T) {
	digest := func(edit func(fstest.MapFS)) string {
		files := fstest.MapFS{"sim/a.go": {Data: []byte("package sim\n\n// A is one.\nconst A = 1 // one\n")}}
		edit(files)
		d, err := Of(files)
		require.NoError(t, err)
		return d
	}
	put := func(name, text string) func(fstest.MapFS) {
		return func(files fstest.MapFS) { files[name] = &fstest.MapFile{Data: []byte(text)} }
	}
	same := digest(func(fstest.MapFS) {})
	require.Len(t, same, 12)
	for why, edit := range map[string]func(fstest.MapFS){
		"line ends of Windows": put("sim/a.go", "package sim\r\n\r\n// A is one.\r\nconst A = 1 // one\r\n"),
		"a comment":            put("sim/a.go", "package sim\n\n// A is the first number.\n//\n// It is odd.\nconst A = 1 // one\n"),
		"a trailing comment":   put("sim/a.go", "package sim\n\n// A is one.\nconst A = 1 // the first\n"),
		"a test":               put("sim/a_test.go", "package sim\n"),
	} {
		require.Equal(t, same, digest(edit), why)
	}
	for why, edit := range map[string]func(fstest.MapFS){
		"code":         put("sim/a.go", "package sim\n\n// A is one.\nconst A = 2 // one\n"),
		"a new file":   put("sim/b.go", "package sim\n"),
		"a build tag":  put("sim/a.go", "//go:build linux\n\npackage sim\n\n// A is one.\nconst A = 1 // one\n"),
		"another name": func(files fstest.MapFS) { files["sim/c.go"] = files["sim/a.go"]; delete(files, "sim/a.go") },
	} {
		require.NotEqual(t, same, digest(edit), why)
	}
}
