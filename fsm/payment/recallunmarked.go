package payment

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// openUnmarkedRecall treats a waiting debit as a recall although the bank has not marked it as one, which a CSV file
// never does. That needs the pay-in reference and the amount of an earlier credit. The money is only withheld,
// and staff may dismiss the line.
func (l *Line) openUnmarkedRecall(ctx *fsm.Context) {
	// A debit with a partner's reference is usually a withdrawal, whose entry needs the money to be free.
	holdsPartnersMoney := len(Currencies(l.Tenant)) > 0
	if l.Names == 0 || holdsPartnersMoney || !settings.UnmarkedRecallsWithhold.On(ctx) {
		return
	}
	u, _ := FindUnmatched(ctx, l.Tenant, Bank, l.External)
	if u.Payment != "" || u.Reference == "" || !u.Waits() {
		return
	}
	credit, found := l.latestCreditWithItsNames(ctx)
	if found {
		openRecall{Tenant: l.Tenant, External: l.External, Credits: []string{credit.External}}.follow(ctx)
	}
}

func (l *Line) latestCreditWithItsNames(r store.Reader) (Line, bool) {
	credits := Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: -l.Amount}
	for _, credit := range linesByAmount.ScanIn(store.Descending, r, credits.key(), nil) {
		if credit.Names == l.Names && !credit.Reversal && l.mayRecall(&credit) && len(credit.portions(r)) > 0 {
			return credit, true
		}
	}
	return Line{}, false
}
