package process

import (
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// reservations keeps the sockets of reserve open, by port, until this process ends.
var reservations sync.Map

// FreeAddress returns a TCP address at which nothing listens, and which nobody takes before the program starts: no other
// call returns its port, in this or another process, and it is outside of the range that the kernel gives to clients.
func FreeAddress(host string) string {
	var address string
	for range 100 {
		port := strconv.Itoa(15000 + rand.IntN(15000))
		address = net.JoinHostPort(host, port)
		// Only the holder of a port may probe it: the probe would be in the way of the program that starts there.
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

// reserve binds the UDP port with the same number, as a lock between all test processes, and reports whether it was free.
func reserve(port string) bool {
	lock, err := net.ListenPacket("udp", net.JoinHostPort("127.0.0.1", port))
	if err != nil {
		return false
	}
	reservations.Store(port, lock)
	return true
}
