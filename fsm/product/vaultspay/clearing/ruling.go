package clearing

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/store"
)

// DisputeStatus is how far a dispute has come.
type DisputeStatus string

// The statuses of a dispute.
const (
	Open      DisputeStatus = "OPEN"
	Credited  DisputeStatus = "CREDITED" // the holder has the money for the time being
	Won       DisputeStatus = "WON"
	Lost      DisputeStatus = "LOST"
	Withdrawn DisputeStatus = "WITHDRAWN"
)

func (s DisputeStatus) favoursHolder() bool { return s == Credited || s == Won }

// outcomes is the state machine of disputes: what each status may become, and what moves then.
var outcomes = map[DisputeStatus]map[DisputeStatus]account.Movement{
	Open:     {Credited: account.DisputeCredit, Won: account.DisputeCredit, Lost: "", Withdrawn: ""},
	Credited: {Won: "", Lost: account.DisputeDebit, Withdrawn: account.DisputeDebit},
}

// Ruling is the input of DecideDispute.
type Ruling struct {
	Dispute uint64        `cbor:"1,keyasint"`
	Status  DisputeStatus `cbor:"2,keyasint"`
	Remarks string        `cbor:"3,keyasint,omitempty"` // encrypted
}

// Rejections of a ruling.
var (
	ErrNoDispute    = fsm.Reject(fsm.NotFound, "dispute_not_found")
	ErrDisputeState = fsm.Reject(fsm.Conflict, "dispute_state_conflict")
)

// DecideDispute takes a dispute one step on. Whoever has opened it gives the holder nothing.
var DecideDispute = fsm.Command[Ruling, Dispute]{
	Name: "clearing.decide_dispute/1", Rejects: fsm.Rejections{ErrNoDispute, ErrDisputeState, identity.ErrSecondPerson, ledger.ErrTooLarge, fsm.ErrApproverRequired},
	Words: fsm.Words{
		RequestTitle: "Decision on a card dispute",
		Act:          "set card dispute {Dispute} to {words:Status}",
		Button:       "Award the dispute",
		Warning:      "The holder can spend the money at once. Approve only if the card network has the dispute too.",
		Group:        "money",
	},
}

func decideDispute(ctx *fsm.Context, c Ruling) (Dispute, error) {
	d, found := DisputeOf(ctx, ctx.Actor.Tenant, c.Dispute)
	movement, allowed := outcomes[d.Status][c.Status]
	switch {
	case !found:
		return Dispute{}, ErrNoDispute
	case !allowed:
		return Dispute{}, ErrDisputeState
	}
	client.ActsAsStaff(ctx, client.Treasury)
	if c.Status.favoursHolder() {
		if err := c.requireSecondPerson(ctx, &d); err != nil {
			return Dispute{}, err
		}
		ctx.Approves(fsm.Actor{Kind: fsm.Key, ID: d.OpenedBy}, false)
		if err := d.deductRefunds(ctx); err != nil {
			return Dispute{}, err
		}
	}
	if err := d.move(ctx, movement); err != nil {
		return Dispute{}, err
	}
	d.DecidedBy, d.Remarks = ctx.Actor.ID, c.Remarks
	d.become(ctx, c.Status)
	return d, nil
}

// requireSecondPerson asks for an approver among staff, or else for another credential than the one that opened the dispute.
func (c Ruling) requireSecondPerson(ctx *fsm.Context, d *Dispute) error {
	switch {
	case client.CredentialsTakeTwo(ctx):
		return DecideDispute.AgreedByStaff(ctx, c, fmt.Sprint("dispute ", c.Dispute, " ", c.Status))
	case ctx.Actor.ID == d.OpenedBy:
		return identity.ErrSecondPerson
	}
	return nil
}

// deductRefunds lowers the claim, and a credit for it, to what the merchant still has.
// The dispute of a payment that is all refunded can only be lost or withdrawn.
func (d *Dispute) deductRefunds(ctx *fsm.Context) error {
	paid, _ := account.TransactionOf(ctx, d.Tenant, d.Payment)
	if d.owed(&paid) == 0 {
		return ErrDisputeState
	}
	return d.resize(ctx, d.owed(&paid))
}

// owed is as much of the claim as the merchant still has.
func (d *Dispute) owed(paid *account.Transaction) ledger.Amount {
	return min(max(d.Claimed, d.Amount), paid.Card.Captured.Less(paid.Card.Refunded).Billed)
}

// resize gives the dispute another amount, and posts the difference if the holder has the money.
func (d *Dispute) resize(ctx *fsm.Context, amount ledger.Amount) error {
	if amount == d.Amount {
		return nil
	}
	difference := account.Posting{Movement: account.DisputeDebit, Amount: d.Amount - amount}
	if amount > d.Amount {
		difference = account.Posting{Movement: account.DisputeCredit, Amount: amount - d.Amount}
	}
	if d.Claimed, d.Amount = max(d.Claimed, d.Amount), amount; !d.Status.favoursHolder() {
		return nil
	}
	credit, _ := account.TransactionOf(ctx, d.Tenant, d.Credit)
	if credit.State, credit.Amount = account.Succeeded, amount; amount == 0 {
		credit.State, credit.Amount = account.Reversed, d.Claimed
	}
	err := credit.Post(ctx, difference)
	credit.Save(ctx)
	return err
}

// adjustDispute keeps what a dispute has credited within what the merchant still has, whichever came first.
func (p *payment) adjustDispute(ctx *fsm.Context) error {
	d, _ := byPayment.Get(ctx, store.Uint64(p.Number))
	if legacyKeepsDisputeAmount(ctx) || !d.Status.favoursHolder() || d.owed(&p.Transaction) == d.Amount {
		return nil
	}
	err := d.resize(ctx, d.owed(&p.Transaction))
	d.become(ctx, d.Status)
	return err
}

// move credits the account that has paid, or takes that back on the same record.
func (d *Dispute) move(ctx *fsm.Context, m account.Movement) error {
	var t account.Transaction
	switch m {
	case account.DisputeCredit:
		paid, _ := account.TransactionOf(ctx, d.Tenant, d.Payment)
		t = begin(ctx, &withCard(ctx, paid).card, paid.Account, account.Dispute).Transaction
		t.State, t.Amount, t.Reference, t.Card.Merchant = account.Succeeded, d.Amount, paid.Reference, paid.Card.Merchant
		d.Credit = t.Number
	case account.DisputeDebit:
		t, _ = account.TransactionOf(ctx, d.Tenant, d.Credit)
		t.State = account.Reversed
	default:
		return nil
	}
	err := t.Post(ctx, account.Posting{Movement: m, Amount: d.Amount})
	t.Save(ctx)
	return err
}
