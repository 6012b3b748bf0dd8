package bench

import (
	"net"
	"strconv"
	"testing"
)

func TestAClusterGetsNoPortThatIsGivenOrInUse(t *testing.T) {
	const count = 3
	given, err := freePorts(count)
	if err != nil {
		t.Fatal(err)
	}
	// The next cluster would begin here. If the port cannot be taken, it is in use already.
	taken := given + count
	listener, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(taken))
	if err == nil {
		defer func() { _ = listener.Close() }()
	}

	next, err := freePorts(count)
	if err != nil {
		t.Fatal(err)
	}
	if next+count > given && next <= taken {
		t.Errorf("got the ports from %d, though those from %d are given and %d is in use", next, given, taken)
	}
}
