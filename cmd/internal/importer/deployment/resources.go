package deployment

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Resources are the CPU and the memory that a server may use. Zero means that it is not known.
type Resources struct {
	Memory   int64  // bytes
	MilliCPU int64  // thousandths of a core
	Instance string // the instance type from which they follow
	Requests string // the CPU and the memory that Kubernetes reserves, as written
	Chart    string // the chart whose default they are, if no file sets them
}

// LimitsOf reads the limits among the resources of a Kubernetes container.
func LimitsOf(resources *source.Tree) Resources {
	memory, _ := source.BytesOf(resources.Str("limits", "memory"))
	requests := strings.Fields(resources.Str("requests", "cpu") + " " + resources.Str("requests", "memory"))
	return Resources{Memory: memory, MilliCPU: MilliCPUs(resources.Str("limits", "cpu")), Requests: strings.Join(requests, "/")}
}

// Or fills what is not known from other resources.
func (r Resources) Or(other Resources) Resources {
	r.Memory = cmp.Or(r.Memory, other.Memory)
	r.MilliCPU = cmp.Or(r.MilliCPU, other.MilliCPU)
	r.Requests = cmp.Or(r.Requests, other.Requests)
	return r
}

// MilliCPUs reads a number of CPUs as Kubernetes and Compose write it: 2, 0.5 or 500m. It returns 0 for any other text.
func MilliCPUs(text string) int64 {
	number, milli := strings.CutSuffix(text, "m")
	n, err := strconv.ParseFloat(number, 64)
	if !milli {
		n *= 1000
	}
	if err != nil || !(n >= 1 && n < 1e9) {
		return 0
	}
	return int64(math.Round(n))
}

// generalPurpose matches the instance types of Amazon MSK and Amazon MQ that have 4 vCPUs for each xlarge and 4 GiB for each vCPU.
var generalPurpose = lazyregexp.New(`^(?:kafka|express|mq)\.(?:m5|m7g)\.(?:(medium)|(large)|([1-9]\d?)?xlarge)$`)

// InstanceType returns the resources of an instance type of Amazon MSK or Amazon MQ; only its name if the type is not known.
func InstanceType(name string) Resources {
	if memory, burstable := map[string]int64{"kafka.t3.small": 2 << 30, "mq.t3.micro": 1 << 30}[name]; burstable {
		return Resources{Memory: memory, MilliCPU: 2000, Instance: name}
	}
	var cpus int64
	switch m := generalPurpose.FindStringSubmatch(name); {
	case m == nil:
		return Resources{Instance: name}
	case m[1] != "":
		cpus = 1
	case m[2] != "":
		cpus = 2
	default:
		times, _ := strconv.ParseInt(m[3], 10, 64)
		cpus = 4 * max(times, 1)
	}
	return Resources{Memory: cpus * 4 << 30, MilliCPU: cpus * 1000, Instance: name}
}

// TLS says which connections of a server are encrypted. Clients is set only if they have no unencrypted way.
type TLS struct{ Clients, Servers bool }

var (
	erlangTLS = lazyregexp.New(`-proto_dist\s+inet6?_tls`)
	nettyTLS  = lazyregexp.New(`-Dtls\.server\.mode=enforcing`)
)

// TLSOfOptions returns what the options of an Erlang VM, or of RocketMQ's JVM, in some variables encrypt.
func TLSOfOptions(env source.Items) (tls TLS) {
	for _, it := range env {
		tls.Servers = tls.Servers || erlangTLS.MatchString(it.Value)
		tls.Clients = tls.Clients || nettyTLS.MatchString(it.Value)
	}
	return tls
}
