package serve

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	kafkagate "github.com/mqsim/mqsim/serve/gateway/kafka"
	rocketgate "github.com/mqsim/mqsim/serve/gateway/rocketmq"
)

// gatewaySetting splits an argument of --set that concerns only external clients, so that no model has the setting.
func gatewaySetting(set string) (name, value string, ok bool) {
	path, value, _ := strings.Cut(set, "=")
	_, name, _ = strings.Cut(path, ".")
	return name, value, slices.Contains(kafkagate.Settings, name) || slices.Contains(rocketgate.Switches, name)
}

// ModelSettings returns those arguments of --set that are for the scenario, and not for the protocol's gateway.
func ModelSettings(sets []string) []string {
	return slices.DeleteFunc(slices.Clone(sets), func(set string) bool {
		_, _, ok := gatewaySetting(set)
		return ok
	})
}

func gatewaySettings(sets []string) map[string]string {
	out := map[string]string{}
	for _, set := range sets {
		if name, value, ok := gatewaySetting(set); ok {
			out[name] = value
		}
	}
	return out
}

// checkGatewaySettings checks the values of gateway settings, which are switches or positive numbers.
func checkGatewaySettings(sets []string) error {
	for _, set := range sets {
		if name, value, ok := gatewaySetting(set); slices.Contains(rocketgate.Switches, name) {
			if value != "true" && value != "false" {
				return i18n.Errorf("--set %s: expected true or false", set)
			}
		} else if ok {
			if n, err := strconv.ParseInt(value, 10, 64); err != nil || n < 1 {
				return i18n.Errorf("--set %s: expected a positive whole number", set)
			}
		}
	}
	return nil
}

// checkOwnSettings refuses the gateway settings of another model.
func checkOwnSettings(model string, sets []string) error {
	var kafka, rocket []string
	for _, name := range slices.Sorted(maps.Keys(gatewaySettings(sets))) {
		if slices.Contains(rocketgate.Switches, name) {
			rocket = append(rocket, name)
		} else {
			kafka = append(kafka, name)
		}
	}
	switch {
	case len(kafka) > 0 && model != "kafka":
		return i18n.Errorf("only Kafka has the settings %s", i18n.Names(kafka))
	case len(rocket) > 0 && model != "rocketmq":
		return i18n.Errorf("only RocketMQ has the settings %s", i18n.Names(rocket))
	}
	return nil
}
