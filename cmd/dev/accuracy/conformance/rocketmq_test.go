package conformance

import (
	"crypto/tls"
	"fmt"
	"hash/crc32"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	rocketgate "github.com/mqsim/mqsim/serve/gateway/rocketmq"
)

// TestRocketMQ compares response codes, fields and bodies, but not the wording of remarks.
func TestRocketMQ(t *testing.T) {
	cases, used := map[string]func(*probe){}, map[int]bool{}
	for name, run := range map[string]func(*rocket){
		"routes": (*rocket).routes, "send": (*rocket).sends, "pull": (*rocket).pulls, "tags": (*rocket).tags, "sql": (*rocket).sql,
		"offsets": (*rocket).offsets, "reset": (*rocket).reset, "members": (*rocket).members, "locks": (*rocket).locks,
		"retries": (*rocket).retries, "timers": (*rocket).timers, "transactions": (*rocket).transactions, "reply": (*rocket).reply,
		"pop": (*rocket).pop, "assignment": (*rocket).assignment, "topics": (*rocket).topics, "groups": (*rocket).groups,
		"lookup":        (*rocket).lookup,
		"update-config": (*rocket).config, // last: without autoCreateTopicEnable, the real broker changes TBW102 for good
	} {
		cases[name] = func(p *probe) {
			r := &rocket{}
			defer func() {
				for _, c := range r.all {
					assert.NoError(p, c.conn.Close())
				}
			}()
			conn, err := p.dial()
			require.NoError(p, err)
			r.ns = &remoting{probe: p, conn: conn, used: used}
			r.all = append(r.all, r.ns)
			p.until(func() bool {
				r.address, _ = r.ns.must(106, nil).member("brokerAddrTable", "broker-a", "brokerAddrs", "0").(string)
				return r.address != ""
			})
			r.remoting = r.connect()
			r.create(name, 2)
			run(r)
		}
	}
	check(t, "rocketmq", "5.3.3", cases, "rocketmq.slaves=0", "rocketmq.nameservers=1",
		"rocketmq.broker.transactionCheckInterval=1000", "rocketmq.broker.transactionTimeOut=3000")
	if *record != "" {
		return
	}
	for code, name := range rocketgate.Requests() {
		assert.True(t, used[code], "no case sends %s", name)
	}
}

// rocket is a connection to the broker and one to the name server. A case has a topic with two queues and a group,
// both with its name.
type rocket struct {
	*remoting
	ns      *remoting
	all     []*remoting
	address string
	sent    int
}

func (r *rocket) connect() *remoting {
	conn, err := r.ns.reach(r.address)
	require.NoError(r.ns, err)
	r.all = append(r.all, &remoting{probe: r.ns.probe, conn: conn, used: r.ns.used})
	return r.all[len(r.all)-1]
}

func topicFields(topic string, queues int) fields {
	return fields{"topic": topic, "defaultTopic": "TBW102", "readQueueNums": queues, "writeQueueNums": queues, "perm": 6,
		"topicFilterType": "SINGLE_TAG", "order": false}
}

func (r *rocket) route(topic string) *command { return r.ns.call(105, fields{"topic": topic}) }

func (r *rocket) create(topic string, queues int) {
	r.must(17, topicFields(topic, queues))
	r.until(func() bool { return r.route(topic).Code == 0 })
}

// queue names queue 0 and the group.
func (r *rocket) queue(over fields) fields {
	return fields{"consumerGroup": r.name, "topic": r.name, "queueId": 0}.with(over)
}

// header is that of SEND_MESSAGE_V2, for queue 0.
func (r *rocket) header(properties fields) fields {
	r.sent++
	key := fmt.Sprintf("7F0000010001%08X00000000%04X", crc32.ChecksumIEEE([]byte(r.name)), r.sent)
	return fields{"a": r.name, "b": r.name, "c": "TBW102", "d": 4, "e": 0, "f": 0, "g": time.Now().UnixMilli(), "h": 0, "j": 0,
		"i": fields{"UNIQ_KEY": key, "WAIT": true}.with(properties).properties()}
}

// longNames turns such a header into that of SEND_MESSAGE.
func longNames(short fields) fields {
	long := fields{}
	for i, name := range strings.Fields("producerGroup topic defaultTopic defaultTopicQueueNums queueId sysFlag bornTimestamp flag properties reconsumeTimes") {
		long[name] = short[string(rune('a'+i))]
	}
	return long
}

// put sends a message to queue 0, and waits until it can be read.
func (r *rocket) put(body string, properties fields) *command {
	c := r.must(310, r.header(properties), body)
	offset, err := strconv.Atoi(c.Fields["queueOffset"].(string))
	require.NoError(r, err)
	r.grown(r.name, offset+1)
	return c
}

func (r *rocket) end(topic string) any {
	return r.must(30, r.queue(fields{"topic": topic})).Fields["offset"]
}

func (r *rocket) grown(topic string, to int) {
	r.until(func() bool { return r.end(topic) == strconv.Itoa(to) })
}

// pullFields ask for all messages of queue 0.
func (r *rocket) pullFields(over fields) fields {
	return r.queue(fields{"queueOffset": 0, "maxMsgNums": 32, "sysFlag": 4, "commitOffset": 0, "suspendTimeoutMillis": 20000,
		"subscription": "*", "subVersion": 0, "expressionType": "TAG"}).with(over)
}

func (r *rocket) pull(over fields) *command { return r.call(11, r.pullFields(over)) }

func (r *rocket) notePull(what string, c *command) {
	r.note(what, c.show("nextBeginOffset", "minOffset", "maxOffset", "suggestWhichBrokerId"), c.messages())
}

func subscribe(topic, kind, expression string, version int) fields {
	tags, codes := []string{}, []int32{}
	for tag := range strings.SplitSeq(expression, "||") {
		code := int32(0)
		for _, c := range tag {
			code = 31*code + c
		}
		if kind == "TAG" && tag != "*" {
			tags, codes = append(tags, tag), append(codes, code)
		}
	}
	return fields{"topic": topic, "expressionType": kind, "subString": expression, "subVersion": version, "tagsSet": tags, "codeSet": codes}
}

// heartbeat is that of a push consumer, which is a producer too.
func heartbeat(id, group string, over fields, subscriptions ...fields) fields {
	return fields{"clientID": id, "producerDataSet": []fields{{"groupName": group}}, "consumerDataSet": []fields{fields{"groupName": group,
		"consumeType": "CONSUME_PASSIVELY", "messageModel": "CLUSTERING", "consumeFromWhere": "CONSUME_FROM_FIRST_OFFSET",
		"subscriptionDataSet": subscriptions}.with(over)}}
}

func (r *rocket) join(c *remoting, id string) {
	c.must(34, nil, heartbeat(id, r.name, nil, subscribe(r.name, "TAG", "*", 1)))
}

func (r *rocket) set(name string, value any) { r.must(25, nil, fmt.Sprintf("%s=%v\n", name, value)) }

// offsetTable returns the entries of a body whose keys are queues, sorted and without times.
func offsetTable(c *command) []string {
	var out []string
	volatile := regexp.MustCompile(`"last\w*Timestamp":\d+,?|"`)
	for _, m := range regexp.MustCompile(`\{"brokerName":"(.*?)","queueId":(\d+),"topic":"(.*?)"\}:(\{.*?\}|\d+)`).FindAllStringSubmatch(string(c.body), -1) {
		out = append(out, fmt.Sprintf("%s/%s-%s:%s", m[1], m[3], m[2], volatile.ReplaceAllString(m[4], "")))
	}
	slices.Sort(out)
	return out
}

func sorted(list any) (out []string) {
	items, _ := list.([]any)
	for _, item := range items {
		out = append(out, fmt.Sprint(item))
	}
	slices.Sort(out)
	return out
}

func (r *rocket) routes() {
	for _, topic := range []string{r.name, "TBW102", "missing", "DefaultCluster_REPLY_TOPIC"} {
		c := r.route(topic)
		r.note(topic, c.Code, c.member("queueDatas"), c.member("brokerDatas", 0, "cluster"), c.member("brokerDatas", 0, "brokerAddrs", "0") == r.address)
	}
	r.note("topic of the cluster", r.route("DefaultCluster").Code)
	r.note("clusters", r.ns.call(106, nil).member("clusterAddrTable"))
	list := sorted(r.ns.call(206, nil).member("topicList"))
	r.note("topic list", slices.Contains(list, r.name))
	r.note("system topics in the list", slices.Contains(list, "SCHEDULE_TOPIC_XXXX"))
	for _, cluster := range []string{"DefaultCluster", "other"} {
		c := r.ns.call(224, fields{"cluster": cluster})
		r.note("topics of "+cluster, c.Code, slices.Contains(sorted(c.member("topicList")), r.name))
	}
	for _, code := range []int{205, 327} {
		r.note(fmt.Sprint("write permission ", code), r.ns.call(code, fields{"brokerName": "broker-a"}).Code, r.route(r.name).member("queueDatas", 0, "perm"))
		r.note(fmt.Sprint("write permission of an unknown broker ", code), r.ns.call(code, fields{"brokerName": "other"}).show("wipeTopicCount", "addTopicCount"))
	}
	r.note("unknown request", r.call(12345, nil).Code, r.ns.call(12345, nil).Code)
	r.note("request to the wrong server", r.call(105, fields{"topic": r.name}).Code, r.ns.call(30, r.queue(nil)).Code)
	key := fields{"namespace": "ORDER_TOPIC_CONFIG", "key": r.name}
	r.note("missing value", r.ns.call(101, key).Code, r.ns.call(219, key).Code)
	r.note("put a value", r.ns.call(100, key.with(fields{"value": "broker-a:2"})).Code, r.ns.call(101, key).show("value"), r.ns.call(219, key).member("table"))
	r.note("order topic", r.route(r.name).member("orderTopicConf"))
	r.note("put without a key", r.ns.call(100, fields{"namespace": "n", "value": "v"}).Code)
	r.note("delete a value", r.ns.call(102, key).Code, r.ns.call(101, key).Code, r.ns.call(102, key).Code)
}

func (r *rocket) sends() {
	sent := func(what string, c *command) {
		id, _ := c.Fields["msgId"].(string)
		r.note(what, c.show("queueId", "queueOffset"), len(id))
	}
	c := r.call(310, r.header(fields{"TAGS": "t", "KEYS": "k", "own": "中文", "POP_CK": "stale"}), "one")
	r.note("response", c.show("queueId", "queueOffset", "MSG_REGION", "TRACE_ON", "transactionId"))
	sent("long field names", r.call(10, longNames(r.header(nil)), "two"))
	r.bare = true
	sent("numbers without quotes", r.call(10, longNames(r.header(nil)), "three"))
	r.bare = false
	sent("without UNIQ_KEY", r.call(310, r.header(fields{"UNIQ_KEY": nil}), "four"))
	sent("batch", r.call(320, r.header(nil).with(fields{"m": true}), messageBatch("five", "six")))
	r.write(&command{Code: 310, Fields: r.header(nil), Flag: oneway, body: []byte("seven")})
	r.grown(r.name, 7)
	all := r.pull(nil).messages()
	r.note("stored", all)
	r.note("properties", all[0].properties)
	r.note("properties added", all[3].names())
	r.note("properties in a batch", all[4].names())
	for what, over := range map[string]fields{
		"queue beyond the topic": {"e": 2}, "illegal topic": {"b": "a.b"}, "long topic": {"b": strings.Repeat("t", 128)}, "empty topic": {"b": ""},
		"system topic": {"b": "SCHEDULE_TOPIC_XXXX"}, "unknown template": {"b": "send-none", "c": "other"}, "no topic": {"b": nil}, "no queue": {"e": nil},
		"queue beyond a new topic": {"b": "send-small", "e": 4}, "long properties": {"i": fields{"p": strings.Repeat("v", 40000)}.properties()},
		"illegal retry group": {"b": "%RETRY%a.b"},
	} {
		sent(what, r.call(310, r.header(nil).with(over), "x"))
	}
	sent("batch of the C++ client 1.2", r.call(10, longNames(r.header(nil)).with(fields{"batch": 1}), messageBatch("x", "y")))
	sent("empty body", r.call(310, r.header(nil)))
	sent("body above 4 MiB", r.call(310, r.header(nil), strings.Repeat("x", 4<<20+1)))
	sent("delayed batch", r.call(320, r.header(fields{"DELAY": 1}).with(fields{"m": true}), messageBatch("x", "y")))
	sent("batch of retries", r.call(320, r.header(nil).with(fields{"m": true, "b": "%RETRY%send"}), messageBatch("x", "y")))
	sent("new topic", r.call(310, r.header(nil).with(fields{"b": "send-new", "d": 100}), "x"))
	r.note("queues of the new topic", r.call(351, fields{"topic": "send-new"}).member("writeQueueNums"))
	r.create("send-one", 1)
	sent("any queue", r.call(310, r.header(nil).with(fields{"b": "send-one", "e": -1}), "x"))
	r.must(17, topicFields("send-one", 1).with(fields{"perm": 4}))
	sent("read-only topic", r.call(310, r.header(nil).with(fields{"b": "send-one"}), "x"))
}

func (r *rocket) pulls() {
	r.notePull("empty queue", r.pull(nil))
	r.notePull("beyond an empty queue", r.pull(fields{"queueOffset": 3}))
	for _, body := range []string{"a", "b", "c"} {
		r.put(body, nil)
	}
	for what, over := range map[string]fields{
		"all": nil, "two": {"maxMsgNums": 2}, "from 1": {"queueOffset": 1}, "at the end": {"queueOffset": 3}, "beyond the end": {"queueOffset": 9},
		"negative offset": {"queueOffset": -1}, "unknown topic": {"topic": "missing"}, "unknown queue": {"queueId": 2}, "negative queue": {"queueId": -1},
		"without a heartbeat": {"sysFlag": 0}, "byte limit": {"maxMsgBytes": 10}, "illegal group": {"consumerGroup": "a.b"}, "no offset": {"queueOffset": nil},
	} {
		r.notePull(what, r.pull(over))
	}
	r.notePull("lite", r.call(361, r.pullFields(fields{"queueOffset": 2})))
	r.notePull("lite, unknown topic", r.call(361, r.pullFields(fields{"topic": "missing"})))
	held := r.start(11, r.pullFields(fields{"queueOffset": 3, "sysFlag": 7, "commitOffset": 2}))
	time.Sleep(300 * time.Millisecond)
	r.put("d", nil)
	r.notePull("long polling", held())
	r.note("commit with a pull", r.call(14, r.queue(nil)).show("offset"))
	r.must(17, topicFields(r.name, 2).with(fields{"perm": 2}))
	r.notePull("write-only topic", r.pull(nil))
}

func (r *rocket) tags() {
	for _, tag := range []string{"A", "B", "Aa", "BB"} { // the last two have one hash
		r.put(tag, fields{"TAGS": tag})
	}
	r.put("none", nil)
	for _, expression := range []string{"A", "A || B", "Aa", "C", ""} {
		r.notePull("own subscription "+expression, r.pull(fields{"subscription": expression}))
	}
	r.create("tags-other", 1)
	registered := fields{"sysFlag": 0, "subVersion": 2}
	r.must(34, nil, heartbeat("c", r.name, nil, subscribe(r.name, "TAG", "B", 2), subscribe("tags-other", "TAG", "A", 2)))
	r.notePull("from the heartbeat", r.pull(registered))
	r.notePull("newer than the heartbeat", r.pull(registered.with(fields{"subVersion": 3})))
	r.must(34, nil, heartbeat("c", r.name, nil, subscribe(r.name, "TAG", "A", 1)))
	r.notePull("after an older heartbeat", r.pull(registered))
	r.notePull("topic no longer subscribed", r.pull(registered.with(fields{"topic": "tags-other"})))
	r.must(34, nil, heartbeat("c", r.name, nil, subscribe(r.name, "TAG", "A", 3)))
	r.notePull("after a newer heartbeat", r.pull(registered))
}

func (r *rocket) sql() {
	for i, properties := range []fields{{"a": 0, "s": "red", "TAGS": "A"}, {"a": 3, "s": "it's", "b": "TRUE"}, {"a": 10, "s": "green", "c": 9}, {"a": 2.5}, {"a": "x"}, nil} {
		r.put(strconv.Itoa(i), properties)
	}
	check := func(kind, expression string) int {
		return r.call(46, nil, fields{"clientId": "c", "group": r.name, "subscriptionData": subscribe(r.name, kind, expression, 1)}).Code
	}
	r.note("disabled", check("SQL92", "a > 1"), check("TAG", "A"), r.pull(fields{"expressionType": "SQL92", "subscription": "a > 1"}).Code)
	r.set("enablePropertyFilter", true)
	defer r.set("enablePropertyFilter", false)
	for _, expression := range []string{
		"a between 0 and 3", "a NOT BETWEEN 1 AND 3", "a>2", "a>2.0", "a>=-1", "a<>3", "3=a", "a='3'", "a>c", "a is null", "a IS NOT NULL", "not (a=3)", "not a=3",
		"s in ('red','it''s')", "s not in ('red')", "TAGS='A' or a=10", "a>1 or a='x'", "a='x' or a>1", "s is not null and (a<1 or a>5)", "b=true", "b", "true", "null",
		"s contains 'ee'", "s not contains 'ee'", "s startswith 'r'", "s endswith 's'", "s<>c", "a=3L", "a=3e0", "a /* c */ =3", "s like 'r%'", "a=3 and", "a!=3", "a==3",
		"a>'1'", "a=null", "a in (1)", "a between 3 and 1", "a>0.0", "(a=3", "'red'", `s="red"`, "s='red", "a>99999999999999999999", "",
	} {
		c := r.pull(fields{"expressionType": "SQL92", "subscription": expression})
		r.note("["+strings.ReplaceAll(expression, " =", "=")+"]", check("SQL92", expression), c.show("nextBeginOffset"), c.bodies())
	}
	r.note("unknown type", check("XPATH", "a"))
	var c *command
	r.until(func() bool { // the real broker does not always have the filter after the first heartbeat
		r.must(34, nil, heartbeat("c", r.name, nil, subscribe(r.name, "SQL92", "a between 0 and 3", 1)))
		c = r.pull(fields{"sysFlag": 0})
		return c.Code == 0
	})
	r.note("from the heartbeat", c.bodies())
	r.must(34, nil, heartbeat("c", "sql-wrong", nil, subscribe(r.name, "SQL92", "a >", 1)))
	r.note("wrong in the heartbeat", r.pull(fields{"sysFlag": 0, "consumerGroup": "sql-wrong"}).Code)
	r.note("pop", r.call(200050, r.popFields(fields{"consumerGroup": "sql-pop", "expType": "SQL92", "exp": "a > 2"})).bodies())
}

func (r *rocket) offsets() {
	query := func(over fields) string { return r.call(14, r.queue(over)).show("offset") }
	commit := func(over fields) int { return r.call(15, r.queue(fields{"commitOffset": 1}).with(over)).Code }
	r.note("empty queue", query(nil), r.call(30, r.queue(nil)).show("offset"), r.call(31, r.queue(nil)).show("offset"), r.call(32, r.queue(nil)).show("timestamp"))
	r.put("a", nil)
	time.Sleep(50 * time.Millisecond)
	between := time.Now().UnixMilli()
	time.Sleep(50 * time.Millisecond)
	r.put("b", nil)
	r.note("no offset", query(nil), query(fields{"setZeroIfNotFound": false}), query(fields{"topic": "missing"}))
	r.note("commit for an unknown group", commit(nil))
	r.join(r.remoting, "c")
	r.note("commit", commit(nil), query(nil))
	r.note("commit to an unknown topic", commit(fields{"topic": "missing"}))
	r.note("commit without an offset", commit(fields{"commitOffset": nil}))
	r.note("commit beyond the end", commit(fields{"queueId": 1, "commitOffset": 7}), query(fields{"queueId": 1}))
	for _, code := range []int{29, 30, 31, 32} {
		r.note(fmt.Sprint("unknown topic ", code), r.call(code, r.queue(fields{"topic": "missing", "timestamp": 0})).show("offset", "timestamp"))
		r.note(fmt.Sprint("no queue ", code), r.call(code, r.queue(fields{"queueId": nil, "timestamp": 0})).Code)
	}
	for what, at := range map[string]int64{"before": 1, "between": between, "after": between + 3600_000} {
		r.note("search "+what, r.call(29, r.queue(fields{"timestamp": at})).show("offset"), r.call(29, r.queue(fields{"timestamp": at, "boundaryType": "upper"})).show("offset"))
	}
	first, err := strconv.ParseInt(r.call(32, r.queue(nil)).Fields["timestamp"].(string), 10, 64)
	r.note("earliest time", err == nil && first < between && first > between-60_000)
	r.note("topic status", offsetTable(r.call(202, r.queue(nil))), r.call(202, fields{"topic": "missing"}).Code)
	r.note("progress", offsetTable(r.call(208, fields{"consumerGroup": r.name})))
	c := r.call(208, fields{"consumerGroup": "missing"})
	r.note("progress of an unknown group", c.Code, offsetTable(c), offsetTable(r.call(208, fields{"consumerGroup": "missing", "topic": r.name})))
	r.note("groups of a topic", r.call(300, r.queue(nil)).member("groupList"), r.call(300, fields{"topic": "missing"}).member("groupList"))
}

func (r *rocket) reset() {
	r.put("a", nil)
	r.put("b", nil)
	reset := func(what string, over fields) {
		c := r.call(222, fields{"topic": r.name, "group": r.name, "timestamp": -1, "isForce": true}.with(over))
		r.note(what, c.Code, offsetTable(c))
	}
	reset("unknown group", nil)
	r.join(r.remoting, "c")
	reset("unknown topic", fields{"topic": "missing"})
	reset("to the end", nil)
	r.note("commit after it", r.call(15, r.queue(fields{"commitOffset": 1})).Code, r.call(14, r.queue(nil)).show("offset"))
	r.notePull("first pull", r.pull(nil))
	r.notePull("second pull", r.pull(nil))
	reset("to a time", fields{"timestamp": 1})
	reset("to an offset", fields{"queueId": 0, "offset": 1})
	reset("beyond the end", fields{"queueId": 0, "offset": 9})
	r.notePull("pull after the last", r.pull(fields{"queueOffset": 2}))
}

func (r *rocket) members() {
	group := fields{"consumerGroup": r.name, "producerGroup": r.name}
	list := func(what string) {
		c := r.call(38, group)
		r.note(what, c.Code, sorted(c.member("consumerIdList")), r.call(203, group).Code, r.call(204, group).Code)
	}
	list("none")
	r.note("heartbeat", r.call(34, nil, heartbeat("first", r.name, nil, subscribe(r.name, "TAG", "A", 5))).show("IS_SUPPORT_HEART_BEAT_V2"))
	r.note("unreadable heartbeat", r.call(34, nil, "x").Code)
	r.note("notification", r.request(40).show("consumerGroup"))
	r.note("retry topic", r.call(351, fields{"topic": "%RETRY%" + r.name}).member("readQueueNums"))
	c := r.call(203, group)
	r.note("consumers", c.member("connectionSet", 0, "clientId"), c.member("connectionSet", 0, "version"), c.member("consumeType"), c.member("messageModel"),
		c.member("consumeFromWhere"), c.member("subscriptionTable", r.name, "codeSet"), c.member("subscriptionTable", r.name, "subVersion"))
	r.note("producers", r.call(204, group).member("connectionSet", 0, "clientId"))
	other := r.connect()
	r.note("heartbeat of the C++ client", other.call(34, nil, heartbeat("second", r.name, fields{"consumeType": 1, "messageModel": 1, "consumeFromWhere": 0},
		subscribe(r.name, "TAG", "A", 0).with(fields{"subVersion": "5"}))).Code)
	list("two")

	id := r.put("a", nil).Fields["msgId"]
	for code, f := range map[int]fields{307: {"jstackEnable": false}, 309: {"msgId": id}} {
		f = f.with(fields{"consumerGroup": r.name, "clientId": "second"})
		wait := r.start(code, f)
		relayed := other.request(code)
		other.write(&command{Flag: response, Opaque: relayed.Opaque, body: []byte(`{"from":"second"}`)})
		r.note(fmt.Sprint("relay ", code), relayed.show("consumerGroup", "clientId", "brokerName"), relayed.messages(), wait().member())
		r.note(fmt.Sprint("relay to an unknown client ", code), r.call(code, f.with(fields{"clientId": "third"})).Code)
	}
	r.note("unregister", other.call(35, group.with(fields{"clientID": "second"})).Code)
	list("one")
	r.note("unregister again", other.call(35, group.with(fields{"clientID": "second"})).Code)
	r.must(35, fields{"clientID": "first", "consumerGroup": r.name})
	list("only a producer")
}

func (r *rocket) locks() {
	lock := func(code int, group, client string, queues ...int) any {
		var set []fields
		for _, id := range queues {
			set = append(set, fields{"brokerName": "broker-a", "topic": r.name, "queueId": id})
		}
		c := r.call(code, nil, fields{"consumerGroup": group, "clientId": client, "mqSet": set})
		return fmt.Sprint(c.Code, sorted(c.member("lockOKMQSet")))
	}
	r.note("free", lock(41, "g", "first", 0))
	r.note("renewed", lock(41, "g", "first", 0))
	r.note("taken", lock(41, "g", "second", 0, 1))
	r.note("other group", lock(41, "h", "second", 0))
	r.note("unlocked by another client", lock(42, "g", "second", 0), lock(41, "g", "second", 0))
	r.note("unlocked", lock(42, "g", "first", 0), lock(41, "g", "second", 0))
	r.note("unreadable", r.call(41, nil, "x").Code, r.call(42, nil, "x").Code)
}

func (r *rocket) retries() {
	id := r.put("a", fields{"TAGS": "A"}).Fields["msgId"]
	retry, dead := "%RETRY%"+r.name, "%DLQ%"+r.name
	back := func(m stored, over fields) int {
		return r.call(36, fields{"group": r.name, "offset": m.physical, "delayLevel": 1, "originMsgId": "x", "originTopic": r.name}.with(over)).Code
	}
	last := func(topic string, n int) stored {
		r.grown(topic, n)
		return r.pull(fields{"topic": topic}).messages()[n-1]
	}
	first := last(r.name, 1)
	r.note("send back", back(first, nil))
	again := last(retry, 1)
	r.note("retry", again, again.properties["RETRY_TOPIC"], again.properties["ORIGIN_MESSAGE_ID"] == id, again.properties["TAGS"])
	r.note("properties of a retry", again.names())
	r.note("limit of the request", back(again, fields{"maxReconsumeTimes": 1}), last(dead, 1))
	r.note("negative level", back(first, fields{"delayLevel": -1}), last(dead, 2))
	r.must(200, nil, fields{"groupName": r.name, "retryMaxTimes": 1})
	r.note("limit of the group", back(again, nil), last(dead, 3))
	r.note("sent to the retry topic", r.call(310, r.header(nil).with(fields{"b": retry, "j": 1}), "b").Code, last(retry, 2))
	r.note("sent there too often", r.call(310, r.header(nil).with(fields{"b": retry, "j": 2}), "c").Code, last(dead, 4))
	r.note("unknown offset", back(stored{physical: 1 << 40}, nil))
	r.note("illegal group", back(first, fields{"group": "a.b"}))
}

func (r *rocket) timers() {
	start := time.Now()
	for i, properties := range []fields{{"TIMER_DELIVER_MS": 1}, {"DELAY": 1}, {"TIMER_DELAY_SEC": 2}, {"TIMER_DELAY_MS": 3500}, {"TIMER_DELIVER_MS": start.UnixMilli() + 5000}} {
		r.must(310, r.header(properties), strconv.Itoa(i))
	}
	for i, due := range []time.Duration{0, 1000, 2000, 3500, 4990} {
		c := r.pull(fields{"queueOffset": i, "maxMsgNums": 1, "sysFlag": 6})
		r.note(fmt.Sprint("message ", i), c.messages(), time.Since(start) >= due*time.Millisecond)
	}
	r.note("properties", r.pull(fields{"queueOffset": 2}).messages()[0].names())
	for what, properties := range map[string]fields{
		"three days": {"TIMER_DELAY_SEC": 259_100}, "more than three days": {"TIMER_DELAY_SEC": 259_300}, "not a number": {"TIMER_DELAY_MS": "soon"},
		"level beyond the last": {"DELAY": 99}, "cancellation": {"TIMER_DELAY_SEC": 600, "TIMER_DEL_UNIQKEY": "k"},
	} {
		r.note(what, r.call(310, r.header(properties), "x").Code)
	}
	r.note("still waiting", r.end(r.name))
}

func (r *rocket) transactions() {
	r.join(r.remoting, "p")
	half := func(body string) fields {
		c := r.must(310, r.header(fields{"TRAN_MSG": true, "PGROUP": r.name}).with(fields{"f": 4}), body)
		at, err := strconv.ParseInt(c.Fields["msgId"].(string)[16:], 16, 64)
		require.NoError(r, err)
		return fields{"producerGroup": r.name, "tranStateTableOffset": c.Fields["queueOffset"], "commitLogOffset": at, "commitOrRollback": 8,
			"msgId": c.Fields["transactionId"], "fromTransactionCheck": false}
	}
	first := half("committed")
	r.note("half message", r.end(r.name))
	r.note("wrong group", r.call(37, first.with(fields{"producerGroup": "other"})).Code)
	r.note("wrong queue offset", r.call(37, first.with(fields{"tranStateTableOffset": 99})).Code)
	r.note("wrong log offset", r.call(37, first.with(fields{"commitLogOffset": 1 << 40})).Code)
	r.note("commit", r.call(37, first).Code)
	r.note("rollback", r.call(37, half("rolled back").with(fields{"commitOrRollback": 12})).Code)
	open := half("checked")
	check := r.await(func(c *command) bool { return c.Code == 39 && c.Fields["msgId"] == open["msgId"] })
	m := check.messages()[0]
	r.note("check", check.show("topic", "bname"), m.topic, m.body, m.properties["TRANSACTION_CHECK_TIMES"])
	r.must(37, open.with(fields{"commitLogOffset": check.Fields["commitLogOffset"], "tranStateTableOffset": check.Fields["tranStateTableOffset"], "fromTransactionCheck": true}))
	r.grown(r.name, 2)
	all := r.pull(nil).messages()
	r.note("visible", all)
	r.note("properties", all[0].names())
}

func (r *rocket) reply() {
	requester := r.connect()
	r.join(requester, "requester")
	header := func(to any) fields {
		return r.header(fields{"REPLY_TO_CLIENT": to, "CORRELATION_ID": "42", "MSG_TYPE": "reply"}).with(fields{"b": "DefaultCluster_REPLY_TOPIC"})
	}
	for i, result := range []int{0, 0, 1} {
		code, f := 325, header("requester")
		if i == 0 {
			code, f = 324, longNames(f)
		}
		wait := r.start(code, f, "pong")
		push := requester.request(326)
		requester.write(&command{Code: result, Flag: response, Opaque: push.Opaque})
		r.note(fmt.Sprint("response ", i), wait().show("queueId", "queueOffset"))
		r.note(fmt.Sprint("push ", i), string(push.body), slices.Sorted(maps.Keys(push.Fields)), strings.Contains(push.Fields["properties"].(string), "CORRELATION_ID\x0142"))
	}
	r.note("unknown client", r.call(325, header("other"), "x").Code)
	r.note("no client", r.call(325, header(nil), "x").Code)
	r.note("unknown queue", r.call(325, header("requester").with(fields{"e": 5}), "x").Code)
}

func (r *rocket) popFields(over fields) fields {
	return r.queue(fields{"queueId": -1, "maxMsgNums": 32, "invisibleTime": 60_000, "pollTime": 0, "bornTime": time.Now().UnixMilli(), "initMode": 0,
		"expType": "TAG", "exp": "*"}).with(over)
}

func (r *rocket) pop() {
	pop := func(over fields) *command { return r.call(200050, r.popFields(over)) }
	popped := func(what string, c *command) {
		r.note(what, c.show("startOffsetInfo", "msgOffsetInfo", "invisibleTime"), c.messages())
	}
	receipt := func(c *command, start, offset int) fields {
		return r.queue(fields{"offset": offset, "extraInfo": fmt.Sprint(start, " ", c.Fields["popTime"], " ", c.Fields["invisibleTime"], " ", c.Fields["reviveQid"], " 0 broker-a 0 ", offset)})
	}
	r.note("empty", pop(nil).Code)
	for _, tag := range []string{"acknowledged", "prolonged", "forgotten", "later"} {
		r.put(tag, fields{"TAGS": tag})
	}
	for what, over := range map[string]fields{
		"too many": {"maxMsgNums": 33}, "unknown topic": {"topic": "missing"}, "unknown queue": {"queueId": 2}, "from the past": {"bornTime": 1},
		"illegal group": {"consumerGroup": "a.b"}, "wrong expression": {"expType": "SQL92", "exp": "a >"}, "orderly": {"order": true, "consumerGroup": "pop-orderly"},
	} {
		r.note(what, pop(over).Code)
	}
	popped("by tag", pop(fields{"consumerGroup": "pop-tag", "exp": "later"}))
	c := pop(fields{"maxMsgNums": 3, "invisibleTime": 4000})
	popped("three", c)
	r.note("rest", c.Fields["restNum"])
	r.note("ack", r.call(200051, receipt(c, 0, 0)).Code)
	changed := r.call(200053, receipt(c, 0, 1).with(fields{"invisibleTime": 600_000}))
	r.note("change", changed.show("invisibleTime"), changed.Fields["reviveQid"] == c.Fields["reviveQid"])
	popped("the fourth", pop(fields{"queueId": 0}))
	r.note("all invisible", pop(fields{"pollTime": 200}).Code)
	for what, over := range map[string]fields{"topic": {"topic": "missing"}, "queue": {"queueId": 2}, "offset": {"offset": 9}, "receipt": {"extraInfo": "x"}} {
		f := receipt(c, 0, 0).with(over).with(fields{"invisibleTime": 1000})
		r.note("ack with a wrong "+what, r.call(200051, f).Code, r.call(200053, f).Code)
	}
	r.until(func() bool {
		c = pop(nil)
		return c.Code == 0
	})
	popped("returned", c)
	info := c.messages()[0].properties["POP_CK"].(string)
	r.note("receipt", strings.Fields(info)[4:])
	r.note("ack of a retry", r.call(200051, r.queue(fields{"topic": "%RETRY%pop_pop", "offset": 0, "extraInfo": info})).Code)
}

func (r *rocket) assignment() {
	r.must(17, topicFields("assigned", 4))
	assigned := func(what string, over fields) {
		c := r.call(400, nil, fields{"topic": "assigned", "consumerGroup": r.name, "clientId": "first", "strategyName": "AVG", "messageModel": "CLUSTERING"}.with(over))
		list, _ := c.member("messageQueueAssignments").([]any)
		var out []string
		for i := range list {
			out = append(out, fmt.Sprint(c.member("messageQueueAssignments", i, "mode"), ":", c.member("messageQueueAssignments", i, "messageQueue", "brokerName"), "/",
				c.member("messageQueueAssignments", i, "messageQueue", "queueId")))
		}
		slices.Sort(out)
		r.note(what, c.Code, list != nil, out)
	}
	mode := func(over fields) int {
		return r.call(401, nil, fields{"topic": "assigned", "consumerGroup": r.name, "mode": "POP", "popShareQueueNum": 0}.with(over)).Code
	}
	r.until(func() bool { return r.route("assigned").Code == 0 })
	assigned("without members", nil)
	r.join(r.remoting, "first")
	r.join(r.connect(), "second")
	assigned("average", nil)
	assigned("circle", fields{"strategyName": "AVG_BY_CIRCLE"})
	assigned("unknown strategy", fields{"strategyName": "OTHER"})
	assigned("unknown client", fields{"clientId": "third"})
	assigned("broadcasting", fields{"messageModel": "BROADCASTING"})
	assigned("unknown topic", fields{"topic": "assigned-later"})
	r.create("assigned-later", 2)
	assigned("once it exists", fields{"topic": "assigned-later"})
	r.note("set the mode", mode(nil), mode(fields{"topic": "missing"}), mode(fields{"topic": "%RETRY%" + r.name}), mode(fields{"consumerGroup": "a.b"}))
	assigned("pop", nil)
	r.join(r.connect(), "third")
	mode(fields{"popShareQueueNum": 1})
	assigned("shared with one", nil)
	r.note("unreadable", r.call(400, nil, "x").Code, r.call(401, nil, "x").Code)
}

func (r *rocket) topics() {
	for what, over := range map[string]fields{
		"illegal name": {"topic": "a.b"}, "system topic": {"topic": "TBW102"}, "system prefix": {"topic": "rmq_sys_x"}, "no permission given": {"perm": nil},
		"mixed types": {"attributes": "+message.type=MIXED"}, "unknown type": {"attributes": "+message.type=OTHER"}, "unknown attribute": {"attributes": "+colour=red"},
		"attribute without a sign": {"attributes": "message.type=FIFO"}, "compaction": {"topic": "topics-compact", "attributes": "+cleanup.policy=COMPACTION"},
		"template": {"topic": "topics-template", "perm": 7},
	} {
		r.note(what, r.call(17, topicFields("topics-refused", 1).with(over)).Code)
	}
	r.must(17, topicFields(r.name, 3).with(fields{"writeQueueNums": 2, "order": true, "attributes": "+message.type=FIFO"}))
	r.note("configuration", r.call(351, r.queue(nil)).member(), r.call(351, fields{"topic": "missing"}).Code)
	r.note("all configurations", r.call(21, nil).member("topicConfigTable", r.name))
	r.until(func() bool { return r.route(r.name).member("queueDatas", 0, "readQueueNums") == 3.0 })

	r.put("old", nil)
	r.put("older", nil)
	r.join(r.remoting, "c")
	r.must(15, r.queue(fields{"commitOffset": 2}))
	for _, topic := range []string{"missing", "TBW102", "", r.name} {
		r.note("delete "+topic+".", r.call(215, fields{"topic": topic}).Code)
	}
	r.note("after the deletion", r.pull(nil).Code, r.end(r.name), r.call(14, r.queue(nil)).Code, r.route(r.name).Code)
	r.note("route of another cluster", r.ns.call(216, r.queue(fields{"clusterName": "other"})).Code, r.route(r.name).Code)
	r.note("route", r.ns.call(216, r.queue(nil)).Code, r.route(r.name).Code, r.ns.call(216, r.queue(nil)).Code)
	r.create(r.name, 1)
	r.put("new", nil)
	r.notePull("created again", r.pull(nil))
}

func (r *rocket) groups() {
	config := func(c *command, path ...any) (out []any) {
		for _, name := range strings.Fields("groupName consumeEnable consumeBroadcastEnable retryMaxTimes retryQueueNums whichBrokerWhenConsumeSlowly consumeMessageOrderly") {
			out = append(out, c.member(append(path, name)...))
		}
		return out
	}
	group := fields{"group": r.name, "groupName": r.name}
	r.put("a", nil)
	r.note("created by a look", config(r.call(352, group)), r.call(352, fields{"group": "a.b"}).Code)
	r.note("update", r.call(200, nil, fields{"groupName": r.name, "consumeEnable": false, "retryMaxTimes": 3}).Code, config(r.call(201, nil), "subscriptionGroupTable", r.name))
	r.note("disabled", r.pull(nil).Code, r.call(200050, r.popFields(nil)).Code)
	r.must(200, nil, fields{"groupName": r.name, "consumeBroadcastEnable": false})
	r.must(34, nil, heartbeat("c", r.name, fields{"messageModel": "BROADCASTING"}, subscribe(r.name, "TAG", "*", 1)))
	r.note("broadcasting disabled", r.pull(fields{"sysFlag": 0}).Code)
	r.note("two retry queues", r.call(200, nil, fields{"groupName": "groups-wide", "retryQueueNums": 2}).Code)
	r.note("unreadable", r.call(200, nil, "x").Code)
	r.must(15, r.queue(fields{"commitOffset": 1}))
	r.note("delete", r.call(207, group).Code, r.call(201, nil).member("subscriptionGroupTable", r.name), r.call(14, r.queue(nil)).show("offset"))
	r.note("delete with offsets", r.call(207, group.with(fields{"cleanOffset": true})).Code, r.call(14, r.queue(nil)).show("offset"))
	r.note("delete without a name", r.call(207, nil).Code)

	r.set("autoCreateSubscriptionGroup", false)
	defer r.set("autoCreateSubscriptionGroup", true)
	r.note("not created", r.pull(nil).Code, r.call(200050, r.popFields(nil)).Code, r.call(352, group).Code, r.call(310, r.header(nil).with(fields{"b": "%RETRY%groups"}), "x").Code)
	r.note("heartbeat of an unknown group", r.call(34, nil, heartbeat("c", "groups-new", nil, subscribe(r.name, "TAG", "*", 1))).Code, r.call(38, fields{"consumerGroup": "groups-new"}).Code)
	r.must(200, nil, fields{"groupName": r.name})
	r.note("created by hand", r.pull(nil).Code)
}

func (r *rocket) lookup() {
	r.put("a", fields{"KEYS": "first both"})
	key := r.put("b", fields{"KEYS": "both"}).Fields["transactionId"]
	find := func(over fields) string {
		c := r.call(12, fields{"topic": r.name, "key": "both", "maxNum": 32, "beginTimestamp": 0, "endTimestamp": int64(1) << 60}.with(over))
		return fmt.Sprint(c.Code, c.bodies())
	}
	r.until(func() bool { return find(fields{"key": key}) != "22 []" })
	for what, over := range map[string]fields{
		"key": {"key": "first"}, "shared key": nil, "newest": {"maxNum": 1}, "UNIQ_KEY": {"key": key, "_UNIQUE_KEY_QUERY": true}, "unknown key": {"key": "none"},
		"other topic": {"topic": "missing"}, "other time": {"endTimestamp": 1000},
	} {
		r.note(what, find(over))
	}
	r.note("by id", r.call(33, fields{"offset": r.pull(nil).messages()[1].physical}).messages())
	r.note("unknown id", r.call(33, fields{"offset": 1 << 40}).Code)
}

func (r *rocket) config() {
	settings := func(c *command, names ...string) (out []string) {
		for _, name := range names {
			out = append(out, regexp.MustCompile(`(?m)^`+name+`=.*`).FindString(string(c.body)))
		}
		return out
	}
	r.note("broker", settings(r.call(26, nil), "brokerName", "brokerId", "brokerClusterName", "brokerRole", "flushDiskType", "maxMessageSize", "enablePropertyFilter"))
	r.note("name server", settings(r.ns.call(319, nil), "orderMessageEnable"))
	r.set("autoCreateTopicEnable", false)
	defer r.set("autoCreateTopicEnable", true)
	r.note("changed", settings(r.call(26, nil), "autoCreateTopicEnable"), r.call(310, r.header(nil).with(fields{"b": "config-new"}), "x").Code)
	r.note("unknown setting", r.call(25, nil, "colour=red\n").Code)
	c := r.call(28, nil)
	r.note("status", c.member("table", "brokerVersionDesc"), c.member("table", "brokerVersion"), c.member("table", "brokerActive"))
}

func TestRocketMQOverTLS(t *testing.T) {
	s, trust := secured(t, "rocketmq")
	dial := func(address string) *remoting {
		conn, err := tls.Dial("tcp", address, trust)
		require.NoError(t, err)
		t.Cleanup(func() { _ = conn.Close() }) // the server may have closed it
		return &remoting{probe: &probe{T: t, name: "tls"}, conn: conn, used: map[int]bool{}}
	}
	first, _, _ := strings.Cut(s.Bootstrap(), ";")
	r := &rocket{remoting: dial(dial(first).must(105, fields{"topic": "TBW102"}).member("brokerDatas", 0, "brokerAddrs", "0").(string))}
	r.put("secret", nil)
	require.Equal(t, []string{"secret"}, r.pull(nil).bodies())
}
