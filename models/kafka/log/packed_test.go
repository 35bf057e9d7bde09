package log

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

func TestPackedBatchEqualsAPlainOne(t *testing.T) {
	w := sim.NewWorld(1, sim.NetSpec{})
	a, generated, literal := &w.Arena, NewBuilder(w), NewBuilder(w)
	for i := range 200 {
		id, key, body := sim.NewMsgID(0, uint32(i)), make([]byte, i%3), make([]byte, 8+i)
		sim.FillBody(body, id)
		generated.AddBody(int64(i), key, id, len(body))
		literal.Add(int64(i), key, body)
	}
	packed, _ := stamped(a, generated.Build(1, 2, 3), 700, 4)
	plain, _ := stamped(a, literal.Build(1, 2, 3), 700, 4)
	list := func(b Batch) (fields []any) {
		r := RecordsOf(a, b)
		for x := &r.Record; r.Next(); {
			fields = append(fields, x.Offset, x.Timestamp(), x.Key(), x.Value(), x.sound(), x.Body.Off-b.Off)
		}
		require.NoError(t, r.Err())
		return fields
	}
	require.Equal(t, list(plain), list(packed))
	require.NotNil(t, a.Frame(packed), "reading records unpacks nothing")
	require.Equal(t, a.Bytes(plain), a.Bytes(packed))

	packed, _ = stamped(a, packed, 900, 5) // it was sent again
	plain, _ = stamped(a, plain, 900, 5)
	packed, _ = dated(a, packed, 12345)
	plain, _ = dated(a, plain, 12345)
	require.NotNil(t, a.Frame(packed), "a copy is packed too")
	require.Equal(t, a.Bytes(plain), a.Bytes(packed))
	require.Equal(t, list(plain), list(packed))
}
