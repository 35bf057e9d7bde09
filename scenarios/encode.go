package scenarios

import (
	"bytes"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/models"
)

// WithoutCredentials returns the text of a scenario in a form that may be stored or passed on. A text that mentions no credential stays as
// it is. Any other keeps its meaning, but loses its comments and x-* keys, which can hold one too. Nothing is left of one that is no YAML.
func WithoutCredentials(data []byte) []byte {
	text := textfile.Decode(data)
	if !credential.IsMentioned(string(text)) {
		return text
	}

	root, _ := new(Scenario).parse("", text) // Load reports the problems
	if root == nil {
		return nil
	}
	return root.encode()
}

// encode returns the tree of a scenario as a file.
func (n *node) encode() []byte { return encodeDocument(n.withoutOwnKeys("").document()) }

func encodeDocument(doc *yaml.Node) []byte {
	doc.Style = 0
	for _, key := range []string{"systems", "streams", "setup", "faults", "operations", "expect"} {
		if below := member(doc, key); below != nil {
			below.Style = 0 // an entry on each line
		}
	}

	var text bytes.Buffer
	enc := yaml.NewEncoder(&text)
	enc.SetIndent(2)
	_ = enc.Encode(doc) // the tree was read from YAML
	return text.Bytes()
}

// withoutOwnKeys returns a copy of the value of a key without the author's x-* keys. Below systems, like can name one, and below queue
// they are arguments.
func (n *node) withoutOwnKeys(key string) *node {
	out := *n
	out.items, out.pairs = nil, nil
	for _, item := range n.items {
		out.items = append(out.items, item.withoutOwnKeys(key))
	}

	keepsAll := key == "systems" || key == models.Queue.String()
	for _, p := range n.pairs {
		if keepsAll || !strings.HasPrefix(p.key, "x-") || isSetting(p.key) {
			p.value = p.value.withoutOwnKeys(p.key)
			out.pairs = append(out.pairs, p)
		}
	}
	return &out
}
