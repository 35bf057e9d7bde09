package docgen

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios/internal/dictionary"
	"github.com/mqsim/mqsim/sim"
)

// Schema returns the JSON Schema (draft 2020-12) of a scenario, with which editors complete and validate files.
// It accepts more than the loader where validity depends on the rest of the file: versions, selectors, host names
// and sums of rates.
func (l *Language) Schema() []byte {
	defs := js{
		"duration":  spanText(`^0$|^-?([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$`, "a duration: 500ms, 10s, 2m"),
		"range":     spanText(`^0$|^([0-9.]+(ns|us|µs|ms|s|m|h))+( *\.\. *([0-9.]+(ns|us|µs|ms|s|m|h))+)?$`, "a time, or a range in which the seed picks one: 10s, 10s..12s"),
		"size":      text(`^[0-9.]+(B|kB|KB|KiB|MB|MiB|GB|GiB|TB|TiB)$`, "a size: 256B, 1KiB, 16MB"),
		"bandwidth": text(`^[0-9.]+(B|kB|KB|KiB|MB|MiB|GB|GiB|TB|TiB|[kKMG]bit)(/s)?$`, "a bandwidth: 16MB, 10Gbit"),
		"share":     text(`^[0-9.]+%$`, "a percentage: 25%"),
		"selector":  js{"type": "string", "description": dictionary.Keys.Meaning("selector")},
		"text":      js{"anyOf": []any{js{"type": "string"}, mappingOf(js{"en": str(""), "zh": str("")})}},
		"words":     listOfWords(),
		"rate":      rateSchema(),
		"network":   networkSchema(js{}),
		"disk":      diskSchema(),
		"cpu":       cpuSchema(),
		"operation": l.operationSchema(),
		"fault":     l.faultSchema(),
		"check":     checkSchema(),
		"stream":    l.streamSchema(),
		"entry":     l.entrySchema(l.Tables...),
	}
	for _, of := range append([][]*models.Table{l.Tables}, each(l.Tables)...) {
		for _, sec := range []models.Section{models.Broker, models.Topic, models.Queue, models.Policy} {
			defs[defName(sec, of)] = sectionSchema(sec, of)
		}
		defs[defName(models.ProducerSection, of)] = clientGroup(models.ProducerSection, of, nil)
		defs[defName(models.ConsumerSection, of)] = clientGroup(models.ConsumerSection, of, nil)
		if len(of) == 1 {
			defs["entry-"+of[0].Model] = l.entrySchema(of...)
		}
	}
	top := l.topSchema()
	top["$schema"] = "https://json-schema.org/draft/2020-12/schema"
	top["title"] = "mqsim scenario"
	top["$defs"] = defs
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", " ")
	if err := enc.Encode(top); err != nil {
		panic("docgen: cannot encode the schema: " + err.Error())
	}
	return b.Bytes()
}

func each(list []*models.Table) (out [][]*models.Table) {
	for i := range list {
		out = append(out, list[i:i+1])
	}
	return out
}

// defName is where the schema of a section in some models stands: all, or one.
func defName(sec models.Section, of []*models.Table) string {
	if len(of) == 1 {
		return sec.String() + "-" + of[0].Model
	}
	return sec.String()
}

// js is a piece of a schema.
type js = map[string]any

func ref(def string) js { return js{"$ref": "#/$defs/" + def} }

// text is a string of a certain form.
func text(pattern, doc string) js {
	return js{"type": "string", "pattern": pattern, "description": doc}
}

// spanText is a duration; YAML reads a plain 0 as a number, which is nought in every unit.
func spanText(pattern, doc string) js {
	return js{"anyOf": []any{js{"type": "string", "pattern": pattern}, js{"const": 0}}, "description": doc}
}

func str(doc string) js { return described(js{"type": "string"}, doc) }

func described(s js, doc string) js {
	if doc != "" {
		s["description"] = doc
	}
	return s
}

func oneOf(doc string, words ...string) js { return described(js{"enum": words}, doc) }

func integer(least, most int64) js { return js{"type": "integer", "minimum": least, "maximum": most} }

func boolean() js { return js{"type": "boolean"} }

func arrayOf(item js) js { return js{"type": "array", "items": item} }

func listOfWords() js {
	return arrayOf(js{"type": []string{"string", "number", "boolean"}})
}

// mappingOf is a mapping with these keys and the user's own x-*.
func mappingOf(props js, required ...string) js {
	for key, s := range props { // what an editor shows beside the key
		if s, ok := s.(js); ok && s["description"] == nil {
			described(s, cmp.Or(dictionary.ClientKeys.Meaning(key), dictionary.Keys.Meaning(key), dictionary.EntryKeys.Meaning(key), dictionary.FaultKeys.Meaning(key)))
		}
	}
	s := js{"type": "object", "properties": props, "patternProperties": js{"^x-": true}, "additionalProperties": false}
	if len(required) > 0 {
		s["required"] = required
	}
	return s
}

// hardwareKeys is the mapping of a hardware section, whose keys mean something else than the fault keys of the same name.
func hardwareKeys(section string, props js) js {
	for key, s := range props {
		described(s.(js), dictionary.HardwareKeys.Meaning(section+"."+key))
	}
	return mappingOf(props)
}

// linkSchema is a link between zones, with further keys.
func linkSchema(props js, required ...string) js {
	for key, def := range map[string]string{"latency": "duration", "jitter": "duration", "bandwidth": "bandwidth"} {
		props[key] = described(ref(def), dictionary.HardwareKeys.Meaning("network.betweenZones."+key))
	}
	return mappingOf(props, required...)
}

// zonesSchema is a list of zones, or a mapping from zones to their servers.
func zonesSchema() js {
	return js{"anyOf": []any{ref("words"), js{"type": "object", "patternProperties": js{"^x-": true},
		"additionalProperties": js{"anyOf": []any{ref("words"), js{"type": "null"}}}}}}
}

// networkSchema is the section network, with the keys that only the top level has.
func networkSchema(props js) js {
	props["latency"], props["jitter"] = ref("duration"), ref("duration")
	props["bandwidth"], props["clientBandwidth"] = ref("bandwidth"), ref("bandwidth")
	props["tls"] = js{"enum": sim.TLSNames()}
	return hardwareKeys("network", props)
}

func diskSchema() js {
	return hardwareKeys("disk", js{"write": ref("duration"), "fsync": ref("duration"), "bandwidth": ref("bandwidth"), "randomAccess": ref("duration"),
		"capacity": ref("size")})
}

func cpuSchema() js {
	speed := js{"type": "number", "minimum": 0.001, "maximum": 100}
	cores := js{"type": "number", "minimum": 0.001, "maximum": 256}
	return hardwareKeys("cpu", js{"cores": cores, "shared": boolean(), "memory": ref("size"), "speed": speed})
}

func (l *Language) topSchema() js {
	network := networkSchema(js{"betweenZones": linkSchema(js{}), "links": arrayOf(linkSchema(js{"between": ref("words")}, "between"))})
	boot := js{"os": ref("range")}
	systems := js{}
	for _, t := range l.Tables {
		boot[t.Model] = ref("range")
		systems[t.Model] = js{"if": js{"type": "object", "anyOf": []any{js{"required": []string{"model"}}, js{"required": []string{"like"}}}},
			"then": ref("entry"), "else": ref("entry-" + t.Model)}
	}
	props := js{
		"name": str("the name of the scenario"), "title": ref("text"), "lesson": ref("text"),
		"teaches": js{"type": "array", "items": js{"enum": l.Values["teaches"]}, "uniqueItems": true},
		"seeAlso": str(dictionary.Keys.Meaning("seeAlso")), "maxOtherSeeds": described(integer(0, 9), dictionary.Keys.Meaning("maxOtherSeeds")),
		"assumed": described(arrayOf(js{"enum": l.Values["assumed"]}), dictionary.Keys.Meaning("assumed")),
		"seed":    described(integer(0, 1<<62), dictionary.Keys.Meaning("seed")), "duration": ref("duration"),
		"warmup": ref("duration"), "drain": mappingOf(js{"quiet": ref("duration"), "limit": ref("duration")}),
		"slo": ref("duration"), "workload": l.workloadSchema(),
		"streams": arrayOf(ref("stream")), "hardware": oneOf(dictionary.Keys.Meaning("hardware"), l.Values["hardware"]...),
		"zones": zonesSchema(), "network": network, "disk": diskSchema(), "cpu": cpuSchema(), "boot": hardwareKeys("boot", boot),
		"systems": js{"type": "object", "properties": systems, "patternProperties": js{"^x-": true}, "minProperties": 1, "additionalProperties": ref("entry")},
		"setup":   arrayOf(ref("operation")), "operations": arrayOf(ref("operation")), "faults": arrayOf(ref("fault")),
		"expect": js{"type": "object", "patternProperties": js{"^x-": true}, "additionalProperties": arrayOf(ref("check"))},
	}
	props["only"] = ref("words")
	props["withoutFaults"] = ref("words")
	props["allowProblems"] = js{"type": "object", "patternProperties": js{"^x-": true}, "additionalProperties": arrayOf(oneOf("", impact.KindNames()...))}
	props["cases"] = js{"type": "object", "patternProperties": js{"^x-": true}, "minProperties": 1, "additionalProperties": l.caseSchema(props)}
	return mappingOf(props, "name", "duration", "systems")
}

// caseSchema is a case, given the keys of the top level. A key without a value removes that of the base.
func (l *Language) caseSchema(top js) js {
	byModel := js{}
	for _, t := range l.Tables {
		byModel[t.Model] = ref("entry-" + t.Model)
	}

	props := js{"show": oneOf("", l.Values["show"]...), "label": ref("text"), "onRequest": boolean(), "models": mappingOf(byModel)}
	for _, key := range l.CaseKeys {
		props[key] = js{"anyOf": []any{top[key], js{"type": "null"}}}
	}
	return mappingOf(props)
}

func (l *Language) workloadSchema() js {
	return mappingOf(js{"topics": integer(1, l.MaxStreams), "partitionsPerTopic": integer(1, l.MaxPartitions), "messageSize": ref("size"),
		"producersPerTopic": integer(0, l.MaxClients), "producerRate": ref("rate"), "consumersPerTopic": integer(0, l.MaxClients)})
}

func rateSchema() js {
	step := js{"anyOf": []any{js{"type": "number", "minimum": 0}, js{"const": "max"}, ref("bandwidth")}}
	return js{"anyOf": []any{step, arrayOf(mappingOf(js{"from": ref("duration"), "rate": step}, "from", "rate"))},
		"description": dictionary.Keys.Meaning("rate")}
}

func checkSchema() js {
	long := mappingOf(js{"check": str("METRIC[.PART] [of SCOPE] OP VALUE"), "during": str("steady, fault, recovery, or the name of a fault or operation"),
		"after": str("the name of a fault"), "because": ref("text"), "seed": described(integer(0, 1<<62), "the only seed on which it is checked")}, "check")
	return js{"anyOf": []any{str("METRIC[.PART] [of SCOPE] OP VALUE: lost == 0, failover in 12s..23s"), long}}
}

func (l *Language) whenSchema() js {
	events := slices.Clone(l.Events)
	for _, t := range l.Tables {
		for _, e := range t.Events {
			if !slices.Contains(events, e.Name) {
				events = append(events, e.Name)
			}
		}
	}
	return mappingOf(js{"event": oneOf("", events...), "host": str(""), "partition": str(""), "nth": integer(1, 1_000_000),
		"delay": ref("duration"), "after": str("the name of a fault")}, "event")
}

// faultSchema is a mapping with the keys of every fault and of every action, and for each action a rule that
// leaves only its own.
func (l *Language) faultSchema() js {
	props := js{
		"name": str(""), "at": ref("range"), "duration": ref("duration"), "every": ref("duration"), "times": integer(1, 10_000),
		"when": l.whenSchema(), "selector": ref("selector"), "mode": oneOf(dictionary.Keys.Meaning("mode"), faults.Modes()...),
		"value": integer(1, 1000), "stagger": described(ref("duration"), dictionary.Keys.Meaning("stagger")), "systems": ref("words"),
		"optional":  described(boolean(), dictionary.Keys.Meaning("optional")),
		"permanent": described(boolean(), dictionary.Keys.Meaning("permanent")), "boot": ref("range"),
		"models": arrayOf(oneOf("", l.modelNames()...)),
	}
	for key, s := range l.actionKeySchemas() {
		props[key] = s
	}
	var words, docs []string
	var rules []any
	for _, a := range l.Actions {
		words = append(words, a.Name)
		docs = append(docs, dictionary.Actions.Meaning(a.Name))
		rules = append(rules, onlyWith("action", a.Name, append(slices.Clone(l.FaultKeys), a.Keys...), a.Needs))
	}
	props["action"] = js{"enum": words, "enumDescriptions": docs}
	s := mappingOf(props, "action")
	s["allOf"] = rules
	s["oneOf"] = []any{js{"required": []string{"at"}}, js{"required": []string{"when"}}}
	return s
}

// onlyWith is the rule that with this word only these keys may stand, and some must.
func onlyWith(key, word string, keys, needs []string) js {
	then := js{"propertyNames": js{"anyOf": []any{js{"enum": keys}, js{"pattern": "^x-"}}}}
	if len(needs) > 0 {
		then["required"] = needs
	}
	return js{"if": js{"properties": js{key: js{"const": word}}, "required": []string{key}}, "then": then}
}

// actionKeySchemas are the keys of actions beside those of every fault.
func (l *Language) actionKeySchemas() js {
	sides := arrayOf(ref("selector"))
	return js{
		"process": str(""), "crash": oneOf("", l.Values["crash"]...),
		"between": js{"type": "array", "items": ref("selector"), "minItems": 2, "maxItems": 2},
		"groups":  js{"type": "array", "items": sides, "minItems": 2}, "shape": oneOf("", l.Values["shape"]...),
		"direction": oneOf("packets to or from the first side", l.Values["direction"]...), "port": oneOf("", l.Values["port"]...), "style": oneOf("", l.Values["style"]...),
		"clients": js{"anyOf": []any{js{"enum": l.Values["clients"]}, ref("words")}},
		"latency": ref("duration"), "jitter": ref("duration"),
		"percent": js{"anyOf": []any{js{"type": "number", "exclusiveMinimum": 0, "maximum": 100}, ref("share")}}, "rate": ref("bandwidth"),
		"ops": js{"type": "array", "items": js{"enum": l.Values["ops"]}, "minItems": 1, "uniqueItems": true}, "path": str("a path or a pattern: *.log, t0-0/*"),
		"factor": js{"type": "number", "exclusiveMinimum": 1, "maximum": 1_000_000}, "error": oneOf("", l.Values["error"]...),
		"disk": described(integer(0, 15), "the number of the disk, from 0 (default: all disks)"), "fill": ref("share"), "free": ref("size"), "used": ref("share"),
		"what": oneOf("", l.Values["what"]...), "offset": js{"anyOf": []any{integer(0, l.MaxBytes), js{"const": "random"}}}, "bytes": integer(1, 1<<30),
		"by": ref("duration"), "ppm": integer(-500_000, 500_000),
	}
}

func (l *Language) operationSchema() js {
	props := js{
		"name": str(""), "at": ref("range"), "when": l.whenSchema(), "selector": ref("selector"), "systems": ref("words"),
		"must": oneOf("", "succeed", "fail"), "models": arrayOf(oneOf("", l.modelNames()...)),
		"order": ref("words"), "wait": oneOf("", l.Values["wait"]...), "pause": ref("duration"), "settings": ref("broker"),
		"for": ref("duration"), "until": str("an event"), "pattern": str("a regular expression"), "definition": js{"type": "object"},
		"role": oneOf("", "ASYNC_MASTER", "SYNC_MASTER"), "took": ref("duration"), "group": str(""), "partition": str(""), "to": ref("words"),
		"queue": str(""), "node": str(""), "rate": ref("rate"),
		"topic": str("the name of a topic"), "partitions": integer(2, l.MaxPartitions), "throttle": ref("bandwidth"),
	}
	var words, docs []string
	var rules []any
	for _, o := range l.Operations {
		words = append(words, o.Name)
		docs = append(docs, dictionary.Operations.Meaning(o.Name))
		needs := slices.DeleteFunc(slices.Clone(o.Needs), func(k string) bool { return k == "node" })
		rules = append(rules, onlyWith("do", o.Name, append(slices.Clone(l.OperationKeys), o.Keys...), needs))
	}
	props["do"] = js{"enum": words, "enumDescriptions": docs}
	s := mappingOf(props, "do")
	s["allOf"] = rules
	return s
}

func (l *Language) streamSchema() js {
	return mappingOf(js{
		"name": str(""), "partitions": integer(1, l.MaxPartitions), "messageSize": ref("size"), "home": str("a host"), "assignment": assignmentSchema(),
		"topic": ref("topic"), "queue": ref("queue"), "policy": ref("policy"), "standsFor": integer(0, 1_000_000),
		"backlog":   mappingOf(js{"messages": integer(1, 100_000_000)}, "messages"),
		"producers": arrayOf(clientGroup(models.ProducerSection, l.Tables, js{"count": integer(1, l.MaxClients), "rate": ref("rate"), "to": ref("words")}, "rate")),
		"consumers": arrayOf(clientGroup(models.ConsumerSection, l.Tables, js{"count": integer(1, l.MaxClients)})),
	})
}

func assignmentSchema() js { return arrayOf(arrayOf(integer(0, 1000))) }

// clientGroup are the keys of producers or consumers: those of the language, those of the manuals, and more.
func clientGroup(sec models.Section, of []*models.Table, more js, required ...string) js {
	props := settingProps(sec, of)
	own := producerKeySchemas()
	if sec == models.ConsumerSection {
		own = consumerKeySchemas()
	}
	for _, m := range []js{own, more} {
		for key, s := range m {
			props[key] = s
		}
	}
	return withIdle(mappingOf(props, required...), sec, of)
}

func producerKeySchemas() js {
	return js{
		"at": str("the server it connects to first"), "stay": boolean(), "zone": str(""), "idleTimeout": ref("duration"),
		"reconnect": ref("duration"), "arrivals": oneOf("", "even", "poisson"),
		"maxInFlight": described(integer(1, 1_000_000), dictionary.Keys.Meaning("maxInFlight")), "send": oneOf("", "async", "sync", "oneway"),
		"missed": oneOf(dictionary.Keys.Meaning("missed"), "late", "drop"), "resend": oneOf(dictionary.Keys.Meaning("resend"), "never", "rejected", "unknown"),
		"requireSendOK": boolean(), "route": oneOf("", "client", "each"), "keys": integer(0, 1_000_000),
		"heartbeat": js{"anyOf": []any{ref("duration"), integer(0, 65_535)}},
		"declare":   oneOf("", "once", "reconnect", "passive", "never"),
	}
}

func consumerKeySchemas() js {
	return js{
		"at": str("the server it connects to first"), "stay": boolean(), "zone": str(""), "idleTimeout": ref("duration"),
		"group": str(""), "prefetch": integer(0, 65535), "reconnect": ref("duration"), "declare": oneOf("", "never", "reconnect"),
		"start": js{"anyOf": []any{ref("duration"), js{"const": "drain"}}}, "process": ref("duration"), "fail": ref("share"),
		"ack": oneOf("", "after", "before", "auto"), "orderly": boolean(), "poison": js{"anyOf": []any{ref("share"), ref("words")}},
	}
}

// entrySchema is a system entry of one model, or of any.
func (l *Language) entrySchema(of ...*models.Table) js {
	var versions []string
	var quirks []string
	for _, t := range of {
		for _, v := range t.Versions {
			versions = append(versions, v.Name)
		}
		for i := range t.Quirks {
			quirks = append(quirks, t.Quirks[i].Name, "-"+t.Quirks[i].Name)
		}
	}
	props := settingProps(models.Topology, of)
	for key, s := range (js{
		"model": oneOf("", l.modelNames()...), "like": described(str(""), dictionary.Keys.Meaning("like")),
		"version": js{"type": []string{"string", "number"}, "examples": versions}, "streams": arrayOf(ref("stream")), "boot": ref("range"),
		"home": js{"anyOf": []any{str("a host"), ref("words")}}, "assignment": assignmentSchema(), "controller": str("a host"), "zones": zonesSchema(),
		"hardware": oneOf("", l.Values["hardware"]...), "network": ref("network"), "disk": ref("disk"), "cpu": ref("cpu"),
		"hosts":  js{"type": "object", "additionalProperties": ref(defName(models.Broker, of))},
		"quirks": js{"type": "array", "items": js{"enum": quirks}}, "notSimulated": arrayOf(str("a setting")),
		"assumed": arrayOf(js{"enum": []string{"version"}}),
	}) {
		props[key] = s
	}
	for _, t := range of {
		for _, sec := range t.Sections {
			props[sec.String()] = ref(defName(sec, of))
		}
	}
	for key, s := range props { // a key without a value takes away what like: brought
		props[key] = js{"anyOf": []any{s, js{"type": "null"}}}
	}
	return js{"anyOf": []any{mappingOf(props), js{"type": "null"}}}
}

func sectionSchema(sec models.Section, of []*models.Table) js {
	s := mappingOf(settingProps(sec, of))
	if sec == models.Queue {
		delete(s, "patternProperties") // x-* are arguments of queues
	}
	return withIdle(s, sec, of)
}

// withIdle lets a section have the settings that its manual knows and that change nothing here.
func withIdle(s js, sec models.Section, of []*models.Table) js {
	var words []string
	for _, t := range of {
		for _, w := range t.Idle.Words(sec) {
			stem, open := strings.CutSuffix(w, "*")
			w = regexp.QuoteMeta(stem)
			if open {
				w += ".*"
			}
			words = append(words, w)
		}
	}
	if len(words) == 0 {
		return s
	}
	patterns := js{"^(" + strings.Join(words, "|") + ")$": true}
	if old, ok := s["patternProperties"].(js); ok {
		maps.Copy(patterns, old)
	}
	s["patternProperties"] = patterns
	return s
}

// settingProps are the settings of a section in some models; one that several have may be written for any.
func settingProps(sec models.Section, of []*models.Table) js {
	props := js{}
	for _, t := range of {
		for _, name := range t.NamesIn(sec) {
			set := t.Find(sec, name)
			s := settingSchema(t.Model, set)
			if set.Also != "" {
				props[set.Also] = s
			}
			if was, ok := props[name]; ok {
				s = js{"anyOf": []any{was, s}}
			}
			props[name] = s
		}
	}
	return props
}
