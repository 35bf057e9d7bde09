package scenarios

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// newFault is a fault with the defaults of all keys.
func newFault() faults.Spec {
	return faults.Spec{Process: "server", Crash: "typical", Direction: "both", Port: "all", Style: "drop", Clients: "reach-all",
		PPM: -1, Factor: -1, Fill: -1, Free: -1, Error: "EIO", What: "flip", Offset: -1, Bytes: 1, Disk: -1}
}

// keys reads what belongs to the action.
func (c *schedule) keys(o *object, f *faults.Spec, a *action) {
	for _, key := range a.keys {
		if read := keyReaders[key]; read != nil {
			read(c, o, f)
		}
	}
	switch f.Action {
	case "delay":
		c.delay(o, f)
	case "disk-slow":
		if !o.has("factor") && !o.has("latency") {
			f.Factor = 10_000
		}
	case "cpu":
		if !o.has("factor") {
			f.Factor = 10_000
		}
	case "disk-error":
		if !o.has("percent") {
			f.PPM = 1_000_000
		}
		if f.Error == "ENOSPC" {
			c.noRoom(o, f)
		}
	case "disk-full":
		switch {
		case o.has("fill") && o.has("free"):
			o.fail("free", "cannot be combined with %s", "fill")
		case !o.has("fill") && !o.has("free"):
			o.require("fill", "how full the disk becomes (fill: 91%, or free: 40MB)")
		}
	}
	for _, key := range a.needs {
		o.require(key, neededKeys[key])
	}
	if faults.KindOf(a.name).Once {
		for _, key := range []string{"duration", "permanent"} {
			if o.has(key) {
				o.fail(key, "does not apply to %s, which happens instantly and has no end", a.name)
			}
		}
	}
}

// neededKeys say what a key without a default is for.
var neededKeys = map[string]i18n.Msg{
	"percent": "the percentage of packets that are lost (percent: 5)",
	"rate":    "the bandwidth limit of the link (rate: 10MB)",
	"used":    "the percentage of the host's memory that is in use (used: 45%)",
	"by":      "how far the clock jumps (by: -5s)",
	"ppm":     "the clock drift in parts per million (ppm: 200)",
}

// keyReaders read the keys of actions.
var keyReaders = map[string]func(*schedule, *object, *faults.Spec){
	"process": (*schedule).process,
	"clients": (*schedule).clients,
	"disk":    (*schedule).diskNumber,
	"crash":   func(_ *schedule, o *object, f *faults.Spec) { f.Crash = o.word("crash", f.Crash, crashWords...) },
	"direction": func(_ *schedule, o *object, f *faults.Spec) {
		f.Direction = o.word("direction", f.Direction, directionWords...)
	},
	"port":    func(_ *schedule, o *object, f *faults.Spec) { f.Port = o.word("port", f.Port, portWords...) },
	"style":   func(_ *schedule, o *object, f *faults.Spec) { f.Style = o.word("style", f.Style, styleWords...) },
	"latency": latencyKey,
	"jitter":  func(_ *schedule, o *object, f *faults.Spec) { f.Jitter = o.span("jitter", 0) },
	"percent": func(_ *schedule, o *object, f *faults.Spec) { f.PPM = o.percent("percent", -1) },
	"rate":    bandwidthKey,
	"ops":     opsKey,
	"path":    globKey,
	"factor":  factorKey,
	"error":   func(_ *schedule, o *object, f *faults.Spec) { f.Error = o.word("error", f.Error, errorWords...) },
	"fill":    func(_ *schedule, o *object, f *faults.Spec) { f.Fill = o.filled("fill") },
	"free":    func(_ *schedule, o *object, f *faults.Spec) { f.Free = o.size("free", -1) },
	"used":    func(_ *schedule, o *object, f *faults.Spec) { f.Fill = o.filled("used") },
	"what":    func(_ *schedule, o *object, f *faults.Spec) { f.What = o.word("what", f.What, damageWords...) },
	"offset":  offsetKey,
	"bytes":   func(_ *schedule, o *object, f *faults.Spec) { f.Bytes = o.count("bytes", 1, 1, 1<<30) },
	"by":      byKey,
	"ppm":     ppmKey,
}

var (
	crashWords     = []string{"typical", "none", "all", "prefix", "pages"}
	directionWords = []string{"both", "to", "from"}
	portWords      = []string{"all", "client", "replication", "coordination", "metadata"}
	styleWords     = []string{"drop", "reset"}
	damageWords    = []string{"flip", "zero", "truncate", "delete"}
	errorWords     = []string{"EIO", "ENOSPC"}
	opWords        = []string{"read", "write", "sync"}
	clientWords    = []string{"reach-all", "majority"}
	waitWords      = []string{"ready", "synced", "in-sync", "none"}
	shapeWords     = []string{"halves", "one", "bridge", "ring"}
)

func latencyKey(_ *schedule, o *object, f *faults.Spec) {
	if t := o.positive("latency", sim.Nanosecond); o.has("latency") {
		f.Latency = t
	}
}

func (c *schedule) delay(o *object, f *faults.Spec) {
	switch {
	case !o.has("latency") && !o.has("jitter"):
		o.require("latency", "the added network delay")
	case f.Jitter > f.Latency:
		o.fail("jitter", "must not exceed latency (%s)", f.Latency)
	}
}

func bandwidthKey(_ *schedule, o *object, f *faults.Spec) {
	f.Rate = o.bandwidth("rate", 0)
	if o.has("rate") && f.Rate > 0 && f.Rate < 1000 {
		o.fail("rate", "must be at least 1kB; to block a link completely, use `partition`")
	}
}

func opsKey(c *schedule, o *object, f *faults.Spec) {
	texts, nodes := o.words("ops")
	for i, t := range texts {
		at := index(join(o.path, "ops"), i)
		switch {
		case !slices.Contains(opWords, t):
			c.d.failHint(nodes[i].at, at, c.d.nearest(t, opWords), "%s is not one of %s", quoted(t), strings.Join(opWords, ", "))
		case slices.Contains(f.Ops, t):
			c.d.fail(nodes[i].at, at, "%s is listed twice", t)
		default:
			f.Ops = append(f.Ops, t)
		}
	}
	if o.has("ops") && len(nodes) == 0 && o.n.get("ops").kind == list {
		o.fail("ops", "must list at least one of read, write and sync")
	}
}

// noRoom: only calls that need room find none. Without ops these are the writes.
func (c *schedule) noRoom(o *object, f *faults.Spec) {
	switch {
	case len(f.Ops) == 0:
		f.Ops = []string{"write"}
	case slices.Contains(f.Ops, "read"):
		o.fail("ops", "ENOSPC applies only to write and sync, not to read")
	}
}

func globKey(c *schedule, o *object, f *faults.Spec) {
	n := o.scalar("path", "a path or a pattern (*.log)")
	if n == nil {
		return
	}
	if _, err := path.Match(n.text, ""); err != nil || n.text == "" {
		c.d.fail(n.at, join(o.path, "path"), "%s is not a valid file name pattern (*.log, t0-0/*)", quoted(n.text))
		return
	}
	f.Path = n.text
}

func factorKey(c *schedule, o *object, f *faults.Spec) {
	n := o.scalar("factor", "a number (10)")
	if n == nil {
		return
	}
	at := join(o.path, "factor")
	milli, ok := models.ParseMilli(n.text)
	switch {
	case !ok:
		c.d.fail(n.at, at, "must be a number (10, 1.5), not %s", quoted(n.text))
	case milli <= 1000:
		c.d.fail(n.at, at, "must be greater than 1: it is the slowdown factor")
	case milli > 1_000_000_000:
		c.d.fail(n.at, at, "must be at most 1000000")
	default:
		f.Factor = milli
	}
}

func offsetKey(_ *schedule, o *object, f *faults.Spec) {
	if n := o.field("offset"); n != nil && n.kind == scalar && n.text == "random" {
		return
	}
	f.Offset = o.count("offset", -1, 0, maxBytes)
}

func byKey(c *schedule, o *object, f *faults.Spec) {
	n := o.field("by")
	if n == nil {
		return
	}
	t, ok := c.d.signedSpan(n, join(o.path, "by"))
	if ok && t == 0 {
		o.fail("by", "must not be 0")
	}
	f.By = t
}

func ppmKey(_ *schedule, o *object, f *faults.Spec) {
	before := len(o.d.problems)
	if f.PPM = o.count("ppm", 0, -500_000, 500_000); o.has("ppm") && f.PPM == 0 && len(o.d.problems) == before {
		o.fail("ppm", "must not be 0")
	}
}

// percent is a number of percent, with the sign or without, in millionths.
func (o *object) percent(key string, def int64) int64 {
	n := o.scalar(key, "a percentage (5)")
	if n == nil {
		return def
	}
	milli, ok := models.ParseMilli(strings.TrimSuffix(n.text, "%"))
	if !ok || milli <= 0 || milli > 100_000 {
		o.d.fail(n.at, join(o.path, key), "must be above 0 and at most 100 percent, not %s", quoted(n.text))
		return def
	}
	if milli < 1000 && !strings.HasSuffix(n.text, "%") {
		o.d.warn(n.at, join(o.path, key), "is a percentage, so %s means %s%%; add a percent sign to confirm this, or write %s%% if you meant a fraction", n.text, n.text, result.Number(100*1000*milli))
	}
	return 10 * milli
}

// filled is a share above nothing.
func (o *object) filled(key string) int64 {
	v := o.share(key, -1)
	if v == 0 {
		o.fail(key, "must be above 0%%")
	}
	return v
}

// diskNumber reads which disk is meant and asks every system whether its servers have it.
func (c *schedule) diskNumber(o *object, f *faults.Spec) {
	f.Disk = int(o.count("disk", -1, 0, 15))
	if f.Disk < 1 {
		return
	}
	for _, s := range c.concerned(f.Systems) {
		if n := s.disks(); f.Disk >= n {
			o.fail("disk", "out of range: the disk count per server in %s is %d, and disks are numbered from 0 (set `disks:` in the system to add more)", s.Name, n)
		}
	}
}

// disks is how many disks a server of the system has.
func (s *System) disks() int {
	if s.Table.Find(models.Topology, "disks") == nil {
		return 1
	}
	return int(s.Set.Int(models.Topology, "disks"))
}

// process reads which program of a host is meant.
func (c *schedule) process(o *object, f *faults.Spec) {
	n := o.scalar("process", "a process (server)")
	if n == nil {
		return
	}
	f.Process = n.text
	if word, arg, call := strings.Cut(n.text, "("); call {
		f.Process, f.ProcArg = word, strings.TrimSuffix(arg, ")")
	}
	if f.Process == "server" && f.ProcArg == "" {
		return
	}
	path := join(o.path, "process")
	for _, s := range c.concerned(f.Systems) {
		words, found := []string{"server"}, false
		for _, p := range s.Table.Processes {
			words = append(words, p.Name)
			found = found || p.Name == f.Process
		}
		if !found && !f.Optional {
			c.d.failFor(s, n.at, path, c.d.nearest(f.Process, words), "there is no process %s", quoted(n.text))
		}
	}
}

// clients reads who reaches a side that is cut off.
func (c *schedule) clients(o *object, f *faults.Spec) {
	n := o.field("clients")
	if n == nil {
		return
	}
	if n.kind != list {
		f.Clients = c.d.wordOf(n, join(o.path, "clients"), f.Clients, clientWords)
		return
	}
	f.Clients = "list"
	texts, nodes := o.words("clients")
	f.ClientSet = texts
	for i, t := range texts {
		for _, s := range c.concerned(f.Systems) {
			if is, has := s.isClient(t); !is {
				c.d.fail(nodes[i].at, index(join(o.path, "clients"), i), "%s is not a client; write a name such as producer-0 or consumer-0", quoted(t))
			} else if !has && !f.Optional {
				c.d.failFor(s, nodes[i].at, index(join(o.path, "clients"), i), "", "there is no client %s", t)
			}
		}
	}
}
