//go:build rig

package node

import (
	"cmp"
	"os"
	"time"
)

// clockOffsetVariable names the duration by which a test puts the clock of this process ahead of the system's.
const clockOffsetVariable = "COFFER_TEST_CLOCK_OFFSET"

// defaultClock returns the clock of a node whose Config has none.
func defaultClock() func() time.Time {
	offset, err := time.ParseDuration(cmp.Or(os.Getenv(clockOffsetVariable), "0"))
	if err != nil {
		panic(clockOffsetVariable + ": " + err.Error())
	}
	return func() time.Time { return time.Now().Add(offset) }
}
