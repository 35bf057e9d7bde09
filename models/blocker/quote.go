package blocker

import (
	"slices"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Quote is an argument that is a sentence of another table, such as that of a broker's guarantees.
type Quote struct {
	Sentence i18n.Text
	Source   string
}

// properNouns are the capitalised words that keep their capital inside a sentence.
var properNouns = []string{"Kafka", "Raft", "Mnesia", "Khepri", "Erlang", "Java"}

// Text makes the sentence fit after a colon: without its full stop, and with a small initial unless it begins with a name.
//
//mqsim:typography it changes only the first letter and the full stop
func (q Quote) Text() i18n.Text {
	t := q.Sentence
	t.En, t.Zh = strings.TrimSuffix(t.En, "."), strings.TrimSuffix(t.Zh, "。")
	word, _, _ := strings.Cut(t.En, " ")
	if word != "" && !strings.ContainsFunc(word[1:], unicode.IsUpper) && !slices.Contains(properNouns, strings.TrimSuffix(word, "'s")) {
		t.En = strings.ToLower(t.En[:1]) + t.En[1:]
	}
	return t
}
