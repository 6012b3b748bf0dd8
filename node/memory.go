package node

import (
	"math"
	"os"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"
)

// collectorShare is how far the heap grows between two collections, in percent:
// far, because a limit on memory ends the growth earlier.
const collectorShare = 400

// eagerRuns is Config.EagerRuns for a program that a test of faults starts.
var eagerRuns bool

// limitMemory keeps the garbage collector from spending memory that the page cache
// needs, and lets it rest below. GOMEMLIMIT and GOGC in the environment win.
func (c *Config) limitMemory() {
	if c.MaxMemory <= 0 {
		return
	}
	c.MaxMemory = min(c.MaxMemory, availableMemory()/2)
	c.FlushBytes = max(min(c.FlushBytes, c.MaxMemory/8), minFlushBytes)
	if _, set := os.LookupEnv("GOMEMLIMIT"); !set {
		debug.SetMemoryLimit(c.MaxMemory - c.bodyBudget()/2) // Large bodies arrive faster than the collector reacts.
	}
	if _, set := os.LookupEnv("GOGC"); !set {
		debug.SetGCPercent(collectorShare)
	}
}

// LimitMemory sets the garbage collector of a command that applies entries as that of a node with the default --max-memory.
func LimitMemory() { (&Config{MaxMemory: 768 << 20}).limitMemory() }

// bodyBudget is how many bytes of large bodies may be in flight. A body takes about four times
// its size on its way to the log, so together they take a third of the heap.
func (c *Config) bodyBudget() int64 {
	if c.MaxMemory <= 0 {
		return 64 << 20 // as with the default of --max-memory
	}
	return c.MaxMemory / 12
}

// cacheBytes is the memory of the rows that the state machine keeps decoded. Without a limit on
// memory it is 0, which leaves the choice to the store.
func (c *Config) cacheBytes() int64 { return max(0, c.MaxMemory/16) }

// availableMemory is what the container may use, else what the machine has, in bytes.
func availableMemory() int64 {
	bytes, err := memlimit.ApplyFallback(memlimit.FromCgroup, memlimit.FromSystem)()
	if err != nil || bytes > math.MaxInt64 {
		return math.MaxInt64 // this system does not tell
	}
	return int64(bytes)
}

// CollectLess sets the garbage collector of a command that verifies a state. That keeps all accounts in memory, so it
// gets no limit. GOGC in the environment wins.
func CollectLess() {
	const percent = 200
	if _, set := os.LookupEnv("GOGC"); !set {
		debug.SetGCPercent(percent)
	}
}
