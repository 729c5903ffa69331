package process

import (
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// reservations stores the UDP sockets that lock the reserved ports, keyed by port. Keeping a reference prevents the
// garbage collector from closing the sockets before this process exits.
var reservations sync.Map

// FreeAddress returns an unused TCP address on the given host for a program that the caller is about to start.
//
// Two measures keep the port free until the program binds it. The port is reserved, so no other call of FreeAddress
// returns it, even in another test process. It is also outside the range of ephemeral ports that the kernel assigns to
// outgoing connections.
func FreeAddress(host string) string {
	var address string
	for range 100 {
		port := strconv.Itoa(15000 + rand.IntN(15000))
		address = net.JoinHostPort(host, port)
		// Reserve the port before probing it. Otherwise, the probe could briefly occupy a port that another test has
		// reserved, just when that test's program tries to bind it.
		if !reserve(port) {
			continue
		}
		if listener, err := net.Listen("tcp", address); err == nil {
			_ = listener.Close()
			break
		}
	}
	return address
}

// reserve tries to reserve a TCP port for this process, and reports whether it succeeded. It binds the UDP port with
// the same number, which acts as a lock across all test processes.
func reserve(port string) bool {
	lock, err := net.ListenPacket("udp", net.JoinHostPort("127.0.0.1", port))
	if err != nil {
		return false
	}
	reservations.Store(port, lock)
	return true
}
