package study

import (
	"slices"
	"strings"
)

// The learning path begins with the ten most asked questions, then the basics of each broker.
var (
	mostAsked = strings.Fields("M11 M01 M03 M04 M09 M02 M07 M10 M12 M08")
	basics    = strings.Fields(`K23 K24 K16 K18 K17 K34 K01 K02 K08 K15 K26 K20 K33 K22 K10 K32
		R16 R17 R18 R26 R15 R11 R24 R25 R23 R19 R03 R02 B13 B14 B15 B05 B19 B06 B11 B21 B01 B10 B17 B23`)
)

// Path returns the cards in the order in which to learn them: all of them, or those that cover one broker.
func Path(broker string) []*Card {
	var out []*Card
	for _, id := range slices.Concat(mostAsked, basics, IDs()) {
		if c := Lookup(id); c.Covers(broker) && !slices.Contains(out, c) {
			out = append(out, c)
		}
	}
	return out
}

// Item is what a round of practice asks: either a card or a claim.
type Item struct {
	// ID is the item's key in a learner's progress.
	ID    string
	Card  *Card
	Claim *Claim
}

// cardsPerClaim is the number of cards after which a claim is asked.
const cardsPerClaim = 4

// Items returns the cards of the path with the claims between them, for some brokers or, without any, for all.
func Items(brokers ...string) []Item {
	if len(brokers) == 0 {
		brokers = Brokers
	}
	cards := slices.DeleteFunc(Path(""), func(c *Card) bool { return !slices.ContainsFunc(brokers, c.Covers) })
	claims := claimsInTurn(brokers)

	var out []Item
	for i, c := range cards {
		out = append(out, Item{ID: c.ID, Card: c})
		if (i+1)%cardsPerClaim == 0 && len(claims) > 0 {
			out, claims = append(out, Item{ID: claims[0].ID(), Claim: &claims[0]}), claims[1:]
		}
	}
	return out
}

// FindItem returns the item with an ID, or the zero Item.
func FindItem(items []Item, id string) Item {
	if i := slices.IndexFunc(items, func(item Item) bool { return item.ID == id }); i >= 0 {
		return items[i]
	}
	return Item{}
}

// claimsInTurn returns the first claim about each of the brokers, then the second about each, and so on.
func claimsInTurn(brokers []string) []Claim {
	claims := slices.DeleteFunc(Claims(), func(c Claim) bool { return !slices.Contains(brokers, c.Model) })
	turn, counts := map[string]int{}, map[string]int{}
	for _, c := range claims {
		turn[c.ID()] = counts[c.Model]
		counts[c.Model]++
	}
	slices.SortStableFunc(claims, func(a, b Claim) int { return turn[a.ID()] - turn[b.ID()] })
	return claims
}
