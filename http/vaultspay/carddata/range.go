package carddata

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// The numbers of a BIN stand in a secret order. A ledger that was never restored draws from the
// first half of the places. A restore cannot know which of them its lost history has given out,
// so it leaves that half permanently. The second half is a ring that a clock hand goes round, and a
// restored ledger draws only from the places that the hand has passed since its restore. A later
// restore of the same backup therefore begins behind all that the earlier one could draw.
const (
	half         = perBIN / 2
	firstWindow  = 1024 // places, so that requests at the same time seldom draw the same
	windowDraws  = 8    // after which a window counts as full, and is doubled
	shuffleLimit = 1000 // a place is split at it into two parts, which are added to each other
)

// Tick is how long the hand takes for one place. It goes round in almost six days.
const Tick = 100 * time.Millisecond

// places are those from which a ledger may draw at some moment.
type places struct {
	restored     bool
	first, count uint64 // in ticks since 1970
}

func placesAt(v *store.View, now store.Time) places {
	var last fsm.EpochBegun
	if all := fsm.Restores(v); len(all) > 0 {
		last = all[len(all)-1]
	}
	switch epoch := fsm.RestoredEpoch(v); {
	case epoch > max(1, last.Epoch): // the leader is about to record when it began
		return places{restored: true}
	case last.Epoch == 0:
		return places{count: half}
	}
	tick := store.Time(Tick.Microseconds())
	return places{true, uint64(last.Time/tick + 1), uint64(min(max(0, now/tick-last.Time/tick), half))}
}

// draw returns a random place. Those of a restored ledger stay near its first one for as long as
// earlier draws find room there, so that they do not spread round the ring.
func (p places) draw(attempt int) uint64 {
	if !p.restored {
		return randomBelow(half)
	}
	window := uint64(firstWindow) << min(attempt/windowDraws, 16)
	return half + (p.first+randomBelow(min(window, p.count)))%half
}

func randomBelow(bound uint64) uint64 {
	var bits [8]byte
	_, _ = rand.Read(bits[:]) // never fails
	return binary.BigEndian.Uint64(bits[:]) % bound
}

// digitsAt returns the seven digits at a place of a BIN. It is a Feistel network: no two places
// share their digits, and without the key the digits tell nothing of their neighbours.
func (k Keys) digitsAt(bin string, place uint64) uint64 {
	mix := func(round int, part uint64) uint64 {
		name := k.hashes.Name(fmt.Sprintf("card place %s %d %d", bin, round, part))
		return uint64(binary.BigEndian.Uint32(name[:]))
	}
	high, low := place/shuffleLimit, place%shuffleLimit
	for round := 0; round < 10; round += 2 {
		high = (high + mix(round, low)) % (perBIN / shuffleLimit)
		low = (low + mix(round+1, high)) % shuffleLimit
	}
	return high*shuffleLimit + low
}
