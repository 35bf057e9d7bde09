package kafka_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/outcomes"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

var truthSeeds = flag.Int("truth-seeds", 2, "seeds of the comparison with measured figures; -update takes those of the README")

// measured is one producer of one case of testdata/truth/kafka-3.9.json: CASE-COORDINATION/PRODUCER.
type measured struct {
	ID, What string
	Metrics  map[string]figure
}

// figure is what the runs on real clusters showed.
type figure struct{ Median, Min, Max float64 }

// scenario is the file and the system in it that repeat the case.
func (m *measured) scenario() (file, system string) {
	name, producer, _ := strings.Cut(m.ID, "/")
	at := strings.LastIndexByte(name, '-')
	file, system = name[:at], name[at+1:]+"-"+producer
	if file == "unclean" || file == "unclean-late" { // their timelines differ by coordination
		file = name
	}
	return file, system
}

// truthMetrics are compared: by the names of the measured figures, then by ours.
var truthMetrics = [][2]string{
	{"write_outage_s", "write_outage"}, {"read_outage_s", "read_outage"},
	{"lost", "lost"}, {"unknown", "unknown"}, {"duplicates", "duplicates"},
}

// Reasons why a figure of a few runs differs from twenty of the model.
const (
	lastRecords = "the result depends on whether the last records acknowledged before the failure had been consumed, which is a matter of milliseconds"
	acks1       = "with acks=1 the 0 to 11 records that no follower had fetched are lost, and a few real runs do not cover that range"
	backlog     = "an acks=0 producer sends its backlog at once, and the broker either leads already or rejects all of it"
	coordinator = "the result depends on whether the failed broker happens to be the group's coordinator"
	reconnect   = "the leader reaches the controllers with its next TCP retransmission, up to 8 s after the partition heals; the real runs took 1.5, 4 and 9 s"
	thawed      = "a resumed broker accepts the backlog until it learns that it is no longer the leader; the real one accepted less in that time"
	sessions    = "two ZooKeeper sessions can expire in either order, and a write has enough in-sync replicas only between the two expiries"
	lastPing    = "a ZooKeeper session outlives a crash by 12 to 21 s, depending on the last ping, and one or two real runs do not cover that range"
	busyMachine = "the real machine was overloaded (40 to 50 threads on 2 cores), so a handover took seconds; on an idle machine it took 0.4 and 1.3 s"
)

// What bounds those figures. Times are in seconds.
const (
	rate     = 100             // messages per second
	inFlight = rate * 2 * 0.09 // what is sent in two round trips, one to fetch a record and one to report it
	// The session timeout of 18 s counts from the last ping, which is up to 6 s old. ZooKeeper's leader hears of a ping
	// within half a tick of 2 s, and rounds the deadline up to a whole tick.
	zkEarliest, zkLatest = 18 - 6, 18 + 1 + 2
	kraftLatest          = 9 + 9.0/8 // broker.session.timeout.ms, which is checked eight times as often
	handover             = 1 + 1     // a client's longest backoffs, to reconnect and to retry
	idleHandover         = 1.3 + 0.6 // on the idle real machine, with the usual slack
	paused               = 28        // the fault of leader-sigstop
	allRestarted         = 5 + 20    // the fault of kill-all, and the longest boot
)

// truthMiss are the figures in which the model is known to differ from what was measured, with [fidelity.Seeds] seeds.
var truthMiss = exempt.Table{
	"controller-kill-zk/all read_outage":              exempt.Within(0, handover, coordinator),
	"controller-kill-zk/allni read_outage":            exempt.Within(0, handover, coordinator),
	"follower-kill-zk/allni read_outage":              exempt.Within(0, handover, coordinator),
	"follower-kill-zk/allni write_outage":             exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"kill-all-kraft/a0 lost":                          exempt.Within(0, rate*(allRestarted+idleHandover+handover), backlog),
	"kill-all-kraft/a1 lost":                          exempt.Within(0, inFlight, acks1),
	"kill-all-kraft/all read_outage":                  exempt.Within(0, allRestarted+handover, lastRecords),
	"kill-all-kraft/allni read_outage":                exempt.Within(0, allRestarted+handover, lastRecords),
	"leader-cut-meta-kraft/all read_outage":           exempt.Within(0, 8+handover, reconnect),
	"leader-cut-meta-kraft/allni read_outage":         exempt.Within(0, 8+handover, reconnect),
	"leader-is-controller-kill-zk/a0 read_outage":     exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-is-controller-kill-zk/a0 write_outage":    exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-is-controller-kill-zk/a1 lost":            exempt.Within(0, inFlight, acks1),
	"leader-is-controller-kill-zk/a1 read_outage":     exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-is-controller-kill-zk/a1 write_outage":    exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-is-controller-kill-zk/all read_outage":    exempt.Within(0, zkLatest+handover, lastRecords),
	"leader-is-controller-kill-zk/all write_outage":   exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-is-controller-kill-zk/allni read_outage":  exempt.Within(0, zkLatest+handover, lastRecords),
	"leader-is-controller-kill-zk/allni write_outage": exempt.Within(zkEarliest, zkLatest+handover, lastPing),
	"leader-kill-kraft/all read_outage":               exempt.Within(0, kraftLatest+handover, lastRecords),
	"leader-sigstop-zk/a0 lost":                       exempt.Within(0, rate*(paused+handover), thawed),
	"leader-sigstop-zk/allni read_outage":             exempt.Within(0, paused+handover, lastRecords),
	"restart-slowly-zk/a0 lost":                       exempt.Within(0, rate*idleHandover, busyMachine),
	"restart-slowly-zk/a0 read_outage":                exempt.Within(0, idleHandover, busyMachine),
	"restart-slowly-zk/a1 read_outage":                exempt.Within(0, idleHandover, busyMachine),
	"restart-slowly-zk/a1 write_outage":               exempt.Within(0, idleHandover, busyMachine),
	"restart-slowly-zk/all write_outage":              exempt.Within(0, idleHandover, busyMachine),
	"restart-slowly-zk/allni write_outage":            exempt.Within(0, idleHandover, busyMachine),
	"rolling-restart-zk/a0 lost":                      exempt.Within(0, rate*idleHandover, busyMachine),
	"rolling-restart-zk/a0 read_outage":               exempt.Within(0, idleHandover, busyMachine),
	"rolling-restart-zk/a1 read_outage":               exempt.Within(0, idleHandover, busyMachine),
	"rolling-restart-zk/a1 write_outage":              exempt.Within(0, idleHandover, busyMachine),
	"rolling-restart-zk/all write_outage":             exempt.Within(0, idleHandover, busyMachine),
	"rolling-restart-zk/allni write_outage":           exempt.Within(0, idleHandover, busyMachine),
	"unclean-zk/a1u lost":                             exempt.Within(0, inFlight, lastRecords),
	"unclean-zk/allu lost":                            exempt.Within(0, inFlight, lastRecords),
	"unclean-zk/allu2 write_outage":                   exempt.Within(55-zkLatest, 55+zkLatest, sessions),
}

func readTruth(t *testing.T) []measured {
	t.Helper()
	var file struct{ Cases []measured }
	b, err := os.ReadFile("testdata/truth/kafka-3.9.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(b, &file))
	require.Len(t, file.Cases, 76)
	return file.Cases
}

// listFigures returns the names of the figures that are compared.
func (m *measured) listFigures() (figures []string) {
	for _, names := range truthMetrics {
		if _, ok := m.Metrics[names[0]]; ok {
			figures = append(figures, m.ID+" "+names[1])
		}
	}
	return figures
}

func TestTruthMissNamesFigures(t *testing.T) {
	var figures []string
	for _, c := range readTruth(t) {
		figures = append(figures, c.listFigures()...)
	}
	require.NoError(t, truthMiss.Validate(figures))
}

// TestTruth holds the model to figures of real clusters. A measured maximum of 0 lost messages is 0 with every
// seed, a measured minimum above 0 is above 0; in nine of ten seeds (with few, in one) every figure lies in the
// measured range, widened by a quarter of its median or by 0.6 s or 20 messages; and one of the measured figures
// lies in the range of the seeds, widened likewise.
func TestTruth(t *testing.T) {
	testflag.Long(t)
	section := fidelity.NewSection(t, "kafka", fidelity.Seeds)
	good, all := 0, 0
	for _, c := range readTruth(t) {
		t.Run(c.ID, func(t *testing.T) {
			name, system := c.scenario()
			seeds := fidelity.CountSeeds(*truthSeeds, truthMiss, c.listFigures())
			g, a := c.holdTo(t, section, playTruth(t, name, system, seeds))
			good, all = good+g, all+a
		})
	}
	t.Logf("%d of %d figures hold", good, all)
}

// playTruth returns the figures of each seed.
func playTruth(t *testing.T, name, system string, seeds int) (runs []map[string]float64) {
	t.Helper()
	path := "testdata/truth/" + name + ".yaml"
	src, err := os.ReadFile(path)
	require.NoError(t, err)
	sc, problems := scenarios.Load(path, src)
	require.Empty(t, problems, problems.String())
	for seed := range uint64(seeds) {
		runs = append(runs, computeFigures(outcomes.Play(t, kafka.Model{}, sc, sc.System(system), seed+1)))
	}
	return runs
}

// computeFigures returns what the real clients measured. They timed gaps below the SLO too, so no metric has these figures.
func computeFigures(p *outcomes.Played) map[string]float64 {
	h := p.History
	m := map[string]float64{"lost": float64(len(h.Lost()))}
	var acks []sim.Time
	for _, s := range h.Sends(0) {
		switch s.Outcome() {
		case models.Acked:
			acks = append(acks, s.Done)
		case models.Unknown:
			m["unknown"]++
		}
	}
	m["write_outage"] = float64(outcomes.Gap(acks, p.Fault)) / float64(sim.Second)

	// Reads are down only while an acknowledged message waits that no later one has overtaken.
	slices.Sort(acks)
	var last, newest sim.Time
	for _, d := range h.Deliveries {
		if d.Flags&workload.First == 0 {
			m["duplicates"]++
			continue
		}
		if next, _ := slices.BinarySearch(acks, newest+1); next < len(acks) && d.At > p.Fault {
			m["read_outage"] = max(m["read_outage"], float64(d.At-max(last, acks[next]))/float64(sim.Second))
		}
		last = d.At
		if s := h.Send(d.ID); s.Outcome() == models.Acked {
			newest = max(newest, s.Done)
		}
	}
	return m
}

// holdTo compares one case and counts the figures that hold.
func (m *measured) holdTo(t *testing.T, section *fidelity.Section, runs []map[string]float64) (good, all int) {
	t.Log(m.What)
	for _, names := range truthMetrics {
		f, ok := m.Metrics[names[0]]
		if !ok {
			continue
		}
		all++
		var values []float64
		for _, r := range runs {
			values = append(values, r[names[1]])
		}
		slices.SortFunc(values, cmp.Compare)
		why := f.differs(names[1], values)
		line := fmt.Sprintf("%-12s measured %7.6g (%g..%g)  simulated %7.6g (%g..%g)", names[1], f.Median, f.Min, f.Max,
			values[len(values)/2], values[0], values[len(values)-1])
		id := m.ID + " " + names[1]
		section.Add(fidelity.Figure{Case: m.ID, Name: names[1], Measured: []float64{f.Min, f.Max}, Simulated: values,
			Agrees: why == "", Reason: truthMiss[id].Reason, Shown: (strings.HasSuffix(m.ID, "/all") && names[1] == "write_outage") ||
				(names[1] == "lost" && f.Max > 0 && !strings.HasSuffix(m.ID, "/a0"))})

		t.Log(line, why)
		assert.NoError(t, truthMiss.Check(exempt.Figure{Name: id, Values: values, Passes: why == "", Sampled: len(values) != fidelity.Seeds}))
		if why == "" {
			good++
		}
	}
	return good, all
}

// differs applies the rule to one figure over all seeds, whose values are sorted. It is "" if they agree.
func (f figure) differs(name string, values []float64) string {
	if name == "lost" {
		wrong := 0
		for _, v := range values {
			if (f.Max == 0 && v > 0) || (f.Min > 0 && v == 0) {
				wrong++
			}
		}
		if wrong > 0 {
			return fmt.Sprintf("zero or not differs in %d of %d seeds", wrong, len(values))
		}
	}
	slack := max(f.Median/4, 20)
	if strings.HasSuffix(name, "outage") {
		slack = max(f.Median/4, 0.6)
	}
	out := 0
	for _, v := range values {
		if v < f.Min-slack || v > f.Max+slack {
			out++
		}
	}
	if out*10 > len(values) && (len(values) >= 10 || out == len(values)) {
		return fmt.Sprintf("%d of %d seeds outside %g..%g", out, len(values), f.Min-slack, f.Max+slack)
	}
	from, to := values[0]-slack, values[len(values)-1]+slack
	if !slices.ContainsFunc([]float64{f.Min, f.Median, f.Max}, func(v float64) bool { return from <= v && v <= to }) {
		return fmt.Sprintf("no measured figure in %g..%g", from, to)
	}
	return ""
}
