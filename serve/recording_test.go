package serve

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// A disk that fills up during a session costs nothing of the recording, from which the report is made.
func TestRecordingSurvivesAFailedWrite(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "session.mqsim"))
	require.NoError(t, err)
	failures := 0
	rec, err := newRecorder(f, &head{}, func(error) { failures++ })
	require.NoError(t, err)
	frames := []string{"written", "failed", "not tried"}
	for i, data := range frames {
		if i == 1 {
			require.NoError(t, f.Close())
		}
		rec.put(&input{kind: frame, conn: 1, data: []byte(data)})
		rec.flush()
	}
	require.Equal(t, 1, failures)

	whole, err := rec.open()
	require.NoError(t, err)
	defer func() { require.NoError(t, whole.Close()) }()
	r, _, err := newReader(whole)
	require.NoError(t, err)
	for _, want := range frames {
		in, err := r.next()
		require.NoError(t, err)
		require.Equal(t, want, string(in.data))
	}
	_, err = r.next()
	require.ErrorIs(t, err, io.EOF)
}

func TestAVeryLongRecordingIsRefusedBeforeItIsPlayed(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "session.mqsim"))
	require.NoError(t, err)
	rec, err := newRecorder(f, &head{}, func(err error) { require.NoError(t, err) })
	require.NoError(t, err)
	for day := range sim.Time(91) {
		rec.put(&input{at: day * 24 * sim.Hour, kind: closed})
	}
	rec.flush()
	require.NoError(t, f.Close())
	_, err = Play(f.Name(), nil, nil, "", nil)
	require.ErrorIs(t, err, errTooLong)
}
