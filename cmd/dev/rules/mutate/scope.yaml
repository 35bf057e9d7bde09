# What make mutants changes; README.md explains it. A file is listed if it decides replication, elections, acknowledgements,
# recovery or a verdict. except names functions of these files that only feed reports or caches, unless a comment says otherwise.
# skip and tests leave out the tests that compare with golden files or take seconds.
#
# Not listed: clients, consumer groups, transactions, the brokers' connections and start-up, KRaft snapshots and reassignments, the
# files of DLedger and Osiris, the state machine of quorum queues, and the handling of network partitions in models/rabbitmq/node.
# Nor the comparison of audits and of sustainable rates in gate, nor the measures of internal/checker/impact and internal/checker/ledger.
- package: models/internal/consensus
  files: [core.go, election.go, membership.go, replicate.go]
- package: models/kafka/replica
  files: [delta.go, fetch.go, fetcher.go, isr.go, manager.go, partition.go, produce.go, truncate.go]
  except: [Partition.ChangingISR, Partition.Holding, Partition.Lag, Partition.Overdue, Partition.Reconnecting, Partition.Unconfirmed, Partition.Unheard,
    Partition.noteTerms, Manager.find, Manager.look, recentSlot]
- package: models/kafka/controller
  files: [alter.go, brokers.go, machine.go]
  except: [after]
- package: models/kafka/quorum
  files: [brokers.go, change.go, partitions.go]
- package: models/kafka/raft
  files: [follow.go, leader.go, poll.go, serve.go, state.go, vote.go]
  skip: RandomSchedules
- package: models/kafka/zk
  files: [election.go, follower.go, leader.go, leader_writes.go, sessions.go]
  skip: Soak|IdleCost|SameSeed
- package: models/kafka/log
  files: [epoch.go, producerstate.go, recovery.go, truncate.go]
  skip: Inspect
- package: models/rocketmq/ha
  files: [epochs.go, master.go, slave.go, switch.go, syncset.go]
  except: [Master.CaughtUp, Master.Reported, Master.SentAll, Master.Stuck, SyncSet.Ignores, SyncSet.caughtUpSince]
- package: models/rocketmq/controller
  files: [elect.go, heartbeat.go, replicas.go]
- package: models/rocketmq/dledger
  files: [election.go, member.go]
- package: models/rocketmq/store
  files: [confirmoffset.go, groupcommit.go, recovery.go]
- package: models/rocketmq/broker
  files: [acting.go, ledger.go, replicas.go, send.go, switch.go]
  # The queue of sends and its flow control.
  except: [Broker.anyQueue, Broker.beginSends, Broker.fastFailure, Broker.nextSend, Broker.pageCacheBusy, Broker.send, Broker.sendTurn, Broker.shed]
  skip: Chaos|Determinism
- package: models/rabbitmq/ra
  files: [detector.go, election.go, recover.go, replica.go, server.go, snapshot.go]
  except: [Scan, Replica.reserve, extent]
- package: models/rabbitmq/quorum
  files: [effects.go, members.go, queue.go, queues.go]
  # Expiry, limits and reports.
  except: [Queue.Expires, Queue.Tick, Queue.checkFlag, Queue.noteDeleted, Queues.config]
- package: models/rabbitmq/classic
  files: [death.go, gm.go, master.go, mirror.go, mirrors.go, promote.go, queues.go, sender.go, synchronisation.go]
  # Which consumer gets a message, the calls of clients, memory, and accessors.
  except: [Master.Readable, Master.admits, Master.call, Master.consume, Master.consuming, Master.get, Master.notifySent, Master.purge, Master.ready,
    Master.removeConsumers, Master.where, consumer.ready, Queues.Page, Queues.Process, Queues.Has, Replica.memory]
- package: models/rabbitmq/tables
  files: [apply.go]
- package: models/rabbitmq/channel
  files: [confirm.go]
  except: [channel.Handle, channel.confirmedWithout, channel.noteInFlight, channel.noteUnguarded, channel.sendAck, channel.tellMissing, channel.watch]
- package: models/rabbitmq/osiris
  files: [coordinator.go]
- package: models/rabbitmq/store
  files: [recover.go, recover2.go]
  skip: Inspect
- package: internal/checker
  files: [classes.go, evaluate.go, judgement.go]
- package: gate
  files: [budget.go, exact.go, gate.go, margins.go, noise.go, objections.go, pair.go, verdict.go]
  skip: ErrorRates|NamesAndSeedsPass|AreNamed|IsNamed|NeedNoJudgement|RandomChanges # these run simulations
- package: cmd/internal/audit
  files: [gate.go, outcome.go, verdict.go]
  except: [plan.whyUnready]
  tests: ^Test(Verdict|Outcome) # the others run whole audits
- package: cmd/internal/capacity
  files: [report.go, search.go, sizing.go]
  # The steps of the search, which choose the next rate or size to run.
  except: [Read, Failure.noise, Report.Results, cluster.size, search.decide, search.find, search.guessAfterFailure, search.measure, search.next, search.probe,
    search.survey, search.try, sizer.grow, sizer.listStates, sizer.shrink, sizer.weakestAt, trial.carried, trial.firstGuess]
  tests: ^TestVerdict # the others run whole searches
