// Package compare decides whether a change makes a cluster worse. It collects what the gate judges: either two stored files (stored.go),
// or the same paths at a git revision and in the work tree.
//
// For a revision, Read reads both sides (sides.go). Judge then simulates only what differs between them: the audits of the
// clusters (audits.go, pairs.go, unread.go), the runs of the scenarios (runs.go) and the sustainable rates (rates.go, load.go, cost.go).
// The Outcome has one verdict, and writes the reports (outcome.go, history.go).
//
// Each cluster is first outlined on both sides (audit/outline.go): an outline is an audit without simulations, with a digest of the scenarios that
// it would run. auditrecord.Pair finds its counterpart, and importer.AlignAssumptions gives the two the same guesses. If their digests are equal,
// gate compares the outlines, so every rule that needs no run still applies. The rates have a digest of their own, because the audit's light load
// ignores hardware and partitions. Changed keys that decide nothing come from importer/effective.go and trace.go, and gate/edits.go names them;
// TestNoChangedKeyPassesInSilence changes each key of the importer's test deployments.
//
// It may import audit, capacity, importer, exit and the packages outside cmd, but not the command line.
package compare

import (
	"cmp"
	"context"
	"errors"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Options describe a comparison of the work tree with a revision.
type Options struct {
	Rules
	Revision string
	// Paths are the files and directories that are compared. They may refer to other files of their repository, and to those below Roots.
	Paths, Roots []string
	// Reading and Audit apply to both sides. Their access to files is set here.
	Reading importer.Options
	Audit   audit.Options
	// Sets are the client settings of audit.ApplySets.
	Sets []string
	// Formats are those in which the Outcome will be written. What none of them shows is not simulated.
	Formats []string

	// CheckSize refuses runs that would take too much time or memory.
	CheckSize func([]*scenarios.Scenario) error
	// Simulate is runner.Run with the caller's display of progress. withFixes says that a report shows fixes, so it may look for them.
	Simulate func(ctx context.Context, opt runner.Options, withFixes bool) (*result.File, error)
	// StartProgress is called before each other step that takes time.
	StartProgress func() (update func(done, total int, step i18n.Text), end func())
}

// writesOnly reports whether each report has one of some formats.
func (o *Options) writesOnly(formats ...string) bool {
	return sliceutil.ContainsAll(formats, o.Formats)
}

// Change is what the paths describe at the revision and in the work tree.
type Change struct {
	opt       Options
	tree      *git.Tree
	accepted  gate.Accepted
	base, now *side
}

// Read reads both sides. Git runs until ctx ends, and Judge still needs it. A mistake of the user has the code exit.Usage.
func Read(ctx context.Context, opt Options) (*Change, error) {
	tree, err := git.Open(ctx, opt.Revision)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), refuse("--against %s: %w", opt.Revision, err))
	}

	ch := &Change{opt: opt, tree: tree}
	ch.accepted, err = opt.readAddedLines(tree)
	err = errors.Join(err, ch.readSides())
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	return ch, nil
}

// Scenarios returns those of the work tree, with cases in place of their scenario.
func (ch *Change) Scenarios() []*scenarios.Scenario { return ch.now.scenarios }

// Judge simulates what differs between the sides, and returns the verdict. If an audit refuses a cluster of the work tree, the error
// is a scenarios.Problems.
func (ch *Change) Judge(ctx context.Context) (*Outcome, error) {
	audits, err := ch.auditSides(ctx)
	if err != nil {
		return nil, err
	}

	out := &Outcome{audit: audits.report}
	out.Comparison, out.Results, err = ch.compareRuns(ctx)
	if err != nil {
		return nil, err
	}
	if ch.tree.Ahead {
		out.Behind = ch.opt.Revision
	}
	out.AddAudits(audits.base, audits.now)

	meter := &rateMeter{Change: ch, known: map[string]*auditrecord.Rates{}}
	err = meter.judge(ctx, out.Comparison, audits.clusters)
	if err != nil {
		return nil, err
	}
	out.history, err = meter.track(ctx, audits.clusters, out.Results)
	if err != nil {
		return nil, err
	}
	out.Notes = meter.notes

	ch.opt.enforce(out.Comparison, ch.accepted)
	out.RequirePass(out.Results)
	return out, nil
}

func refuse(format i18n.Msg, args ...any) error {
	return exit.Errorf(exit.Usage, format, args...)
}
