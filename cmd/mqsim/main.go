// Command mqsim runs the storage and replication engines of three message queues in one simulated
// world, breaks it on a schedule, and reports what that did to availability and to acknowledged
// messages. Its command line is cmd/internal/cli.
//
// Release builds and benchmarks use the profile release.pgo; docs/internals/recipes.md says how to renew it.
//
// It may import only the command line, cmd/internal/cli.
package main

import "github.com/mqsim/mqsim/cmd/internal/cli"

func main() { cli.Main() }
