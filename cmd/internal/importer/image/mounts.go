package image

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Content reads a mounted file. It returns nil if the file is not there.
func (r *Reader) Content(f deployment.MountedFile) *source.Document {
	switch t := f.Files[f.Below]; {
	case f.Written != nil && f.Below == "":
		return f.Written
	case t != nil:
		r.Files.Used[t.From] = true
		return source.DocumentOf(t.Text, t.From)
	case f.Files != nil || f.Written != nil:
		return nil
	case !r.Files.Exists(f.At, f.Name()) && r.Files.Refused(f.At, f.Name()): // no other file stands in for it
		return nil
	}
	paths := nearby.NearbyPaths(f.Name())
	if f.Layer || (f.Below != "" && (len(r.Files.List(f.At, f.Source)) > 0 || !deployment.ConfigFolder.MatchString(f.Target))) {
		paths = paths[:1]
	}
	if folder := r.nearby.MovedFolder(f); len(paths) > 1 && folder != "" {
		paths = []string{f.Name(), path.Join(folder, f.Below)}
	}
	if !f.Layer && f.Below == "" && source.IsConfig(f.Name()) && !slices.ContainsFunc(paths, func(name string) bool { return r.Files.Exists(f.At, name) }) {
		if d := r.scriptOutput(f); d != nil {
			return d
		}
		paths = r.substitutePaths(f, paths)
	}
	return r.openFirst(f, paths)
}

// substitutePaths adds the files in the repository that can stand for a missing one.
func (r *Reader) substitutePaths(f deployment.MountedFile, paths []string) []string {
	for _, up := range []string{"../", "../../", "../../../", "../../../../"} { // a path on the author's machine can end with that in the repository
		for _, ending := range nearby.NearbyPaths(f.Name())[1:] {
			if path.IsAbs(f.Name()) && strings.Contains(ending, "/") && r.Files.Exists(f.At, up+ending) {
				paths = append(paths, up+ending)
			}
		}
	}
	paths = append(paths, cmp.Or(r.nearby.SameEnding(f.At, f.Name()), r.nearby.Namesake(f.At, path.Base(f.Name()), ""), f.Name()))
	return paths
}

// openFirst returns the first of some paths that exists, with a warning if it is not that of f.
func (r *Reader) openFirst(f deployment.MountedFile, paths []string) *source.Document {
	for _, name := range paths {
		if text, at, ok := r.Files.Open(f.At, name); ok {
			if name != f.Name() {
				if !slices.Contains(r.Out.Substitutes[at.File], f.Name()) {
					r.Out.Substitutes[at.File] = append(r.Out.Substitutes[at.File], f.Name())
				}
				r.Log.Warn(f.At, "", "%s was not found, so %s is read in its place", source.Short(f.Name()), source.Short(at.File))
			}
			return source.DocumentOf(cmp.Or(text, "\n"), at)
		}
	}
	return nil
}

// scriptOutput returns a missing file as a script beside the mount's definition writes it, or nil. Of the written files, one
// must share a longer ending with its path than all others. Among scripts, one that was given is preferred, and then the one
// that writes the most files.
func (r *Reader) scriptOutput(f deployment.MountedFile) *source.Document {
	defer r.Files.Searching()()
	var best deployment.Mount
	highest, ties := []int{0}, 0
	for _, name := range r.Files.List(f.At, ".") {
		if path.Ext(name) != ".sh" {
			continue
		}
		script := source.Resolve(f.At, name)
		written, given := r.writtenBy(script), slices.IndexFunc(r.Files.Given, func(g source.File) bool { return source.SameFile(g.At.File, script) })
		for _, m := range written {
			rank := []int{source.CommonTail(filepath.Clean(m.Target), filepath.Clean(f.Name())), given, len(written)}
			if order := slices.Compare(rank, highest); order > 0 {
				best, highest, ties = m, rank, 0
			} else if order == 0 {
				ties++
			}
		}
	}
	if highest[0] < min(2, strings.Count(path.Clean(f.Name()), "/")+1) || ties > 0 || best.Written.Base != "" {
		return nil
	}
	if !slices.Contains(r.Out.Substitutes[best.Target], f.Name()) && len(r.Out.Substitutes[best.Target]) > 0 {
		return nil // it is another server's
	}
	r.Out.Substitutes[best.Target] = []string{f.Name()}
	r.Out.Writers = append(r.Out.Writers, best.At.File)
	r.Log.Assume("", f.At, "", "%s writes this file, so it was read as the script writes it", source.Short(best.At.File))
	return best.Written
}

// writtenBy returns the files that a script writes if it is run by hand.
func (r *Reader) writtenBy(script string) []deployment.Mount {
	if _, known := r.scriptOutputs[script]; !known {
		r.scriptOutputs[script] = nil // the script may itself need a missing file
		if f := r.Files.FromDisk(script); !f.At.IsZero() {
			probe := r.trial()
			probe.scriptOutputs = r.scriptOutputs
			r.scriptOutputs[script] = probe.EvaluateScript(f).Written()
		}
	}
	return r.scriptOutputs[script]
}

var (
	usualFiles = []string{"server.properties", "broker.conf", "rabbitmq.conf", "rabbitmq.config", "advanced.config", "definitions.json"}
)

// ConfigFiles lists the mounted files that look like configuration or scripts, and the folders that may hold such
// files but could not be listed.
func (r *Reader) ConfigFiles(c *deployment.Container) (files []deployment.MountedFile, unlisted []*deployment.Mount) {
	for i := range c.Mounts {
		m := &c.Mounts[i]
		var names []string
		switch {
		case m.Source == "" || (!m.Layer && c.MountAt(m.Target) != m):
			continue
		case len(m.Files) > 0:
			names = source.SortedKeys(m.Files)
		case source.ConfigName.MatchString(m.Target) || source.ConfigName.MatchString(m.Source) || m.Written != nil:
			names = []string{""}
		case r.isOtherFolder(m):
			continue
		default:
			names = r.filesOf(m)
			if len(names) == 0 && !source.UnrelatedFile.MatchString(m.Source+m.Target) {
				unlisted = append(unlisted, m)
			}
		}
		for _, name := range names {
			f := deployment.MountedFile{Mount: m, Below: name}
			if top, _ := c.File(f.Path()); top.Mount != m && top.Below == "" { // another file hides it
				continue
			}
			if (source.ConfigName.MatchString(f.Path()) || source.ConfigName.MatchString(f.Name())) && !source.UnrelatedFile.MatchString(path.Base(f.Path())) {
				files = append(files, f)
			}
		}
	}
	return files, unlisted
}

// isOtherFolder says that a mounted folder is none for configuration.
func (r *Reader) isOtherFolder(m *deployment.Mount) bool {
	return m.Files == nil && !deployment.ConfigFolder.MatchString(m.Target) &&
		(m.Layer || !deployment.ConfigFolder.MatchString(m.Source) || !r.Files.Exists(m.At, m.Source+"/broker.conf"))
}

// filesOf returns the files of a mounted folder and of its conf.d.
func (r *Reader) filesOf(m *deployment.Mount) []string {
	if m.Files != nil || m.Written != nil {
		return source.SortedKeys(m.Files)
	}
	names := r.Files.List(m.At, m.Source)
	for _, name := range r.Files.List(m.At, path.Join(m.Source, "conf.d")) {
		names = append(names, "conf.d/"+name)
	}
	if len(names) > 0 {
		return names
	}
	return slices.DeleteFunc(slices.Clone(usualFiles), func(name string) bool {
		return r.Content(deployment.MountedFile{Mount: m, Below: name}) == nil
	})
}

var notData = lazyregexp.New(`(?i)\.\w{2,10}$|^/etc/|/(conf|config|secrets|certs?|logs?|scripts|plugins|initdb)(/|$)`)

// MayHoldData says that a mount outlives its container, and is not known to serve another purpose.
func MayHoldData(m deployment.Mount) bool { return m.Durable && !notData.MatchString(m.Target) }

var zooKeeperName = lazyregexp.New(`(?i)zoo|zk`)

// mayHoldOwnData is mayHoldData without the directory of a ZooKeeper server that is embedded in a broker's container.
func mayHoldOwnData(c *deployment.Container, m deployment.Mount) bool {
	return MayHoldData(m) && (path.Base(m.Target) != "zookeeper" || zooKeeperName.MatchString(c.Name+c.Image.Str()+shell.Joined(c.CommandLine())))
}

// diskOf says whether the data outlive the container. They are in all of dirs, if the settings name any, or else in
// the first of the image's usual directories. A volume at another of those is assumed to hold them, and so is, if no
// directory is known, any volume that is not for something else.
func diskOf(c *deployment.Container, dirs, usual []string) deployment.Disk {
	c.DataDir = source.FirstOr(slices.Concat(dirs, usual), "")
	var kept bool
	switch {
	case len(dirs) > 0:
		kept = !slices.ContainsFunc(dirs, func(dir string) bool { return !c.Durable(dir) })
		if known, open := strings.CutSuffix(dirs[0], source.UnknownValue); open && !kept && len(dirs) == 1 && c.Durable(known) { // the rest may begin with a slash
			kept, c.AssumedVolume = true, c.VolumeAt(known)
		} else if i := slices.IndexFunc(c.Mounts, func(m deployment.Mount) bool {
			return MayHoldData(m) && deployment.MayBeWithin(dirs[0], m.Target)
		}); i >= 0 && !kept {
			kept, c.AssumedVolume = true, &c.Mounts[i]
		}
	case len(usual) > 0:
		i := slices.IndexFunc(usual, c.Durable)
		kept = i >= 0
		if i > 0 {
			c.AssumedVolume = c.VolumeAt(usual[i])
		}
	default:
		if i := slices.IndexFunc(c.Mounts, func(m deployment.Mount) bool { return mayHoldOwnData(c, m) }); i >= 0 {
			kept, c.AssumedVolume = true, &c.Mounts[i]
		}
	}
	identifyStore(c, dirs, usual)
	if kept {
		c.Volumes, c.Sizes = nil, nil
		for _, dir := range source.Distinct(append([]string{c.DataDir}, dirs...)) {
			c.NameVolume(dir)
		}
		return deployment.DiskKept
	}
	if known := append(slices.Clone(dirs), usual...); len(known) > 0 && slices.ContainsFunc(c.Mounts, MayHoldData) {
		c.MissedDir = known[0]
	}
	return deployment.DiskLost
}

// identifyStore notes the volume and the folder that hold the data.
func identifyStore(c *deployment.Container, dirs, usual []string) {
	for _, dir := range slices.Concat(dirs, usual) {
		if m := c.VolumeAt(dir); m != nil && m.Store != "" && c.Store == "" && !source.Unset(dir) && (len(dirs) == 0 || slices.Contains(dirs, dir)) {
			c.Store, c.StoreAt = path.Join(m.Store, dir[len(m.Target):]), m.At
		}
	}
}

// Directories returns the absolute paths in the first of the settings that has any.
func Directories(list source.Items, names ...string) []string {
	var out []string
	for _, name := range names {
		for _, dir := range strings.Split(list.Get(name), ",") {
			dir = strings.TrimSpace(dir)
			if path.IsAbs(dir) {
				out = append(out, path.Clean(dir))
			}
		}
		if len(out) > 0 {
			break
		}
	}
	return out
}

// unlessMoved returns the usual data directories, or none if a setting names another one that is not an absolute path.
func unlessMoved(usual []string, list source.Items, names ...string) []string {
	if slices.ContainsFunc(names, func(name string) bool { return list.Get(name) != "" }) && len(Directories(list, names...)) == 0 {
		return nil
	}
	return usual
}

// writtenWord returns the content of a file that a command or a task writes; none if it is not one known word.
func (s *Server) writtenWord(name string) (it source.Item) {
	for _, m := range s.Mounts {
		if m.Target == name && m.Written != nil && m.Written.Base == "" {
			it = source.Item{Name: path.Base(name), Value: strings.TrimSpace(source.Revealed(m.Written.Text())), At: m.At}
		}
	}
	if source.Unset(it.Value) || len(strings.Fields(it.Value)) != 1 {
		return source.Item{}
	}
	return it
}
