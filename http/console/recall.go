package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// WhyReversalWaits explains why a statement line that reverses an earlier booking is unmatched. It covers a line that the bank
// has marked as a reversal, and an unmarked line for which money is withheld because it looks like a recall. It returns an
// empty string for any other line, and for a line with a more specific reason than that nothing matches it.
func (v *Visit) WhyReversalWaits(u *payment.Unmatched) string {
	l, _ := payment.LineOf(v.View, u.Tenant, u.External)
	fitsNothing := slices.Contains([]string{payment.NoPayout, payment.NoPartner, payment.NoMatch}, u.Reason)
	switch {
	case !l.Reversal && fitsNothing && len(u.Withheld(v.View)) > 0:
		return "This debit may be a recall: it has the deposit reference and about the amount of an earlier credit. The customer cannot spend the credited money until this line is resolved"
	case !l.Reversal || !fitsNothing:
		return ""
	case u.Debit:
		return "This debit is a recall: the bank has taken back an earlier credit"
	}
	return "The bank has reversed a debit, but this line does not refer to any payout"
}

// RecallFacts returns the details that show who received the credit that an unmatched line recalls, and how much each of them
// has to give back.
func (v *Visit) RecallFacts(u *payment.Unmatched) (facts Facts) {
	label := "The credit may have gone to"
	if u.KnowsCredit(v.View) {
		label = "The credit went to"
	}
	for _, portion := range u.Withheld(v.View) {
		facts = append(facts, F(label, Text("%v<br>Recalled: %v", v.holderOf(u.Tenant, portion.Account), Sum(portion.Amount, u.Currency))))
	}
	return facts
}

// holderOf renders an account for display, with its owner or partner if it has one.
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

// CheckRecallBearer adds a warning to the Card if none of bearers received the credit that the line recalls. The bearers are
// the accounts, customers or partners from which the recalled money would be taken.
func (v *Visit) CheckRecallBearer(u *payment.Unmatched, c *Card, bearers ...store.ID) {
	portions := u.Withheld(v.View)
	hasGotIt := slices.ContainsFunc(portions, func(portion payment.Portion) bool {
		a, _ := ledger.Get(v.View, portion.Account)
		return slices.ContainsFunc(bearers, func(bearer store.ID) bool {
			return bearer == a.ID || bearer == a.Owner || bearer == store.ID(a.Tenant)
		})
	})
	c.Check(len(portions) > 0 && len(bearers) > 0 && !hasGotIt, "The recalled credit appears to have gone to somebody else, who would keep the money if you approve this", "")
}
