package capacity

import (
	"crypto/sha256"
	"fmt"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// smallestBody is the size of a body that holds only its message ID.
const smallestBody = 8

// compressing returns how many producer groups of a stream send compressed messages that the brokers store as they are.
func compressing(sys *scenarios.System, s *models.Stream) (groups int) {
	for _, g := range s.Producers {
		set := sys.Set.ForStream(s).With(models.ProducerSection, g.Settings)
		switch {
		case sys.Model == "kafka" && set.Str(models.ProducerSection, "compression.type") != "none" && set.Str(models.Topic, "compression.type") != "uncompressed",
			sys.Model == "rocketmq" && int64(s.MessageSize) >= set.Int(models.ProducerSection, "compressMsgBodyOverHowmuch"):
			groups++
		}
	}
	return groups
}

// shrinks reports whether a compression ratio applies to a stream. Its messages have one size, so all producers must compress.
func shrinks(sys *scenarios.System, s *models.Stream) bool {
	return len(s.Producers) > 0 && compressing(sys, s) == len(s.Producers)
}

// compressed returns a system whose compressed messages are smaller by a ratio; 0 changes nothing.
func compressed(sys *scenarios.System, ratio float64) *scenarios.System {
	out := *sys
	out.Streams = slices.Clone(sys.Streams)
	for i := range out.Streams {
		if s := &out.Streams[i]; ratio > 0 && shrinks(sys, s) {
			s.MessageSize = max(smallestBody, uint32(math.Round(float64(s.MessageSize)/ratio)))
		}
	}
	return &out
}

// written returns the system with the scenario's message sizes.
func (c *cluster) written() *scenarios.System { return c.sc.System(c.sys.Name) }

// compresses reports whether a compression ratio applies to any stream.
func (c *cluster) compresses() bool {
	sys := c.written()
	return slices.ContainsFunc(sys.Streams, func(s models.Stream) bool { return shrinks(sys, &s) })
}

// uncompressed reports whether messages count at their full size although a producer or a broker compresses them.
func (c *cluster) uncompressed() bool {
	sys := c.written()
	return slices.ContainsFunc(sys.Streams, func(s models.Stream) bool {
		byBroker := sys.Model == "kafka" && !slices.Contains([]string{"producer", "uncompressed"}, sys.Set.ForStream(&s).Str(models.Topic, "compression.type"))
		return (c.ratio == 0 || !shrinks(sys, &s)) && (byBroker || compressing(sys, &s) > 0)
	})
}

func (c *cluster) compressionNote() i18n.Text {
	switch {
	case c.uncompressed() && c.ratio == 0 && c.compresses():
		return i18n.T("The rates are for uncompressed messages. To count compression, pass your --compression-ratio.")
	case c.uncompressed():
		return i18n.T("Messages count as uncompressed unless all producers of their stream compress them.")
	case c.ratio > 0 && c.compresses():
		return i18n.T("Compression shrinks the bytes on links and disks; its CPU time is not counted. MB/s are those before compression.")
	}
	return i18n.Text{}
}

// digest is that of the scenario, and of the compression ratio if it applies.
func (c *cluster) digest() string {
	digest := c.sc.Digest(c.sys.Name)
	if c.ratio == 0 || !c.compresses() {
		return digest
	}
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, digest, c.ratio)))
}
