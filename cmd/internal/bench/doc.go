// Package bench measures, by the wall clock and on real files, the claims about storage on which message
// brokers are built: sequential against random access, one sync for many messages, sparse indexes,
// sendfile, one log for all topics, checksums, compression, and the storage engines of this project
// against plain system calls. What is compared is measured in one run, one after the other on the same
// machine and the same disk.
//
//	r, err := bench.Run(ctx, bench.Options{Quick: true}, nil)
//	bench.Table(os.Stdout, r, "en")
//
//	lab.go        the list of experiments, the run, space and cleaning up
//	measure.go    how one figure is taken
//	result.go     what comes out; format.go: table, JSON, benchmark text
//	access.go sync.go index.go send.go topics.go cpu.go engines.go    the experiments
//	sys_*.go      what only some operating systems have
//
// These figures show the size of the effects. Each is a single run of mqsim bench on a virtual disk, with two vCPUs of a 2.0 GHz Xeon:
//
//	technique                              without              with
//	sequential access, cold 4 KiB reads    70 MB/s              1,456 MB/s
//	sequential access, in the page cache   1,326 MB/s           1,597 MB/s
//	group commit, 64 senders of 1 KiB      1,616 msg/s          72,041 msg/s
//	batches of 256, one fsync each         186 µs per message   3.8 µs
//	sparse index, 41,943 messages          819 KiB, 2.7 µs      8 KiB, 3.6 µs
//	memory-mapped index lookup             37 µs                0.79 µs
//	sendfile, 64 KiB over loopback         37 µs of CPU         28 µs
//	sendfile, 1 KiB over loopback          8.7 µs of CPU        12 µs
//	one log for 1,024 partitions           39 MB/s              132 MB/s
//	CRC-32C in hardware                    0.2 GB/s             13 GB/s
//
// Cold reads, per-thread CPU time and sendfile into a pipe need Linux. Memory mappings need Linux or macOS.
//
// It may import exit, limits and the packages outside cmd, and needs no other command.
package bench
