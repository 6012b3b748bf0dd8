package hotwallet

import (
	"slices"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/store"
)

const zeroAddress = "0x0000000000000000000000000000000000000000"

// mayPay reports whether the rules for destinations and the customer's own list allow a payout to an address.
func (b *books) mayPay(to string) bool {
	listed := len(b.Settings.Destinations) == 0 || slices.Contains(b.Settings.Destinations, to)
	if custody.LegacyPaysDeadEnds(b.ctx) {
		d := b.destination(to)
		return listed && to != zeroAddress && !d.Own && to != d.Token
	}
	return listed && !b.refuses(to)
}

// misdirected reports whether a payout may not be signed because of its destination, which was
// allowed when the payout was approved. Such a payout waits until it is cancelled or expires.
func (c Customer) misdirected(r store.Reader, t Transaction) bool {
	return t.Kind == Withdraw && !custody.LegacyPaysDeadEnds(r) && c.refuses(t.To)
}

// refuses applies the rules for destinations. The built-in chain loses nothing, so it takes the addresses with which
// programs ask it for a failed or a pending payout, and made-up ones such as 0x00…01.
func (c Customer) refuses(to string) bool {
	d := c.destination(to)
	asksForOutcome := strings.HasSuffix(to, revertingSuffix) || strings.HasSuffix(to, pendingSuffix)
	isMadeUp := to != zeroAddress && address.Burns(d.Network, to)
	isForTests := asksForOutcome || isMadeUp
	if c.BuiltIn && isForTests {
		return d.Own
	}
	return d.Fault() != ""
}

func (c Customer) destination(to string) custody.Destination {
	d := custody.Destination{Network: address.Ethereum, Address: to, Own: c.isHot(to)}
	if !c.BuiltIn { // The built-in chain has no contract at the configured address.
		d.Token = c.Settings.Token
	}
	return d
}
