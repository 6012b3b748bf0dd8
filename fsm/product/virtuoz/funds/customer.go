package funds

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// payIn is the reference by which bank transfers name a customer, for good.
type payIn struct {
	User      store.ID `cbor:"1,keyasint"`
	Reference string   `cbor:"2,keyasint"`
}

var (
	payIns      = store.NewTable("funds.pay_ins", func(p *payIn) store.ID { return p.User })
	byReference = store.AddUnique(payIns, "reference", func(p *payIn) (store.Text, bool) { return store.Text(p.Reference), true })
)

// PayInReference is what a customer writes on every transfer to the platform.
func PayInReference(r store.Reader, user store.ID) string {
	p, _ := payIns.Get(r, user)
	return p.Reference
}

// OwnerOfReference is the user who has a PayInReference, or nobody.
func OwnerOfReference(r store.Reader, reference string) store.ID {
	p, _ := byReference.Get(r, store.Text(reference))
	return cmp.Or(p.User, payment.HolderOfReference(r, identity.VirtuOZ, reference))
}

func referenceEntered(ctx *fsm.Context, s payment.WalletReference) error {
	owner := OwnerOfReference(ctx, s.Reference)
	switch {
	case s.Tenant == identity.VirtuOZ && !isCustomer(ctx, s.Wallet):
		return payment.ErrNoPayee
	case owner != "" && owner != s.Wallet:
		return payment.ErrReferenceTaken
	}
	return nil
}

// isCustomer tells that a user may own money. A suspended customer may.
func isCustomer(r store.Reader, user store.ID) bool {
	m, ok := member.Get(r, user)
	return ok && !m.Staff() && (m.Status == member.Active || m.Status == member.Suspended)
}

// registered gives a new user a reference, and on the sandbox a customer the opening money.
func registered(ctx *fsm.Context, user store.ID) error {
	p := payIn{User: user}
	for taken := true; taken; {
		p.Reference = payment.DrawReference(ctx)
		taken = OwnerOfReference(ctx, p.Reference) != ""
	}
	payIns.Put(ctx, p)
	if !settings.Sandbox.Of(ctx) || !isCustomer(ctx, user) {
		return nil
	}
	for _, money := range asset.Opening(ctx) {
		if err := giveOpening(ctx, user, money.Amount, money.Currency); err != nil {
			return err
		}
	}
	return nil
}

func giveOpening(ctx *fsm.Context, user store.ID, amount ledger.Amount, currency string) error {
	t := begin(ctx, "tx", Transaction{Type: Opening, User: user, Amount: amount, Currency: currency, Reference: Reference{Type: OfEntry}})
	if err := t.credit(ctx, house(ledger.Funding, currency, payment.Sandbox)); err != nil {
		return err
	}
	p := positionOf(ctx, user, currency)
	p.Opening = t.ID
	positions.Put(ctx, p)
	return nil
}

// leaving keeps a customer who has open business, or more than the opening money.
func leaving(ctx *fsm.Context, user store.ID) error {
	m, _ := member.Get(ctx, user)
	if screening.Stops(ctx, user) {
		return member.InState(m.Status)
	}
	for range WaitingOf(ctx, user, PendingQueue, nil) {
		return member.InState(m.Status)
	}
	for _, p := range positionsOf(ctx, user) {
		a, _ := ledger.Get(ctx, p.Wallet)
		if opening, _ := transactions.Get(ctx, p.Opening); a.Balance() > opening.Amount || a.Pending > 0 || p.InEscrow > 0 {
			return member.InState(m.Status)
		}
	}
	return nil
}

// left takes back what is left of the opening money.
func left(ctx *fsm.Context, user store.ID) error {
	for _, p := range positionsOf(ctx, user) {
		opening, _ := transactions.Get(ctx, p.Opening)
		p.Opening = ""
		positions.Put(ctx, p)
		if rest := min(available(ctx, p.Wallet), opening.Amount); rest > 0 {
			if err := opening.reverse(ctx, rest); err != nil {
				return err
			}
		}
	}
	return nil
}
