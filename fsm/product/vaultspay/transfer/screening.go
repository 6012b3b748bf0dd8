package transfer

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/screening"
)

// screened takes the amount of a blocked transfer out of its account, or brings it back. The charges stay on hold.
func screened(ctx *fsm.Context, c *screening.Change) error {
	p, found := payment.Get(ctx, identity.VaultsPay, c.Ref.ID)
	changesBlock := c.Blocks() || c.Unblocks()
	if !found || !p.Carried() || !changesBlock {
		return nil
	}
	t := recordOf(ctx, &p)
	var err error
	if c.Blocks() {
		err = cmp.Or(t.Hold(ctx, p.Fee), t.Post(ctx, account.Posting{Movement: account.TransferOut, Amount: p.Amount, Blocked: true}))
	} else {
		err = cmp.Or(t.Post(ctx, account.Posting{Movement: account.TransferReturned, Amount: p.Amount, Blocked: true}), t.HoldAgain(ctx, p.Amount+p.Fee))
	}
	t.Save(ctx)
	return err
}
