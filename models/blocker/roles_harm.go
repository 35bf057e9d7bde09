package blocker

// The roles of the rules that explain harms to messages.
const (
	NotBuffered          Role = "not-buffered"           // the library's buffer had no room for a send
	PollTimeout          Role = "poll-timeout"           // a consumer left its group because it did not poll in time
	AppendedTwice        Role = "appended-twice"         // a log has a message twice, without a mark of a retry
	OffsetsExpired       Role = "offsets-expired"        // the broker deleted a group's offsets
	LeaderAlone          Role = "leader-alone"           // a leader acknowledged by itself, and was then replaced
	DeposedLeader        Role = "deposed-leader"         // a leader acknowledged after it had been replaced
	Diverged             Role = "diverged"               // a running follower has messages that its leader lacks
	OutOfRetries         Role = "out-of-retries"         // a message failed more often than the rule's setting allows
	NoCommit             Role = "no-commit"              // a group without a committed offset began after a message
	ShorterLog           Role = "shorter-log"            // a group whose offset was out of range began after a message
	SentToDeadHost       Role = "sent-to-dead-host"      // a producer kept its connection to a host without power
	AckTimeout           Role = "ack-timeout"            // the broker took back messages that were not acknowledged in time
	BusyConnection       Role = "busy-connection"        // a consumer that could reach its server missed heartbeats
	NoGroups             Role = "no-groups"              // the consumers of a log do not share it
	Promoted             Role = "promoted"               // a promoted replica requeued messages
	DeliveryLimit        Role = "delivery-limit"         // lost consumers used up the deliveries of a message
	DeadLetterDropped    Role = "dead-letter-dropped"    // the target of a dead letter was unavailable
	LosingSide           Role = "losing-side"            // the end of a split brain restarted the server with a message
	EarlyTimeout         Role = "early-timeout"          // a send timed out before the rule's setting had passed
	RetriedWeak          Role = "retried-weak"           // a message was stored again after a weak status
	RetriedInDoubt       Role = "retried-in-doubt"       // likewise, after no response
	RetriedError         Role = "retried-error"          // likewise, after an error
	OlderPosition        Role = "older-position"         // a new master handed out what its predecessor had
	SeparatePositions    Role = "separate-positions"     // several brokers handed a message out
	ExpiredInFlight      Role = "expired-in-flight"      // a message was processed after the broker had taken it back
	ExpiredWaiting       Role = "expired-waiting"        // the broker took back a message that nobody had processed
	AckMissed            Role = "ack-missed"             // the broker took back a message that had been processed in time
	RetryForwarded       Role = "retry-forwarded"        // other brokers delivered a retry too
	RetryRescheduled     Role = "retry-rescheduled"      // a new master scheduled a retry again
	ReleasedTwice        Role = "released-twice"         // a broker released a delayed message again
	OffsetsElsewhere     Role = "offsets-elsewhere"      // a group resumed on a broker with offsets of its own
	OffsetsNotSaved      Role = "offsets-not-saved"      // a killed broker lost the offsets in its memory
	LocalOffsets         Role = "local-offsets"          // a consumer keeps its offsets itself
	SelfAssigned         Role = "self-assigned"          // two consumers took one partition without a coordinator
	SameIdentity         Role = "same-identity"          // they did so because they cannot be told apart
	CommittedLate        Role = "committed-late"         // a producer's next process overtook its transactions
	SharedQueue          Role = "shared-queue"           // several consumers take the messages of one log
	Unindexed            Role = "unindexed"              // a recovered message is missing from its queue's index
	SyncErrorIgnored     Role = "sync-error-ignored"     // a broker lost power after failed flushes
	LaggingHeir          Role = "lagging-heir"           // a slave became master without some messages
	Demoted              Role = "demoted"                // a master discarded messages when it became a slave
	SilentMaster         Role = "silent-master"          // a send went to a failed master that had no successor yet
	JumpedAfterRetention Role = "jumped-after-retention" // a consumer whose position was deleted went on at the end
)
