package testenv

import (
	"net"
	"testing"
)

// Forty ranges of five ports that were drawn at random would overlap in nine runs of ten.
func TestAPortIsGivenOnlyOnceThoughNobodyListensOnIt(t *testing.T) {
	const count = 5
	given := map[int]bool{}
	for range 40 {
		first := Ports(t, count)
		for port := first; port < first+count; port++ {
			if given[port] {
				t.Fatalf("port %d was given twice", port)
			}
			given[port] = true
		}
	}
}

func TestAReservedPortIsRefusedToOthersAndOpenToItsServer(t *testing.T) {
	port := Ports(t, 1)
	if reserve(t, port) {
		t.Errorf("port %d was reserved twice", port)
	}
	for _, own := range []int{port, port + peerPortOffset} {
		listener, err := net.Listen("tcp", loopback(own))
		if err != nil {
			t.Fatal(err)
		}
		if isFree(own) {
			t.Errorf("port %d has a server, and counts as free", own)
		}
		if err := listener.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
