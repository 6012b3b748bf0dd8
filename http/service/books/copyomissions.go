package books

import (
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

// CopyOmissions tells an operator what a ledger has and its copy lacks, and what to do about each. None of it frees money,
// because the copy is refused for whatever would.
func CopyOmissions(r store.Reader, l book.Ledger, now store.Time) []string {
	all := []string{
		"the copy lacks whatever happens from now on, so stop the application first. Transactions and holds get new ids, and keep their references",
		"the copy has no API keys, webhooks, events, idempotency keys or holds that have ended, and does not say who booked a transaction, " +
			"when, or for which hold. Keep this ledger for audits, and send the new one no retry of a request that has no reference",
	}
	if l.Zone != "" && l.Zone != "UTC" {
		all = append(all, "create the new ledger with --timezone "+l.Zone+", which cannot be changed later")
	}
	if len(book.BanksOf(r, l.Name)) > 0 {
		all = append(all, "the copy has no bank accounts, statement lines, past payouts, deposit references or virtual account numbers. "+
			"Resolve the unmatched lines here. Then bind the new ledger, and give payers its references")
	}
	if screening.On(r) {
		all = append(all, "the copy has no parties, screenings or cases. Send each party to the new ledger before its accounts are used, or nobody screens them")
	}
	if pending := clerk.BookingThrough(r, now, l.Name, ledger.LastDay); len(pending) > 0 {
		all = append(all, "the copy lacks what these pending requests would book: "+pending.String()+". Decide them, and copy again")
	}
	return all
}
