package sandbox

import (
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"
	"sync"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// network is a star: a veth pair joins each host to the supervisor's namespace, which forwards or drops the packets.
type network map[string]*host

// host is a thread with a network namespace and a host name of its own, which the processes that it starts inherit.
type host struct {
	thread
	name      string
	address   net.IP
	port      string         // the router's end of its link
	resetting sync.WaitGroup // after a power loss
}

func newNetwork(names []string) (network, error) {
	runtime.LockOSThread() // the calling thread stays the router
	// Reverse path filtering would make a one-way cut drop both directions.
	for key, value := range map[string]string{"ip_forward": "1", "conf/all/rp_filter": "0", "conf/default/rp_filter": "0"} {
		if err := os.WriteFile("/proc/sys/net/ipv4/"+key, []byte(value), 0); err != nil {
			return nil, err
		}
	}
	n := network{}
	for i, name := range names {
		h := &host{thread: newThread(), name: name, address: net.ParseIP(Address(i)).To4(), port: fmt.Sprint("to", i)}
		if err := h.connect(); err != nil {
			return nil, fmt.Errorf("veth %s: %w", name, err)
		}
		n[name] = h
	}
	return n, nil
}

// connect creates the host's namespaces and its link to the router.
func (h *host) connect() error {
	gateway := net.IPv4(h.address[0], h.address[1], h.address[2], h.address[3]-1)
	var tid int
	if err := h.run(func() error {
		tid = unix.Gettid()
		return unix.Unshare(unix.CLONE_NEWNET | unix.CLONE_NEWUTS)
	}); err != nil {
		return err
	}
	pair := netlink.NewVeth(netlink.NewLinkAttrs())
	pair.Name, pair.PeerName, pair.PeerNamespace = h.port, "eth0", netlink.NsPid(tid)
	if err := netlink.LinkAdd(pair); err != nil {
		return err
	}
	return errors.Join(bringUp(h.port, gateway), h.run(func() error {
		return errors.Join(unix.Sethostname([]byte(h.name)), bringUp("lo", nil), bringUp("eth0", h.address), netlink.RouteAdd(&netlink.Route{Gw: gateway}))
	}))
}

// reconnect gives the host a new network stack. The old one would go on sending what dead processes had written to their sockets.
func (h *host) reconnect() error {
	link, err := netlink.LinkByName(h.port)
	if err != nil {
		return err
	}
	if err := netlink.LinkDel(link); err != nil {
		return err
	}
	return h.connect()
}

func bringUp(name string, address net.IP) error {
	link, err := netlink.LinkByName(name)
	if err == nil && address != nil {
		err = netlink.AddrAdd(link, &netlink.Addr{IPNet: &net.IPNet{IP: address, Mask: net.CIDRMask(30, 32)}})
	}
	if err != nil {
		return err
	}
	return netlink.LinkSetUp(link)
}

// The priorities of the rules. They differ because a deletion also matches a more specific rule of the same priority.
const (
	cutPriority = 1 + iota
	silencePriority
)

// changeCut adds or deletes the rule that drops the packets of a link.
func (n network) changeCut(l Link, change func(*netlink.Rule) error) error {
	return change(blackhole(cutPriority, netlink.NewIPNet(n[l.From].address), netlink.NewIPNet(n[l.To].address)))
}

// changeSilence adds or deletes the rules that drop all packets from and to the host.
func (h *host) changeSilence(change func(*netlink.Rule) error) error {
	own := netlink.NewIPNet(h.address)
	return errors.Join(change(blackhole(silencePriority, own, nil)), change(blackhole(silencePriority, nil, own)))
}

func blackhole(priority int, from, to *net.IPNet) *netlink.Rule {
	rule := netlink.NewRule()
	rule.Priority, rule.Type, rule.Src, rule.Dst = priority, unix.FR_ACT_BLACKHOLE, from, to
	return rule
}

// limit caps the link of a host in both directions.
func (n network) limit(l Limit) error {
	h := n[l.Host]
	return errors.Join(limitOutput(h.port, l.Bandwidth), h.run(func() error { return limitOutput("eth0", l.Bandwidth) }))
}

// limitOutput gives an interface a token bucket, or removes it for a bandwidth of 0.
func limitOutput(name string, bandwidth int64) error {
	const queue, burst = 256 << 10, 32 << 10

	link, err := netlink.LinkByName(name)
	if err != nil {
		return err
	}

	bucket := &netlink.Tbf{QdiscAttrs: netlink.QdiscAttrs{LinkIndex: link.Attrs().Index, Handle: netlink.MakeHandle(1, 0), Parent: netlink.HANDLE_ROOT}}
	if bandwidth == 0 {
		_ = netlink.QdiscDel(bucket) // there may be none
		return nil
	}
	bucket.Rate, bucket.Limit, bucket.Buffer = uint64(bandwidth), queue, netlink.Xmittime(uint64(bandwidth), burst)
	return netlink.QdiscReplace(bucket)
}
