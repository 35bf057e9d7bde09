# The JSON keys that stay in later releases. To list a key here is to guarantee it, for good.
# TestPageOfJSONKeys finds each key in the Go types, and writes docs/reference/json.md.
# "at" is the format, followed by the keys that lead to the object.

intro: |
  # JSON keys

  This page lists the keys that [stay in later releases](compatibility.md#what-keeps-working). mqsim writes more keys, which may change.
  [Output formats](formats.md#json) has an example. Keys that do not apply to a run are usually left out.
  A value of the type *text* is a sentence for people: either a string, or an object with `en` and `zh`.

  The page is generated from `cmd/internal/stored/jsonkeys.yaml` and the Go types, by `make generate-quick`.

sections:
  - heading: "## Results"
    text: "`mqsim run -f json` writes one object. `-f baseline` writes a part of it."
    at: result
    keys:
      - schema: "`mqsim.result/v1`"
      - verdict: "`pass`, `fail` or `invalid`: the worst of all runs and seeds, like the exit code"
      - incomplete: present if the command was interrupted
      - scenarios: what was run; see [Cases](#cases)
      - results: one entry for each [run](#a-run)

  - heading: "### A run"
    text: An entry of `results` is one scenario on one system with one seed. Only `spread` and the two keys of baselines describe other seeds.
    at: result.results
    keys:
      - scenario, system, model: the names of the scenario, the system and its broker
      - seed: the seed of this run
      - verdict: "`pass`, `fail` or `invalid`, for this seed"
      - metrics: the [metrics](metrics.md), by name
      - phases: the metrics before, during and after the faults
      - objections: the run's [problems](formats.md#problems), whatever its verdict
      - objections.kind: the kind of problem
      - objections.text: the problem in words
      - objections.count: the number of messages, if the problem concerns messages
      - objections.name: the server or client, if the problem concerns one
      - anomalies: "messages that were duplicated, reordered, skipped or corrupted, and [rarer outcomes](guarantees.md)"
      - machines: the number of servers, including controllers, NameServers and ZooKeeper nodes
      - coordinators: how many of those servers are not brokers
      - resources: how busy the links, disks, CPUs and threads were
      - limit: the resource that limited the throughput, if one did
      - exits: the servers that exited on their own
      - exits.host: the server
      - exits.at, exits.times: when it exited, and how often
      - story: the events of the run's timeline
      - story.fault: the name of the fault that an event begins
      - picture: with `--picture`, what the web UI plays back
      - picture.block: the explanation of the run
      - picture.block.row: "the run's row in the table of results: for each column, its `key`, its `title` and the `value` with its unit"
      - unflushed_acks: the brokers that acknowledged messages while their fsync was failing
      - caveats: what the run does not simulate, such as a setting that can change the outcome
      - other_seeds, other_metrics: in a baseline, the verdicts and the metrics of the other seeds
      - trace_hash: a hash of all events; two runs with the same hash did the same

  - heading: "### Message counts"
    text: >-
      `ledger` accounts for every message of a run. `writes` has the producers' side, and `reads` has an entry for each consumer group or queue.
    at: result.results.ledger
    keys:
      - writes.due: the messages that were scheduled to be sent
      - writes.in_time, writes.late: those acknowledged within the scenario's `slo` (1 s), and those acknowledged later
      - writes.weak: those acknowledged with a status such as `FLUSH_SLAVE_TIMEOUT`
      - writes.failed: those that were rejected or never sent
      - writes.unknown: those that got no definite response
      - reads.owed: the messages that the group or queue should have received
      - reads.in_time, reads.late, reads.duplicated: those received within the `slo`, later, and more than once
      - reads.lost, reads.skipped, reads.waiting: those that were lost, skipped, and unread at the end
      - reads.released: those that were filtered, dead-lettered, compacted or removed by retention, by reason

  - heading: "### Outages"
    text: >-
      An entry of `outages` is a period in which some client was [down](metrics.md). The downtime of a side is their sum.
      In a file from before 0.9.0, it is a gap between two successes.
    at: result.results.outages
    keys:
      - kind: "`write` or `read`"
      - from, to: its period
      - scope: "`full` if everybody was down at some time in it, and otherwise `partial`"
      - share: the percentage of the load in that period that it hit, or of the whole load if nothing was due then
      - stopped: the longest time in it in which everybody was down
      - open: no success ended it, so its length is a lower bound

  - heading: "### Incidents"
    text: >-
      An entry of `incidents` is a period in which writes or reads were impaired, with its causes.
      It also names the partitions, the clients and their share of the traffic.
    at: result.results.incidents
    keys:
      - side: whether writes or reads were impaired
      - kind: "`down`, `degraded` or `lagging`"
      - open: the period had not ended when the run did, so its length is a lower bound
      - reasons: its [causes](#causes)
      - by_partition: the causes for each partition, if they differ
      - final_reason: why the test messages at the end of the run failed, if that cause had not appeared during the load
      - quiet: if write downtime ended only because the producers had nothing to send, the seconds until their next message was due

  - heading: "### Affected messages"
    text: An entry of `harms` is a group of messages with the same outcome. It also has the times of the first and the last one.
    at: result.results.harms
    keys:
      - kind: the outcome; `discarded` means lost after delivery
      - count: the number of messages
      - shared: how many of these skipped or unread messages another entry counts for another consumer group; subtract it when you add counts
      - reasons: the [causes](#causes)
      - storage: where lost or skipped messages were at the end; it omits those for which the run cannot tell
      - storage.readable, storage.stranded, storage.gone: how many a consumer could still read, how many were only on a disk, and how many were nowhere

  - heading: "### Causes"
    text: An entry of `reasons` explains downtime or affected messages.
    at: result.results.harms.reasons
    keys:
      - rule: the [ID of the cause](causes.md)
      - text: the cause in words
      - because, hosts: the IDs of the further causes and the hosts that `text` names, separated by spaces
      - quirk: the broker's known defect behind it
      - fault: the name of the fault or operation that led to it
      - origin: what that fault or operation did
      - setting, value: the setting behind it, and its value
      - incidental: changing that setting did not shorten the wait or reduce the loss, so reports leave it out
      - count: the number of messages, if they were attributed one by one

  - heading: "### Other seeds"
    text: "`spread` has the repetitions of a run with other seeds."
    at: result.results.spread
    keys:
      - runs: a summary for each seed; absent if the run was too heavy to repeat
      - runs.seed: the seed
      - runs.verdict: its verdict
      - runs.metrics: its metrics
      - runs.phases: its throughput and median latency before, during and after the faults
      - runs.objections, runs.harms, runs.exits, runs.incidents: as in [a run](#a-run), but with only the longest periods of downtime
      - runs.failed: the expectations that it does not meet
      - runs.failed.implied: this is the `problems == 0` that the command adds for the problems which the scenario does not allow
      - runs.stuck: present if the cluster did not recover
      - worst: the worst of all seeds, which reports show; absent if they show the run's own seed, however the others fared
      - loss: the whole result of the seed that loses the most, if the scenario's own seed lacks that kind of loss
      - others: "the whole results of further seeds: the worst one, and those with a problem that it lacks, except that in `loss`"

  - heading: "### Fixes"
    text: >-
      `advice` has the changes that helped in a rerun, with one entry for each metric that a change improves. Entries with the same `set` belong to one fix.

      `rejected` has the same keys, for changes that did not help, did not recover, or brought a new problem.
    at: result.results.advice
    keys:
      - set: the changes, as `--set` takes them
      - action: the change in words, if it is more than settings
      - label: the main change of a migration, in a few words
      - for: the metric, which is empty in `rejected`. Here `discarded` means lost after delivery, and `skipped` means skipped or unread, without dead letters
      - before, after, worst: the metric without the fix, with the fix, and with the fix on the worst seed
      - open: "`before` is a lower bound"
      - seeds: the seeds of the reruns. `before` and `after` belong to the first, which is the run's own unless only other seeds have the problem
      - without, with: the figures of the worst of those seeds, as the report's table shows them
      - without.problems, with.problems: the kinds of [problems](formats.md#problems) that any of those seeds has
      - price: the throughput if the fix lowers it, and the median latency before the faults if it moves that
      - ack_replicas: how many replicas an acknowledgement needs without and with the change, if the change lowers that number
      - rejection: in `rejected`, why the change is no fix
      - trade_off: a cost that the reruns may not show
      - note: how to apply the fix
      - plan: for a migration, its goal and the vendor's pages on it

  - heading: "### Cases"
    text: An entry of `scenarios` has these keys if its file has [cases](scenario.md#cases).
    at: result.scenarios
    keys:
      - on_request: the full names of the file's cases that run only on request
      - case.name, case.of: the names of the case and of its scenario
      - case.label: the heading of the case's column
      - case.show: the figure that the column shows
      - case.title, case.lesson: those of the scenario
      - case.see_also: the built-in scenario to run next
      - case.server: the servers' hardware, if all systems of the case have the same
      - case.server.cores, case.server.disk_bandwidth, case.server.fsync: the cores, the disk's bytes per second, and the seconds of one fsync
      - case.load.min_size, case.load.max_size: the sizes of messages, in bytes
      - case.load.min_rate, case.load.max_rate: the lowest and highest fixed total rate above 0, in messages/s; absent with the operation `set-rate`
      - case.load.unlimited: a producer has the rate `max`

  - heading: "### Sessions with real clients"
    text: The result of [`mqsim serve`](serve.md) has these further keys.
    at: result.results
    keys:
      - never_returned: the clients that a fault stopped for good
      - never_returned.side, never_returned.name: whether the client wrote or read, and its name
      - never_returned.interrupted, never_returned.left: when its connection failed, and when the last consumer of its group or queue had gone
      - never_returned.unread: the messages that were still waiting for it
      - missed: the messages that interrupted clients never received; CSV has them in `notes`
      - lower_bounds: the metrics that leave out what no server saw; CSV has them in `notes`
      - counts_attempts: the metrics `attempted`, `failed_sends` and `given_up` count attempts, even if a retry then succeeded

  - heading: "## Comparisons"
    text: "[`mqsim compare -f json`](compare.md) writes one object."
    at: compare
    keys:
      - schema: "`mqsim.compare/v1`"
      - verdict: "`ok`, `regression`, `incomparable` or, for audits, `incomplete`. With `--exact`, `different` replaces `regression`"
      - different: with `--exact`, the runs that differ, each with its `why`
      - rows: the figures that changed, for each scenario and system
      - rows.metric: >-
          a metric, or a cost such as `disk_bytes_per_message`. For `objection.KIND`, the mean is the share of seeds with that [problem](formats.md#problems)
      - rows.base, rows.new: the means over the seeds, before and after the change
      - rows.base_range, rows.new_range: the lowest and the highest value of the seeds
      - rows.example: for `objection.KIND`, a new run that has the problem
      - rows.class: "`regression`, `improvement`, `within` the budget, `accepted`, or the `cost` of redundancy"
      - audited: the problems that only one of the two audits has
      - audited.class: whether the problem is a `regression` or its absence an `improvement`
      - audited.failures, audited.topics: the failures that show it, and the affected topics or queues
      - audited.why: the problem in words
      - audited.accepted: the file of `--accept` lists it
      - accepted: the worse runs that the file of `--accept` lists
      - not_judged: what the runs could not decide, if anything
      - not_judged.reason: the kind of doubt
      - not_judged.systems, not_judged.keys: the systems and the changed keys that it concerns
      - not_judged.why: the doubt in words
      - not_judged.accepted: the file of `--accept` lists it
      - samples: the number of seeds on each side, and whether the variation between seeds was known
      - behind: with `--against`, the revision, if it has commits that your branch lacks
      - unmet: with `--against`, the runs that fail or are invalid without being worse

  - heading: "### Figures before and after"
    text: With `--against`, `benchmarks` has an entry for each changed cluster, and for each system of a new or changed scenario.
    at: compare.benchmarks
    keys:
      - notes: what was not simulated, and on what the rates were measured
      - assumed: the guesses on which the rates rest
      - figures.situation: "`healthy` or `broker-down` for a rate, the ID of an audit's failure, or `run:` and the name of a scenario"
      - figures.metric: what was measured. For a scenario, it is a column of the table of results, such as `lost` or `kept_throughput.fault`
      - figures.base, figures.new: the values, for a scenario those of its worst seed; absent if that side lacks the figure, and null for an audit's downtime that lasts until repair
      - figures.base_open, figures.new_open: a scenario's outage had not ended, so that value is a lower bound
      - figures.percent: the change, as a share of `base`
      - figures.class: as in `rows`, or `unchanged`, or `moved` if the change is not judged
      - figures.limit: what limits a rate
      - figures.cost_of: the changed settings that lower a rate but remove a problem
      - figures.offline: the number of partitions or queues without a leader at that rate

  - heading: "## Runs on real brokers"
    text: "[`mqsim verify -f json`](verify.md) writes one object. `-f result` writes the real runs as [results](#results), whose `trace_hash` is `real`."
    at: verify
    keys:
      - schema: "`mqsim.verify/v1`"
      - date: the day of the real runs
      - systems.version: the version that ran
      - systems.digest: a hash of the scenario
      - systems.real: the measurements
      - systems.blind, systems.adjusted: the predictions for each seed, made before and after the real run
      - systems.verdict: "`agrees`, `differs`, `inconclusive` or `planned`"
      - systems.doubts: why the verdict is `inconclusive`

  - heading: "## Histories"
    text: "[`--history FILE`](formats.md#histories-for-jepsen) writes an object on each line. Jepsen reads the first five keys, and ignores the others."
    at: history
    keys:
      - process: the number of the client's process. Each consumer is one, and the last process reads everything that is still served
      - type: "`invoke`, `ok`, `fail` or `info`"
      - f: "`send`, `poll`, `subscribe` or `assign`"
      - value: >-
          for a send, `[["send", "t0-0", 17]]`, and when it is ok, `[["send", "t0-0", [offset, 17]]]`; for a poll, `[["poll"]]`, and when it is ok,
          `[["poll", {"t0-0": [[offset, 17], ...]}]]`; otherwise the partitions or queues
      - time: nanoseconds since the load began
      - system, case, client: the names of the system, of the case if there is one, and of the client
      - seed: the seed of the run
      - due: on a send, when it was scheduled
      - first_key: on a send, the partition of the first attempt, if that was another
      - unconfirmed: on a send, the producer counts it as successful without a response
      - abandoned: on the `info` line of a send, the producer was restarted before any response arrived
      - delay: on a send or subscription, the wait that the client's own settings add to each message
      - group: on a subscription, the consumer's group
      - fresh: on a subscription, the group is new, so it need not receive earlier messages
      - unsent: on the final `assign`, the sends that never began
      - unsent.client, unsent.key: their producer and partition
      - unsent.due, unsent.until: the period in which they were due

# Keys that need no row, or belong to a format without a table.
further: [
  against, agrees, attempted, brokers, capacity, complete, corrupted, differs, dir, down, en, expired, extra, failed_sends, file, given_up,
  incomparable, kafka, max, mqsim_checksum, mqsimNote, never, offered_rate, offset, ok, phantom, picture, planned, problems, random, rate, record,
  rejected, returned, sustainable_throughput, target, throughput, throughput_bytes, unrecovered, vary, what, write_downtime, zh
]
