package report

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/summary"
)

// meaning defines words of a report. The words are the messages that reports print, so both languages are found.
type meaning struct {
	words []i18n.Msg
	text  i18n.Msg
}

func pageWords(keys ...string) (words []i18n.Msg) {
	for _, key := range keys {
		words = append(words, pageLabels[key])
	}
	return words
}

// columnWords returns the names and titles of some columns of the table of results.
func columnWords(keys ...string) (words []i18n.Msg) {
	for _, key := range keys {
		c := summary.FindColumn(key)
		words = append(words, c.Name, c.Title)
	}
	return words
}

func glossary() []meaning {
	type words = []i18n.Msg
	return []meaning{
		{words{labelSystem}, "A broker and its configuration, as named in the scenario. All systems in a scenario run with the same load and faults."},
		{append(columnWords("write_downtime", "read_downtime"), labelWrites, labelReads), "Downtime is the sum of all outages, including those of " +
			"a single partition, queue or client. ≥35 s had not ended. See write_downtime and read_downtime."},
		{append(pageWords("KeyPartial"), labelDown, labelIncidents), "A client is down on a partition or queue while its messages wait or fail " +
			"there, and none is served for longer than the SLO (1 s by default). An outage lasts while any client is down."},
		{words{labelOnlySimulated}, "A loss in the built-in comparison that no stored test on real brokers has shown."},
		{words{labelUnrecovered}, "The clients were still down when the run ended."},
		{append(pageWords("KeyImpaired"), labelDegraded, labelLagging), "Degraded: requests were served more slowly than the SLO allows, " +
			"or only some were served. Lagging: consumers kept consuming, but had a backlog."},
		{append(columnWords("peak_lag"), labelLag), "The highest number of acknowledged messages that one subscriber had yet to process. See peak_lag."},
		{words{labelGap}, "The longest outage, even if it hit only one partition, queue or client. " +
			"See write_outage and read_outage."},
		{append(pageWords("KeyLost"), columnWords("lost")...),
			"Messages that were acknowledged, were delivered to no consumer, and can no longer be read from the cluster."},
		{append(columnWords("expired"), "expired", "dropped"), "Acknowledged messages that a configured TTL, length limit or retention removed before any " +
			"consumer received them. The metric lost includes them."},
		{columnWords("skipped"), "Acknowledged messages that are still in the cluster, but that a consumer group skipped and never received."},
		{columnWords("corrupted", "phantom"), "Corrupted: delivered with a damaged body. Phantom: delivered although the send was rejected."},
		{columnWords("discarded"), "Messages that consumers had received, and that a failure then removed from the log. They cannot be read again."},
		{columnWords(summary.Throughput, summary.Throughput+".steady", summary.Throughput+".fault", summary.Throughput+".recovery"),
			"Messages per second that were acknowledged and not lost: before the first fault or operation, while one held, and in the rest of the load. " +
				"See kept_throughput."},
		{words{labelOffered, labelAchieved}, "Messages per second that were due, and that were acknowledged. See offered_rate and throughput."},
		{words{labelLimit, labelUnsaturated, labelInFlight},
			"The link, disk, CPU or thread that was at least 80 percent busy. If there is none, the offered rate or the wait for responses set the pace."},
		{columnWords("failed_sends"), "Messages that were due but never acknowledged: rejected, never sent, or with an unknown outcome. See failed_sends."},
		{words{summary.LabelAttempts}, "Sends of a real client that a served cluster saw and did not acknowledge. A retry may have succeeded."},
		{words{"refused"}, "Sends that the broker or the client library rejected."},
		{words{"never\nsent"},
			"Messages that were due, but that the application never handed to the client library, because it was blocked or not running."},
		{words{"unknown\noutcome", "unknown"},
			"Sends without a definite response, such as after a timeout: the broker may or may not have stored the message."},
		{append(pageWords("Rest"), labelDetails), "An explanation tells the faults and outages, and the most frequent reasons for each outcome of messages. " +
			"--timeline shows all of them, with the events of the run."},
		{words{summary.LabelBothDown, summary.LabelWritesDown, summary.LabelReadsDown},
			"An outage, in which sends or deliveries stalled or failed. It concerned all clients, unless its line names some."},
		{words{summary.LabelSlowWrites, summary.LabelSlowReads, summary.LabelLag, summary.LabelSomeFail},
			"A period in which messages still got through, but later than the SLO allows, or not all of them."},
		{words{labelCauses}, "The summary table of a scenario with cases has the worst seed of each system. " +
			"This command prints the whole report of one cell, with its downtime and causes."},
		{columnWords("weak_acks"),
			"Sends that RocketMQ stored but for which it returned a status other than SEND_OK, such as " +
				"FLUSH_SLAVE_TIMEOUT: the required flush or replication had not completed."},
		{columnWords("waiting"), "Acknowledged messages that were still in a consumer group's backlog when the run ended."},
		{columnWords("duplicates"), "Messages that one consumer group received more than once."},
		{append(columnWords("reordered"), "reordered"), "Messages that were delivered after a later message from the same producer to the same partition."},
		{columnWords("write_availability", "read_availability"), "The percentage of messages that were acknowledged (writes) or processed (reads) within the SLO " +
			"of their scheduled send time. See write_availability and read_availability."},
		{append(pageWords("LatencyChart"), labelLatency, labelMedianLatency),
			"The time from a message's scheduled send time to its acknowledgement: the median and the 99th " +
				"percentile. The latter is a lower bound, because real brokers also pause and stall."},
		{words{labelAmplification}, "Bytes sent between servers per byte of acknowledged messages."},
		{append(pageWords("RateChart", "KeyDelivered", "KeyDue", "KeyBurst"), labelAcked),
			"The rate of scheduled, acknowledged and delivered messages over time. A message counts only at its first delivery. " +
				"A chart cuts off a burst that would flatten the rest, and gives its rate."},
		{pageWords("KeyP50", "KeyP99"), "A run measures latency in steps of 100 ms. Each value of a chart covers one or more steps, " +
			"and is the median of their medians, or the highest of their 99th percentiles."},
		{append(pageWords("Timeline"), labelCause), "Each system's faults, cluster reactions, downtime and effects on messages, in chronological order. " +
			"A cause is what blocked the affected partition in this run; the setting in brackets controls that cause."},
		{words{labelWhatIf, labelAsItIs, labelChange, labelTry},
			"Each row is a rerun of the same faults after one change, with the seed of the report. A fix has to hold on all seeds. " +
				"The command shows a run with the first fix beside the original."},
		{words{labelCost, labelNote, labelDocs}, "Cost: the trade-off of a fix. Note: what has to hold for it to be safe. Docs: the vendor's page on a migration."},
		{slices.Sorted(maps.Values(endings)), "How the downtime ended: another server took over, " +
			"the same server recovered, the fault ended, or the clients retried."},
		{append(pageWords("Expectations", "Check", "Seen", "Place"), labelExpectations, verdictLabels["pass"], verdictLabels["fail"]), "The checks that the scenario defines. If the scenario expects message loss, they can all pass even though messages are lost."},
		{words{labelInvalid}, "The run proves nothing: a fault did not take effect, an operation was refused, or the cluster did not become ready."},
		{words{labelStopped}, "A fault interrupted a client of mqsim serve, and it never resumed its work. It counts as down until the session ends."},
		{words{labelMissed}, "A fault interrupted a subscriber of mqsim serve, and acknowledged messages were dropped or passed over before it returned."},
		{words{labelBroken}, "An invariant of mqsim's own engines was violated. This is always a bug in mqsim, not a finding about a broker."},
		{append(pageWords("Promises"), labelAllowedBy, labelKnownDefect, labelViolation, labelGuarantees),
			"How an outcome, such as a loss, relates to the broker's guarantees: " +
				"it is allowed by a setting, is a known defect of the version, or violates a guarantee."},
		{append(pageWords("Faults", "Operations"), "fault", labelFaultMarks, labelFaults, labelOperations, labelTookEffect, labelAbsorbed),
			"A fault is a failure that the scenario injects, such as a crash or a network partition. " +
				"An operation is a command of an operator. A fault has no further effect if its target was already in that state."},
		{append(pageWords("Config", "Value", "Usual", "Details"), labelConfiguration), "The settings that the scenario specifies for a system, and the defaults of that system's version."},
		{append(pageWords("Fidelity"), labelAssumptions), "What mqsim assumes or does not model, and what the results therefore cannot show."},
		{words{labelTrace, labelHeldBy, labelInProcess, labelInCache, labelOnDisk, labelRemoved}, "What happened to one message: which servers held it, when it reached process memory, the page cache and the disk, and why each replica was removed."},
		{words{labelReproduce, labelSeed}, "The seed decides what a real cluster leaves to chance, such as the timing of heartbeats. " +
			"The same scenario, seed and mqsim version give the same result, byte for byte."},
		{words{"median", labelMoreSeeds}, "The run is repeated with up to nine further seeds, and the report shows the worst of them. " +
			"An expectation has to hold on each seed. With --seeds, you choose the seeds, and their ranges have the medians too."},
		{words{labelSeeAlso}, "A built-in scenario that continues this one. The key seeAlso names it."},
		{words{labelLesson}, "What a built-in scenario was written to show. mqsim show has the whole text."},
		{append(pageWords("Rules"), labelRules), "The broker behaviour that explains a result, with its source."},
		{pageWords("Drain", "KeyLead", "KeySync", "KeyBehind", "KeyPaused", "KeyDead", "KeyCoord", "KeyIdle", "Host", "Events"), "Each lane in the HTML report shows the role of one server over time."},
		{pageWords("LagChart", "KeyLag", "KeyReplicaLag"), "The number of messages that the consumers, or the most lagging replica, have not yet received."},
		{append(pageWords("Flow", "Told", "Stored", "Received"), slices.Sorted(maps.Values(fates))...), "The outcome of every message: the result that the producer received, where the message was stored when the run ended, and whether a consumer received it."},
		{pageWords("Metrics", "Performance"), "The metrics of a run. Use mqsim explain NAME to see the definition of a metric."},
	}
}

var placeholders = regexp.MustCompile(`(< )?%(\[\d\])?[sd]`)

// plainWord is a word as a reader would type it.
func plainWord(s string) string {
	s = placeholders.ReplaceAllString(strings.ToLower(s), "")
	return strings.TrimFunc(strings.Join(strings.Fields(s), ""), unicode.IsPunct)
}

// Explain says in "en" or "zh" what a word of reports means, in whichever language it is typed. It returns false if
// reports have no such word.
func Explain(word, lang string) (string, bool) {
	typed := plainWord(word)
	matches := func(m i18n.Msg) bool {
		return slices.ContainsFunc([]string{m.In("en"), m.In("zh")}, func(own string) bool {
			first, _, _ := strings.Cut(own, "\n")
			return plainWord(own) == typed || plainWord(first) == typed
		})
	}
	for _, m := range glossary() {
		if typed != "" && slices.ContainsFunc(m.words, matches) {
			return i18n.Sprintf(lang, "%s: a term used in reports", strings.TrimSpace(word)) + "\n" + m.text.In(lang), true
		}
	}
	return "", false
}
