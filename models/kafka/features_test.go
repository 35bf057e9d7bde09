package kafka_test

import (
	"testing"

	"github.com/mqsim/mqsim/internal/testutil/outcomes"
)

// TestFeatures runs scenarios of what the outcome table does not speak of: reading from followers,
// reassignment, dynamic configuration.
func TestFeatures(t *testing.T) { outcomes.Run(t, "testdata/features") }
