package wait

import "github.com/mqsim/mqsim/models/blocker"

var rules = blocker.NewTable("wait")

// Rules that follow from several lanes together.
var (
	likewise = rules.Add(blocker.Rule{ID: "several-clients", Traits: blocker.Connective, Params: "CAUSE CLIENTS",
		Msg: "%s; likewise for %s"})
	lossyHost = rules.Add(blocker.Rule{ID: "lossy-host", Kind: blocker.SlowNetwork, Params: "HOST", Traits: blocker.Lossy,
		Msg: "packet loss on the connections of %s forces TCP retransmissions"})
	heldUp = rules.Add(blocker.Rule{ID: "held-up", Traits: blocker.Connective, Params: "CAUSE",
		Msg: "the producer is held up by its sends to other partitions or queues: %s"})
	idle = rules.Add(blocker.Rule{ID: "idle", Kind: blocker.Idle,
		Msg: "no message is waiting"})
)

// Rules that follow from the way of one message.
var (
	onPath = rules.Add(blocker.Rule{ID: "critical-path", Kind: blocker.Waiting, Params: "UNTIL",
		Msg: "the messages had to wait %s"})
	pausedHolder = rules.Add(blocker.Rule{ID: "paused-holder", Kind: blocker.ClientDown, Params: "CONSUMER",
		Msg: "%s is paused and holds these messages, while the other consumers go on with later ones"})
)
