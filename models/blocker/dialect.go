package blocker

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
)

// Dialect is what shared code has to know about a broker besides its rules. Every field is optional, and is described
// at the method of Table that reads it.
type Dialect struct {
	Errors       map[string]Kind
	Sufficient   []string
	Limited      func(c Cause, limit string, set *models.Resolved) Cause
	BrokerPrefix func(partition string) string
	RetryQueue   func(partition, group string) string
	SameIdentity func(a, b *models.Resolved) bool
}

// With gives the table a dialect.
func (t *Table) With(d Dialect) *Table {
	t.dialect = d
	return t
}

// ErrorKind returns the kind of cause that the error of a send points to, or "". It is Waiting for a timeout, and
// ClientRule for an error that only the client library's rule explains. The first word of an error may stand for it.
func (t *Table) ErrorKind(status string) Kind {
	if kind, listed := t.dialect.Errors[status]; listed {
		return kind
	}
	code, _, _ := strings.Cut(status, " ")
	return t.dialect.Errors[code]
}

// Suffices reports whether a line of the guarantee table explains discarded messages whatever has failed.
func (t *Table) Suffices(line string) bool { return slices.Contains(t.dialect.Sufficient, line) }

// Limited names in a cause the setting in force for a limit that can be set in several ways. It leaves the cause
// unchanged for any other word.
func (t *Table) Limited(c Cause, limit string, set *models.Resolved) Cause {
	if t.dialect.Limited == nil || set == nil {
		return c
	}
	return t.dialect.Limited(c, limit, set)
}

// BrokerPrefix returns how the names of the brokers that can have a partition begin; "" if any broker can.
func (t *Table) BrokerPrefix(partition string) string {
	if t.dialect.BrokerPrefix == nil || partition == "" {
		return ""
	}
	return t.dialect.BrokerPrefix(partition)
}

// RetryQueue returns the queue through which the failed messages of a partition return to a group, or "".
func (t *Table) RetryQueue(partition, group string) string {
	if t.dialect.RetryQueue == nil {
		return ""
	}
	return t.dialect.RetryQueue(partition, group)
}

// SameIdentity reports whether the broker cannot tell two consumers with these settings apart.
func (t *Table) SameIdentity(a, b *models.Resolved) bool {
	return t.dialect.SameIdentity != nil && a != nil && b != nil && t.dialect.SameIdentity(a, b)
}
