package payouts

import (
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

// look asks the chain where the books know of too few tokens. No view is open meanwhile.
func (a *area) look(c *api.Call, short func(*store.View) (hotwallet.Customer, bool)) (hotwallet.Sight, error) {
	var customer hotwallet.Customer
	needed := false
	err := c.Read(func(v *store.View) error {
		customer, needed = short(v)
		return nil
	})
	if err != nil || !needed {
		return hotwallet.Sight{}, err
	}
	return a.rail.Look(c, customer), nil
}

// follow waits while the next block may change a payout, and returns it as it stands.
func (a *area) follow(c *api.Call, payout treasury.Shown) treasury.Shown {
	c.Follow(a.Services, *a.wait(), func(v *store.View) bool {
		found, t, err := treasury.Find(v, c.Actor(), treasury.Subject{ID: payout.Transaction.ID}, access.Read)
		if err != nil {
			return true
		}
		payout = found.Show(t)
		hindered := payout.Failure != "" && payout.Failure != hotwallet.RPCUnavailable // which may be over already
		return t.Status() != hotwallet.Pending || found.Custody.BuiltIn || hindered
	})
	return payout
}

// outcome says what has become of a payout (contract, section 5).
func outcome(payout treasury.Shown, completed, pending string) (reply, error) {
	t := wire.TransactionOf(payout)
	if t.Status == hotwallet.Cancelled && (t.Failure == hotwallet.WouldRevert || t.Failure == hotwallet.RevertedOnChain) {
		return reply{}, wire.ErrReverts
	}
	texts := map[hotwallet.Status]string{
		hotwallet.Completed: completed, hotwallet.Pending: pending,
		hotwallet.Waiting: "Withdraw waiting for approval", hotwallet.Rejected: "Withdraw rejected", hotwallet.Cancelled: "Withdraw cancelled",
	}
	return wire.Say(texts[t.Status], t), nil
}
