package console

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/ledgerchain"
	"coffer/store"
)

// entryPath is the address of a ledger entry.
func entryPath(f *ledger.Fact) string { return Path("ledger", f.Entry.Index+1) }

// EntryTenant says in whose books an entry is. What moves no money and has no actor is
// the main tenant's, whose API shows the chain.
func EntryTenant(r store.Reader, f *ledger.Fact) string {
	if len(f.Legs) == 0 && OfCreatedLedger(f) || f.IsClosing() {
		return f.PrivateText("ledger")
	}
	if len(f.Legs) == 0 {
		return cmp.Or(identity.TenantOf(r, f.Actor()), mainTenant)
	}
	account, _ := ledger.Get(r, f.Legs[0].Account)
	return account.Tenant
}

// seesEntry shows an accountant only what belongs to the books: no note of a customer, no act of staff.
func (v *Visit) seesEntry(f *ledger.Fact) bool {
	if len(f.Legs) > 0 || OfCreatedLedger(f) || f.IsClosing() {
		return v.SeesBooks(EntryTenant(v.View, f))
	}
	return v.Sees(EntryTenant(v.View, f))
}

var entryKinds = map[string]string{
	"escrow-lock": "Payout requested", "escrow-release": "Payout taken back",
	"bank-charge": "Bank charge", "bank-interest": "Interest", "bank-capital": "Capital or drawing", "bank-return": "Return to a payer",
	"provider-fee": "Stripe’s fee", "provider-payout": "Stripe’s payout", "provider-exchange": "Converted by Stripe", "provider-other": "Other money at Stripe",
	"posting": "Transaction", "account-open": "New account", "period-close": "Closing",
	ledgerchain.KindScreening: "Screening record", ledgerchain.KindBankLines: "Record of bank lines",
}

// entryKind is what an entry is called. Customers choose the kind of their own notes, which
// must never pass for payments.
func entryKind(f *ledger.Fact) string {
	switch {
	case f.Erased:
		return "Erased entry"
	case f.Module == ledger.ExternalModule:
		return "External note"
	case f.Kind == "settlement" && cmp.Or(f.PublicText(wallet.ChargeID), f.PrivateText("merchantKeyId")) != "":
		return "Charge"
	}
	return cmp.Or(entryKinds[f.Kind], Words(f.Kind))
}

// EntryLine is an entry in a row of a table.
func (v *Visit) EntryLine(f *ledger.Fact) HTML {
	return v.EntryLineWith(f, v.entryStory(f))
}

// EntryLineWith is EntryLine with the caller's words for what the entry is about.
func (v *Visit) EntryLineWith(f *ledger.Fact, story string) HTML {
	return Text("%v %v", Link(entryPath(f), entryKind(f)), Quiet(story))
}

// EntryMention is EntryLine for a page whose reader may be unable to open the entry, and the amounts that it has moved.
func (v *Visit) EntryMention(f *ledger.Fact) (HTML, []Value) {
	values := v.scales().shown(f)
	if v.Opens("/ledger/{height}") && v.seesEntry(f) {
		return v.EntryLine(f), values
	}
	return Text("%v %v", entryKind(f), Quiet(v.entryStory(f))), values
}

// entryStory says who paid whom, and what for: "Bob to Ann: Rent".
func (v *Visit) entryStory(f *ledger.Fact) string {
	if OfCreatedLedger(f) {
		return v.bookStory(f)
	}
	if len(f.Legs) < 2 {
		return v.Name(EntryTenant(v.View, f), f.Actor())
	}
	story := v.holderName(f.Legs[0].Account) + " to " + v.holderName(f.Legs[1].Account)
	if memo := v.People.Text(f.PrivateText("memo")); memo != "" {
		story += ": " + memo
	}
	return story
}

var systemAccounts = map[string]string{
	ledger.Funding: "External account", ledger.Payout: "External account", ledger.Leaving: "Pending payouts", ledger.Treasury: "Campaign",
	ledger.Matching: "Matching pool", ledger.Waiting: "Waiting for a wallet", ledger.Settlement: "Settlement balance",
	ledger.BankCharges: "Bank charges", ledger.InterestPaid: "Interest paid", ledger.InterestEarned: "Interest earned", ledger.Returning: "Pending returns",
	ledger.Capital:  "Capital",
	ledger.Provider: "Stripe", ledger.ProviderFees: "Stripe’s fees", ledger.ProviderOther: "External account", ledger.InTransit: "In transit to the bank", ledger.Converted: "Conversion",
	ledger.Blocked: "Blocked money",
}

// holderName is the owner of a wallet, or what another account is for.
func (v *Visit) holderName(id store.ID) string {
	account, _ := ledger.Get(v.View, id)
	if account.Owner == "" {
		return cmp.Or(systemAccounts[account.Code], Words(account.Code))
	}
	return v.Name(account.Tenant, account.Owner)
}

// AccountName tells the accounts of one holder apart: "Ann, KZT wallet".
func (v *Visit) AccountName(id store.ID) string {
	account, _ := ledger.Get(v.View, id)
	if ledger.IsOwn(id) || v.OnlyBooks(account.Tenant) {
		return ledger.NameOf(v.View, id)
	}
	if w, ok := wallet.Get(v.View, account.Tenant, id); ok {
		return v.Name(w.Tenant, w.Owner) + ", " + cmp.Or(v.People.Text(w.Name), w.Currency+" wallet")
	}
	return v.holderName(id)
}
