package mqsimtest_test

import (
	"encoding/binary"
	"encoding/json"
	"io"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/result"
)

// remoting sends one RocketMQ request over a new connection, and returns the response: its JSON header, then its body.
func remoting(t testing.TB, d mqsimtest.Dialer, address string, code int, fields map[string]string, body string) (string, error) {
	conn, err := d.Dial("tcp", address)
	if err != nil {
		return "", err
	}
	defer conn.Close() //nolint:errcheck // nothing is buffered
	header, err := json.Marshal(map[string]any{"code": code, "language": "GO", "version": 409, "opaque": 1, "extFields": fields})
	require.NoError(t, err)
	request := binary.BigEndian.AppendUint32(nil, uint32(4+len(header)+len(body)))
	request = binary.BigEndian.AppendUint32(request, uint32(len(header)))
	require.NoError(t, conn.SetDeadline(time.Now().Add(5*time.Second)))
	_, err = conn.Write(append(append(request, header...), body...))
	if err != nil {
		return "", err
	}
	var size uint32
	if err := binary.Read(conn, binary.BigEndian, &size); err != nil {
		return "", err
	}
	response := make([]byte, size)
	_, err = io.ReadFull(conn, response)
	return string(response[4:]), err
}

func TestLoseAckOfRocketMQ(t *testing.T) {
	const getRoute, sendMessage = 105, 10
	cfg := mqsimtest.Config{RocketMQ: 1, Topics: map[string]int{"orders": 1}}
	mqsimtest.Run(t, cfg, func(t testing.TB, c *mqsimtest.Cluster) {
		c.LoseAck()
		route, err := remoting(t, c, c.Addresses()[0], getRoute, map[string]string{"topic": "orders"}, "")
		require.NoError(t, err, "a route is no acknowledgement")
		master := regexp.MustCompile(`\b0"?:"([^"]+)"`).FindStringSubmatch(route)
		require.NotNil(t, master, route)
		fields := map[string]string{"producerGroup": "shop", "topic": "orders", "queueId": "0", "properties": "WAIT\x01true\x02"}

		_, err = remoting(t, c, master[1], sendMessage, fields, "a")
		require.ErrorIs(t, err, io.EOF)
		response, err := remoting(t, c, master[1], sendMessage, fields, "b")
		require.NoError(t, err)
		require.Contains(t, response, `"queueOffset":"1"`, "the first message was stored")
		require.Equal(t, result.Int(1), c.Report().Metrics["acked"])
	})
}

func TestAHoldBetweenOffsetUpdatesOfRocketMQ(t *testing.T) {
	const getRoute, sendMessage, pullMessage, updateOffset = 105, 10, 11, 15
	mqsimtest.Run(t, mqsimtest.Config{RocketMQ: 1, Topics: map[string]int{"orders": 1}}, func(t testing.TB, c *mqsimtest.Cluster) {
		fields := map[string]string{"producerGroup": "billing", "consumerGroup": "billing", "topic": "orders", "queueId": "0",
			"commitOffset": "0", "queueOffset": "0", "sysFlag": "4", "subscription": "*"}
		route, err := remoting(t, c, c.Addresses()[0], getRoute, fields, "")
		require.NoError(t, err)
		master := regexp.MustCompile(`\b0"?:"([^"]+)"`).FindStringSubmatch(route)[1]
		_, err = remoting(t, c, master, sendMessage, map[string]string{"producerGroup": "shop", "topic": "orders", "queueId": "0"}, "an order")
		require.NoError(t, err)

		c.Inject("kill broker-a-0 during=ack hold=2s duration=1s")
		began := time.Now()
		_, err = remoting(t, c, master, updateOffset, fields, "")
		require.NoError(t, err)
		pulled, err := remoting(t, c, master, pullMessage, fields, "")
		require.NoError(t, err)
		require.Contains(t, pulled, "an order")
		require.Equal(t, 2*time.Second, time.Since(began).Round(time.Second))
		_, err = remoting(t, c, master, updateOffset, fields, "")
		require.Error(t, err)
	})
}
