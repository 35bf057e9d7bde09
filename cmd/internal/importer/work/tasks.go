package work

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// List takes what a reader finds and does not read itself.
type List interface {
	// Add has a task read. The list is worked off depth first, so when Add returns, the Deployment has what the task
	// yields. That keeps the servers in the order of the files, and lets a wrapper see whether it has deployed anything.
	Add(Task)
	// Check has the checks for the type of a subject run on it; see package startup.
	Check(subject any)
}

// Task is a piece of input in another format, as plain data. The types in this file are all that there are.
type Task interface{ task() }

// File is a file of any kind inside another one.
type File struct {
	Name    string
	Content source.File
}

// Document is a YAML or JSON document of any kind.
type Document struct{ Content *source.Tree }

// Settings is a file with the settings of a server or a client.
type Settings struct{ Content source.File }

// Services are containers in the form of Compose services.
type Services struct {
	Project *deployment.Project
	Files   []*source.Tree // Compose files that add to the project
}

// Release is a Helm chart to install.
type Release struct{ Release deployment.Release }

// Chart is a folder with a chart that nothing installs. Its resources become those of the folder, for others to refer to.
type Chart struct{ Folder string }

// Script is a shell script that may call Helm or kubectl.
type Script struct{ Content source.File }

// Commands are calls of Helm or kubectl that were evaluated on a host.
type Commands struct {
	Script  source.File
	Calls   []*shell.Call
	Host    *deployment.Container // has the files that earlier commands wrote
	Folders []string              // in which the calls may run, relative to that of the script
}

// Resources stands for all Kubernetes resources that were collected so far.
type Resources struct{}

func (File) task()      {}
func (Document) task()  {}
func (Settings) task()  {}
func (Services) task()  {}
func (Release) task()   {}
func (Chart) task()     {}
func (Script) task()    {}
func (Commands) task()  {}
func (Resources) task() {}
