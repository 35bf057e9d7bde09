// Command stamp prints the linker flags that give a build with the tag mqsim_release the digests of this source.
package main

import (
	"fmt"

	"github.com/mqsim/mqsim"
)

func main() {
	fmt.Printf("-X %[1]s.engine=%[2]s -X %[1]s.gateways=%[3]s\n", "github.com/mqsim/mqsim", mqsim.Engine(), mqsim.Gateways())
}
