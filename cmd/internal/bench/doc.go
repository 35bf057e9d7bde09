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
// It may import exit, limits and the packages outside cmd, and needs no other command.
package bench
