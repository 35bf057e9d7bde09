package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// showDeadLetters lists each stream with its virtual host, its role and its connections.
func showDeadLetters(c *Cluster) (shown []string) {
	for _, s := range c.Streams {
		shown = append(shown, fmt.Sprintf("%s/%s dead=%t to=%s from=%s", s.Vhost, s.Names[0], s.Dead,
			valueOf(s.Settings, "x-dead-letter-exchange"), valueOf(s.Settings, "bindings")))
	}
	return shown
}

func TestDeadLettersFollowTheBindingsOfTheirVirtualHost(t *testing.T) {
	for name, c := range map[string]struct {
		definitions, exchanges string
		want                   []string
	}{
		"an exchange of the same name elsewhere": {`{
			"exchanges": [{"vhost": "a", "name": "x", "type": "fanout"}, {"vhost": "b", "name": "x", "type": "direct"}],
			"queues": [{"vhost": "a", "name": "in", "arguments": {"x-dead-letter-exchange": "x"}}, {"vhost": "a", "name": "dead"}, {"vhost": "b", "name": "work"}],
			"bindings": [{"vhost": "a", "source": "x", "destination": "dead", "destination_type": "queue"},
				{"vhost": "b", "source": "x", "destination": "work", "destination_type": "queue", "routing_key": "in"}]}`,
			"[x:fanout]", []string{"a/in dead=false to=x from=", "b/work dead=false to= from=", "a/dead dead=true to= from=[x]"}},
		"a queue of the same name elsewhere": {`{
			"queues": [{"vhost": "b", "name": "q"}, {"vhost": "a", "name": "q"},
				{"vhost": "a", "name": "in", "arguments": {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "q"}}]}`,
			"", []string{"b/q dead=false to= from=", "a/in dead=false to= from=", "a/q dead=true to= from="}},
		"two hosts with the same names": {`{
			"exchanges": [{"vhost": "a", "name": "x", "type": "fanout"}, {"vhost": "b", "name": "x", "type": "topic"}],
			"queues": [{"vhost": "a", "name": "in", "arguments": {"x-dead-letter-exchange": "x"}}, {"vhost": "a", "name": "dead"},
				{"vhost": "b", "name": "in", "arguments": {"x-dead-letter-exchange": "x", "x-max-length": 5}}, {"vhost": "b", "name": "dead"}],
			"bindings": [{"vhost": "a", "source": "x", "destination": "dead", "destination_type": "queue"},
				{"vhost": "b", "source": "x", "destination": "dead", "destination_type": "queue", "routing_key": "#"}]}`,
			"[x:fanout, x-2:topic]",
			[]string{"a/in dead=false to=x from=", "b/in dead=false to=x-2 from=", "a/dead dead=true to= from=[x]", "b/dead dead=true to= from=[x-2:queue-2-0]"}},
		"a new name that is taken": {`{
			"queues": [{"vhost": "a", "name": "p", "arguments": {"x-dead-letter-exchange": "x"}},
				{"vhost": "b", "name": "q", "arguments": {"x-dead-letter-exchange": "x", "x-max-length": 5}},
				{"vhost": "b", "name": "r", "arguments": {"x-dead-letter-exchange": "x-2"}}]}`,
			"[x:direct, x-2:direct, x-2-3:direct]", []string{"a/p dead=false to=x from=", "b/q dead=false to=x-2 from=", "b/r dead=false to=x-2-3 from="}},
		"a built-in exchange in two hosts": {`{
			"queues": [{"vhost": "a", "name": "in", "arguments": {"x-dead-letter-exchange": "amq.fanout"}}, {"vhost": "a", "name": "dead"},
				{"vhost": "b", "name": "in", "arguments": {"x-dead-letter-exchange": "amq.fanout", "x-max-length": 5}}, {"vhost": "b", "name": "dead"}],
			"bindings": [{"vhost": "a", "source": "amq.fanout", "destination": "dead", "destination_type": "queue"},
				{"vhost": "b", "source": "amq.fanout", "destination": "dead", "destination_type": "queue"}]}`,
			"[fanout-2:fanout]", []string{
				"a/in dead=false to=amq.fanout from=", "b/in dead=false to=fanout-2 from=",
				"a/dead dead=true to= from=[amq.fanout]", "b/dead dead=true to= from=[fanout-2]",
			}},
		"alike queues of which only the second has a route": {`{
			"queues": [{"vhost": "a", "name": "in", "arguments": {"x-dead-letter-exchange": "x"}},
				{"vhost": "b", "name": "in", "arguments": {"x-dead-letter-exchange": "x"}}, {"vhost": "b", "name": "dead"}],
			"bindings": [{"vhost": "b", "source": "x", "destination": "dead", "destination_type": "queue", "routing_key": "in"}]}`,
			"[x:direct, x-2:direct]", []string{"a/in dead=false to=x-2 from=", "b/in dead=false to=x from=", "b/dead dead=true to= from=[x:queue-2-0]"}},
		"a key that begins another": {`{
			"queues": [{"name": "in.eu", "arguments": {"x-dead-letter-exchange": "x", "x-dead-letter-routing-key": "in.eu"}},
				{"name": "in", "arguments": {"x-dead-letter-exchange": "x", "x-dead-letter-routing-key": "in", "x-max-length": 5}}, {"name": "dead"}],
			"bindings": [{"source": "x", "destination": "dead", "destination_type": "queue", "routing_key": "in.eu"},
				{"source": "x", "destination": "dead", "destination_type": "queue", "routing_key": "in"}]}`,
			"[x:direct]", []string{"/in.eu dead=false to=x from=", "/in dead=false to=x from=", "/dead dead=true to= from=[x:in.eu, x:in]"}},
		"a topic exchange that has other traffic": {`{
			"queues": [{"name": "in", "arguments": {"x-dead-letter-exchange": "amq.topic", "x-dead-letter-routing-key": "dead.in"}},
				{"name": "own-key", "arguments": {"x-dead-letter-exchange": "amq.topic", "x-max-length": 5}}, {"name": "dead"}, {"name": "work"}],
			"bindings": [{"source": "amq.topic", "destination": "work", "destination_type": "queue", "routing_key": "sensor.#"},
				{"source": "amq.topic", "destination": "dead", "destination_type": "queue", "routing_key": "dead.*"}]}`,
			"", []string{
				"/in dead=false to=amq.topic from=", "/own-key dead=false to=amq.topic from=",
				"/work dead=false to= from=", "/dead dead=true to= from=[amq.topic:dead.*]",
			}},
		"queues whose host the files leave out": {`{
			"exchanges": [{"vhost": "a", "name": "x", "type": "fanout"}],
			"queues": [{"name": "in", "arguments": {"x-dead-letter-exchange": "x"}}, {"name": "dead"}],
			"bindings": [{"vhost": "a", "source": "x", "destination": "dead", "destination_type": "queue"}]}`,
			"[x:fanout]", []string{"/in dead=false to=x from=", "/dead dead=true to= from=[x]"}},
	} {
		t.Run(name, func(t *testing.T) {
			inv, err := Read([]File{{"definitions.json", []byte(c.definitions)}}, Options{})
			require.NoError(t, err)

			assert.Equal(t, c.want, showDeadLetters(inv.Clusters[0]))
			assert.Equal(t, c.exchanges, inv.Clusters[0].Topological("exchanges"))
		})
	}
}
