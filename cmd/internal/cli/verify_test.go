package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/verify"
)

func TestExitCodesOfVerify(t *testing.T) {
	for verdicts, want := range map[[2]verify.Verdict]int{
		{verify.Agrees, verify.Agrees}:        codeOK,
		{verify.Agrees, verify.Differs}:       codeFail,
		{verify.Differs, verify.Inconclusive}: codeInvalid,
	} {
		r := &verify.Report{Systems: []*verify.System{{Verdict: verdicts[0]}, {Verdict: verdicts[1]}}}
		require.Equal(t, want, exit.Code(verificationError(r)), verdicts)
	}
}
