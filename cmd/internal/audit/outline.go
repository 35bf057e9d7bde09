package audit

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file describes a cluster without simulating it, so that the gate can tell whether a change needs an audit.

// outline returns the audit without any effects. Its record has a digest of all that decides them: the scenario of each failure and timing,
// how a failure is judged, and for which topics and servers each one stands.
func (p *plan) outline() (*auditrecord.Cluster, error) {
	s := newStudy(nil, p, 0)
	s.before = make([]outcome, len(s.failures))
	s.after = s.before
	out := s.report()

	inputs := fmt.Appendln(nil, out.Record.Topics, out.Record.Servers)
	for _, f := range s.failures {
		for _, t := range append([]timing{usual}, p.timings(f)...) {
			timed := f.timed(t)
			sc, problems := p.scenario(timed, timed.seconds).Load(p.Name)
			if len(problems) > 0 {
				return nil, problems
			}
			inputs = fmt.Appendln(inputs, f.id, f.planned, f.inherent, f.lossOnly, sc.Digest(sc.Systems[0].Name))
		}
	}

	sum := sha256.Sum256(inputs)
	out.Record.Digest = hex.EncodeToString(sum[:])
	return out, nil
}
