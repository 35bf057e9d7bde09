package runner

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file checks the names that fixes print against lists that were taken from the brokers' releases.

func contentOf(t *testing.T, path string) string {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(data)
}

func kafkaHas(t *testing.T, version string, section models.Section, name string) bool {
	for line := range strings.Lines(contentOf(t, "../models/kafka/profile/settings.txt")) {
		if f := strings.Fields(line); f[0] == section.String() && f[1] == name {
			return (f[2] == "-" || models.CompareVersions(version, f[2]) >= 0) && (f[3] == "-" || models.CompareVersions(version, f[3]) < 0)
		}
	}
	return false
}

func rocketMQHas(t *testing.T, version string, _ models.Section, name string) bool {
	for line := range strings.Lines(contentOf(t, "testdata/rocketmq-names.txt")) {
		if names := strings.Fields(line); names[0][:3] == version[:3] {
			return slices.Contains(names, strings.TrimPrefix(name, "-D"))
		}
	}
	return false
}

// amqpNames are parameters of AMQP 0-9-1, and the arguments and policy keys of RabbitMQ's manual (queues.md, parameters.md).
var amqpNames = strings.Fields(`auto-delete consumer_cancel_notify dead-letter-strategy delivery-limit delivery_mode durable exclusive expires ha-mode
	ha-promote-on-failure ha-sync-mode heartbeat mandatory max-age max-length max-length-bytes message-ttl overflow prefetch queue-mode queue-type
	queue-version quorum-initial-group-size requeue`)

func rabbitMQHas(t *testing.T, _ string, section models.Section, name string) bool {
	if section != models.Broker {
		return slices.Contains(amqpNames, strings.TrimPrefix(name, "x-"))
	}
	var following map[string]string
	require.NoError(t, yaml.Unmarshal([]byte(contentOf(t, repo.Path("cmd/internal/importer/startup/rabbitmq_schema.yaml"))), &following))
	first, second, _ := strings.Cut(name, ".")
	complete := following[first] == "" || slices.Contains(strings.Fields(following[first]), cmp.Or(second, "-"))
	return slices.Contains(strings.Fields(following[""]), first) && complete
}

// The library has every kind of client and queue, so its systems have nearly all mitigations between them.
func TestFixesPrintRealNames(t *testing.T) {
	has := map[string]func(*testing.T, string, models.Section, string) bool{"kafka": kafkaHas, "rocketmq": rocketMQHas, "rabbitmq": rabbitMQHas}
	checked := map[string]bool{}
	for _, e := range scenarios.Library() {
		sc := load(t, e.Name)
		for _, sys := range sc.Systems {
			cures, err := Mitigations(sc, sys)
			require.NoError(t, err)
			version := sys.Set.Version()
			for _, m := range cures {
				for _, set := range m.Set {
					c := spelling.Parse(set)
					key := fmt.Sprint(sys.Model, version, c.Section, c.Name)
					if checked[key] || !m.Action.IsZero() || !c.Action().IsZero() || !sys.Set.Has(c.Section, c.Name) {
						continue
					}
					checked[key] = true
					name, _, _ := strings.Cut(c.Assignment(version), "=")
					assert.True(t, has[sys.Model](t, version, c.Section, name), "%s %s has no %s setting %s", sys.Model, version, c.Section, name)
				}
			}
		}
	}
	require.Greater(t, len(checked), 300)
}
