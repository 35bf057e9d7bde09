package rocketmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
)

// broken are the rules that a test breaks on purpose.
type broken struct {
	noSlaveWait, sentCounts, beginsAtEnd, endsAll bool
	commitsAhead                                  bool
	store                                         store.Broken
	raft                                          consensus.Broken
}

func (b *broken) apply(conf *broker.Config) {
	conf.NoSlaveWait, conf.HA.SentCounts, conf.HA.BeginsAtEnd, conf.HA.EndsAll = b.noSlaveWait, b.sentCounts, b.beginsAtEnd, b.endsAll
	conf.Store.Broken = b.store
}

// mutations are deliberate defects, one broken rule each.
var mutations = models.Mutations[broken]{
	{models.Mutation{Name: "no-slave-wait", Rule: "SYNC_MASTER returns SEND_OK only when a slave has the message"}, func(b *broken) { b.noSlaveWait = true }},
	{models.Mutation{Name: "sent-counts", Rule: "the master counts what a slave reports, not what was sent to it"}, func(b *broken) { b.sentCounts = true }},
	{models.Mutation{Name: "begins-at-end", Rule: "a transfer to a slave begins where the slave's log ends"}, func(b *broken) { b.beginsAtEnd = true }},
	{models.Mutation{Name: "no-flush-wait", Rule: "SYNC_FLUSH returns SEND_OK after fsync"}, func(b *broken) { b.store.NoFlushWait = true }},
	{models.Mutation{Name: "reuses-last", Rule: "after a restart, a queue continues after its last offset"}, func(b *broken) { b.store.ReusesLast = true }},
	{models.Mutation{Name: "commits-ahead", Rule: "a consumer commits what it has processed"}, func(b *broken) { b.commitsAhead = true }},
	{models.Mutation{Name: "commit-alone", Rule: "DLedger commits what a majority has"}, func(b *broken) { b.raft.CommitAlone = true }},
	{models.Mutation{Name: "ends-all", Rule: "a slave's report completes only the sends up to its offset"}, func(b *broken) { b.endsAll = true }},
	{models.Mutation{Name: "no-failover", Rule: "a majority of a DLedger group replaces a dead master"}, func(b *broken) { b.raft.NoFailover = true }},
}

// Mutations lists the deliberate defects that World.Mutate takes as rocketmq/NAME.
func Mutations() []models.Mutation { return mutations.List() }
