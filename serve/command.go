package serve

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Command is a fault or an operation for a served cluster. As text it is an action, hosts, and keys:
//
//	kill leader(orders-0) duration=10s
//	partition broker-1 direction=from port=replication when=isr-shrink
//	delay clients latency=200ms
//	restart brokers wait=in-sync
//
// Actions, selectors and keys are those of faults and operations in a scenario; at counts from now. A nested key is
// written with a dot (when.delay=1s), and when alone is when.event. There are four more actions: cut partitions hosts
// from everything, isolate from the other servers only; lose-ack breaks a connection in place of acknowledging the
// next stored write; heal ends faults.
//
// There are also four more keys. With during=KIND a fault waits for the next such request to or from its hosts, by
// default the brokers, and hits that host while the request is in flight; with before=KIND, before the request leaves
// its client. With hold=DURATION, the first commit or ack only holds back the deliveries to its client, and the fault waits
// for the next one after that time. Faults with after=recovery start one at a time, each when all servers have booted and
// all replicas are in sync.
type Command struct {
	Do string `json:"do"` // one of Actions
	// Hosts are names of servers or clients, or roles such as leader(orders-0). heal without hosts ends all faults.
	Hosts []string          `json:"hosts"`
	With  map[string]string `json:"with,omitempty"` // the keys
}

// The actions that the scenario language does not have.
const (
	cut     = "cut"
	isolate = "isolate"
	loseAck = "lose-ack"
	heal    = "heal"
)

// Orders returns the most common actions, which need no keys.
func Orders() []string { return []string{"kill", "stop", "pause", "power-loss", cut, isolate, heal} }

// Actions returns all values of Command.Do.
func Actions() []string {
	return sliceutil.AppendNew(append(Orders(), loseAck), append(scenarios.ActionNames(), scenarios.OperationNames()...)...)
}

// ParseCommand reads the text of a command. Its keys are checked when a cluster receives it.
func ParseCommand(text string) (Command, error) {
	c, err := parseCommand(text)
	switch {
	case err != nil:
	case c.hasStrayCredential():
		err = i18n.Errorf("a credential is valid only as settings.NAME=VALUE or definition.NAME=VALUE, without spaces")
	case !slices.Contains(Actions(), c.Do):
		err = i18n.Errorf("unknown action %q; the available actions are %s", c.Do, strings.Join(Actions(), ", "))
	}
	if err != nil {
		return Command{}, &runner.InputError{Err: err}
	}
	return c, nil
}

// hasStrayCredential reports whether a credential is where String does not replace it. Errors and recordings would repeat it.
func (c Command) hasStrayCredential() bool {
	for key, value := range c.With { //mqsim:unordered any of them
		isFreeText := key == "pattern" || key == "path"
		if !isFreeText && !isSetting(key) && credential.IsMentioned(key+"="+value) {
			return true
		}
	}
	return credential.IsMentioned(c.Do + " " + strings.Join(c.Hosts, " "))
}

func isSetting(key string) bool {
	return strings.HasPrefix(key, "settings.") || strings.HasPrefix(key, "definition.")
}

var keyName = regexp.MustCompile(`^[a-zA-Z][a-zA-Z0-9._-]*$`)

func parseCommand(text string) (c Command, err error) {
	depth := 0
	words := strings.Fields(strings.Map(func(r rune) rune { // spaces inside brackets separate nothing
		switch {
		case r == '(' || r == '[':
			depth++
		case r == ')' || r == ']':
			depth--
		case depth > 0 && unicode.IsSpace(r):
			return -1
		}
		return r
	}, text))
	for i, word := range words {
		key, value, isKey := strings.Cut(word, "=")
		switch _, twice := c.With[key]; {
		case i == 0:
			c.Do = word
		case !isKey:
			c.Hosts = append(c.Hosts, word)
		case !keyName.MatchString(key) || value == "":
			return c, i18n.Errorf("%q: want KEY=VALUE", credential.RedactMessage(word))
		case twice:
			return c, i18n.Errorf("%s is given twice", key)
		case c.With == nil:
			c.With = map[string]string{key: value}
		default:
			c.With[key] = value
		}
	}
	return c, nil
}

// String returns the text that ParseCommand reads, without credentials.
func (c Command) String() string {
	words := append([]string{c.Do}, c.Hosts...)
	for _, key := range slices.Sorted(maps.Keys(c.With)) {
		value := c.With[key]
		if isSetting(key) && credential.IsSetting(key, value) {
			value = credential.Redacted
		}
		words = append(words, key+"="+value)
	}
	return strings.Join(words, " ")
}

// check finds the errors that do not depend on the cluster.
func (c Command) check() error {
	parsed, err := ParseCommand(c.String())
	switch {
	case err != nil:
		return err
	case parsed.Do == heal && len(parsed.With) > 0:
		err = i18n.Errorf("`heal` takes no parameters")
	case len(parsed.Hosts) == 0 && slices.Contains(c.Hosts, ""):
		err = i18n.Errorf("a host name is empty")
	}
	for _, key := range []string{"action", "do", "selector", "systems", "models", "permanent", "must"} {
		if _, ok := parsed.With[key]; ok {
			err = i18n.Errorf("the key %s is valid only in a scenario file", key)
		}
	}
	if err != nil {
		return &runner.InputError{Err: err}
	}
	return nil
}

// isOperation reports whether the command is an operator's action rather than a fault.
func (c Command) isOperation() bool {
	return slices.Contains(scenarios.OperationNames(), c.Do) && !slices.Contains(scenarios.ActionNames(), c.Do)
}

// entry returns the command as an entry of a scenario's faults or operations, in YAML.
func (c Command) entry() []byte {
	keys := map[string]string{"action": c.Do, "selector": strings.Join(c.Hosts, "+"), "at": "0s"}
	if c.Request() != "" {
		keys["selector"] = cmp.Or(keys["selector"], "brokers")
	}
	switch {
	case c.Do == cut:
		keys["action"], keys["clients"] = "partition", "majority"
	case c.Do == isolate:
		keys["action"] = "partition"
	case c.Do == loseAck: // it has the keys of a fault without keys of its own
		keys["action"], keys["selector"] = "pause", cmp.Or(keys["selector"], "brokers")
	case c.isOperation():
		keys["action"], keys["do"] = "", c.Do
	}
	nested := map[string][]string{}
	for _, key := range slices.Sorted(maps.Keys(c.With)) {
		outer, inner, dotted := strings.Cut(key, ".")
		switch {
		case outer == "when":
			keys["at"] = c.With["at"]
			if !dotted {
				inner = "event"
			}
		case c.isOperation() && key == "optional", !c.isOperation() && slices.Contains(triggerKeys, key):
			continue
		case !dotted:
			keys[key] = c.With[key]
			continue
		}
		nested[outer] = append(nested[outer], inner+": "+yamlValue(inner, c.With[key]))
	}
	var lines []string
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if keys[key] != "" {
			lines = append(lines, key+": "+yamlValue(key, keys[key]))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(nested)) {
		lines = append(lines, key+": {"+strings.Join(nested[key], ", ")+"}")
	}
	return []byte(strings.Join(lines, "\n"))
}

var plainValue = regexp.MustCompile(`^-?[a-zA-Z0-9][a-zA-Z0-9._%+()-]*$`)

// yamlValue quotes a value where YAML needs that. The brackets of a list may be left out.
func yamlValue(key, value string) string {
	isList := slices.Contains([]string{"between", "ops", "order", "to"}, key) ||
		(key == "clients" && value != "majority" && value != "reach-all")
	switch {
	case strings.HasPrefix(value, "[") && key != "path" && key != "pattern":
		return value
	case isList:
		return "[" + value + "]"
	case plainValue.MatchString(value):
		return value
	}
	return strconv.Quote(value)
}
