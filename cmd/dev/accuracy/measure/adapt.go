//go:build linux

package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"embed"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
)

// This file gives a cluster of 'mqsim verify' the clients of this program, TLS beside its plain listeners, and JVMs as in production.

//go:embed src
var sources embed.FS

var brokerClasses = map[string]string{"kafka": "kafka.Kafka", "rocketmq": "org.apache.rocketmq.broker.BrokerStartup"}

var adapters = map[string]func(context.Context, *cluster) error{"kafka": adaptKafka, "rocketmq": adaptRocketMQ, "rabbitmq": adaptRabbitMQ}

func adaptKafka(_ context.Context, c *cluster) error {
	c.compile(c.Dist.Lib, "KafkaLoad")
	c.load = production(c.Agent, "KafkaAgent", "KafkaLoad")
	for _, host := range c.Brokers {
		c.Servers[host].Program = production(c.Servers[host].Program, brokerClasses["kafka"], brokerClasses["kafka"])
		// Topics come and go quickly, and return their memory at once.
		c.Files[host+"/server.properties"] = strings.Replace(c.Files[host+"/server.properties"], "PLAINTEXT://", "SSL://"+host+":9094,PLAINTEXT://", 1) +
			"listener.security.protocol.map = SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT\n" +
			"ssl.keystore.type = PEM\nssl.keystore.location = ../key.pem\nlog.segment.delete.delay.ms = 100\nreplica.fetch.backoff.ms = 50\n" +
			"auto.create.topics.enable = false\n"
	}
	return c.addCertificate()
}

func adaptRocketMQ(_ context.Context, c *cluster) error {
	c.compile(c.Dist.Lib, "RocketLoad")
	c.load = production(c.Agent, "RocketAgent", "RocketLoad")
	for _, host := range c.Brokers {
		c.Servers[host].Program = production(c.Servers[host].Program, brokerClasses["rocketmq"], brokerClasses["rocketmq"])
	}
	return nil
}

// rabbitClient is the library of PerfTest and of most benchmarks, and what it needs.
var rabbitClient = []string{"com.rabbitmq:amqp-client:5.22.0", "org.slf4j:slf4j-api:1.7.36"}

func adaptRabbitMQ(ctx context.Context, c *cluster) error {
	lib := filepath.Join(filepath.Dir(c.Dist.Home), "java-client")
	if jars, _ := os.ReadDir(lib); len(jars) < len(rabbitClient) { // it may not exist yet
		for _, artifact := range rabbitClient {
			if err := install.Exec(ctx, c.Dir, "mvn", "-q", "-B", "--strict-checksums", "dependency:copy",
				"-Dartifact="+artifact, "-DoutputDirectory="+lib); err != nil {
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
	return c.addCertificate()
}

// addCertificate adds a self-signed certificate for the brokers, and a file with its key followed by it.
func (c *cluster) addCertificate() error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}

	template := &x509.Certificate{DNSNames: c.Brokers, NotAfter: time.Now().Add(24 * time.Hour)}
	template.Subject.CommonName = c.Brokers[0]
	signed, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return err
	}

	encoded, err := x509.MarshalPKCS8PrivateKey(key)
	c.Files["certificate.pem"] = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}))
	c.Files["key.pem"] = string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded})) + c.Files["certificate.pem"]
	return err
}

// compile has some classes compiled against the jars in a folder, in place of the agent.
func (c *cluster) compile(lib string, classes ...string) {
	c.Compile = []string{c.Dist.Tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", filepath.Join(lib, "*")}
	for _, class := range append(classes, "Meter", "Load") {
		c.Compile = append(c.Compile, c.copy(class+".java"))
	}
}

// copy adds a file of the folder src, and returns its path in the cluster's directory.
func (c *cluster) copy(name string) string {
	text, err := sources.ReadFile("src/" + name)
	if err != nil {
		panic(err) // it is embedded
	}
	c.Files["agent/"+name] = string(text)
	return "agent/" + name
}

// productionOptions leave a JVM its optimising compiler, which starts early, and give it the usual collector and a fixed heap.
var productionOptions = []string{"-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:+AlwaysPreTouch", "-XX:-UsePerfData", "-XX:CompileThresholdScaling=0.3"}

// production replaces the options and the main class of a JVM.
func production(p product.Program, main, replacement string) product.Program {
	args := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(arg string) bool { return strings.HasPrefix(arg, "-X") })
	args[slices.Index(args, main)] = replacement
	p.Args = slices.Concat(p.Args[:1], productionOptions, args)
	return p
}
