# The reason for each figure of a random run that surprises today's models, by run and metric:
#
#   seed-7:
#     read_downtime: The real consumer ...

seed-30:
  failed_sends: >-
    A race. The resumed n2 found itself in a minority and paused before it had reconnected to the others. At the speed of that machine no seed
    loses the race; with `cpu.speed=1` the range includes the real figure.
seed-39:
  read_downtime: >-
    The paused master resumed while n1 was still booting, and the cluster stayed split. In a repeat of that schedule, the booting node logged
    `starting_partitioned_network` and took the tables of one side, after which the consumer on the other side received nothing. That merge of
    two Mnesia databases is not modelled. That it also happened in this run is an inference.
  duplicates: The real consumer got a second copy of messages that the producer had sent again to the other side of the split.
seed-44:
  failed_sends: >-
    The real heartbeat timeout fell at the early end of its window, which the 20 seeds do not reach. The range of 60 seeds includes the real figure.
  read_downtime: Reads resume with the writes, which resumed as early as the heartbeat timeout allows.
seed-50:
  duplicates: Not found. The real count is just above the accepted bound.
seed-51:
  failed_sends: >-
    In a repeat of the run, the socket to the paused node blocked after 188 messages, about 200 KB. The model lets both kernels buffer about 1 MiB,
    so its producer blocks later and fails other sends.
seed-66:
  lost: >-
    After a three-way split, the real autoheal restarted only n1. It left n2 and n3 apart, and what n2 had confirmed was neither delivered nor found
    by the final read. That fits the merge of two Mnesia databases in seed 39, which is not modelled.
seed-68:
  lost: >-
    Not found. The real producer left the master that was cut off after 5 s. The simulated one takes 8 to 11 s, while one of the two NameServers is paused.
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
