// Package mqsim holds the source of everything that decides a result, so that builds of mqsim can be told apart. It stands at
// the root because go:embed cannot reach upward. Package internal/base/sourcedigest computes the digests.
//
// It may import only internal/base.
package mqsim
