package i18n

import "regexp"

var (
	needlessSpace = regexp.MustCompile(`([\p{Han}\x{ff09}]) (\p{Han})`)
	missingSpace  = regexp.MustCompile(`([A-Za-z0-9])(\p{Han})|(\p{Han})([A-Za-z0-9])`)
)

// Typeset corrects the spaces where Chinese phrases were joined: a format cannot know whether its argument ends in a
// Latin name, which needs a space next to Chinese, or in Chinese, which needs none.
//
//mqsim:typography it only moves spaces
func Typeset(t Text) Text {
	for range 2 { // matches do not overlap, and a word of one character has two neighbours
		t.Zh = missingSpace.ReplaceAllString(needlessSpace.ReplaceAllString(t.Zh, "$1$2"), "$1$3 $2$4")
	}
	return t
}
