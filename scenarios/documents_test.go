package scenarios

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Every key that the loader asks for has its own row in the reference.
func TestReferenceHasEveryKey(t *testing.T) {
	keys := map[string]bool{}
	for _, text := range valid(t) {
		_, _ = load("s.yaml", text, nil, func(path string, known []string) {
			if parts := strings.Split(path, "."); len(parts) > 2 && parts[0] == "systems" {
				path = parts[len(parts)-1] // a system has the hardware sections of the top level
			}
			for _, key := range known {
				switch {
				case path == "systems", namesSystems(path), key == "en", key == "zh", slices.Contains(modelNames, key):
				case slices.Contains([]string{"network", "disk", "cpu", "boot"}, path):
					keys[path+"."+key] = true
				default:
					keys[key] = true
				}
			}
		})
	}
	assert.True(t, keys["disk.capacity"] && keys["cpu.memory"], "the examples set both sections")
	reference := Reference()
	for key := range keys {
		assert.True(t, strings.Contains(reference, "| `"+key+"` |"), key)
	}
}
