package nearby

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// DefaultComposeName matches the files that Compose reads without -f.
var DefaultComposeName = lazyregexp.New(`^(docker-)?compose\.ya?ml$`)

// DockerfileName returns NAME of NAME.Dockerfile, Dockerfile-NAME or NAME/Dockerfile.
func DockerfileName(file string) string {
	return cmp.Or(strings.Trim(strings.NewReplacer("Dockerfile", "", "dockerfile", "").Replace(path.Base(file)), ".-_"), path.Base(path.Dir(file)))
}

// Dockerfiles returns the Dockerfiles on the command line, then those below the folder of a file and, if one of the four
// folders above it is the root of a repository, below that. Those with one of the names come first, then the nearest.
func (r *Finder) Dockerfiles(near source.Place, names ...string) []string {
	defer r.Files.Searching()()
	var given, out []string
	for _, f := range r.GivenDockerfiles {
		if file, err := filepath.Rel(filepath.Dir(near.File), f.At.File); err == nil {
			given = append(given, filepath.ToSlash(file))
		} else {
			given = append(given, filepath.ToSlash(f.At.File))
		}
	}
	for _, root := range []string{".", "..", "../..", "../../..", "../../../.."} {
		entries := r.Files.Entries(near, root)
		if root != "." && (!slices.ContainsFunc(entries, repositoryMark.MatchString) || slices.Contains(entries, "Chart.yaml")) {
			for _, folder := range append([]string{".", "docker", "image", "server"}, names...) {
				if file := path.Join(root, folder, "Dockerfile"); root == ".." && r.Files.Exists(near, file) {
					out = append(out, file)
				}
			}
			if slices.Contains(entries, ".git/") {
				break
			}
			continue
		}
		for _, file := range r.Files.FilesBelow(near, root, 2) {
			if base := path.Base(file); (strings.EqualFold(base, "Dockerfile") && !r.ofAnotherProject(near, file, names)) ||
				(base != "Dockerfile" && strings.Contains(strings.ToLower(base), "dockerfile") && slices.Contains(names, DockerfileName(file))) {
				out = append(out, file)
			}
		}
		if root != "." || slices.Contains(entries, ".git/") {
			break
		}
	}
	rank := func(file string) int {
		return 10*cmp.Or(slices.Index(names, DockerfileName(file))+1, len(names)+1) + strings.Count(file, "/")
	}
	for _, files := range [][]string{given, out} {
		slices.SortStableFunc(files, func(a, b string) int { return rank(a) - rank(b) })
	}
	return append(given, out...)
}

// ofAnotherProject says that a Dockerfile has none of the names and lies beside a Compose file in an unrelated folder.
func (r *Finder) ofAnotherProject(near source.Place, file string, names []string) bool {
	return strings.Trim(path.Dir(file), "./") != "" && strings.HasPrefix(file, "..") && !slices.Contains(names, DockerfileName(file)) &&
		slices.ContainsFunc(r.Files.List(near, path.Dir(file)), DefaultComposeName.MatchString)
}
