//go:build !js && !mqsim_release

package mqsim

import (
	"io/fs"
	"sync"

	"github.com/mqsim/mqsim/internal/base/sourcedigest"
)

// Engine names what decides the results of this build. Builds with equal engines give equal results, translations
// aside, however they were made: go run, go build, go install, on any machine. It is a digest of embedded source,
// because nothing else is the same in every build of one source.
var Engine = sync.OnceValue(func() string { return mustDigest(source) })

// Gateways names the protocol gateways of this build. Together with Engine it decides how a recording replays.
var Gateways = sync.OnceValue(func() string { return mustDigest(gateways) })

func mustDigest(embedded fs.FS) string {
	digest, err := sourcedigest.Of(embedded)
	if err != nil {
		panic(err) // embedded files are always readable
	}
	return digest
}
