package cli

import (
	"errors"
	"os"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// deployments is what the arguments of audit describe.
type deployments struct {
	clusters []*importer.Cluster
	crashes  []inputs.Crash // those that a bug of mqsim kept from being read
}

// deployments reads the arguments of audit: directories, scenarios, and files by which a cluster runs. It prints no warnings
// about those files, because the report has them.
func (a *app) deployments(args []string, opt importer.Options) (out deployments, _ error) {
	var files, written []string
	for _, arg := range args {
		data, err := readConfig(arg) // it leaves a pipe unread
		switch {
		case err == nil && inputs.IsScenario(data) && !isFile(arg): // load would look for it in the library
			written = append(written, "./"+arg)
		case (err == nil && inputs.IsScenario(data)) || (errors.Is(err, os.ErrNotExist) && slices.Contains(a.names(), arg)):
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
		list, err := a.load(written, &runOptions{quiet: true, cases: baseOnly})
		if err != nil {
			return out, err
		}
		for _, s := range list {
			out.clusters = append(out.clusters, clustersOfScenario(s)...)
		}
	}
	if len(files) == 0 {
		return out, nil
	}
	inv, given, err := a.inventory(files, opt)
	switch exit.Code(err) {
	case exit.OK:
		out.clusters = append(out.clusters, inv.Clusters...)
	case exit.Invalid:
		out.crashes = []inputs.Crash{{Name: given[0].Name, At: importer.Place{File: given[0].Name}, Err: err}}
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
func (a *app) deploymentsBelow(dir string, opt importer.Options) (inputs.Found, error) {
	if _, err := opt.List(dir); err != nil {
		return inputs.Found{}, usage("%s: %w", dir, err)
	}
	found, err := inputs.Find(dir, opt)
	if problems, ok := errors.AsType[scenarios.Problems](err); ok {
		a.printProblems(problems)
	}
	switch n := len(found.Clusters); {
	case n == 0 && len(found.Crashes) == 0:
		return found, usage("no deployment of a broker could be read in %s; pass the files of the cluster", dir)
	case n > inputs.Limit:
		return found, tooManyClusters(dir, found)
	}
	return found, nil
}

func tooManyClusters(dir string, found inputs.Found) error {
	return usage("%s has more than %d clusters, such as %s; pass a subdirectory or files", dir, inputs.Limit, result.Plain(found.Clusters[0].Title))
}
