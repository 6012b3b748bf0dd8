package hotwallet

import (
	"coffer/fsm/custody"
	"coffer/fsm/ledger"
	"coffer/fsm/product/mypayverse/access"
	"coffer/store"
)

// Booked returns the tokens that the ledger has on all addresses of a customer, and how many of them no payout holds.
func (c Customer) Booked(r store.Reader) (all, free ledger.Amount) {
	hot, _ := ledger.Get(r, c.account(ledger.Settlement, hotPart))
	deposits, _ := ledger.Get(r, c.account(ledger.Settlement, depositPart))
	all = hot.Balance().PlusCapped(deposits.Balance())
	held, fits := c.sum(r, heldSum).Ledger(int(c.Chain.Decimals), custody.TokenDecimals, ledger.Up)
	if !fits {
		return all, 0
	}
	return all, max(all-held, 0)
}

// Payable is the most that a new payout can have now. It leaves out what is still on deposit addresses.
func (c Customer) Payable(r store.Reader) custody.Native {
	return c.balance(r).Minus(c.sum(r, unpaidSum).Plus(c.stoppedInHot(r)))
}

// UnclaimedRemark is the remark of a payout that was asked for while its customer was deserted.
const UnclaimedRemark = "The tokens are unclaimed: the customer has nobody left who can pay"

// unclaimedRemark is empty unless every payout waits for a second person. That includes the payouts
// of keys, because an administrator can make a key alone.
func (b *books) unclaimedRemark() string {
	if legacyPaysUnclaimedAlone(b.ctx) {
		return ""
	}
	if _, isDeserted := access.Deserted(b.ctx, store.ID(b.ID)); !isDeserted {
		return ""
	}
	return UnclaimedRemark
}
