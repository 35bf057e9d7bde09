package advice

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

func TestAddedConsumersShareTheFaults(t *testing.T) {
	const withheld = "withheld"
	for fault, want := range map[string]string{
		"action: kill, selector: broker-1":                        "",
		"action: client-crash, selector: consumers":               "",
		"action: client-crash, selector: consumer-0":              "", // it reads another topic
		"action: client-crash, selector: consumer-2":              "/faults[0].selector=consumer-2+consumer-4",
		"action: client-crash, selector: consumer-1+consumer-2":   "/faults[0].selector=consumer-1+consumer-2+consumer-3+consumer-4+consumer-5",
		"action: client-crash, selector: consumer-2, mode: one":   "/faults[0].selector=consumer-2+consumer-4 /faults[0].mode=all",
		"action: kill, selector: group-coordinator(g)":            "",
		"action: client-crash, selector: consumers, mode: random": withheld,
		"action: partition, between: [consumer-1, broker-1]":      withheld,
	} {
		sc, problems := scenarios.Load("s.yaml", []byte(`{name: s, duration: 9s, systems: {kafka: {coordination: kraft}},
  streams: [{name: consumer-events, producers: [{rate: 1}], consumers: [{}]}, {producers: [{rate: 1}], consumers: [{count: 2}]}],
  faults: [{at: 1s, duration: 1s, `+fault+`}]}`))
		require.Empty(t, problems.String())

		changes, ok := shareFaults(sc, sc.Systems[0], 1, 0, 5)
		if !ok {
			changes = []string{withheld}
		}
		require.Equal(t, want, strings.Join(changes, " "), fault)

		_, ok = shareFaults(sc, sc.Systems[0], 0, 0, 2)
		require.Equal(t, strings.HasPrefix(fault, "action: kill") || strings.HasSuffix(fault, "consumers"), ok, "later consumers get other numbers: %s", fault)
	}
}
