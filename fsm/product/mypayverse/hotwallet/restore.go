package hotwallet

import (
	"cmp"

	"coffer/fsm"
	"coffer/store"
)

func (c *Customer) noticeRestore(e fsm.EpochBegun) {
	if c.Epoch != e.Epoch && !c.BuiltIn {
		if c.Epoch = e.Epoch; !c.Has(Restored) && c.Chain.ID != 0 {
			c.Forgotten = c.Read.Number + 1
		}
		c.halt(Restored, e.Time)
	}
}

func lastEpoch(r store.Reader) fsm.EpochBegun {
	all := fsm.Restores(r)
	if len(all) == 0 {
		return fsm.EpochBegun{}
	}
	return all[len(all)-1]
}

// recall has the blocks since the backup read again for a wallet that is made while the customer
// is paused for it: the backup may have forgotten the wallet, and with it its deposits.
func (b *books) recall() {
	if b.Has(Restored) {
		b.reopenGap()
		b.Recalls = true // a report that is on its way closes that gap again
	}
}

// reopenGap waits for a reading that is going on, so that new wallets never keep a pause from ending.
func (b *books) reopenGap() bool {
	if b.Gap != 0 || b.Pause.Unread {
		return false
	}
	if b.Forgotten <= b.Read.Number {
		b.Gap = b.Forgotten
	}
	return true
}

// recallRotation pauses for a new hot wallet that has sent before. A backup has forgotten its
// rotation, so its payouts are unknown until the blocks since then are read again.
func (b *books) recallRotation() {
	b.halt(ForeignTransaction, b.ctx.Now)
	if b.Forgotten != 0 && b.Forgotten <= b.Read.Number {
		b.Gap = min(cmp.Or(b.Gap, b.Forgotten), b.Forgotten)
	}
}
