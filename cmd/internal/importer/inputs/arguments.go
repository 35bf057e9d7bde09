package inputs

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file reads the deployments that the arguments of a command name.

// Given is what the arguments of a command describe.
type Given struct {
	// Clusters have the names that they have in their own deployments, and Inventory has them under distinct names.
	Clusters  []*importer.Cluster
	Inventory *importer.Inventory
	// Named are the files, or the directory, after which a scenario is named.
	Named   []importer.File
	Crashes []Crash
	// Problems are those of the files that could not be read, and Warnings may explain them. They are also set with an error.
	Problems, Warnings scenarios.Problems
}

// Read reads the files of one cluster, or the deployments below one directory. A mistake of the user has the code exit.Usage.
func Read(args []string, opt importer.Options) (Given, error) {
	if err := CheckDirectory(args); err != nil {
		return Given{}, err
	}
	if isDirectory(args[0]) {
		return readDirectory(args[0], opt)
	}
	return readFiles(args, opt)
}

// CheckDirectory refuses a directory among other arguments.
func CheckDirectory(args []string) error {
	if i := slices.IndexFunc(args, isDirectory); i >= 0 && len(args) > 1 {
		return refuse("%s is a directory; pass either one directory or files", args[i])
	}
	return nil
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func readFiles(names []string, opt importer.Options) (g Given, _ error) {
	for _, name := range names {
		f, err := ReadFile(name)
		if err != nil {
			return g, refuse("%w", err)
		}
		g.Named = append(g.Named, f)
	}

	inv, err := importer.Read(g.Named, opt)
	problems, hasProblems := errors.AsType[scenarios.Problems](err)
	switch {
	case hasProblems && inv.NoBroker:
		return Given{Problems: problems, Warnings: inv.Warnings}, refuse("no broker was found in the files")
	case hasProblems:
		return Given{Problems: problems, Warnings: inv.Warnings}, RefuseProblems(problems)
	case err != nil:
		g.Crashes = []Crash{{Name: g.Named[0].Name, At: importer.Place{File: g.Named[0].Name}, Err: err}}
	default:
		g.Clusters, g.Inventory = inv.Clusters, inv
	}
	return g, nil
}

func readDirectory(dir string, opt importer.Options) (Given, error) {
	if _, err := opt.List(dir); err != nil {
		return Given{}, refuse("%s: %w", dir, err)
	}

	found, err := Find(dir, opt)
	g := Given{Clusters: found.Clusters, Inventory: &found.Inventory, Crashes: found.Crashes}
	g.Problems, _ = errors.AsType[scenarios.Problems](err)
	if len(found.Clusters)+len(found.Crashes) == 0 {
		return g, refuse("no deployment of a broker could be read in %s; pass the files of the cluster", dir)
	}

	absolute, err := filepath.Abs(dir)
	g.Named = []importer.File{{Name: absolute}}
	if len(found.Clusters) > MaxClusters {
		err = RefuseClusters(dir, found.Clusters[0])
	}
	return g, err
}

// RefuseClusters returns the error of a directory with more than MaxClusters.
func RefuseClusters(dir string, example *importer.Cluster) error {
	return refuse("%s has more than %d clusters, such as %s; pass a subdirectory or files", dir, MaxClusters, result.Plain(example.Title))
}

// JoinCrashes returns the errors of all crashes, or nil.
func JoinCrashes(crashes []Crash) (bugs error) {
	for _, crash := range crashes {
		bugs = errors.Join(bugs, crash.Err)
	}
	return bugs
}

// RefuseProblems returns the error that follows the list of the files' problems.
func RefuseProblems(problems scenarios.Problems) error {
	n := len(problems)
	return refuse("%s in the files", i18n.Pluralf(n, "%d problem", "%d problems", n))
}

func refuse(format i18n.Msg, args ...any) error {
	return exit.Errorf(exit.Usage, format, args...)
}
