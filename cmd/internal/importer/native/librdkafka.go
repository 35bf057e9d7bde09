package native

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file translates the properties of librdkafka (its CONFIGURATION.md) into those of the simulated Java client.

const (
	socketTimeout   = "socket.timeout.ms"
	requestTimeout  = "request.timeout.ms"
	deliveryTimeout = "delivery.timeout.ms"
)

// javaNames has the Java client's name for each of librdkafka's.
var javaNames = map[string]string{
	"compression.codec":        "compression.type",
	"fetch.message.max.bytes":  "max.partition.fetch.bytes",
	"fetch.wait.max.ms":        "fetch.max.wait.ms",
	"message.send.max.retries": "retries",
	"message.timeout.ms":       deliveryTimeout,
	"metadata.broker.list":     "bootstrap.servers",
	"queue.buffering.max.ms":   "linger.ms",
	"request.required.acks":    "acks",
	socketTimeout:              requestTimeout,
}

// javaOnly are settings that librdkafka refuses. They mark the file of a Java client or a broker, which ignores its names.
var javaOnly = []string{"key.serializer", "value.serializer", "key.deserializer", "value.deserializer", "sasl.jaas.config",
	"broker.id", "node.id", "zookeeper.connect"}

// IsLibrdkafka reports whether the names of some properties show that they are librdkafka's.
func IsLibrdkafka(list source.Items) bool {
	return slices.ContainsFunc(list, func(it source.Item) bool { return javaNames[it.Name] != "" }) && !slices.ContainsFunc(javaOnly, list.Has)
}

// TranslateLibrdkafka returns librdkafka's properties as the Java client names them, and any others unchanged.
func TranslateLibrdkafka(list source.Items) source.Items {
	if !IsLibrdkafka(list) {
		return list
	}
	if list.Has(socketTimeout) {
		list = list.Without(requestTimeout) // in librdkafka, it limits only the broker's wait for replicas
	}

	var out source.Items
	for _, it := range list {
		if name := javaNames[it.Name]; name != "" {
			it.As, it.Name = it.Name, name
		}
		if it.Name == deliveryTimeout && strings.TrimSpace(it.Value) == "0" { // no limit
			it.Written, it.Value = "0", strconv.Itoa(math.MaxInt32)
		}
		if n, err := strconv.ParseFloat(it.Value, 64); it.Name == "linger.ms" && err == nil && n > math.Trunc(n) { // Java takes whole milliseconds
			it.Written, it.Value = it.Value, strconv.FormatFloat(math.Ceil(n), 'f', 0, 64)
		}
		out = append(out, it)
	}
	return out
}

// CapRequestTimeout shortens the request timeout of a translated producer to fit its delivery timeout. librdkafka does
// that for each request, whereas the Java client would refuse to start.
func CapRequestTimeout(producer source.Items) source.Items {
	millis := func(name string, otherwise int) int {
		if n, err := strconv.ParseFloat(producer.Get(name), 64); err == nil && n >= 0 && n <= math.MaxInt32 {
			return int(math.Ceil(n))
		}
		return otherwise // a bad value is reported with the other settings
	}

	const defaultLinger, defaultRequestTimeout = 5, 30_000 // the largest of any Java client
	limit := millis(deliveryTimeout, 0) - millis("linger.ms", defaultLinger)
	if limit <= 0 || millis(requestTimeout, defaultRequestTimeout) <= limit {
		return producer
	}
	return append(producer, source.Item{Name: requestTimeout, As: socketTimeout, Value: strconv.Itoa(limit), At: producer.Find(deliveryTimeout).At,
		From: source.Assumed, Why: i18n.T("assumed: librdkafka ends a request when its messages time out")})
}
