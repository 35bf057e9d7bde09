package rabbitmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
)

// How a publish of an external client ends without being stored, besides a nack and a return.
const (
	NoExchange   = "no exchange"
	ChannelError = "channel error"
	NoConfirm    = "no confirm"
	notQueued    = "not acknowledged" // it was published without confirms, and no queue has it
)

// WhyGivenUp is what lies behind a publish that was not stored. No library publishes again by itself: that is up to the
// application.
func (c *Cluster) WhyGivenUp(reason string) models.Rule {
	switch reason {
	case client.Nacked:
		return models.Rule{Source: "confirms.md, Negative Acknowledgments"}.Says(
			"The broker nacked the message because a queue rejected it or was unavailable, and client libraries do not republish automatically.")
	case NoExchange:
		return models.Rule{Source: "channels.md"}.Says(
			"The exchange does not exist or is internal, so the broker rejected the message and closed the channel.")
	case ChannelError:
		return models.Rule{Source: "channels.md"}.Says(
			"The broker closed the channel with an error before it confirmed the message, and client libraries do not republish automatically.")
	case notQueued:
		return models.Rule{Source: "confirms.md"}.Says(
			"The message was published without confirms and reached no queue, as happens on a channel that the broker is closing.")
	case client.Returned:
		return models.Rule{Source: "publishers.md, Unroutable Message Handling"}.Says(
			"The broker returned the mandatory message because no binding routed it to a queue, and client libraries do not republish automatically.")
	}
	return models.Rule{Source: "reliability.md, confirms.md"}.Says(
		"The connection closed before the confirm arrived, and client libraries do not republish automatically.")
}

var _ models.GivesUp = (*Cluster)(nil)
