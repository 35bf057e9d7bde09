package scenarios

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestACaseAndSetChangeTheAllowedProblems(t *testing.T) {
	const text = shop + "allowProblems: {all: [exited], classic: [lost]}\ncases: {a: {allowProblems: {quorum: [stuck]}}}"
	s := casesOf(t, text, "allowProblems.classic=[skipped]")[0]
	s.ImplyChecks()
	assert.Equal(t, []result.ObjectionKind{"exited", "skipped"}, s.System("classic").Allowance.Kinds)
	assert.Equal(t, []result.ObjectionKind{"exited", "stuck"}, s.System("quorum").Allowance.Kinds)
	assert.Equal(t, casesOf(t, shop+"cases: {a: {}}")[0].Digest("classic"), s.Digest("classic"), "the run is the same")
}

func TestAllowedProblemsAreValidated(t *testing.T) {
	for value, want := range map[string]string{
		"{all: [lots]}":    `s.yaml:12:23: allowProblems.all\[0\]: .*lots.* is not one of lost, .*did you mean lost`,
		"{quorom: [lost]}": `s.yaml:12:17: allowProblems.quorom: .*did you mean quorum`,
		"[lost]":           `s.yaml:12:16: allowProblems: must be a mapping`,
	} {
		_, problems := Load("s.yaml", []byte(shop+"allowProblems: "+value))
		require.Len(t, problems, 1, value)
		assert.Regexp(t, want, problems.Error())
	}
}
