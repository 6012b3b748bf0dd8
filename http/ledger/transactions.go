package ledger

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) transactionRoutes() []api.Route {
	return []api.Route{
		api.Get("/transactions", a.transactions, api.Spec{
			Summary: "List transactions by value date, then in the order of booking", Operation: "listTransactions",
			Description: "metadata.NAME=value chooses by metadata.", Prefixed: metadataPrefix, Rejections: fsm.Rejections{book.ErrNoAccount, ledger.ErrNotReady},
		}),
		api.Get("/transactions/{id}", a.transaction, api.Spec{Summary: "Show a transaction", Operation: "getTransaction", Rejections: fsm.Rejections{book.ErrNoTransaction}}),
		a.transactionMetadataRoute(),
		api.Get("/transactions/{id}/receipt", a.receipt, api.Spec{
			Summary: "Get the proof of a transaction that coffer verify receipt checks offline", Operation: "getReceipt",
			Description: "The request takes up to ten seconds if no signed checkpoint covers the transaction yet. A receipt names accounts by their id, " +
				"and has neither description nor metadata. If the transaction has several currencies, the receipt's amountCents is 0.",
			Media: []string{"text/plain"}, Follows: true,
			Rejections: fsm.Rejections{book.ErrNoTransaction, books.ErrPending},
		}),
	}
}

type transactionView struct {
	ID          string    `json:"id"`
	Reference   *string   `json:"reference"`
	Date        string    `json:"date" format:"date"`
	Description string    `json:"description" doc:"For a statement line or a payout, its party and text unless a description was given. In a built-in ledger the kind of the entry"`
	Metadata    api.JSON  `json:"metadata" validate:"object" values:"string"`
	Postings    []posting `json:"postings"`
	Balances    api.JSON  `json:"balances" validate:"object" values:"integer" doc:"By account, as this booking has left them. Empty in a built-in ledger"`
	Entry       string    `json:"entry" doc:"The id of its entry in the hash chain"`
	CreatedAt   api.Time  `json:"createdAt"`
	Reverses    string    `json:"reverses,omitempty" doc:"The transaction that it reverses or refunds"`
	ReversedBy  string    `json:"reversedBy,omitempty" doc:"Its reversal, or the refund that has left nothing of it"`
	Refunds     []string  `json:"refunds,omitzero" doc:"The ids of its refunds or of its reversal, the oldest first"`
	Refundable  []posting `json:"refundable,omitzero" doc:"While it is refunded in part: the postings that would give back the rest"`
	Line        store.ID  `json:"lineId,omitzero" doc:"The statement line for which it was posted, unless it has payoutId"`
	Payout      store.ID  `json:"payoutId,omitzero" doc:"The payout that it settles or returns, or whose fee it books or gives back"`
	Hold        store.ID  `json:"holdId,omitempty" doc:"The hold that it captures"`
	Force       bool      `json:"force,omitzero" doc:"It was booked past limits and freezes"`
	Screening   store.ID  `json:"screening,omitempty" doc:"The screening that was clear when it was booked"`
}

func showTransaction(t *book.Transaction, decrypted texts) transactionView {
	view := transactionView{
		ID: t.ID, Reference: orNull(t.Reference), Date: t.Day.String(), Description: cmp.Or(t.Kind, decrypted.Description), Metadata: decrypted.shown(),
		Postings: showPostings(t.Postings), Entry: t.Entry, CreatedAt: api.Time(t.At), Reverses: t.Reverses, ReversedBy: t.ReversedBy, Hold: t.Hold,
		Force: t.Forced, Screening: t.Screening, Refunds: t.Refunds,
	}
	if len(t.Refundable) > 0 {
		view.Refundable = showPostings(t.Refundable)
	}
	balances := append(make([]byte, 0, 64), '{')
	for i, b := range t.Balances {
		if i > 0 {
			balances = append(balances, ',')
		}
		balances = strconv.AppendInt(append(binding.AppendText(balances, b.Account), ':'), int64(b.Amount), 10)
	}
	view.Balances = append(balances, '}')
	return view
}

// showBooked is like showTransaction for a stored transaction. It adds the statement line or the payout for which the
// transaction was posted.
func showBooked(v *store.View, t book.Transaction, people *personal.Reader) transactionView {
	view := showTransaction(&t, textsOf(people)(t.Texts))
	origin := books.OriginOf(v, people, &t)
	view.Description = cmp.Or(view.Description, origin.Description)
	view.Line = origin.Line
	view.Payout = origin.Payout
	return view
}

type transactionID struct {
	ID string `path:"id" validate:"max=200"`
}

func (a *area) transaction(c *api.Call, in transactionID) (out transactionView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		f, err := book.FindEntry(v, l.Name, in.ID)
		if err == nil {
			out = showBooked(v, book.TransactionOf(v, &f), a.Personal.In(v))
		}
		return err
	})
	return out, err
}

type transactionsRequest struct {
	Account   string `query:"account" validate:"max=200" doc:"On which they have a line"`
	Reference string `query:"reference" validate:"max=200"`
	period
	ordered
	paging
}

type transactionList struct {
	Items []transactionView `json:"items"`
	Next  api.Cursor        `json:"nextCursor,omitzero"`
}

func (a *area) transactions(c *api.Call, in transactionsRequest) (out transactionList, err error) {
	span, errCursor := in.span(in.period, in.order())
	tags, errTags := a.wantedTags(c, books.OfTransactions)
	if err := cmp.Or(errCursor, errTags); err != nil {
		return out, err
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		want := book.Filter{Ledger: l.Name, Reference: in.Reference, Tags: tags, Span: span}
		if in.Account != "" {
			account, err := find(v, l, "account", in.Account)
			if want.Account = &account; err != nil {
				return err
			}
		}
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, book.Search(v, want), positionCursor, func(f *ledger.Fact) (transactionView, bool) {
			if f == nil {
				return transactionView{}, false
			}
			return showBooked(v, book.TransactionOf(v, f), people), true
		})
		return nil
	})
	return out, err
}

const receiptMedia = "text/plain; charset=utf-8"

type receiptRequest struct {
	transactionID
	Witnesses int `query:"witnesses" validate:"min=0,max=16" doc:"Cosignatures that the checkpoint needs"`
}

func (a *area) receipt(c *api.Call, in receiptRequest) (api.Content, error) {
	var index uint64
	err := read(c, func(v *store.View, l book.Ledger) error {
		f, err := book.FindEntry(v, l.Name, in.ID)
		index = f.Entry.Index
		return err
	})
	if err != nil {
		return api.Content{}, err
	}
	text, err := a.prover.Receipt(c, in.Witnesses, func(*store.View) uint64 { return index + 1 })
	return api.Content{Media: receiptMedia, Body: text}, err
}
