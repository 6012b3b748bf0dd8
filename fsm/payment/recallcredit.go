package payment

import (
	"cmp"
	"iter"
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

// NoteCredited records which accounts a ledger's transaction has credited for this line, so that a later recall can find
// them without reading the archive. Call it before Posted, which stores the row.
func (u *Unmatched) NoteCredited(ctx *fsm.Context, transaction string) {
	if u.Debit || legacyTracksNoRecalls(ctx) {
		return
	}
	for _, leg := range ledger.FactAt(ctx, ledger.HeightOf(transaction)-1).Legs {
		if leg.Net > 0 {
			u.Credited = append(u.Credited, Portion{leg.Account, leg.Net})
		}
	}
}

// NoteAssigned records that staff have moved money of a deposit from suspense to a wallet, or back to suspense if the amount
// is negative. A recall of the deposit uses this record to withhold the money in the right wallet.
func (p Payment) NoteAssigned(ctx *fsm.Context, wallet store.ID, amount ledger.Amount) {
	if p.Direction != In || legacyTracksNoRecalls(ctx) {
		return
	}
	var assigned []Portion
	for _, portion := range p.In.Assigned {
		if portion.Account == wallet {
			amount += portion.Amount
		} else {
			assigned = append(assigned, portion)
		}
	}
	if amount > 0 {
		assigned = append(assigned, Portion{wallet, amount})
	}
	p.In.Assigned = assigned
	payments.Put(ctx, p)
	FollowRecalls(ctx, p.holder(), p.External)
}

// portions returns the accounts that have received a credit, each with its amount. It is empty if the credit is unmatched,
// or if no customer has received it.
func (l *Line) portions(r store.Reader) []Portion {
	id := externalOf(l.Tenant, Bank, l.External)
	u, _ := unmatched.Get(r, id)
	p, _, isPayment := booked(r, id)
	switch {
	case len(u.Credited) > 0:
		return u.Credited
	case len(p.In.Assigned) > 0:
		return p.In.Assigned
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

var linesByEndToEnd = store.AddIndex(lines, "end_to_end", func(l *Line) (numbered, bool) {
	return lineAt(l.Tenant, l.EndToEnd), l.EndToEnd != 0
}).Since(5)

// findCredits returns the ids of the credits that a recall may take back. There may be several, because banks and payers
// reuse ids, and a wrong guess would let the recalled money be spent. The result isSpare reports that earlier recalls have
// already taken back everything that was credited under the recall's id.
func (l *Line) findCredits(r store.Reader) (credits []string, isSpare bool) {
	for _, kin := range l.linesWithItsIDs(r) {
		fitting := slices.DeleteFunc(slices.Clone(kin), func(c Line) bool { return !l.mayRecall(&c) })
		if len(fitting) == 0 {
			continue
		}
		mayBeCut := legacyCutsRecallSearch(r) && len(kin) >= maxUndone
		if !mayBeCut && l.leftBefore(r, kin) <= 0 {
			return nil, true
		}
		fitting = prefer(fitting, func(c Line) bool { return l.Names != 0 && c.Names == l.Names })
		if !legacyIgnoresTxIDAmongCredits(r) {
			fitting = prefer(fitting, func(c Line) bool { return l.TxID != 0 && c.TxID == l.TxID })
		}
		fitting = prefer(fitting, func(c Line) bool { return l.EndToEnd != 0 && c.EndToEnd == l.EndToEnd })
		fitting = prefer(fitting, func(c Line) bool { return l.Party != 0 && c.Party == l.Party })
		fitting = prefer(fitting, func(c Line) bool { return c.Amount == -l.Amount })
		slices.SortFunc(fitting, func(a, b Line) int { return cmp.Compare(b.Number, a.Number) })
		if legacyCutsRecallSearch(r) {
			fitting = fitting[:min(len(fitting), legacyMaxRecalled)]
		}
		for _, credit := range fitting {
			credits = append(credits, credit.External)
		}
		break
	}
	return credits, false
}

// overdrawsFunding reports whether the line is a recall on a platform with settlement balances, and earlier recalls have
// already taken back everything that was credited under its id. Without this check, the partner's reference alone would get
// the line debited from that partner.
func (l *Line) overdrawsFunding(r store.Reader) bool {
	if l.Amount >= 0 || len(Currencies(l.Tenant)) == 0 || ledger.LegacyAllowsSpendingRecalls(r) {
		return false
	}
	_, isSpare := l.findCredits(r)
	return isSpare
}

// prefer returns the lines that fit, or all if none does.
func prefer(all []Line, fits func(Line) bool) []Line {
	if !slices.ContainsFunc(all, fits) {
		return all
	}
	return slices.DeleteFunc(all, func(l Line) bool { return !fits(l) })
}

// mayRecall reports whether the debit l may be the recall of a credit, judging by amount, currency and day. A recall may
// take back only a part of the credit, or exceed it by the bank's charges.
func (l *Line) mayRecall(credit *Line) bool {
	hasOwnMoney := credit.Amount > 0 && (credit.Parts == 0 || credit.Whole)
	covers := -l.Amount-credit.Amount <= MaxCharges(credit.Amount)
	return hasOwnMoney && covers && credit.Currency == l.Currency && credit.stated() <= l.Day
}

// leftBefore returns how much of the credits in kin was left to take back before the recall l: their sum, less the earlier
// recalls in kin for which followsRecall is true.
func (l *Line) leftBefore(r store.Reader, kin []Line) (left ledger.Amount) {
	for _, other := range kin {
		if other.Amount > 0 || l.followsRecall(r, &other) {
			left = left.PlusCapped(other.Amount)
		}
	}
	return left
}

// followsRecall reports whether other is a recall that was recorded before l, and is neither split into parts, nor a
// suspected duplicate, nor dismissed.
func (l *Line) followsRecall(r store.Reader, other *Line) bool {
	if !other.Reversal || other.Number >= l.Number || other.Parts != 0 {
		return false
	}
	u, _ := FindUnmatched(r, l.Tenant, Bank, other.External)
	return u.Reason != Doubtful && !u.isDismissed()
}

func (u *Unmatched) isDismissed() bool {
	return !u.Waits() && cmp.Or(u.Cleared, AsDismissed) == AsDismissed
}

// isUndone reports whether the bank has reversed the recall l with a later credit, and staff have dismissed that credit.
func (l *Line) isUndone(r store.Reader) bool {
	return slices.ContainsFunc(slices.Concat(l.linesWithItsIDs(r)...), func(other Line) bool {
		u, _ := FindUnmatched(r, l.Tenant, Bank, other.External)
		return other.Reversal && other.Amount == -l.Amount && other.Number > l.Number && u.isDismissed()
	})
}

// linesWithItsIDs returns, for each id of the line, all lines that share that id. The most reliable id comes first: the
// UETR, then the bank's references, the TxID and the end-to-end id.
func (l *Line) linesWithItsIDs(r store.Reader) (byID [][]Line) {
	if legacyCutsRecallSearch(r) {
		return l.legacyLinesWithItsIDs(r)
	}
	for _, c := range l.opposites() {
		byID = append(byID, allLines(c.indexOfID().Scan(r, c.key().First, nil)))
	}
	byID = append(byID, allLines(LinesOfTxID(r, l.Tenant, l.TxID)))
	if linesByEndToEnd.Ready(r) {
		byID = append(byID, allLines(linesByEndToEnd.Scan(r, lineAt(l.Tenant, l.EndToEnd), nil)))
	}
	return byID
}

// indexOfID returns the index in which to look up a clue: by UETR if the clue has one, and otherwise by reference.
func (c Clue) indexOfID() *store.Index[numbered, Line, cluedOn] {
	if c.UETR != 0 {
		return linesByUETR
	}
	return linesByReference
}

// allLines collects the rows into a slice. It drops Details, the largest field of a line, to save memory.
func allLines(rows iter.Seq2[store.Cursor, Line]) (all []Line) {
	for _, l := range rows {
		l.Details = ""
		all = append(all, l)
	}
	return all
}
