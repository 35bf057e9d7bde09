package study

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

const monday, tuesday, wednesday = "2026-11-30", "2026-12-01", "2026-12-02"

func idsOf(items []Item) (ids []string) {
	for _, item := range items {
		ids = append(ids, item.ID)
	}
	return ids
}

// playRound returns the IDs that a round asks. The learner knows all but the missed ones, and those at the second attempt.
func playRound(p *Progress, items []Item, day string, missed ...string) (asked []string) {
	for round := p.NextRound(items, day); !round.Over(); {
		id := round.Current()
		known := !slices.Contains(missed, id) || slices.Contains(asked, id)
		asked = append(asked, id)
		p.Record(id, known, day)
		round.Answer(id, known)
	}
	return asked
}

func TestItemsFollowThePathAndHaveEveryClaim(t *testing.T) {
	require.Equal(t, Items(), Items(Brokers...))
	require.Len(t, Items(), len(Cards())+len(Claims()))
	for _, broker := range Brokers {
		var cards []*Card
		var claims []Claim
		for _, item := range Items(broker) {
			if item.Card != nil {
				cards = append(cards, item.Card)
			} else {
				claims = append(claims, *item.Claim)
			}
		}
		require.Equal(t, Path(broker), cards)
		require.Equal(t, slices.DeleteFunc(Claims(), func(c Claim) bool { return c.Model != broker }), claims)
	}

	all := Items()
	require.Equal(t, Brokers, []string{all[4].Claim.Model, all[9].Claim.Model, all[14].Claim.Model}, "the brokers take turns")
}

func TestAMissReturnsUntilItIsKnownOnALaterDay(t *testing.T) {
	var p Progress
	items := Items()
	ids := idsOf(items)
	miss := ids[1:2]

	require.Equal(t, slices.Concat(ids[:10], miss), playRound(&p, items, monday, miss...))
	require.Equal(t, ids[10:20], playRound(&p, items, monday), "it was known at the second attempt, so it waits")
	require.Equal(t, 19, p.Mastered(items))

	require.Equal(t, slices.Concat(ids[20:29], miss, miss), playRound(&p, items, tuesday, miss...))
	require.Equal(t, slices.Concat(ids[29:38], miss), playRound(&p, items, wednesday))
	require.Equal(t, 38, p.Mastered(items))
	require.Equal(t, ids[38:48], playRound(&p, items, "2027-01-01"))
}

func TestARoundEndsAlthoughNothingIsKnown(t *testing.T) {
	var p Progress
	items := Items()
	ids := idsOf(items)
	round := p.NextRound(items, monday)
	for range 2 * roundSize {
		p.Record(round.Current(), false, monday)
		round.Answer(round.Current(), false)
	}
	require.True(t, round.Over())
	require.Equal(t, ids[:10], round.Misses())

	require.Equal(t, slices.Concat(ids[10:15], ids[:5]), playRound(&p, items, tuesday, ids[:5]...)[:10], "half of the round is new")
	require.Equal(t, ids[5:10], p.NextRound(items, wednesday).Items[5:], "the oldest misses come first")
	require.Len(t, p.NextRound(items[:15], wednesday).Items, 10, "without new items, misses fill the round")
}

func TestMissesOfEarlierReleasesHaveNoDay(t *testing.T) {
	p := Progress{Known: map[string]bool{"M11": true, "M01": false}}
	items := Items()[:2]
	require.Equal(t, []string{"M01"}, playRound(&p, items, monday))
	require.Equal(t, 2, p.Mastered(items))
	require.Empty(t, playRound(&p, items, tuesday))
}
