package sed

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file parses command lines and scripts.

// Options are what a command line asks for.
type Options struct {
	Scripts     []string
	ScriptFiles []string
	Files       []string
	InPlace     bool
	Backup      string // the suffix of the copy that InPlace leaves

	extended, quiet bool
	unsupported     bool
}

var longOptions = map[string]string{
	"--expression": "-e", "--file": "-f", "--in-place": "-i", "--regexp-extended": "-E", "--quiet": "-n", "--silent": "-n",
	"--unbuffered": "-u", "--follow-symlinks": "-u", // neither changes the text
}

// ParseOptions reads the arguments of sed. Empty ones are left out, as in the -i "" of BSD's sed.
func ParseOptions(args []string) *Options {
	o := &Options{}
	for len(args) > 0 {
		arg := args[0]
		if name, value, _ := strings.Cut(arg, "="); longOptions[name] != "" {
			arg = longOptions[name] + value
		}
		args = args[1:]
		switch {
		case arg == "--":
			o.Files, args = append(o.Files, args...), nil
		case strings.HasPrefix(arg, "--"):
			o.unsupported = true
		case len(arg) > 1 && arg[0] == '-':
			args = o.letters(arg[1:], args)
		case arg != "":
			o.Files = append(o.Files, arg)
		}
	}
	if len(o.Scripts)+len(o.ScriptFiles) == 0 && len(o.Files) > 0 {
		o.Scripts, o.Files = []string{o.Files[0]}, o.Files[1:]
	}
	return o
}

// letters reads a group of short options, and returns the arguments that are left.
func (o *Options) letters(group string, args []string) []string {
	for i, letter := range []byte(group) {
		switch value := group[i+1:]; letter {
		case 'E', 'r':
			o.extended = true
		case 'n':
			o.quiet = true
		case 'u':
		case 'i':
			o.InPlace, o.Backup = true, value
			return args
		case 'e', 'f':
			if value == "" && len(args) > 0 {
				value, args = args[0], args[1:]
			}
			if letter == 'e' {
				o.Scripts = append(o.Scripts, value)
			} else {
				o.ScriptFiles = append(o.ScriptFiles, value)
			}
			return args
		default:
			o.unsupported = true
		}
	}
	return args
}

var (
	address       = lazyregexp.New(`^(?:/((?:[^/\\]|\\.)+)/(I?)|(\$|[1-9]\d*))\s*(!?)\s*`)
	addedText     = lazyregexp.New(`(?s)^[ \t]*(?:\\\n?)?((?:[^\\\n]|\\.)*)`)
	substFlags    = lazyregexp.New(`^[ \t]*([gpiI]*)([1-9]\d{0,3})?([gpiI]*)`)
	commandEnd    = lazyregexp.New(`^[ \t]*(;|\n|#.*|$)`)
	special       = lazyregexp.New(`(?s)\\.|[&$]`)
	unknownEscape = source.AnyOf(`\\[ULulEacdfovx]`)
)

// Compile parses the scripts, to which the caller has added those of ScriptFiles. It returns nil unless it understands
// every option, address, command and flag.
func (o *Options) Compile() *Script {
	if o.unsupported {
		return nil
	}
	p, out := &parser{rest: strings.Join(o.Scripts, "\n"), extended: o.extended}, &Script{Quiet: o.quiet}
	for p.rest != "" {
		if p.take(commandEnd) != nil {
			continue
		}
		out.Commands = append(out.Commands, p.command())
		if p.invalid || p.take(commandEnd) == nil {
			return nil
		}
	}
	return out
}

type parser struct {
	rest              string
	extended, invalid bool
}

// take consumes a match, and returns its groups or nil.
func (p *parser) take(re *lazyregexp.Regexp) []string {
	m := re.FindStringSubmatch(p.rest)
	p.rest = p.rest[len(source.FirstOr(m, "")):]
	return m
}

func (p *parser) regexp(expression string, ignoreCase bool) *regexp.Regexp {
	re := Regexp(expression, p.extended, ignoreCase)
	p.invalid = p.invalid || re == nil
	return re
}

func (p *parser) command() (c Command) {
	p.rest = strings.TrimLeft(p.rest, " \t")
	if m := p.take(address); m != nil {
		c.Line, c.negated = m[3], m[4] != ""
		if c.Line == "" {
			c.address = p.regexp(m[1], m[2] != "")
		}
	}
	if p.rest != "" {
		c.Verb, p.rest = p.rest[0], p.rest[1:]
	}
	switch c.Verb {
	case 'd', 'p':
	case 'a', 'i', 'c':
		c.Text = special.ReplaceAllStringFunc(p.take(addedText)[1], p.unescape)
	case 's':
		p.substitution(&c)
	default:
		p.invalid = true
	}
	return c
}

func (p *parser) unescape(s string) string {
	p.invalid = p.invalid || unknownEscape.MatchString(s)
	return cmp.Or(map[string]string{`\n`: "\n", `\t`: "\t", `\r`: "\r"}[s], strings.TrimPrefix(s, `\`))
}

// operand consumes the text up to a delimiter, in which that loses its backslash.
func (p *parser) operand(delimiter byte) string {
	var out []byte
	for i := 0; i < len(p.rest); i++ {
		switch {
		case p.rest[i] == delimiter:
			p.rest = p.rest[i+1:]
			return string(out)
		case p.rest[i] == '\\' && i+1 < len(p.rest):
			i++
			if p.rest[i] != delimiter || delimiter == '&' {
				out = append(out, '\\')
			}
		}
		out = append(out, p.rest[i])
	}
	p.invalid = true
	return ""
}

func (p *parser) substitution(c *Command) {
	delimiter := cmp.Or(p.rest, "/")[0]
	p.operand(delimiter)
	pattern, replacement, m := p.operand(delimiter), p.operand(delimiter), p.take(substFlags)
	flags := m[1] + m[3]
	c.first, _ = strconv.Atoi(cmp.Or(m[2], "1")) // it has only digits
	c.global, c.prints, c.Pattern = strings.Contains(flags, "g"), strings.Contains(flags, "p"), c.address
	if pattern != "" {
		c.Pattern = p.regexp(pattern, strings.ContainsAny(flags, "iI"))
	}
	if c.Pattern == nil {
		p.invalid = true
		return
	}
	c.Text = special.ReplaceAllStringFunc(replacement, func(s string) string {
		switch group, err := strconv.Atoi(s[1:]); {
		case s == "&" || err == nil:
			p.invalid = p.invalid || group > c.Pattern.NumSubexp()
			return "${" + strconv.Itoa(group) + "}"
		case strings.HasSuffix(s, "$"):
			return "$$"
		}
		return p.unescape(s)
	})
}
