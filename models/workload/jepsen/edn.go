package jepsen

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
)

// keys are the numbers of partitions and queues: Jepsen's keys are integers. A message of which nobody knows the queue has the
// number of its stream behind them.
func (x *Run) keys() map[string]int {
	h, keys := x.History, map[string]int{}
	for i, p := range h.Parts() {
		keys[p.Name] = i
	}
	for i, s := range h.Streams {
		if _, has := keys[s.Name]; !has {
			keys[s.Name] = len(h.Parts()) + i
		}
	}
	return keys
}

// edn writes the line as Jepsen's history.edn has it: words are keywords, keys integers.
func (l *Line) edn(b *bytes.Buffer, keys map[string]int) {
	text := func(key, value string) {
		if value != "" {
			quoted, _ := json.Marshal(value) // of its escapes EDN knows all
			b.WriteString(", " + key + " ")
			b.Write(quoted)
		}
	}
	b.WriteString("{:process " + strconv.Itoa(l.Process) + ", :type :" + l.Type + ", :f :" + l.F + ", :value ")
	switch v := l.Value.(type) {
	case []string:
		ednList(b, v, func(key string) { b.WriteString(strconv.Itoa(keys[key])) })
	case [][]any:
		ednList(b, v, func(op []any) {
			b.WriteString("[:" + op[0].(string))
			for _, arg := range op[1:] {
				b.WriteByte(' ')
				ednValue(b, arg, keys)
			}
			b.WriteByte(']')
		})
	}
	b.WriteString(", :time " + strconv.FormatInt(int64(l.Time), 10))
	text(":system", l.System)
	b.WriteString(", :seed " + strconv.FormatUint(l.Seed, 10))
	text(":case", l.Case)
	text(":client", l.Client)
	text(":message", l.Message)
	text(":status", l.Status)
	b.WriteString("}\n")
}

func ednValue(b *bytes.Buffer, v any, keys map[string]int) {
	switch v := v.(type) {
	case string:
		b.WriteString(strconv.Itoa(keys[v]))
	case int64:
		b.WriteString(strconv.FormatInt(v, 10))
	case uint64:
		b.WriteString(strconv.FormatUint(v, 10))
	case nil:
		b.WriteString("nil")
	case []any:
		ednList(b, v, func(x any) { ednValue(b, x, keys) })
	case received:
		b.WriteByte('{')
		for i, key := range slices.SortedFunc(maps.Keys(v), func(a, b string) int { return keys[a] - keys[b] }) {
			if i > 0 {
				b.WriteString(", ")
			}
			b.WriteString(strconv.Itoa(keys[key]) + " ")
			ednList(b, v[key], func(pair []any) { ednValue(b, pair, keys) })
		}
		b.WriteByte('}')
	}
}

func ednList[T any](b *bytes.Buffer, list []T, write func(T)) {
	b.WriteByte('[')
	for i, x := range list {
		if i > 0 {
			b.WriteByte(' ')
		}
		write(x)
	}
	b.WriteByte(']')
}
