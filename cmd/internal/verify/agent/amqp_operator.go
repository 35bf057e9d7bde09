package agent

import (
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// amqpOperations are the operations that AMQP has. The others go to the Erlang agent, which the arguments of this process start.
var amqpOperations = map[string]func(ch *amqp.Channel, queue string, m Message) error{
	"declare-queue": declare,
	"read":          readQueue,
	"delete-queue": func(ch *amqp.Channel, queue string, _ Message) error {
		_, err := ch.QueueDelete(queue, false, false, false)
		return err
	},
}

func (c *client) operate() {
	erlang := exec.Command(os.Args[1], os.Args[2:]...)
	erlang.Stdout, erlang.Stderr = os.Stdout, os.Stderr
	in, err := erlang.StdinPipe()
	if err != nil {
		log.Fatal(err)
	}
	go func() { log.Fatalln(os.Args[1], erlang.Run()) }()
	for m := c.Message; ; m = <-c.commands {
		if amqpOperations[m.Verb] == nil {
			_, _ = fmt.Fprintln(in, m) // if it has ended, so does this process
			continue
		}
		go func() {
			if err := execute(m); err != nil {
				emit("answer", "call", m.Get("call"), "error", err)
			} else {
				emit("answer", "call", m.Get("call"))
			}
		}()
	}
}

func execute(m Message) error {
	conn, _, err := dial(m.Get("address"), 0)
	if err != nil {
		return err
	}
	defer hangUp(conn)
	ch, err := conn.Channel()
	if err != nil {
		return err
	}
	return amqpOperations[m.Verb](ch, m.Get("partition"), m)
}

// readQueue empties a queue, after its consumers are gone and have given back what they held.
func readQueue(ch *amqp.Channel, queue string, _ Message) error {
	for consumers := 1; consumers > 0; time.Sleep(500 * time.Millisecond) {
		q, err := ch.QueueDeclarePassive(queue, false, false, false, false, nil)
		if e, ok := errors.AsType[*amqp.Error](err); ok && strings.HasPrefix(e.Reason, "NOT_FOUND - no queue") {
			return nil // a queue whose node is down has the same code, with another text
		} else if err != nil {
			return err
		}
		consumers = q.Consumers
	}
	for {
		d, ok, err := ch.Get(queue, true)
		if !ok {
			return err
		}
		emit("kept", "id", idOf(d.Body), "partition", queue)
	}
}
