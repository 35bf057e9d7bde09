package wait

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/sim"
)

// retryLag is for how long samples may still find a cause that an event has ended. A client notices the end only at its
// next retry, after a back-off of up to a second; the other 200 ms allow for two sample intervals.
const retryLag = 6 * sim.Second / 5

// Stretch is a part of a critical path, or a timer that expired at To.
type Stretch struct {
	From, To sim.Time
	End      criticalpath.End
	// Host is where the wait was; empty for the network. Client says that it is a producer or a consumer.
	Host   string
	Client bool
	// Subjects are the hosts of a fault, the one that starts, or the one for which a deadline has waited.
	Subjects []string
	// Timer is the setting of the timer that ends it, without its section.
	Timer string
	// Setting and Value are set if one run of that timer accounts for the length.
	Setting, Value string
	// Text begins with "until". Worded says that it is more specific than "until the client retried".
	Text   i18n.Text
	Worded bool
}

// Timer is the setting of a cause, if that is a duration.
type Timer struct {
	Name   string // as in Stretch.Timer
	Length sim.Time
	// Reported says that programs report when it expires, so that it has not expired unless they did.
	Reported bool
	// Owners are the clients that the cause names.
	Owners []string
}

// takesMostOf reports whether the stretch covers most of a span.
func (t Stretch) takesMostOf(x span) bool { return sample.Most(x.Overlap(t.From, t.To), x.Length()) }

// endsWith reports whether the stretch ends when a span does.
func (t Stretch) endsWith(x span) bool {
	return t.To > x.From && t.To >= x.To-retryLag && t.To <= x.To+sample.Resolution
}

// isAbout reports whether the stretch waits for the host of a span.
func (t Stretch) isAbout(x span) bool { return x.Host != "" && slices.Contains(t.Subjects, x.Host) }

// isRepair reports whether the stretch ends because a failure does.
func (t Stretch) isRepair() bool {
	return t.End == criticalpath.Recovery || t.End == criticalpath.Start
}

// isClientTimer reports whether the stretch ends with a timer of a client.
func (t Stretch) isClientTimer() bool {
	return t.Client && (t.End == criticalpath.Deadline || t.End == criticalpath.Interval)
}

// after joins a retransmission or a periodic check of a host with the end of a fault, without which it would have changed nothing.
func (t Stretch) after(repair Stretch, host string) Stretch {
	switch {
	case t.End != criticalpath.Interval || t.Client:
	case t.Host == "":
		repair.To, repair.Text = t.To, i18n.Textf("%s and TCP retransmits", repair.Text)
		return repair
	case t.Host == host:
		t.From, t.Text = repair.From, i18n.Textf("%s, and then %s", repair.Text, t.Text)
	}
	return t
}

// ending returns the longest stretch that ends with a span and can have ended it, or nil.
func ending(path []Stretch, x span) (last *Stretch) {
	for i, t := range path {
		if i > 0 && path[i-1].End == criticalpath.Recovery && x.From < path[i-1].To-retryLag {
			t = t.after(path[i-1], x.Host)
		}
		brief := x.Overlap(t.From, t.To) < retryLag && !t.takesMostOf(x)
		if !t.endsWith(x) || brief || (is(x.Cause, ofServers) && t.isClientTimer()) {
			continue
		}
		if last == nil || t.To-t.From > last.To-last.From {
			last = &t
		}
	}
	return last
}

// passing returns the stretch that takes most of a span and goes on after it, or nil. A path also leads through the end of
// any fault on a host that it meets, so only a fault of a host that the span names counts.
func passing(path []Stretch, x span) *Stretch {
	for i, t := range path {
		named := t.isAbout(x) || sliceutil.Overlap(x.Hosts(), t.Subjects)
		if (t.End == criticalpath.Deadline || named) && t.takesMostOf(x) && t.To > x.To+retryLag {
			return &path[i]
		}
	}
	return nil
}

// Clause words the stretch as the end of a wait. It is empty for nil.
func (t *Stretch) Clause() i18n.Text {
	switch {
	case t == nil:
		return i18n.Text{}
	case t.End == criticalpath.Recovery || t.End == criticalpath.Intervene:
		return i18n.Textf("this lasts %s", t.Text)
	case t.Setting != "":
		return i18n.Textf("this lasted %s, with %s", t.Text, t.Timer+"="+t.Value)
	}
	return i18n.Textf("this lasted %s", t.Text)
}
