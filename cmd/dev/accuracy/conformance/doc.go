// Package conformance compares mqsim serve with real brokers. Each case is a sequence of requests that notes what it
// observes. The files in testdata hold what real brokers gave, and the tests fail if a served cluster of the same
// version gives anything else, unless testdata/differences.txt has the reason.
//
// Kafka's responses also go through the parser of the Java client. README.md has the commands.
package conformance
