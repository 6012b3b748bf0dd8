package listen

import "runtime"

// crowd is how many requests must be under way for them to go through their stages together.
const crowd = 8

// endStage lets the other requests of a crowd catch up. One log entry answers dozens at once. If each ran from
// its answer to its next request alone, the kernel and the other stages would push all its code out of the
// processor's caches before the next one came to it.
func (c *connections) endStage() {
	if c.underWay.Load() >= crowd {
		runtime.Gosched()
	}
}
