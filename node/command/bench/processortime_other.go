//go:build measure && !linux

package bench

import "time"

var programBegan = time.Now()

// processorTime is the time on the clock here, since only Linux tells us what another process has used.
func processorTime(int) (time.Duration, error) { return time.Since(programBegan), nil }
