package nearby

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds a version that only the neighbours of the given files name.

var (
	deployerName  = lazyregexp.New(`Dockerfile|Containerfile|compose.*\.ya?ml$`)
	versionFolder = lazyregexp.New(`^v?(\d+\.\d+\.\d+)(?:-incubating)?$`)
	rocketProject = lazyregexp.New(`>rocketmq-all</artifactId>\s*<version>(\d+\.\d+\.\d+)`)
	// CommentLine matches a line that is a comment.
	CommentLine = lazyregexp.New(`(?m)^\s*#.*`)
	// ImageLine matches a line that names an image, and captures the name.
	ImageLine = lazyregexp.New(`(?m)^\s*(?:FROM|image:)\s+["']?([\w./:${}-]+)`)
)

// nearbyVersion returns the version of the distribution that holds a server's file, or that in a Dockerfile or a Compose
// file, up to three folders above, which names the file or one of its folders. The name of a folder comes last.
func (r *Finder) nearbyVersion(m *deployment.Machine) product.Version {
	defer r.Files.Searching()()
	if v := cmp.Or(r.LibraryVersion(m.Model, m.At, ".."), r.LibraryVersion(m.Model, m.At, "../..")); v.Number != "" {
		return v
	}
	rest, _ := filepath.Abs(m.At.File) // without a working directory, no name matches
	var names []string
	for _, folder := range []string{".", "..", "../..", "../../.."} {
		names, rest = append(names, regexp.QuoteMeta(strings.ToValidUTF8(filepath.Base(rest), ""))), filepath.Dir(rest)
		mention := lazyregexp.New(names[0] + `|(/|COPY |ADD )(` + strings.Join(names, "|") + `)(/\*?)?[: ]+[/$]`)
		for _, name := range slices.DeleteFunc(r.Files.List(m.At, folder), func(name string) bool { return !deployerName.MatchString(name) }) {
			f := r.Files.FromDisk(source.Resolve(m.At, folder+"/"+name))
			if v := deployedVersion(m.Model, f); v != (product.Version{}) && mention.MatchString(CommentLine.ReplaceAllString(f.Text, "")) {
				before, _, _ := strings.Cut(f.Text, v.Number)
				r.Files.Cited = append(r.Files.Cited, f.At.Below(strings.Count(before, "\n"), ""))
				return v
			}
		}
		if slices.Contains(r.Files.Entries(m.At, folder), ".git/") {
			break
		}
	}
	return folderVersion(m)
}

var (
	downloaderName   = lazyregexp.New(`(?i)\.sh$|^(make|vagrant|docker|container)file$`)
	downloaderFolder = lazyregexp.New(`^(scripts|setup|install|(docker[_-]?)?(build|image))/$`)
	readmeName       = lazyregexp.New(`(?i)^readme\.md$`)
	versionVariable  = lazyregexp.New(`(?i)\b(?:kafka|rocketmq|rabbitmq)_ver(?:sion)?(?: *[:?]?= *| +)["']?(?:\$\{\w+:-)?(\d+\.\d+\.\d+)`)
)

// documentedVersion returns the version that nearby scripts download, or else the one that a README downloads. It searches the folder of
// a server's file and up to two folders above, within the repository. Files with several versions decide nothing.
func (r *Finder) documentedVersion(m *deployment.Machine) product.Version {
	defer r.Files.Searching()()
	for _, folder := range []string{".", "..", "../.."}[:max(2, min(r.DepthInRepository(m.At)+1, 3))] {
		names := r.Files.FilesBelow(m.At, folder, 0)
		for _, name := range r.Files.Entries(m.At, folder) {
			if downloaderFolder.MatchString(name) {
				names = slices.Concat(names, r.Files.FilesBelow(m.At, path.Join(folder, name), 0))
			}
		}
		for _, kind := range []*lazyregexp.Regexp{downloaderName, readmeName} {
			found := map[string]string{}
			for _, name := range names {
				if kind.MatchString(path.Base(name)) {
					f := r.Files.FromDisk(source.Resolve(m.At, name))
					for _, number := range versionsIn(m.Model, f.Text) {
						found[number] = cmp.Or(found[number], f.At.File)
					}
				}
			}
			if numbers := source.SortedKeys(found); len(numbers) == 1 {
				return product.Version{Number: numbers[0], From: source.Assumed, Why: i18n.Textf("assumed, as %s says", source.Short(found[numbers[0]]))}
			}
		}
		if slices.Contains(r.Files.Entries(m.At, folder), ".git/") {
			break
		}
	}
	return product.Version{}
}

// versionsIn returns the versions of a product that the downloads and the variables in a text name.
func versionsIn(model, text string) (numbers []string) {
	for _, found := range slices.Concat(product.Download.FindAllStringSubmatch(text, -1), versionVariable.FindAllStringSubmatch(text, -1)) {
		if strings.HasPrefix(strings.ToLower(found[0]), model) && product.Released[model].MatchString(found[1]) {
			numbers = append(numbers, found[1])
		}
	}
	return numbers
}

// LibraryVersion returns the version of the distribution in a folder, by the names of its libraries or by RocketMQ's pom.xml.
func (r *Finder) LibraryVersion(model string, by source.Place, folder string) product.Version {
	defer r.Files.Searching()()
	for _, name := range slices.Concat(r.Files.List(by, folder+"/libs"), r.Files.List(by, folder+"/lib")) {
		if found := product.Download.FindStringSubmatch(name); found != nil && strings.HasPrefix(name, model) {
			return product.Version{Number: found[1], From: source.Assumed, Why: i18n.Textf("assumed, as %s says", source.Short(name))}
		}
	}
	if model == "rocketmq" {
		if found := rocketProject.FindStringSubmatch(r.Files.FromDisk(source.Resolve(by, folder+"/pom.xml")).Text); found != nil {
			return product.Version{Number: found[1], From: source.Assumed, Why: i18n.Textf("assumed, as %s says", "pom.xml")}
		}
	}
	return product.Version{}
}

// folderVersion returns the version after which the folder of a server's file, or one of the three above it, is named.
func folderVersion(m *deployment.Machine) product.Version {
	folder, _ := filepath.Abs(m.At.File) // without a working directory, no name matches
	for range 4 {
		folder = filepath.Dir(folder)
		name := filepath.Base(folder)
		numbers := versionsIn(m.Model, name)
		if found := versionFolder.FindStringSubmatch(strings.TrimPrefix(name, m.Model+"-")); found != nil && product.Released[m.Model].MatchString(found[1]) {
			numbers = found[1:]
		}
		if found := product.PlatformDownload.FindStringSubmatch(name + "/"); found != nil && m.Model == "kafka" {
			numbers = []string{product.OfPlatform(found[1])}
		}
		if len(numbers) > 0 {
			return product.Version{Number: numbers[0], From: source.Assumed, Why: i18n.Textf("assumed, as %s says", source.Short(name+"/"))}
		}
	}
	return product.Version{}
}

// builtVersion returns the version in the Dockerfile that seems to build the unknown image of an operator or a chart.
func (r *Finder) builtVersion(model string, image product.Version) product.Version {
	name, _ := source.SplitImage(image.Image)
	for _, file := range r.Dockerfiles(image.At, path.Base(name), model) {
		f := r.Files.FromDisk(source.Resolve(image.At, file))
		if v := deployedVersion(model, f); v.Number != "" {
			r.Log.Unread(model, image.At, "image", "the image is assumed to be built from %s, of which only the version was read", f.At.File)
			return v
		}
	}
	return product.Version{}
}

// deployedVersion returns the version of a product's image or download in a Dockerfile or a Compose file.
func deployedVersion(model string, f source.File) product.Version {
	text, number, latest := CommentLine.ReplaceAllString(f.Text, ""), "", false
	for _, line := range ImageLine.FindAllStringSubmatch(text, source.MaxServers) {
		if image, _ := source.SplitImage(line[1]); cmp.Or(product.PresetFor("image", image), &product.Preset{}).Model == model || path.Base(image) == model {
			v := product.ImageVersion(model, &source.Tree{Text: line[1]})
			number, latest = cmp.Or(number, v.Number), latest || (v.Latest && !strings.Contains(line[1], "$"))
		}
	}
	if found := product.Download.FindStringSubmatch(text); number == "" && found != nil && strings.HasPrefix(found[0], model) {
		number = found[1]
	}
	if number == "" {
		return product.Version{Latest: latest}
	}
	return product.Version{Number: number, From: source.Assumed, Why: i18n.Textf("assumed, as %s says", source.Short(f.At.File))}
}

// VersionOf looks for a version in the order of trust. If it finds none, it returns what the brokers' image says.
func (r *Finder) VersionOf(machines []*deployment.Machine, written source.Items) product.Version {
	if r.Options.Version != "" {
		return product.Version{Number: r.Options.Version, From: source.FromFlag, Why: i18n.Raw("--version")}
	}
	var image product.Version
	for _, m := range machines {
		if m.Role == "broker" && m.Version.Number != "" {
			return m.Version
		}
		if m.Role == "broker" {
			image = cmp.Or(image, m.Version)
		}
	}
	for _, name := range []string{"inter.broker.protocol.version", "log.message.format.version", "message.format.version"} {
		if number := product.AnyVersion.FindString(written.Get(name)); number != "" {
			return product.Version{Number: number, At: written.Find(name).At, From: source.Assumed, Why: i18n.Textf("assumed, as %s says", name)}
		}
	}
	for _, it := range written {
		if found := product.Download.FindStringSubmatch(it.Value); found != nil && image.Written == "" {
			return product.Version{Number: found[1], At: it.At, From: source.Assumed, Why: i18n.Textf("assumed, as %s says", cmp.Or(source.Short(it.Name), "?"))}
		}
	}
	return r.versionAround(machines, image)
}

// versionAround looks for a version in the files around those of the servers. If it finds none, it returns the image's.
func (r *Finder) versionAround(machines []*deployment.Machine, image product.Version) product.Version {
	if len(machines) > 0 && machines[0].Loose && image == (product.Version{}) {
		return cmp.Or(r.nearbyVersion(machines[0]), r.documentedVersion(machines[0]))
	}
	if len(machines) > 0 && machines[0].Contained && image.Image == "" && !image.Latest {
		return cmp.Or(r.documentedVersion(machines[0]), image)
	}
	if name, _ := source.SplitImage(image.Image); name != "" && !machines[0].Contained && product.PresetFor("image", name) == nil && !image.At.IsZero() {
		return cmp.Or(r.builtVersion(machines[0].Model, image), image)
	}
	return image
}
