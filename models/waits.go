package models

import "github.com/mqsim/mqsim/internal/base/i18n"

// Wait is one reason for which a model's programs wait, in the words of its manual. Programs name it when they go on: see
// sim.Cue.
type Wait struct {
	Name string
	// Setting is the one that decides how long, as --set takes it behind the system's name; "" if none does. That of clients of both kinds
	// begins with "client.".
	Setting string
	// Kind is the kind of part that the wait is in a result; "": silence behind a deadline, and behind a pause ask if a client made it
	// and recovery if a server did.
	Kind string
	// Text goes on behind a length of time: "until ZooKeeper ended the session of %s". %s is whom it concerned, or in a pause who
	// made it. It is empty where a pause needs no words of its own.
	Text i18n.Text
	// Again says that whom it concerned is asked once more behind it: while he was cut off or dead, to wait less would not have helped.
	Again bool
	// Rule is the broker's rule behind it, if it surprises. %s is the value of the setting. With Ended it also explains outages that
	// end so.
	Rule Rule
}

// Says returns the wait with a message of the catalogue as its Text.
func (w Wait) Says(msg i18n.Msg) Wait {
	w.Text = msg.Text()
	return w
}

// Says returns the rule with a message of the catalogue as its Text.
func (r Rule) Says(msg i18n.Msg) Rule {
	r.Text = msg.Text()
	return r
}

// Coordinated is a Cluster in which a partition of an internal topic decides whether a group can read.
type Coordinated interface {
	// OffsetsOf names that partition.
	OffsetsOf(group string) string
}
