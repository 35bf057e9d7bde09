package shell

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file follows the working directory of a shell.

// scriptFolder stands for the folder in which a script is started by hand. Unlike ".", it keeps its meaning after cd.
const scriptFolder = "./."

// location is a working directory.
type location struct {
	Dir    string // absolute; "" if it is not known
	Folder string // otherwise, in a script that is run by hand, the path from scriptFolder
}

// changeDirectory evaluates cd, pushd and popd.
func (sh *Shell) changeDirectory(c *Call) {
	old, target := sh.location, source.FirstOr(c.Operands(), ".")
	switch name, top := sh.Absolute(target), len(sh.pushed)-1; {
	case c.Name == "popd" && top >= 0:
		sh.location, sh.pushed = sh.pushed[top], sh.pushed[:top]
	case target == "-":
		sh.location = sh.previous
	case strings.Contains(name, source.Opaque):
		sh.location = location{}
	case path.IsAbs(name):
		sh.location = location{Dir: name}
	case !sh.ByHand || path.Clean(name) == ".":
		sh.location = location{}
	default:
		sh.location = location{Folder: path.Clean(name)}
	}
	sh.previous = old
	if c.Name == "pushd" {
		sh.pushed = append(slices.Clip(sh.pushed), old)
	}
}

// relativeDirectory returns the value of a variable for a folder whose absolute path is not known. In a container, a
// relative path is matched with the end of the known ones.
func (sh *Shell) relativeDirectory(folder string) string {
	if !sh.ByHand {
		return "."
	}
	return strings.TrimSuffix(scriptFolder+"/"+folder, "/")
}

// Absolute returns the path of a file; it stays relative if the working directory is not known.
func (sh *Shell) Absolute(name string) string {
	if _, after, found := strings.Cut(name, source.Opaque+"/"); found {
		return after
	}
	if sh.Dir == "" {
		return FromFolder(sh.Folder, name)
	}
	if path.IsAbs(name) || (!strings.Contains(name, "/") && sh.system().OnPath(name)) {
		return name
	}
	return path.Join(sh.Dir, name)
}

// FromFolder returns the path from a script's folder of a file that the script names while it works in another one.
func FromFolder(folder, name string) string {
	switch {
	case source.Within(name, scriptFolder):
		return "." + name[len(scriptFolder):]
	case folder == "" || path.IsAbs(name) || strings.HasPrefix(name, "$"):
		return name
	}
	return "./" + path.Join(folder, name)
}

// programFile returns where a shell looks for a program: an absolute path, one that begins with ./ in the image's working
// directory, or a name on the PATH. script says that the name is the operand of sh, which tries the working directory.
func (sh *Shell) programFile(name string, script bool) string {
	switch {
	case path.IsAbs(name) || (!script && !strings.Contains(name, "/")):
		return path.Clean(name)
	case sh.Dir != "":
		return path.Join(sh.Dir, name)
	}
	return "./" + path.Clean(name)
}
