package profile

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Rack returns the broker.rack of a host with these settings: the written value, even if empty, or else its zone.
func Rack(sys *models.System, set *models.Resolved, host string) string {
	if set.IsSet(models.Broker, "broker.rack") {
		return set.Str(models.Broker, "broker.rack")
	}
	return sys.ZoneOf(host)
}

// checkRacks warns if only some brokers have a rack.
func checkRacks(sys *models.System, r *models.Resolved) []models.Problem {
	var with, without []string
	for _, host := range hosts(r) {
		switch {
		case !strings.HasPrefix(host, "broker-"):
		case Rack(sys, r.ForHost(host), host) == "":
			without = append(without, host)
		default:
			with = append(with, host)
		}
	}
	if len(with) == 0 || len(without) == 0 {
		return nil
	}
	text := i18n.Textf("%s has no broker.rack, so replicas are placed without regard to racks; with ZooKeeper, Kafka refuses rack-aware placement unless every broker has a rack", without[0])
	if r.Str(models.Topology, "coordination") == "kraft" {
		text = i18n.Textf("%s has no broker.rack; the controller treats all brokers without one as a single rack", without[0])
	}
	return []models.Problem{models.Problem{Pos: sys.Pos, Warn: true}.With(text)}
}
