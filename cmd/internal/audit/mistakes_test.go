package audit

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// drawn is a generated configuration: settings that the files of all servers share, and what else describes the cluster.
type drawn struct {
	model, version string
	servers        int // brokers, broker groups or nodes
	coordinators   int // ZooKeeper servers, controllers or NameServers
	zookeeper      bool
	slaves         int
	settings       string
	other          []string // further files
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// drawSound returns a configuration that has none of the mistakes.
func drawSound(r *rand.Rand, model string) *drawn {
	switch model {
	case kafka:
		d := &drawn{model: model, version: pick(r, "2.8", "3.6", "3.9", "4.1"), servers: 3 + r.IntN(2), coordinators: 3,
			other: []string{"producer.properties\nbootstrap.servers=k:9092\nacks=all\n"}}
		d.zookeeper = d.version == "2.8" || (d.version != "4.1" && r.IntN(2) == 0)
		d.settings = "default.replication.factor=3\nmin.insync.replicas=2\noffsets.topic.replication.factor=3\n" +
			pick(r, "", "num.partitions=6\n", "replica.lag.time.max.ms=15000\n")
		return d
	case rocketmq:
		d := &drawn{model: model, version: pick(r, "4.9", "5.3"), servers: 2, coordinators: 2 + r.IntN(2), slaves: 1,
			settings: "brokerRole=SYNC_MASTER\nflushDiskType=SYNC_FLUSH\nslaveReadEnable=true\n"}
		if d.version == "5.3" {
			d.settings += "inSyncReplicas=2\n"
		}
		return d
	}
	return &drawn{model: model, version: pick(r, "3.12", "3.13"), servers: 3,
		settings: "cluster_partition_handling = pause_minority\nheartbeat = 10\nnet_ticktime = 20\ndefault_queue_type = quorum\n"}
}

func (d *drawn) plan(t *testing.T) *plan {
	opt, files := importer.Options{Version: d.version, Nodes: d.servers}, d.other
	var addresses []string
	for i := range d.coordinators {
		addresses = append(addresses, fmt.Sprintf("c%d:9000", i+1))
	}
	switch {
	case d.model == rabbitmq:
		files = append(files, "rabbitmq.conf\n"+d.settings)
	case d.model == rocketmq:
		opt.Nodes = 0
		for i := range d.servers * (1 + d.slaves) {
			id := i / d.servers
			text := fmt.Sprintf("%d.conf\nbrokerName=b%d\nbrokerId=%d\nnamesrvAddr=%s\n%s", i, i%d.servers, id, strings.Join(addresses, ";"), d.settings)
			files = append(files, text+map[bool]string{true: "brokerRole=SLAVE\n"}[id > 0])
		}
	case d.zookeeper:
		files = append(files, "server.properties\nzookeeper.connect="+strings.Join(addresses, ",")+"\n"+d.settings)
	default:
		for i := range addresses {
			addresses[i] = fmt.Sprintf("%d@%s", i+1, addresses[i])
		}
		files = append(files, "server.properties\nprocess.roles=broker,controller\ncontroller.quorum.voters="+strings.Join(addresses, ",")+"\n"+d.settings)
	}
	return read(t, opt, files...)
}

func sets(line string) func(*drawn) { return func(d *drawn) { d.settings += line + "\n" } }

// mistakes are well known. Each must make a failure a finding, or else cause a recommendation.
var mistakes = []struct {
	model, name string
	inject      func(*drawn)
	failure     string // the prefix of its ID
	loss        bool
	recommended string
}{
	{model: kafka, name: "one replica", inject: sets("default.replication.factor=1\nmin.insync.replicas=1"), failure: "disk-lost", loss: true},
	{model: kafka, name: "one replica of the offsets", inject: sets("offsets.topic.replication.factor=1\nmin.insync.replicas=1"), failure: "dies"},
	{model: kafka, name: "all replicas required", inject: sets("min.insync.replicas=3"), failure: "dies"},
	{model: kafka, name: "two replicas, both required", inject: sets("default.replication.factor=2"), failure: "dies"},
	{model: kafka, name: "acks=1", inject: func(d *drawn) { d.other[0] += "acks=1\n" }, failure: "dies", loss: true},
	{model: kafka, name: "one coordinator", inject: func(d *drawn) { d.coordinators = 1 }, failure: "coordinator-"},
	{model: kafka, name: "two coordinators", inject: func(d *drawn) { d.coordinators = 2 }, failure: "coordinator-"},
	{model: kafka, name: "one replica suffices", inject: sets("min.insync.replicas=1"), failure: laggingID, loss: true},
	{model: kafka, name: "unclean election", inject: sets("unclean.leader.election.enable=true"), failure: laggingID, loss: true},
	{model: kafka, name: "one replica of the transaction log", inject: sets("transaction.state.log.replication.factor=1"),
		recommended: "transaction.state.log.replication.factor=3"},
	{model: rocketmq, name: "asynchronous replication", inject: sets("brokerRole=ASYNC_MASTER"), failure: "disk-lost", loss: true},
	{model: rocketmq, name: "no slave", inject: func(d *drawn) {
		d.slaves, d.settings = 0, "flushDiskType=SYNC_FLUSH\n"
	}, failure: "disk-lost", loss: true},
	{model: rocketmq, name: "nothing synchronous", inject: sets("brokerRole=ASYNC_MASTER\nflushDiskType=ASYNC_FLUSH"), failure: "loses-power", loss: true},
	{model: rocketmq, name: "one master", inject: func(d *drawn) { d.servers = 1 }, failure: "dies"},
	{model: rabbitmq, name: "unreplicated queues", inject: sets("default_queue_type = classic"), failure: "disk-lost", loss: true},
	{model: rabbitmq, name: "mirrors that ignore partitions", inject: func(d *drawn) {
		d.settings += "default_queue_type = classic\ncluster_partition_handling = ignore\n"
		d.other = []string{"definitions.json\n" + `{"policies": [{"name": "ha", "pattern": ".*", "definition": {"ha-mode": "all"}}]}`}
	}, failure: "split", loss: true},
	{model: rabbitmq, name: "two nodes", inject: func(d *drawn) { d.servers = 2 }, failure: "dies"},
	{model: rabbitmq, name: "partitions ignored", inject: sets("cluster_partition_handling = ignore"), recommended: "cluster_partition_handling = pause_minority"},
}

// A well-known mistake in a generated configuration is found, and the same configuration without it has no such finding.
func TestInjectedMistakesAreFound(t *testing.T) {
	for i, m := range mistakes {
		t.Run(m.model+" "+m.name, func(t *testing.T) {
			d := drawSound(rand.New(rand.NewPCG(uint64(i), 35)), m.model)
			sound := d.plan(t)
			m.inject(d)
			faulty := d.plan(t)
			if m.recommended != "" {
				require.Empty(t, sound.recommendations())
				require.Equal(t, m.recommended, faulty.recommendations()[0].Change.En)
				return
			}
			shows := func(p *plan) bool {
				return slices.ContainsFunc(p.failures(), func(f failure) bool {
					if !strings.HasPrefix(f.id, m.failure) {
						return false
					}
					outcomes, err := sharedPlayer.play(t.Context(), p, &f)
					require.NoError(t, err)
					require.Zero(t, outcomes[0].unplayed)
					return slices.ContainsFunc(outcomes[0].sorted(), func(e effect) bool {
						// With fixed roles, no setting keeps RocketMQ from reusing the offsets that a group has read.
						return e.symptom != skipped && e.symptom.isLoss() == m.loss && f.intolerable(e.symptom, outcomes[0].effects[e])
					})
				})
			}
			require.True(t, shows(faulty), "%+v", d)
			if testflag.Quick() {
				return
			}
			require.False(t, shows(sound), "%+v", d)
			c := audited(t, only(faulty, m.failure), 0)
			require.True(t, slices.ContainsFunc(c.Findings, func(f auditrecord.Finding) bool {
				return (f.Loss || !m.loss) && slices.ContainsFunc(f.Failures, func(id string) bool { return strings.HasPrefix(id, m.failure) })
			}), "%+v", c.Findings)
			require.True(t, fails(t, c, map[bool]string{true: "loss", false: "outage=60s"}[m.loss]))
		})
	}
}

// Whatever a cluster consists of, each of its failures is a valid scenario, also with each mitigation.
func TestEveryTrialIsAValidScenario(t *testing.T) {
	sizes := []int{0}
	if testflag.Exhaustive() {
		sizes = []int{0, 1, 2, 3}
	}
	seen := map[string]bool{}
	requireValid := func(p *plan, failures []failure) {
		for i := range failures {
			if page := p.scenario(&failures[i], failures[i].seconds); !seen[page.String()] {
				seen[page.String()] = true
				_, problems := page.Load(p.Name)
				require.Empty(t, problems, "%s", page)
			}
		}
	}
	for _, files := range importersInputs(t) {
		for _, nodes := range sizes {
			inv, err := importer.Read(files, importer.Options{Nodes: nodes, Open: os.ReadFile})
			if err != nil { // some inputs are wrong on purpose
				require.ErrorAs(t, err, new(scenarios.Problems))
				continue
			}
			for _, c := range inv.Clusters {
				p, err := newPlan(c, Options{})
				if err != nil { // settings name nodes that are not there
					require.ErrorAs(t, err, new(scenarios.Problems))
					continue
				}
				healthy := p.failures()[0]
				if page := p.scenario(&healthy, healthy.seconds); seen[page.String()] {
					continue
				} else if _, problems := page.Load(p.Name); len(problems) > 0 && nodes > 0 {
					continue
				}
				requireValid(p, p.failures())
				if !testflag.Exhaustive() && len(files) == 1 {
					continue
				}
				mitigations, err := p.modelMitigations(effect{})
				require.NoError(t, err)
				for _, m := range mitigations {
					// A mitigation that the cluster cannot have is no error: the search passes it over.
					if next, _ := p.apply(m.Set, 0); next != nil && !slices.Equal(next.hosts, p.hosts) {
						if _, problems := next.scenario(&healthy, healthy.seconds).Load(p.Name); len(problems) == 0 {
							requireValid(next, next.failures())
						}
					}
				}
			}
		}
	}
	require.Greater(t, len(seen), 300)
}

// importersInputs returns the sets of files that the importer is tested with.
func importersInputs(t *testing.T) (inputs [][]importer.File) {
	archives, err := filepath.Glob("../importer/testdata/*.txtar")
	require.NoError(t, err)
	for _, archive := range archives {
		a, err := txtar.ParseFile(archive)
		require.NoError(t, err)
		var files []importer.File
		for _, f := range a.Files {
			if !strings.Contains(f.Name, "/") && f.Name != "scenario" && f.Name != "notes" {
				files = append(files, importer.File{Name: f.Name, Data: f.Data})
			}
		}
		inputs = append(inputs, files)
	}
	cases, err := filepath.Glob(casesDir + "/*.*")
	require.NoError(t, err)
	for _, name := range cases {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		inputs = append(inputs, []importer.File{{Name: name, Data: data}})
	}
	return inputs
}
