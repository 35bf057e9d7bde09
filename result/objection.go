package result

// ObjectionKind identifies an Objection for programs. docs/reference/formats.md lists the kinds; later releases may add some.
type ObjectionKind string

// Objection is a harm that keeps a run from being all clear, whatever its scenario expects.
type Objection struct {
	Kind ObjectionKind `json:"kind"`
	// Count is the number of messages, if the kind is one of harmed messages.
	Count int64 `json:"count,omitempty"`
	// Name is that of the server, the client or the subscriber, if the kind has an objection for each.
	Name string `json:"name,omitempty"`
	// Text says all this in a clause.
	Text Text `json:"text"`
}

// TextsOf returns the sentence of each objection.
func TextsOf(objections []Objection) (texts []Text) {
	for _, o := range objections {
		texts = append(texts, o.Text)
	}
	return texts
}
