package cli

import (
	"errors"
	"os"
	"regexp"
	"slices"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/cli/discover"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

var isScenario = regexp.MustCompile(`(?m)^\s*"?systems"?\s*:`)

// deployments is what the arguments of audit describe.
type deployments struct {
	clusters []*importer.Cluster
	crashes  []discover.Crash // those that a bug of mqsim kept from being read
}

// deployments reads the arguments of audit: directories, scenarios, and files by which a cluster runs. It prints no warnings
// about those files, because the report has them.
func (a *app) deployments(args []string, opt importer.Options) (out deployments, _ error) {
	var files, written []string
	for _, arg := range args {
		data, err := readConfig(arg) // it leaves a pipe unread
		switch {
		case (err == nil && isScenario.Match(data)) || (err != nil && slices.Contains(a.names(), arg)):
			written = append(written, arg)
		case !isDirectory(arg):
			files = append(files, arg)
		case len(args) > 1:
			return out, directoryAmongFiles(arg)
		default:
			found, err := a.deploymentsBelow(arg, opt)
			return deployments{found.Clusters, found.Crashes}, err
		}
	}
	if len(written) > 0 {
		list, err := a.load(written, &runOptions{quiet: true})
		if err != nil {
			return out, err
		}
		for _, s := range list {
			for _, sys := range s.Systems {
				out.clusters = append(out.clusters, clusterOfScenario(s.File, sys))
			}
		}
	}
	if len(files) == 0 {
		return out, nil
	}
	inv, given, err := a.inventory(files, opt)
	switch exitCode(err) {
	case codeOK:
		out.clusters = append(out.clusters, inv.Clusters...)
	case codeInvalid:
		out.crashes = []discover.Crash{{Name: given[0].Name, At: importer.Place{File: given[0].Name}, Err: err}}
	default:
		return out, err
	}
	return out, nil
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func directoryAmongFiles(dir string) error {
	return usage("%s is a directory; pass either one directory or files", dir)
}

// deploymentsBelow returns what the files of a directory deploy.
func (a *app) deploymentsBelow(dir string, opt importer.Options) (discover.Found, error) {
	if _, err := opt.List(dir); err != nil {
		return discover.Found{}, usage("%s: %w", dir, err)
	}
	found, err := discover.Find(dir, opt)
	if problems, ok := errors.AsType[scenarios.Problems](err); ok {
		a.printProblems(problems)
	}
	switch n := len(found.Clusters); {
	case n == 0 && len(found.Crashes) == 0:
		return found, usage("no deployment of a broker could be read in %s; pass the files of the cluster", dir)
	case n > discover.Limit:
		return found, usage("%s has more than %d clusters, such as %s; pass a subdirectory or files",
			dir, discover.Limit, result.Plain(found.Clusters[0].Title))
	}
	return found, nil
}

// clusterOfScenario returns the cluster of a scenario's system, with the places of its settings.
func clusterOfScenario(file string, sys *scenarios.System) *importer.Cluster {
	place := func(p models.Pos) importer.Place { return importer.Place{File: file, Line: p.Line, Col: p.Col} }
	locate := func(values []importer.Value, lists ...models.Settings) {
		for _, entry := range slices.Concat(lists...) {
			if i := slices.IndexFunc(values, func(v importer.Value) bool { return v.Name == entry.Name }); i >= 0 {
				values[i].At = place(entry.Pos)
			}
		}
	}
	c := importer.Of(sys)
	c.At = place(sys.Pos)
	locate(c.Topology, sys.Sections[models.Topology])
	for section := range c.Settings {
		locate(c.Settings[section], sys.Sections[section])
	}
	for i := range sys.Streams {
		s := &sys.Streams[i]
		locate(c.Streams[i].Settings, sys.Sections[models.Topic], sys.Sections[models.Queue], s.Topic, s.Queue)
		locate(c.Streams[i].Policy, sys.Sections[models.Policy], s.Policy)
	}
	return c
}
