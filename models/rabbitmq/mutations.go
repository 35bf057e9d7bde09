package rabbitmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
)

// mutations are deliberate defects, one broken rule each.
var mutations = models.Mutations[node.Rules]{
	{models.Mutation{Name: "one-confirms", Rule: "a confirm waits for the master and every mirror"}, func(r *node.Rules) { r.Channel.OneConfirms = true }},
	{models.Mutation{Name: "no-sync", Rule: "up to 3.12 a persistent message is confirmed after fsync"}, func(r *node.Rules) { r.Classic.NoSync = true }},
	{models.Mutation{Name: "no-guard", Rule: "a node that is about to pause sends no confirms"}, func(r *node.Rules) { r.Broken.NoGuard = true }},
	{models.Mutation{Name: "any-mirror", Rule: "when-synced promotes only a synchronised mirror"}, func(r *node.Rules) { r.Tables.AnyMirror = true }},
	{models.Mutation{Name: "claims-sync", Rule: "a mirror is synchronised only when it has every message"}, func(r *node.Rules) { r.Classic.ClaimsSync = true }},
	{models.Mutation{Name: "no-pause", Rule: "pause_minority stops the nodes of a minority"}, func(r *node.Rules) { r.Broken.NoPause = true }},
	{models.Mutation{Name: "no-flag", Rule: "a requeued message has the redelivered flag"}, func(r *node.Rules) { r.Classic.NoFlag, r.Quorum.NoFlag = true, true }},
	{models.Mutation{Name: "commit-alone", Rule: "a quorum queue commits what a majority has"}, func(r *node.Rules) { r.Broken.Raft.CommitAlone = true }},
	{models.Mutation{Name: "any-log", Rule: "members of a quorum queue vote only for a log that is not behind"}, func(r *node.Rules) { r.Broken.Raft.AnyLog = true }},
	{models.Mutation{Name: "no-failover", Rule: "a majority of a quorum queue's members replaces a dead leader"},
		func(r *node.Rules) { r.Broken.Raft.NoFailover = true }},
}

// Mutations lists the deliberate defects that World.Mutate takes as rabbitmq/NAME.
func Mutations() []models.Mutation { return mutations.List() }
