package deployment

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Written returns the files that commands have written.
func (c *Container) Written() []Mount {
	return slices.DeleteFunc(slices.Clone(c.Mounts), func(m Mount) bool { return m.Written == nil })
}

// Mount is a volume, a file or a folder in a container.
type Mount struct {
	Target   string
	At       source.Place
	Durable  bool                    // its content outlives the container
	Source   string                  // a path relative to the file of at, or the name of a ConfigMap; "" for a plain volume
	Files    map[string]*source.Tree // if not nil, the content by the path below target
	Volume   string                  // the name of a pod's or a project's volume, with the path of the mount in it
	Store    string                  // identifies the directory behind it: mounts with the same one share their files
	Identity Volume                  // of a durable one, with the key directory for the path in it; nil if that is not known
	Written  *source.Document        // if not nil, the content of a file that a command wrote
	Layer    bool                    // a Dockerfile copies it into the image
	Chmod    bool                    // COPY sets its mode
	Derived  bool                    // only an init container mounts it
	Size     int64                   // of a claim, in bytes
	Class    string                  // the storage class of a claim
	PerPod   bool                    // each pod of a StatefulSet has its own
	Unnamed  bool                    // it is an anonymous volume of Docker
	ReadOnly bool                    // the container cannot write to it
	Relative bool                    // the beginning of target is not known
}

// MountedFile is a file that a container gets through a mount.
type MountedFile struct {
	*Mount
	Below string // the path below the mount's target; "" if the mount is the file
}

// Path returns the path of the file in the container.
func (f MountedFile) Path() string { return path.Join(f.Target, f.Below) }

// Name is what the user calls the file.
func (f MountedFile) Name() string {
	if f.Below == "" {
		return f.Source
	}
	return strings.TrimSuffix(f.Source, "/") + "/" + f.Below
}

// MayBeWithin reports whether only an unknown part of two paths decides that one lies in the other.
func MayBeWithin(inner, folder string) bool {
	a, _, openInner := strings.Cut(inner, source.UnknownValue)
	b, _, openFolder := strings.Cut(folder, source.UnknownValue)
	return (openInner && strings.HasPrefix(b, a)) ||
		(openFolder && strings.HasPrefix(a, b) && strings.Contains(inner, strings.ReplaceAll(path.Base(folder), source.UnknownValue, "")))
}

// MountAt returns the mount that provides a path: the innermost one, and of equal ones the last.
func (c *Container) MountAt(name string) *Mount {
	var best *Mount
	for i := range c.Mounts {
		if m := &c.Mounts[i]; source.Within(name, m.Target) && (best == nil || len(m.Target) >= len(best.Target)) {
			best = m
		}
	}
	return best
}

var relativeStart = lazyregexp.New(`^(\.\.?/|\$\{?\w+\}?/|~/)+`)

// Candidates returns the mounted files that can be at a path, the most likely first. The working directory is often
// not known, so a relative path matches any mount that ends with its beginning.
func (c *Container) Candidates(name string) []MountedFile {
	var out []MountedFile
	add := func(matches func(m *Mount) (below string, ok bool)) {
		for i := range slices.Backward(c.Mounts) {
			if below, ok := matches(&c.Mounts[i]); ok && c.Mounts[i].Source != "" {
				out = append(out, MountedFile{&c.Mounts[i], strings.TrimPrefix(below, "/")})
			}
		}
	}
	if path.IsAbs(name) {
		name = path.Clean(name)
		add(func(m *Mount) (string, bool) {
			if i := strings.Index(name+"/", m.Target+"/"); m.Relative && i >= 0 {
				return name[i+len(m.Target):], true
			}
			return strings.TrimPrefix(name, m.Target), source.Within(name, m.Target)
		})
		slices.SortStableFunc(out, func(a, b MountedFile) int { return len(a.Below) - len(b.Below) })
		return out
	}
	parts := strings.Split(relativeStart.ReplaceAllString(name, ""), "/")
	for n := len(parts); n > 0; n-- {
		add(func(m *Mount) (string, bool) {
			return path.Join(parts[n:]...), strings.HasSuffix(m.Target, "/"+path.Join(parts[:n]...))
		})
	}
	add(func(m *Mount) (string, bool) { return path.Join(parts...), m.Layer && m.Target == "/" })
	return out
}

// File finds the mounted file at a path.
func (c *Container) File(name string) (MountedFile, bool) {
	if found := c.Candidates(name); len(found) > 0 {
		return found[0], true
	}
	return MountedFile{}, false
}

// OnPath says that a file of that name is mounted or copied anywhere.
func (c *Container) OnPath(name string) bool {
	return slices.ContainsFunc(slices.Concat(c.Mounts, c.Layers), func(m Mount) bool { return path.Base(m.Target) == name })
}

// VolumeAt returns the mount that provides a directory at run time, or nil.
func (c *Container) VolumeAt(dir string) *Mount {
	return (&Container{Mounts: slices.DeleteFunc(slices.Clone(c.Mounts), func(m Mount) bool { return m.Layer })}).MountAt(dir)
}

// NameVolume adds the volume that holds a data directory to Volumes. If no mount contains the directory, one inside it or the assumed one does.
func (c *Container) NameVolume(dir string) {
	m, below := c.VolumeAt(dir), source.UnknownValue
	if i := slices.IndexFunc(c.Mounts, func(m Mount) bool { return m.Durable && source.Within(m.Target, dir) }); i >= 0 && (m == nil || !m.Durable) {
		m = &c.Mounts[i]
	} else if m != nil {
		below = strings.TrimPrefix(dir, m.Target)
	}
	if c.AssumedVolume != nil {
		m, below = c.AssumedVolume, source.UnknownValue
	}

	if m != nil && m.Identity != nil {
		v := maps.Clone(m.Identity)
		v["directory"] = path.Clean(cmp.Or(v["directory"], ".") + below)
		if v["directory"] == "."+source.UnknownValue {
			v["directory"] = below
		}
		c.Volumes, c.Sizes = append(c.Volumes, v), append(c.Sizes, m.Size)
	}
}

// Durable says that a directory outlives the container.
func (c *Container) Durable(dir string) bool {
	m := c.VolumeAt(dir)
	return (m != nil && m.Durable) || slices.ContainsFunc(c.Mounts, func(m Mount) bool {
		node, inside := strings.CutPrefix(m.Target, dir+"/")
		return m.Durable && inside && strings.Contains(node, "@") && (c.NodeName == "" || node == c.NodeName)
	})
}
