package origin

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/sim"
)

func TestAScheduleLeavesOutOnlyRepetitions(t *testing.T) {
	pause := func(name, host string, minute sim.Time) faults.Window {
		return faults.Window{Name: name, Hosts: []string{host}, From: minute * sim.Minute, To: minute*sim.Minute + 30*sim.Second, TookHold: true}
	}
	all := []faults.Window{pause("a", "n1", 0), pause("a", "n1", 1), pause("a", "n1", 2), pause("a", "n2", 3), pause("b", "n1", 4)}
	s := newSchedule(all)
	require.Equal(t, all[:1], s.inForce(0, 2*sim.Minute))
	require.Equal(t, []faults.Window{all[0], all[3], all[4]}, s.inForce(0, 4*sim.Minute), "another host or another fault")
	require.Equal(t, all[:1], s.inForce(0, sim.Minute), "an earlier reason of the same incident")
	require.Equal(t, all[2:4], s.inForce(2*sim.Minute, 3*sim.Minute), "another incident")
	require.Equal(t, all[:2], s.inForce(29*sim.Second, 2*sim.Minute), "the first that began during the incident")
}
