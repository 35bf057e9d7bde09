package study

import (
	"embed"
	"strings"

	"github.com/mqsim/mqsim/result"
)

//go:embed data/kafka.txt data/rocketmq.txt data/rabbitmq.txt data/general.txt
//go:embed data/claims.txt data/concepts.txt data/errors.txt data/figures.txt data/subjects.txt
//go:embed data/drawn.txt data/glossary.txt data/systems.txt
var data embed.FS

// read returns a file of the data folder.
func read(name string) string {
	b, err := data.ReadFile("data/" + name)
	if err != nil {
		panic(err) // the files are embedded
	}
	return string(b)
}

// record is a paragraph of a data file. Each line is "key: value", and a "zh" line translates the line above it.
type record []field

type field struct {
	key  string
	text result.Text
}

// records parses a data file. Lines that start with # are comments.
func records(name string) []record { return parseRecords(read(name)) }

func parseRecords(text string) []record {
	var out []record
	var r record
	for line := range strings.Lines(text + "\n\n") {
		line = strings.TrimSpace(line)
		key, value, _ := strings.Cut(line, ": ")
		switch {
		case strings.HasPrefix(line, "#"):
		case key == "zh" && len(r) > 0:
			r[len(r)-1].text.Zh = value
		case line != "":
			r = append(r, field{key, result.Text{En: value}})
		case len(r) > 0:
			out, r = append(out, r), nil
		}
	}
	return out
}

// text returns the first field with the key, or the zero Text.
func (r record) text(key string) result.Text {
	for _, f := range r {
		if f.key == key {
			return f.text
		}
	}
	return result.Text{}
}

// value returns a field that has no translation.
func (r record) value(key string) string { return r.text(key).En }

// values returns all fields with the key.
func (r record) values(key string) []string {
	var out []string
	for _, f := range r {
		if f.key == key {
			out = append(out, f.text.En)
		}
	}
	return out
}
