package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/wallet"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/vaultspay/person"
	"coffer/store"
)

// Support is what VaultsPay adds to the pages about the users of its apps.
func Support(keys *personal.Keys) console.Support {
	return console.Support{
		Customer: describeCustomer, Profile: profile, WalletState: accountState, Partners: "apps",
		ByEmail: func(v *console.Visit, tenant, address string) store.ID { return byEmail(v, keys, tenant, address) },
	}
}

func describeCustomer(v *console.Visit, u *identity.User, page *console.Content) {
	a, _ := findApp(v, u.Tenant)
	h, _ := holder.OfUser(v.View, u.ID)
	page.Blocks = append(page.Blocks, console.Titled("Cards", cardTable(v, a, issuing.Cards.In(string(u.ID)))))
	if phone := v.People.Text(h.Phone.Sealed); phone != "" {
		page.Aside = append(page.Aside, console.F("Phone", "+"+phone))
	}
	if k := kyc.Of(v.View, u.Tenant, u.ID); k.ID != "" {
		page.Aside = append(page.Aside, console.F("Application", a.applicationLink(v, &k)))
	}
	page.Aside = append(page.Aside, console.F("App", console.Text("%v, as user %v", a.link(a.Name), h.Number)))
}

var holderStates = map[holder.Status]console.HTML{holder.Active: "Active", holder.Pending: "Not active yet", holder.Blocked: console.Look("Blocked")}

func profile(v *console.Visit, u *identity.User) console.Profile {
	h, _ := holder.OfUser(v.View, u.ID)
	return console.Profile{Name: person.Of(v.View, v.People, h).FullName(), Email: v.People.Text(h.Email.Sealed), State: holderStates[h.Status]}
}

// byEmail hashes an address as its app does. The search has loaded the key before its view.
func byEmail(v *console.Visit, keys *personal.Keys, tenant, address string) store.ID {
	hash, err := keys.Hash(v.Call, personal.Mail, tenant+" "+address)
	if err != nil {
		return ""
	}
	for _, number := range holder.List(v.View, tenant, holder.Filter{Email: hash}) {
		h, _ := holder.Get(v.View, tenant, number)
		return h.User
	}
	return ""
}

var accountStates = map[account.Status]console.HTML{
	account.Active: console.Quiet("Active"), account.Blocked: console.Look("Blocked"), account.Closed: console.Quiet("Closed"),
}

func accountState(v *console.Visit, w *wallet.Wallet) console.HTML {
	a, _ := account.OfWallet(v.View, w.ID)
	return console.Text("%v <small>Account %v, %v on hold</small>", accountStates[a.Status], a.Number, console.Sum(a.Funds(v.View).Held, a.Currency))
}
