package mqsimtest_test

import (
	"slices"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/result"
)

// These tests check that a report claims no more about sends than the servers have seen.

// Like librdkafka, the producer retries in a new batch. None of its messages fails in the end.
func TestARetriedSendIsOnlyAFailedAttempt(t *testing.T) {
	const messages = 12
	var r *result.Result
	mqsimtest.Run(t, senders["kafka"].cfg, func(t testing.TB, c *mqsimtest.Cluster) {
		try := kafkaSender(t, c)
		require.NoError(t, try())
		for range messages {
			c.LoseAck()
			require.Error(t, try())
			time.Sleep(100 * time.Millisecond)
			require.NoError(t, try())
		}
		r = c.Report()
	})

	require.Equal(t, result.Int(messages), r.Metrics["failed_sends"])
	for _, metric := range []string{"attempted", "failed_sends", "given_up"} {
		require.NotContains(t, r.LowerBounds, metric)
	}
	for _, format := range everyFormat {
		text := render(t, r, format, "en")
		require.Contains(t, text, "failed attempts", format)
		require.NotRegexp(t, `≥12|\d sends? fail|\d messages? (is|are) never acknowledged|outcome of \d+ sends? is`, text, format)
	}
	require.Contains(t, render(t, r, "table", "zh"), "失败的尝试")
}

func TestLossIsALowerBoundWithoutAcknowledgements(t *testing.T) {
	for _, c := range []struct{ confirms, fault, bound bool }{{false, true, true}, {true, true, false}, {false, false, false}} {
		r := rabbitReport(t, func(s rabbitShop) {
			require.NoError(s.t, rabbitSender(s.t, s.c)())
			conn, err := amqp.DialConfig("amqp://"+s.c.Addresses()[0], amqp.Config{Dial: s.c.Dial})
			require.NoError(s.t, err)
			ch, err := conn.Channel()
			require.NoError(s.t, err)
			if c.confirms {
				require.NoError(s.t, ch.Confirm(false))
			}

			if c.fault {
				s.c.Inject("pause n1 duration=1s")
			}
			require.NoError(s.t, ch.Publish("", "orders", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent}))
			time.Sleep(2 * time.Second)
			require.NoError(s.t, conn.Close())
		}, "orders")

		require.Equal(t, c.bound, slices.Contains(r.LowerBounds, "lost"), "%+v", c)
		if c.bound {
			require.Contains(t, render(t, r, "table", "en"), "≥0 of them lost")
			require.Contains(t, render(t, r, "table", "zh"), "丢失的消息数只是下限")
			for _, format := range everyFormat {
				require.Regexp(t, "lost messages are a lower bound|lower bounds: lost", render(t, r, format, "en"), format)
			}
		}
	}
}

func TestAFaultWithoutAcknowledgementsProvesNothing(t *testing.T) {
	publish := func(leavesFirst bool) func(testing.TB, *mqsimtest.Cluster) {
		return func(t testing.TB, c *mqsimtest.Cluster) {
			conn, err := amqp.DialConfig("amqp://"+c.Addresses()[0], amqp.Config{Dial: c.Dial})
			require.NoError(t, err)
			ch, err := conn.Channel()
			require.NoError(t, err)
			_, err = ch.QueueDeclare("orders", true, false, false, false, nil)
			require.NoError(t, err)
			require.NoError(t, ch.Publish("", "orders", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent}))
			if leavesFirst {
				require.NoError(t, conn.Close())
			}

			time.Sleep(time.Second)
			c.Inject("pause n1 duration=1s")
			time.Sleep(2 * time.Second)
		}
	}

	require.Contains(t, failureOf(t, mqsimtest.Config{RabbitMQ: 1}, publish(false)), "a loss cannot be ruled out in orders")
	mqsimtest.Run(t, mqsimtest.Config{RabbitMQ: 1, AllowLossIn: []string{"orders"}}, publish(false))
	mqsimtest.Run(t, mqsimtest.Config{RabbitMQ: 1}, publish(true))
}
