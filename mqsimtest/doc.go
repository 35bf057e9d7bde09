// Package mqsimtest tests an application against a simulated Kafka, RabbitMQ or RocketMQ cluster whose brokers fail.
// The cluster runs in the test's process, with real replication, elections and timeouts, and the application uses its
// ordinary client library.
//
// [Run] runs a test in virtual time, where a failover of ten seconds takes milliseconds:
//
//	mqsimtest.Run(t, mqsimtest.Config{Kafka: 3}, func(t testing.TB, c *mqsimtest.Cluster) {
//		client, err := kgo.NewClient(kgo.SeedBrokers(c.Addresses()...), kgo.Dialer(c.DialContext))
//		...
//		c.Kill("leader(orders-0)")
//		...
//	})
//
// [Explore] runs the same function under many fault schedules, and shrinks the first one that fails.
//
// Both use [testing/synctest]: the test must create its clients inside the function and connect them through
// [Cluster.DialContext]. For a client that cannot do that, [Kafka], [RabbitMQ] and [RocketMQ] start a cluster on
// loopback ports in real time.
//
// Most client libraries hold a mutex while they wait for a broker, which stops the virtual clock. A build tag lets time
// pass during such waits. It changes a private table of the runtime, and a test fails at once if that has no effect:
//
//	go test -tags mqsim_mutex -ldflags=-checklinkname=0
//
// The package adds these flags to go test:
//
//	-mqsim.schedules n   explore n schedules
//	-mqsim.seed n        explore only the random schedule of this seed, or seed the simulation of -mqsim.faults
//	-mqsim.faults list   explore only these faults, separated by semicolons
//	-mqsim.realtime      run on the wall clock
//	-mqsim.v             print each schedule before it runs
//
// It may import serve, and what stands below that in the tree of docs/internals/architecture.md.
package mqsimtest
