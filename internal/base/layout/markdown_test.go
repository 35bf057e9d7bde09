package layout

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"@user and (@org/team)":      "@&#8203;user and (@&#8203;org/team)",
		"#1, shop/orders#2 and !3":   "#&#8203;1, shop/orders#&#8203;2 and !&#8203;3",
		"~~x~~ *y* $z$ [a](b) `c`":   "\\~\\~x\\~\\~ \\*y\\* \\$z\\$ \\[a\\](b) \\`c\\`",
		"&amp; &#64;user <img>":      "&amp;amp; &amp;#&#8203;64;user &lt;img&gt;",
		"https://a.example www.a.io": `https\://a.example www\.a.io`,
		"## heading":                 `\## heading`,
		"+ item":                     `\+ item`,
		"12. item":                   `12\. item`,
		"kafka@3: -5 %, 1.5 s - 2 s": "kafka@3: -5 %, 1.5 s - 2 s",
	} {
		assert.Equal(t, want, Escape(text))
	}
}
