package cases

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/ledgerchain"
	"coffer/store"
)

// Evidence says which entries of the chain show how a payment was screened.
type Evidence struct {
	Payment   uint64   // the height of its entry
	Customers []string // behind its accounts
	Unchecked []string // those of them whom nothing had screened yet
	Entries   []uint64 // their heights, rising
}

// MaxEvidence is how many entries one proof has at most.
const MaxEvidence = 1000

// Rejections of EvidenceOf.
var (
	ErrNotBooked   = fsm.Reject(fsm.NotFound, "payment_not_booked")
	ErrNotScreened = fsm.Reject(fsm.Conflict, "payment_not_screened")
	ErrTooMuch     = fsm.Reject(fsm.Conflict, "proof_too_large")
)

// EvidenceOf takes the id of a payout, a deposit, a line that has waited, a transaction or an entry of the chain.
func EvidenceOf(r store.Reader, id string) (Evidence, error) {
	e := Evidence{Payment: heightOf(r, id), Customers: []string{}}
	if e.Payment == 0 {
		return Evidence{}, ErrNotBooked
	}
	f := ledger.FactAt(r, e.Payment-1)
	cited, _ := ledgerchain.Member(f.Private, ledgerchain.CheckMember)
	check := personal.Parse[struct {
		Set     uint64   `json:"set"`
		Subject store.ID `json:"subject"`
	}](string(cited))
	if v, found := screening.VersionAt(r, check.Set); found {
		e.Entries = append(screening.Evidence(r, screening.Ref{ID: check.Subject, Kind: screening.Payment}, e.Payment), v.Height)
	}
	if s, _ := screening.SubjectOf(r, store.ID(id)); check.Set == 0 && s.Paid == e.Payment { // The bank has paid it in spite of its case.
		e.Customers = append(e.Customers, id)
		e.Entries = screening.Evidence(r, s.Ref, e.Payment)
	}
	for _, customer := range customersOf(r, &f) {
		e.Customers = append(e.Customers, string(customer))
		own := screening.Evidence(r, screening.Ref{ID: customer, Kind: screening.Customer}, e.Payment)
		if len(own) == 0 {
			e.Unchecked = append(e.Unchecked, string(customer))
		}
		e.Entries = append(e.Entries, own...)
	}
	slices.Sort(e.Entries)
	e.Entries = slices.Compact(e.Entries)
	switch {
	case len(e.Entries) == 0:
		return Evidence{}, ErrNotScreened
	case len(e.Entries) > MaxEvidence:
		return Evidence{}, ErrTooMuch
	}
	return e, nil
}

// heightOf returns 0 for what is unknown or not booked yet.
func heightOf(r store.Reader, id string) uint64 {
	if s, _ := screening.SubjectOf(r, store.ID(id)); s.Paid != 0 {
		return s.Paid
	}
	if m, found := ledger.Find(r, id); found {
		return m.Height
	}
	if f, found := ledger.FindEntry(r, id); found {
		return f.Entry.Index + 1
	}
	payout, found := payment.LedgerPayout(r, store.ID(id))
	if found {
		return ledger.HeightOf(payout.Transaction)
	}
	for _, name := range payment.BoundLedgers(r) {
		if l, err := book.FindLine(r, name, store.ID(id)); err == nil {
			return ledger.HeightOf(l.State.Transaction)
		}
	}
	for _, platform := range [...]string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ} {
		p, found := payment.Get(r, platform, store.ID(id))
		if found && (p.Direction != payment.Out || p.Status == payment.Settled) {
			return ledger.HeightOf(p.Transaction)
		}
	}
	return 0
}

func customersOf(r store.Reader, f *ledger.Fact) (customers []store.ID) {
	for _, leg := range f.Legs {
		a, _ := ledger.Get(r, leg.Account)
		customers = append(customers, book.PartiesAt(r, a.ID, f.Entry.Index+1)...)
		if _, isUser := identity.Get(r, a.Tenant, a.Owner); isUser {
			customers = append(customers, a.Owner)
		}
		if t, found := identity.Partner(r, identity.PlatformOf(r, a.Tenant), store.ID(a.Tenant)); found && screening.IsPartner(&t) {
			customers = append(customers, t.ID)
		}
	}
	slices.Sort(customers)
	return slices.Compact(customers)
}
