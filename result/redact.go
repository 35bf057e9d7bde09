package result

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
)

// Redact removes the credentials that files from before 0.8.0 have. Read calls it.
func (f *File) Redact() {
	f.Set = credential.RedactArguments(f.Set)

	repeated := map[string]string{} // how sentences and names repeat a credential, and what replaces that
	for i := range f.Scenarios {
		s := &f.Scenarios[i]
		for key, value := range s.Keys { //mqsim:unordered into a map
			if credential.IsAt(key, value) {
				name := key[strings.LastIndexByte(key, '.')+1:]
				repeated[name+"="+value] = name + "=" + credential.Redacted
				s.HadCredentials = true
				delete(s.Keys, key)
			}
		}
	}
	if f.Vary != nil {
		values := slices.Clone(f.Vary.Values)
		f.Vary.Redact()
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

// Redact removes the credentials from the values. If the key itself is one, they are numbered.
func (v *Variation) Redact() {
	for i, value := range v.Values {
		v.Values[i] = strings.TrimPrefix(credential.RedactArgument(v.Path+"="+value), v.Path+"=")
		if v.Values[i] == credential.Redacted {
			v.Values[i] += "-" + strconv.Itoa(i+1)
		}
	}
}
