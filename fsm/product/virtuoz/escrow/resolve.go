package escrow

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Outcome says who gets the money of a contract that is resolved.
type Outcome string

// The outcomes.
const (
	ToSeller Outcome = "release_to_seller"
	ToBuyer  Outcome = "refund_to_buyer"
	Split    Outcome = "split"
)

// concessions are the outcomes by which a party gives in.
var concessions = map[Side]Outcome{Buyer: ToSeller, Seller: ToBuyer}

// Resolution is how a contract was decided. The two amounts add up to the contract's.
type Resolution struct {
	Outcome Outcome              `cbor:"1,keyasint,omitempty"`
	Buyer   ledger.Amount        `cbor:"2,keyasint,omitempty"`
	Seller  ledger.Amount        `cbor:"3,keyasint,omitempty"` // before the fee
	Note    string               `cbor:"4,keyasint,omitempty"` // of who agreed last, encrypted
	At      store.Time           `cbor:"5,keyasint,omitempty"`
	By      []approval.Agreement `cbor:"6,keyasint,omitempty"` // none where a party gave in
}

// Decision is the input of Resolve. Only a split reads the amounts.
type Decision struct {
	ID      store.ID      `cbor:"1,keyasint"`
	Outcome Outcome       `cbor:"2,keyasint"`
	Buyer   ledger.Amount `cbor:"3,keyasint,omitempty"`
	Seller  ledger.Amount `cbor:"4,keyasint,omitempty"`
	Note    string        `cbor:"5,keyasint,omitempty"` // encrypted
}

// ErrShares refuses a decision that does not give out exactly what the contract holds.
var ErrShares = fsm.Reject(fsm.Invalid, "escrow_shares_invalid")

// Resolve pays a contract out, disputed or not: at once where a party gives in, else when
// as many staff as its value asks for have sent the same decision.
var Resolve = fsm.Command[Decision, Shown]{
	Name: "escrow.resolve/1", Rejects: rejectionsOf(rbac.DecideDispute).And(ErrShares, identity.ErrSecondPerson, funds.ErrLimit, wallet.ErrInactive),
	Words: fsm.Words{
		Title: "Resolution of a contract",
		Act:   "resolve the dispute about contract {contract:ID} as “{words:Outcome}”",
		Group: "money",
	},
}

func resolve(ctx *fsm.Context, d Decision) (Shown, error) {
	c, side, err := begin(ctx, rbac.DecideDispute, d.ID, history.EscrowResolved)
	shares, whole := d.shares(c.Terms.Amount)
	switch {
	case err != nil:
		return Shown{}, err
	case side != Staff && d.Outcome != concessions[side]:
		return Shown{}, identity.ErrForbidden
	case side != Staff && c.barred(ctx):
		return Shown{}, funds.ErrLimit
	case !whole:
		return Shown{}, ErrShares.With(fsm.Text("field", "seller_amount"), fsm.Text("reason", "must add up with buyer_amount to the contract's amount"))
	case c.Seller == "" && shares.Seller > 0:
		return Shown{}, member.InState(c.Status)
	}
	r := Resolution{Outcome: d.Outcome, Buyer: shares.Buyer, Seller: shares.Seller, Note: d.Note, At: ctx.Now}
	if side == Staff {
		enough, err := c.Approvals.Agree(ctx, c.callFor(ctx, r))
		if err != nil {
			return Shown{}, err
		}
		if !enough {
			c.save(ctx)
			return Show(ctx, c, ctx.Now), nil
		}
		r.By = c.Approvals.By
	}
	c.Resolution = r
	c.Dispute.end(DisputeResolved, d.Note, ctx.Now)
	return c.payOut(ctx, history.EscrowResolved, shares,
		fsm.Text("outcome", string(r.Outcome)), fsm.Number("buyer_amount", int64(r.Buyer)), fsm.Number("seller_amount", int64(r.Seller)))
}

func (d *Decision) shares(amount ledger.Amount) (s funds.Shares, whole bool) {
	switch d.Outcome {
	case ToSeller:
		return funds.Shares{Type: funds.EscrowRelease, Seller: amount}, true
	case ToBuyer:
		return funds.Shares{Type: funds.EscrowRefund, Buyer: amount}, true
	}
	whole = d.Outcome == Split && d.Buyer > 0 && d.Seller > 0 && d.Seller == amount-d.Buyer
	return funds.Shares{Type: funds.EscrowSplit, Buyer: d.Buyer, Seller: d.Seller}, whole
}

// Proposed returns the resolution that waits for more staff, as callFor has written it.
func (c *Contract) Proposed() (r Resolution, waits bool) {
	words := strings.Fields(c.Approvals.Call)
	if len(words) != 3 {
		return r, false
	}
	buyer, _ := money.ParseDecimal(words[1], money.Decimals(c.Terms.Currency))
	return Resolution{Outcome: Outcome(words[0]), Buyer: ledger.Amount(buyer), Seller: c.Terms.Amount - ledger.Amount(buyer)}, true
}

// Deciders returns how many members of staff must agree on who gets the contract's money. One is not enough outside
// development mode, because an officer could be a party under another address.
func (c *Contract) Deciders(r store.Reader) int {
	people := asset.People(r, c.Terms.Amount, c.Terms.Currency)
	if settings.InProduction(r) && !legacyResolvesAlone(r) {
		return max(people, 2)
	}
	return people
}

// callFor is what staff agree on. Whoever has lost the role since then counts no more.
func (c *Contract) callFor(r store.Reader, wanted Resolution) approval.Call {
	return approval.Call{
		What:     fmt.Sprintf("%s %s %s", wanted.Outcome, asset.Format(wanted.Buyer, c.Terms.Currency), asset.Format(wanted.Seller, c.Terms.Currency)),
		Required: c.Deciders(r),
		Stands: func(user store.ID) bool {
			return rbac.DecideDispute.HeldBy(r, user) && rbac.ListEscrows.HeldBy(r, user)
		},
	}
}
