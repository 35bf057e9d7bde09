package agent

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// AMQPEnv is the environment variable that makes this program the agent for RabbitMQ.
const AMQPEnv = "MQSIM_AMQP_AGENT"

// The timeouts of the simulated application.
const (
	dialTimeout      = 2 * time.Second
	handshakeTimeout = 5 * time.Second
)

// Main runs the agent for RabbitMQ and exits if the supervisor of a sandbox has started this process as that. Otherwise it returns.
func Main() {
	if os.Getenv(AMQPEnv) == "" || os.Getppid() != 1 {
		return
	}
	in := bufio.NewScanner(os.Stdin)
	in.Scan()
	c := &client{Message: Parse(in.Text()), commands: make(chan Message, 1<<16)}
	switch c.Verb {
	case "producer":
		go c.reconnect(c.produce)
	case "consumer":
		go c.reconnect(c.consume)
	default:
		go c.operate()
	}
	for in.Scan() && Parse(in.Text()).Verb != "stop" {
		c.commands <- Parse(in.Text())
	}
	if conn := c.conn.Load(); conn != nil {
		hangUp(conn)
	}
	os.Exit(0)
}

// client is the agent for RabbitMQ. The embedded message is the first that it has read.
type client struct {
	Message
	commands chan Message
	conn     atomic.Pointer[amqp.Connection]
	declared bool // the producer has declared its queues
	count    int  // of publishes or deliveries
}

func emit(verb string, pairs ...any) { fmt.Println(New(verb, pairs...)) }

// dial returns a connection and its socket. A heartbeat of 0 seconds takes the node's. It goes into the URI, because the
// library replaces a 0 in its Config by 10 s.
func dial(address string, heartbeat int64) (conn *amqp.Connection, socket net.Conn, err error) {
	conn, err = amqp.DialConfig(fmt.Sprint("amqp://", address, "?heartbeat=", heartbeat), amqp.Config{Dial: func(network, address string) (_ net.Conn, err error) {
		if socket, err = net.DialTimeout(network, address, dialTimeout); err != nil {
			return nil, err
		}
		return socket, socket.SetDeadline(time.Now().Add(handshakeTimeout))
	}})
	return conn, socket, err
}

func hangUp(conn *amqp.Connection) { _ = conn.CloseDeadline(time.Now().Add(time.Second)) }

// reconnect is the loop that amqp091-go leaves to the application: after any failure it pauses and tries the next node.
func (c *client) reconnect(session func(*amqp.Connection) error) {
	servers := c.List("servers")
	for i := 0; ; i++ {
		conn, socket, err := dial(servers[i%len(servers)], max(0, c.Int("set.heartbeat")))
		if err == nil {
			c.conn.Store(conn)
			if c.Get("set.interrupt_blocked_publish") == "true" {
				go interruptPublish(conn.NotifyClose(make(chan *amqp.Error, 1)), socket)
			}
			err = session(conn)
			go hangUp(conn)
		}
		emit("error", "text", err)
		time.Sleep(time.Duration(c.Int("reconnect")))
	}
}

// closeError is the reason that NotifyClose gave, which is nil after an orderly close.
func closeError(err *amqp.Error) error {
	if err == nil {
		return amqp.ErrClosed
	}
	return err
}

// declare declares a queue with the settings of a message.
func declare(ch *amqp.Channel, queue string, m Message) error {
	args := amqp.Table{}
	for key := range m.Values {
		if name, ok := strings.CutPrefix(key, "queue.x-"); ok {
			args["x-"+name] = m.Get(key)
			if n := m.Int(key); fmt.Sprint(n) == m.Get(key) {
				args["x-"+name] = n
			} else if name == "single-active-consumer" {
				args["x-"+name] = m.Get(key) == "true"
			}
		}
	}
	do := ch.QueueDeclare
	if m.Get("declare") == "passive" {
		do = ch.QueueDeclarePassive
	}
	_, err := do(queue, m.Get("queue.durable") != "false", false, false, false, args)
	return err
}

func body(id uint64, size int) []byte {
	var seed [32]byte
	binary.BigEndian.PutUint64(seed[:], id)
	b := make([]byte, size)
	_, _ = rand.NewChaCha8(seed).Read(b) // never fails
	copy(b, seed[:8])
	return b
}

func idOf(b []byte) string {
	if len(b) < 8 || !bytes.Equal(b, body(binary.BigEndian.Uint64(b), len(b))) {
		return ""
	}
	return fmt.Sprint(binary.BigEndian.Uint64(b))
}
