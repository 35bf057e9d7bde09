package serve

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"runtime/debug"
	"slices"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// player does to a world what a recording says. With other settings than the recorded ones the cluster may answer later: then
// a client's next request waits for the answer that it followed, as the client would have. It may also answer something
// else: from then on nobody knows what the client would have done, and the recording ends.
type player struct {
	s     *stage
	conns map[uint32]*played
	held  int // frames that wait for answers
	// misfit says where the replay diverged from the recording; it is zero if it did not.
	misfit i18n.Text
}

// played is one connection.
type played struct {
	want, got []uint32 // senses of its answers, in the recording and here
	held      []heldInput
}

// heldInput waits until its client has had so many answers.
type heldInput struct {
	in    *input
	after int
}

// lookEvery is how often a run that explains another is asked whether it has shown enough.
const lookEvery = 100 * sim.Millisecond

// hangupSense stands for the end of a connection among its answers.
const hangupSense = 1<<32 - 1

func (p *player) conn(id uint32) *played {
	c := p.conns[id]
	if c == nil {
		c = &played{}
		p.conns[id] = c
	}
	return c
}

// Answer is what the cluster tells a client that is not there.
func (p *player) Answer(conn uint32, _ []byte, sense uint32) {
	if sense != gateway.Aside {
		p.told(conn, sense)
	}
}

// Hangup is the end of its connection.
func (p *player) Hangup(conn uint32) { p.told(conn, hangupSense) }

func (p *player) told(id uint32, sense uint32) {
	c := p.conn(id)
	c.got = append(c.got, sense)
	p.compare(id, c, len(c.got)-1)
}

func (p *player) compare(id uint32, c *played, i int) {
	if i < len(c.want) && i < len(c.got) && c.want[i] != c.got[i] && c.got[i] != gateway.Any && p.misfit.IsZero() {
		p.misfit = i18n.Textf("at %s the response on connection %d differs from the recorded one", p.s.live.Now(), id)
	}
}

// play goes through a recording until its end, or until enough says yes. hash is that of the recorded session's end, "" if
// it broke off.
func (p *player) play(r *reader, enough func() bool) (hash string, err error) {
	for p.misfit.IsZero() && !enough() {
		in, err := r.next()
		switch {
		case errors.Is(err, io.EOF):
			return "", nil
		case errors.Is(err, io.ErrUnexpectedEOF):
			return "", nil
		case err != nil:
			return "", i18n.Errorf("the recording is damaged: %w", err)
		}
		p.advance(in.at, enough)
		if !p.misfit.IsZero() || enough() {
			return "", nil
		}
		switch in.kind {
		case answered, hungUp:
			c := p.conn(in.conn)
			if in.kind == hungUp {
				in.sense = hangupSense
			}
			c.want = append(c.want, in.sense)
			p.compare(in.conn, c, len(c.want)-1)
		case ended:
			return string(in.data), nil
		case ordered, scheduled, begun, portLost:
			p.s.apply(in, func(error) {})
		default:
			if in.kind == opened && in.n >= int64(len(p.s.gate.Doors())) {
				p.misfit = i18n.Textf("at %s a client in the recording connects to server %d, which does not exist in this cluster", p.s.live.Now(), in.n+1)
				return "", nil
			}
			c := p.conn(in.conn)
			if len(c.held) > 0 || len(c.got) < len(c.want) {
				c.held = append(c.held, heldInput{in, len(c.want)})
				p.held++
				continue
			}
			p.s.apply(in, nil)
		}
	}
	return "", nil
}

// advance lets time go on.
func (p *player) advance(to sim.Time, enough func() bool) {
	for now := p.s.live.Now(); now < to && p.misfit.IsZero() && !enough(); now = p.s.live.Now() {
		if p.held == 0 {
			p.s.live.Run(min(to, now+lookEvery))
			continue
		}
		p.s.live.Run(now + runner.Tick)
		p.release()
	}
}

// release gives the world the requests whose turn has come, in order of their connections.
func (p *player) release() {
	for _, id := range slices.Sorted(maps.Keys(p.conns)) {
		c := p.conns[id]
		for len(c.held) > 0 && len(c.got) >= c.held[0].after {
			p.s.apply(c.held[0].in, nil)
			c.held = c.held[1:]
			p.held--
		}
	}
}

// replayer plays one recording as often as it is asked to.
type replayer struct {
	open func() (io.ReadCloser, error)
	head *head
	log  func(string)
}

// into plays the recording into a world that is at t = 0.
func (y *replayer) into(live *runner.Live, enough func() bool) (*player, string, error) {
	f, err := y.open()
	if err != nil {
		return nil, "", err
	}
	defer f.Close() //nolint:errcheck // it was only read
	r, _, err := newReader(f)
	if err != nil {
		return nil, "", err
	}
	p := &player{conns: map[uint32]*played{}}
	p.s = y.head.enter(live, p, "en", y.log)
	hash, err := p.play(r, enough)
	return p, hash, err
}

// again is into for a run that explains an earlier one.
func (y *replayer) again(live *runner.Live) error {
	next, done := sim.Time(0), false
	_, _, err := y.into(live, func() bool {
		if !done && live.Now() >= next {
			next = live.Now() + lookEvery
			done = live.Enough()
		}
		return done
	})
	return err
}

// Replay is what playing a recording gave.
type Replay struct {
	Report *result.File
	// Hash is the trace hash of the session's end; Recorded is that of the recording, "" if it broke off.
	Hash, Recorded string
	// Misfit says where a replay with other settings diverged from the recording, "" if it did not. MisfitText is the
	// same in both languages.
	Misfit     string
	MisfitText result.Text
	// Foreign says that another build of mqsim has made the recording.
	Foreign bool

	stage *stage
}

// Problems is Server.Problems for the report of a replay.
func (r *Replay) Problems() []result.Objection { return r.stage.problems(r.Report.Results[0]) }

// Unchecked is Server.Unchecked for a replay.
func (r *Replay) Unchecked() result.Text { return r.stage.unchecked }

// Play replays a recorded session without its clients. The entries of set override the recorded settings, and those of allowLoss
// are added to its Options.AllowLoss.
func Play(path string, set, allowLoss []string, engine string, log func(string)) (out *Replay, err error) {
	defer func() {
		if r := recover(); r != nil {
			out, err = nil, fmt.Errorf("internal error while playing %s (please report it): %v\n%s", path, r, debug.Stack())
		}
	}()
	f, err := os.Open(path)
	if err != nil {
		return nil, &runner.InputError{Err: err}
	}
	r, h, err := newReader(f)
	if err == nil {
		err = r.check()
	}
	if closing := f.Close(); err == nil {
		err = closing
	}
	if err != nil {
		return nil, &runner.InputError{Err: i18n.Errorf("%s: %w", path, err)}
	}
	h.Set = append(h.Set, set...)
	h.AllowLoss = append(h.AllowLoss, allowLoss...)
	out = &Replay{Foreign: h.Engine != engine || h.Gateways != mqsim.Gateways()}
	y := &replayer{open: func() (io.ReadCloser, error) { return os.Open(path) }, head: h, log: log}
	live, err := h.open(y.again)
	if err != nil {
		return nil, err
	}
	p, hash, err := y.into(live, func() bool { return false })
	if err != nil {
		return nil, &runner.InputError{Err: i18n.Errorf("%s: %w", path, err)}
	}
	out.Hash, out.Recorded, out.Misfit, out.MisfitText = live.TraceHash(), hash, p.misfit.En, p.misfit
	y.log = func(string) {}
	out.stage = p.s
	out.Report, err = p.s.judge()
	return out, err
}
