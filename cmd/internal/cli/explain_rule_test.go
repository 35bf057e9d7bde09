package cli

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExplainDescribesARule(t *testing.T) {
	for lang, want := range map[string]string{"en": "BROKER, is unresponsive, but its ZooKeeper session", "zh": "会话"} {
		text, _, ok := realEngine{}.Explain("kafka.leader-session", lang)
		require.True(t, ok)
		require.Contains(t, text, want)
		require.Contains(t, text, "ExpiryQueue.java")
	}
}
