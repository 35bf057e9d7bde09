package play

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// rewrite returns the text of a scenario with the edits of a request. The user's own expectations judge the changed scenario too,
// whereas those of a built-in one describe it as it was.
func rewrite(r *Request, s scenarios.Entry, isOwn bool) ([]byte, error) {
	shared, own, err := changes(r, s)
	if err != nil {
		return nil, err
	}
	shared.KeepExpect, own.KeepExpect = isOwn, isOwn
	if len(own.Detach) > 0 { // a fault may name a host that only a system's own setting adds
		shared.Faults, own.Faults = nil, shared.Faults
	}

	text, problems := scenarios.Rewrite(s.File, s.Data, shared)
	if len(problems) == 0 && len(own.Detach) > 0 {
		text, problems = scenarios.Rewrite(s.File, text, own)
	}
	if len(problems) > 0 {
		return nil, problems
	}
	return text, nil
}

// changes turns edits into what the scenario language says. Those of one system alone come after all others, and apply to
// the scenario as those have left it.
func changes(r *Request, s scenarios.Entry) (shared, own scenarios.Changes, err error) {
	if r.YAML == "" {
		shared.Name = "my-" + s.Name
	}
	if r.Advice { // so that a fix names the streams of its system
		own.Detach, own.OwnStreams = slices.Clone(r.Systems), slices.Clone(r.Systems)
		shared.KeepAllowed, own.KeepAllowed = true, true // fixes are ranked as mqsim run ranks them
	}
	before := strings.Count(string(s.Data), "name: "+faultName) // of a copy that is changed again
	for i := range r.Edits {
		switch e := &r.Edits[i]; {
		case (e.Set == nil) == (e.Fault == nil):
			err = i18n.Errorf("change %d is neither a fault nor a setting", i+1)
		case e.Fault != nil:
			var keys []scenarios.Key
			keys, err = fault(r, e, before+len(shared.Faults)+1)
			shared.Faults = append(shared.Faults, keys)
		case e.Alone && e.System != "":
			own.Detach = append(own.Detach, e.System)
			if strings.HasPrefix(e.Set.Key, "streams[") {
				own.OwnStreams = append(own.OwnStreams, e.System)
			}
			err = addSetting(&own, e)
		default:
			err = addSetting(&shared, e)
		}
		if err != nil {
			break
		}
	}
	return shared, own, err
}

func addSetting(c *scenarios.Changes, e *Edit) error {
	path := e.Set.Key
	if e.System != "" {
		path = e.System + "." + path
	}
	value, err := valueOf(e.Set.Value)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	c.Set = append(c.Set, path+"="+value)
	return nil
}

// valueOf writes a value of JSON as YAML on one line.
func valueOf(v any) (string, error) {
	if s, ok := v.(string); ok && !strings.ContainsAny(s, "\n\r") {
		return s, nil // as typed: "all", "2", "[1, 2]"
	}
	text, err := inYAML(v)
	if err != nil || strings.Contains(text, "\n") {
		return "", i18n.Errorf("a value must be a word, a number or a short list")
	}
	return text, nil
}

func inYAML(v any) (string, error) {
	if f, ok := v.(float64); ok {
		return strconv.FormatFloat(f, 'f', -1, 64), nil // without an exponent
	}
	var n yaml.Node
	if err := n.Encode(v); err != nil {
		return "", err
	}
	for _, x := range append([]*yaml.Node{&n}, n.Content...) {
		if x.Kind != yaml.ScalarNode {
			x.Style = yaml.FlowStyle
		}
	}
	text, err := yaml.Marshal(&n)
	return strings.TrimSuffix(string(text), "\n"), err
}

// faultName begins the names of faults that somebody clicked.
const faultName = "mine-"

// fault is an entry of faults. What the page says in its own words (target, peer, for, one_way) becomes the language's; other keys
// are the language's already.
func fault(r *Request, e *Edit, number int) ([]scenarios.Key, error) {
	f := maps.Clone(e.Fault)
	take := func(key string) any {
		v := f[key]
		delete(f, key)
		return v
	}
	keys := []scenarios.Key{{Name: "name", Value: faultName + strconv.Itoa(number)}}
	add := func(key string, v any) error {
		text, err := inYAML(v)
		keys = append(keys, scenarios.Key{Name: key, Value: text})
		return err
	}
	at, ok := take("at").(float64)
	if !ok {
		return nil, i18n.Errorf("fault %d: `at` must be a number of seconds from the start", number)
	}
	action, _ := take("action").(string)
	target, _ := take("target").(string)
	peer, _ := take("peer").(string)
	oneWay, _ := take("one_way").(bool)
	if action == "" || target == "" {
		return nil, i18n.Errorf("fault %d: an action and a target are required", number)
	}
	var err error
	put := func(key string, v any) {
		if err == nil {
			err = add(key, v)
		}
	}
	put("at", seconds(at))
	if long := take("for"); long != nil {
		s, ok := long.(float64)
		if !ok {
			return nil, i18n.Errorf("fault %d: `for` must be a number of seconds, or null", number)
		}
		put("duration", seconds(s))
	}
	put("action", action)
	if peer == "" {
		put("selector", target)
	} else {
		put("between", []string{target, peer})
	}
	if action == "partition" && peer == "" && f["clients"] == nil {
		put("clients", "majority") // a machine without network reaches nobody
	}
	if oneWay {
		put("direction", "from")
	}
	for _, key := range slices.Sorted(maps.Keys(f)) {
		if key != "systems" && key != "models" && key != "name" {
			put(key, f[key])
		}
	}
	systems := r.Systems // others may not have the target
	if e.System != "" {
		systems = []string{e.System}
	}
	if len(systems) > 0 {
		put("systems", systems)
	}
	return keys, err
}

// seconds writes a time with at most a millisecond's precision.
func seconds(s float64) string {
	return strconv.FormatFloat(math.Round(s*1000)/1000, 'f', -1, 64) + "s"
}
