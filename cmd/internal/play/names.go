package play

import (
	_ "embed"
	"strings"
	"sync"
)

//go:embed names.zh.txt
var chineseNameLines string

// chineseNames has the Chinese for the names of the built-in scenarios' systems, without their broker.
var chineseNames = sync.OnceValue(func() map[string]string {
	names := map[string]string{}
	for line := range strings.Lines(chineseNameLines) {
		if name, chinese, _ := strings.Cut(strings.TrimSpace(line), " "); name != "#" {
			names[name] = chinese
		}
	}
	return names
})

// trimBroker returns what the name of a system says beside its broker: acks1 for kafka-acks1.
func (c Column) trimBroker() string {
	return strings.TrimPrefix(strings.TrimPrefix(c.Name, c.Model), "-")
}
