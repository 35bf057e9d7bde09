package serve

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Describe names the broker and version that are simulated and, for RabbitMQ, the type of a queue that is declared without one.
func (s *Server) Describe() i18n.Text {
	set := s.stage.live.System().Set
	product := i18n.Raw(s.stage.proto.product + " " + set.Version())
	if s.Model() != "rabbitmq" {
		return i18n.Textf("simulating %s", product)
	}
	var queues i18n.Text
	switch d := s.head.Definitions; {
	case d != nil && d.DefaultQueueType() != "" && d.DefaultQueueType() != "classic":
		queues = i18n.Raw(d.DefaultQueueType())
	case set.Str(models.Policy, "ha-mode") != "":
		queues = i18n.Textf("classic, mirrored with ha-mode=%s (RabbitMQ 4 has no mirrors)", set.Str(models.Policy, "ha-mode"))
	case d != nil && !set.AtLeast("4.0"):
		queues = i18n.T("classic, mirrored only where a policy of the definitions says so")
	default:
		queues = i18n.T("classic, not replicated")
	}
	return i18n.Textf("simulating %s; default queue type: %s", product, queues)
}
