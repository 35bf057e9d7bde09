package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads a server's own file as the server does, where that differs from what an editor shows.

// ignoredSetting is the kind of fault after which a server runs, but without a setting of its file.
const ignoredSetting = "ignored-setting"

// ownFile matches the files that reach a server as they are saved. Compose, Helm and kubectl decode their YAML and variables themselves.
var ownFile = lazyregexp.New(`\.(properties|conf|cfg)(\.j2|\.template)?$`)

// markOf returns the byte-order mark of the file from which a server reads a setting.
func (r *Runner) markOf(it source.Item) source.Mark {
	if it.As != "" || !ownFile.MatchString(it.At.File) {
		return source.NoMark
	}
	return r.Files.Marks[it.At.File]
}

// checkMarks finds the files with a byte-order mark. Kafka, ZooKeeper and RocketMQ read theirs with Properties.load, which takes each byte
// for a character, so the mark becomes a part of the first key. RabbitMQ's parser refuses it before cuttlefish 3.6.0, which came out after 4.2.0.
func (r *Runner) checkMarks(m *deployment.Machine) {
	if m.Model == "rabbitmq" {
		r.checkConfMark(m)
		return
	}

	if i := slices.IndexFunc(m.Items, func(it source.Item) bool { return r.markOf(it) == source.UTF16Mark }); i >= 0 {
		r.suspect(m, source.Item{At: m.Items[i].At}, "the file is saved as UTF-16, so the server can read none of it; it is simulated as if it were UTF-8")
	}

	isBehindMark := func(it source.Item) bool { // a setting that no line has can have the place of the file's beginning too
		return it.At.Line == 1 && r.markOf(it) == source.UTF8Mark && strings.HasPrefix(strings.TrimLeft(r.Files.TextOf(it.At.File), " \t"), it.Name)
	}
	for _, it := range m.Items {
		if isBehindMark(it) && m.Items.Find(it.Name).At == it.At { // otherwise a later line sets it again
			r.reportIgnored(m, it)
		}
	}
	m.Items = slices.DeleteFunc(slices.Clone(m.Items), isBehindMark)
}

func (r *Runner) reportIgnored(m *deployment.Machine, it source.Item) {
	const why i18n.Msg = "the file begins with a byte-order mark, so the server ignores its first setting, %s; it is simulated without it"
	fact := deployment.Fact{Kind: ignoredSetting, At: it.At, Text: i18n.Textf(why, source.Short(it.Name)),
		Fix: i18n.T("save the file as UTF-8 without a byte-order mark")}
	r.Out.Faults = append(r.Out.Faults, deployment.Fault{Of: m, Why: why, Fact: fact})
}

// checkConfMark reports a probable fault, because late releases of 4.1 may have the newer parser too.
func (r *Runner) checkConfMark(m *deployment.Machine) {
	version := cmp.Or(r.Options.Version, m.Version.Number)
	if !strings.Contains(version, ".") || models.CompareVersions(version, "4.2") >= 0 {
		return
	}

	if i := slices.IndexFunc(m.Items, func(it source.Item) bool { return it.InConf && r.markOf(it) != source.NoMark }); i >= 0 {
		start := source.Place{File: m.Items[i].At.File, Line: 1, Col: 1}
		r.suspect(m, source.Item{At: start}, stops, i18n.Textf("RabbitMQ %s cannot parse a file that begins with a byte-order mark", version))
	}
}
