package cluster

import (
	"flag"
	"os"
	"runtime"
	"strconv"
	"testing"
)

// TestMain runs one test more than there are cores: most wait for raft's timers.
// The long loops of FAULTS keep the cores busy as it is.
func TestMain(m *testing.M) {
	if os.Getenv("FAULTS") == "" {
		if err := flag.Set("test.parallel", strconv.Itoa(runtime.GOMAXPROCS(0)+1)); err != nil {
			panic(err)
		}
	}
	m.Run()
}
