// Package accuracy holds what measures real brokers, and the tests that hold the models and the gateways to those measurements.
// Its parts may import the commands and all below them.
package accuracy
