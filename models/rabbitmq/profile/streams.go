package profile

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// MaxAge reads x-max-age (rabbit_amqqueue:check_max_age) in milliseconds.
func MaxAge(text string) (ms int64, ok bool) {
	if text == "" {
		return 0, false
	}
	const second, day = 1000, 24 * 60 * 60 * 1000
	unit, ok := map[byte]int64{'Y': 365 * day, 'M': 30 * day, 'D': day, 'h': 3600 * second, 'm': 60 * second, 's': second}[text[len(text)-1]]
	n, err := strconv.ParseInt(text[:len(text)-1], 10, 32)
	return n * unit, ok && err == nil && n >= 0
}

// stream is what rabbit_stream_queue refuses, and what belongs to streams alone.
func (c *checker) stream(r *models.Resolved, written models.Settings, path string) {
	const s = models.Queue
	say := func(key string, format i18n.Msg) { c.problem(c.place(written, key), path+key, format, key) }
	if r.Str(s, "x-queue-type") != "stream" {
		for _, key := range []string{"x-max-age", "x-stream-max-segment-size-bytes", "x-initial-cluster-size"} {
			if _, ok := written.Get(key); ok {
				say(key, "%s applies only to streams (x-queue-type: stream)")
			}
		}
		return
	}
	for _, key := range []string{"exclusive", "auto-delete"} {
		if r.Bool(s, key) {
			say(key, "streams do not support %s")
		}
	}
	for _, e := range written {
		switch e.Name {
		case "x-max-priority", "x-queue-mode", "x-queue-version", "x-message-ttl", "x-expires", "x-max-length", "x-overflow",
			"x-dead-letter-exchange", "x-dead-letter-routing-key", "x-dead-letter-strategy", "x-single-active-consumer", "x-delivery-limit", "x-quorum-initial-group-size",
			"x-consumer-disconnected-timeout":
			say(e.Name, "streams do not support %s")
		}
	}
	if text := r.Str(s, "x-max-age"); text != "" {
		if _, ok := MaxAge(text); !ok {
			say("x-max-age", "%s must be a number followed by Y, M, D, h, m or s, such as 7D")
		}
	}
}

// readers refuses consumers that a stream refuses: they need a prefetch and acknowledge what they get.
func (c *checker) readers(s *models.Stream, r *models.Resolved) {
	if r.Str(models.Queue, "x-queue-type") != "stream" {
		return
	}
	for i := range s.Consumers {
		k := &s.Consumers[i]
		own := r.With(models.ConsumerSection, k.Settings)
		if k.Prefetch == 0 || k.Prefetch < 0 && own.Int(models.ConsumerSection, "prefetch") == 0 {
			c.problem(c.sys.Pos, "streams["+s.Name+"].consumers", "consumers of a stream require a prefetch count, such as consumer: {prefetch: 100}")
		}
		if k.Ack == models.AckAuto {
			c.problem(c.sys.Pos, "streams["+s.Name+"].consumers", "streams do not support ack: auto")
		}
		if at := strings.TrimSpace(own.Str(models.ConsumerSection, "x-stream-offset")); at != "first" && at != "last" && at != "next" {
			if _, err := strconv.ParseUint(at, 10, 64); err != nil {
				c.problem(c.sys.Pos, "streams["+s.Name+"].consumers", "x-stream-offset must be first, last, next or an offset, not %q", at)
			}
		}
	}
}
