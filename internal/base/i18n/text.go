package i18n

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// Text is a sentence in English and, if it has a translation, in Chinese. In JSON it is {"en": ..., "zh": ...}, or
// a plain string without the Chinese, as in the scenario language.
type Text struct {
	En string
	Zh string
}

// In returns the text in "en" or "zh", or in the other language if that one is missing.
func (t Text) In(lang string) string {
	if (lang == "zh" && t.Zh != "") || t.En == "" {
		return t.Zh
	}
	return t.En
}

// IsZero reports whether there is no text.
func (t Text) IsZero() bool { return t == Text{} }

// Join concatenates texts, with the translated separator between them.
func Join(texts []Text, separator Msg) Text {
	en, zh := make([]string, len(texts)), make([]string, len(texts))
	for i, t := range texts {
		en[i], zh[i] = t.In("en"), t.In("zh")
	}
	return Text{En: strings.Join(en, string(separator)), Zh: strings.Join(zh, separator.In("zh"))}
}

// Chain joins texts from left to right with a format for two, such as "%s; %s", and leaves out the empty ones.
func Chain(with Msg, texts ...Text) (all Text) {
	for _, t := range texts {
		switch {
		case t.IsZero():
		case all.IsZero():
			all = t
		default:
			all = Textf(with, all, t)
		}
	}
	return all
}

// List enumerates texts: "a, b and c".
func List(texts []Text) Text {
	if len(texts) < 2 {
		return Join(texts, "")
	}
	last := len(texts) - 1
	return Textf("%s and %s", Join(texts[:last], ", "), texts[last])
}

// Names enumerates names, which are not translated: "n1, n2 and n3".
func Names(names []string) Text {
	return List(sliceutil.Map(names, Raw))
}

// Number formats a count with thousands separators, as both languages write it: "16,503".
func Number[N ~int | ~int32 | ~int64 | ~uint32 | ~uint64](n N) string {
	s := strconv.FormatInt(int64(n), 10)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

type bilingual struct {
	En string `json:"en"`
	Zh string `json:"zh"`
}

// MarshalJSON writes "..." or {"en": "...", "zh": "..."}.
func (t Text) MarshalJSON() ([]byte, error) {
	var value any = bilingual(t)
	if t.Zh == "" {
		value = t.En
	}
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(value)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}

// UnmarshalJSON reads either form.
func (t *Text) UnmarshalJSON(b []byte) error {
	if len(b) > 0 && b[0] == '"' {
		*t = Text{}
		return json.Unmarshal(b, &t.En)
	}
	var both bilingual
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&both); err != nil {
		return fmt.Errorf("a text is a string or {en, zh}: %w", err)
	}
	*t = Text(both)
	return nil
}
