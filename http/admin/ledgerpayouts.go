package admin

import (
	"cmp"
	"fmt"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

func (a *area) ledgerPayoutRoutes() []api.Route {
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Rejections: rejections.And(payment.ErrPaused, payment.ErrNoRestore), Words: decisionCodes}
	}
	return []api.Route{
		api.Post("/payouts/approve", a.decidePayout(book.ApprovePayout), spec("Let a ledger's payout above the daily limit, or a revived payout, go to the bank", book.ApprovePayout.Rejects)),
		api.Post("/payouts/reject", a.decidePayout(book.RejectPayout), spec("Cancel a ledger's payout that is in no batch yet, or a revived payout", book.RejectPayout.Rejects)),
		api.Post("/payouts/approve-restored", a.confirmAllRevived, api.Spec{
			Summary: "Let the payouts that a restore has revived go to the bank", Auth: api.Require(operator),
			Rejections: payment.DecideRevived.Rejects, Words: revivalCodes,
		}),
		api.Post("/payments/reference", a.enterReference, api.Spec{
			Summary: "Enter a pay-in reference again that a restore has lost", Auth: api.Require(operator),
			Rejections: payment.EnterReference.Rejects, Words: referenceCodes,
		}),
	}
}

var decisionCodes = api.Codes{
	payment.ErrPaused.Code:      revivalCodes[payment.ErrPaused.Code],
	payment.ErrNoPayout.Code:    {Message: "No ledger has a payout with this id. To see the payouts that are pending approval, run coffer payment waiting. Payouts of the payment APIs are approved in the console."},
	payment.ErrPayoutState.Code: {Message: "The payout cannot be approved or rejected in its current state. To see the payouts that need a decision, run coffer payment waiting."},
	ledger.ErrFrozen.Code:       {Message: "The payout is held for screening, or its account is frozen. Decide the screening case or unfreeze the account first."},
}

// payoutApprovalCodes holds the messages for errors that can occur when a second operator approves a request about a payout or
// a pay-in reference. It leaves out payment.ErrPayoutState, because approval.ErrDecided has the same code and would get the
// wrong message.
var payoutApprovalCodes = api.Codes{
	payment.ErrNoPayee.Code:          referenceCodes[payment.ErrNoPayee.Code],
	payment.ErrReferenceRefused.Code: referenceCodes[payment.ErrReferenceRefused.Code],
	payment.ErrNoPayout.Code:         decisionCodes[payment.ErrNoPayout.Code],
	ledger.ErrFrozen.Code:            decisionCodes[ledger.ErrFrozen.Code],
}

// DecidedPayout is a ledger's payout after an operator's decision.
type DecidedPayout struct {
	ID       store.ID      `json:"id"`
	Status   string        `json:"status"`
	Amount   ledger.Amount `json:"amount"`
	Currency string        `json:"currency"`
}

func (a *area) decidePayout(command fsm.Command[book.OfPayout, book.Payout]) func(*api.Call, decision) (DecidedPayout, error) {
	return func(c *api.Call, in decision) (DecidedPayout, error) {
		revived, err := a.decideIfRevived(c, in.ID, command.Name == book.RejectPayout.Name)
		if err != nil || revived.ID != "" {
			return revived, err
		}
		p, err := command.Submit(c, a.Proposer, book.OfPayout{ID: in.ID})
		return DecidedPayout{ID: p.State.ID, Status: p.Status(), Amount: p.State.Amount, Currency: p.State.Currency}, err
	}
}

// addPayouts appends payouts that need an operator's decision to the list, at most payment.MaxBatch of them. If there are more,
// it adds the sentence more to w.More.
func (w *WaitingLines) addPayouts(v *store.View, people *personal.Reader, payouts iter.Seq2[store.Cursor, payment.Payment], more string) {
	count := 0
	for _, p := range payouts {
		if count == payment.MaxBatch {
			w.More = append(w.More, more)
			return
		}
		count++
		to := bankexport.PayeeOf(v, people, &p)
		if warning := uncoveredWarning(v, &p); warning != "" {
			to.Note = strings.TrimSuffix(warning+"; "+to.Note, "; ")
		}
		sum := Waiting{Reference: p.Out.Reference, Amount: -p.Amount, Currency: p.Currency, Reason: cmp.Or(string(p.Attention()), string(p.Status)), Payment: p.ID}
		w.Lines = append(w.Lines, WaitingLine{Waiting: sum, ID: p.ID, Rail: p.Rail, Since: api.Time(p.CreatedAt), Name: to.Owner + ", " + to.Number, Text: to.Note})
	}
}

// addRequestedPayouts appends the tenant's payouts that need an operator's decision. If the tenant is a ledger, its oldest
// payouts that need an approval come first. Then, for any kind of tenant, come the payouts that a restore has revived, which
// the route /payouts/approve-restored would release.
func (w *WaitingLines) addRequestedPayouts(v *store.View, people *personal.Reader, tenant string) {
	if payment.IsBound(v, tenant) {
		requested := payment.PayoutsIn(store.Ascending, v, tenant, payment.Requested, nil)
		w.addPayouts(v, people, requested, "More payouts need an approval. Decide those that are listed to see the rest.")
	}
	w.addPayouts(v, people, payment.RevivedPayouts(v, tenant), "More payouts from the restored backup need an approval. Decide those that are listed to see the rest.")
}

// describeApproval describes a ledger's payout for the second operator who is asked to approve it.
func describeApproval(v *store.View, people *personal.Reader, c book.OfPayout) string {
	p, _ := payment.LedgerPayout(v, c.ID)
	to := personal.Value[payment.BankAccount](people, p.Destination)
	text := fmt.Sprintf("pay %s %s from %s of the ledger %s to %q, %s (%s)",
		money.Format(p.Amount, p.Currency), p.Currency, ledger.NameOf(v, p.Wallet), p.Ledger(), to.Owner, to.Number, p.ID)
	if payment.HasSeveralAccounts(v, p.Tenant) {
		text += " out of the bank account " + payment.BankAccountOf(p.Tenant)
	}
	if to.Payer.Name != "" {
		text += fmt.Sprintf(" on behalf of %q", to.Payer.Name)
	}
	if warning := uncoveredWarning(v, &p); warning != "" {
		text += "; " + warning
	}
	return text
}

// uncoveredWarning returns a warning if a payout still needs its approval and would overdraw a revenue or equity account.
// Otherwise it returns an empty string.
func uncoveredWarning(v *store.View, p *payment.Payment) string {
	lacking := book.Uncovered(v, p)
	if lacking == 0 || p.Status != payment.Requested {
		return ""
	}
	return fmt.Sprintf("together with the other open payouts, this payout overdraws %s by %s %s, so that part may be paid with customers' money", ledger.NameOf(v, p.Wallet), money.Format(lacking, p.Currency), p.Currency)
}
