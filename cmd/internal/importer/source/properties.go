package source

import (
	"strings"

	"github.com/magiconair/properties"
)

// ReadProperties reads the format of java.util.Properties: the files of Kafka, RocketMQ and ZooKeeper. The library knows how
// a line is read; which lines belong together is found here, as it tells no places.
func (n *Notes) ReadProperties(text string, at Place) Items {
	if !n.Admits(Settings, text, at) {
		return nil
	}
	var out Items
	loader := properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}
	lines := strings.Split(text, "\n")
	markup := false // the licence of a file that RocketMQ ships stands in <!-- -->
	for i := 0; i < len(lines); i++ {
		line := strings.TrimLeft(lines[i], " \t\f")
		markup = markup || strings.HasPrefix(line, "<!--")
		if markup || isComment(line) {
			markup = markup && !strings.Contains(line, "-->")
			continue
		}
		where := at.Below(i, lines[i])
		if strings.Contains(line, "-----BEGIN") && !Continued(line) && !strings.Contains(line, "-----END") {
			n.Warn(where, "", "a value of several lines needs a backslash at the end of each line")
			for i < len(lines) && !strings.Contains(lines[i], "-----END") { // the lines of a key are not settings
				i++
			}
			continue
		}
		for Continued(line) && i+1 < len(lines) {
			i++
			line = line[:len(line)-1] + strings.TrimLeft(lines[i], " \t\f")
		}
		n.Extents.Mark(where, at.Line+i)
		line = strings.TrimSuffix(line, "\\")
		p, err := loader.LoadBytes([]byte(line))
		if err != nil || p.Len() != 1 {
			n.Fail(where, "", `Java rejects this line: \u must be followed by four hexadecimal digits (write \\ for a backslash)`)
			continue
		}
		name := p.Keys()[0]
		value, _ := p.Get(name)
		if value == "" && !strings.ContainsAny(line, "=:") {
			n.Warn(where, "", "not a setting: the line has no =")
			continue
		}
		if value == "True" || value == "False" { // Ansible writes them so, and Java ignores their case
			value = strings.ToLower(value)
		}
		out = append(out, Item{Name: name, Value: value, At: where})
	}
	return out
}

// Continued says that a line ends in an odd number of backslashes.
func Continued(line string) bool {
	return (len(line)-len(strings.TrimRight(line, "\\")))%2 == 1
}

// isComment says that a line sets nothing. Java reads one that begins with ; or // as a name that nothing uses.
func isComment(line string) bool {
	return line == "" || strings.ContainsAny(line[:1], "#!;") || strings.HasPrefix(line, "//")
}
