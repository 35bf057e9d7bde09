package shell

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/sed"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file evaluates the usual forms of grep and other text filters. Any other form is recorded as a call, whose output is not known.

// grep evaluates grep on known text.
func (sh *Shell) grep(c *Call) (result source.Status, ok bool) {
	operands, flags := c.Operands(), c.flags()
	if len(operands) == 0 || strings.Contains(operands[0], source.Opaque) {
		return source.Unsure, false
	}
	in := sh.input(operands[1:])
	if in.Base != "" || in.Cut || (len(operands) == 1 && strings.Contains(in.Text(), source.Opaque)) {
		return source.Unsure, false
	}
	re := grepPattern(operands[0], flags)
	if re == nil || (len(operands) > 2 && !strings.Contains(flags, "q")) { // it would print the names of the files
		return sh.unsupported(c.Name), false
	}
	found := slices.DeleteFunc(in.Lines, func(line source.Line) bool { return re.MatchString(line.Text) == strings.Contains(flags, "v") })
	switch {
	case strings.Contains(flags, "q"):
	case strings.Contains(flags, "c"):
		sh.out.Write(strconv.Itoa(len(found))+"\n", sh.At)
	case strings.Contains(flags, "o"):
		for _, line := range found {
			for _, match := range re.FindAllString(line.Text, -1) {
				if match != "" {
					sh.out.Write(match+"\n", line.At)
				}
			}
		}
	default:
		sh.out.Add(&source.Document{Lines: found})
	}
	return source.StatusOf(len(found) > 0), true
}

// grepPattern returns nil if the pattern or a flag is not supported.
func grepPattern(pattern, flags string) *regexp.Regexp {
	switch {
	case strings.Trim(flags, "cqsvo") == "P":
		re, _ := regexp.Compile(pattern) // Go's syntax is a part of Perl's; for the rest, re is nil
		return re
	case strings.Trim(flags, "cqsvoiEF") != "" || strings.Contains(pattern, "\n"):
		return nil
	case strings.Contains(flags, "F"):
		pattern = regexp.QuoteMeta(pattern)
	}
	return sed.Regexp(pattern, strings.ContainsAny(flags, "EF"), strings.Contains(flags, "i"))
}

// The supported arguments of some programs, joined by line breaks.
var (
	exprForm = lazyregexp.New(`^(-?)0*(\d+)\n([-+*/%])\n(-?)0*(\d+)$`)
	cutForm  = lazyregexp.New(`^(?:-d\n?(.)\n)?-f\n?([1-9]\d*)(?:\n-d\n?(.))?$`)
	awkForm  = lazyregexp.New(`^(?:-F\n?(.|[\w=:,/ -]+)\n)?\s*\{\s*print\s*\$(\d+|NF)\s*;?\s*\}\s*$`)
	trForm   = lazyregexp.New(`^([[:ascii:]])\n([[:ascii:]])$`)
)

// filter evaluates the programs with which scripts compute ids and lists. ok is false for any other.
func (sh *Shell) filter(c *Call) (result source.Status, ok bool) {
	args := strings.Join(TextsOf(c.Args), "\n")
	switch {
	case strings.Contains(args, source.Opaque):
		return source.Unsure, false
	case c.Name == "seq":
		return source.Succeeds, sh.seq(TextsOf(c.Args))
	case c.Name == "expr" && exprForm.MatchString(args):
		number := sh.converted("i", exprForm.ReplaceAllString(args, "$1$2 $3 $4$5"))
		sh.out.Write(number+"\n", sh.At)
		return source.StatusOf(number != "0"), true
	case c.Name == "basename" && len(c.Args) == 1:
		sh.out.Write(path.Base(args)+"\n", sh.At)
		return source.Succeeds, true
	}
	each := lineFilter(c.Name, args)
	if each == nil || sh.In == nil || sh.In.Base != "" {
		return source.Unsure, false
	}
	for _, line := range sh.In.Lines {
		text := each(line.Text)
		if text == "" && strings.Contains(line.Text, source.Opaque) {
			text = source.Opaque
		}
		sh.out.Write(text+"\n", sh.At)
	}
	return source.Succeeds, true
}

// lineFilter returns what a program makes of each line of its input, or nil.
func lineFilter(program, args string) func(line string) string {
	switch {
	case program == "cut" && cutForm.MatchString(args):
		m := cutForm.FindStringSubmatch(args)
		return func(line string) string {
			if parts := strings.Split(line, cmp.Or(m[3], m[1], "\t")); len(parts) > 1 || strings.Contains(line, source.Opaque) {
				return field(parts, m[2])
			}
			return line
		}
	case program == "awk" && awkForm.MatchString(args):
		m := awkForm.FindStringSubmatch(args)
		return func(line string) string {
			switch {
			case m[2] == "0":
				return line
			case m[1] == "" || m[1] == " ":
				return field(strings.Fields(line), m[2])
			}
			return field(strings.Split(line, m[1]), m[2])
		}
	case program == "rev" && args == "":
		return func(line string) string {
			runes := []rune(line)
			slices.Reverse(runes)
			return string(runes)
		}
	case program == "tr" && trForm.MatchString(args) && args[0] != '\n':
		return strings.NewReplacer(args[:1], args[2:]).Replace
	}
	return nil
}

// field returns a field by its number, which counts from 1 or is NF for the last.
func field(parts []string, number string) string {
	n, _ := strconv.Atoi(number)
	if number == "NF" {
		n = len(parts)
	}
	if n < 1 || n > len(parts) {
		return ""
	}
	return parts[n-1]
}

func (sh *Shell) seq(args []string) bool {
	var numbers []int
	for _, arg := range args {
		n, err := strconv.Atoi(arg)
		if err != nil || n < 0 || n > 1<<30 {
			return false
		}
		numbers = append(numbers, n)
	}
	first, step := 1, 1
	if len(numbers) > 1 {
		first = numbers[0]
	}
	if len(numbers) > 2 {
		step = numbers[1]
	}
	if len(numbers) == 0 || len(numbers) > 3 || step == 0 {
		return false
	}
	if (numbers[len(numbers)-1]-first)/step >= source.MaxElements {
		sh.out.Write(sh.tooLarge()+"\n", sh.At)
		return true
	}
	for i := first; i <= numbers[len(numbers)-1]; i += step {
		sh.out.Write(strconv.Itoa(i)+"\n", sh.At)
	}
	return true
}
