package console

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/wallet"
	"coffer/store"
)

// LatestRows is how many rows a section shows that is not the subject of its page.
const LatestRows = 10

func showCustomer(v *Visit) (Content, error) {
	id := store.ID(v.Param("id"))
	u, ok := identity.Get(v.View, identity.TenantOf(v.View, id), id)
	if !ok || !v.Sees(u.Tenant) {
		return Content{}, ErrNotFound
	}
	page := Content{
		Headline: v.Name(u.Tenant, id), Lead: v.customerLead(&u), Aside: v.customerFacts(&u),
		Blocks: []Block{Titled("Wallets", v.customerWallets(&u)), Section{
			Title: "History", Note: Link(Path("transactions")+"?customer="+string(id), "All transactions"),
			Blocks: v.history(u.Tenant, id, LatestRows),
		}},
	}
	if v.IsStaff(&u) {
		page.Blocks = append([]Block{staffParagraph(v, &u)}, page.Blocks...)
	}
	if _, signsIn := identity.CredentialOf(v.View, u); signsIn {
		page.Blocks = append(page.Blocks, v.signIns(&u))
		page.Aside = append(page.Aside, v.signInFacts(&u)...)
	}
	if add := v.support(u.Tenant).Customer; add != nil {
		add(v, &u, &page)
	}
	page.Aside = append(page.Aside, F("Id", Mono(id)))
	return page, nil
}

func (v *Visit) customerLead(u *identity.User) HTML {
	switch {
	case u.DeletedAt != 0:
		return Text("Deleted %v. Only auditors can read this customer’s personal data, for as long as it is retained.", v.When(u.DeletedAt))
	case u.SuspendedAt != 0:
		return Text("%v %v. The customer has no access, and cannot send or receive money.", customerState(u), v.When(u.SuspendedAt))
	}
	return Text("%v. Identity: %v.", v.ProfileOf(u).State, checkWords[kyc.StatusOf(v.View, u.Tenant, u.ID)])
}

func (v *Visit) customerFacts(u *identity.User) Facts {
	check := kyc.Of(v.View, u.Tenant, u.ID)
	identified := checkWords[kyc.StatusOf(v.View, u.Tenant, u.ID)]
	if check.ID != "" {
		identified += Text(", %v", v.Day(check.UpdatedAt()))
	}
	belongs := "Customer of"
	if u.Person() != "" {
		belongs = "Staff of"
	}
	return Facts{
		F("E-mail", v.ProfileOf(u).Email),
		F(belongs, Text("%v, since %v", Link(OfTenant("customers", u.Tenant), v.TenantLabel(u.Tenant)), v.Day(u.CreatedAt))),
		F("Identity", identified),
		F("Roles", v.roleList(identity.RolesOf(v.View, *u))),
	}
}

func (v *Visit) customerWallets(u *identity.User) Table {
	wallets, older := Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, wallet.Wallet] {
		return wallet.ByOwner(v.View, u.ID, after)
	})
	table := Table{Columns: []Column{Main("Wallet"), Free("State"), Amounts("Balance")}, Empty: "This customer has no wallet.", Older: older}
	acts := v.support(u.Tenant).Wallet
	for _, w := range wallets {
		table.Add(Link(Path("transactions")+"?wallet="+string(w.ID), v.WalletLabel(&w)), v.walletState(&w), Amount(wallet.Balance(v.View, w.ID), w.Currency))
		if acts != nil {
			table.Offer(acts(v, &w)...)
		}
	}
	return table
}

// WalletLabel is what its owner calls a wallet, else "KZT wallet".
func (v *Visit) WalletLabel(w *wallet.Wallet) string {
	if name := v.People.Text(w.Name); name != "" {
		return name
	}
	return w.Currency + " wallet"
}

func (v *Visit) walletState(w *wallet.Wallet) HTML {
	if own := v.support(w.Tenant).WalletState; own != nil {
		return own(v, w)
	}
	switch {
	case w.Status == wallet.Frozen:
		return Text("%v<small>%v</small>", Look("Frozen"), v.People.Text(w.FrozenReason))
	case w.Status == wallet.Active && w.Suspended:
		return Quiet("Suspended with its owner")
	case w.Primary:
		return Quiet(Words(w.Status) + ", primary")
	}
	return Quiet(Words(w.Status))
}
