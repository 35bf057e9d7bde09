package blocker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Rule is one way in which a client comes to wait or a message comes to harm. It is declared once, in a Table.
type Rule struct {
	// ID is the rule's stable name, such as kafka.session-not-expired. Table.Add puts the table's name in front.
	ID string
	// Kind is empty for a rule that only says what follows from another cause, whose kind it then has.
	Kind   Kind
	Traits Traits
	// Role lets shared code find the rule in the table of whichever model runs.
	Role Role
	// Setting is the key of the setting that decides, if that is always the same one. See Cause.Under.
	Setting string
	// When is the value that Setting must have for the rule to apply; empty if any will do.
	When string
	// Explains limits a rule with a role to the harms with these errors or lines of the guarantee table (Harm.By).
	Explains []string
	// Quirk names the known defect that the rule describes.
	Quirk string
	// Source says where the broker's rule is written down.
	Source string
	// Params names the arguments of Msg, as in "CAUSE BROKER".
	Params string
	// Msg is a lower-case clause. That of a wait is in the present tense. It names no partition, since it may be reported
	// for several, and no figure that changes while the condition lasts.
	Msg i18n.Msg
	// Doc describes a rule whose message only quotes another table.
	Doc i18n.Msg
}

// Traits are the properties of a rule that decisions depend on. A cause also has those of the cause behind it.
type Traits uint32

// The traits.
const (
	Selective  Traits = 1 << iota // it delays single messages, while others of the same partition pass
	Stalled                       // a disk is not merely slow, but completes no I/O
	Exited                        // a server is down because its program has ended by itself
	Booting                       // a server's machine boots
	Lossy                         // a link loses packets
	Unowned                       // no member of the group reads the partition, although none has failed
	Rejects                       // the broker refuses sends at once, which leaves no doubt about them
	Sheds                         // the broker refuses some sends because of the cause behind it, which delays the others
	NamesFault                    // its message says what has failed, although its kind does not
	Saturation                    // its message says that a resource is saturated
	Paces                         // a setting of the producer caps its rate, although no resource is saturated
	Connective                    // the rule only joins causes, so a reason is named after the first of those
)

// Role is a situation that shared code recognises, and that each model may have a rule for.
type Role string

// Describe returns the rule's message with the names of its parameters in place of arguments.
func (r *Rule) Describe() i18n.Text {
	if r.Doc != "" {
		return r.Doc.Text()
	}
	var names []any
	for name := range strings.FieldsSeq(r.Params) {
		names = append(names, name)
	}
	return i18n.Textf(r.Msg, names...)
}

// Explain returns what mqsim explain prints for the rule, in "en" or "zh".
func (r *Rule) Explain(lang string) string {
	lines := []string{i18n.Sprintf(lang, "%s: a cause in reports", r.ID), r.Describe().In(lang)}
	add := func(format i18n.Msg, value string) {
		if value != "" {
			lines = append(lines, i18n.Sprintf(lang, format, value))
		}
	}
	if r.Doc == "" {
		add("filled in from the run: %s", strings.ReplaceAll(r.Params, " ", ", "))
	}
	add("kind: %s", string(r.Kind))
	add("setting: %s", r.Setting)
	add("source: %s", r.Source)
	return strings.Join(lines, "\n")
}

// setting returns the section and the name of the rule's setting.
func (r *Rule) setting() (models.Section, string) {
	prefix, name, _ := strings.Cut(r.Setting, ".")
	for section := range models.NumSections {
		if section.String() == prefix {
			return section, name
		}
	}
	return models.Topology, r.Setting
}

// Duration returns the value of the rule's setting, which is a time.
func (r *Rule) Duration(set *models.Resolved) sim.Time { return set.Time(r.setting()) }

// Table holds the rules of one model or package. Tables are filled while packages are initialised.
type Table struct {
	name    string
	roles   map[Role]*Rule
	dialect Dialect
}

// declared has the rules of all tables, sorted by ID.
var declared []*Rule

// NewTable returns an empty table. Its name begins the IDs of its rules.
func NewTable(name string) *Table { return &Table{name: name, roles: map[Role]*Rule{}} }

// Add declares a rule. It panics if the ID or the role is taken.
func (t *Table) Add(r Rule) *Rule {
	r.ID = t.name + "." + r.ID
	i, taken := position(r.ID)
	if taken || t.roles[r.Role] != nil {
		panic("blocker: the ID or role of " + r.ID + " is declared twice")
	}
	declared = slices.Insert(declared, i, &r)
	if r.Role != "" {
		t.roles[r.Role] = &r
	}
	return &r
}

// For returns the rule for a role, or nil. The table may be nil.
func (t *Table) For(role Role) *Rule {
	if t == nil {
		return nil
	}
	return t.roles[role]
}

// TableOf returns the table of a cluster's model, or nil if it has none.
func TableOf(cluster any) *Table {
	if c, ok := cluster.(interface{ RuleTable() *Table }); ok {
		return c.RuleTable()
	}
	return nil
}

// Lookup returns the rule with an ID, or nil.
func Lookup(id string) *Rule {
	if i, found := position(id); found {
		return declared[i]
	}
	return nil
}

// Rules returns the rules of all tables, sorted by ID.
func Rules() []*Rule { return slices.Clone(declared) }

func position(id string) (int, bool) {
	return slices.BinarySearchFunc(declared, id, func(r *Rule, id string) int { return cmp.Compare(r.ID, id) })
}
