package profile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
)

// These tests check mqsim's own table of settings against settings.txt, which lists the names in Kafka's ConfigDefs.

// No release's own setting is refused in that release, except those for which a scenario has another way.
func TestNoRealSettingIsDenied(t *testing.T) {
	table, all := Table(), declaredSettings()
	require.Greater(t, len(all), 700)
	for _, s := range all {
		row := table.Find(s.section, s.name)
		if row == nil {
			assert.True(t, table.Knows(s.section, s.name), "%s %s", s.section, s.name)
			continue
		}
		for _, line := range table.Versions {
			defined := models.Setting{Since: s.since, Until: s.until}
			if defined.Absence(line.Last).IsZero() && !row.Ignored(line.Last) {
				assert.Empty(t, row.Absence(line.Last).En, "%s in %s", row.Key(), line.Last)
			}
		}
	}
}

func TestNamesComeFromTheNewestProfile(t *testing.T) {
	header, _, _ := strings.Cut(configDefs, "\n")
	versions := Table().Versions
	require.Contains(t, header, " to "+versions[len(versions)-1].Last+".", "run make kafka-settings")
}

func TestSettingsWithoutARow(t *testing.T) {
	sys := &models.System{Name: "kafka", Model: "kafka", Version: "4.4"}
	sys.Sections[models.Broker] = models.Settings{
		{Name: "cordoned.log.dirs", Value: "/a"}, {Name: "controller.quorum.auto.join.enable", Value: "true"}, {Name: "cordoned.log.dir", Value: "/a"}}
	_, problems := models.Resolve(Table(), sys)
	require.Len(t, problems, 3)
	for _, p := range problems[:2] {
		require.True(t, p.Warn)
		require.Contains(t, p.Text.En, "not simulated")
	}
	require.False(t, problems[2].Warn)
	require.Equal(t, "cordoned.log.dirs", problems[2].Hint)
	require.Equal(t, "3.2", Table().GoneWith("zookeeper.sync.time.ms"))
}
