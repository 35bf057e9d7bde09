package kafka

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/replica"
)

// broken are the rules that a test breaks on purpose.
type broken struct {
	replica      replica.Broken
	log          log.Broken
	anyLeader    bool
	noFailover   bool
	commitsAhead bool
}

// mutations are deliberate defects, one broken rule each.
var mutations = models.Mutations[broken]{
	{models.Mutation{Name: "ack-at-once", Rule: "acks=all waits until the whole ISR has the message"}, func(b *broken) { b.replica.AckAtOnce = true }},
	{models.Mutation{Name: "hw-by-one", Rule: "the high watermark follows the slowest replica of the ISR"}, func(b *broken) { b.replica.HWByOne = true }},
	{models.Mutation{Name: "min-isr", Rule: "acks=all is refused below min.insync.replicas"}, func(b *broken) { b.replica.MinISR = true }},
	{models.Mutation{Name: "no-divergence", Rule: "a follower truncates its log where it diverges from the leader's"}, func(b *broken) { b.replica.NoDivergence = true }},
	{models.Mutation{Name: "join-at-once", Rule: "a follower enters the ISR when it has reached the high watermark"}, func(b *broken) { b.replica.JoinAtOnce = true }},
	{models.Mutation{Name: "read-all", Rule: "consumers are served up to the high watermark"}, func(b *broken) { b.replica.ReadAll = true }},
	{models.Mutation{Name: "any-leader", Rule: "a clean election picks a member of the ISR"}, func(b *broken) { b.anyLeader = true }},
	{models.Mutation{Name: "appends-again", Rule: "a batch that an idempotent producer retries is appended once"}, func(b *broken) { b.log.AppendsAgain = true }},
	{models.Mutation{Name: "no-flush", Rule: "flush.messages=1 calls fsync before the response"}, func(b *broken) { b.log.NoFlush = true }},
	{models.Mutation{Name: "commits-ahead", Rule: "a consumer commits what it has processed"}, func(b *broken) { b.commitsAhead = true }},
	{models.Mutation{Name: "no-failover", Rule: "a member of the ISR replaces a dead leader"}, func(b *broken) { b.noFailover = true }},
}

// Mutations lists the deliberate defects that World.Mutate takes as kafka/NAME.
func Mutations() []models.Mutation { return mutations.List() }
