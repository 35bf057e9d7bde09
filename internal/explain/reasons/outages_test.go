package reasons

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// A setting is named only if it can account for the wait.
func TestAccountsFor(t *testing.T) {
	millis, seconds := &models.Setting{Kind: models.KindMillis}, &models.Setting{Kind: models.KindSeconds}
	wait := func(s int64, value string) *result.Part { return &result.Part{To: result.Int(s), Value: value} }
	require.True(t, accountsFor(millis, wait(16, "18000")))
	require.True(t, accountsFor(millis, wait(44, "30000")), "looked at in steps of half of it")
	require.True(t, accountsFor(seconds, wait(42, "60")))
	require.False(t, accountsFor(millis, wait(42, "3000")))
	require.False(t, accountsFor(seconds, wait(42, "5")))
	require.False(t, accountsFor(&models.Setting{Kind: models.KindEnum}, wait(1, "all")))
	require.False(t, accountsFor(nil, wait(1, "1000")))
}
