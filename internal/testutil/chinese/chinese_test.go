package chinese

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestOnlyMarkedMessagesAreExcused(t *testing.T) {
	patterns := markedIn(fstest.MapFS{"a.po": {Data: []byte(`
#, untranslated
msgid "group %s is full (%d member)"
msgid_plural "group %s is full (%d members)"
msgstr[0] ""

msgid "group %s is empty"
msgstr ""
`)}})
	require.True(t, matches(patterns, "group g is full (1 member)"))
	require.True(t, matches(patterns, "reads wait, because group g is\nfull (3 members)"))
	require.False(t, matches(patterns, "group g is empty"))
}
