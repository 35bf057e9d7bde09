package search

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFind(t *testing.T) {
	entry := func(text string, asks ...string) Entry {
		return Entry{Passages: []Passage{{Titles: asks[:1], Asks: asks[1:], Text: text}}}
	}
	x := New([]Entry{
		entry("The controller picks one.", "who is elected when the leader dies", "选主过程", "leader election"),
		entry("Only within a partition.", "are messages in order", "消息顺序", "messages overtake each other"),
		entry("Yes, without an fsync.", "can a message be lost", "消息丢失", "are messages lost after a crash"),
	})
	for question, want := range map[string]int{
		"怎么重新选举 leader":            0, // a synonym
		"wich broker gets electde": 0, // misspelt
		"is the order kept":        1,
		"丢消息怎么办":                   2,
	} {
		hits := x.Find(question)
		for i, hit := range hits {
			if i != want {
				require.Greater(t, hits[want].Typical, hit.Typical, question)
				require.Greater(t, hits[want].Passages[0].Meaning, hit.Passages[0].Meaning, question)
			}
		}
	}
	require.InDelta(t, 1, x.Find("Leader election?")[0].Passages[0].Wording, 1e-6)

	inText := x.Find("刷盘")[2].Passages[0] // a synonym of a word that only the text has
	require.Positive(t, inText.Relevance)
	require.Equal(t, Match{InText: 1, InAny: 1, Relevance: inText.Relevance}, inText)
	for _, question := range []string{"xyzzy", "", "\xff?"} {
		for _, hit := range x.Find(question) {
			require.Equal(t, Hit{Passages: []Match{{}}}, hit, question)
		}
	}
}

func TestQuotes(t *testing.T) {
	const log = "2024-01-01 ERROR [worker-3] delivery acknowledgement on channel 7 timed out. Timeout value used: 1800000 ms"
	require.True(t, Quotes(log, "acknowledgement on channel 1 timed out"))
	require.False(t, Quotes(log, "channel timed out on"))
	require.True(t, Quotes("got NOT_ENOUGH_REPLICAS again", "NotEnoughReplicas"))
}

func TestKeys(t *testing.T) {
	x := New(nil)
	for _, c := range []struct {
		key, question string
		weight        float64 // 0 if the key does not fit
	}{
		{"rebalance frequent", "为什么频繁再均衡", 5},
		{"partition", "网络分区", 0}, // the longest phrase wins
		{"retry order", "Do retries matter? What about the order?", 3 + 3*LaterShare},
		{"retry|order", "ordering (with retries)", 3},
		{"retry !kafka", "retries in Kafka", 0},
		{"topic . +", "what is a topic", 2},
		{"topic .", "topic compaction", 0},
	} {
		key, err := ParseKey(c.key)
		require.NoError(t, err)
		weight, _, ok := key.Match(x.Parse(c.question))
		require.Equal(t, c.weight > 0, ok, c.question)
		if ok {
			require.InDelta(t, c.weight, weight, 1e-9, c.question)
		}
	}
	_, err := ParseKey("the")
	require.Error(t, err)
}

func TestVocabularyWeights(t *testing.T) {
	for term, weight := range vocabulary().weights {
		isNarrower := vocabulary().wider[term] != "" // the wider term has the weight, which must not count twice
		require.Equal(t, isNarrower || slices.Contains([]string{"kafka", "rocketmq", "rabbitmq", "mq", stopTerm}, term), weight == 0, term)
	}
}
