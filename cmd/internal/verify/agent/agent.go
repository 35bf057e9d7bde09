// Package agent has the programs that put a real client library behind a pipe: Java for Kafka and RocketMQ, Go and Erlang
// for RabbitMQ. An agent has no schedule of its own; the application above it is that of the simulation.
//
// Each line is a Message. The first one that an agent reads names its role and has its settings.
//
//	role      reads           writes
//	producer  send, stop      ready, blocked, sent, error
//	consumer  done, stop      ready or assigned, deliver, forget, error
//	operator  any operation   answer, roles (twice a second), kept (during the operation read)
//
// A Java client, which takes seconds to load, first writes started. To start on time, it can be given the operator's settings
// as the message preload before its role. It then loads its library, and writes loaded.
//
// A body is the 8 bytes of a message's ID, followed by random bytes that the ID seeds. Agents report an empty ID for any
// other body. Partitions have the names that scenarios give them.
package agent

import (
	"embed"
	"fmt"
	"net/url"
	"strconv"
	"strings"
)

// Sources are the agents that are not written in Go, in the directory src.
//
//go:embed src
var Sources embed.FS

// Marker begins each line of the protocol.
const Marker = "@"

// ProbeID is the ID of the message that the operation probe sends. It shows that a partition works, and is no part of the history.
const ProbeID = -2

// Message is a verb with named values. It is written as "@verb key=value&key=value", with the escapes of a URL's query,
// which Go, Java and Erlang read without a library.
type Message struct {
	Verb string
	url.Values
}

// New makes a message of a verb and pairs of a key and a value.
func New(verb string, pairs ...any) Message {
	m := Message{verb, url.Values{}}
	for i := 0; i+1 < len(pairs); i += 2 {
		m.Set(fmt.Sprint(pairs[i]), fmt.Sprint(pairs[i+1]))
	}
	return m
}

// Parse reads a line. The verb is empty if the line is not a message.
func Parse(line string) Message {
	line, marked := strings.CutPrefix(line, Marker)
	verb, query, _ := strings.Cut(line, " ")
	values, err := url.ParseQuery(query)
	if !marked || err != nil {
		return Message{}
	}
	return Message{verb, values}
}

// String returns the line, without its line break.
func (m Message) String() string { return Marker + m.Verb + " " + m.Encode() }

// Int returns a value as a number, or -1.
func (m Message) Int(key string) int64 {
	n, err := strconv.ParseInt(m.Get(key), 10, 64)
	if err != nil {
		return -1
	}
	return n
}

// List splits a value at its commas.
func (m Message) List(key string) []string {
	return strings.FieldsFunc(m.Get(key), func(r rune) bool { return r == ',' })
}

// With adds settings, with a prefix before each name, and returns m.
func (m Message) With(prefix string, settings map[string]string) Message {
	for name, value := range settings {
		m.Set(prefix+name, value)
	}
	return m
}
