package otherlogs

import (
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// jetstream sends through a NATS server in this process, which writes each message to a file, and reads
// everything back. (Its file store alone is not public.)
func jetstream(b *testing.B) {
	s, err := server.NewServer(&server.Options{JetStream: true, StoreDir: b.TempDir(), DontListen: true, NoSigs: true, NoLog: true})
	if err != nil {
		b.Fatal(err)
	}
	s.Start()
	defer func() { s.Shutdown(); s.WaitForShutdown() }()
	if !s.ReadyForConnections(10 * time.Second) {
		b.Fatal("the server did not start")
	}
	c, err := nats.Connect("", nats.InProcessServer(s))
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	js, err := c.JetStream(nats.PublishAsyncMaxPending(4096))
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if _, err := js.AddStream(&nats.StreamConfig{Name: "t", Storage: nats.FileStorage}); err != nil {
			b.Fatal(err)
		}
		received := make(chan *nats.Msg, messages) // a full one drops messages
		sub, err := js.ChanSubscribe("t", received, nats.OrderedConsumer())
		if err != nil {
			b.Fatal(err)
		}
		go func() {
			for range messages {
				if _, err := js.PublishAsync("t", value); err != nil {
					b.Error(err)
					return
				}
			}
		}()
		for range messages {
			select {
			case <-received:
			case <-time.After(time.Minute):
				b.Fatal("messages are missing")
			}
		}
		<-js.PublishAsyncComplete()
		if err := sub.Unsubscribe(); err != nil {
			b.Fatal(err)
		}
		if err := js.DeleteStream("t"); err != nil {
			b.Fatal(err)
		}
	}
	report(b, float64(messages*b.N))
}
