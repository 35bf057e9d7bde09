package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// referencePages names the sections of explain --markdown that each page of docs/reference has.
var referencePages = map[string][]string{
	"keys.md":         {"Scenario keys", "Streams and clients", "Hardware"},
	"faults.md":       {"Faults", "Selectors", "Operations", "Events"},
	"metrics.md":      {"Metrics"},
	"kafka.md":        {"Settings of Kafka", "Versions and quirks of Kafka"},
	"rocketmq.md":     {"Settings of RocketMQ", "Versions and quirks of RocketMQ"},
	"rabbitmq.md":     {"Settings of RabbitMQ", "Versions and quirks of RabbitMQ"},
	"audit-checks.md": {"Formats of audit and import", "Findings of audit", "Start-up checks"},
}

// A page's introduction is written in the page itself. Everything from its first section on is generated.
func TestReferenceIsCurrent(t *testing.T) {
	sections := map[string]string{}
	for _, section := range strings.Split(reference(), "\n## ")[1:] {
		heading, _, _ := strings.Cut(section, "\n")
		sections[heading] = "\n## " + section
	}

	for page, headings := range referencePages {
		var text strings.Builder
		for _, heading := range headings {
			require.Contains(t, sections, heading)
			text.WriteString(sections[heading])
			delete(sections, heading)
		}
		requireShown(t, repo.Path("docs/reference/"+page), regexp.MustCompile(`(?s)(\n## .*)`), text.String())
	}
	require.Empty(t, sections, "each section needs a page")
}
