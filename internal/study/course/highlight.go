package course

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// element names a part of the picture that a stop highlights. It has one of Request, Marker, Fact, Cell, Row, Host and
// Figure; those later in this list narrow the earlier ones down.
type element struct {
	Request   string // a kind, or "any": all such requests up to the stop
	Message   int    // of a request
	From      string // of a request, whose Host is its receiver
	Dropped   bool   // of a request
	Last      int    // only so many of the latest requests
	Uncounted bool   // the requests are drawn without numbers

	Marker, Fact string
	Cell         int // the number of a message
	Row, Host    string
	Figure       string // above the diagram of a cluster: deciding, throughput or counters
}

// elementID returns the name under which the page draws an element, such as "marker|broker-1|orders-0|high-watermark".
func elementID(parts ...string) string { return strings.Join(parts, "|") }

// Requests returns the steps whose requests a stop highlights, in order, and those among them that it counts.
func (s *Stop) Requests() (all, counted []int) {
	for _, id := range s.Highlight {
		kind, rest, _ := strings.Cut(id, "|")
		index, err := strconv.Atoi(rest)
		if err == nil {
			all = append(all, index)
		}
		if kind == "request" {
			counted = append(counted, index)
		}
	}
	slices.Sort(all)
	slices.Sort(counted)
	return all, counted
}

// Parts returns the hosts, rows, cells, markers and facts that a stop highlights, without their kinds.
func (s *Stop) Parts() []string {
	parts := []string{}
	for _, id := range s.Highlight {
		_, part, _ := strings.Cut(id, "|")
		parts = append(parts, part)
	}
	return parts
}

// clusterElements returns the IDs of what a stop highlights in the diagram of its cluster.
func clusterElements(host string, highlight []element) (ids []string) {
	if len(highlight) == 0 {
		highlight = []element{{Host: host}}
	}
	for _, e := range highlight {
		if e.Host != "" {
			ids = append(ids, elementID("host", e.Host))
		} else {
			ids = append(ids, elementID("figure", cmp.Or(e.Figure, "cluster")))
		}
	}
	return ids
}

// elementsOf returns the IDs of what a stop highlights after a step: by default its request, or where its effects are.
func elementsOf(s *result.Sequence, index int, highlight []element) (ids []string, err error) {
	if len(highlight) == 0 {
		return stepElements(s, index), nil
	}
	for _, e := range highlight {
		found := e.requests(s, index)
		hosts := s.After(index)
		if e.Fact != "" { // a table keeps the line of an entry that has been deleted
			hosts = append(hosts, s.Hosts...)
		}
		for _, h := range hosts {
			if e.Request == "" && is(e.Host, h.Name) {
				found = append(found, e.within(&h)...)
			}
		}
		if len(found) == 0 {
			return nil, fmt.Errorf("the picture has no %+v", e)
		}
		ids = append(ids, found...)
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

func stepElements(s *result.Sequence, index int) (ids []string) {
	if index < 0 {
		return []string{"step"}
	}
	step := &s.Steps[index]
	if step.Request != nil {
		return []string{elementID("request", strconv.Itoa(index))}
	}
	for _, h := range s.After(index) {
		if slices.ContainsFunc(step.Effects, func(e result.SequenceEffect) bool { return e.Host == h.Name }) {
			ids = append(ids, elementID("host", h.Name))
		}
	}
	if ids == nil {
		ids = []string{"step"}
	}
	return ids
}

func (e element) requests(s *result.Sequence, upTo int) (ids []string) {
	a := anchor{Step: e.Request, Message: e.Message, From: e.From, Host: e.Host, Dropped: e.Dropped}
	kind := "request"
	if e.Uncounted {
		kind = "uncounted"
	}
	for i := range s.Steps[:upTo+1] {
		if a.matchesRequest(s.Steps[i].Request) {
			ids = append(ids, elementID(kind, strconv.Itoa(i)))
		}
	}
	return ids[max(0, len(ids)-cmp.Or(e.Last, len(ids))):]
}

// within returns the IDs of the matching parts of a host.
func (e element) within(h *result.SequenceHost) (ids []string) {
	if e == (element{Host: h.Name}) {
		return []string{elementID("host", h.Name)}
	}
	for _, row := range h.Rows {
		if !is(e.Row, row.Name) {
			continue
		}
		if slices.ContainsFunc(row.Markers, func(m result.SequenceMarker) bool { return m.Name == e.Marker }) {
			ids = append(ids, elementID("marker", h.Name, row.Name, e.Marker))
		}
		if e.Fact != "" && slices.ContainsFunc(row.Facts, func(f result.SequenceFact) bool { return f.Name == e.Fact }) {
			ids = append(ids, elementID("fact", h.Name, row.Name, e.Fact))
		}
		if e.Cell > 0 && slices.ContainsFunc(row.Cells, func(c result.SequenceCell) bool { return c.Message == e.Cell }) {
			ids = append(ids, elementID("cell", h.Name, row.Name, strconv.Itoa(e.Cell)))
		}
		if e == (element{Row: row.Name, Host: e.Host}) {
			ids = append(ids, elementID("row", h.Name, row.Name))
		}
	}
	return ids
}
