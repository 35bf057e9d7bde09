//go:build js || mqsim_release

package mqsim

import "runtime"

// Releases and the engine for browsers embed no source, which makes them smaller and quicker to start. The linker sets
// their digests; see cmd/dev/generate/stamp and play.Build.
var engine, gateways string

func init() {
	if runtime.GOOS != "js" && (engine == "" || gateways == "") {
		panic("mqsim: a build with the tag mqsim_release needs the linker flags of cmd/dev/generate/stamp; use make archives")
	}
}

// Engine names what decides the results of this build. It equals that of any other build from the same source.
func Engine() string { return engine }

// Gateways names the protocol gateways of this build. It is empty in a browser, which serves no clients.
func Gateways() string { return gateways }
