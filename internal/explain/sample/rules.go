package sample

import "github.com/mqsim/mqsim/models/blocker"

var rules = blocker.NewTable("client")

// Rules of producers.
var (
	fanOut = rules.Add(blocker.Rule{ID: "fan-out", Params: "CAUSE QUEUE",
		Msg: "a message is routed to several queues; for %[2]s, %[1]s"})
	collecting = rules.Add(blocker.Rule{ID: "collecting", Kind: blocker.InFlightLimit, Params: "PRODUCER TIME",
		Msg: "%s collects messages for up to %s, as configured, before they are acknowledged"})
	producerCatchesUp = rules.Add(blocker.Rule{ID: "producer-catching-up", Kind: blocker.CatchingUp, Params: "PRODUCER",
		Msg: "%s is catching up on its queued sends"})
	tooFewInFlight = rules.Add(blocker.Rule{ID: "too-few-in-flight", Kind: blocker.InFlightLimit, Params: "PRODUCER N",
		Msg: "%s limits its in-flight sends to %s (maxInFlight), too few for its send rate"})
	EarlierSends = rules.Add(blocker.Rule{ID: "earlier-sends", Kind: blocker.InFlightLimit, Params: "PRODUCER",
		Msg: "%s is still waiting for an earlier send to return or time out"})
)

// Rules of consumers, and of any client.
var (
	onlyConsumer = rules.Add(blocker.Rule{ID: "only-consumer", Params: "CAUSE",
		Msg: "%s, and it is the only consumer"})
	noConsumer = rules.Add(blocker.Rule{ID: "no-consumer", Kind: blocker.ClientDown, Params: "GROUP",
		Msg: "none of the consumers of %s is running"})
	neverReturned = rules.Add(blocker.Rule{ID: "never-returned", Kind: blocker.ClientDown,
		Msg: "the application's client does not return after the fault"})
	notStoredYet = rules.Add(blocker.Rule{ID: "not-stored-yet", Params: "CAUSE",
		Msg: "messages that were sent without waiting for a response have not been stored yet: %s"})
	consumersCatchUp = rules.Add(blocker.Rule{ID: "consumers-catching-up", Kind: blocker.CatchingUp,
		Msg: "the consumers are catching up on the backlog"})
	separated = rules.Add(blocker.Rule{ID: "cut-off", Kind: blocker.Partitioned, Params: "CLIENTS",
		Msg: "a network partition separates %s from all brokers"})
	downAndCutOff = rules.Add(blocker.Rule{ID: "down-and-cut-off", Params: "CAUSE FAILURE",
		Msg: "%[2]s, while %[1]s"})
)
