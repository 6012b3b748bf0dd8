package console

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/account"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/personal"
	"coffer/store"
)

// payeeField asks whom a line is credited to or taken from, and says what such a payee is called.
func (v *Visit) payeeField(u payment.Unmatched) (f Field, noun string) {
	switch u.Tenant {
	case identity.Qash:
		return v.PartnerField(u.Tenant, "payee"), "a partner"
	case identity.VaultsPay:
		return Field{Name: "payee", Label: "Account", Hint: "Its number of 14 digits, its IBAN, or the id of its wallet."}, "an account"
	case identity.AEVION:
		hint := "A customer’s id or confirmed e-mail address, for their main wallet in " + u.Currency + ". Or the id of a wallet."
		return Field{Name: "payee", Label: "Customer", Hint: hint}, "a customer"
	}
	return Field{Name: "payee", Label: "Customer", Hint: "Their e-mail address or their id."}, "a customer"
}

// PartnerField offers the partners of a platform by name, or asks for an id where they are too many.
func (v *Visit) PartnerField(platform, name string) Field {
	partners, next := store.Collect(identity.Partners(v.View, platform, nil), PageRows)
	if len(next) > 0 {
		return Field{Name: name, Label: "Partner’s id"}
	}
	field := Field{Name: name, Label: "Partner", Choices: []Choice{{Label: "Choose one"}}}
	for _, p := range partners {
		field.Choices = append(field.Choices, Choice{Value: string(p.ID), Label: p.Name})
	}
	return field
}

// findPayee turns what was typed into payment.Clear.To. What it does not know, the command refuses.
func (c *Console) findPayee(call *api.Call, in clearRequest) (to store.ID, err error) {
	var email string
	if address, ok := binding.CanonicalMail(in.Payee); ok {
		if email, err = c.Personal.Hash(call, personal.Mail, address); err != nil {
			return "", err
		}
	}
	err = call.Read(func(v *store.View) error {
		line, _ := payment.GetUnmatched(v, in.Tenant, in.ID)
		to = payeeOf(v, &line, in.Payee, email)
		return nil
	})
	return to, err
}

// payeeOf returns only ids that exist, because what was typed may be personal and must not be logged.
func payeeOf(r store.Reader, line *payment.Unmatched, typed, email string) store.ID {
	id := store.ID(typed)
	if line.Tenant == identity.VaultsPay {
		number := strings.ToUpper(strings.Join(strings.Fields(typed), ""))
		a, ok := account.ByDigits(r, number)
		if !ok {
			a, ok = account.ByIBAN(r, number)
		}
		if !ok {
			a, _ = account.OfWallet(r, id)
		}
		return a.Wallet
	}
	if partner, ok := identity.Partner(r, line.Tenant, id); ok {
		return partner.ID
	}
	user, _ := identity.Get(r, line.Tenant, id)
	if named, ok := identity.ByEmail(r, line.Tenant, email); ok && email != "" && (line.Tenant != identity.AEVION || identity.Proved(r, named)) {
		user = named
	}
	if line.Tenant != identity.AEVION {
		return user.ID
	}
	w, ok := wallet.Get(r, line.Tenant, id)
	if !ok {
		w, _ = wallet.Primary(r, user.ID, line.Currency)
	}
	return w.ID
}

// describePayee says who gets a credit or bears a debit: shortly for a sentence, and with all that tells them apart.
func (v *Visit) describePayee(c payment.Clear) (name string, facts Facts) {
	label := "Credit to"
	if c.As == payment.AsDebit {
		label = "Take from"
	}
	if partner, ok := identity.Partner(v.View, c.Tenant, c.To); ok {
		return partner.Name, Facts{F(label, Text("The settlement balance of %v<br>%v", partner.Name, Mono(c.To)))}
	}
	tenant, user := c.Tenant, c.To
	if w, ok := wallet.Get(v.View, c.Tenant, c.To); ok {
		user, facts = w.Owner, Facts{F("Wallet", Text("%v<br>%v", v.WalletLabel(&w), Mono(w.ID)))}
	}
	if a, ok := account.OfWallet(v.View, c.To); ok {
		app, _ := identity.Partner(v.View, c.Tenant, store.ID(a.Tenant))
		tenant, user, facts = a.Tenant, a.Owner, Facts{F("Account", Text("%v at %v", Mono(a.Digits), app.Name))}
	}
	u, _ := identity.Get(v.View, tenant, user)
	return v.Name(tenant, user), append(Facts{F(label, Text("%v %v", v.Person(tenant, user), Quiet(v.profile(&u).Email)))}, facts...)
}
