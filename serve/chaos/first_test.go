package chaos

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway"
)

func TestEveryClusterAcceptsTheFirstSchedule(t *testing.T) {
	for _, model := range serve.Models() {
		withCampaign(t, serve.Options{Model: model, Brokers: 2}, nil, []gateway.Request{gateway.Produce}, func(t *testing.T, server *serve.Server, c *Campaign) {
			again, err := Parse(c.g.First().String())
			require.NoError(t, err)
			require.Equal(t, c.g.First().Lines(), again.Lines())
			require.NoError(t, again.Check(server))
		})
	}
}

func TestTheFirstScheduleHitsATestOfOneMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server, err := serve.Start(serve.Options{Model: "rabbitmq", Brokers: 3, Virtual: true})
		require.NoError(t, err)
		defer server.Discard()
		g, err := For(server)
		require.NoError(t, err)
		g.From, g.To = 3*time.Second, 30*time.Second
		require.NoError(t, g.First().Apply(server))

		conn, err := amqp.DialConfig("amqp://"+server.Addresses()[2], amqp.Config{Dial: func(network, address string) (net.Conn, error) {
			return server.DialContext(t.Context(), network, address)
		}})
		require.NoError(t, err)
		ch, err := conn.Channel()
		require.NoError(t, err)
		require.NoError(t, ch.Confirm(false))
		confirm, err := ch.PublishWithDeferredConfirm("", "orders", false, false, amqp.Publishing{})
		require.NoError(t, err)
		require.False(t, confirm.Wait())

		state, err := server.State()
		require.NoError(t, err)
		require.Equal(t, []string{"n3"}, state.Faults[0].Hosts)
		o, err := g.First().Observe(server)
		require.NoError(t, err)
		uncovered := g.Aim(o.Usage).Uncovered(o)
		require.Equal(t, "1 of 4 planned faults happened before the application finished", uncovered[0].En)
		require.Contains(t, uncovered[1].En, "lose-ack")
		require.NotContains(t, uncovered[1].En, "kill")
		require.Contains(t, uncovered[2].En, "no leader change during traffic")
	})
}
