package auditrecord

import "github.com/mqsim/mqsim/result"

// This file has what only compare --against records, because it reads both sides before it simulates either.

// Extent says how much of an audit is done.
type Extent int

// The extents.
const (
	Whole    Extent = iota
	Baseline        // without plans and tuning, which the gate does not read
	Unfixed         // also without fixes, which it seldom reads
	Outline         // without any simulation: only what follows from the files
	Tracked         // only Record.Runs
)

// NeedsFixes is the gate's reason for not judging a change against an Unfixed baseline. The caller then repeats that audit with fixes.
const NeedsFixes = "needs-fixes"

// Source is the place of a cluster in its repository.
type Source struct {
	// Path names the cluster in the lines of --accept. It is one word.
	Path string
	// File defines its first broker, and has the name that it had at the revision.
	File string
	// Pair is a number that the cluster shares with its counterpart on the other side; 0 if it has none.
	Pair int
	// IsUnfixed says that its audit did not search for fixes.
	IsUnfixed bool
	// IsRepaired says that it has no counterpart because its files had errors at the revision.
	IsRepaired bool
	// BesideRepair is a file of it that had no error at the revision, and has changed. That change is no part of a repair.
	BesideRepair string
	// Guesses are the assumptions that it and its counterpart have taken from each other, and that a reader should check.
	Guesses []result.Text
	// Changed is what the importer does not read, and what differs between the sides. For a cluster of the revision without a
	// counterpart, it is what can no longer be read of its files.
	Changed []Change
	// Lines has the file:line whose edit decides a key, by the names of Record.Settings and of the hardware.
	Lines map[string]string
	// Unsimulated are the edits of its files that reach neither the simulation nor anything that is reported as not read.
	Unsimulated []Edit
}

// Hidden stands for the value of an Edit that may be a credential.
const Hidden = "…"

// Edit is a changed key of a file.
type Edit struct {
	Key
	// Block is the same for the keys that were added or removed together, and otherwise empty.
	Block string
	// MovesStorage says that it changes the address of stored data.
	MovesStorage bool
}

// Change is a change of something that was not read.
type Change struct {
	Name string
	At   string // file:line
	Why  result.Text
	// Path names its file as Source.Path does, and Digest its new content. Together they accept this change and no later one.
	Path   string
	Digest string
}
