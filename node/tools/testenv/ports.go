package testenv

import (
	"math/rand/v2"
	"net"
	"strconv"
	"testing"
)

// Tests take their ports from this range. It lies below those of the benchmarks, and below those
// that the system gives to outgoing connections and to listeners on port 0.
const (
	firstPort = 11000
	portCount = 3000
)

// peerPortOffset is how far above its API a node of "coffer dev --nodes" listens for its peers.
// It is not less than portCount, so such a port is never the reserved port of another test.
const peerPortOffset = 3000

const maxPortAttempts = 1000

// Address returns a loopback address with a port of Ports.
func Address(t testing.TB) string {
	t.Helper()
	return loopback(Ports(t, 1))
}

// Ports reserves consecutive TCP ports on the loopback address until the test ends, and returns
// the first. The ports 3000 above them are free too. No other test gets one of them, in this
// process or in another, so a server may start late or stop for a while and still find its port.
func Ports(t testing.TB, count int) int {
	t.Helper()
	for range maxPortAttempts {
		first := firstPort + rand.IntN(portCount-count+1)
		if reserveAll(t, first, count) {
			return first
		}
	}
	t.Fatalf("found no %d free ports from %d to %d", count, firstPort, firstPort+portCount-1)
	return 0
}

func reserveAll(t testing.TB, first, count int) bool {
	for port := first; port < first+count; port++ {
		if !reserve(t, port) {
			return false
		}
	}
	return true
}

// reserve holds the UDP port of the same number as a lock. All processes see that lock,
// it leaves the TCP port to the server, and the system frees it if the test is killed.
func reserve(t testing.TB, port int) bool {
	lock, err := net.ListenPacket("udp", loopback(port))
	if err != nil {
		return false
	}
	t.Cleanup(func() { _ = lock.Close() })
	return isFree(port) && isFree(port+peerPortOffset)
}

func isFree(port int) bool {
	listener, err := net.Listen("tcp", loopback(port))
	return err == nil && listener.Close() == nil
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }
