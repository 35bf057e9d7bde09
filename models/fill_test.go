package models_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/sim"
)

// TestFill: a field gets the value of the setting that its tag names, in the unit of its type.
func TestFill(t *testing.T) {
	set, problems := models.Resolve(profile.Table(), &models.System{Version: "3.9.1"})
	require.Empty(t, problems)
	to := struct {
		Lag     sim.Time `setting:"replica.lag.time.max.ms"`
		Check   sim.Time `setting:"leader.imbalance.check.interval.seconds"`
		Bytes   int32    `setting:"replica.fetch.max.bytes"`
		Percent uint8    `setting:"leader.imbalance.per.broker.percentage"`
		Balance bool     `setting:"auto.leader.rebalance.enable"`
		Gone    int      `setting:"replica.lag.max.messages"` // until 0.9
		Other   int
		hidden  int
	}{Gone: 7, Other: 8, hidden: 9}
	set.Fill(models.Broker, &to)
	require.Equal(t, 30*sim.Second, to.Lag)
	require.Equal(t, 300*sim.Second, to.Check)
	require.EqualValues(t, 1<<20, to.Bytes)
	require.EqualValues(t, 10, to.Percent)
	require.True(t, to.Balance)
	require.Zero(t, to.Gone)
	require.Equal(t, []int{8, 9}, []int{to.Other, to.hidden})
}

// A limit that is written as "very large" must not wrap around to a small or negative one.
func TestFillSaturates(t *testing.T) {
	set, problems := models.Resolve(profile.Table(), &models.System{Version: "3.9.1"})
	require.Empty(t, problems)
	var to struct {
		Signed   int16  `setting:"replica.fetch.max.bytes"`
		Unsigned uint16 `setting:"replica.fetch.max.bytes"`
	}
	set.Fill(models.Broker, &to)
	require.EqualValues(t, math.MaxInt16, to.Signed)
	require.EqualValues(t, math.MaxUint16, to.Unsigned)
}

// TestFillBehaviour: a field says whether the version, or who switched a quirk, has the behaviour that its tag names.
func TestFillBehaviour(t *testing.T) {
	type rules struct {
		Quirk   bool `quirk:"hw-ignores-min-isr"` // until 3.7
		Since   bool `since:"3.6"`
		Until   bool `until:"3.6"`
		Between bool `since:"3.5" until:"3.7"`
	}
	for _, c := range []struct {
		version string
		quirks  []models.QuirkSwitch
		want    rules
	}{
		{"2.8.2", nil, rules{Quirk: true, Until: true}},
		{"3.6.2", nil, rules{Quirk: true, Since: true, Between: true}},
		{"3.9.1", nil, rules{Since: true}},
		{"3.9.1", []models.QuirkSwitch{{Name: "hw-ignores-min-isr", On: true}}, rules{Quirk: true, Since: true}},
	} {
		set, problems := models.Resolve(profile.Table(), &models.System{Version: c.version, Quirks: c.quirks})
		require.Empty(t, problems)
		got := rules{Quirk: true, Since: true, Until: true, Between: true}
		set.Fill(models.Broker, &got)
		require.Equal(t, c.want, got, c.version)
	}
}
