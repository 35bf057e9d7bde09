package profile

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Groups names the broker groups: a, b ...
func Groups(r *models.Resolved) []string {
	var out []string
	for i := range r.Int(models.Topology, "brokerGroups") {
		out = append(out, string(rune('a'+i)))
	}
	return out
}

// BrokerHost names a broker's machine: broker-a-0 is the master of group a at the start.
func BrokerHost(group string, id int) string { return "broker-" + group + "-" + strconv.Itoa(id) }

// NamesrvHost names a NameServer's machine, from 1.
func NamesrvHost(n int) string { return "namesrv-" + strconv.Itoa(n) }

// ControllerHost names a controller's machine, from 1.
func ControllerHost(n int) string { return "controller-" + strconv.Itoa(n) }

// hosts names the servers: coordinators first, as they boot first, then the brokers group by group.
func hosts(r *models.Resolved) []string {
	var out []string
	for i := range r.Int(models.Topology, "nameservers") {
		out = append(out, NamesrvHost(int(i)+1))
	}
	if r.Str(models.Topology, "mode") == "controller" {
		for i := range r.Int(models.Topology, "controllers") {
			out = append(out, ControllerHost(int(i)+1))
		}
	}
	for _, g := range Groups(r) {
		for id := range r.Int(models.Topology, "slaves") + 1 {
			out = append(out, BrokerHost(g, int(id)))
		}
	}
	return out
}

// DelayLevels reads messageDelayLevel: "1s 5s 10s 2h", with the units s, m, h and d
// (ScheduleMessageService.parseDelayLevel).
func DelayLevels(text string) ([]sim.Time, error) {
	var out []sim.Time
	for _, word := range strings.Fields(text) {
		unit, ok := map[byte]sim.Time{'s': sim.Second, 'm': sim.Minute, 'h': sim.Hour, 'd': 24 * sim.Hour}[word[len(word)-1]]
		n, err := strconv.ParseInt(word[:len(word)-1], 10, 32)
		if !ok || err != nil || n < 0 {
			return nil, i18n.Errorf("%q is not a delay level such as 10s or 2h", word)
		}
		out = append(out, sim.Time(n)*unit)
	}
	return out, nil
}

// ConsumeTimestamp reads consumeTimestamp: an instant as the manual writes it, yyyyMMddHHmmss in UTC, given in
// milliseconds since 1970; or, as the library's own default is meant, a span before the consumer starts.
func ConsumeTimestamp(text string) (at int64, ago sim.Time, err error) {
	if ago, err = models.ParseSpan(text); err == nil && ago >= 0 {
		return 0, ago, nil
	}
	var year, month, day, hour, minute, second int64
	n, err := fmt.Sscanf(text, "%4d%2d%2d%2d%2d%2d", &year, &month, &day, &hour, &minute, &second)
	if n < 6 || err != nil || len(text) != 14 || month < 1 || month > 12 || day < 1 || day > 31 || hour > 23 || minute > 59 || second > 59 {
		return 0, 0, i18n.Errorf("%q is neither a timestamp (yyyyMMddHHmmss) nor a duration before the consumer starts (such as 30m)", text)
	}
	if month <= 2 { // years that begin with March end with the leap day
		year, month = year-1, month+12
	}
	days := 365*year + year/4 - year/100 + year/400 + (153*(month-3)+2)/5 + day - 719469
	return 1000 * (86400*days + 3600*hour + 60*minute + second), 0, nil
}

// nobody says why a role stays empty for the whole run.
func nobody(r *models.Resolved, _ []models.Stream, role, _ string) i18n.Text {
	if (role == "replica" || role == "slave") && r.Int(models.Topology, "slaves") == 0 {
		return i18n.T("there are no slaves (slaves: 0)")
	}
	if role == "controller" && r.Str(models.Topology, "mode") != "controller" {
		return i18n.T("controllers exist only with mode: controller")
	}
	return i18n.Text{}
}

// checkTimestamps checks consumeTimestamp where it is written: in the entry, or at consumers of a stream.
func checkTimestamps(r *models.Resolved, streams []models.Stream, at models.Pos, problem func(at models.Pos, path string, format i18n.Msg, args ...any)) {
	const name = "consumeTimestamp"
	if _, _, err := ConsumeTimestamp(r.Str(models.ConsumerSection, name)); err != nil {
		problem(at, "consumer."+name, "%v", err)
	}
	for i := range streams {
		for _, g := range streams[i].Consumers {
			if text, ok := g.Settings.Get(name); ok {
				if _, _, err := ConsumeTimestamp(text); err != nil {
					problem(streams[i].Pos, "streams["+streams[i].Name+"].consumers."+name, "%v", err)
				}
			}
		}
	}
}

// checkPop warns of settings of pop consumption where nobody pops.
func checkPop(r *models.Resolved, streams []models.Stream, at func(models.Section, string) models.Pos, warn func(models.Problem)) {
	if !r.AtLeast("5.0") {
		return
	}
	pops := false
	for i := range streams {
		for _, g := range streams[i].Consumers {
			own := r.ForStream(&streams[i]).With(models.ConsumerSection, g.Settings)
			pops = pops || !own.Bool(models.ConsumerSection, "clientRebalance")
		}
	}
	if pops && r.Str(models.Broker, "defaultMessageRequestMode") == "POP" {
		return
	}
	warnOf := func(s models.Section, list []models.Setting) {
		for i := range list {
			name := list[i].Name
			if r.IsSet(s, name) && name != "clientRebalance" && r.Str(s, name) != "PULL" {
				warn(models.Problem{Pos: at(s, name), Path: s.String() + "." + name, Warn: true}.With(i18n.T("has no effect unless consumers set clientRebalance: false and the broker sets defaultMessageRequestMode: POP")))
			}
		}
	}
	warnOf(models.Broker, popBroker)
	warnOf(models.ConsumerSection, popConsumer)
}

// checkGroups warns of a group whose members read different topics: the queues of each topic are divided among all members.
func checkGroups(sys *models.System, r *models.Resolved, streams []models.Stream, warn func(models.Problem)) {
	reads := map[string]string{}
	for i := range streams {
		s := &streams[i]
		for _, g := range s.Consumers {
			if r.ForStream(s).With(models.ConsumerSection, g.Settings).Str(models.ConsumerSection, "messageModel") == "BROADCASTING" {
				continue
			}
			if other, ok := reads[g.Group]; ok && other != s.Name && g.Group != "new" {
				at := s.Pos
				if at.Line == 0 { // made by workload.topics
					at = sys.Pos
				}
				warn(models.Problem{Pos: at, Path: "streams[" + s.Name + "].consumers", Warn: true}.With(i18n.Textf("group %s also subscribes to %s. With inconsistent subscriptions, members are assigned queues that they do not consume, and messages pile up (docs/en/best_practice.md). Give each topic its own group under streams", g.Group, other)))
				return
			}
			reads[g.Group] = s.Name
		}
	}
}

// check says what RocketMQ itself refuses at start, and what mqsim's own keys cannot mean.
func check(sys *models.System, r *models.Resolved, streams []models.Stream) []models.Problem {
	var out []models.Problem
	problem := func(at models.Pos, path string, format i18n.Msg, args ...any) {
		out = append(out, models.Problem{Pos: at, Path: path}.With(i18n.Textf(format, args...)))
	}
	at := func(s models.Section, name string) models.Pos {
		for _, e := range sys.Sections[s] {
			if e.Name == name {
				return e.At
			}
		}
		return sys.Pos
	}
	switch mode := r.Str(models.Topology, "mode"); {
	case mode == "dledger" && !r.AtLeast("4.5"):
		problem(at(models.Topology, "mode"), "mode", "DLedger is not available in RocketMQ %s; it was added in 4.5", r.Version())
	case (mode == "controller" || mode == "acting-master") && !r.AtLeast("5.0"):
		problem(at(models.Topology, "mode"), "mode", "mode %s is not available in RocketMQ %s; it was added in 5.0", mode, r.Version())
	}
	if text := r.Str(models.Broker, "messageDelayLevel"); text != "" {
		if _, err := DelayLevels(text); err != nil {
			problem(at(models.Broker, "messageDelayLevel"), "broker.messageDelayLevel", "%v", err)
		}
	}
	if r.Str(models.Topology, "mode") == "acting-master" && r.IsSet(models.Broker, "minInSyncReplicas") && !r.Bool(models.Broker, "enableAutoInSyncReplicas") {
		out = append(out, models.Problem{Pos: at(models.Broker, "minInSyncReplicas"), Path: "broker.minInSyncReplicas", Warn: true}.With(i18n.T("has no effect unless enableAutoInSyncReplicas is true (CommitLog.calcNeedAckNums)")))
	}
	if r.Str(models.Topology, "mode") == "classic" {
		for _, name := range []string{"minInSyncReplicas", "haMaxGapNotInSync"} {
			if r.IsSet(models.Broker, name) {
				out = append(out, models.Problem{Pos: at(models.Broker, name), Path: "broker." + name, Warn: true}.With(i18n.T("has no effect with mode: classic (CommitLog.asyncPutMessage@5)")))
			}
		}
	}
	checkTimestamps(r, streams, at(models.ConsumerSection, "consumeTimestamp"), problem)
	checkPop(r, streams, at, func(p models.Problem) { out = append(out, p) })
	checkGroups(sys, r, streams, func(p models.Problem) { out = append(out, p) })
	const sameRole = "brokerRole sets the role of the masters; add slaves with slaves: N and promote one with promote-slave"
	if r.Str(models.Broker, "brokerRole") == "SLAVE" {
		problem(at(models.Broker, "brokerRole"), "broker.brokerRole", sameRole)
	}
	for _, h := range sys.Hosts {
		if role, ok := h.Settings.Get("brokerRole"); ok && (role == "SLAVE") != (h.Host[len(h.Host)-1] != '0') {
			problem(h.Pos, "hosts."+h.Host+".brokerRole", sameRole)
		}
	}
	for i := range streams {
		s := &streams[i]
		for j := range s.Producers {
			own := r.ForStream(s).With(models.ProducerSection, s.Producers[j].Settings)
			switch path, level := "streams["+s.Name+"].producers.delayTimeLevel", own.Int(models.ProducerSection, "delayTimeLevel"); {
			case level != r.ForStream(s).With(models.ProducerSection, s.Producers[0].Settings).Int(models.ProducerSection, "delayTimeLevel"):
				problem(s.Pos, path, "mqsim needs the same delayTimeLevel for all producers of a topic; use one topic for each level")
			case level > 0 && (own.Int(models.ProducerSection, "batchSize") > 1 || own.Bool(models.ProducerSection, "sendMessageInTransaction")):
				problem(s.Pos, path, "batches and transactional messages cannot be delayed; remove batchSize and sendMessageInTransaction")
			}
			if most := own.Int(models.ProducerSection, "maxMessageSize"); int64(s.MessageSize) > most {
				problem(s.Pos, "streams["+s.Name+"].messageSize", "the producer rejects messages larger than maxMessageSize (%d bytes)", most)
			}
			if own.Has(models.ProducerSection, "sendMessageInTransaction") && own.Bool(models.ProducerSection, "sendMessageInTransaction") {
				if s.Producers[j].Send == models.OneWay {
					problem(s.Pos, "streams["+s.Name+"].producers.sendMessageInTransaction", "a transaction needs the response to its half message, so it cannot use send: oneway")
				}
				if own.Int(models.ProducerSection, "batchSize") > 1 || own.Has(models.ProducerSection, "autoBatch") && own.Bool(models.ProducerSection, "autoBatch") {
					problem(s.Pos, "streams["+s.Name+"].producers.sendMessageInTransaction", "transactional messages cannot be batched; remove batchSize and autoBatch")
				}
			}
			if own.Has(models.ProducerSection, "batchSize") && own.Int(models.ProducerSection, "batchSize") > 1 && s.Producers[j].Send != models.Async {
				problem(s.Pos, "streams["+s.Name+"].producers.batchSize", "batching requires send: async; sync sends one message at a time, and oneway does not support batches")
			}
		}
	}
	return out
}
