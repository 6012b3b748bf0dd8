package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Portion is the part of a credit that one account has got.
type Portion struct {
	Account store.ID      `cbor:"1,keyasint"`
	Amount  ledger.Amount `cbor:"2,keyasint"`
}

// NoteCredited comes before Posted. It keeps where a ledger's credit has gone, so that its recall needs no archive.
func (u *Unmatched) NoteCredited(ctx *fsm.Context, transaction string) {
	if u.Debit || ctx.Version < 5 {
		return
	}
	for _, leg := range ledger.FactAt(ctx, ledger.HeightOf(transaction)-1).Legs {
		if leg.Net > 0 {
			u.Credited = append(u.Credited, Portion{leg.Account, leg.Net})
		}
	}
}

// portions says where a credit has gone. There are none for one that waits, or that no customer has got.
func (l *Line) portions(r store.Reader) []Portion {
	id := externalOf(l.Tenant, Bank, l.External)
	u, _ := unmatched.Get(r, id)
	p, _, isPayment := booked(r, id)
	switch {
	case len(u.Credited) > 0:
		return u.Credited
	case isPayment && p.Status != Reversed:
		return []Portion{{p.Wallet, l.Amount}}
	case u.Reason == Attached:
		p, _ = payments.Get(r, u.Payment)
		return []Portion{{p.Wallet, l.Amount}}
	case u.Cleared == AsPosted:
		return []Portion{{HolderOfReference(r, l.Tenant, u.Reference), l.Amount}}
	}
	return nil
}

var creditsByEndToEnd = store.AddIndex(lines, "end_to_end", func(l *Line) (numbered, bool) {
	return lineAt(l.Tenant, l.EndToEnd), l.EndToEnd != 0 && l.Amount > 0
}).Since(5)

// findCredit returns the credit that a recall takes back. Banks and payers use ids again, so among those with one id it
// takes the latest of the recall's amount, and a larger one only if there is no other.
func (l *Line) findCredit(r store.Reader) (credit Line, found bool) {
	if credit, found = l.recalledCredit(r); found {
		return credit, true
	}
	for _, kin := range l.linesWithItsIDs(r) {
		kin = slices.DeleteFunc(kin, func(c Line) bool { return !l.mayRecall(r, &c) })
		if at := slices.IndexFunc(kin, func(c Line) bool { return c.Amount == -l.Amount }); at >= 0 {
			return kin[at], true
		}
		if len(kin) == 1 {
			return kin[0], true
		}
	}
	return Line{}, false
}

func (l *Line) mayRecall(r store.Reader, credit *Line) bool {
	u, _ := FindUnmatched(r, l.Tenant, Bank, credit.External)
	mayBeRepeat := u.Reason == Doubtful && len(credit.portions(r)) == 0
	hasOwnMoney := credit.Parts == 0 || credit.Whole
	hasOtherPayer := l.Party != 0 && credit.Party != 0 && l.Party != credit.Party
	covers := credit.Currency == l.Currency && credit.Amount >= -l.Amount && credit.stated() <= l.Day
	return covers && hasOwnMoney && !hasOtherPayer && !mayBeRepeat
}

// linesWithItsIDs returns up to maxUndone lines for each id of a line, the most telling id first.
func (l *Line) linesWithItsIDs(r store.Reader) (byID [][]Line) {
	for _, c := range l.opposites() {
		var kin []Line
		for number := range LinesOfAnyAmount(r, c) {
			other, _ := LineAt(r, l.Tenant, number)
			if kin = append(kin, other); len(kin) == maxUndone {
				break
			}
		}
		byID = append(byID, kin)
	}
	kin, _ := store.Collect(LinesOfTxID(r, l.Tenant, l.TxID), maxUndone)
	byID = append(byID, kin)
	if creditsByEndToEnd.Ready(r) {
		kin, _ = store.Collect(creditsByEndToEnd.ScanIn(store.Descending, r, lineAt(l.Tenant, l.EndToEnd), nil), maxUndone)
		byID = append(byID, kin)
	}
	return byID
}

// recalledCredit returns the latest credit that has the UETR or a reference of a recall.
func (l *Line) recalledCredit(r store.Reader) (credit Line, found bool) {
	for _, c := range l.opposites() {
		for earlier := range Lines(r, c, 0, l.Day) {
			credit, found = earlier, true
		}
		if found {
			break
		}
	}
	return credit, found
}
