package client

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"syscall"
)

// blockedAddressError is the error for a connection that the dialer blocked, because the address cannot belong to a
// terdut-server. The dialer checks the IP address after DNS resolution, not the host name.
type blockedAddressError struct{ what string }

// Error implements error. The message omits the resolved IP address, because a user who may set the server's URL is not
// necessarily allowed to learn that address.
func (e *blockedAddressError) Error() string { return "the server's host name resolves to " + e.what }

// metadataAddresses lists the addresses of cloud metadata services that are outside the link-local ranges.
var metadataAddresses = []netip.Addr{
	netip.MustParseAddr("fd00:ec2::254"), netip.MustParseAddr("100.100.100.200"), netip.MustParseAddr("192.0.0.192"),
}

// dialer returns a dialer that blocks connections to the Kubernetes API server and to every address that checkAddress
// rejects.
func (c *Clients) dialer() *net.Dialer {
	return &net.Dialer{
		Timeout: callTimeout,
		ControlContext: func(ctx context.Context, _, address string, _ syscall.RawConn) error {
			at, err := netip.ParseAddrPort(address)
			if err != nil {
				return fmt.Errorf("read the address to dial: %w", err)
			}
			if what := checkAddress(at.Addr().Unmap(), c.AllowLoopback); what != "" {
				return &blockedAddressError{what}
			}
			if c.isAPIServer(ctx, at) {
				return &blockedAddressError{"the API server"}
			}
			return nil
		},
	}
}

// checkAddress describes why the operator must not connect to an IP address, or returns "" if the address is allowed.
// Private ranges are allowed, because Kubernetes Services and company networks use them.
func checkAddress(addr netip.Addr, allowLoopback bool) string {
	switch {
	case addr.IsLoopback() && !allowLoopback:
		return "a loopback address"
	case addr.IsUnspecified():
		return "the unspecified address"
	case addr.IsLinkLocalUnicast(), addr.IsLinkLocalMulticast(), addr.IsInterfaceLocalMulticast():
		return "a link-local address"
	case addr.IsMulticast():
		return "a multicast address"
	case slices.Contains(metadataAddresses, addr):
		return "a cloud metadata service"
	}
	return ""
}

func (c *Clients) isAPIServer(ctx context.Context, at netip.AddrPort) bool {
	for _, server := range c.APIServers {
		host, port, err := net.SplitHostPort(server)
		if err != nil || port != strconv.Itoa(int(at.Port())) {
			continue
		}
		addrs, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		if err == nil && slices.ContainsFunc(addrs, func(a netip.Addr) bool { return a.Unmap() == at.Addr().Unmap() }) {
			return true
		}
	}
	return false
}
