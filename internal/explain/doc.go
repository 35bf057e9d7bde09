// Package explain holds what says why something happened in a run. Its parts read a finished run, or observe one without
// changing it. They may import scenarios and what stands below that in the tree of docs/internals/architecture.md, but never the runner.
//
// Runs for sweeps and audits record no critical path, so their reasons rest on samples. Other seeds and the reruns of fixes have no reasons, and
// sample only what the ledger needs. A served session is sampled in its replay, where the state of the real clients is unknown.
// origin and ablation tie a cause to its fault by the blocker.Stage of its kind, and models/*/waits.go names the timers on a critical path.
//
// Each of its parts imports only those that stand lower in this list:
//
//	playback             samples of replicas and clients for the web UI; the requests of single messages
//	summary              the results of a system -> its waits and harms, each with its cause
//	timeline             a finished run -> the sentences of a report
//	ablation             causes, checked by reruns without one fault or quirk, or with another setting
//	origin               a reason -> the fault that led to it
//	reasons              a finished run -> plain data for the next three; their causes -> reasons
//	wait, backlog, harm  why clients waited; why consumers did not keep up; what harmed a message
//	sample               the blockers that were observed while clients waited
//	runview              a finished run as read-only data
//	criticalpath         how the time of an outage was spent
//	usage, cited         how busy each resource was; which of the brokers' functions exist in which version
//	.                    only this comment
package explain
