package blocker

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Filled returns the owner of the most data on a nearly full disk of a host, and that disk's capacity. owner names the
// owner of a file, or returns "" for a file that holds no messages. Filled returns "" unless messages take at least half
// of the disk, so a disk that a fault has filled blames no topic.
func Filled(h *sim.Host, owner func(path string) string) (largest string, capacity int64) {
	for _, d := range h.Disks {
		capacity = d.Spec.Capacity
		if d.Used() < capacity/5*4 || d.Stats.Written < capacity/2 {
			continue
		}
		var total int64
		sizes := map[string]int64{}
		for _, path := range d.Match("") {
			if name, f := owner(path), d.FS().Open(path); name != "" && f != nil {
				total, sizes[name] = total+f.Size(), sizes[name]+f.Size()
				if sizes[name] > sizes[largest] {
					largest = name
				}
			}
		}
		if total >= capacity/2 {
			return largest, capacity
		}
		largest = ""
	}
	return "", 0
}

// Bytes formats a size with a binary unit, as in "16 KiB" or "1.5 GiB".
func Bytes(n int64) string {
	unit, names := int64(1), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for n/unit >= 1024 && len(names) > 1 {
		unit, names = unit*1024, names[1:]
	}
	tenths := n/unit*10 + (n%unit*10+unit/2)/unit
	return Thousandths(100*tenths) + " " + names[0]
}

// Bits formats the bytes per second of a link, as in "100 Mbit/s" or "2.5 Gbit/s".
func Bits(bandwidth int64) string {
	if kbit := bandwidth / 125; kbit < 1_000_000 {
		return Thousandths(kbit) + " Mbit/s"
	}
	return Thousandths(bandwidth/125_000) + " Gbit/s"
}

// Thousandths formats n/1000 without trailing zeros.
func Thousandths(n int64) string {
	if n < 0 {
		return "-" + Thousandths(-n)
	}
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%03d", n/1000, n%1000), "0"), ".")
}

// TooLarge says that the producer's messages, with the overhead that the limit includes, exceed a size limit.
func (c Client) TooLarge(overhead int64, set *models.Resolved, section models.Section, limit string) Cause {
	if c.MessageSize == 0 || set == nil || !set.Has(section, limit) || c.MessageSize+overhead <= set.Int(section, limit) {
		return Cause{}
	}
	return ruleMessageTooLarge.At(nil, Size(c.MessageSize)).Set(set, section, limit)
}
