package translations

import (
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

const jsString = `'((?:[^'\\\n]|\\.)*)'`

// jsCall matches say('…', msg('…' and plural(n, '…', '…'. ESLint makes sure that messages are written so: as single
// literals in single quotes.
var jsCall = regexp.MustCompile(`\b(?:(?:say|msg)\(\s*` + jsString + `|plural\([^']+,\s*` + jsString + `,\s*` + jsString + `)`)

var jsEscapes = strings.NewReplacer(`\'`, `'`, `\n`, "\n", `\\`, `\`)

// JavaScript returns the messages in the JavaScript files of a folder.
func JavaScript(dir string) ([]Message, error) {
	names, err := filepath.Glob(filepath.Join(dir, "*.js"))
	if err != nil {
		return nil, err
	}
	var found []Message
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		code := string(data)
		for _, at := range jsCall.FindAllStringIndex(code, -1) {
			m := jsCall.FindStringSubmatch(code[at[0]:at[1]])
			found = append(found, Message{
				ID: jsEscapes.Replace(m[1] + m[2]), Plural: jsEscapes.Replace(m[3]), Args: -1,
				At: token.Position{Filename: name, Line: 1 + strings.Count(code[:at[0]], "\n")},
			})
		}
	}
	return found, nil
}
