package capacity

import (
	"encoding/json"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Schema is the value of the key "schema" of a report in JSON.
const Schema = "mqsim.capacity/v1"

// Report is the capacity of the systems of a scenario. Rates are in messages per second, and times in seconds.
type Report struct {
	Schema   string            `json:"schema"`
	Version  string            `json:"version"`
	Engine   string            `json:"engine"`
	Scenario string            `json:"scenario"`
	Seed     uint64            `json:"seed"`
	Keys     map[string]string `json:"keys"`
	Vary     *result.Variation `json:"vary,omitempty"`
	Systems  []System          `json:"systems"`
}

// System is the capacity of one cluster.
type System struct {
	Name        string        `json:"name"`
	Model       string        `json:"model"`
	Digest      string        `json:"digest"`
	Config      result.Config `json:"config"`
	SLO         result.Number `json:"slo"`
	MessageSize float64       `json:"message_size"`
	// Load is the scenario's own rate; 0 if it is max.
	Load    float64     `json:"load,omitempty"`
	Setup   *Setup      `json:"setup,omitempty"`
	States  []State     `json:"states"`
	CatchUp *CatchUp    `json:"catch_up,omitempty"`
	Space   []*Space    `json:"disk_space,omitempty"` // for the scenario's own rate and for the target
	Sizing  *Sizing     `json:"target,omitempty"`
	Impact  *Impact     `json:"impact,omitempty"` // only with a target
	Notes   []i18n.Text `json:"notes,omitempty"`
}

// Failure is what is down in a state.
type Failure string

// The failures.
const (
	noFailure  Failure = "healthy"
	brokerDown Failure = "broker-down"
	zoneDown   Failure = "zone-down"
)

// Basis says where a figure comes from.
type Basis string

// The bases.
const (
	byRun         Basis = "run"
	byCalculation Basis = "derived" // from measured bytes and the bandwidths
)

// State is the capacity of a cluster during a failure, after the failover.
type State struct {
	Failure Failure  `json:"state"`
	Zone    string   `json:"zone,omitempty"`
	Down    []string `json:"down,omitempty"`
	// Rate is the sustainable rate, and Bytes that of message bodies; 0 if no rate is sustained.
	Rate  float64 `json:"rate"`
	Bytes int64   `json:"bytes_per_second"`
	Basis Basis   `json:"basis"`
	// Offline counts the partitions or queues that could be neither written nor read at Rate. The others took their share.
	Offline int `json:"offline,omitempty"`
	// Range holds the lowest and the highest rate that a real cluster is likely to sustain; nil if Rate is 0.
	Range []float64 `json:"range,omitempty"`
	// Headroom is Rate divided by the scenario's own rate, unless that is max or was assumed.
	Headroom *result.Number `json:"headroom,omitempty"`
	// Limit is the saturated resource, if there is one, and Shortfall what went wrong at the next higher rate.
	Limit     *result.Resource `json:"limit,omitempty"`
	Shortfall Shortfall        `json:"shortfall,omitempty"`
	Why       i18n.Text        `json:"why"`
	Notes     []i18n.Text      `json:"notes,omitempty"`
	// Helps are changes with which a run sustained a quarter more. Only the healthy state has them.
	Helps []i18n.Text `json:"helps,omitempty"`
	// Resources and TraceHash are those of the run at Rate.
	Resources result.Resources `json:"resources,omitempty"`
	TraceHash string           `json:"trace_hash"`
	Runs      []Point          `json:"runs"`
}

// Shortfall is why a rate is not sustained.
type Shortfall string

// The shortfalls.
const (
	noWrites      Shortfall = "no-writes"
	noReads       Shortfall = "no-reads"
	failedSends   Shortfall = "failed-sends"
	producersLag  Shortfall = "producers-lag"
	followersLag  Shortfall = "followers-lag"
	consumersLag  Shortfall = "consumers-lag"
	pageCacheOnly Shortfall = "page-cache-only"
	linkFull      Shortfall = "link-full"
	unsteady      Shortfall = "unsteady"
	tooSlow       Shortfall = "latency"
)

// Point is one run at a fixed rate. It is sustained if it has no shortfall. Its 99th percentiles are lower bounds.
type Point struct {
	Offered   float64       `json:"offered"`
	Acked     float64       `json:"acked"`
	Window    result.Number `json:"window"`
	P50       result.Number `json:"p50"`
	P99       result.Number `json:"p99"`
	EndToEnd  result.Number `json:"e2e_p99"`
	Shortfall Shortfall     `json:"shortfall,omitempty"`
}

// MissedTarget returns the names of the systems that do not carry the target rate.
func (r *Report) MissedTarget() (names []string) {
	for _, sys := range r.Systems {
		if sys.Sizing != nil && !sys.Sizing.Carried {
			names = append(names, sys.Name)
		}
	}
	return names
}

// Overloaded names the systems that do not sustain the scenario's own rate in some state, or whose disks are too small for it.
func (r *Report) Overloaded() (names []string) {
	for _, sys := range r.Systems {
		lacksSpace := !sys.Setup.assumes(assumedLoad) && !sys.spaceAt(sys.Load).fits()
		if lacksSpace || slices.ContainsFunc(sys.States, func(s State) bool { return s.isOverloaded(sys.Load) }) {
			names = append(names, sys.Name)
		}
	}
	return names
}

// spaceAt returns the disk space for a rate; nil if that is not known.
func (sys System) spaceAt(rate float64) *Space {
	if i := slices.IndexFunc(sys.Space, func(s *Space) bool { return s.Rate == rate }); i >= 0 {
		return sys.Space[i]
	}
	return nil
}

// wholeRate is the rate that is sustained with all partitions; 0 if some are offline.
func (s State) wholeRate() float64 {
	if s.Offline > 0 {
		return 0
	}
	return s.Rate
}

// isOverloaded reports whether the scenario states a load above the sustainable one. A cluster that a failure takes down
// altogether has an outage, which is for run and audit to judge.
func (s State) isOverloaded(load float64) bool {
	isDown := s.Rate == 0 && s.Failure != noFailure
	return s.Headroom != nil && s.Rate < load && !isDown
}

// Read reads a report in JSON. It returns nil and no error for a file of another kind.
func Read(name string, data []byte) (*Report, error) {
	var head struct{ Schema string }
	text := textfile.Decode(data)
	_ = json.Unmarshal(text, &head)
	if head.Schema != Schema { // the reader of that kind reports syntax errors
		return nil, nil
	}
	if err := textfile.CheckUTF8(name, text); err != nil {
		return nil, err
	}
	r := new(Report)
	if err := json.Unmarshal(text, r); err != nil {
		return nil, i18n.Errorf("%s: %w", name, err)
	}
	result.MakePlain(r)
	return r, nil
}

// noise is by how many percent two measurements of one cluster may differ if only the seed or a name has changed. After
// a failure, these decide where the leaders move.
func (f Failure) noise() result.Number {
	if f == noFailure {
		return result.Int(7)
	}
	return result.Int(20)
}

// Results returns the report in the form that package gate compares, with a result for each system and state.
func (r *Report) Results() *result.File {
	f := &result.File{Schema: Schema, Version: r.Version, Engine: r.Engine, Scenarios: []result.Scenario{{Name: r.Scenario, Keys: r.Keys}}}
	for _, sys := range r.Systems {
		for _, state := range sys.States {
			res := &result.Result{
				Scenario: r.Scenario, System: sys.Name + "/" + string(state.Failure), Model: sys.Model, Seed: r.Seed, Digest: sys.Digest,
				Config: sys.Config, TraceHash: state.TraceHash, Verdict: result.Pass, Metrics: result.Metrics{"sustainable_throughput": number(state.wholeRate())},
			}
			res.Noise = result.Metrics{"sustainable_throughput": state.Failure.noise()}
			if state.Failure == brokerDown && sys.CatchUp != nil {
				res.Metrics["catch_up"] = sys.CatchUp.Time // so that compare --budget catch_up=25% can limit it
			}
			if sys.Sizing != nil && (state.wholeRate() < sys.Sizing.Rate || !sys.spaceAt(sys.Sizing.Rate).fits()) {
				res.Verdict = result.Fail
			}
			f.Results = append(f.Results, res)
		}
	}
	f.Redact(scenarios.IsHidden)
	return f
}

func number(v float64) result.Number { return result.Number(math.Round(v * float64(result.Int(1)))) }

func float(n result.Number) float64 { return float64(n) / float64(result.Int(1)) }
