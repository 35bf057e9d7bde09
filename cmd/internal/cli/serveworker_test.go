package cli

import (
	"bytes"
	"log"
	"os"
	"path/filepath"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// billing is an application for the scripts. As a worker it charges the orders of a RabbitMQ queue; else it places
// them, and fails unless each is charged once. BUG is ack-first or no-dedup.
func billing() {
	const orders = "abcde"
	check := func(_ any, err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	ledger := filepath.Join(os.Getenv("MQSIM_TMPDIR"), "ledger")
	charged := func() []byte {
		text, _ := os.ReadFile(ledger) // it does not exist before the first charge
		return text
	}
	conn, err := amqp.Dial(os.Getenv("AMQP_URL"))
	check(conn, err)
	ch, err := conn.Channel()
	check(ch, err)
	check(ch.QueueDeclare("orders", true, false, false, false, nil))
	if os.Getenv("MQSIM_WORKER") == "" {
		check(nil, ch.Confirm(false))
		for i := range orders {
			check(nil, ch.Publish("", "orders", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent, Body: []byte{orders[i]}}))
		}
		for end := time.Now().Add(20 * time.Second); !bytes.HasSuffix(charged(), []byte("e")) && time.Now().Before(end); {
			time.Sleep(20 * time.Millisecond)
		}
		if string(charged()) != orders {
			log.Fatalf("charged %d of %d orders", len(charged()), len(orders))
		}
		return
	}
	f, err := os.OpenFile(ledger, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(f, err)
	check(nil, ch.Qos(1, 0, false))
	deliveries, err := ch.Consume("orders", "", false, false, false, false, nil)
	check(deliveries, err)
	bug := os.Getenv("BUG")
	for d := range deliveries {
		if bug == "ack-first" {
			check(nil, d.Ack(false))
		}
		time.Sleep(200 * time.Millisecond)
		if bug == "no-dedup" || !bytes.Contains(charged(), d.Body) {
			check(f.Write(d.Body))
		}
		if bug != "ack-first" {
			check(nil, d.Ack(false))
		}
	}
}
