package realrun

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// choicesLimit is how long a library may take to list its partitions. One that is blocked does not respond.
const choicesLimit = 5 * sim.Second

// sendFinal tests whether writes have recovered, as a simulated run does. A message without an acknowledgement must reach a consumer,
// because the logs of real brokers are not inspected.
func (r *run) sendFinal() {
	r.progress(i18n.T("sending once to each partition, to test whether writes have recovered"))
	r.askChoices()
	r.finalSends = r.driver.StartFinalSends()
	r.awaitFinal()
	for r.finalSends.NeedsRepeat() && r.err == nil {
		r.sleep(r.finalSends.Pause())
		r.askChoices()
		r.finalSends.Repeat()
		r.awaitFinal()
	}
}

func (r *run) awaitFinal() {
	f := r.finalSends
	for !f.Answered() && r.world.Now() < f.Deadline() && r.err == nil {
		r.await(f.Deadline()-r.world.Now(), f.Answered)
	}
	r.await(workload.FinalArrival, f.Arrived)
}

// askChoices asks each Java producer which partitions it can choose now.
func (r *run) askChoices() {
	if r.spec.System.Model == "rabbitmq" {
		return
	}

	for _, c := range r.producers {
		c.asked = c.shadow.Alive()
		if c.asked {
			c.tell(agent.New("choices", "keys", r.driver.KeysOf(c.index)))
		}
	}
	r.await(choicesLimit, func() bool { return !slices.ContainsFunc(r.producers, func(c *client) bool { return c.asked }) })
}

// Choices implements models.Chooser. A RabbitMQ producer takes its queues in turn, or by the remainder of the key.
func (c *client) Choices(keys int) (partitions []int32) {
	names := c.choices
	if c.run.spec.System.Model == "rabbitmq" {
		names = c.run.spec.Partitions[c.stream]
		if keys > 0 {
			names = names[:min(keys, len(names))]
		}
	}

	for _, name := range names {
		_, partition := c.run.spec.Locate(name)
		partitions = append(partitions, partition)
	}
	return partitions
}
