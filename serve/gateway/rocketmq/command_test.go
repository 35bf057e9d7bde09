package rocketmq

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// What the libraries of Java (4.9.8, both serializations) and Go (2.1.2) write for the same heartbeat.
func TestHeadersOfLibraries(t *testing.T) {
	for name, head := range map[string]string{
		"Java": "\x00\x00\x00\x78" + `{"code":34,"flag":0,"language":"JAVA","opaque":7,"serializeTypeCurrentRPC":"JSON","version":409,"extFields":{"a":"1\u0001"}}`,
		"Go":   "\x00\x00\x00\x59" + `{"code":34,"language":"GO","version":409,"opaque":7,"flag":0,"remark":"","extFields":{"a":"1\u0001"}}`,
		"binary": "\x01\x00\x00\x22" + "\x00\x22" + "\x00" + "\x01\x99" + "\x00\x00\x00\x07" + "\x00\x00\x00\x00" + "\x00\x00\x00\x00" +
			"\x00\x00\x00\x09" + "\x00\x01a" + "\x00\x00\x00\x02" + "1\x01",
	} {
		t.Run(name, func(t *testing.T) {
			b := []byte(head)
			b[3] = byte(len(head) - 4)
			c, err := decode(append(b, "body"...))
			require.NoError(t, err)
			language := map[string]json.RawMessage{"Java": json.RawMessage(`"JAVA"`), "Go": json.RawMessage(`"GO"`)}[name]
			require.Equal(t, &command{code: 34, opaque: 7, version: 409, language: language, fields: []field{{"a", "1\x01"}}, body: []byte("body"), binary: name == "binary"}, c)
		})
	}
}

func sorted(list []field) []field {
	out := slices.Clone(list)
	slices.SortFunc(out, func(a, b field) int { return strings.Compare(a.name+a.value, b.name+b.value) })
	return out
}

// FuzzCommand: whatever comes in is a command or an error, and a command is read as it was written, in both formats.
func FuzzCommand(f *testing.F) {
	q := request(310, 5, []byte("body"), "i", "KEYS\x01a b\x02", "e", "3")
	q.remark, q.flag = "no", flagOneway
	f.Add(q.encode()[4:])
	q.binary = true
	f.Add(q.encode()[4:])
	f.Add([]byte("\x01\x00\x00\x08\xff\xff\xff\xff\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, data []byte) {
		c, err := decode(data)
		if err != nil {
			return
		}
		for _, binary := range []bool{false, true} {
			c.binary = binary
			if (binary && (c.code != int(int16(c.code)) || c.version != int(int16(c.version)))) ||
				slices.ContainsFunc(c.fields, func(f field) bool { return len(f.name) > 1<<15-1 }) {
				return // the format has no room for it
			}
			again, err := decode(c.encode()[4:])
			require.NoError(t, err)
			again.language = c.language // an answer is Java's
			if !binary {                // JSON has texts and no other bytes, and each name once
				for _, f := range c.fields {
					if strings.ToValidUTF8(f.name+f.value, "") != f.name+f.value || strings.ToValidUTF8(c.remark, "") != c.remark {
						return
					}
				}
				if len(again.fields) != len(c.fields) {
					return
				}
			}
			require.Equal(t, sorted(c.fields), sorted(again.fields))
			again.fields, again.body = c.fields, append(c.body[:0:0], again.body...)
			require.Equal(t, string(c.body), string(again.body))
			again.body = c.body
			require.Equal(t, c, again)
		}
	})
}

// FuzzBatch: a batch is read whole or not at all, and as brokers write one.
func FuzzBatch(f *testing.F) {
	var a sim.Arena
	refs := wire.AppendBatchMessage(&a, nil, 3, []byte("TAGS\x01x\x02"), a.Put([]byte("one")))
	refs = wire.AppendBatchMessage(&a, refs, 0, nil, a.Put([]byte("two")))
	var b []byte
	for _, r := range refs {
		b = append(b, a.Bytes(r)...)
	}
	f.Add(b)
	f.Add(b[:len(b)-1])
	f.Fuzz(func(t *testing.T, data []byte) {
		n := 0
		for _, m := range readBatch(data) {
			n += 22 + len(m.properties) + len(m.body)
		}
		if n != 0 {
			require.Equal(t, len(data), n)
		}
	})
}

// FuzzRecord: what a broker stored is found again, and damaged bytes end in no panic.
func FuzzRecord(f *testing.F) {
	record := make([]byte, store.Overhead)
	f.Add(record)
	f.Add(append(record, 0))
	f.Fuzz(func(_ *testing.T, data []byte) {
		if r, ok := readRecord(data); ok {
			_ = data[r.topicAt]
			addressed(data)
		}
	})
}

// A retry shows by its UNIQ_KEY since when its application waits.
func TestFirstTry(t *testing.T) {
	const midnight = 1_698_796_800_000 // 1 November 2023 in UTC
	for _, zone := range []int64{0, 5*60 + 45, -3*60 - 30} {
		month := midnight - zone*60_000
		first := month + 86_399_123
		key := "7F0000013039251A69D7" + strings.ToUpper(hex8(uint32(first-month))) + "0001"
		for _, waited := range []int64{0, 1, 3_000, 400_000} {
			require.Equal(t, first, firstTry(key, first+waited), "%d minutes east, after %d ms", zone, waited)
		}
	}
	require.EqualValues(t, 1_700_000_000_400, firstTry("7F0000013039251A69D7"+hex8(uint32(1_700_000_000_000-midnight))+"0001", 1_700_000_000_400), "Go's library counts seconds")
	require.EqualValues(t, 5, firstTry("mine", 5))
}

func hex8(n uint32) string {
	const digits = "0123456789abcdef"
	b := make([]byte, 8)
	for i := range b {
		b[7-i] = digits[n>>(4*i)&15]
	}
	return string(b)
}
