package shell

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/sed"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file applies sed to the files of a container, some of which are known only by their names.

var (
	// SedAssignment matches a replacement that is a whole setting.
	SedAssignment = lazyregexp.New(`^\s*[a-z][\w.]*\s*=`)
	// AddressSetting matches a pattern for a setting of addresses or of security.
	AddressSetting = lazyregexp.New(`listener|advertised|\bport|host\\?\.?name|ssl|sasl|brokerIP`)
)

// sed evaluates sed. It reports false if the command is left to be recorded as a call.
func (sh *Shell) sed(c *Call) bool {
	o, files := sed.ParseOptions(TextsOf(c.Args)), sh.system()
	if slices.ContainsFunc(o.Files, func(name string) bool { return strings.Contains(name, "*") && source.IsConfig(name) }) {
		return false // the files of a pattern are not known
	}
	for _, name := range o.ScriptFiles {
		d := sh.input([]string{name})
		o.Scripts = append(o.Scripts, d.Text())
		if d.Base != "" {
			o.Scripts = append(o.Scripts, source.Opaque)
		}
	}
	script := o.Compile()
	switch {
	case script == nil:
		return o.InPlace && sh.forget(o)
	case !o.InPlace:
		sh.out.Add(sh.edited(sh.input(o.Files), script))
		return true
	}
	for _, name := range o.Files {
		d := files.ReadFile(name)
		if o.Backup != "" {
			files.WriteFile(name+o.Backup, d, false)
		}
		files.WriteFile(name, sh.edited(d, script), false)
	}
	return true
}

// forget warns of an edit that is not supported, and makes the settings unknown that its script names. It reports whether all files are known.
func (sh *Shell) forget(o *sed.Options) bool {
	script, all := strings.ToLower(strings.ReplaceAll(strings.Join(o.Scripts, "\n"), `\`, "")), true
	for _, file := range o.Files {
		d := sh.system().Find(file)
		if d == nil {
			all = false
			continue
		}
		sh.unsupported("sed")
		for i, line := range d.Lines {
			if start := SedAssignment.FindString(line.Text); start != "" && strings.Contains(script, strings.ToLower(strings.Trim(start, " \t="))) {
				d.Lines[i] = source.Line{Text: start + source.Opaque, At: sh.At}
			}
		}
		sh.system().WriteFile(file, d, false)
	}
	return all
}

// edited applies a script to a document.
func (sh *Shell) edited(d *source.Document, script *sed.Script) *source.Document {
	if script.Quiet && (d.Base != "" || strings.Contains(d.Text(), source.Opaque)) { // which lines it selects is not known
		return source.DocumentOf(source.Opaque+"\n", sh.At)
	}
	if !source.IsConfig(d.Base) {
		return script.Apply(d, sh.At, sh.budget)
	}
	for _, c := range script.Commands {
		d = sh.editImageFile(d, c)
	}
	return d
}

func (sh *Shell) apply(c sed.Command, d *source.Document) *source.Document {
	return (&sed.Script{Commands: []sed.Command{c}}).Apply(d, sh.At, sh.budget)
}

// editImageFile applies a command to a file of the image, of which at most sampleLines are known. Any other replacement
// that is a whole setting is assumed to find its line.
func (sh *Shell) editImageFile(before *source.Document, c sed.Command) *source.Document {
	d, text := sh.apply(c, before), strings.ReplaceAll(c.Text, "$$", "$")
	editsAddress := c.Pattern != nil && AddressSetting.MatchString(c.Pattern.String())
	switch changed, certain := sh.sampleChanges(c, before); {
	case certain && changed != "":
		d.Write(changed, sh.At)
	case d.Text() != before.Text():
	case SedAssignment.MatchString(text) && !strings.Contains(text, "${"):
		d.Write(text+"\n", sh.At)
	case source.Digits.MatchString(c.Line), c.Verb != 'd' && !strings.HasPrefix(text, "#") && !editsAddress:
		sh.NotRead("sed", "this command was not read, and it can change the configuration")
	}
	return d
}

// sampleLines are lines of Kafka's config/server.properties and config/kraft/server.properties.
var sampleLines = []struct {
	text   string
	common bool // both files have it
}{
	{"offsets.topic.replication.factor=1", true},
	{"transaction.state.log.replication.factor=1", true},
	{"transaction.state.log.min.isr=1", true},
	{"num.partitions=1", true},
	{"log.retention.hours=168", true},
	{"log.dirs=/tmp/kafka-logs", false},
	{"log.dirs=/tmp/kraft-combined-logs", false},
	{"zookeeper.connect=localhost:2181", false},
	{"controller.quorum.voters=1@localhost:9093", false},
}

// sampleChanges returns the settings that the command changes in the sample file below a document. They are certain if
// they are the same in all samples, or if the command quotes the value, and so shows which sample it is written for.
// A line that it removes is returned as a comment; see readBrokerFile.
func (sh *Shell) sampleChanges(c sed.Command, d *source.Document) (changed string, certain bool) {
	if !SampleFile.MatchString(d.Base) || c.Line != "" || (c.Verb != 's' && c.Verb != 'd') {
		return "", false
	}
	written := "\n" + d.Text()
	for _, line := range sampleLines {
		name, value, _ := strings.Cut(line.text, "=")
		switch after := sh.apply(c, source.DocumentOf(line.text, sh.At)).Text(); {
		case after == line.text+"\n" || strings.Contains(written, "\n"+name+"="):
		case after == "" || after[0] == '#':
			if line.common {
				changed += "#" + line.text + "\n"
			}
		case !strings.HasPrefix(after, name+"=") || (!line.common && c.Pattern.FindString(line.text) != value):
			return "", false
		default:
			changed += after
		}
	}
	return changed, true
}

// SampleFile matches the paths of the configuration files that Kafka ships.
var SampleFile = lazyregexp.New(`(?:config|/etc/kafka)/(kraft/|docker/)?(server|broker|controller)\.properties$`)
