// Command mutate checks that the tests of a package notice small changes of its conditions, comparisons and indexes.
// Run it in the module's root, with the packages to try or with none for all of scope.yaml. README.md explains it.
//
// All mutants of a package are compiled into one test binary, and an environment variable switches one on. A mutant
// is tried only with the tests in which it changes a value, cheapest first, until one fails.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
)

type options struct {
	keep              bool
	mutants, packages int // of a sample
	seed              string
}

func main() {
	var opt options
	flag.BoolVar(&opt.keep, "keep", false, "do not try the mutants again that are recorded as caught")
	flag.IntVar(&opt.mutants, "sample", 0, "only check that this many caught mutants of each package are still caught, and write nothing")
	flag.IntVar(&opt.packages, "packages", 0, "draw this many of the packages (default all)")
	flag.StringVar(&opt.seed, "seed", "1", "any text; it decides what -sample and -packages draw")
	flag.Parse()
	log.SetFlags(0)
	root, err := os.Getwd()
	if err == nil {
		err = run(root, flag.Args(), opt)
	}
	if err != nil {
		log.Fatal(err)
	}
}

func run(root string, names []string, opt options) error {
	all, err := readScopes(root)
	if err != nil {
		return err
	}
	chosen, err := choose(all, names)
	if err != nil {
		return err
	}
	if opt.packages > 0 {
		chosen = draw(chosen, opt.packages, opt.seed, func(sc scope) string { return sc.Package })
	}
	var problems []error
	for _, sc := range chosen {
		if err := runPackage(root, sc, opt); err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", sc.Package, err))
		}
	}
	if opt.mutants > 0 {
		return errors.Join(problems...)
	}

	// A failed campaign renews the page too, or it would go on showing the last good one.
	text, err := scoredPage(root, all)
	if err == nil {
		err = os.WriteFile(filepath.Join(root, page), text, 0o644)
	}
	return errors.Join(append(problems, err)...)
}

func choose(all []scope, names []string) ([]scope, error) {
	if len(names) == 0 {
		return all, nil
	}
	var chosen []scope
	for _, name := range names {
		i := slices.IndexFunc(all, func(sc scope) bool { return sc.Package == filepath.Clean(name) })
		if i < 0 {
			return nil, fmt.Errorf("%s is not in %s", name, scopeFile)
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}

func runPackage(root string, sc scope, opt options) error {
	work, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	s, err := build(root, sc, work)
	if err != nil {
		return err
	}
	log.Printf("%s: %d mutants", sc.Package, len(s.mutants))
	if opt.mutants > 0 {
		return sample(root, s, opt.mutants, opt.seed)
	}
	return campaign(root, s, opt.keep)
}
