package backlog

import "github.com/mqsim/mqsim/models/blocker"

var rules = blocker.NewTable("backlog")

// Rules about the pace of consumers.
var (
	saturated = rules.Add(blocker.Rule{ID: "saturated", Kind: blocker.SlowConsumer, Params: "CONSUMER TIME",
		Msg: "%s works without a break, at %s per message"})
	capacityOfOne = rules.Add(blocker.Rule{ID: "capacity", Kind: blocker.SlowConsumer, Params: "CONSUMER RATE TIME",
		Msg: "%s can process at most %s messages/s, at %s per message"})
	capacityOfAll = rules.Add(blocker.Rule{ID: "group-capacity", Kind: blocker.SlowConsumer, Params: "N RATE",
		Msg: "%s consumers together can process at most %s messages/s"})
	capacityOfActive = rules.Add(blocker.Rule{ID: "active-capacity", Kind: blocker.SlowConsumer, Params: "RATE",
		Msg: "only the single active consumer gets messages, and it can process %s messages/s"})
	slowHolder = rules.Add(blocker.Rule{ID: "slow-holder", Kind: blocker.SlowConsumer, Params: "CONSUMER TIME",
		Msg: "%s holds these messages and needs %s to process one, while the other consumers go on with later ones"})
)

// Rules about the origin of a backlog.
var (
	overload = rules.Add(blocker.Rule{ID: "overload", Params: "CAPACITY RATE FROM TO",
		Msg: "from %[3]s s to %[4]s s, about %[2]s messages/s arrive, but %[1]s"})
	localOverload = rules.Add(blocker.Rule{ID: "local-overload", Params: "CAPACITY RATE FROM TO N",
		Msg: "from %[3]s s to %[4]s s, about %[2]s messages/s arrive on %[5]s of the partitions or queues, but %[1]s"})
	waste = rules.Add(blocker.Rule{ID: "waste", Params: "CAPACITY N TOTAL FROM TO",
		Msg: "%s, and %s of the %s deliveries from %s s to %s s fail or are repeats"})
	initialBacklog = rules.Add(blocker.Rule{ID: "initial", Params: "CAPACITY",
		Msg: "the run starts with a backlog; %s"})
	burst = rules.Add(blocker.Rule{ID: "burst", Params: "CAPACITY",
		Msg: "the sends that had been held up arrive in a burst; %s"})
	afterDowntime = rules.Add(blocker.Rule{ID: "after-downtime", Params: "CAPACITY",
		Msg: "the read downtime leaves a backlog; %s"})
	lateStart = rules.Add(blocker.Rule{ID: "late-start", Params: "CAPACITY TIME",
		Msg: "messages pile up because the consumers start only at %[2]s s; %[1]s"})
)

// Rules about consumers that get nothing.
var (
	impairedMember = rules.Add(blocker.Rule{ID: "impaired-member", Params: "CAUSE CONSUMER",
		Msg: "%s, during a fault on %s"})
	surplusMembers = rules.Add(blocker.Rule{ID: "surplus-members", Params: "CAUSE",
		Msg: "%s; the other consumers are idle, because the group has more members than there are partitions or queues"})
	hotPartitions = rules.Add(blocker.Rule{ID: "hot-partitions", Params: "CAUSE N TOTAL",
		Msg: "%s; all messages go to %s of %s partitions or queues, so the other consumers are idle"})
)

// Rules about what consumers do in place of the waiting messages.
var (
	failing = rules.Add(blocker.Rule{ID: "failing", Kind: blocker.SlowConsumer, Params: "TIME",
		Msg: "the consumer spends its time on messages that it fails to process, at %s each"})
	repeating = rules.Add(blocker.Rule{ID: "repeating", Kind: blocker.SlowConsumer, Params: "TIME",
		Msg: "the consumer first processes messages that are delivered again, at %s each"})
	otherPartitions = rules.Add(blocker.Rule{ID: "other-partitions", Kind: blocker.SlowConsumer, Params: "TIME",
		Msg: "the consumer first works through the backlog of other partitions or queues, at %s per message"})
	startsOver = rules.Add(blocker.Rule{ID: "starts-over", Kind: blocker.Redelivery, Params: "TIME",
		Msg: "the consumer needs %s to process a message, but stops before it has finished one and has to start over"})
)
