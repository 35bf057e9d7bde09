// Package stats is what an observer who sees all nodes of a cluster notes: counters, the roles of hosts, and what becomes of
// watched messages. Queues tell it; nothing that a broker does depends on it.
package stats
