package tables

import (
	"bytes"
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Matches are the values of x-match, which says how a binding of a headers exchange looks at a message
// (rabbit_exchange_type_headers.erl). Headers whose names begin with x- count with the last two alone.
var Matches = []string{"all", "any", "all-with-x", "any-with-x"}

// headersMatch compares the arguments of a binding with the headers of a message. One without a value asks for a header of that
// name alone. Without anything to compare all is true and any is false.
func headersMatch(args, headers wire.Table) bool {
	how, _ := args.Find("x-match")
	any := strings.HasPrefix(how.Text(), "any")
	for _, want := range args {
		if want.Key == "x-match" || (strings.HasPrefix(want.Key, "x-") && !strings.HasSuffix(how.Text(), "-with-x")) {
			continue
		}
		have, ok := headers.Find(want.Key)
		if ok = ok && (want.Kind == 'V' || sameValue(want, have)); ok == any {
			return any
		}
	}
	return !any
}

// sameValue compares values as Erlang does, which knows neither the widths of numbers nor kinds of text.
func sameValue(a, b wire.Field) bool {
	if x, ok := a.Number(); ok && a.Kind != 't' && b.Kind != 't' {
		y, ok := b.Number()
		return ok && x == y
	}
	text := func(f wire.Field) bool { return f.Kind == 'S' || f.Kind == 'x' }
	return (a.Kind == b.Kind || (text(a) && text(b))) && bytes.Equal(a.Value, b.Value)
}
