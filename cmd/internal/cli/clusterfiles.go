package cli

import (
	"bytes"
	"os"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/scenarios"
)

// This file lets commands take a cluster's own files in place of a scenario, or say what to do with them.

// isClusterFile reports whether a path is a directory, or a file in which the importer finds a broker.
func isClusterFile(path string) bool {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return true
	}
	data, err := inputs.ReadRegular(path)
	if err != nil || inputs.IsScenario(data) {
		return false
	}

	inv, _ := importer.Read([]importer.File{{Name: path, Data: data}}, importer.Options{}) // a cluster with errors is one too
	return len(inv.Clusters) > 0
}

// refuseClusterFile is the error of a command that needs a scenario.
func refuseClusterFile(path string) error {
	return usage("%s is not a scenario; to test a cluster's own files, run 'mqsim audit %s', "+
		"or write a scenario from them with 'mqsim import %[2]s -o my.yaml'", path, shell.File(path))
}

// explainInput replaces the error of a command that could not read a stored file, if the file is a scenario or a cluster's.
func explainInput(path string, err error) error {
	data, _ := inputs.ReadRegular(path) // a file that cannot be read keeps its error
	switch {
	case inputs.IsScenario(data):
		return usage("%s is a scenario, not a result; write its result with 'mqsim run %s -o result.json', "+
			"or compare it with its last commit with 'mqsim compare --against HEAD %[2]s'", path, shell.File(path))
	case isClusterFile(path):
		return usage("%s is not a result; to test a cluster's own files, run 'mqsim audit %s', "+
			"or compare them with their last commit with 'mqsim compare --against HEAD %[2]s'", path, shell.File(path))
	}
	return err
}

// importedName selects the only scenario of an importedLibrary.
const importedName = "imported"

// importedLibrary is an engine whose library is the scenario that import would write.
type importedLibrary struct {
	engine
	text string
}

func (l importedLibrary) Library() []scenarios.Entry {
	return []scenarios.Entry{{Name: importedName, File: "(mqsim import)", Data: []byte(l.text)}}
}

// importArguments returns the argument for load: the user's if it names a scenario, or else that of the scenario of a cluster's own files.
func (a *app) importArguments(args []string, o *importOptions, files *outfile.Plan, quiet bool) ([]string, error) {
	if i := slices.IndexFunc(args, a.namesScenario); i >= 0 {
		if len(args) > 1 {
			return nil, usage("%s is a scenario; pass either one scenario or the files of a cluster", args[i])
		}
		if o.describesCluster() {
			return nil, usage("--nodes, --version, --chart and --profile describe a cluster's own files; change a scenario with --set")
		}
		return args, nil
	}

	for _, arg := range args {
		if err := files.Reads(arg); err != nil {
			return nil, usage("%w", err)
		}
	}
	in, err := a.importClusters(args, o, files)
	if err != nil {
		return nil, err
	}
	if bugs := inputs.JoinCrashes(in.Crashes); bugs != nil {
		return nil, bugs
	}
	if !quiet {
		a.printNotes(in.Inventory)
		a.printAbridgements(in.Inventory)
	}

	page := in.Inventory.Scenario(in.Named, a.lang.value)
	if _, problems := page.Load("scenario"); len(problems) > 0 { // these point into the user's files
		return nil, a.explainProblems(problems)
	}
	a.engine = importedLibrary{engine: a.engine, text: page.String()}
	return []string{importedName}, nil
}

// namesScenario reports whether an argument is meant as a scenario. What does not exist is, so that load suggests a name, and so is a pipe.
func (a *app) namesScenario(arg string) bool {
	if slices.Contains(a.names(), arg) {
		return true
	}
	if info, err := os.Stat(arg); arg == "-" || (err == nil && info.IsDir()) {
		return false
	}

	data, err := inputs.ReadRegular(arg)
	isWorkload := bytes.Contains(data, []byte("subscriptionsPerTopic")) // the loader of scenarios knows OpenMessaging's, and names its flag
	return err != nil || isWorkload || inputs.IsScenario(data)
}
