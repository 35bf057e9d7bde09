package advice

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file composes the changes of a row.

// recommend returns what the system lacks of the recommended setup. A part that the scenario does not admit is left out.
func (t *table) recommend() (setup models.Cure) {
	for _, part := range t.Recommended {
		if more := models.Combine(setup, part); t.Configuration(more.Set) != "" {
			setup = more
		}
	}
	setup.Against = models.AgainstFailure
	return t.reduce(setup)
}

// addMitigations adds to the recommended setup the settings of some rows, since a run can have several causes. A cause of
// a remaining loss adds its first setting even if that did not help alone: the messages that it saves can be lost to the next cause.
func (t *table) addMitigations(setup models.Cure, rows []row, causes []cause) models.Cure {
	var list []models.Cure
	for _, r := range rows {
		list = append(list, r.Cure)
	}
	for _, c := range causes {
		isEnded := slices.ContainsFunc(t.helpful, func(r row) bool { return r.credited.Harms[c.figure.Key()] == 0 })
		if !c.figure.IsLoss() || c.isGeneral || isEnded || slices.ContainsFunc(list, c.isAddressedBy) {
			continue
		}
		own := c.selectMitigations()
		if i := slices.IndexFunc(own, func(m models.Cure) bool { return len(t.reduce(m).Set) > 0 }); i >= 0 && rank(own[i]) == 0 && !migration.IsPlan(own[i]) {
			list = append(list, t.reduce(own[i]))
		}
	}

	for _, m := range list {
		m = m.Only(slices.DeleteFunc(slices.Clone(m.Set), func(change string) bool { return slices.Contains(setup.Supersedes, keyOf(change)) }))
		contradicts := slices.ContainsFunc(m.Set, func(change string) bool { return changes(setup, keyOf(change)) && !slices.Contains(setup.Set, change) })
		if more := models.Combine(setup, m); m.Action.IsZero() && !contradicts && t.Configuration(more.Set) != "" {
			setup = more
		}
	}
	setup.Against = models.AgainstFailure
	return setup
}

// complete returns a candidate as its row has it. A setting that both kinds of clients have is changed in both.
func (t *table) complete(m models.Cure) models.Cure {
	_, assignment, _ := strings.Cut(m.Set[0], ".")
	both := listed(t.Candidates, "producer."+assignment, "consumer."+assignment)
	if len(m.Set) == 1 && len(both.Set) > 1 {
		both.Against, both.Needs = m.Against, m.Needs
		m = both
	}

	m = t.reduce(m)
	if m.RaisesLimit {
		m.TradeOff = i18n.Join([]i18n.Text{i18n.T("it only raises a limit, which a longer fault reaches too"), m.TradeOff}, "; ")
	}
	return m
}

// reduce drops the changes that are in force already. None is left if the scenario does not admit them.
func (t *table) reduce(m models.Cure) models.Cure {
	whole := t.Configuration(m.Set)
	for i := len(m.Set) - 1; i >= 0; i-- {
		if rest := slices.Delete(slices.Clone(m.Set), i, i+1); whole == "" || t.Configuration(rest) == whole {
			m = m.Only(rest)
		}
	}
	return m
}

// sharesMigration reports whether the main change of a candidate is a migration of a kind that the recommended setup has too,
// which then stands for it. An upgrade is a far smaller step alone.
func sharesMigration(m, recommended models.Cure) bool {
	key := keyOf(m.Set[0])
	return len(migration.Select(m.Set[:1])) > 0 && key != "version" && changes(recommended, key)
}

// changes reports whether a mitigation sets a key.
func changes(m models.Cure, key string) bool {
	return slices.ContainsFunc(m.Set, func(change string) bool { return keyOf(change) == key })
}

func keyOf(change string) string {
	key, _, _ := strings.Cut(change, "=")
	return key
}
