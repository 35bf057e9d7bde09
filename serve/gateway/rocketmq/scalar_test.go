package rocketmq

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHeaderFieldsWithoutQuotes(t *testing.T) {
	var c command
	require.NoError(t, c.readJSON([]byte(`{"code":10,"extFields":{"queueId":3,"batch":false,"topic":"orders"}}`)))
	require.ElementsMatch(t, []field{{"queueId", "3"}, {"batch", "false"}, {"topic", "orders"}}, c.fields)
	require.Error(t, c.readJSON([]byte(`{"extFields":{"queueId":[]}}`)))
}
