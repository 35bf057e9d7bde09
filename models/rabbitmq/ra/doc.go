// Package ra is Raft as RabbitMQ runs it (rabbitmq/ra, v2.6). A System has the members of all groups on a node. Each is a Server, a
// process that replicates the log of its group and has a Machine apply it: a quorum queue, or the coordinator of streams.
//
// Below them is the storage. All members write to one write-ahead log, which is synced once for each batch; what a closed log held goes
// to segment files of each member; terms and votes have a file of their own; a snapshot replaces the beginning of a log. The frames of
// the write-ahead log (ra_log_wal.erl) and of segments (ra_log_segment.erl) are Ra's, byte for byte, with their checksums. The command
// inside a frame, which Ra writes as an Erlang term, has an encoding of the model's own, with the message's body as it came. Ra keeps
// terms and votes in a DETS table; here they are a log of small records with checksums.
//
// Unlike in Ra, a read fault on a segment has no effect while the segment is in the page cache.
package ra
