package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
)

func TestCampaignResumes(t *testing.T) {
	var ran []string
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	c := campaign{store: t.TempDir(), logs: t.TempDir(), options: verify.Options{Seeds: []uint64{1}, Cache: install.Cache(t.TempDir())}}
	c.run = func(ctx context.Context, p *verify.Plan) (*verify.Report, error) {
		ran = append(ran, p.Report().Scenario)
		if len(ran) == 2 {
			interrupt()
		}
		return p.Report(), ctx.Err()
	}
	leftOf := func(ctx context.Context, seeds ...uint64) []uint64 {
		left, err := c.play(ctx, seeds)
		require.NoError(t, err)
		return left
	}
	require.Equal(t, []uint64{2, 3}, leftOf(ctx, 1, 2, 3))

	stored := filepath.Join(c.store, "seed-2.yaml")
	text, err := os.ReadFile(stored)
	require.NoError(t, err)
	require.NoError(t, save(stored, bytes.Replace(text, []byte("seed-2"), []byte("as-stored"), 1)))
	require.Empty(t, leftOf(t.Context(), 1, 2, 3))

	c.deadline = time.Now().Add(-time.Second)
	require.Equal(t, []uint64{4}, leftOf(t.Context(), 3, 4))
	require.Equal(t, []string{"seed-1", "seed-2", "as-stored", "seed-3"}, ran)
}
