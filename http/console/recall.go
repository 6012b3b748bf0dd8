package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// WhyReversalWaits is empty unless the bank marks a line as a reversal, and its reason says only that nothing fits.
func (v *Visit) WhyReversalWaits(u *payment.Unmatched) string {
	l, _ := payment.LineOf(v.View, u.Tenant, u.External)
	fitsNothing := slices.Contains([]string{payment.NoPayout, payment.NoPartner, payment.NoMatch}, u.Reason)
	switch {
	case !l.Reversal || !fitsNothing:
		return ""
	case u.Debit:
		return "It is a recall: the bank has taken a credit back"
	}
	return "The bank has undone a debit. It names no payout"
}

// RecallFacts say who has got the credit that a waiting line takes back.
func (v *Visit) RecallFacts(u *payment.Unmatched) (facts Facts) {
	for _, portion := range u.Withheld(v.View) {
		facts = append(facts, F("The credit went to", Text("%v<br>Recalled: %v", v.holderOf(u.Tenant, portion.Account), Sum(portion.Amount, u.Currency))))
	}
	return facts
}

// holderOf names an account and whose it is.
func (v *Visit) holderOf(platform string, account store.ID) HTML {
	a, _ := ledger.Get(v.View, account)
	partner, isPartner := identity.Partner(v.View, platform, store.ID(a.Tenant))
	switch {
	case ledger.IsOwn(account):
		return Mono(ledger.NameOf(v.View, account))
	case a.Owner != "":
		return Text("%v<br>%v", v.Person(a.Tenant, a.Owner), Mono(account))
	case isPartner:
		return Text("%v<br>%v", partner.Name, Mono(partner.ID))
	}
	return Mono(account)
}

// CheckRecallBearer warns if a recall would be taken from a wallet, a customer or a partner that has not got its credit.
func (v *Visit) CheckRecallBearer(u *payment.Unmatched, bearer store.ID, c *Card) {
	portions := u.Withheld(v.View)
	hasGotIt := slices.ContainsFunc(portions, func(portion payment.Portion) bool {
		a, _ := ledger.Get(v.View, portion.Account)
		return slices.Contains([]store.ID{a.ID, a.Owner, store.ID(a.Tenant)}, bearer)
	})
	c.Check(len(portions) > 0 && !hasGotIt, "The recalled credit went to somebody else, who would keep it", "")
}
