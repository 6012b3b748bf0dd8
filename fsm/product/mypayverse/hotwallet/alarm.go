package hotwallet

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// ChainUnreadable is the alarm about a blockchain on which deposits go unnoticed. Its subject is the first affected customer.
const ChainUnreadable = "chain_unreadable"

// maxUnread is how long a chain may go unread before that raises the alarm.
const maxUnread = 10 * store.Minute

// UnreadableFrom returns the time from which the customer's chain counts as unreadable, unless it is read before.
func (c Customer) UnreadableFrom() store.Time {
	read := cmp.Or(c.HeardAt, c.CreatedAt)
	for _, p := range c.Problems {
		if p.Code == DepositsOff { // Its blocks are read, but not their transfers.
			read = min(read, p.Since)
		}
	}
	return read.Add(maxUnread)
}

// Alarms returns one alarm for all customers whose chains cannot be read, because one RPC node may serve hundreds of them. It
// leaves out those that an owner has paused, so that a customer who has left does not keep the alarm raised.
func Alarms(r store.Reader) []fsm.Alarm {
	v, isView := r.(*store.View)
	if !isView {
		return nil
	}
	var first Customer
	count := 0
	for c := range Customers(r) {
		isPausedByOwner := c.Paused() && c.Pause.Reason == ""
		if c.BuiltIn || isPausedByOwner || c.UnreadableFrom() > v.Applied().Time {
			continue
		}
		count++
		if count == 1 || c.UnreadableFrom() < first.UnreadableFrom() {
			first = c
		}
	}
	if count == 0 {
		return nil
	}
	whose := "this customer of MyPayVerse"
	if count > 1 {
		whose = fmt.Sprintf("%d customers of MyPayVerse, of which this is the first,", count)
	}
	reason := "the blockchain of " + whose + " has not been read for ten minutes, so no deposit is booked; check the RPC node at the customer's rpcUrl"
	return []fsm.Alarm{{Kind: ChainUnreadable, Node: first.ID, Raised: first.UnreadableFrom(), Reason: reason}}
}
