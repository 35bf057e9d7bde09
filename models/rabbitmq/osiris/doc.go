// Package osiris is what streams are made of: their log (osiris_log.erl of rabbitmq/osiris), and the coordinator that
// decides who writes it and who copies it (rabbit_stream_coordinator.erl). Neither knows a clock or a network.
//
// A stream is an append-only log of chunks, kept by every member in the same bytes. A chunk is confirmed when a
// majority has written it; nobody syncs a file, so a power loss of a majority can take what was confirmed
// (streams.md, data safety).
package osiris
