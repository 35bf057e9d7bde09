# The cells that today's models do not agree with. `loss` and `downtime` are "differs" or "not reproduced", for the entry in that table.
blackout/rocketmq-dledger:
  loss: not reproduced
  reason: >-
    The model loses what was acknowledged since DLedger's last flush, at most 10 ms before. The real hosts are not stopped
    at one instant: `verify` silences them, kills their processes and then shuts their file systems down. A flush meanwhile can save those messages. This is inferred, and not seen in a log.
blackout/rocketmq-failover:
  loss: not reproduced
  reason: >-
    The model loses what a slave had acknowledged and not yet flushed, a few milliseconds' worth, and on some seeds nothing.
    The real hosts are not stopped at one instant, so a flush can still save those messages. This is inferred too.
isolated/rocketmq-async:
  downtime: differs
  reason: >-
    A producer fails from its first route refresh after the NameServers have dropped the master, until its first one after the master is back: for 30 or 60 s.
    `verify` starts all clients together, so the three real producers refreshed within a second of each other, at 147 and 177 s. That is 26 s before the repair, and "stuck" needs 30.
    The model gives each client its own phase, and on every seed one of them fails earlier. No rule is missing, so it was not changed.
isolated/rocketmq-failover:
  loss: not reproduced
  reason: >-
    As in the model, the isolated master returned `SEND_OK` for 31 waiting sends when it dropped its slaves, 20 s after the fault.
    All three real consumers were still reading from it and received them at once, so none counts as lost. The model loses those whose consumer has already refreshed its route.
isolated/kafka-acks-1:
  downtime: not reproduced
  reason: >-
    Consumers are stuck on 10 of 20 seeds. In the real run, a second consumer took the isolated partition over and received some of it at 58 s, which divides the wait.
    The partition then delivered nothing for 116 s, as on several of the other seeds. The loss agrees.
rolling/kafka-acks-1:
  loss: differs
  reason: >-
    The old leader acknowledges alone until it learns that its leadership has moved, and then truncates those messages. The brokers' logs show that truncation.
    The model has the rule and loses 1 or 2 messages on 3 of 20 seeds, but on none of the table's three. Its case was not changed to make it agree.
