package kafka

import (
	"encoding/binary"
	"math"
	"reflect"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// header is what every request begins with.
type header struct {
	key, version int16
	corr         int32
	client       string
	body         []byte // with the tags of a flexible header in front
}

var errFrame = i18n.Errorf("the data is not a Kafka request")

func readHeader(b []byte) (h header, err error) {
	if len(b) < 10 {
		return h, errFrame
	}
	h.key, h.version = int16(binary.BigEndian.Uint16(b)), int16(binary.BigEndian.Uint16(b[2:]))
	h.corr = int32(binary.BigEndian.Uint32(b[4:]))
	n := int(int16(binary.BigEndian.Uint16(b[8:])))
	h.body = b[10:]
	if n > len(h.body) || n < -1 {
		return h, errFrame
	}
	if n > 0 {
		h.client, h.body = string(h.body[:n]), h.body[n:]
	}
	if kmsg.NameForKey(h.key) == "Unknown" || h.version < 0 {
		return h, errFrame
	}
	return h, nil
}

// skipTags is what follows a list of tagged fields.
func skipTags(b []byte) ([]byte, error) {
	count, n := binary.Uvarint(b)
	if n <= 0 {
		return nil, errFrame
	}
	b = b[n:]
	for ; count > 0; count-- {
		_, n := binary.Uvarint(b)
		if n <= 0 {
			return nil, errFrame
		}
		size, m := binary.Uvarint(b[n:])
		if m <= 0 || size > uint64(len(b)-n-m) {
			return nil, errFrame
		}
		b = b[n+m+int(size):]
	}
	return b, nil
}

// A string has a length of 16 bits in the coordinators' records. A member ID is the client ID with a hyphen and a UUID.
const (
	maxString   = math.MaxInt16
	maxClientID = maxString - 37
)

// readRequest decodes a request. Like Kafka, it refuses the longer strings that the flexible versions can encode.
func readRequest(r kmsg.Request, client string, body []byte) error {
	if err := r.ReadFrom(body); err != nil {
		return err
	}
	if len(client) > maxClientID || (len(body) > maxString && hasLongString(reflect.ValueOf(r))) {
		return i18n.Errorf("a string can have at most %d bytes, and a client ID %d", maxString, maxClientID)
	}
	return nil
}

// hasLongString reports whether any string within v exceeds maxString.
func hasLongString(v reflect.Value) (found bool) {
	v = reflect.Indirect(v)
	switch {
	case v.Kind() == reflect.String:
		return v.Len() > maxString
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			found = found || hasLongString(v.Field(i))
		}
	case v.Kind() == reflect.Slice && v.Type() != reflect.TypeFor[[]byte]():
		for i := range v.Len() {
			found = found || hasLongString(v.Index(i))
		}
	}
	return found
}

// maxPlain is how long a request without records may be. The lists that it announces take many times its length.
const maxPlain = 4 << 20

// wholeProduce says whether a request to produce has as many topics, partitions and records as it announces, before memory is
// taken for them.
func wholeProduce(b []byte, flexible bool) bool {
	bad := false
	take := func(n uint64) []byte {
		bad = bad || n > uint64(len(b))
		if bad {
			return make([]byte, 4)
		}
		out := b[:n]
		b = b[n:]
		return out
	}
	length := func(wide bool) uint64 { // of a string, of bytes or of a list; null counts as empty
		n := int64(0)
		switch {
		case flexible:
			u, size := binary.Uvarint(b)
			take(uint64(max(size, 1)))
			n = int64(u) - 1
		case wide:
			n = int64(int32(binary.BigEndian.Uint32(take(4))))
		default:
			n = int64(int16(binary.BigEndian.Uint16(take(2))))
		}
		return uint64(max(n, 0))
	}
	tags := func() {
		if flexible && !bad {
			rest, err := skipTags(b)
			b, bad = rest, err != nil
		}
	}
	take(length(false)) // transactional id
	take(6)             // acks and time-out
	for topics := length(true); topics > 0 && !bad; topics-- {
		take(length(false))
		for parts := length(true); parts > 0 && !bad; parts-- {
			take(4)
			take(length(true))
			tags()
		}
		tags()
	}
	return !bad
}
