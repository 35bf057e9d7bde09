package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestOnlyTestsThatReachTheSwitchAreListed(t *testing.T) {
	testflag.Long(t)
	archive, err := txtar.ParseFile("testdata/module.txtar")
	require.NoError(t, err)
	files, err := txtar.FS(archive)
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, files))

	lines, err := listCampaigns(dir)
	require.NoError(t, err)
	require.Equal(t, []string{
		"github.com/mqsim/mqsim/all -run ^(.*)$",
		"github.com/mqsim/mqsim/some -run ^(TestClosure|TestInterface|TestOtherPackage|TestVariable)$",
	}, lines)

	require.NoError(t, os.RemoveAll(dir+"/helper"))
	_, err = listCampaigns(dir)
	require.ErrorContains(t, err, "do not compile", "a reference that cannot be resolved could hide a campaign")
}
