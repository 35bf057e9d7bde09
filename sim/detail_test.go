package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

func TestRewordingAnEventKeepsItsTracedText(t *testing.T) {
	w := NewWorld(1, NetSpec{})
	w.EmitDetail(nil, "process-died", "", Detailf("%s: %s", "server", Rewordf("stopped", "shut down gracefully")))
	e := w.Trace.Events[0]
	require.Equal(t, "server: stopped", e.Text)
	require.Equal(t, i18n.Text{En: "server: shut down gracefully", Zh: "server：正常关闭"}, e.Message())
}

func TestNotesAreTranslatedWhenShown(t *testing.T) {
	w, id := NewWorld(1, NetSpec{}), NewMsgID(0, 0)
	require.Empty(t, w.Phrasef("renamed to %s", "b.log"), "a run that is not watched formats nothing")
	w.Watch([]MsgID{id})
	w.Note(id, "removed", nil, "a.log: "+w.Phrasef("renamed to %s", "b.log"))
	w.Note(id, "lost-in-power-loss", nil, "b.log: "+DiskLied)
	notes := w.Notes()
	require.Equal(t, i18n.Text{En: "a.log: renamed to b.log", Zh: "a.log：重命名为 b.log"}, notes[0].Message())
	require.Equal(t, "磁盘报告 fsync 成功，实际并未落盘", notes[1].Reason().Zh)
}
