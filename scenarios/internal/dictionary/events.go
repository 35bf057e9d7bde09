package dictionary

// Events are the events that every model has.
var Events = List{
	{"process-ready", "A process has started, recovered its data and begun to serve."},
	{"process-died", "A process was killed, was shut down or exited by itself."},
	{"host-down", "A machine lost power."},
	{"host-up", "A machine's operating system has started again."},
	{"disk-full", "A write failed because the disk has become full."},
	{"client-reconnected", "A client reconnected to a server after losing its connection."},
	{"consumer-assigned", "A consumer was assigned partitions or a queue."},
	{"fault-start", "A fault starts. Use `after` to specify which fault."},
	{"fault-end", "A fault ends."},
}

// FaultKeys are the keys that only some actions have.
var FaultKeys = List{
	{"process", "The process on the host: server, or a process of the model (zookeeper, controller, namesrv, app, queue(q))."},
	{"crash", "How much data that was not fsynced is lost in a power failure: typical (picked by the seed), none, all, prefix or pages."},
	{"between", "The two sides of a link: [broker-1, producer-0]."},
	{"groups", "The sides of a network partition, each isolated from all others: [[broker-1], [broker-2, broker-3]]."},
	{"shape", "A random network partition of all servers: halves, one (one server is isolated), bridge (one server reaches both halves) or ring (each server reaches only its two neighbours)."},
	{"direction", "The affected packets: those that the first side receives (`to`), those that it sends (`from`), or `both`."},
	{"port", "Which traffic is affected: all, client, replication, coordination or metadata."},
	{"style", "With `drop`, packets are silently dropped and peers notice only through timeouts. With `reset`, connections are reset and new ones are refused."},
	{"clients", "Which clients can reach the isolated hosts: reach-all (every client), majority (no client), or a list of clients that are isolated together with those hosts."},
	{"latency", "The delay that is added to packets or to disk I/O."},
	{"jitter", "The maximum random variation of the latency, in either direction."},
	{"percent", "The percentage of packets or disk operations that are affected."},
	{"ops", "The disk operations that are affected: read, write, sync (default: all)."},
	{"path", "The files that are affected: a pattern for the whole path or for the file name (*.log, t0-0/*)."},
	{"disk", "In a fault: the number of the disk, from 0 (default: all disks). At the top level: overrides the disks of the hardware profile."},
	{"factor", "How many times slower disk I/O or processing becomes (default 10)."},
	{"fill", "The disk usage to reach (91%). If such faults overlap, the highest value applies. " +
		"With 100%, a run skips the stage in which brokers block or reject writes to a nearly full disk."},
	{"free", "The disk space to leave free (40MB)."},
	{"used", "The percentage of the host's memory that is in use (45%)."},
	{"what", "The kind of corruption: flip (one bit of each byte), zero, truncate (the file ends there) or delete (the whole file)."},
	{"offset", "The position in each file: a byte offset, or random."},
	{"bytes", "The number of bytes that are corrupted (default 1)."},
	{"by", "How far the clock jumps (-5s). It jumps back when the fault ends."},
	{"ppm", "The clock drift in parts per million; a negative value makes the clock slow. The accumulated error remains after the fault."},
}
