// Package playback records what the page of mqsim play draws: the replicas, clients and faults of a run over time
// (result.Picture).
//
// A Recorder samples a simulated run between its events, a Tracer follows single messages through the instrumented
// replay, Sequencers record a few messages request by request (result.Sequence), and a LiveRecorder keeps the last minute
// of a served cluster. They only read the world, so a recorded run has the same trace hash as any other.
package playback

import (
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// maxPartitions is how many partitions or queues are recorded.
const maxPartitions = 48

// Cluster is a cluster that reports its replicas.
type Cluster interface {
	models.Cluster
	models.Pictured
}

// Run is what playback reads of a run.
type Run struct {
	Model    string // kafka, rocketmq or rabbitmq
	World    *sim.World
	Cluster  Cluster
	Driver   *workload.Driver
	Injector *faults.Injector
	// Origin is the start of the load on the world's clock.
	Origin sim.Time
	// Describe describes the start of a fault.
	Describe func(*faults.Window) result.Text
}

// seconds converts a time of the world to a time of the result.
func (r *Run) seconds(t sim.Time) result.Number { return result.Seconds(int64(t - r.Origin)) }

// proxied reports whether clients reach every queue through the node that they are connected to.
func (r *Run) proxied() bool { return r.Model == "rabbitmq" }

// newPicture returns a picture with the hosts of the run and the given clients and timeline.
func (r *Run) newPicture(clients []result.PictureClient, timeline []result.Moment) *result.Picture {
	p := &result.Picture{
		Streams: []result.PictureStream{}, Replicas: []result.PictureReplica{}, Reads: []result.PictureRead{},
		Copies: []result.PictureCopies{}, Clients: clients, Moments: []result.PictureSentence{},
	}
	for _, kind := range []string{"coordinator", "server"} {
		for _, h := range r.Cluster.Servers() {
			if isBroker(h) == (kind == "server") {
				p.Hosts = append(p.Hosts, r.host(h, kind))
			}
		}
	}
	for _, c := range clients {
		p.Hosts = append(p.Hosts, r.host(r.World.HostNamed(c.Host), "client"))
	}
	for _, m := range timeline {
		p.Moments = append(p.Moments, result.PictureSentence{
			T: m.T, Host: m.Host, Kind: m.Kind, Minor: m.Minor, Text: m.Text, Because: m.Because,
		})
	}
	p.Sessions = r.sessions()
	return p
}

func (r *Run) host(h *sim.Host, kind string) result.PictureHost {
	out := result.PictureHost{Name: h.Name, Kind: kind, Programs: []string{}, Zone: h.Zone}
	for _, s := range h.Services() {
		switch {
		case s.Name != models.ServerService:
			out.Programs = append(out.Programs, s.Name)
		case r.Model == "rabbitmq":
			out.Programs = append(out.Programs, "node")
		default:
			out.Programs = append(out.Programs, "broker")
		}
	}
	return out
}

func isBroker(h *sim.Host) bool { return h.Service(models.ServerService) != nil }
