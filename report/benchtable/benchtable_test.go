package benchtable

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

func TestTableShowsFormerValuesAndOnlyFilledColumns(t *testing.T) {
	number := func(n int64) *result.Number { return new(result.Int(n)) }
	table := &Table{Extra: []i18n.Text{i18n.Raw("machines")}, Rows: []Row{
		{Name: i18n.Raw("a|*b*"), Extra: []i18n.Text{i18n.Raw("6")}, Lost: Figure{Value: number(1750), Was: number(0), Mark: Worse},
			Healthy: Figure{Value: number(55_300), Note: i18n.Raw("<note>")}},
		{Name: i18n.Raw("c"), Extra: []i18n.Text{{}}, Lost: Figure{Value: number(0)}, Writes: Figure{Value: new(result.Never)}},
	}}

	var text, markdown strings.Builder
	require.NoError(t, table.Text("en").Write(&text, 0))
	assert.Equal(t, `system  machines    lost messages  write downtime  sustainable throughput
──────  ────────  ───────────────  ──────────────  ──────────────────────
a|*b*          6  ✗ 1,750 (was 0)               -                55,300/s
                                                                   <note>
c              -                0    until repair                       -
`, layout.Release(text.String()))

	require.NoError(t, table.Markdown("en").Markdown(&markdown))
	assert.Contains(t, strings.Join(strings.Fields(markdown.String()), " "), `| a\|\*b\* | 6 | ❌ 1,750 (was&nbsp;0) | - | 55,300/s<br>&lt;note&gt; |`)
}
