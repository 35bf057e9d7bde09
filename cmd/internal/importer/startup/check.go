package startup

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Check is one condition for a deployment to start and form its cluster.
type Check struct {
	ID     string
	Doc    i18n.Msg // what holds if the check finds nothing
	Source string   // the code or the specification that sets the condition
	// Run reports what it finds to the Runner. It does nothing for a subject of another type than its own.
	Run func(r *Runner, subject any)
}

// stops is the usual frame for the reason of a fault.
const stops i18n.Msg = "%s, so the server does not start; it is simulated as running"

// Run runs the checks of a subject, and marks what each reports with its ID.
func (r *Runner) Run(subject any) {
	r.subjects = append(r.subjects, subject)
	for _, c := range All {
		faults, omissions, warnings := len(r.Out.Faults), len(r.Log.Omissions), len(r.Log.Warnings)
		c.Run(r, subject)
		for i := faults; i < len(r.Out.Faults); i++ {
			r.Out.Faults[i].Check = c.ID
		}
		for i := omissions; i < len(r.Log.Omissions); i++ {
			r.Log.Omissions[i].ID = c.ID
		}
		for _, w := range r.Log.Warnings[warnings:] {
			r.WarnedBy[w.Error()] = c.ID
		}
	}
}

// on makes the Run of a check from functions for one type of subject.
func on[S any](steps ...func(*Runner, S)) func(*Runner, any) {
	return func(r *Runner, subject any) {
		if s, ok := subject.(S); ok {
			for _, step := range steps {
				step(r, s)
			}
		}
	}
}

// onContainer is on for a server in a container.
func onContainer(step func(serverCheck)) func(*Runner, any) {
	return on(func(r *Runner, s *image.Server) {
		if !s.Machine.Installed {
			step(serverCheck{r, s})
		}
	})
}

// onServer is on for a server of a product, in a container or on a host.
func onServer(model string, steps ...func(serverCheck)) func(*Runner, any) {
	return on(func(r *Runner, s *image.Server) {
		for _, step := range steps {
			if s.Machine.Model == model {
				step(serverCheck{r, s})
			}
		}
	})
}

// onPods is on for a Kubernetes workload.
func onPods(step func(pods)) func(*Runner, any) {
	return on(func(r *Runner, p deployment.Pods) { step(pods{r, p}) })
}

// onEachServer is on for any server, once its settings are complete.
func onEachServer(step func(*Runner, *deployment.Machine)) func(*Runner, any) {
	return on(func(r *Runner, servers Servers) {
		for _, m := range servers {
			step(r, m)
		}
	})
}

// onKafka is on for a Kafka cluster.
func onKafka(steps ...func(kafkaCheck)) func(*Runner, any) {
	return on(func(r *Runner, k Kafka) {
		for _, step := range steps {
			step(kafkaCheck{r, k})
		}
	})
}

// onKafkaServer is on for each broker and controller of a Kafka cluster.
func onKafkaServer(step func(kafkaCheck, *deployment.Machine)) func(*Runner, any) {
	return onKafka(func(k kafkaCheck) {
		for _, m := range k.Servers {
			step(k, m)
		}
	})
}

// onJoiningNode is on for each of several RabbitMQ nodes that are configured to join each other.
func onJoiningNode(step func(r *Runner, m *deployment.Machine, nodes []*deployment.Machine)) func(*Runner, any) {
	return on(func(r *Runner, c RabbitMQ) {
		if c.Joining && len(c.Nodes) > 1 {
			for _, m := range c.Nodes {
				step(r, m, c.Nodes)
			}
		}
	})
}
