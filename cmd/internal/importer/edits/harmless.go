package edits

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file decides which changes need no mention, and what a report may show of the others.

// harmless matches the keys that describe or observe a cluster, or only order its start.
var harmless = lazyregexp.New(`(?i)^(description|tags|(pod|common)?(labels|annotations)|depends_on|TZ|LANG)$|pull_?policy|` +
	`log4j|logging|log[._]?level|metric|monitor|prometheus|jmx|exporter`)

// lookalike matches the keys that only contain such a word, such as a variable for the topic that holds an application's metrics.
var lookalike = lazyregexp.New(`(?i)topic|queue|symmetric|(disk|memory)_?monitor`)

// operatorKey matches the labels and annotations that instruct an operator, or that keep an installer from deleting a resource.
var operatorKey = lazyregexp.New(`(strimzi\.io|rabbitmq\.com|confluent\.io)/|helm\.sh/resource-policy|argoproj\.io/sync-options|fluxcd\.io/prune`)

// IsHarmless reports whether an entry is on the list of harmless ones, or stands below one that is.
func (e *Entry) IsHarmless(model string) bool {
	switch {
	case e.isSetting(model): // its topic or queue can have any name
		return isHarmlessKey(e.Name())
	case operatorKey.MatchString(e.Name()):
		return false
	case e.unit.kind == step && e.Name() == "name" && strings.Contains(e.Value, " "): // the description of a task
		return true
	}

	for n, key := range e.Path {
		if isHarmlessKey(key) && !endsWithName(e.Path[:n+1]) {
			return true
		}
	}
	return false
}

func isHarmlessKey(key string) bool { return harmless.MatchString(key) && !lookalike.MatchString(key) }

// settingName returns the entry's name, or that of the setting for which a variable of that name stands.
func (e *Entry) settingName() string {
	if rest, isVariable := strings.CutPrefix(e.Name(), "KAFKA_"); isVariable {
		return product.SettingName(strings.TrimPrefix(rest, "CFG_"))
	}
	return e.Name()
}

// isSetting reports whether the entry is a setting of the product.
func (e *Entry) isSetting(model string) bool {
	name, table := e.settingName(), product.Tables()[model]
	return slices.ContainsFunc([]models.Section{models.Broker, models.Topic, models.Queue, models.Policy}, func(s models.Section) bool {
		return table.Knows(s, name)
	})
}

// IsSecret reports whether its value may be a credential.
func (e *Entry) IsSecret() bool {
	isInSecret := strings.Contains(e.unit.name, "Secret/")
	return isInSecret || credential.Is(e.Name(), e.Value) || slices.ContainsFunc(e.Path, credential.IsName)
}

var plainKey = lazyregexp.New(`^[a-zA-Z][a-zA-Z_]{0,39}\d?$`)

// ShowValue returns the value if it is short, and that of a setting which is known to be harmless. Any other may be a credential,
// and becomes an ellipsis. A nil entry has none.
func (e *Entry) ShowValue(model string) string {
	if e == nil {
		return ""
	}

	isShort := e.Value != "" && source.PlainValue.MatchString(e.Value)
	if isShort && !e.IsSecret() && product.Tables()[model].IsShowable(e.settingName(), e.Value) {
		return e.Value
	}
	return auditrecord.Hidden
}

// ShowName returns the last keys of its path, as far as they look like keys. A line of a script has the name of its file.
func (e *Entry) ShowName() string {
	var keys []string
	for _, key := range slices.Backward(e.Path) {
		switch {
		case len(keys) == 3:
		case source.SettingLike.MatchString(key) && len(keys) == 0, operatorKey.MatchString(key):
			return key
		case plainKey.MatchString(key), source.SettingLike.MatchString(key):
			keys = slices.Insert(keys, 0, key)
		}
	}
	return cmp.Or(strings.Join(keys, "."), filepath.Base(e.At.File))
}
