# The cells that today's models do not agree with. `loss` and `downtime` are "differs" or "not reproduced", for the entry in that table.
# A downtime is "not compared" if only the earlier measure of its real runs makes it differ.
blackout/rocketmq-dledger:
  loss: not reproduced
  reason: >-
    The model loses what was acknowledged since DLedger's last flush, at most 10 ms before. The real hosts are not stopped
    at one instant: `verify` silences them, kills their processes and then shuts their file systems down. A flush meanwhile can save those messages.
    In each run, 13 to 18 messages that were never acknowledged survived too. The real brokers also fell behind the burst, with acknowledgements 0.4 to 0.9 s late.
blackout/rocketmq-failover:
  loss: not reproduced
  reason: >-
    The model loses what a slave had acknowledged and not yet flushed, a few milliseconds' worth, and on some seeds nothing.
    The real hosts are not stopped at one instant, so a flush can still save those messages. This is inferred, and not seen in a log.
isolated/rocketmq-async:
  downtime: differs
  reason: >-
    A producer fails from its first route refresh after the NameServers have dropped the master, until its first one after the master is back: for 30 or 60 s.
    `verify` starts all clients together, so in each run the three real producers refreshed within 2 s of each other, and failed for one period only, from about 146 s.
    That is at the edge of both the tolerance and "down for the whole fault": one of three runs agrees.
    The model gives each client its own phase, and on every seed one of them fails earlier. No rule is missing, so it was not changed.
isolated/rocketmq-failover:
  loss: not reproduced
  reason: >-
    As in the model, the isolated master returned `SEND_OK` for about 30 waiting sends when it dropped its slaves, 20 s after the fault.
    In each run, all three real consumers were still reading from it and received them at once, so none counts as lost.
    The cluster did erase 31, 30 and 29 of them. The model loses those whose consumer has already refreshed its route.
isolated/rocketmq-sync-2m2s:
  downtime: not compared
  reason: >-
    As in `dead`, the rule of that day joined the failed tries of the isolated master: into 145 s in the real run, and 123 to 146 s in the model.
    237 real sends failed, and 191 to 221 were predicted.
rolling/kafka-acks-1:
  loss: differs
  reason: >-
    The old leader acknowledges alone until it learns that its leadership has moved, and then truncates those messages. The brokers' logs show that truncation.
    The model has the rule and loses 1 or 2 messages on 3 of 20 seeds, but on none of the table's three. Its case was not changed to make it agree.
