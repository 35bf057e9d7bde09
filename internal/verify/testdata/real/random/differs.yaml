# The reason for each figure of a random run that surprises today's models, by run and metric:
#
#   seed-7:
#     read_downtime: The real consumer ...

seed-30:
  failed_sends: >-
    A race. The resumed n2 found itself in a minority and paused before it had reconnected to the others. At the speed of that machine no seed
    loses the race; with `cpu.speed=1` the range includes the real figure.
seed-39:
  duplicates: >-
    In a repeat of the run, the duplicates were publishes that had waited in the socket of the paused n3, and that the producer had sent again.
    When n3 resumed, they reached the old master before n3 promoted its own mirror. In the model they do not.
seed-44:
  failed_sends: >-
    The real heartbeat timeout fell at the early end of its window, which the 20 seeds do not reach. The range of 60 seeds includes the real figure.
  read_downtime: Reads resume with the writes, which resumed as early as the heartbeat timeout allows.
seed-51:
  failed_sends: >-
    In a repeat of the run, the socket to the paused node blocked after 188 messages, about 200 KB. The model lets both kernels buffer about 1 MiB,
    so its producer blocks later and fails other sends.
seed-66:
  lost: >-
    A race: a repeat of the run lost nothing. After a three-way split, the real autoheal restarted only n1, and left n2 and n3 apart.
    A boot into a split cluster makes one master unreachable. On no seed does autoheal leave a side out.
seed-71:
  write_downtime: >-
    The real leader took 12.9 s to shut down. Its followers timed out after 12.3 s, and their first round of votes then waited 2.2 s for it.
    No simulated shutdown takes that long.
  failed_sends: Sends fail for as long as writes are down.
seed-78:
  lost: >-
    Without confirms, what the socket takes behind the partition is lost. The real socket blocked after 64 messages of 200 B, and the smallest
    simulated buffer takes 93.
seed-80:
  write_downtime: >-
    The real leader shut down in 1.2 s, booted in 1.6 s and was elected again at once, before its followers had missed it. Every simulated restart
    takes longer.
  failed_sends: Sends fail for as long as writes are down.
seed-83:
  write_downtime: >-
    With one NameServer paused, the real slave took 14.4 s to shut down for its promotion, where the model takes about 10 s. Its boot took 3.7 s,
    which the adjustment caps at 1.5 s.
