package wire

import (
	"reflect"
	"testing"
)

// TestDeaths: a message dies twice in one queue and once in another, is written and read again.
func TestDeaths(t *testing.T) {
	var p *Props
	work := Death{Queue: "work", Reason: DeadRejected, Exchange: "orders", Keys: []string{"eu.paris"}}
	wait := Death{Queue: "wait", Reason: DeadExpired, Keys: []string{"wait"}}
	p = p.Died(work, false).Died(wait, false).Died(work, false)
	if len(p.Deaths) != 2 || p.Deaths[0].Queue != "work" || p.Deaths[0].Count != 2 || p.Deaths[1].Count != 1 {
		t.Errorf("deaths: %+v", p.Deaths)
	}
	if q := ReadProps(p.Headers, ""); !reflect.DeepEqual(p, q) {
		t.Errorf("read %+v, written %+v", q, p)
	}
	for n := range len(p.Headers) { // torn headers end the list, whatever is missing
		ReadProps(p.Headers[:n], "")
	}
	if p.Circles("wait") || p.Circles("other") {
		t.Error("somebody rejected it since, or it never was there")
	}
	p = (&Props{Expiration: "50"}).Died(wait, false)
	if !p.Circles("wait") || p.Expiration != "" {
		t.Error("expired, and back in the queue where it expired")
	}
}
