//go:build !rig

package node

import "time"

// defaultClock returns the clock of a node whose Config has none.
func defaultClock() func() time.Time { return time.Now }
