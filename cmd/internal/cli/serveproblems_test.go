package cli

import (
	"log"
	"os"
	"os/exec"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// forgetfulPublisher is an application for the scripts. Its queue is not durable, and it does not declare that again after a crash
// of the broker. Its messages are confirmed and reach no queue, and it exits with 0.
func forgetfulPublisher() {
	check := func(_ any, err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	connect := func() (*amqp.Connection, *amqp.Channel) {
		conn, err := amqp.Dial(os.Getenv("AMQP_URL"))
		for end := time.Now().Add(time.Minute); err != nil && time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
			conn, err = amqp.Dial(os.Getenv("AMQP_URL"))
		}
		check(conn, err)
		ch, err := conn.Channel()
		check(ch, err)
		return conn, ch
	}

	conn, ch := connect()
	check(nil, ch.ExchangeDeclare("orders", "fanout", true, false, false, false, nil))
	check(ch.QueueDeclare("billing", false, false, false, false, nil))
	check(nil, ch.QueueBind("billing", "", "orders", false, nil))
	closed := conn.NotifyClose(make(chan *amqp.Error, 1))
	check(exec.Command("mqsim", "fault", "kill", "n1", "duration=1s").Output())
	<-closed //nolint:errcheck // the kill causes this error

	conn, ch = connect()
	check(nil, ch.Confirm(false))
	for range 20 {
		confirm, err := ch.PublishWithDeferredConfirm("orders", "", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent})
		check(confirm, err)
		confirm.Wait()
	}
	check(nil, conn.Close())
}

// unconfirmedPublisher is an application for the scripts. It publishes without confirms for a second, ignores errors, and exits with 0.
func unconfirmedPublisher() {
	conn, err := amqp.Dial(os.Getenv("AMQP_URL"))
	if err != nil {
		log.Fatal(err)
	}
	ch, err := conn.Channel()
	if err != nil {
		log.Fatal(err)
	}
	for range 10 {
		_ = ch.Publish("amq.topic", "order", false, false, amqp.Publishing{})
		time.Sleep(100 * time.Millisecond)
	}
	_ = conn.Close()
}
