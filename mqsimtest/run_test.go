package mqsimtest_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

var orders = mqsimtest.Config{Topics: map[string]int{"orders": 1}}

// send writes a record to partition 0 of orders at one broker, over a new connection and without retries.
func send(d mqsimtest.Dialer, address string, acks int16, value string) error {
	conn, err := d.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close() //nolint:errcheck // nothing is buffered
	r := kmsg.Record{Value: []byte(value)}
	r.Length = int32(len(r.AppendTo(nil)) - 1)
	now := time.Now().UnixMilli()
	batch := (&kmsg.RecordBatch{Magic: 2, FirstTimestamp: now, MaxTimestamp: now, ProducerID: -1, ProducerEpoch: -1,
		FirstSequence: -1, NumRecords: 1, Records: r.AppendTo(nil)}).AppendTo(nil)
	binary.BigEndian.PutUint32(batch[8:], uint32(len(batch)-12))
	binary.BigEndian.PutUint32(batch[17:], crc32.Checksum(batch[21:], crc32.MakeTable(crc32.Castagnoli)))
	q := &kmsg.ProduceRequest{Version: 7, Acks: acks, TimeoutMillis: 2000,
		Topics: []kmsg.ProduceRequestTopic{{Topic: "orders", Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch}}}}}
	_ = conn.SetDeadline(time.Now().Add(3 * time.Second))
	if _, err := conn.Write(kmsg.NewRequestFormatter(kmsg.FormatterClientID("shop")).AppendRequest(nil, q, 1)); err != nil {
		return err
	}
	var size uint32
	if err := binary.Read(conn, binary.BigEndian, &size); err != nil {
		return err
	}
	frame, response := make([]byte, size), &kmsg.ProduceResponse{Version: 7}
	if _, err := io.ReadFull(conn, frame); err != nil {
		return err
	}
	if err := response.ReadFrom(frame[4:]); err != nil {
		return err
	}
	if code := response.Topics[0].Partitions[0].ErrorCode; code != 0 {
		return fmt.Errorf("error code %d", code)
	}
	return nil
}

// sendAnywhere tries each broker once.
func sendAnywhere(c *mqsimtest.Cluster, acks int16, value string) (err error) {
	for _, address := range c.Addresses() {
		if err = send(c, address, acks, value); err == nil {
			break
		}
	}
	return err
}

// spy is a test that is expected to fail.
type spy struct {
	testing.TB
	bytes.Buffer
	failed bool
}

func (s *spy) Output() io.Writer { return &s.Buffer }
func (s *spy) Fatal(args ...any) {
	s.failed = true
	fmt.Fprintln(&s.Buffer, args...)
	runtime.Goexit()
}

// observe makes a call that may fail its test.
func observe(t *testing.T, call func(testing.TB)) *spy {
	t.Setenv("TMPDIR", t.TempDir())
	s := &spy{TB: t}
	var wg sync.WaitGroup
	wg.Go(func() { call(s) })
	wg.Wait()
	return s
}

// failure returns the output of a call that must fail its test.
func failure(t *testing.T, call func(testing.TB)) string {
	t.Helper()
	s := observe(t, call)
	require.True(t, s.failed, s.String())
	return s.String()
}

func failureOf(t *testing.T, cfg mqsimtest.Config, test func(testing.TB, *mqsimtest.Cluster)) string {
	t.Helper()
	return failure(t, func(t testing.TB) { mqsimtest.Run(t, cfg, test) })
}

func TestConnectionsBehaveLikeSockets(t *testing.T) {
	mqsimtest.Run(t, orders, func(t testing.TB, c *mqsimtest.Cluster) {
		leader := c.Addresses()[0]
		c.Cut("broker-1")
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		_, err := c.DialContext(ctx, "tcp", leader)
		require.True(t, os.IsTimeout(err), "a client that comes after the cut is cut off too")
		c.Heal()
		c.WaitHealthy(time.Minute)
		require.NoError(t, send(c, leader, -1, "b"))

		c.Inject("delay clients latency=100ms duration=10s")
		start := time.Now()
		require.NoError(t, send(c, leader, -1, "c"))
		require.Greater(t, time.Since(start), 200*time.Millisecond)

		c.Kill("leader(orders-0)")
		require.ErrorIs(t, send(c, leader, -1, "d"), syscall.ECONNREFUSED)
		start = time.Now()
		c.Eventually(func() error { return sendAnywhere(c, -1, "d") })
		require.InDelta(t, 9, time.Since(start).Seconds(), 3, "broker.session.timeout.ms passes in virtual time")

		_, err = c.Dial("tcp", "127.0.0.1:1")
		require.ErrorContains(t, err, "not an address of the simulated cluster")
	})
}

func TestLoseAck(t *testing.T) {
	mqsimtest.Run(t, orders, func(t testing.TB, c *mqsimtest.Cluster) {
		c.LoseAck()
		require.ErrorIs(t, send(c, c.Addresses()[0], -1, "a"), io.EOF)
		require.NoError(t, send(c, c.Addresses()[0], -1, "b"), "only one acknowledgement is lost")
		r := c.Report()
		require.Equal(t, result.Int(1), r.Metrics["acked"])
		require.Equal(t, "lose-ack", r.Faults[0].Name)
		require.True(t, slices.ContainsFunc(r.Flow, func(f result.Flow) bool { return f.Told == "unknown" && f.Stored == "served" }), "%+v", r.Flow)
	})
}

func TestEveryActionCanBeInjected(t *testing.T) {
	faults := []string{"kill broker-3", "stop broker-3", "pause broker-3", "power-loss broker-3 crash=all", "wipe broker-3",
		"partition between=broker-1,broker-3 direction=from port=replication", "partition groups=[[broker-1, broker-2], [broker-3]]",
		"delay shop latency=5ms jitter=1ms", "loss broker-3 percent=5%", "bandwidth broker-3 rate=1MB", "reset clients",
		"disk-slow broker-3 factor=5 ops=write,sync path=*.log", "disk-stall broker-3", "disk-error broker-3 ops=read", "disk-full broker-3 fill=50%",
		"disk-lie broker-3", "memory broker-3 used=40%", "cpu broker-3 factor=2", "clock-jump broker-3 by=-1s", "clock-drift broker-3 ppm=100",
		"client-crash shop"}
	mqsimtest.Run(t, orders, func(t testing.TB, c *mqsimtest.Cluster) {
		require.NoError(t, sendAnywhere(c, -1, "a"))
		for _, fault := range faults {
			c.Inject(fault + " duration=1s")
			c.WaitHealthy(5 * time.Minute)
		}
		c.Inject("disk-corrupt broker-3 path=*.index")
		r := c.Report()
		require.Len(t, r.Faults, len(faults)+1)
		for _, f := range r.Faults[:len(faults)] {
			require.Equal(t, result.Int(1), f.To-f.From, f.Name)
		}
	})
}

func TestTriggersAndOperations(t *testing.T) {
	mqsimtest.Run(t, orders, func(t testing.TB, c *mqsimtest.Cluster) {
		c.Inject("pause leader(orders-0) when=leader-elected when.delay=2s duration=1s name=second")
		c.Inject("stop leader(orders-0) at=5s duration=20s")
		c.Inject("kill brokers at=1h")
		time.Sleep(10 * time.Second)
		c.Heal()
		c.WaitHealthy(time.Minute)
		c.RollingRestart()
		c.WaitHealthy(5 * time.Minute)

		r := c.Report()
		require.Len(t, r.Faults, 2, "Heal cancels what is still to come")
		require.Equal(t, []string{"broker-1"}, r.Faults[0].Hosts)
		require.Equal(t, result.Int(5), r.Faults[0].From/1000*1000)
		require.Equal(t, "second", r.Faults[1].Name)
		require.Equal(t, []string{"broker-2"}, r.Faults[1].Hosts, "a role is resolved when the fault starts")
		require.True(t, r.Operations[0].OK)
		require.Len(t, r.Operations[0].Hosts, 3)
	})
}

func TestProcessesAreRestarted(t *testing.T) {
	var starts []time.Duration
	var crashed time.Duration
	mqsimtest.Run(t, orders, func(t testing.TB, c *mqsimtest.Cluster) {
		began, running := time.Now(), make(chan mqsimtest.Dialer)
		c.Go("worker", func(ctx context.Context, d mqsimtest.Dialer) error {
			starts = append(starts, time.Since(began).Round(time.Second))
			if len(starts) == 1 {
				return errors.New("the first start fails")
			}
			running <- d
			<-ctx.Done()
			return nil
		})
		first := <-running
		require.NoError(t, send(first, c.Addresses()[0], -1, "a"))
		c.Inject("client-crash worker duration=4.5s")
		crashed = time.Since(began)
		require.ErrorContains(t, send(first, c.Addresses()[0], -1, "b"), "killed")
		require.NoError(t, send(<-running, c.Addresses()[0], -1, "c"))
	})
	require.Equal(t, []time.Duration{0, time.Second, (crashed + 5*time.Second).Round(time.Second)}, starts)
}

func TestRunFails(t *testing.T) {
	for name, c := range map[string]struct {
		test func(testing.TB, *mqsimtest.Cluster)
		want string
	}{
		"assertion":     {func(t testing.TB, _ *mqsimtest.Cluster) { t.Errorf("wrong") }, `run_test.go:\d+: wrong\n.*no client connected`},
		"panic":         {func(testing.TB, *mqsimtest.Cluster) { panic("boom") }, `panic: boom`},
		"endless wait":  {func(testing.TB, *mqsimtest.Cluster) { select {} }, `(?s)did not return.*Config.Timeout.*run_test.go`},
		"never true":    {func(_ testing.TB, c *mqsimtest.Cluster) { c.Eventually(func() error { return io.EOF }) }, `run_test.go:\d+: EOF \(Config.Timeout`},
		"no such event": {func(_ testing.TB, c *mqsimtest.Cluster) { c.Inject("kill broker-1 when=isr-shrink") }, `had not happened`},
		"no write":      {func(_ testing.TB, c *mqsimtest.Cluster) { c.LoseAck() }, `"lose-ack" had not happened`},
		"no such topic": {func(_ testing.TB, c *mqsimtest.Cluster) {
			c.Inject("kill leader(x-0) at=1s")
			time.Sleep(2 * time.Second)
		}, `at=1s" failed`},
		"misspelt role":  {func(_ testing.TB, c *mqsimtest.Cluster) { c.Kill("leeder(orders-0)") }, `leeder.*did you mean leader`},
		"stray argument": {func(_ testing.TB, c *mqsimtest.Cluster) { c.Kill("coordinator(shop)") }, `kill coordinator\(shop\): `},
		"unknown key":    {func(_ testing.TB, c *mqsimtest.Cluster) { c.Inject("kill broker-1 for=1s") }, `for: `},
		"process name":   {func(_ testing.TB, c *mqsimtest.Cluster) { c.Go("broker-1", nil) }, `name of a server`},
	} {
		t.Run(name, func(t *testing.T) { require.Regexp(t, c.want, failureOf(t, orders, c.test)) })
	}
	require.Contains(t, failureOf(t, mqsimtest.Config{Kafka: 3, RabbitMQ: 3}, nil), "only one of")
}

func TestLossFailsTheTestAndIsRecorded(t *testing.T) {
	test := func(t testing.TB, c *mqsimtest.Cluster) {
		c.Isolate("leader(orders-0)")
		require.NoError(t, send(c, c.Addresses()[0], 1, "a"))
		time.Sleep(20 * time.Second)
	}
	out := failureOf(t, orders, test)
	require.Contains(t, out, "1 acknowledged message was lost in orders-0 (acks=1)")
	path := regexp.MustCompile(`mqsim replay (\S+)`).FindStringSubmatch(out)[1]
	replay, err := serve.Play(filepath.Clean(path), nil, nil, mqsim.Engine(), func(string) {})
	require.NoError(t, err)
	require.Equal(t, replay.Recorded, replay.Hash)
	require.Equal(t, result.Int(1), replay.Report.Results[0].Metrics["lost"])

	allowed := orders
	allowed.AllowLoss = true
	mqsimtest.Run(t, allowed, test)
}

func TestAMutexThatStopsTheClockIsNamed(t *testing.T) {
	out := failureOf(t, orders, func(testing.TB, *mqsimtest.Cluster) {
		var mu sync.Mutex
		mu.Lock()
		time.AfterFunc(time.Second, mu.Unlock)
		mu.Lock()
	})
	require.Regexp(t, `(?s)virtual time has stopped.*sync.Mutex.Lock.*run_test.go:\d+.*go test -tags mqsim_mutex -ldflags=-checklinkname=0 \S+ -run`, out)
}

// shop sends 20 orders, each until it is acknowledged.
func shop(acks int16) func(testing.TB, *mqsimtest.Cluster) {
	return func(_ testing.TB, c *mqsimtest.Cluster) {
		for i := range 20 {
			c.Eventually(func() error { return sendAnywhere(c, acks, fmt.Sprint("order-", i)) })
			time.Sleep(time.Second)
		}
	}
}

func TestExplore(t *testing.T) {
	cfg := orders
	cfg.Faults, cfg.Schedules = []string{"partition"}, 10
	mqsimtest.Explore(t, cfg, shop(-1))

	f := mqsimtest.Find(t, cfg, shop(1))
	require.NotNil(t, f, "acks=1 loses what an isolated leader has acknowledged")
	require.Len(t, f.Faults, 1)
	require.Equal(t, 10, f.Failed)
	require.Contains(t, f.Log, "(acks=1)")
	require.Contains(t, f.String(), fmt.Sprintf("-run '^TestExplore$' -mqsim.seed=%d -mqsim.faults='%s'", f.Seed, f.Faults[0]))

	for name, value := range map[string]string{"mqsim.seed": fmt.Sprint(f.Seed), "mqsim.faults": f.Faults[0]} {
		defer flag.Set(name, flag.Lookup(name).DefValue) //nolint:errcheck // it is the default
		require.NoError(t, flag.Set(name, value))
	}
	again := mqsimtest.Find(t, cfg, shop(1))
	require.NotNil(t, again)
	require.Equal(t, f.Faults, again.Faults)
}

func TestExploreNeedsAWorkingTest(t *testing.T) {
	explore := func(cfg mqsimtest.Config, test func(testing.TB, *mqsimtest.Cluster)) string {
		return failure(t, func(t testing.TB) { mqsimtest.Explore(t, cfg, test) })
	}
	require.Contains(t, explore(orders, func(testing.TB, *mqsimtest.Cluster) {}), "nothing to explore")
	require.Contains(t, explore(orders, func(t testing.TB, _ *mqsimtest.Cluster) { t.Fatal("broken") }), "fails without any injected fault")
	require.Contains(t, explore(mqsimtest.Config{Topics: orders.Topics, Faults: []string{"burn"}}, shop(-1)), `"burn" cannot be used as a random fault`)
}
