package scenarios

import (
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// ReadEntry reads one entry of faults or of operations for a running cluster with external clients. The entry is an
// operation if it has the key do. clients are the names of the connected clients; the word clients selects them all.
// Topics, queues and groups are not checked, because clients create them. Exactly one of the results is not nil.
func (s *System) ReadEntry(entry []byte, clients []string) (*faults.Spec, *faults.Operation, Problems) {
	served := *s
	served.external = map[string]bool{faults.AllClients: true}
	for _, name := range clients {
		served.external[name] = true
	}
	d := &decoder{sources: []source{newSource("fault", entry)}}
	root := parseYAML(0, entry, func(at models.Pos, path string, text i18n.Text) { d.fail(at, path, "%s", text) })
	o := d.object(root, "")
	if o == nil {
		return nil, nil, sorted(d.problems)
	}
	c := &schedule{d: d, systems: []*System{&served}, names: []string{s.Name}, specs: map[string][]string{},
		wants: func(string) bool { return true }, findModel: func(string) string { return s.Model }}
	if o.has("do") {
		if op, _ := c.operation(o, 0, false); len(d.problems) == 0 {
			return nil, &op, nil
		}
	} else if f, _ := c.fault(o, 0); len(d.problems) == 0 {
		return &f, nil, nil
	}
	return nil, nil, sorted(d.problems)
}

// OperationNames lists the operations that act on servers.
func OperationNames() []string {
	var names []string
	for _, o := range operations {
		if o.on != onClients && o.name != "wait" {
			names = append(names, o.name)
		}
	}
	return names
}
