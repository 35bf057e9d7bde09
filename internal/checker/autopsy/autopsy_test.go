package autopsy

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// bio writes a biography as "what host [detail]", one note a line, one second apart.
func bio(text string) []sim.Note {
	var out []sim.Note
	for i, line := range strings.Split(strings.TrimSpace(text), "\n") {
		f := strings.Fields(line)
		n := sim.Note{At: sim.Time(i) * sim.Second, ID: 1, What: f[0]}
		if len(f) > 1 {
			n.Host = f[1]
		}
		switch n.What {
		case NoteWritten, NotePowerLoss:
			n.Detail = "log"
		case NoteTerms, NoteDefect:
			n.Detail = strings.Join(f[2:], " ")
		case NoteRemoved:
			n.Detail = "log: " + strings.Join(f[2:], " ")
		}
		out = append(out, n)
	}
	return out
}

// darkness are the hosts that lose their power, "dark a" in a biography.
func darkness(text string) (out []sim.DomainEvent) {
	for _, n := range bio(text) {
		if n.What == "dark" {
			out = append(out, sim.DomainEvent{At: n.At, Host: &sim.Host{Name: n.Host}, Kind: "host-down"})
		}
	}
	return out
}

func TestCauses(t *testing.T) {
	for _, c := range []struct {
		name, want, bio string
		takeovers       []Takeover
	}{
		{"acks=1: only the old leader held it", UnreplicatedTail, "written a\nacked c\nremoved a truncated to epoch 2", []Takeover{{2 * sim.Second, "b", "", false}}},
		{"never left the process", ProcessBuffer, "acked c", nil},
		{"single copy in the page cache", UnsyncedPageCache, "written a\nacked c\nlost-in-power-loss a", nil},
		{"leader lost power, another leads", UnreplicatedTail, "written a\nacked c\nlost-in-power-loss a", []Takeover{{3 * sim.Second, "b", "", false}}},
		{"the rack lost power", UnsyncedPageCache, "written a\nwritten b\nacked c\nlost-in-power-loss a\nlost-in-power-loss b", nil},
		{"one lost power and made the other cut", UnsyncedPageCache, "written a\nwritten b\nacked c\nlost-in-power-loss a\nremoved b truncated", nil},
		{"several held it, a new leader cut it", TruncatedByLeader, "written a\nwritten b\nacked c\nremoved a truncated\nremoved b truncated", nil},
		{"one follower had fetched it, the other was elected", UnreplicatedTail, "written a\nwritten b\nacked c\nremoved a truncated\nremoved b truncated", []Takeover{{2 * sim.Second, "c", "t0-0", false}}},
		{"the rack lost power and the leader came back", UnsyncedPageCache, "written a\nwritten b\nacked c\nlost-in-power-loss a\nlost-in-power-loss b", []Takeover{{9 * sim.Second, "a", "t0-0", false}}},
		{"a new leader of another partition", TruncatedByLeader, "written a\nwritten b\nacked c\nremoved a truncated\nremoved b truncated", []Takeover{{2 * sim.Second, "c", "t0-1", false}}},
		{"a copy is left where nobody reads", Stranded, "written a\nwritten b\nacked c\nremoved a truncated", nil},
		{"a queue forgot it, its journal has not yet", ProcessBuffer, "written n1\nacked c\nprocess-buffer n1", nil},
		{"the old master's buffer is gone, its slave has a copy", Stranded, "written a\nwritten b\nacked c\nremoved a process-buffer", nil},
		{"a model says what it was", AckedWhileHomeDown, "acked-while-home-down n1\nacked c", nil},
		{"a reason that is a cause", UnsyncedMirror, "written n1\nacked c\nremoved n1 unsynced-mirror-promoted", nil},
		{"a start ended the file at a torn record before it", UnsyncedPageCache, "written a\nacked c\ndark a\nremoved a torn record", nil},
		{"a slave holds half a record of a master that was wiped", DiskLost, "written a\nacked c\nwritten b\nremoved a disk-lost\nremoved b torn record", []Takeover{{4 * sim.Second, "b", "", false}}},
		{"every disk is gone", DiskLost, "written a\nwritten b\nacked c\nremoved a disk-lost\nremoved b disk-lost", nil},
		{"one disk is gone, and its owner made the other cut", DiskLost, "written a\nwritten b\nacked c\nremoved a disk-lost\nremoved b truncated", []Takeover{{9 * sim.Second, "a", "", false}}},
		{"a bit rots where it is served", CorruptedOnDisk, "written a\nacked c\ndamaged a", nil},
		{"a file was deleted", DiskLost, "written a\nacked c\nremoved a damage", nil},
		{"the old leader cuts a stale copy of what the new one let expire", Retention, "written a\nwritten b\nacked c\nremoved b retention\nremoved a truncated-by-new-leader", []Takeover{{2 * sim.Second, "b", "t0-0", false}}},
		{"it expired on a follower that was then elected", Retention, "written a\nwritten b\nacked c\nremoved b retention\ndark a\nremoved a truncated-by-new-leader", []Takeover{{4 * sim.Second, "b", "t0-0", false}}},
		{"it expired only on a deposed leader", TruncatedByLeader, "written a\nwritten b\nacked c\nremoved a retention\nremoved b truncated-by-new-leader", []Takeover{{0, "a", "t0-0", false}, {2 * sim.Second, "b", "t0-0", false}}},
		{"written in two frames, cut once", UnreplicatedTail, "written a\nwritten a\nacked c\nremoved a truncated", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.want, examine(bio(c.bio), concerning(c.takeovers, "t0-0"), darkness(c.bio), false).Cause)
		})
	}
}

// A file that seems to hold a message does not if the scan of the disks has not found it.
func TestGoneFromEveryDisk(t *testing.T) {
	for text, want := range map[string]string{
		"written a\nacked c\nwritten b\nremoved a disk-lost":  DiskLost,
		"written a\nacked c\nremoved a compaction\nwritten a": Compaction,
	} {
		require.Equal(t, Stranded, examine(bio(text), nil, nil, false).Cause, text)
		require.Equal(t, want, examine(bio(text), nil, nil, true).Cause, text)
	}
}

// What else a biography shows decides whose promise it was.
func TestSeen(t *testing.T) {
	for text, want := range map[string][]string{
		"written a\nacked c\nremoved a disk-lost":                                                {models.DiskGone, models.OneCopy},
		"written a\nwritten b\nacked c\nremoved a disk-lost\nremoved b disk-lost":                {models.DiskGone, models.EveryCopy},
		"written a\nwritten b\nacked c\nlost-in-power-loss a\ndamaged b":                         {models.PageCache, models.EveryCopy},
		"written a\nwritten b\nacked c\nlost-in-power-loss a\nremoved b disk-lost":               {models.PageCache, models.DiskGone, models.EveryCopy},
		"written a\nwritten b\nacked c\nremoved a disk-lost\nremoved b truncated":                {models.DiskGone, models.MoreCopies},
		"written a\nterms a acks=1; waits for nobody\nacked c\nremoved a truncated":              {"acks=1", models.OneCopy},
		"written a\ndefect a truncate-hw; cut too early\nwritten b\nacked c\nremoved a recovery": {"truncate-hw", models.MoreCopies},
	} {
		require.Equal(t, want, examine(bio(text), nil, nil, false).Seen, text)
	}
}

// Only a message that was dropped by the one process that it reached can have no further history.
func TestComplete(t *testing.T) {
	for text, want := range map[string]string{
		"arrived n2\nacked-while-home-down n2\nacked c":             AckedWhileHomeDown,
		"arrived n2\nunroutable n2\nacked c":                        Unroutable,
		"arrived n2\nunroutable n2":                                 "",
		"arrived n2\narrived n1\nunroutable n2\nacked c":            "",
		"arrived n2\nwritten n2\nunroutable n2\nacked c":            "",
		"arrived n2\nacked c":                                       "",
		"arrived n2\nprocess-buffer n2\nacked c":                    "",
		"arrived n1\narrived n2\nacked-while-home-down n2\nacked c": "",
	} {
		f, ok := Complete(bio(text))
		require.Equal(t, want != "", ok, text)
		if ok {
			require.Equal(t, want, f.Cause)
		}
	}
}

func TestExplain(t *testing.T) {
	w := sim.NewWorld(1, sim.NetSpec{})
	w.Watch([]sim.MsgID{1, 9})
	a := w.AddHost("a", sim.HostSpec{})
	w.Note(1, NoteWritten, a, "log")
	w.Note(1, NoteAcked, nil, "")
	w.Note(9, NoteAcked, nil, "")
	w.Note(1, NoteRemoved, a, "log: truncated")
	w.Befall(sim.Mishap{What: "short", Part: "t0-0", From: 5, To: 9})
	got := Explain([]sim.MsgID{1, 9}, w, &w.Trace, func(id sim.MsgID) Place { return Place{Part: "t0-0", Offset: int64(id)} })
	require.Equal(t, []Finding{
		{ID: 1, Cause: UnreplicatedTail, Seen: []string{models.OneCopy}, Replicas: []Replica{{"a", Removed}}},
		{ID: 9, Cause: ProcessBuffer, Seen: []string{models.OneCopy}},
	}, got)
	got = Explain([]sim.MsgID{1}, w, &w.Trace, func(id sim.MsgID) Place { return Place{Part: "t0-0", Offset: 8} })
	require.Equal(t, []string{models.OneCopy, "short"}, got[0].Seen)
}

// Who held a message in memory, in the page cache and on the platter, and what took each copy.
func TestCopies(t *testing.T) {
	b := &sim.Host{Name: "b"}
	notes := bio("arrived a\nwritten a\nacked c\narrived b\nsynced a\nremoved a truncated")
	got := Copies(notes, []sim.DomainEvent{{At: 9 * sim.Second, Host: b, Kind: "process-died", Text: "killed"}})
	require.Equal(t, "truncated", got[0].Reason().En)
	require.Equal(t, "进程退出（killed）", got[1].Reason().Zh)
	for i := range got {
		got[i].files, got[i].note, got[i].death = nil, nil, nil
	}
	require.Equal(t, []Copy{
		{Host: "a", Process: 0, Cache: sim.Second, Platter: 4 * sim.Second, Gone: 5 * sim.Second, By: "truncated"},
		{Host: "b", Process: 3 * sim.Second, Cache: Never, Platter: Never, Gone: 9 * sim.Second, By: "the process died: killed"},
	}, got)
	require.Equal(t, Never, Copies(bio("written a\nlost-in-power-loss a\nwritten a"), nil)[0].Gone, "fetched again")
}

func TestNewLeaderLacksTheMessage(t *testing.T) {
	stored := []Copy{{Host: "a", Cache: 10}}
	heir := func(list ...Takeover) string {
		if h := leaderWithout(list, stored); h != nil {
			return h.Host
		}
		return ""
	}
	require.Equal(t, "b", heir(Takeover{At: 1, Host: "a"}, Takeover{At: 20, Host: "b"}, Takeover{At: 30, Host: "c"}))
	require.Equal(t, "b", heir(Takeover{At: 5, Host: "b"}, Takeover{At: 30, Host: "a"}), "a former leader stored it")
	require.Empty(t, heir(Takeover{At: 1, Host: "b"}, Takeover{At: 5, Host: "a"}))
	require.Empty(t, heir(Takeover{At: 20, Host: "b", demoted: true}))
}
