package playback

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// requestLabels are the words on the arrows.
var requestLabels = map[string]i18n.Msg{
	result.RequestProduce:     "produce",
	result.RequestAck:         "acknowledge",
	result.RequestReject:      "reject",
	result.RequestFetch:       "fetch",
	result.RequestReplicate:   "replicate",
	result.RequestReplicated:  "report progress",
	result.RequestForward:     "forward",
	result.RequestDeliver:     "deliver",
	result.RequestCommit:      "commit progress",
	result.RequestNack:        "give back",
	result.RequestTransaction: "transaction",
	result.RequestCheckBack:   "check back",
	result.RequestHeartbeat:   "heartbeat",
	result.RequestVote:        "vote",
	result.RequestLeader:      "announce leader",
	result.RequestISR:         "change ISR",
	result.RequestGroup:       "rebalance",
	result.RequestMetadata:    "return metadata",
	result.RequestZooKeeper:   "ZooKeeper",
}

// requestSentences describe a request about followed messages. Their arguments are the sender, the messages and the receiver.
var requestSentences = map[string]i18n.Msg{
	result.RequestProduce:     "%s sends %s to %s.",
	result.RequestAck:         "%s acknowledges %s to %s.",
	result.RequestReject:      "%s rejects %s, and tells %s.",
	result.RequestFetch:       "%s has %s, and its next fetch tells %s so.",
	result.RequestReplicate:   "%s replicates %s to %s.",
	result.RequestReplicated:  "%s has stored %s, and tells %s.",
	result.RequestForward:     "%s forwards %s to %s.",
	result.RequestDeliver:     "%s delivers %s to %s.",
	result.RequestCommit:      "%s commits an offset past %s to %s.",
	result.RequestNack:        "%s gives %s back to %s.",
	result.RequestTransaction: "%s reports the state of the transaction of %s to %s.",
	result.RequestCheckBack:   "%s checks the transaction of %s with %s.",
}

// messagesText returns "message C", "messages A, C" or "messages A–E".
func messagesText(numbers []int) i18n.Text {
	var distinct []int
	for _, n := range numbers {
		if !slices.Contains(distinct, n) {
			distinct = append(distinct, n)
		}
	}
	var parts []string
	for rest := distinct; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n] == rest[0]+n {
			n++
		}
		part := result.MessageLetter(rest[0])
		if n > 2 {
			part += "–" + result.MessageLetter(rest[n-1])
		} else {
			n = 1
		}
		parts, rest = append(parts, part), rest[n:]
	}
	return i18n.Pluralf(len(distinct), "message %s", "messages %s", strings.Join(parts, ", "))
}

func roleText(role string) i18n.Text {
	switch role {
	case "mirror":
		return i18n.T("mirror")
	case "active controller":
		return i18n.T("active controller")
	}
	return i18n.Raw(role)
}

// word gives a request the label and the sentence of a kind.
func word(r *result.SequenceRequest, kind string) {
	r.Label = requestLabels[kind].Text()
	if kind == result.RequestFetch && len(r.Messages) > 0 { // it asks for what comes after them
		r.Label = i18n.T("has")
	}

	sentence, known := requestSentences[kind]
	switch {
	case known && len(r.Messages) > 0:
		r.Text = i18n.Textf(sentence, r.From, messagesText(r.Messages), r.To)
	case kind == result.RequestFetch:
		r.Text = i18n.Textf("%s asks %s for new messages.", r.From, r.To)
	case kind == result.RequestHeartbeat:
		r.Text = i18n.Textf("%s sends a heartbeat to %s.", r.From, r.To)
	default:
		r.Text = i18n.Textf("%s to %s: %s.", r.From, r.To, requestName(r))
	}
}

func requestName(r *result.SequenceRequest) i18n.Text {
	if r.Detail == "" {
		return requestLabels[r.Kind].Text()
	}
	return i18n.Textf("%s (%s)", requestLabels[r.Kind].Text(), r.Detail)
}

func routingEffect(r models.Routing) result.SequenceEffect {
	e := result.SequenceEffect{Kind: r.Kind, Host: r.Host.Name, Source: r.Exchange, Row: r.Queue, Messages: []int{r.Message}}
	exchange, message := i18n.Textf("exchange %s", r.Exchange), messagesText(e.Messages)
	if r.Exchange == "" {
		exchange = i18n.T("the default exchange")
	}
	switch r.Kind {
	case result.EffectRoute:
		e.Text = i18n.Textf("On %s, %s routes %s (routing key %q) to queue %s.", e.Host, exchange, message, r.Key, r.Queue)
	case result.EffectAlternate:
		e.Text = i18n.Textf("On %s, %s has no binding for %s (routing key %q), so its alternate exchange %s takes over.",
			e.Host, exchange, message, r.Key, r.Queue)
	case result.EffectUnroutable:
		e.Text = i18n.Textf("On %s, %s finds no queue for %s (routing key %q).", e.Host, exchange, message, r.Key)
	default:
		e.Source, e.Row = r.Queue, r.Exchange
		e.Text = i18n.Textf("Queue %s dead-letters %s to %s.", r.Queue, message, exchange)
	}
	return e
}
