package audit

import (
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file finds the migrations for what the fixes leave. Each is simulated on the cluster with all fixes, and nothing is
// simulated on top of it.

// findMigrations moves the unsolved problems that a migration solves to that migration.
func (s *study) findMigrations(ctx context.Context) error {
	left := s.unsolved
	s.sortProblems(left)
	s.unsolved = nil
	covered := func(p problem) bool { return slices.ContainsFunc(s.migrations, p.isSolvedBy) }

	for _, p := range left {
		if covered(p) || s.isHopeless(p) || len(s.fixes)+len(s.migrations) >= s.maxFixes {
			continue
		}
		found, err := s.findSolution(ctx, p, left, planScope)
		if err != nil {
			return err
		}
		if found == nil {
			s.unsolved = append(s.unsolved, p)
			continue
		}

		// A scenario has one version for clients and brokers, so an upgrade of the clients can seem to end a loss on the brokers.
		if found.declared.UpgradesClients && !p.symptom.isLoss() {
			found.solved = slices.DeleteFunc(found.solved, func(one solved) bool { return one.symptom.isLoss() })
		}

		// One that does all that an earlier one does takes its place. Otherwise the two must fit into one architecture.
		others := slices.DeleteFunc(slices.Clone(s.migrations), func(earlier *fix) bool {
			return !slices.ContainsFunc(earlier.solved, func(one solved) bool { return !one.isSolvedBy(found) })
		})
		if !changesAgain(found.edits, others) {
			s.migrations = others
			found.solved = slices.DeleteFunc(found.solved, func(one solved) bool { return covered(one.problem) })
			s.migrations = append(others, found)
		}
	}

	s.unsolved = slices.DeleteFunc(left, func(p problem) bool { return covered(p) || s.attach(p) })
	return nil
}

// attach adds an outage that lasts until the repair to the migration which removes the cause of the same outage in a failure that
// it solves, and reports whether there is one. Only an audit of the new cluster can show what else then keeps clients waiting.
func (s *study) attach(p problem) bool {
	for _, x := range s.migrations {
		alike := func(one solved) bool {
			was, is := s.after[one.failure].effects[p.effect], one.after.effects[p.effect]
			return was.size.IsNever() && (!is.size.IsNever() || is.cause().Blocker != was.cause().Blocker)
		}
		if p.size.IsNever() && (!s.failures[p.failure].zone || len(s.plans[0].zones()) > 2) && slices.ContainsFunc(x.solved, alike) {
			x.attached = append(x.attached, p)
			return true
		}
	}
	return false
}

// describeMigration returns the plan for a mitigation, with the pages of the cluster's operator; nil for a fix.
func (p *plan) describeMigration(m models.Cure) *result.Plan {
	if p.isStrimzi() {
		return migration.Describe(migration.Strimzi, m)
	}
	return migration.Describe(p.Model, m)
}

func (p *plan) isStrimzi() bool { return p.Under == "spec.kafka.config" }
