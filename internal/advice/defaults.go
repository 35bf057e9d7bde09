package advice

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/models"
)

// PutDefaultsFirst adds, before each mitigation that lowers a setting from above its default to below it, one that only
// restores the default. That value is the one which the vendor tests.
func PutDefaultsFirst(list []models.Cure, set *models.Resolved) (out []models.Cure) {
	for _, m := range list {
		if change := findDefaultBetween(m, set); change != "" {
			main := m.Only(m.Set[:1])
			out = append(out, models.Cure{ID: main.ID, Set: []string{change}, Against: m.Against, Needs: m.Needs, TradeOff: main.TradeOff})
		}
		out = append(out, m)
	}
	return out
}

// findDefaultBetween returns the change to the default that the main change of a mitigation passes on its way down, or "".
func findDefaultBetween(m models.Cure, set *models.Resolved) string {
	if len(m.Set) == 0 {
		return ""
	}
	c := spelling.Parse(m.Set[0])
	setting := set.Table().Find(c.Section, c.Name)
	advised, err := strconv.Atoi(c.Value)
	if setting == nil || err != nil || !set.Has(c.Section, c.Name) {
		return ""
	}

	text, _ := set.Default(setting)
	usual, _ := strconv.Atoi(text)
	current, _ := strconv.Atoi(set.Str(c.Section, c.Name))
	if current <= usual || usual <= advised {
		return ""
	}
	return strings.TrimSuffix(m.Set[0], c.Value) + text
}
