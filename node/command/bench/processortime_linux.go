//go:build measure

package bench

import (
	"fmt"
	"time"

	"golang.org/x/sys/unix"
)

// processorTime is what all threads of a process have used so far. It counts nanoseconds, while processorSeconds has steps of 10 ms.
func processorTime(pid int) (time.Duration, error) {
	const schedulerClock = 2
	clock := int32(^pid<<3 | schedulerClock) // This is the id that clock_getcpuclockid(3) returns.
	var used unix.Timespec
	if err := unix.ClockGettime(clock, &used); err != nil {
		return 0, fmt.Errorf("read the processor time of process %d: %w", pid, err)
	}
	return time.Duration(used.Nano()), nil
}
