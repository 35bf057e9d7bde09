package compare

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"

	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// Rules say what fails a comparison.
type Rules struct {
	Budgets []gate.Budget
	// FailOnLoss fails a changed setting that newly allows a loss, even if no run loses a message.
	FailOnLoss bool
	// FailOnUnsimulated makes the verdict incomplete if a changed setting is not simulated.
	FailOnUnsimulated bool
	// AcceptFile lists the accepted changes. For a revision, its default is DefaultAcceptFile.
	AcceptFile string
	// Files is told of each file that is read, so that no report replaces it.
	Files *outfile.Plan
}

// DefaultAcceptFile is looked for in the working directory, and then in the repository's root.
const DefaultAcceptFile = inputs.AcceptFile

// findAccepted returns the default of --accept.
func findAccepted(tree *git.Tree) string {
	if _, err := os.Stat(DefaultAcceptFile); err == nil {
		return DefaultAcceptFile
	}
	return filepath.Join(tree.Top, DefaultAcceptFile)
}

// readAccepted reads the file of --accept. A job names it before the repository needs one, so it may be missing.
func (r *Rules) readAccepted(name string) (gate.Accepted, error) {
	if err := r.Files.Reads(name); err != nil {
		return nil, refuse("%w", err)
	}
	data, err := os.ReadFile(name)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}

	accepted, problems := gate.ParseAccepted(name, string(textfile.Decode(data)))
	if err := cmp.Or(err, problems); err != nil {
		return nil, refuse("%w", err)
	}
	return accepted, nil
}

// readAddedLines returns the lines that the change adds to the file of --accept. The others have approved earlier changes.
func (r *Rules) readAddedLines(tree *git.Tree) (gate.Accepted, error) {
	name := cmp.Or(r.AcceptFile, findAccepted(tree))
	accepted, err := r.readAccepted(name)
	if len(accepted) == 0 {
		return nil, err
	}

	former, outsideGit := tree.Locate(name)
	if outsideGit != nil { // the job has made the file for this change
		return accepted, nil
	}
	data, _ := tree.Overlay(importer.Options{Open: os.ReadFile}).Open(former) // the revision may lack it; tree.Err has a failure of git
	earlier, _ := gate.ParseAccepted(former, string(textfile.Decode(data)))   // the change may repair a line
	return accepted.AddedSince(earlier), nil
}

// enforce decides the verdict by the rules.
func (r *Rules) enforce(c *gate.Comparison, accepted gate.Accepted) {
	if r.FailOnUnsimulated {
		c.RequireSimulated()
	}
	c.Enforce(accepted, r.FailOnLoss)
}
