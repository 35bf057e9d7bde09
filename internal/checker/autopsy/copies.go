package autopsy

import (
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// Never is the time of what did not happen.
const Never = sim.Time(math.MaxInt64)

// Copy is what one host has held of a message: since when it was in the memory of a process, in the page
// cache and on the platter, and when the last of it went, by what.
type Copy struct {
	Host                    string
	Process, Cache, Platter sim.Time
	Gone                    sim.Time
	By                      string

	note    *sim.Note        // that gave By, or nil
	death   *sim.DomainEvent // that gave By, or nil
	files   []string         // that hold it now; a body that was cut into frames is written more than once
	power   bool             // a power loss took some of it
	exposed bool             // its host lost power before it was flushed
	disk    bool             // the last of it went with the disk, or was damaged there
	damaged bool             // bytes of it are wrong on the disk
	half    bool             // it never was whole: who sent it died in the middle
	lied    bool             // it had said before that this was synced
	told    bool             // a model said what became of it
	sent    bool             // it arrived at another host from this one
}

// Copies reads off a biography who held the message, in the order in which it came to them. The run's
// events tell which process died with a copy that it had only in its memory.
func Copies(bio []sim.Note, events []sim.DomainEvent) []Copy {
	var copies []Copy
	at := func(host string) *Copy {
		i := slices.IndexFunc(copies, func(c Copy) bool { return c.Host == host })
		if i < 0 {
			i = len(copies)
			copies = append(copies, Copy{Host: host, Process: Never, Cache: Never, Platter: Never, Gone: Never})
		}
		return &copies[i]
	}
	for i := range bio {
		n := &bio[i]
		switch n.What {
		case NoteArrived:
			c := at(n.Host)
			c.Process = min(c.Process, n.At)
		case NoteWritten:
			c := at(n.Host)
			c.Cache, c.Gone, c.By, c.told, c.disk, c.damaged, c.half = min(c.Cache, n.At), Never, "", false, false, false, false
			c.note = nil
			if !slices.Contains(c.files, n.Detail) {
				c.files = append(c.files, n.Detail)
			}
		case NoteSynced:
			c := at(n.Host)
			c.Platter = min(c.Platter, n.At)
		case NoteRemoved:
			file, why := place(n.Detail)
			c := at(n.Host)
			if !c.lose(n, file, why) {
				continue
			}
			c.disk = why == DiskLost || why == CorruptedOnDisk || why == damage
			if why == tornRecord {
				// A recovery takes a corrupt record for a torn one too. On a damaged host, a power loss explains only what was not flushed.
				isDamaged, until := findDamagedHost(events, c.Host) != nil, n.At
				if isDamaged {
					until = min(c.Platter, n.At)
				}
				c.power = c.power || lostPower(events, c.Host, c.Cache, until)
				c.half = !c.power && !isDamaged
				c.lied = c.lied || liedBeforePowerLoss(events, c.Host, c.Cache, min(c.Platter, n.At))
			}
		case NotePowerLoss:
			file, why := place(n.Detail)
			c := at(n.Host)
			c.lose(n, file, "power loss")
			c.power, c.lied = true, c.lied || why == sim.DiskLied
		case NoteDamaged:
			at(n.Host).damaged = true
		default:
			if slices.Contains(Causes, n.What) {
				c := at(n.Host)
				c.note, c.Gone, c.By, c.told = n, n.At, strings.TrimSuffix(n.What+": "+n.Detail, ": "), true
			}
		}
	}
	for i := range copies {
		c := &copies[i]
		c.dieWith(events)
		c.sent = slices.ContainsFunc(bio, func(n sim.Note) bool { return n.What == NoteArrived && n.Other != nil && n.Other.Name == c.Host })
		c.exposed = c.Cache != Never && lostPower(events, c.Host, c.Cache, min(c.Platter, c.Gone))
	}
	return copies
}

// removalWords words the removals that a trace records by an ID.
var removalWords = map[string]i18n.Msg{
	DiskLost:         "the disk was lost",
	DiscardedBySplit: "discarded after the network partition",
	AfterBlip:        "discarded after the network partition",
	AfterSuspension:  "discarded when the node rejoined",
	OutdatedFirst:    "discarded when the node rejoined",
	UnsyncedMirror:   "discarded after an unsynchronised mirror was promoted",
	"mirror-emptied": "a mirror starts empty",
	"queue-deleted":  "the queue was deleted",
	"node-reset":     "the node was reset",
}

// Reason returns By as users read it.
func (c *Copy) Reason() i18n.Text {
	switch {
	case c.By == "":
		return i18n.Text{}
	case c.death != nil:
		return i18n.Textf("the process died (%s)", c.death.Message())
	case c.note == nil && c.sent:
		return i18n.T("forwarded without being stored")
	case c.note == nil:
		return i18n.T("received, but never stored")
	case c.note.What == NotePowerLoss:
		return i18n.T("power loss")
	case removalWords[c.By] != "":
		return i18n.T(removalWords[c.By])
	case c.note.What == NoteRemoved:
		return c.note.Reason()
	case c.note.Detail == "":
		return i18n.Raw(c.note.What)
	}
	return c.note.Message()
}

func (c *Copy) state() State {
	switch {
	case c.damaged, c.disk:
		return Destroyed
	case len(c.files) > 0:
		return Kept
	case c.power:
		return PowerLost
	}
	return Removed
}

// damage is the reason of a fault that cuts or deletes a file.
const damage = "damage"

// lostPower says whether a machine lost its power in a stretch of time.
func lostPower(events []sim.DomainEvent, host string, from, to sim.Time) bool {
	return slices.ContainsFunc(events, func(e sim.DomainEvent) bool { return isPowerLoss(&e, host, from, to) })
}

// liedBeforePowerLoss reports whether a host lost power in a period, after one of its disks had ignored an fsync in that period.
func liedBeforePowerLoss(events []sim.DomainEvent, host string, from, to sim.Time) bool {
	return slices.ContainsFunc(events, func(e sim.DomainEvent) bool {
		return isPowerLoss(&e, host, from, to) && slices.ContainsFunc(e.Host.Disks, func(d *sim.Disk) bool { return d.LiedWithin(from, e.At) })
	})
}

func isPowerLoss(e *sim.DomainEvent, host string, from, to sim.Time) bool {
	return e.Kind == "host-down" && e.Host != nil && e.Host.Name == host && e.At >= from && e.At <= to
}

// dieWith ends a copy that was never written when its process dies.
func (c *Copy) dieWith(events []sim.DomainEvent) {
	if c.Cache != Never || c.Gone != Never {
		return
	}
	for i := range events {
		if e := &events[i]; (e.Kind == "process-died" || e.Kind == "host-down") && e.Host != nil && e.Host.Name == c.Host && e.At >= c.Process {
			c.Gone, c.By, c.death = e.At, "the process died: "+e.Text, e
			return
		}
	}
	c.By = "passed on"
}

// lose takes the message out of a file, and says whether it was there; with the last one the copy is gone.
func (c *Copy) lose(n *sim.Note, file, why string) bool {
	i := slices.Index(c.files, file)
	if i >= 0 {
		c.files = slices.Delete(c.files, i, i+1)
	}
	if len(c.files) == 0 && !c.told && c.Gone == Never {
		c.Gone, c.By, c.note = n.At, why, n
	}
	return i >= 0
}

// place splits what the world notes about bytes: "FILE" or "FILE: REASON".
func place(detail string) (file, why string) {
	if file, why, ok := strings.Cut(detail, ": "); ok {
		return file, why
	}
	if slices.Contains(Causes, detail) {
		return "", detail
	}
	return detail, ""
}
