package consensus

// Broken are rules that a test breaks on purpose, one at a time, to see that the checks around the engine notice
// it. Nothing that a user can write sets them.
type Broken struct {
	CommitAlone bool // a leader commits what it has itself, whoever else has it
	NoFailover  bool // a member that has entries never campaigns
	AnyLog      bool // votes do not ask whether the candidate's log is up to date
}
