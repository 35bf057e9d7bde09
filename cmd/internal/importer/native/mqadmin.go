package native

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// BrokerHeader matches the line, with a broker's address, that mqadmin getBrokerConfig prints above its settings.
var BrokerHeader = lazyregexp.New(`(?m)^={12}[^=\n].*:\d+={12}[ \t]*$`)

// idleDefaults has, as name=value, what a broker of RocketMQ 5.3.3 reports for the settings that its file does not set
// and that a simulation in classic mode does not use.
//
//go:embed rocketmq_defaults.txt
var idleDefaults string

// withoutDefaults empties the lines that have one of the idleDefaults. A broker lists all of its 400 settings, and only
// one that was changed deserves a warning.
func withoutDefaults(properties string) string {
	lines, defaults := strings.Split(properties, "\n"), strings.Fields(idleDefaults)
	for i, line := range lines {
		if slices.Contains(defaults, strings.Join(strings.Fields(line), "")) {
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}

// BrokerConfigs divides the output of mqadmin getBrokerConfig into the properties of each broker.
func BrokerConfigs(text string, at source.Place) (configs []source.File) {
	headers := BrokerHeader.FindAllStringIndex(text, -1)
	at.Line += strings.Count(text[:headers[0][0]], "\n")
	for i, header := range headers {
		end := len(text)
		if i+1 < len(headers) {
			end = headers[i+1][0]
		}
		properties := text[header[1]:end]
		configs = append(configs, source.File{At: at, Text: withoutDefaults(properties)})
		at.Line += strings.Count(properties, "\n")
	}
	return configs
}
