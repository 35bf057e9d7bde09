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
