package output

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"regexp"
)

// Kind is what a file holds: the name of a format, or with JSON the schema. Files of the same kind replace each other, also
// those that older versions wrote.
type Kind string

// JSONSchema is the kind of the schema of scenarios, whose JSON has a title instead of a schema of mqsim.
const JSONSchema Kind = "mqsim scenario"

// mark is how a text of a format begins, and how its last line does: patterns. What somebody has written below a report is no
// report any more.
type mark struct{ begin, last string }

const (
	noResults   = interrupted + `(No results\.|没有结果。)\n`
	interrupted = `((\S+ )?(INTERRUPTED|已中断).*\n\n)?`
	runEnd      = `Reproduce:|复现：|重现:|See also:|另见：|  |\d+ (scenarios|个场景)`
	question    = `How long are clients down\?|How many acknowledged messages never|(Top rate|Rate)( \(|\n)|客户端中断多久|多少条已确认的消息|(最大)?吞吐量(（|\n)`
	cluster     = `\d+ (个 ?)?(broker|node|master|节点)`
	verdict     = `\d+ findings?: |Nothing found|No verdict|Verdicts on |发现 \d+ 个|\S*(没有|未)发现问题|无法..结论|\d+ 个集群的结论`
	auditEnd    = `(Assumed|More|假设|更多)(: |：)`
	headline    = `(OK|REGRESSION|INCOMPARABLE|INCOMPLETE|DIFFERENT|(LOSS|DUPLICATES) ALLOWED): |(通过|退化|不可比较|不一致|可能丢消息)（[\w ]+）：|(不完整|允许重复)：`
)

var marks = map[Kind][]mark{
	"table": {
		{`(.*\n){1,30}((.*(, |，))?(seeds? \d|种子 \d)|The table (covers|and the text) |Ranges cover |表格(涵盖|和正文)|范围覆盖)`, runEnd},
		{`.*\n(.*\n){0,3}.*mqsim\s[\d.]+(\s|。)(.*\n)+(One cell:|查看一格：) mqsim run `, `One cell:|查看一格：|` + runEnd}, // a matrix, up to 280b79d5
		{interrupted + `((.+\n){1,3}\n)?(` + question + `)`, `(Causes:|原因：) mqsim run |` + runEnd},
		{noResults, ``},
		{`mqsim capacity:\s`, `Method: |方法：`},
		{`mqsim verify:\s`, `  `},
		{`mqsim serve: \d+`, `  |mqsim serve: `},
		{`.* what if .*=`, `  |.*, seed \d+`},
		{interrupted + `\S.*\n\n(system|系统) +(runs|运行|运行次数) `, `No |没有|所有运行|(kafka|rocketmq|rabbitmq)? `}, // sweep, merge
		{interrupted + `(No run was|没有一次)`, ``},
		{`(\S+ (changed: |已改变：|有改动：).*\n)*(` + headline + `)`, `  |` + headline}, // compare
		{`\w+/\w+(, |，)\d+ (CPUs|个 CPU)`, `  |\w+/\w+(, |，)`},                    // bench
		{`.*(: |：)` + cluster, `(Assumed|假设)(: |：)|  `},                          // audit, up to 42acb646
		{`(` + verdict + `)(.*\n)+?.*(: |：)`, auditEnd + `|  `},                  // audit
	},
	"markdown": {
		{interrupted + `(## (✅|❌|⚠️|🔶).*\n(.*\n)*?)?(<details><summary>|### )(✅|❌|⚠️|🔶).*\n(.*\n)*?\| (system|系统|seconds down|中断秒数|) +\|`, "```|</details>"},
		{noResults, ``},
		{interrupted + `## .*\n\n\| (system|系统) +\| (runs|运行|运行次数) `, `No |没有|所有运行|\| (kafka|rocketmq|rabbitmq)? `},
		{interrupted + `(No run was|没有一次)`, ``},
		{`### mqsim capacity`, `Method\\?: |方法：`},
		{`### (✅|❌|⚠️) mqsim compare`, `\d+ runs? compared|比较了|- |\| |</details>|    \S+ \S.*(=| removed)`},
		{`(- (` + verdict + `)(.+\n)+\n)?## .*\n\n(\*\*.*\n\n)?` + cluster, `- ` + auditEnd},
		{`- (No verdict on these|无法..结论，)`, `  - `}, // an audit in which mqsim failed on every deployment
	},
	"html": {
		{`<!doctype html>\n<html lang="\w+">\n<head>\n(<meta .*>\n)+<link rel="icon" href="data:,">\n<title>mqsim`, `</html>`},
		{`<!doctype html>\n<html lang="\w+"><meta charset="utf-8">(<meta .*>)?<title>mqsim (sweep|audit|capacity)</title>`, `</html>`},
	},
	"csv":              {{`scenario,system,model,seed,verdict,`, `.*,.*,`}},
	"ndjson":           {{`\{"t":[^,]*,"action":"`, `\{"t":`}},
	"junit":            {{`<\?xml .*\n<testsuites name="mqsim"`, `(<testsuites .*)?</testsuites>`}},
	"sarif":            {{`\{\s*"\$schema": .*sarif.*\n(.*\n){1,6}\s*"name": "mqsim audit"`, `\}`}},
	"bench":            {{`mqsim-version: `, `Benchmark|Unit |# `}, {`goos: .*\ngoarch: .*\npkg: github.com/mqsim/mqsim/lab`, `Benchmark|pkg: `}},
	"benchmark-action": {{`\[\s*(\]|\{\s*"name": ?".+ / .+ / )`, `\]|\[\]`}},
	"openmessaging":    {{`(\[\s*)?\{"workload":"[^"]*","driver":`, `\]|\{"workload":`}},
	"trace":            {{`# \S+ \S+ seed \d+: \d+ events, trace hash `, `-?[0-9.]+\t|# `}},
	"recording":        {{`mqsim recording \d`, ``}},
	"ready file":       {{`\{\n(  "\w+": .*\n)*  "brokers": \{\n(.*\n)*  "control": "http`, `\}`}},
	"jepsen":           {{`\{:process \d+, :type :`, `\{:process `}},
	"history":          {{`\{"system":"[^"]*","seed":\d+,"process":`, `\{"system":`}},
}

func begins(text []byte, pattern string) bool {
	return regexp.MustCompile(`\A(` + pattern + `)`).Match(text)
}

// wrote says whether a file is of a kind.
func (k Kind) wrote(path string) (bool, error) {
	if k == "junit-strict" {
		k = "junit"
	}
	f, err := os.Open(path)
	if err != nil {
		return false, reason(err)
	}
	defer func() { _ = f.Close() }()
	if _, text := marks[k]; !text {
		return k.names(f), nil
	}
	head, last, err := ends(f)
	if err != nil {
		return false, reason(err)
	}
	if len(bytes.TrimSpace(head)) == 0 {
		return true, nil
	}
	for _, m := range marks[k] {
		if begins(head, m.begin) && begins(last, m.last) {
			return true, nil
		}
	}
	return false, nil
}

// enough is how much of a text tells its kind.
const enough = 16 << 10

// ends reads how a text begins, and its last line that is not blank, or what of it lies within the end of the file.
func ends(f *os.File) (head, last []byte, err error) {
	info, err := f.Stat()
	if err != nil {
		return nil, nil, err
	}
	head = make([]byte, min(info.Size(), enough))
	if _, err := io.ReadFull(f, head); err != nil {
		return nil, nil, err
	}
	// Editors on Windows leave a mark at the begin, and carriage returns.
	unix := func(b []byte) []byte {
		return bytes.ReplaceAll(bytes.TrimPrefix(b, []byte("\ufeff")), []byte("\r\n"), []byte("\n"))
	}
	head = unix(head)
	// A line of a history can be long: the end is looked for from behind.
	for size := int64(enough); ; size *= 8 {
		size = min(size, info.Size())
		last = make([]byte, size)
		if _, err := f.ReadAt(last, info.Size()-size); err != nil && !errors.Is(err, io.EOF) {
			return nil, nil, err
		}
		last = bytes.TrimRight(unix(last), "\n\t ")
		if i := bytes.LastIndexByte(last, '\n'); i >= 0 {
			return head, last[i+1:], nil
		} else if size == info.Size() {
			return head, last, nil
		}
	}
}

// names finds the schema of a JSON object, or the title of a JSON Schema. It stands first unless a tool has sorted the keys.
func (k Kind) names(f io.Reader) bool {
	in := bufio.NewReader(f)
	if mark, _ := in.Peek(3); string(mark) == "\ufeff" {
		_, _ = in.Discard(3)
	}
	dec := json.NewDecoder(in)
	if t, err := dec.Token(); t != json.Delim('{') {
		return errors.Is(err, io.EOF)
	}
	wanted := "schema"
	if k == JSONSchema {
		wanted = "title"
	}
	for dec.More() {
		key, err := dec.Token()
		if err != nil {
			return false
		}
		if key == wanted {
			value, _ := dec.Token()
			return value == string(k)
		}
		if !skip(dec) {
			return false
		}
	}
	return false
}

// skip goes past one value.
func skip(dec *json.Decoder) bool {
	for depth := 0; ; {
		t, err := dec.Token()
		switch {
		case err != nil:
			return false
		case t == json.Delim('{'), t == json.Delim('['):
			depth++
		case t == json.Delim('}'), t == json.Delim(']'):
			depth--
		}
		if depth == 0 {
			return true
		}
	}
}
