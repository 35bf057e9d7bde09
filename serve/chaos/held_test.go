package chaos

import (
	"context"
	"net"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway"
)

// bulkWorker works on each message in a thread, and acknowledges all that it has received once a second.
type bulkWorker struct {
	waits bool // for its threads, before it acknowledges
	done  sync.Map
}

func openOrders(ctx context.Context, server *serve.Server, client string) (*amqp.Channel, error) {
	conn, err := amqp.DialConfig("amqp://"+server.Addresses()[0], amqp.Config{Dial: func(network, address string) (net.Conn, error) {
		return server.DialAs(ctx, client, network, address)
	}})
	if err != nil {
		return nil, err
	}
	ch, err := conn.Channel()
	if err == nil {
		_, err = ch.QueueDeclare("orders", true, false, false, false, nil)
	}
	return ch, err
}

// consume is one life of the worker. Its threads die with its connection.
func (w *bulkWorker) consume(ch *amqp.Channel) {
	var threads sync.WaitGroup
	defer threads.Wait()
	var last uint64

	deliveries, err := ch.Consume("orders", "", false, false, false, false, nil)
	for timer := time.Tick(time.Second); err == nil; {
		select {
		case d, alive := <-deliveries:
			if !alive {
				return
			}
			last = d.DeliveryTag
			threads.Go(func() {
				time.Sleep(20 * time.Millisecond)
				if !ch.IsClosed() {
					w.done.Store(string(d.Body), true)
				}
			})
		case <-timer:
			if w.waits {
				threads.Wait()
			}
			if last > 0 {
				last, err = 0, ch.Ack(last, true)
			}
		}
	}
}

// runBulkWorker sends orders under a schedule, and counts those that the worker never finishes.
func runBulkWorker(t *testing.T, waits bool, s Schedule) (unfinished int, usage gateway.Usage) {
	const orders = 20
	synctest.Test(t, func(t *testing.T) {
		server, err := serve.Start(serve.Options{Model: "rabbitmq", Brokers: 1, Virtual: true})
		require.NoError(t, err)
		ctx, stop := context.WithCancel(t.Context())
		var worker sync.WaitGroup
		defer worker.Wait()
		defer server.Discard()
		defer stop()

		require.NoError(t, s.Apply(server))
		shop, err := openOrders(ctx, server, "shop")
		require.NoError(t, err)
		w := &bulkWorker{waits: waits}
		worker.Go(func() {
			for ; ctx.Err() == nil; time.Sleep(shortFault) {
				if ch, err := openOrders(ctx, server, "billing"); err == nil {
					w.consume(ch)
				}
			}
		})

		time.Sleep(250 * time.Millisecond) // no order arrives near the timer by chance
		for i := range orders {
			require.NoError(t, shop.PublishWithContext(ctx, "", "orders", false, false, amqp.Publishing{Body: []byte(strconv.Itoa(i))}))
			time.Sleep(500 * time.Millisecond)
		}
		time.Sleep(3 * shortFault)

		unfinished = orders
		for range w.done.Range {
			unfinished--
		}
		usage, err = server.Usage()
		require.NoError(t, err)
	})
	return unfinished, usage
}

func TestOnlyAHeldCrashFindsAnAckThatDoesNotWaitForThreads(t *testing.T) {
	for _, waits := range []bool{false, true} {
		_, usage := runBulkWorker(t, waits, nil)
		c := (&Generator{model: "rabbitmq", Workers: []string{"billing"}, From: time.Second, To: 10 * time.Second}).Aim(usage)

		for n, hold := range []string{"", "", "", "0.99s"} {
			s, err := c.Schedule(n+1, 1)
			require.NoError(t, err)
			require.Equal(t, hold, s[0].Command.With["hold"])
			unfinished, usage := runBulkWorker(t, waits, s)
			require.NotEmpty(t, usage.Crashes["billing"], "%s", s)
			require.Equal(t, !waits && hold != "", unfinished > 0, "waits=%t, %s", waits, s)
		}
	}
}
