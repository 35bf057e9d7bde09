package cli

import (
	"regexp"
	"strings"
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

// Each term that the page of concepts sets in bold begins a definition, in the language of that page.
func TestExplainDefinesTheConcepts(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		terms := regexp.MustCompile(`\*\*(.+?)\*\*`).FindAllStringSubmatch(read(manualPage("concepts.md", lang)), -1)
		require.Greater(t, len(terms), 16)
		for _, match := range terms {
			term := strings.ToLower(match[1])
			var command oneRun
			require.Regexp(t, "(?m)^"+regexp.QuoteMeta(term)+"[:：（]", command.print(t, "explain", term, "--lang", lang))
		}
	}
}

func TestExplainBeginsWithWhatWasNamed(t *testing.T) {
	for _, c := range []struct{ word, lang, want string }{
		{"kafka.version", "en", `^kafka versions\n`},
		{"rabbitmq.version", "zh", `^rabbitmq.*版本\n`},
		{"broker.session.timeout.ms", "en", `(?s)^broker.session.timeout.ms: kafka, broker.*\S\n\nK05: `},
		{"broker.session.timeout.ms", "zh", `(?s)^broker.session.timeout.ms[:：].*\S\n\nK05: `},
		{"kafka.producer.acks", "en", `^acks: kafka, producer`},
		{"topic.min.insync.replicas", "en", `^min.insync.replicas: kafka, topic`},
		{"fault", "en", `(?s)^fault: a term used in reports\n.*\S\n\nfault: scenario keyword\n`},
		{"fault", "zh", `(?s)^fault[:：][^\n]*报告.*\S\n\nfault[:：]`},
	} {
		var command oneRun
		require.Regexp(t, c.want, command.print(t, "explain", c.word, "--lang", c.lang))
	}
}
