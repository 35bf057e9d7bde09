package startup

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file checks the options of a server's JVM or Erlang VM, and its further data directories.

var heapOption = lazyregexp.New(`-Xm([sx])(\d{1,6})([mMgG])`)

var (
	// jvmVariable matches the variables that start scripts put on Java's command line (bitnami/containers#25389, runbroker.sh).
	jvmVariable = source.AnyOf(`KAFKA_((HEAP|JMX|JVM_PERFORMANCE)_)?OPTS JAVA_OPT(_EXT)?`)
	// brokenHeap matches a heap size without its hyphen, without a unit, or with one that Java does not have.
	brokenHeap   = lazyregexp.New(`(^|\s)(Xm[sx]\d|-Xm[sx](\d{1,5}(\s|$)|\d+[mMgG][iBb]|\d+\.\d))`)
	quotedOption = lazyregexp.New(`^["']-`)
)

// checkJVM warns of options with which the JVM of a known image does not start.
func (s serverCheck) checkJVM() {
	if !s.Machine.Complete {
		return
	}
	if it := s.Env.Find(map[string]string{"kafka": "KAFKA_HEAP_OPTS", "rocketmq": "JAVA_OPT_EXT"}[s.Machine.Model]); it != nil {
		mebibytes := map[string]int{}
		for _, found := range heapOption.FindAllStringSubmatch(it.Value, -1) {
			n, _ := strconv.Atoi(found[2]) // it has only digits
			mebibytes[found[1]] = n * map[string]int{"m": 1, "g": 1024}[strings.ToLower(found[3])]
		}
		if mebibytes["x"] > 0 && mebibytes["s"] > mebibytes["x"] {
			s.r.suspect(s.Machine, *it, stops, i18n.T("-Xms exceeds -Xmx"))
		} else if brokenHeap.MatchString(it.Value) {
			s.r.suspect(s.Machine, *it, stops, i18n.Textf("an entry does not have the form %s", "-Xmx512m"))
		}
	}
	for _, it := range s.Env {
		if s.Machine.Model != "rabbitmq" && s.Machine.Role != "zookeeper" && jvmVariable.MatchString(it.Name) && quotedOption.MatchString(it.Value) && !it.Built {
			s.r.suspect(s.Machine, it, stops, i18n.T("the quotation marks are part of the value, and Java takes it for the main class"))
		}
	}
	jmx := s.Env.Find("JMX_PORT")
	if s.Machine.FormatsItself { // the same scripts translate this variable
		jmx = cmp.Or(s.Env.Find("KAFKA_JMX_PORT"), jmx)
	}
	if jmx != nil && s.Machine.Model == "kafka" && source.Digits.MatchString(jmx.Value) && slices.Contains(s.Machine.Listens(), jmx.Value) {
		s.r.suspect(s.Machine, *jmx, stops, i18n.T("a listener has the same port"))
	}
}

// furtherDirectory matches the variables and settings that move a part of the data: queues, or topics and offsets.
var furtherDirectory = source.AnyOf(`RABBITMQ_(QUORUM|STREAM)_DIR storePathRootDir`)

// checkFurtherDirectories warns of such a part outside of the volumes, while the rest of the data is kept.
func (s serverCheck) checkFurtherDirectories() {
	for _, it := range slices.Concat(s.Env, s.Machine.Items) {
		dir := path.Clean(strings.TrimSpace(it.Value))
		if furtherDirectory.MatchString(it.Name) && s.Machine.Disk == deployment.DiskKept && !s.Machine.Installed &&
			path.IsAbs(dir) && !source.Unset(dir) && !s.Durable(dir) {
			s.r.Log.Assume(s.Machine.Model, it.At, it.Name,
				"no volume holds this directory, so a recreated container loses that part of the data; this is not simulated")
		}
	}
}
