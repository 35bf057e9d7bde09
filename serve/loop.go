package serve

import (
	"fmt"
	"runtime/debug"
	"time"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// loop owns the world and keeps it up with the clock. All inputs enter between two steps.
func (s *Server) loop() {
	defer close(s.done)
	defer func() { // a bug in an engine ends the session, not the program that embeds it
		if r := recover(); r != nil {
			s.failed = fmt.Errorf("internal error (please report it): %v\n%s", r, debug.Stack())
			s.log(s.failed.Error())
		}
	}()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for flushed := sim.Time(0); ; {
		s.mu.Lock()
		asks, stop, idle, was := s.asks, s.stop, len(s.inputs) == 0, s.begun
		s.asks, s.begun = nil, was || !idle
		s.mu.Unlock()
		for _, f := range asks {
			f()
		}
		switch {
		case stop:
			s.drain()
			return
		case !was && idle:
			<-s.wake
			continue
		case !was:
			s.begin()
		}
		now := sim.Time(time.Since(s.start)) / runner.Tick * runner.Tick
		if now <= s.stage.live.Now() {
			s.wait(timer, idle)
			continue
		}
		s.step(now)
		if now-flushed >= maxSleep {
			s.rec.flush()
			flushed = now
		}
	}
}

// begin starts the clock. No input is added to early afterwards.
func (s *Server) begin() {
	s.start = time.Now()
	s.enter(&input{kind: begun, n: s.start.UnixMilli()})
	for i := range s.early {
		s.enter(&s.early[i])
	}
}

// drain enters the last inputs, such as the close of a client's connections just before the session ends.
func (s *Server) drain() {
	if !s.start.IsZero() {
		s.step(max(sim.Time(time.Since(s.start))/runner.Tick*runner.Tick, s.stage.live.Now()) + runner.Tick)
	}
}

// maxSleep bounds the pause between two steps, and so how stale the recording can be.
const maxSleep = sim.Second / 2

// wait sleeps until the next step has work: the next tick if there are inputs, else the world's next event.
func (s *Server) wait(timer *time.Timer, idle bool) {
	now := s.stage.live.Now()
	next := now + runner.Tick
	if idle {
		next = max(next, (min(s.stage.live.Next(), now+maxSleep)+runner.Tick-1)/runner.Tick*runner.Tick)
	}
	switch pause := time.Duration(next) - time.Since(s.start); {
	case pause <= 0:
	case !s.opt.Virtual && pause < 2*time.Millisecond:
		nap(min(pause, time.Duration(runner.Tick)))
	case !idle:
		time.Sleep(pause)
	default:
		timer.Reset(pause)
		select {
		case <-s.wake:
		case <-timer.C:
		}
	}
}

// step advances the world to now. The inputs since the last step enter at the start of its last tick.
func (s *Server) step(now sim.Time) {
	live := s.stage.live
	live.Run(now - runner.Tick)
	s.mu.Lock()
	inputs := s.inputs
	s.inputs = nil
	s.mu.Unlock()
	for i := range inputs {
		in := &inputs[i]
		if done := in.done; done != nil {
			in.done = func(err error) { s.replies = append(s.replies, func() { done(err) }) }
		}
		s.enter(in)
		if in.kind == frame {
			s.waiting.Add(int64(-len(in.data)))
		}
	}
	live.Run(now)
	for _, l := range s.listeners {
		l.set(!s.stage.refuses(l.number))
	}
	for _, reply := range s.replies { // only now, so that the port of a killed broker is closed when Order returns
		reply()
	}
	s.replies = nil
}

// enter records an input, without any password, and applies it to the world.
func (s *Server) enter(in *input) {
	in.at = s.stage.live.Now()
	recorded := *in
	if in.kind == frame {
		recorded.data = s.stage.gate.(gateway.Redactor).Redact(in.conn, in.data)
	}
	s.rec.put(&recorded)
	s.stage.apply(in, in.done)
}
