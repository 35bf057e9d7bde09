package serve

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim"
)

// quick makes a cluster that notices a dead broker within a second.
var quick = []string{"kafka.broker.broker.session.timeout.ms=1000", "kafka.broker.broker.heartbeat.interval.ms=200"}

func start(t *testing.T, opt Options) *Server {
	t.Helper()
	opt.Brokers = 3
	opt.Set = append(opt.Set, quick...)
	opt.Log = func(line string) { t.Log(line) }
	s, err := Start(opt)
	require.NoError(t, err)
	return s
}

// client speaks the protocol without a library's patience.
type client struct {
	t    testing.TB
	c    net.Conn
	corr int32
}

func dial(t testing.TB, addr string) *client {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return &client{t: t, c: c}
}

// try sends a request and reads its answer.
func (c *client) try(q kmsg.Request, limit time.Duration) (kmsg.Response, error) {
	c.corr++
	frame := kmsg.NewRequestFormatter(kmsg.FormatterClientID("test")).AppendRequest(nil, q, c.corr)
	if _, err := c.c.Write(frame); err != nil {
		return nil, err
	}
	if err := c.c.SetReadDeadline(time.Now().Add(limit)); err != nil {
		return nil, err
	}
	var size [4]byte
	if _, err := io.ReadFull(c.c, size[:]); err != nil {
		return nil, err
	}
	b := make([]byte, binary.BigEndian.Uint32(size[:]))
	if _, err := io.ReadFull(c.c, b); err != nil {
		return nil, err
	}
	require.EqualValues(c.t, c.corr, binary.BigEndian.Uint32(b))
	r := q.ResponseKind()
	b = b[4:]
	if r.IsFlexible() && q.Key() != 18 {
		b = b[1:]
	}
	return r, r.ReadFrom(b)
}

func (c *client) ask(q kmsg.Request) kmsg.Response {
	c.t.Helper()
	r, err := c.try(q, 10*time.Second)
	require.NoError(c.t, err)
	return r
}

// records is a batch of a producer without idempotence, or with producer id pid from 0 on.
func records(pid int64, seq int32, values ...string) []byte {
	var list []byte
	for i, v := range values {
		r := kmsg.Record{OffsetDelta: int32(i), Value: []byte(v)}
		r.Length = int32(len(r.AppendTo(nil)) - 1)
		list = r.AppendTo(list)
	}
	b := kmsg.RecordBatch{Magic: 2, LastOffsetDelta: int32(len(values) - 1), FirstTimestamp: time.Now().UnixMilli(), MaxTimestamp: time.Now().UnixMilli(),
		ProducerID: pid, ProducerEpoch: -1, FirstSequence: -1, NumRecords: int32(len(values)), Records: list}
	if pid >= 0 {
		b.ProducerEpoch, b.FirstSequence = 0, seq
	}
	out := b.AppendTo(nil)
	binary.BigEndian.PutUint32(out[8:], uint32(len(out)-12))
	binary.BigEndian.PutUint32(out[17:], crc32.Checksum(out[21:], crc32.MakeTable(crc32.Castagnoli)))
	return out
}

// topic makes a topic of one partition and says which broker leads it, from 0.
func topic(c *client, name string) int {
	q := kmsg.NewPtrCreateTopicsRequest()
	q.Version, q.TimeoutMillis = 7, 5000
	one := kmsg.NewCreateTopicsRequestTopic()
	one.Topic, one.NumPartitions, one.ReplicationFactor = name, 1, 3
	q.Topics = append(q.Topics, one)
	require.Zero(c.t, c.ask(q).(*kmsg.CreateTopicsResponse).Topics[0].ErrorCode)
	return await(c, name, -1)
}

// await waits until a topic is led, by somebody else than not.
func await(c *client, name string, not int) int {
	at := -1
	for end := time.Now().Add(20 * time.Second); at < 0 || at == not; time.Sleep(20 * time.Millisecond) {
		require.True(c.t, time.Now().Before(end), "nobody leads %s", name)
		at = leader(c, name)
	}
	serves(c, name, at)
	return at
}

// serves waits until a broker knows that it leads a topic: metadata may say so before.
func serves(c *client, name string, broker int) {
	q := kmsg.NewPtrMetadataRequest()
	q.Version = 9
	b := c.ask(q).(*kmsg.MetadataResponse).Brokers
	i := slices.IndexFunc(b, func(b kmsg.MetadataResponseBroker) bool { return int(b.NodeID) == broker+1 })
	if i < 0 {
		return // it is gone again
	}
	lead := dial(c.t, net.JoinHostPort(b[i].Host, strconv.Itoa(int(b[i].Port))))
	f := fetch(name, 0)
	f.MaxWaitMillis = 0
	for lead.ask(f).(*kmsg.FetchResponse).Topics[0].Partitions[0].ErrorCode != 0 {
		time.Sleep(20 * time.Millisecond)
	}
}

func leader(c *client, name string) int {
	q := kmsg.NewPtrMetadataRequest()
	q.Version = 9
	q.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}
	t := c.ask(q).(*kmsg.MetadataResponse).Topics[0]
	if t.ErrorCode != 0 || t.Partitions[0].ErrorCode != 0 {
		return -1
	}
	return int(t.Partitions[0].Leader) - 1
}

func produce(name string, batch []byte) *kmsg.ProduceRequest {
	q := kmsg.NewPtrProduceRequest()
	q.Version, q.Acks, q.TimeoutMillis = 9, -1, 5000
	q.Topics = []kmsg.ProduceRequestTopic{{Topic: name, Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch}}}}
	return q
}

func fetch(name string, from int64) *kmsg.FetchRequest {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.SessionEpoch = 12, 500, 1, 1<<20, -1
	p := kmsg.NewFetchRequestTopicPartition()
	p.FetchOffset, p.PartitionMaxBytes = from, 1<<20
	q.Topics = []kmsg.FetchRequestTopic{{Topic: name, Partitions: []kmsg.FetchRequestTopicPartition{p}}}
	return q
}

// TestASessionIsJudgedAndPlayedAgain sends through the death of a leader; the report has what clients were told, and playing
// the recording gives the same bytes each time.
func TestASessionIsJudgedAndPlayedAgain(t *testing.T) {
	path := filepath.Join(t.TempDir(), "session")
	f, err := os.Create(path)
	require.NoError(t, err)
	s := start(t, Options{Record: f})
	c := dial(t, s.Addresses()[0])
	first := topic(c, "orders")
	p := dial(t, s.Addresses()[first])
	ok := p.ask(produce("orders", records(-1, 0, "a", "b"))).(*kmsg.ProduceResponse)
	require.Zero(t, ok.Topics[0].Partitions[0].ErrorCode)

	require.NoError(t, s.Order(Command{Do: "kill", Hosts: []string{"leader(orders-0)"}}))
	_, err = p.try(produce("orders", records(-1, 0, "c")), 2*time.Second)
	require.Error(t, err, "the kernel closes the connections of a killed process")
	_, err = net.DialTimeout("tcp", s.Addresses()[first], time.Second)
	require.Error(t, err, "and refuses new ones")

	other := dial(t, s.Addresses()[(first+1)%3])
	next := await(other, "orders", first)
	p = dial(t, s.Addresses()[next])
	for end := time.Now().Add(10 * time.Second); p.ask(produce("orders", records(-1, 0, "d"))).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode != 0; {
		require.True(t, time.Now().Before(end), "the new leader does not serve") // others know of it before it does
	}
	got := p.ask(fetch("orders", 0)).(*kmsg.FetchResponse).Topics[0].Partitions[0]
	for _, value := range []string{"a", "b", "d"} {
		require.Contains(t, string(got.RecordBatches), value)
	}
	require.NoError(t, s.Order(Command{Do: "heal"}))

	report, err := s.Stop()
	require.NoError(t, err)
	require.NoError(t, f.Close())
	m := report.Results[0].Metrics
	require.Equal(t, "3", m["acked"].Fixed(0))
	require.Equal(t, "3", m["delivered"].Fixed(0))
	require.Equal(t, "0", m["lost"].Fixed(0))
	require.Empty(t, report.Results[0].Broken)
	require.Equal(t, "kill", report.Results[0].Faults[0].Action)

	for range 2 {
		again, err := Play(path, nil, nil, mqsim.Engine(), func(string) {})
		require.NoError(t, err)
		require.Empty(t, again.Misfit)
		require.Equal(t, again.Recorded, again.Hash)
		require.Equal(t, report.Results[0], again.Report.Results[0])
	}
	another, err := Play(path, []string{"kafka.topic.min.insync.replicas=3"}, nil, mqsim.Engine(), func(string) {})
	require.NoError(t, err)
	require.NotEmpty(t, another.Misfit, "without a third replica nobody is told ok")

	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	for _, n := range []int{0, 5, len(recordingMagic), len(recordingMagic) + 9, len(whole) / 2, len(whole) - 1} {
		broken := filepath.Join(t.TempDir(), "broken")
		require.NoError(t, os.WriteFile(broken, whole[:n], 0o600))
		out, err := Play(broken, nil, nil, mqsim.Engine(), func(string) {})
		if n > len(whole)/3 {
			require.NoError(t, err)
			require.Empty(t, out.Recorded)
		} else {
			require.Error(t, err)
		}
	}
}

// TestWhatASessionFetchesAgainIsNoDuplicate: a library that still holds records fetches without naming their partition, gets them
// again from the session's offset, and drops them. Its application sees them once.
func TestWhatASessionFetchesAgainIsNoDuplicate(t *testing.T) {
	s := start(t, Options{})
	c := dial(t, s.Addresses()[topic(dial(t, s.Addresses()[0]), "orders")])
	require.Zero(t, c.ask(produce("orders", records(-1, 0, "a", "b"))).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
	q := fetch("orders", 0)
	q.SessionEpoch = 0
	first := c.ask(q).(*kmsg.FetchResponse)
	q.SessionID, q.SessionEpoch, q.Topics = first.SessionID, 1, nil
	require.Equal(t, first.Topics[0].Partitions[0].RecordBatches, c.ask(q).(*kmsg.FetchResponse).Topics[0].Partitions[0].RecordBatches)

	report, err := s.Stop()
	require.NoError(t, err)
	require.Equal(t, "2", report.Results[0].Metrics["delivered"].Fixed(0))
	require.Equal(t, "0", report.Results[0].Metrics["duplicates"].Fixed(0))
}

// TestSilenceAndGarbage: frozen and cut brokers say nothing; nonsense costs the connection that it comes on.
func TestSilenceAndGarbage(t *testing.T) {
	s := start(t, Options{})
	defer s.Discard()
	hello := kmsg.NewPtrApiVersionsRequest()
	for _, do := range []string{"pause", "cut"} {
		c := dial(t, s.Addresses()[2])
		c.ask(hello)
		require.NoError(t, s.Order(Command{Do: do, Hosts: []string{"broker-3"}}))
		_, err := c.try(hello, 200*time.Millisecond)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded, do)
		require.NoError(t, s.Order(Command{Do: "heal"}))
	}
	well := dial(t, s.Addresses()[0])
	well.ask(hello)
	for _, nonsense := range [][]byte{
		[]byte("GET / HTTP/1.1\r\n\r\n"),
		{0, 0, 0, 4, 1, 2, 3, 4},
		{0xff, 0xff, 0xff, 0xff},
		{0, 0, 0, 14, 0, 0, 0, 9, 0, 0, 0, 1, 0, 1, 'x', 0, 0xff, 0xff},
		{0, 0, 0, 14, 0, 3, 0, 99, 0, 0, 0, 1, 0, 1, 'x', 0, 0xff, 0xff},
		append([]byte{0, 0, 0, 30}, bytes.Repeat([]byte{0x7f}, 30)...),
	} {
		c := dial(t, s.Addresses()[0])
		_, err := c.c.Write(nonsense)
		require.NoError(t, err)
		require.NoError(t, c.c.SetReadDeadline(time.Now().Add(5*time.Second)))
		_, err = io.ReadAll(c.c)
		require.False(t, errors.Is(err, os.ErrDeadlineExceeded), "the connection stays open after %q", nonsense)
	}
	flood := dial(t, s.Addresses()[0])
	request := kmsg.NewRequestFormatter(kmsg.FormatterClientID("flood")).AppendRequest(nil, hello, 1)
	_, err := flood.c.Write(bytes.Repeat(request, 50_000))
	if err == nil {
		require.NoError(t, flood.c.SetReadDeadline(time.Now().Add(2*time.Minute)))
		_, err = io.Copy(io.Discard, flood.c)
	}
	require.False(t, errors.Is(err, os.ErrDeadlineExceeded), "who asks without end is hung up on")
	well.ask(hello)
	require.Error(t, s.Order(Command{Do: "kill", Hosts: []string{"broker-9"}}))
	require.Error(t, s.Order(Command{Do: "burn", Hosts: []string{"broker-1"}}))
	require.Error(t, s.Order(Command{Do: "kill"}))
}

// TestRetriesAndDeletedTopics: a batch that is sent again is one message, and a deleted topic comes back empty.
func TestRetriesAndDeletedTopics(t *testing.T) {
	s := start(t, Options{})
	c := dial(t, s.Addresses()[0])
	at := topic(c, "orders")
	p := dial(t, s.Addresses()[at])
	id := kmsg.NewPtrInitProducerIDRequest()
	id.Version = 2
	pid := p.ask(id).(*kmsg.InitProducerIDResponse)
	require.Zero(t, pid.ErrorCode)
	batch := records(pid.ProducerID, 0, "a")
	for range 2 {
		r := p.ask(produce("orders", batch)).(*kmsg.ProduceResponse).Topics[0].Partitions[0]
		require.Zero(t, r.ErrorCode)
		require.Zero(t, r.BaseOffset)
	}
	spoilt := records(-1, 0, "spoilt")
	spoilt[len(spoilt)-1] ^= 1
	require.EqualValues(t, 2, p.ask(produce("orders", spoilt)).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)

	del := kmsg.NewPtrDeleteTopicsRequest()
	del.Version, del.TopicNames = 5, []string{"orders"}
	require.Zero(t, p.ask(del).(*kmsg.DeleteTopicsResponse).Topics[0].ErrorCode)
	require.EqualValues(t, 3, p.ask(produce("orders", batch)).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
	at = topic(c, "orders")
	p = dial(t, s.Addresses()[at])
	empty := p.ask(fetch("orders", 0)).(*kmsg.FetchResponse).Topics[0].Partitions[0]
	require.Zero(t, empty.ErrorCode)
	require.Empty(t, empty.RecordBatches)

	report, err := s.Stop()
	require.NoError(t, err)
	require.Equal(t, "1", report.Results[0].Metrics["acked"].Fixed(0))
	require.Equal(t, "0", report.Results[0].Metrics["lost"].Fixed(0))
}

// TestRegroupedRetries: what a library tries again within a larger batch is one message.
func TestRegroupedRetries(t *testing.T) {
	s := start(t, Options{})
	c := dial(t, s.Addresses()[0])
	at := topic(c, "orders")
	refused, again := records(-1, 0, "a"), records(-1, 0, "a", "b")
	copy(again[27:35], refused[27:35]) // the first record's timestamp
	binary.BigEndian.PutUint32(again[17:], crc32.Checksum(again[21:], crc32.MakeTable(crc32.Castagnoli)))
	for _, try := range []struct {
		broker int
		batch  []byte
		err    int16
	}{{(at + 1) % 3, refused, 6}, {at, again, 0}, {(at + 1) % 3, records(-1, 0, "c"), 6}} {
		p := dial(t, s.Addresses()[try.broker])
		require.Equal(t, try.err, p.ask(produce("orders", try.batch)).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
		time.Sleep(2 * time.Millisecond) // the next record is younger
	}
	p := dial(t, s.Addresses()[at])
	require.Zero(t, p.ask(fetch("orders", 0)).(*kmsg.FetchResponse).Topics[0].Partitions[0].ErrorCode)
	report, err := s.Stop()
	require.NoError(t, err)
	m := report.Results[0].Metrics
	require.Equal(t, "1", m["given_up"].Fixed(0))
	require.Equal(t, "2", m["acked"].Fixed(0))
	require.Equal(t, "2", m["delivered"].Fixed(0))
	require.Equal(t, "0", m["lost"].Fixed(0))
	require.Empty(t, report.Results[0].Broken)
}

// TestALossHasItsCause: a leader that the others have given up tells a client with acks=1 ok, and nobody gets the message.
func TestALossHasItsCause(t *testing.T) {
	s := start(t, Options{})
	c := dial(t, s.Addresses()[0])
	first := topic(c, "orders")
	p := dial(t, s.Addresses()[first])
	require.NoError(t, s.Order(Command{Do: "isolate", Hosts: []string{"leader(orders-0)"}}))
	q := produce("orders", records(-1, 0, "a", "b"))
	q.Acks = 1
	require.Zero(t, p.ask(q).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
	await(dial(t, s.Addresses()[(first+1)%3]), "orders", first)
	report, err := s.Stop()
	require.NoError(t, err)
	r := report.Results[0]
	require.Equal(t, "2", r.Metrics["lost"].Fixed(0))
	require.Len(t, r.Losses, 1)
	require.Equal(t, "acks=1", r.Losses[0].By)
	require.Empty(t, r.Broken)
}

// TestForeignFetchSession: a client that comes back names the session of its old connection to close it, and is served; only
// going on with it is refused.
func TestForeignFetchSession(t *testing.T) {
	s := start(t, Options{})
	defer s.Discard()
	c := dial(t, s.Addresses()[0])
	at := s.Addresses()[topic(c, "orders")]
	ask := func(id, epoch int32) *kmsg.FetchResponse {
		q := fetch("orders", 0)
		q.MaxWaitMillis, q.SessionID, q.SessionEpoch = 0, id, epoch
		return dial(t, at).ask(q).(*kmsg.FetchResponse)
	}
	old := ask(0, 0).SessionID
	require.NotZero(t, old)
	require.EqualValues(t, 70, ask(old, 1).ErrorCode)
	for _, epoch := range []int32{0, -1} {
		require.Zero(t, ask(old, epoch).ErrorCode)
	}
}

// TestAdministration is what kafka-topics, kafka-configs and kafka-consumer-groups ask for.
func TestAdministration(t *testing.T) {
	s := start(t, Options{})
	defer s.Discard()
	c := dial(t, s.Addresses()[0])
	topic(c, "orders")

	about := func(kind kmsg.ConfigResourceType, name string) (own map[string]string) {
		q := kmsg.NewPtrDescribeConfigsRequest()
		q.Version, q.Resources = 4, []kmsg.DescribeConfigsRequestResource{{ResourceType: kind, ResourceName: name}}
		r := c.ask(q).(*kmsg.DescribeConfigsResponse).Resources[0]
		require.Zero(t, r.ErrorCode, name)
		own = map[string]string{}
		for _, x := range r.Configs {
			if !x.IsDefault && x.Source != kmsg.ConfigSourceDefaultConfig {
				own[x.Name] = *x.Value
			}
		}
		return own
	}
	require.Equal(t, "compact", about(kmsg.ConfigResourceTypeTopic, "__consumer_offsets")["cleanup.policy"])
	require.Empty(t, about(kmsg.ConfigResourceTypeBroker, ""))

	alter := func(op kmsg.IncrementalAlterConfigOp, value *string) {
		q := kmsg.NewPtrIncrementalAlterConfigsRequest()
		q.Version = 1
		q.Resources = []kmsg.IncrementalAlterConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "orders",
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: "retention.ms", Op: op, Value: value}}}}
		require.Zero(t, c.ask(q).(*kmsg.IncrementalAlterConfigsResponse).Resources[0].ErrorCode)
	}
	minute := "60000"
	alter(kmsg.IncrementalAlterConfigOpSet, &minute)
	require.Equal(t, map[string]string{"retention.ms": minute}, about(kmsg.ConfigResourceTypeTopic, "orders"))
	alter(kmsg.IncrementalAlterConfigOpDelete, nil)
	require.Empty(t, about(kmsg.ConfigResourceTypeTopic, "orders"))

	find := kmsg.NewPtrFindCoordinatorRequest()
	find.Version, find.CoordinatorKey = 3, "billing"
	at := c.ask(find).(*kmsg.FindCoordinatorResponse)
	require.Zero(t, at.ErrorCode)
	g := dial(t, net.JoinHostPort(at.Host, strconv.Itoa(int(at.Port))))
	commit := kmsg.NewPtrOffsetCommitRequest()
	commit.Version, commit.Group, commit.Generation = 8, "billing", -1
	commit.Topics = []kmsg.OffsetCommitRequestTopic{{Topic: "orders", Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Offset: 3, LeaderEpoch: -1, Metadata: &minute}}}}
	for g.ask(commit).(*kmsg.OffsetCommitResponse).Topics[0].Partitions[0].ErrorCode != 0 {
		time.Sleep(20 * time.Millisecond) // it is loading
	}
	all := kmsg.NewPtrOffsetFetchRequest()
	all.Version, all.Group, all.RequireStable = 7, "billing", true
	p := g.ask(all).(*kmsg.OffsetFetchResponse).Topics[0].Partitions[0]
	require.EqualValues(t, 3, p.Offset)
	require.Equal(t, minute, *p.Metadata)
	list := kmsg.NewPtrListGroupsRequest()
	list.Version, list.TypesFilter = 5, []string{"Classic"}
	require.Len(t, g.ask(list).(*kmsg.ListGroupsResponse).Groups, 1)
	del := kmsg.NewPtrDeleteGroupsRequest()
	del.Version, del.Groups = 2, []string{"billing"}
	require.Zero(t, g.ask(del).(*kmsg.DeleteGroupsResponse).Groups[0].ErrorCode)
	require.Empty(t, g.ask(list).(*kmsg.ListGroupsResponse).Groups)

	more := kmsg.NewPtrCreatePartitionsRequest()
	more.Version, more.TimeoutMillis, more.Topics = 3, 5000, []kmsg.CreatePartitionsRequestTopic{{Topic: "orders", Count: 2}}
	require.Zero(t, c.ask(more).(*kmsg.CreatePartitionsResponse).Topics[0].ErrorCode)
	require.EqualValues(t, 37, c.ask(more).(*kmsg.CreatePartitionsResponse).Topics[0].ErrorCode, "it has two")
	meta := kmsg.NewPtrMetadataRequest()
	meta.Version = 9
	name := "orders"
	meta.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}
	for end := time.Now().Add(10 * time.Second); len(c.ask(meta).(*kmsg.MetadataResponse).Topics[0].Partitions) < 2; time.Sleep(20 * time.Millisecond) {
		require.True(t, time.Now().Before(end))
	}
	elect := kmsg.NewPtrElectLeadersRequest()
	elect.Version, elect.TimeoutMillis = 2, 5000
	elect.Topics = []kmsg.ElectLeadersRequestTopic{{Topic: "orders", Partitions: []int32{0, 1}}}
	led := c.ask(elect).(*kmsg.ElectLeadersResponse)
	require.Zero(t, led.ErrorCode)
	require.EqualValues(t, 84, led.Topics[0].Partitions[1].ErrorCode, "the preferred one leads")
}

// TestDescribedMembers: kafka-consumer-groups shows what a member of the consumer protocol reads.
func TestDescribedMembers(t *testing.T) {
	s := start(t, Options{Set: []string{"kafka.version=4.1"}})
	defer s.Discard()
	c := dial(t, s.Addresses()[0])
	topic(c, "orders")
	find := kmsg.NewPtrFindCoordinatorRequest()
	find.Version, find.CoordinatorKey = 3, "billing"
	at := c.ask(find).(*kmsg.FindCoordinatorResponse)
	require.Zero(t, at.ErrorCode)
	g := dial(t, net.JoinHostPort(at.Host, strconv.Itoa(int(at.Port))))
	join := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	join.Version, join.Group, join.MemberID, join.RebalanceTimeoutMillis = 1, "billing", "me", 60000
	join.SubscribedTopicNames, join.Topics = []string{"orders"}, []kmsg.ConsumerGroupHeartbeatRequestTopic{}
	for g.ask(join).(*kmsg.ConsumerGroupHeartbeatResponse).ErrorCode != 0 {
		time.Sleep(20 * time.Millisecond) // it is loading
	}
	about := kmsg.NewPtrConsumerGroupDescribeRequest()
	about.Version, about.Groups = 1, []string{"billing", "nobody"}
	r := g.ask(about).(*kmsg.ConsumerGroupDescribeResponse).Groups
	require.Equal(t, "Stable", r[0].State)
	require.Equal(t, []string{"orders"}, r[0].Members[0].SubscribedTopics)
	require.Equal(t, "orders", r[0].Members[0].Assignment.TopicPartitions[0].Topic)
	require.Equal(t, []int32{0}, r[0].Members[0].TargetAssignment.TopicPartitions[0].Partitions)
	require.NotZero(t, r[1].ErrorCode)
}
