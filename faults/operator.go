package faults

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// operatorPoll is how often an operator who waits for a condition looks again.
const operatorPoll = 100 * sim.Millisecond

// Setup is the list of operations that is worked through before t = 0.
type Setup struct {
	in   *Injector
	next int
	list []*Operation
}

// Setup returns the setup list of this system.
func (in *Injector) Setup() *Setup {
	s := &Setup{in: in}
	for _, o := range in.ops {
		if o.Setup {
			s.list = append(s.list, o)
		}
	}
	return s
}

// Start begins with the first operation; each begins when the one before it was answered.
func (s *Setup) Start() { s.step() }

func (s *Setup) step() {
	if s.next == len(s.list) {
		return
	}
	o := s.list[s.next]
	s.in.operate(o, func() {
		s.next++
		s.step()
	})
}

// Status says whether every operation was answered; if not, which one is not.
func (s *Setup) Status() (bool, i18n.Text) {
	if s.next < len(s.list) {
		return false, i18n.Textf("the setup operation %s has not completed", s.list[s.next].Do)
	}
	return true, i18n.Text{}
}

// operate executes an operation; then is called once it is answered, and may be nil.
func (in *Injector) operate(o *Operation, then func()) {
	win := &Window{Name: o.Name, Action: o.Do, Operation: true, From: in.w.Now(), To: -1, TookHold: true, Healed: true, MustFail: o.MustFail, Op: o}
	in.Windows = append(in.Windows, win)
	in.w.Emit(nil, "operation-start", "", o.Do)
	answer := func(a models.OpAnswer) {
		win.To, win.OK, win.Answered = in.w.Now(), a.OK, true
		win.Text = a.Message()
		in.w.EmitDetail(nil, "operation-end", "", sim.Detailf("%s: %s", o.Do, a.Detail()))
		if then != nil {
			then()
		}
	}
	var hosts []*sim.Host
	if !o.Selector.Empty() {
		var err error
		if hosts, err = in.resolve(o.Selector, o.Mode, 0); err != nil {
			win.TookHold = false
			answer(models.Refused(sim.ErrorDetail(err)))
			return
		}
		for _, h := range hosts {
			win.Hosts = append(win.Hosts, h.Name)
		}
	}
	if do := verbs[o.Do]; do != nil {
		do(in, o, hosts, answer)
		return
	}
	in.c.Do(&models.Operation{Do: o.Do, Hosts: hosts, Args: o.args()}, answer)
}

// Targets returns the hosts that an operation names, by its order, its selector or its key node.
func (w *Window) Targets() []string {
	switch {
	case w.Op != nil && len(w.Op.Order) > 0:
		return w.Op.Order
	case w.Op != nil && len(w.Hosts) == 0 && w.Op.Node != "":
		return []string{w.Op.Node}
	}
	return w.Hosts
}

// args are the keys of an operation as a model's Do gets them: definition keys as "definition.KEY".
func (o *Operation) args() map[string]string {
	a := map[string]string{}
	put := func(k, v string) {
		if v != "" {
			a[k] = v
		}
	}
	put("name", o.Target)
	put("pattern", o.Pattern)
	put("role", o.Role)
	put("group", o.Group)
	put("partition", o.Partition)
	put("to", strings.Join(o.To, ","))
	put("queue", o.Queue)
	put("node", o.Node)
	put("topic", o.Topic)
	if o.Partitions > 0 {
		a["partitions"] = fmt.Sprint(o.Partitions)
	}
	if o.Throttle > 0 {
		a["throttle"] = fmt.Sprint(o.Throttle)
	}
	if o.Took > 0 {
		a["took"] = fmt.Sprint(int64(o.Took))
	}
	for _, e := range o.Definition {
		a["definition."+e.Name] = e.Value
	}
	for _, e := range o.Settings {
		a["settings."+e.Name] = e.Value
	}
	return a
}

// wait lets time pass, or waits for an event.
func (in *Injector) wait(o *Operation, _ []*sim.Host, answer func(models.OpAnswer)) {
	if o.Until == "" {
		in.at(in.w.Now()+o.For, func() { answer(models.OpAnswer{OK: true}) })
		return
	}
	done := false
	in.w.OnEmit(func(e sim.DomainEvent) {
		if !done && e.Kind == o.Until {
			done = true
			in.at(in.w.Now(), func() { answer(models.OpAnswer{OK: true, Text: e.Kind}) })
		}
	})
}

// roll starts, stops or restarts hosts one after the other.
func (in *Injector) roll(o *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	if len(o.Order) > 0 {
		hosts = hosts[:0:0]
		for _, name := range o.Order {
			h := in.w.HostNamed(name)
			if h == nil {
				answer(models.Refused(sim.Detailf("there is no host %s", name)))
				return
			}
			hosts = append(hosts, h)
		}
	}
	var next func(i int)
	next = func(i int) {
		if i == len(hosts) {
			answer(models.Succeeded(countHosts(len(hosts))))
			return
		}
		in.one(o, hosts[i], func(refused sim.Detail) {
			if refused.String() != "" {
				answer(failedAfter(hosts[:i], refused))
				return
			}
			pause := o.Pause
			if i+1 == len(hosts) {
				pause = 0
			}
			in.at(in.w.Now()+pause, func() { next(i + 1) })
		})
	}
	next(0)
}

// one performs the operation on one host and calls then when its wait: is over. Settings are changed while nobody uses them: a
// broker that refuses some starts with the old ones.
func (in *Injector) one(o *Operation, h *sim.Host, then func(refused sim.Detail)) {
	p, refused := service(h, ""), sim.Detail{}
	begin := func() {
		if o.Do != "stop" {
			p.Start()
		}
		in.poll(in.reached(o, p), func() { then(refused) })
	}
	configure := begin
	if len(o.Settings) > 0 {
		configure = func() {
			in.c.Do(&models.Operation{Do: "host-settings", Hosts: []*sim.Host{h}, Args: o.args()}, func(a models.OpAnswer) {
				if !a.OK {
					refused = sim.Rewordf("%[1]s", "%s; the command was carried out on %s without the new settings", a.Detail(), h.Name)
				}
				begin()
			})
		}
	}
	switch {
	case o.Do == "start" && slices.Contains(in.ending, p.Proc()): // as systemctl does, it waits for the shutdown
		in.onExit(p, configure)
	case o.Do == "start" || !p.Running():
		configure()
	default:
		in.ending = append(in.ending, p.Proc())
		in.onExit(p, configure)
		p.Stop()
	}
}

// reached is what the operator waits for. Replicas are synced when they have what their leaders had at the first look.
func (in *Injector) reached(o *Operation, p *sim.Service) func() bool {
	f, follows := in.c.(models.Follower)
	goal := map[*sim.Host]int64{}
	return func() bool {
		switch {
		case o.Do == "stop":
			return !p.Running()
		case o.Wait == "none":
			return true
		case !p.Ready || o.Wait == "ready":
			return p.Ready
		case !follows:
			ok, _ := in.c.Settled()
			return ok
		}
		level := true
		f.Progress(func(h *sim.Host, has, leader int64) {
			if _, seen := goal[h]; !seen {
				goal[h] = leader
			}
			level = level && has >= goal[h]
		})
		return level
	}
}

func (in *Injector) poll(cond func() bool, then func()) {
	if cond() {
		then()
		return
	}
	in.at(in.w.Now()+operatorPoll, func() { in.poll(cond, then) })
}
