package ledger

import (
	"cmp"
	"iter"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/payee"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) payoutRoutes() []api.Route {
	return []api.Route{
		api.Post("/payouts", a.orderPayout, api.Spec{
			Summary: "Hold money, and have the bank pay it", Operation: "orderPayout",
			Description: "A repeat with the same reference and the same content returns 200 with the first payout. A payout needs a person's approval if it " +
				"takes the day's automatically approved payouts above the daily limit. Cancelled payouts count towards that limit too. " +
				"A payout also needs approval if it overdraws a revenue or equity account, because it might spend your customers' money.\n\n" +
				"A reference is unique across all of the ledger's bank accounts. A repeat may leave bankAccount out, also after the default has changed. " +
				"It gets reference_conflict if it names another bank account than the first request did, or than the payout has if that request named none.\n\n" +
				"After a restore, order each lost payout again with its old reference. It gets its old id, so it is not sent again if coffer payment resume has " +
				"found it in a sent file. It then stays with the bank account that sent it, whatever bankAccount says. " +
				"Its debit stays unmatched as payout_lost until it has been ordered again. If the amount or the payee's account differs " +
				"from the XML file that was sent, the order gets reference_conflict. Until coffer payment resume has run, do not use an old reference for a new " +
				"payout. No payout can be cancelled during that time.",
			Scope: book.Pay, Status: http.StatusCreated, Repeats: true, Rejections: book.OrderPayout.Rejects.And(payment.ErrPayeeCorrected),
		}),
		api.Post("/payouts/{id}/cancel", a.cancelPayout, api.Spec{
			Summary: "Take back a payout that is in no batch yet", Operation: "cancelPayout", Scope: book.Pay, Rejections: book.CancelPayout.Rejects,
		}),
		api.Get("/payouts/{id}", a.payout, api.Spec{
			Summary: "Show a payout", Operation: "getPayout", Rejections: fsm.Rejections{book.ErrNoBank, payment.ErrNoPayout},
		}),
		api.Get("/payouts", a.payouts, api.Spec{
			Summary: "List payouts, the oldest first", Operation: "listPayouts", Description: "metadata.NAME=value chooses by metadata.",
			Prefixed: metadataPrefix, Rejections: fsm.Rejections{book.ErrNoBank, book.ErrNoAccount, book.ErrUnknownBank},
		}),
	}
}

type payoutView struct {
	ID             store.ID      `json:"id"`
	Reference      string        `json:"reference"`
	Debit          string        `json:"debit"`
	BankAccount    string        `json:"bankAccount,omitempty" doc:"From which it leaves. Absent only in an event from before the upgrade from release 0.5 was finalized, where it is main"`
	Amount         ledger.Amount `json:"amount"`
	Currency       string        `json:"currency"`
	Payee          payoutPayee   `json:"payee"`
	Payer          *payee.Payer  `json:"payer,omitempty" doc:"Absent unless the order has named one"`
	Text           string        `json:"text"`
	Speed          string        `json:"speed" validate:"oneof=standard instant same_day"`
	Status         string        `json:"status" validate:"oneof=requested approved submitted settled cancelled failed returned" doc:"An approved payout stays out of files while its account is frozen, while exports leave it out, or after a restore has revived it. A submitted payout is approved again if it is stopped before the bank connection uploads it. A payout also fails if a statement shows its return before its debit, and then neither line gets a transaction"`
	Reason         *string       `json:"reason" doc:"Why it has failed or come back. It begins with the bank's code, if the bank has given one"`
	Hold           store.ID      `json:"holdId"`
	Transaction    *string       `json:"transactionId" doc:"That has settled it"`
	Return         *string       `json:"returnTransactionId" doc:"That has credited it back"`
	CreatedAt      api.Time      `json:"createdAt"`
	Metadata       api.JSON      `json:"metadata" validate:"object" values:"string"`
	Fee            *payoutFee    `json:"fee,omitempty" doc:"Absent unless the order has one"`
	FeeTransaction string        `json:"feeTransactionId,omitempty" doc:"That has booked the fee, when the payout settled"`
	FeeReturn      string        `json:"feeReturnTransactionId,omitempty" doc:"That has given the fee back, when the payout was returned"`
	payee.BankState
	LeftOut string `json:"leftOutReason,omitempty" doc:"While attention is left_out: why exports leave the payout out, as a sentence for people"`
}

// showPayout converts a payout for a response. It decrypts the payee and the reason with open.
func showPayout(p book.Payout, open func(sealed string) string) payoutView {
	s := &p.State
	to := personal.Parse[payment.BankAccount](open(s.Destination))
	to.Address = cmp.Or(personal.Parse[money.Address](open(s.Out.Address)), to.Address)
	view := payoutView{
		ID: s.ID, Reference: s.Out.Reference, Debit: p.Debit, Amount: s.Amount, Currency: s.Currency, Text: to.Note, Status: p.Status(),
		Payee: payeeOf(to), Payer: payee.PayerOf(to), Speed: payee.ShowSpeed(s.Out.Speed), BankState: payee.ShowBankState(s.BankState(), open),
		Hold: s.Out.Hold, Transaction: orNull(s.Transaction), Return: orNull(s.Out.ReturnTransaction), CreatedAt: api.Time(s.CreatedAt),
		Metadata: personal.Parse[texts](open(p.Texts)).shown(), BankAccount: payment.BankAccountOf(s.Tenant),
	}
	if fee := p.Fee; fee != nil {
		view.Fee = &payoutFee{Credit: fee.Terms.Credit, Amount: &fee.Terms.Amount}
		view.FeeTransaction = fee.Record.Transaction
		view.FeeReturn = fee.Record.ReturnTransaction
	}
	if cause := s.BankState().Omission; cause != "" {
		view.LeftOut = "The payout " + cause + "."
	}
	if s.Reason != payment.Cancelled {
		view.Reason = orNull(open(s.Reason))
	}
	return view
}

type payoutID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

func (a *area) cancelPayout(c *api.Call, in payoutID) (payoutView, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return payoutView{}, err
	}
	p, err := book.CancelPayout.Submit(c, a.Proposer, book.OfPayout{ID: in.ID})
	if err != nil {
		return payoutView{}, err
	}
	p.Texts, err = a.textsOfPayout(c, &p)
	return showPayout(p, key.Text), err
}

func (a *area) payout(c *api.Call, in payoutID) (out payoutView, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		p, err := book.FindPayout(v, l.Name, in.ID)
		if err == nil {
			out = showPayout(p, a.Personal.In(v).Text)
		}
		return err
	})
	return out, err
}

type payoutsRequest struct {
	Debit     string            `query:"debit" validate:"max=200" doc:"The account from which they are paid"`
	Reference string            `query:"reference" validate:"max=200"`
	Status    string            `query:"status" validate:"omitempty,oneof=requested approved submitted settled cancelled failed returned"`
	Attention payment.Attention `query:"attention" validate:"omitempty,oneof=in_doubt name_check restored left_out"`
	atBankAccount
	ordered
	paging
}

type payoutList struct {
	Items []payoutView `json:"items"`
	Next  api.Cursor   `json:"nextCursor,omitzero"`
}

// candidates iterates over the payouts that may match the request, using the most selective index that applies. The caller
// still has to filter them with fits.
func (r *payoutsRequest) candidates(v *store.View, l book.Ledger, account store.ID, tags []store.Bytes16) iter.Seq2[store.Cursor, payment.Payment] {
	switch {
	case len(tags) > 0:
		return book.TaggedPayouts(r.order(), v, l, tags, r.Cursor.Store())
	case r.Reference != "":
		return func(yield func(store.Cursor, payment.Payment) bool) {
			p, found := payment.GetInLedger(v, l.Name, payment.PayoutID(v, l.Name, r.Reference))
			if found && len(r.Cursor) == 0 { // A single payout is always on the first page.
				yield(nil, p)
			}
		}
	case account != "":
		return payment.PayoutsOfAccount(r.order(), v, l.Name, account, r.Cursor.Store())
	case r.Attention == payment.Restored, r.Attention == payment.IsLeftOut:
		return r.withStatus(v, l, payment.Approved)
	case r.Attention != "":
		return r.withStatus(v, l, payment.Submitted)
	case r.Status == payment.Cancelled:
		return r.withStatus(v, l, payment.Failed)
	}
	return r.withStatus(v, l, payment.Status(r.Status))
}

// withStatus iterates over the payouts in a status, at the bank account that the request names or else at all of them.
func (r *payoutsRequest) withStatus(v *store.View, l book.Ledger, status payment.Status) iter.Seq2[store.Cursor, payment.Payment] {
	if r.BankAccount == "" {
		return payment.LedgerPayoutsIn(r.order(), v, l.Name, status, r.Cursor.Store())
	}
	return payment.PayoutsIn(r.order(), v, payment.TenantOf(l.Name, r.BankAccount), status, r.Cursor.Store())
}

func (r *payoutsRequest) fits(p *book.Payout) bool {
	switch {
	case r.Debit != "" && p.Debit != r.Debit,
		r.Reference != "" && p.State.Out.Reference != r.Reference,
		r.BankAccount != "" && payment.BankAccountOf(p.State.Tenant) != r.BankAccount,
		r.Attention != "" && p.State.Attention() != r.Attention,
		r.Status != "" && p.Status() != r.Status:
		return false
	}
	return true
}

func (a *area) payouts(c *api.Call, in payoutsRequest) (out payoutList, err error) {
	tags, err := a.wantedTags(c, books.OfHolds)
	if err != nil {
		return out, err
	}
	err = readBound(c, func(v *store.View, l book.Ledger) (err error) {
		var account ledger.Account
		if in.Debit != "" {
			account, err = find(v, l, "debit", in.Debit)
		}
		if err := cmp.Or(err, in.checkKnown(v, l)); err != nil {
			return err
		}
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, in.candidates(v, l, account.ID, tags), storeCursor, func(p payment.Payment) (payoutView, bool) {
			if !p.OfLedger() {
				return payoutView{}, false
			}
			described := book.DescribePayout(v, p)
			return showPayout(described, people.Text), in.fits(&described)
		})
		return nil
	})
	return out, err
}
