package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// An unmatched debit may be a recall even though the bank has not marked it as a reversal; a CSV file never has that mark.
// Such a debit is treated as a recall if it has the pay-in reference of a credit and roughly its amount. The money is then
// only withheld, and staff may still dismiss the line.

// mayBeUnmarkedRecall reports whether an unmatched debit without a reversal mark should be tracked as a possible recall. It
// does not look for the credit, which may arrive in a later file.
func (l *Line) mayBeUnmarkedRecall(ctx *fsm.Context) bool {
	// A debit with a partner's reference is usually the partner's withdrawal. Withholding the money would keep staff from
	// entering that withdrawal.
	holdsPartnersMoney := len(Currencies(l.Tenant)) > 0
	if l.Names == 0 || l.IsOwnTransfer() || holdsPartnersMoney || legacyIgnoresUnmarkedRecalls(ctx) {
		return false
	}
	u, _ := FindUnmatched(ctx, l.Tenant, Bank, l.External)
	return u.Payment == "" && u.Reference != "" && u.Waits()
}

// findUnmarkedCredit returns the id of the latest credit with the pay-in reference and the amount of a debit, or none.
// A credit of the last LateEntryDays days also counts if the debit has charges on top, or takes at least half of it.
// A smaller debit is probably the bank's charge for that credit.
func (l *Line) findUnmarkedCredit(r store.Reader) []string {
	credits := Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: -l.Amount}
	for _, credit := range linesByAmount.ScanIn(store.Descending, r, credits.key(), nil) {
		if l.mayTakeBackUnmarked(r, &credit) {
			return []string{credit.External}
		}
	}
	for age := range LateEntryDays + 1 {
		for _, credit := range LinesNaming(r, l.Tenant, l.Names, l.Day.Plus(-age)) {
			if -l.Amount >= credit.Amount/2 && l.mayTakeBackUnmarked(r, &credit) {
				return []string{credit.External}
			}
		}
	}
	return nil
}

func (l *Line) mayTakeBackUnmarked(r store.Reader, credit *Line) bool {
	if credit.Names != l.Names || credit.Reversal || !l.mayRecall(credit) {
		return false
	}
	u, isSetAside := FindUnmatched(r, l.Tenant, Bank, credit.External)
	return !isSetAside || !u.isDismissed()
}
