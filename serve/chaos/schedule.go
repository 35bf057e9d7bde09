// Package chaos makes fault schedules for the application of a served cluster, says what they covered, and shrinks the
// ones that make a test fail.
package chaos

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/serve"
)

// Fault is one entry of a schedule. Its command has neither the key at nor duration.
type Fault struct {
	At, Duration time.Duration // since the first client connected; Duration is 0 for a fault that does not last
	Command      serve.Command
}

func (f Fault) end() time.Duration { return f.At + f.Duration }

// with returns the command with its times, and with more keys and values.
func (f Fault) with(keys map[string]string) serve.Command {
	c := f.Command
	c.With = map[string]string{"at": format(f.At)}
	if f.Duration > 0 {
		c.With["duration"] = format(f.Duration)
	}
	maps.Copy(c.With, f.Command.With)
	maps.Copy(c.With, keys)
	return c
}

func (f Fault) optional() serve.Command { return f.with(map[string]string{"optional": "true"}) }

// name returns the name that the fault has in a session.
func (f Fault) name() string { return cmp.Or(f.Command.With["name"], f.optional().String()) }

// format writes a duration in seconds, as both scenarios and package time read it.
func format(d time.Duration) string {
	return strconv.FormatFloat(float64(d.Microseconds())/1e6, 'f', -1, 64) + "s"
}

// String returns the fault as a command with its times.
func (f Fault) String() string { return f.with(nil).String() }

// Schedule is a list of faults in order of time.
type Schedule []Fault

// String returns the text that Parse reads.
func (s Schedule) String() string { return strings.Join(s.Lines(), "; ") }

// Lines returns the text of each fault.
func (s Schedule) Lines() []string {
	var lines []string
	for _, f := range s {
		lines = append(lines, f.String())
	}
	return lines
}

// AfterEnd calls f when a timeout has passed since the end of the last fault, unless ctx ends first. A fault that had to
// wait for a request or a recovery ends later than planned.
func (s Schedule) AfterEnd(ctx context.Context, server *serve.Server, timeout time.Duration, f func()) {
	var end time.Duration
	for _, fault := range s {
		end = max(end, fault.end())
	}
	for wait := end + timeout; wait > 0; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		o, _ := s.Observe(server) // it is zero if the session has ended
		wait, end = o.End-end, o.End
	}
	f()
}

// Check returns what a cluster finds wrong with the faults.
func (s Schedule) Check(server *serve.Server) (all error) {
	for _, f := range s {
		if err := server.Check(f.optional()); err != nil {
			all = errors.Join(all, i18n.Errorf("%s: %w", f.Command.String(), err))
		}
	}
	return all
}

// Apply schedules the faults on a cluster. They are optional: a role may match no host when its time comes.
func (s Schedule) Apply(server *serve.Server) error {
	for _, f := range s {
		if err := server.Schedule(f.optional()); err != nil {
			return err
		}
	}
	return nil
}

// Parse reads commands that are separated by semicolons.
func Parse(text string) (Schedule, error) {
	var s Schedule
	for line := range strings.SplitSeq(text, ";") {
		c, err := serve.ParseCommand(line)
		if err != nil {
			return nil, err
		}
		var times [2]time.Duration
		for i, key := range []string{"at", "duration"} {
			if value, ok := c.With[key]; ok {
				if times[i], err = time.ParseDuration(value); err != nil {
					return nil, i18n.Errorf("%s=%s is not a duration", key, value)
				}
				delete(c.With, key)
			}
		}
		s = append(s, Fault{times[0], times[1], c})
	}
	return s.sorted(), nil
}

func (s Schedule) sorted() Schedule {
	slices.SortStableFunc(s, func(a, b Fault) int { return cmp.Compare(a.At, b.At) })
	return s
}
