package realrun

import (
	"fmt"
	"os"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Strain says whether a machine had time to spare. Without it, a run measures the machine and not the broker.
type Strain struct {
	// Busy is the percentage of time for which the cores worked, for any process, or were withheld by a hypervisor.
	Busy result.Number `json:"busy"`
	// Late is the longest delay of a send or a fault, in seconds.
	Late result.Number `json:"late"`
}

// Beyond these limits a machine is overloaded.
const (
	maxBusy = 80
	maxLate = 500 * sim.Millisecond
)

// Overload returns the reasons to call the machine overloaded.
func (s Strain) Overload() (reasons []i18n.Text) {
	if s.Busy > result.Int(maxBusy) {
		reasons = append(reasons, i18n.Textf("the machine was overloaded: its cores were %s %% busy during the load (limit: %d %%)", s.Busy.Fixed(0), maxBusy))
	}
	if s.Late > result.Seconds(maxLate) {
		reasons = append(reasons, i18n.Textf("the machine was overloaded: the schedule was up to %s s late", s.Late.Fixed(1)))
	}
	return reasons
}

// maxIdleBusy is the most that other programs may use. A cluster takes up to half of two cores.
const maxIdleBusy = 30

// Busy watches this machine for half a second, and returns a warning if other programs keep it busy.
func Busy() (warning i18n.Text) {
	var m meter
	m.Strain()
	time.Sleep(time.Second / 2)
	return m.Strain().warning()
}

func (s Strain) warning() (text i18n.Text) {
	if s.Busy > result.Int(maxIdleBusy) {
		return i18n.Textf("this machine's cores are already %s %% busy; a run in which they are over %d %% busy is inconclusive", s.Busy.Fixed(0), maxBusy)
	}
	return text
}

// meter measures the strain of this machine.
type meter struct {
	busy, total int64 // ticks at the last reading
	late        sim.Time
}

// Strain implements Machine. A machine whose counters cannot be read counts as fully busy.
func (m *meter) Strain() Strain {
	var user, nice, system, idle, iowait, irq, softirq, steal int64
	stat, _ := os.ReadFile("/proc/stat")
	_, err := fmt.Sscanf(string(stat), "cpu %d %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &iowait, &irq, &softirq, &steal)
	busy := user + nice + system + irq + softirq + steal
	now := meter{busy: busy, total: busy + idle + iowait}
	s := Strain{Busy: result.Int(100), Late: result.Seconds(m.late)}
	if err == nil && now.total > m.total {
		s.Busy = result.Percent(now.busy-m.busy, now.total-m.total)
	}
	*m = now
	return s
}
