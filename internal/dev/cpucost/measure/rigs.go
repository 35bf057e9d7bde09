//go:build linux

package main

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/dev/cpucost"
	"github.com/mqsim/mqsim/internal/verify/dist"
	"github.com/mqsim/mqsim/internal/verify/product"
)

type shape = cpucost.Shape

// rig is a cluster and the loads with which it is measured.
type rig struct {
	model, version string
	system         string // its keys in a scenario
	adapt          func(context.Context, *cluster) error
	// warm is the time under load, in seconds, after which the compilers have little left to do on two vCPUs.
	warm          int
	shapes, pings []shape
}

var rigs = map[string]rig{
	"kafka": {"kafka", "4.1", "brokers: 2, controllers: combined, topic: {replication.factor: 2}", adaptKafka, 180, kafkaShapes(),
		[]shape{{}, {Replicated: true}, {Replicated: true, Wait: true}}},
	"rocketmq": {"rocketmq", "4.9", "nameservers: 1, broker: {brokerRole: SYNC_MASTER, brokerFastFailureEnable: false}", adaptRocketMQ, 145, rocketShapes(),
		[]shape{{Replicated: true}, {Replicated: true, Wait: true}}},
	"rabbitmq": {"rabbitmq", "4.2", "nodes: 3", adaptRabbitMQ, 25, rabbitShapes(),
		[]shape{{Queue: "transient"}, {Queue: "classic"}, {Queue: "quorum"}, {Queue: "stream"}}},
	"mirrored": {"rabbitmq", "3.13", "nodes: 2", adaptRabbitMQ, 10,
		grid([]shape{{Queue: "classic", Read: true}, {Queue: "mirrored", Read: true}}, burstSizes),
		[]shape{{Queue: "classic"}, {Queue: "mirrored"}}},
}

// grid returns each kind of load with each pair of a size and a batch.
func grid(kinds []shape, sizes [][2]int) (shapes []shape) {
	for _, s := range kinds {
		for _, pair := range sizes {
			s.Size, s.Batch, s.Partitions = pair[0], pair[1], max(1, s.Partitions)
			shapes = append(shapes, s)
		}
	}
	return shapes
}

func kafkaShapes() []shape {
	return slices.Concat(
		grid([]shape{{}, {Read: true}, {Replicated: true, Wait: true}, {TLS: true}, {TLS: true, Read: true}},
			[][2]int{{100, 1}, {100, 150}, {20, 2000}, {1000, 16}, {10000, 25}}),
		grid([]shape{{Partitions: 8}, {Partitions: 8, Read: true}, {Partitions: 8, Replicated: true, Wait: true}, {Replicated: true}},
			[][2]int{{100, 1}, {100, 150}, {1000, 16}}),
		grid([]shape{{Unused: 40, Read: true}, {Unused: 40, Replicated: true, Wait: true}}, [][2]int{{100, 1}, {1000, 16}}))
}

func rocketShapes() []shape {
	kinds := []shape{{}, {Wait: true}, {Read: true}, {TLS: true}, {TLS: true, Read: true}}
	for i := range kinds {
		kinds[i].Replicated, kinds[i].Partitions = true, 4
	}
	return grid(kinds, [][2]int{{100, 1}, {1000, 1}, {16000, 1}, {100, 32}, {2000, 32}})
}

// rabbitSizes lie on both sides of queue_index_embed_msgs_below.
var rabbitSizes = [][2]int{{100, 1}, {100, 100}, {2000, 1}, {5000, 100}, {32000, 1}}

// burstSizes all fill the mailboxes, as the regressions for mirrors need it.
var burstSizes = [][2]int{{100, 20}, {100, 100}, {500, 50}, {1000, 100}, {2000, 100}, {5000, 100}}

func rabbitShapes() []shape {
	return slices.Concat(
		grid([]shape{{Queue: "classic"}, {Queue: "classic", Read: true}, {Queue: "quorum"}, {Queue: "quorum", Read: true}}, rabbitSizes),
		grid([]shape{
			{Queue: "transient", Read: true}, {Queue: "classic", Read: true, Remote: true}, {Queue: "stream"}, {Queue: "stream", Read: true},
			{Queue: "classic", TLS: true}, {Queue: "classic", Read: true, TLS: true},
		}, [][2]int{{100, 1}, {2000, 100}, {32000, 1}}))
}

func adaptKafka(_ context.Context, c *cluster) error {
	c.compile(c.Dist.Lib, "KafkaLoad", "KafkaMeter")
	c.load = production(c.Agent, "KafkaAgent", "KafkaLoad")
	for _, host := range c.Brokers {
		c.Servers[host].Program = production(c.Servers[host].Program, "kafka.Kafka", "KafkaMeter")
		// Topics come and go quickly, and return their memory at once.
		c.Files[host+"/server.properties"] = strings.Replace(c.Files[host+"/server.properties"], "PLAINTEXT://", "SSL://"+host+":9094,PLAINTEXT://", 1) +
			"listener.security.protocol.map = SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT\n" +
			"ssl.keystore.type = PEM\nssl.keystore.location = ../key.pem\nlog.segment.delete.delay.ms = 100\nreplica.fetch.backoff.ms = 50\n"
	}
	return nil
}

// adaptRocketMQ needs no certificate: by default a server accepts TLS, with one that it makes itself.
func adaptRocketMQ(_ context.Context, c *cluster) error {
	c.compile(c.Dist.Lib, "RocketLoad", "RocketMeter")
	c.load = production(c.Agent, "RocketAgent", "RocketLoad")
	for _, host := range c.Brokers {
		c.Servers[host].Program = production(c.Servers[host].Program, "org.apache.rocketmq.broker.BrokerStartup", "RocketMeter")
	}
	return nil
}

// rabbitClient is the library of PerfTest and of most benchmarks, and what it needs.
var rabbitClient = []string{"com.rabbitmq:amqp-client:5.22.0", "org.slf4j:slf4j-api:1.7.36"}

func adaptRabbitMQ(ctx context.Context, c *cluster) error {
	lib := filepath.Join(filepath.Dir(c.Dist.Home), "java-client")
	if jars, _ := os.ReadDir(lib); len(jars) < len(rabbitClient) { // it may not exist yet
		for _, artifact := range rabbitClient {
			if err := dist.Exec(ctx, c.Dir, "mvn", "-q", "-B", "--strict-checksums", "dependency:copy", "-Dartifact="+artifact, "-DoutputDirectory="+lib); err != nil {
				return err
			}
		}
	}
	c.compile(lib, "RabbitLoad")
	c.Files["hosts"] = ""
	for _, host := range c.Hosts {
		c.Files["hosts"] += c.Address(host) + " " + host + "\n"
	}
	java := []string{c.Dist.Tool("java"), "-Djdk.net.hosts.file=../hosts", "-cp", "../agent:" + filepath.Join(lib, "*"), "RabbitLoad"}
	c.load = production(product.Program{Args: java}, "RabbitLoad", "RabbitLoad")
	c.meter, c.Agent.Args = product.Operator, append([]string{c.Dist.Tool("escript"), "../" + c.copy("meter.erl")}, c.Brokers...)
	for _, host := range c.Brokers {
		c.Files[host+"/rabbitmq.conf"] += "listeners.ssl.default = 5671\nssl_options.verify = verify_none\n" +
			"ssl_options.certfile = " + filepath.Join(c.Dir, "certificate.pem") + "\nssl_options.keyfile = " + filepath.Join(c.Dir, "key.pem") + "\n"
	}
	return nil
}
