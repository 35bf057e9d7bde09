# Each figure of a random run that surprises today's models, by run and metric, with the reason and the bounds of every seed's prediction.

seed-39:
  duplicates:
    min: 0
    max: 98   # the real figure
    reason: >-
      In a repeat of the run, the duplicates were publishes that had waited in the socket of the paused n3, and that the producer had sent again.
      When n3 resumed, they reached the old master before n3 promoted its own mirror.
      In the model, fewer of them arrive: only those that n3 handles before it updates the queue's record.
seed-50:
  duplicates:
    min: 154   # the real figure
    max: 256   # 20/s for the whole pause, and a send of each producer that was under way
    reason: The real master stored fewer sends twice after its pause than on any seed. The cause is not known.
seed-51:
  failed_sends:
    min: 185   # the real figure
    max: 359   # 30/s for the whole pause
    reason: >-
      In a repeat of the run, the socket to the paused node blocked after 188 messages, about 200 KB. The model lets both kernels buffer about 1 MiB,
      so its producer blocks later and fails other sends.
seed-66:
  lost:
    min: 0
    max: 0
    reason: >-
      A race: a repeat of the run lost nothing. After a three-way split, the real autoheal restarted only n1, and left n2 and n3 apart.
      A boot into a split cluster makes one master unreachable. On no seed does autoheal leave a side out.
seed-77:
  skipped:
    min: 0
    max: 153   # the real figure
    reason: >-
      The real consumer started after the load and received nothing in the 18 s that the run waited. The final read returned all 153 messages.
      Why it received nothing is not known.
seed-78:
  lost:
    min: 93
    max: 462   # 30/s for the whole partition
    reason: >-
      Without confirms, what the socket takes behind the partition is lost. The real socket blocked after 64 messages of 200 B, and the smallest
      simulated buffer takes 93.
seed-88:
  read_outage:
    min: 3      # the delay of a group's first rebalance
    max: 10.4   # the real figure
    reason: Three real brokers restarted at once on two cores, and served about 2 s later than the simulated ones. The consumer waited for them.
  reads_stopped:
    min: 0
    max: 10.4   # the real figure
    reason: &own-start >-
      The consumers start during the load. The rule of that day counted the time until their first delivery as a stop of all reads.
      Today it is their own time.
seed-89:
  writes_stopped: &capped-boot
    min: 6.4    # the fault and the first boot
    max: 11.9   # the real figure
    reason: &capped-boot-reason Three real brokers restarted at once, in 6.5 to 8.6 s. The prediction caps that at the 3.6 s of their first boot.
  write_outage: *capped-boot
  failed_sends: {min: 192, max: 344, reason: *capped-boot-reason}   # 30/s for those times
  reads_stopped: &skipped-heartbeat
    min: 0
    max: 1.1   # a pull is repeated after 1 s
    reason: >-
      A race. The real consumer's first rebalance found another heartbeat under way, and skipped its own. The broker rejected its pulls
      for their newer subscription until the next periodic heartbeat.
  read_outage: *skipped-heartbeat
seed-92:
  lost:
    min: 1    # the real figure
    max: 86   # 20/s from the partition to the kill, and those in flight
    reason: >-
      A race. When the partition healed, the killed master's kernel delivered what was left in its socket. In the model the connection is
      reset before that, or part of the way through.
seed-95:
  skipped:
    min: 0
    max: 3   # the reused offsets
    reason: &ghost-member >-
      When the real master resumed, it handled a heartbeat of the crashed consumer after the close of its connection, and kept it as a member.
      The restarted consumer therefore got only one of the two queues.
  read_outage: {min: 19.2, max: 71.2, reason: *ghost-member}   # from the time without a master to the real figure
  lost:
    min: 0
    max: 0
    reason: >-
      The real slave was three messages behind at the kill, and the last of them had not been consumed either.
      The simulated consumer receives each message that the slave lacks.
seed-105:
  lost:
    min: 64    # the real figure
    max: 533   # 30/s for the whole partition
    reason: As in seed-78, the real socket blocked after 64 messages of 200 B. The simulated buffers take more.
seed-109:
  lost:
    min: 162   # the real figure
    max: 807   # 30/s from the partition to the restart
    reason: >-
      A race. The real n1 was connected to n3 again, but paused 1.5 s later, when its attempt to reach n2 had failed. It lost only what it had
      confirmed until then. With the real times, n1 reaches both nodes on every seed, and stays split until the restart.
seed-120:
  lost:
    min: 100   # 10/s from the end of the pause to the restart
    max: 145   # the real figure
    reason: &unconfirmed-after-pause >-
      Of the publishes that had waited in the socket of the real n3, about 40 were confirmed and lost. The other 162 reached the master on n1, and were
      never confirmed. In the model all reach that master and are confirmed. Why they differed is not known.
  failed_sends: {min: 0, max: 202, reason: *unconfirmed-after-pause}   # 10/s for the whole pause
seed-130:
  write_outage:
    min: 0
    max: 1.1   # the real figure
    reason: One real send waited for just over 1 s during the rolling restart, and downtime counts from 1 s. Simulated sends wait for up to 1 s.
seed-132:
  reads_stopped:
    min: 23.1   # the real figure
    max: 31.9   # from the first pause to the end of the last
    reason: >-
      When the real consumer resumed, it processed what it had prefetched, and then waited for the queue again. That break divided the stop
      by the rule of that day. Today a break within the SLO does not, and the real read outage of 28.5 s is as predicted.
seed-135:
  writes_stopped: &blocked-unconfirmed
    min: 0
    max: 17.3   # from the partition until the real connection timed out
    reason: &full-socket >-
      The real publisher, which has no confirms, blocked about 2 s after the partition, and lost only what it had written until then. The simulated one writes on
      until its heartbeat fails. Probably the real socket took fewer of these small messages; that was not traced.
  write_outage: *blocked-unconfirmed
  lost: {min: 63, max: 397, reason: *full-socket}   # from the real figure to 30/s during the partition
seed-136:
  read_outage: &late-consumer {min: 0, max: 6.2, reason: *own-start}   # the real figure
  reads_stopped: *late-consumer
seed-137:
  read_outage: &cold-consumer {min: 0, max: 1.6, reason: *own-start}   # the real figure
  reads_stopped: *cold-consumer
seed-138:
  writes_stopped: &synchronised-first
    min: 9.6    # the real figure
    max: 11.1   # the fault, the slowest real boot, the synchronisation and a reconnection
    reason: >-
      Real writes resumed as soon as n1 had booted. The simulated queue is then blocked for another second, while it synchronises its mirrors.
      When the real mirrors were synchronised was not traced.
  write_outage: *synchronised-first
