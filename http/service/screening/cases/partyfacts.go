package cases

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/screening/screener"
)

// party returns whom a case is about that is not about one payment. It is nil for a ledger's account without a party.
func (r factReader) party(ref screening.Ref) *Party {
	if p, isParty := book.PartyOf(r.state, ref.ID); isParty {
		shown, _ := r.stated(asParty, p.Who)
		shown.Balances = r.balancesOf(&p)
		return shown
	}
	if u, isUser := identity.Get(r.state, identity.TenantOf(r.state, ref.Owner), ref.Owner); isUser {
		return r.customer(&u)
	}
	if partner, isPartner := identity.Partner(r.state, identity.PlatformOf(r.state, ref.Tenant), ref.ID); isPartner {
		return &Party{Role: asPartner, Names: known(r.people.Text(partner.Name))}
	}
	return nil
}

// balancesOf lists the accounts that a case stops, because a report of blocked property has to name their amounts.
func (r factReader) balancesOf(p *book.Party) (balances []string) {
	for _, id := range p.Accounts {
		a, _ := ledger.Get(r.state, id) // No account is ever deleted.
		decimals, _ := book.Decimals(r.state, p.Ledger, a.Currency)
		amount := money.FormatDecimal(int64(a.Signed(a.Balance())), decimals)
		balances = append(balances, ledger.NameOf(r.state, id)+" has "+amount+" "+a.Currency)
	}
	return balances
}

// stated returns what a ledger's program has said of somebody, and the text of its payment if it has given one.
func (r factReader) stated(role string, who book.Who) (party *Party, text string) {
	s := personal.Value[screener.Stated](r.people, who.Sealed)
	return &Party{Role: role, Names: known(s.Name), Birth: s.Birth, Account: s.Account, Numbers: known(s.Identifiers...)}, s.Text
}

func (r factReader) customer(u *identity.User) *Party {
	who := screener.IdentityOf(r.state, r.people.Text, u)
	k := kyc.Of(r.state, u.Tenant, u.ID)
	numbers := who.Numbers
	for _, d := range k.Documents {
		if reference := r.people.Text(d.Reference); reference != "" {
			numbers = append(numbers, joined(" ", r.people.Text(d.Type), reference))
		}
	}
	return &Party{
		Role: asCustomer, Names: known(who.LegalName, who.ProfileName, who.AccountName), Birth: who.Birth,
		Addresses: known(slices.Insert(r.addressesOfHolder(u), 0, r.people.Text(k.Address))...),
		Numbers:   known(numbers...), IdentityCheck: string(k.Status),
	}
}

// place is a city or a country in the address of a card holder.
type place struct {
	Name string `json:"name"`
}

func (r factReader) addressesOfHolder(u *identity.User) (addresses []string) {
	h, holds := holder.OfUser(r.state, u.ID)
	if !holds {
		return nil
	}
	for _, a := range h.Profile(r.state).Addresses {
		text := func(name string) string { return personal.Value[string](r.people, holder.SealedOf(a.Fields, name)) }
		named := func(name string) string { return personal.Value[place](r.people, holder.SealedOf(a.Fields, name)).Name }
		addresses = append(addresses, joined(", ", text("addressLine1"), text("addressLine2"), text("postalCode"), named("city"), named("country")))
	}
	return addresses
}
