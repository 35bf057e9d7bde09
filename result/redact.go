package result

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
)

// Redact removes the credentials that files from before 0.8.0 have, and hides the values that a rule covers, which files from
// before 0.9.0 have. Read removes only the credentials.
func (f *File) Redact(rule credential.Rule) {
	f.Set = rule.HideArguments(f.Set)

	repeated := map[string]string{} // how sentences and names repeat a credential, and what replaces that
	for i := range f.Scenarios {
		s := &f.Scenarios[i]
		for key, value := range s.Keys { //mqsim:unordered into a map
			switch {
			case credential.IsAt(key, value):
				delete(s.Keys, key)
			case value != credential.Hidden && rule.HidesAt(key, value):
				s.Keys[key] = credential.Hidden
			default:
				continue
			}

			name := key[strings.LastIndexByte(key, '.')+1:]
			repeated[name+"="+value] = name + "=" + cmp.Or(s.Keys[key], credential.Redacted)
			s.HadCredentials = true
		}
	}
	if f.Vary != nil {
		values := slices.Clone(f.Vary.Values)
		f.Vary.Redact(rule)
		for i, value := range values {
			if value != f.Vary.Values[i] {
				repeated[VariantName("", value)] = VariantName("", f.Vary.Values[i])
			}
		}
	}

	var oldNew []string
	for _, old := range slices.Backward(slices.Sorted(maps.Keys(repeated))) { // a text comes before its prefixes
		oldNew = append(oldNew, old, repeated[old])
	}
	if len(oldNew) > 0 {
		makePlain(reflect.ValueOf(f.Results), strings.NewReplacer(oldNew...).Replace)
	}
}

// Redact removes the credentials from the values, and hides what a rule covers. If nothing is left of them, they are numbered.
func (v *Variation) Redact(rule credential.Rule) {
	for i, value := range v.Values {
		v.Values[i] = strings.TrimPrefix(rule.HideArgument(v.Path+"="+value), v.Path+"=")
		if v.Values[i] == credential.Redacted || v.Values[i] == credential.Hidden {
			v.Values[i] += "-" + strconv.Itoa(i+1)
		}
	}
}
