package advice

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Upgrades returns, for each known defect that harmed the messages of a run, an upgrade to the first version without it.
func Upgrades(r *result.Result, table *models.Table) (list []models.Cure) {
	for _, l := range slices.Concat(r.Losses, r.Anomalies) {
		list = append(list, UpgradesPast(r, table, []string{"lost", "skipped", "duplicates", "reordered"}, l.Quirk)...)
	}
	return list
}

// UpgradesPast returns, for each of some defects, an upgrade to the first version without it.
func UpgradesPast(r *result.Result, table *models.Table, against []string, defects ...string) (list []models.Cure) {
	for _, quirk := range table.Quirks {
		if !slices.Contains(defects, quirk.Name) {
			continue
		}
		affected := func(version string) bool {
			return slices.ContainsFunc(quirk.Where, func(w models.QuirkRange) bool {
				if mode, known := r.Config.Set[w.Key]; known && mode != w.Value { // the range of another mode
					return false
				}
				return w.Until == "" || models.CompareVersions(version, w.Until) < 0
			})
		}
		if !affected(r.Config.Set["version"]) { // the scenario has switched the defect on, and it would stay on
			continue
		}
		for _, v := range table.Versions {
			if !affected(v.Last) && models.CompareVersions(v.Last, r.Config.Set["version"]) > 0 && !bringsDefect(r, table, v.Last) {
				if strings.HasPrefix(r.Config.Set["version"], v.Name+".") {
					v.Name = v.Last // a later release of the same line
				}
				upgrade := models.Mitigation(against, models.CostOfUpgrade, "version="+v.Name)
				upgrade.UpgradesClients = quirk.Client
				list = append(list, upgrade)
				break
			}
		}
	}
	return list
}

// bringsDefect reports whether a version has a defect of the run's mode that the run's own version lacks.
func bringsDefect(r *result.Result, table *models.Table, version string) bool {
	isNew := func(w models.QuirkRange) bool {
		has := models.CompareVersions(version, w.Since) >= 0 && (w.Until == "" || models.CompareVersions(version, w.Until) < 0)
		return w.Key != "" && r.Config.Set[w.Key] == w.Value && has && models.CompareVersions(r.Config.Set["version"], w.Since) < 0
	}
	return slices.ContainsFunc(table.Quirks, func(q models.Quirk) bool { return slices.ContainsFunc(q.Where, isNew) })
}
