package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPolicyOfASecondVirtualHost(t *testing.T) {
	scenario, _ := importedFrom(t, "definitions.json", `{"policies": [
{"vhost": "/", "name": "p", "pattern": ".*", "definition": {"max-length": 7}},
{"vhost": "shop", "name": "p", "pattern": ".*", "definition": {"ha-mode": "all"}}]}`)
	for _, want := range []string{"max-length: 7", "p-shop", "ha-mode: all"} {
		require.Contains(t, scenario, want)
	}
}
