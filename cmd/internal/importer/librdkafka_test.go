package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPropertiesOfLibrdkafka(t *testing.T) {
	for name, c := range map[string]struct{ properties, want string }{
		"producer": {"request.required.acks=1 message.timeout.ms=90000 socket.timeout.ms=60000 message.send.max.retries=2 compression.codec=lz4",
			"acks: 1,delivery.timeout.ms: 90000,request.timeout.ms: 60000,retries: 2"},
		"consumer":              {"group.id=g fetch.wait.max.ms=70 fetch.message.max.bytes=65536", "fetch.max.wait.ms: 70,max.partition.fetch.bytes: 65536"},
		"the last alias counts": {"acks=all request.required.acks=0", "acks: 0"},
		"both timeouts":         {"socket.timeout.ms=60000 request.timeout.ms=5000", "request.timeout.ms: 60000"},
		"a fraction":            {"queue.buffering.max.ms=0.5", "linger.ms: 1"},
		"no message timeout":    {"message.timeout.ms=0", "delivery.timeout.ms: 2147483647"},
		"short message timeout": {"message.timeout.ms=5000 queue.buffering.max.ms=100", "delivery.timeout.ms: 5000,linger.ms: 100,request.timeout.ms: 4900"},
		"one file for both":     {"group.id=g session.timeout.ms=9000 message.timeout.ms=5000", "session.timeout.ms: 9000,request.timeout.ms: 4995"},
	} {
		t.Run(name, func(t *testing.T) {
			text := "metadata.broker.list=b1:9092\n" + strings.ReplaceAll(c.properties, " ", "\n")
			scenario, notes := imported(t, []File{{"client.properties", []byte(text)}}, Options{})

			require.NotContains(t, notes, "no such setting")
			for want := range strings.SplitSeq(c.want, ",") {
				require.Regexp(t, " "+want+`\s`, scenario, notes)
			}
		})
	}
}

func TestAJavaClientIgnoresTheNamesOfLibrdkafka(t *testing.T) {
	const text = "bootstrap.servers=b1:9092\nvalue.serializer=a.B\nacks=1\nrequest.required.acks=-1\n"
	scenario, notes := imported(t, []File{{"producer.properties", []byte(text)}}, Options{})
	require.Regexp(t, `acks: "?1`, scenario)
	require.Contains(t, notes, "request.required.acks: kafka has no such setting")
}

func TestABadValueOfLibrdkafkaIsReportedByItsOwnName(t *testing.T) {
	_, notes := imported(t, []File{{"producer.properties", []byte("bootstrap.servers=b1:9092\nmessage.timeout.ms=soon\n")}}, Options{})
	require.Regexp(t, `error: producer.properties:2:\d+: message.timeout.ms: `, notes)
}
