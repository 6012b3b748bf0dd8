package serial

import (
	"coffer/fsm"
	"coffer/store"
)

// perSecond is how many numbers of one series a second stands for after a restore. It keeps
// them far below 2^53, even where an id is made of a number and four more digits.
const perSecond = 100

// NextUnused is Next for numbers by which others name a customer or money. After a restore or a
// recovery it goes on from that time, in hundredths of a second since 1970. So it repeats none
// that a lost history has taken, even if one backup is restored twice, unless that history has
// averaged more than 100 a second since its own restore.
func (k Kind) NextUnused(ctx *fsm.Context) uint64 {
	next, epochs := k.Next(ctx), fsm.Restores(ctx)
	if legacyRepeatsLostNumbers(ctx) || len(epochs) == 0 {
		return next
	}
	if least := uint64(int64(epochs[len(epochs)-1].Time) / (store.Second / perSecond)); next < least {
		counters.Put(ctx, counter{Name: store.Text(k), Count: least})
		return least
	}
	return next
}
