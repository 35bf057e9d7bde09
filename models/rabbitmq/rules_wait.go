package rabbitmq

import "github.com/mqsim/mqsim/models/blocker"

// Rules for the waits that only the history of a run shows.
var (
	_ = causeRules.Add(blocker.Rule{ID: "requeued-behind", Kind: blocker.Redelivery, Role: blocker.RetriedLater, Traits: blocker.Selective,
		Msg: "messages that the application fails to process are delivered again, and each time wait behind later ones"})
	_ = causeRules.Add(blocker.Rule{ID: "prefetched-elsewhere", Kind: blocker.SlowConsumer, Params: "CONSUMER TIME", Role: blocker.Hoarding,
		Msg: "%s has prefetched the waiting messages and needs %s for each, while another consumer is idle"})
	_ = causeRules.Add(blocker.Rule{ID: "prefetch-starves", Kind: blocker.SlowConsumer, Params: "CONSUMER", Role: blocker.Throttled,
		Setting: "consumer.prefetch",
		Msg:     "%s keeps waiting for its next message, which the prefetch count holds back until the queue has an acknowledgement"})
)
