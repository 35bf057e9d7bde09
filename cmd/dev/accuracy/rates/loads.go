package rates

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/scenarios"
)

// This file has the loads under which the comparison's setups run on both sides, simulated and real.

// Limit is what a load is built to run into.
type Limit string

// The limits.
const (
	Senders    Limit = "senders"    // few messages are in flight, and wait for round trips and flushes
	Link       Limit = "link"       // the brokers' links are capped
	Steady     Limit = "steady"     // the producers keep a rate that every setup carries
	Saturation Limit = "saturation" // the cores, unless flushes limit the rate first
)

// Flush is the time of one flush on both sides. A real broker waits for it instead of using its disk.
const Flush = 2 * time.Millisecond

// Load is one stream of messages. Its producers send one message for each call, with their default batching.
type Load struct {
	Name  string
	Limit Limit
	// HeldOut says that no model was corrected from this load.
	HeldOut bool

	Size, Partitions, Producers, Consumers int
	// Window is the number of messages that a producer keeps in flight; 0: enough for the servers to be the limit.
	Window int
	// Rate is in messages per second, and Link in Mbit per second; 0: no limit.
	Rate, Link int
	// Transient says that RabbitMQ's messages have delivery_mode=1.
	Transient bool
}

// Loads are in the order of their runs. Saturation comes last, when the JVMs have compiled the most.
var Loads = []Load{
	{Name: "one", Limit: Senders, Size: 1024, Partitions: 12, Producers: 1, Consumers: 6, Window: 1},
	{Name: "one-large", Limit: Senders, HeldOut: true, Size: 8192, Partitions: 3, Producers: 1, Consumers: 3, Window: 1},
	{Name: "sixteen", Limit: Senders, Size: 512, Partitions: 6, Producers: 4, Consumers: 2, Window: 4},
	{Name: "six", Limit: Senders, HeldOut: true, Size: 1500, Partitions: 4, Producers: 6, Consumers: 2, Window: 1},
	{Name: "thirty-two", Limit: Senders, HeldOut: true, Size: 700, Partitions: 8, Producers: 2, Consumers: 4, Window: 16},
	{Name: "steady", Limit: Steady, Size: 1024, Partitions: 12, Producers: 6, Consumers: 6, Rate: 600},
	{Name: "link", Limit: Link, Size: 1024, Partitions: 12, Producers: 6, Consumers: 6, Link: 100},
	{Name: "link-large", Limit: Link, HeldOut: true, Size: 3072, Partitions: 6, Producers: 3, Consumers: 3, Link: 160},
	{Name: "max", Limit: Saturation, Size: 1024, Partitions: 12, Producers: 6, Consumers: 6},
	{Name: "max-small", Limit: Saturation, Size: 200, Partitions: 6, Producers: 3, Consumers: 3},
	{Name: "max-large", Limit: Saturation, Size: 3072, Partitions: 12, Producers: 12, Consumers: 4},
	{Name: "max-medium", Limit: Saturation, HeldOut: true, Size: 400, Partitions: 9, Producers: 4, Consumers: 3},
}

// DeliveryModes are two loads for RabbitMQ's classic and mirrored queues. They show whether persistence raises a real rate.
var DeliveryModes = [2]Load{
	{Name: "transient", Limit: Saturation, Size: 1024, Partitions: 12, Producers: 6, Consumers: 6, Transient: true},
	{Name: "persistent", Limit: Saturation, Size: 1024, Partitions: 12, Producers: 6, Consumers: 6},
}

// ListLoads returns those under which a setup is measured.
func ListLoads(setup string) []Load {
	if setup == "rabbitmq-classic" || setup == "rabbitmq-mirrored" {
		return slices.Concat(Loads, DeliveryModes[:])
	}
	return Loads
}

// Times returns how long the load settles, and for how long it is then measured.
func (l Load) Times() (settle, window time.Duration) {
	if l.Limit == Senders || l.Limit == Steady {
		return time.Second, 2 * time.Second
	}
	return 3 * time.Second, 4 * time.Second
}

// saturatingBytes is what all producers of a model keep in flight, unless a load says otherwise. More only fills queues.
var saturatingBytes = map[string]int{"kafka": 9000 << 10, "rocketmq": 2400 << 10, "rabbitmq": 1200 << 10}

// FindLoad returns the load with a name, which must exist.
func FindLoad(name string) Load {
	return Loads[slices.IndexFunc(Loads, func(l Load) bool { return l.Name == name })]
}

// SelectSetups returns the systems of the library's comparison that have some names, or all.
func SelectSetups(names ...string) ([]*scenarios.System, error) {
	entry, _, _ := scenarios.Find("comparison")
	sc, err := load(entry.Data)
	if err != nil {
		return nil, err
	}

	for _, name := range names {
		if !slices.Contains(sc.Names(), name) {
			return nil, fmt.Errorf("%q is no setup of the comparison", name)
		}
	}
	return slices.DeleteFunc(sc.Systems, func(s *scenarios.System) bool { return len(names) > 0 && !slices.Contains(names, s.Name) }), nil
}

// Build returns the scenario of a setup under the load, on one machine with two cores of a speed.
func (l Load) Build(setup *scenarios.System, speed float64) (*scenarios.Scenario, error) {
	var comparison struct{ Systems yaml.Node }
	entry, _, _ := scenarios.Find("comparison")
	if err := yaml.Unmarshal(entry.Data, &comparison); err != nil {
		return nil, err
	}

	const unlimited = 100_000 // Mbit
	producers := map[string]any{"count": l.Producers, "rate": "max", "maxInFlight": cmp.Or(l.Window, saturatingBytes[setup.Model]/max(l.Size, 1024)/l.Producers)}
	consumers, link := map[string]any{"count": l.Consumers}, l.Link
	switch {
	case setup.Model == "kafka" && l.Limit == Senders:
		producers["linger.ms"] = 0 // the default of 5 ms would hide the round trips
	case setup.Model == "rabbitmq":
		consumers["prefetch"], link = 300, link/4 // two cores do not fill a faster link
	}
	if l.Rate > 0 {
		producers["rate"] = l.Rate
	}
	if l.Transient {
		producers["delivery_mode"] = 1
	}

	settle, window := l.Times()
	text, err := yaml.Marshal(map[string]any{
		"name": l.Name, "systems": &comparison.Systems, "only": []string{setup.Name},
		"duration": (settle + window).String(), "warmup": settle.String(), "drain": map[string]any{"quiet": "2s"},
		"hardware": "truth-vm", "cpu": map[string]any{"speed": speed}, "disk": map[string]any{"fsync": Flush.String(), "bandwidth": "100GB"},
		"network": map[string]any{"bandwidth": fmt.Sprint(cmp.Or(link, unlimited), "Mbit"), "clientBandwidth": fmt.Sprint(unlimited, "Mbit")},
		"streams": []any{map[string]any{
			"name": "t", "partitions": l.Partitions, "messageSize": fmt.Sprint(l.Size, "B"), "producers": []any{producers}, "consumers": []any{consumers},
		}},
	})
	if err != nil {
		return nil, err
	}
	return load(text)
}

func load(text []byte) (*scenarios.Scenario, error) {
	sc, problems := scenarios.Load("comparison", text)
	if len(problems) > 0 {
		return nil, problems
	}
	return sc, nil
}
