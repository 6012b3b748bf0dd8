package unclaimed

import (
	"cmp"
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// The causes that only VirtuOZ has.
const (
	OwnerIsStaff Cause = "its owner has become staff"
	NoCustomer   Cause = "it names no active customer"
	NoParty      Cause = "no party to its contract can act"
)

// ToParties is the exit of money in escrow. Staff resolve the contract, and the money is then unclaimed in a wallet.
const ToParties Exit = "parties"

func staffAmong(roles []string) []string {
	return slices.DeleteFunc(slices.Clone(roles), func(role string) bool { return role == rbac.Customer })
}

func resolvers() []string { return staffAmong(rbac.DecideDispute.Roles) }

// causeOfMember is for a user of VirtuOZ who can still sign in.
func causeOfMember(r store.Reader, id store.ID) (Cause, store.Time) {
	if !funds.IsShutOut(r, id) {
		return "", 0
	}
	if m, _ := member.Get(r, id); m.Staff() {
		return OwnerIsStaff, m.User.UpdatedAt
	}
	k := kyc.Of(r, identity.VirtuOZ, id)
	if k.Status == kyc.Lapsed {
		return OwnerUnverified, k.Until
	}
	return OwnerUnverified, k.UpdatedAt()
}

// judgeSuspense finds no cause if the owner is a customer again, because staff then credit it to them.
func (m *Money) judgeSuspense(r store.Reader) {
	source := funds.SourceOf(r, m.Account)
	m.Owner = custody.OwnerOf(r, m.Account)
	m.Since = source.CreatedAt
	m.Cause = NoCustomer
	if m.Owner != "" {
		m.Cause, _ = causeOfUser(r, m.Tenant, m.Owner)
	}
	if source.IsRecalled(r) {
		m.Free = 0
	}
	if currency, _ := asset.Find(m.Currency); currency.Crypto() {
		m.Exit = ToChain
	}
}

// ofContract returns the money of a funded contract, whose id stands for the account. A party who can still act
// can open a dispute, and a disputed contract waits for staff in any case.
func ofContract(r store.Reader, id store.ID) (Money, bool) {
	c, _ := escrow.Get(r, id)
	if c.Status != escrow.Funded {
		return Money{}, false
	}
	buyer, buyerActs := member.ActiveCustomer(r, c.Buyer)
	seller, sellerActs := member.ActiveCustomer(r, c.Seller)
	if buyerActs || sellerActs {
		return Money{}, false
	}
	return Money{
		Account: id, Platform: identity.VirtuOZ, Tenant: identity.VirtuOZ, Owner: c.Buyer,
		Currency: c.Terms.Currency, Amount: c.Terms.Amount, Free: c.Terms.Amount,
		Cause: NoParty, Since: cmp.Or(max(buyer.User.SuspendedAt, seller.User.SuspendedAt), c.CreatedAt), Exit: ToParties,
	}, true
}

func (s *search) virtuOZ() bool {
	for _, role := range staffAmong(rbac.Roles) {
		if !each(member.WithRole(s.r, role, nil), s.member) {
			return false
		}
	}
	ofCase := func(k kyc.Case) bool { return s.owner(k.User) }
	return each(wallet.AllUnclaimed(s.r, identity.VirtuOZ, nil), func(u wallet.Unclaimed) bool { return s.offer(u.Wallet) }) &&
		each(funds.Waiting(s.r, funds.FlaggedQueue, nil), s.suspense) &&
		each(member.WithStatus(s.r, member.Suspended, nil), s.member) &&
		each(kyc.SubmissionsIn(s.r, identity.VirtuOZ, kyc.Rejected, nil), ofCase) &&
		each(kyc.SubmissionsIn(s.r, identity.VirtuOZ, kyc.Lapsed, nil), ofCase)
}

// suspense relies on the flag that every transaction with free money in suspense has.
func (s *search) suspense(t funds.Transaction) bool {
	return s.offer(ledger.Clearing(identity.VirtuOZ, ledger.Suspense, t.Currency, string(t.ID)))
}

func (s *search) member(m member.Member) bool {
	funded := escrow.List(s.r, escrow.Filter{Party: m.User.ID, Status: escrow.Funded}, nil)
	return s.owner(m.User.ID) && each(funded, func(c escrow.Contract) bool { return s.offer(c.ID) })
}

// undecidedPayouts returns the payouts of a wallet that staff have not approved, so that no rail knows them yet.
func undecidedPayouts(r store.Reader, a *ledger.Account) (all []payment.Payment) {
	if a.Tenant != identity.VirtuOZ || a.Owner == "" {
		return nil
	}
	for _, t := range funds.WaitingOf(r, a.Owner, funds.PendingQueue, nil) {
		if t.Undecided() && t.Currency == a.Currency {
			all = append(all, payment.Payment{ID: t.ID, Amount: t.Amount, Currency: t.Currency})
		}
	}
	return all
}
