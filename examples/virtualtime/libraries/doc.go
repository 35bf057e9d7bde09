// Package libraries explores a correct application on each Go client library: a producer, and two consumers in
// processes of their own.
//
//	go test -tags mqsim_mutex -ldflags=-checklinkname=0 -v
//
// This measures how many schedules one core runs in a minute:
//
//	GOMAXPROCS=1 go test -tags mqsim_mutex -ldflags=-checklinkname=0 -timeout 1h -skip 'ExactlyOnce|Idempotent' -mqsim.schedules=100
//
// The script published-bugs runs the same tests with older versions of the libraries.
package libraries
