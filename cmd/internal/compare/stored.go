package compare

import (
	"errors"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// StoredOptions describe a comparison of stored files.
type StoredOptions struct {
	Rules
	// Paths name a baseline and a new file, and possibly a second pair of the other kind.
	Paths []string
	// Read opens one of them, and passes its content to Decode.
	Read func(path string) (*File, error)
	// Changed allows the scenarios to differ, and Exact allows no difference in their runs.
	Changed, Exact bool
}

// File is a stored file: a result of run or capacity, or an audit.
type File struct {
	results *result.File
	audit   *auditrecord.Report
	command string // that wrote it
}

// Decode reads a File of any of these kinds.
func Decode(name string, data []byte) (*File, error) {
	if audit, err := gate.ReadAudit(name, data); audit != nil || err != nil {
		return &File{audit: audit, command: "audit"}, err
	}
	r, err := capacity.Read(name, data)
	switch {
	case err != nil:
		return nil, err
	case r != nil:
		return &File{results: r.Results(), command: "capacity"}, nil
	}
	results, err := scenarios.ReadResult(name, data)
	return &File{results: results, command: "run"}, err
}

// readPairs reads a pair of results, a pair of audits, or one of each, and returns the two sides.
func readPairs(paths []string, read func(string) (*File, error)) (base, now File, err error) {
	if len(paths)%2 != 0 {
		return base, now, refuse(expectedPairs)
	}
	for pair := range slices.Chunk(paths, 2) {
		old, baseErr := read(pair[0])
		fresh, newErr := read(pair[1])
		switch {
		case baseErr != nil || newErr != nil:
			return base, now, errors.Join(baseErr, newErr)
		case old.command != fresh.command:
			return base, now, refuse("%s is a result of %s, and cannot be compared with %s, a result of %s", pair[0], old.command, pair[1], fresh.command)
		case old.audit != nil && base.audit == nil:
			base.audit, now.audit = old.audit, fresh.audit
		case old.results != nil && base.results == nil:
			base.results, now.results = old.results, fresh.results
		default:
			return base, now, refuse(expectedPairs)
		}
	}
	return base, now, nil
}

const expectedPairs i18n.Msg = "expected two results, two audits, or a pair of each"

// Stored compares stored files. A mistake of the user has the code exit.Usage.
func Stored(o StoredOptions) (c *gate.Comparison, _ error) {
	accepted, err := o.readAccepted(o.AcceptFile)
	if err != nil {
		return nil, err
	}

	base, now, err := readPairs(o.Paths, o.Read)
	switch {
	case err != nil:
		return nil, err
	case o.Exact && base.audit != nil:
		return nil, refuse("--exact compares traces, which an audit does not have")
	case base.results == nil:
		c = gate.CompareAudits(base.audit, now.audit)
	case !gate.WhyIncomparable(base.results, now.results).IsZero():
		return nil, refuse("%s", gate.WhyIncomparable(base.results, now.results))
	case o.Exact:
		return gate.CompareExact(base.results, now.results, o.Changed), nil
	default:
		c = gate.Compare(base.results, now.results, o.Budgets, o.Changed)
		if base.audit != nil {
			c.AddAudits(base.audit, now.audit)
		}
	}

	o.enforce(c, accepted)
	return c, nil
}
