package study

import "github.com/mqsim/mqsim/result"

// Field returns the paragraph of a card with the key, or the zero Text.
func (c *Card) Field(key string) result.Text { return c.fields.text(key) }
