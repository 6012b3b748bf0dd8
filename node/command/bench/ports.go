package bench

import (
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// Nodes take their ports from this range. It lies below the ports of outgoing connections,
// so that none of those takes the port of a node that is down.
const (
	firstPort = 20_000
	portCount = 3000
)

// peerPortOffset is how far above its API a node of "coffer dev --nodes" listens for its peers.
const peerPortOffset = 3000

// portCursor goes through the range, so that two clusters of one process never get the same port.
var portCursor = struct {
	sync.Mutex
	next int
}{next: rand.IntN(portCount)}

// freePorts returns the first of consecutive ports on which nobody listens, nor on those of their peers.
func freePorts(count int) (int, error) {
	portCursor.Lock()
	defer portCursor.Unlock()
	for range portCount / count {
		if portCursor.next+count > portCount {
			portCursor.next = 0
		}
		first := firstPort + portCursor.next
		portCursor.next += count
		if areFree(first, count) && areFree(first+peerPortOffset, count) {
			return first, nil
		}
	}
	return 0, fmt.Errorf("found no %d free ports on 127.0.0.1 from %d to %d", count, firstPort, firstPort+portCount-1)
}

func areFree(first, count int) bool {
	for port := first; port < first+count; port++ {
		listener, err := net.Listen("tcp", loopback(port))
		if err != nil || listener.Close() != nil {
			return false
		}
	}
	return true
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }
