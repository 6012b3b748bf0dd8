package ledger

import (
	"cmp"
	"net/http"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
)

func (a *area) postingRoutes() []api.Route {
	return []api.Route{
		api.Post("/transactions", a.post, api.Spec{
			Summary: "Book up to 128 postings, all or none", Operation: "postTransaction",
			Description: "A repeat with the same reference and the same content returns 200 with the first transaction. Limits and assertions are checked " +
				"against today's balances after the whole transaction, whatever its date.",
			Status: http.StatusCreated, Repeats: true, Rejections: book.Post.Rejects,
		}),
		api.Post("/transactions/batch", a.postBatch, api.Spec{
			Summary: "Book up to 8,190 transactions in their order", Operation: "postBatch",
			Description: "Each transaction gets a result of its own. An atomic batch books all transactions, or books none and returns the first refusal with " +
				"its index. One malformed transaction, such as one without an amount or with a refused null, makes Coffer refuse the whole batch, atomic " +
				"or not.",
			Rejections: book.PostBatch.Rejects,
		}),
		api.Post("/transactions/{id}/reverse", a.reverse, api.Spec{
			Summary: "Refund a part of a transaction, or reverse all that is left of it", Operation: "reverseTransaction",
			Description: "With postings, only those are given back. Without postings, all that earlier refunds have left is given back. Refunds never add " +
				"up to more than the original. A repeat with the same reference and the same content returns 200 with the first refund. Reversing a " +
				"refund charges its money again, but does not make that money refundable again.",
			Status: http.StatusCreated, Repeats: true, Rejections: book.Reverse.Rejects,
		}),
	}
}

type posting struct {
	Debit  string         `json:"debit" required:"true"`
	Credit string         `json:"credit" required:"true"`
	Amount *ledger.Amount `json:"amount" required:"true" nullable:"false" doc:"Minor units, up to 2^53-1. In a list of postings, one with 0 is left out, provided that another one moves money"`
	UpTo   bool           `json:"upTo,omitzero" doc:"In a new transaction: books as much of the amount as both accounts allow after the earlier postings. If they allow nothing, the posting is left out. If all postings are left out, the error is insufficient_funds, even if the cause is a ceiling or a freeze. With force it can take from a frozen account, but no more than without the freeze. It lowers no posting of a transaction with several currencies, which gets insufficient_funds with the cause exchange instead"`
}

// Check requires two different account names and an amount in range. It does not use the validator's
// tags, because a batch has thousands of postings.
func (p *posting) Check() *api.Violation {
	switch wrong := cmp.Or(checkName("debit", p.Debit), checkName("credit", p.Credit)); {
	case wrong != nil:
		return wrong
	case p.Debit == p.Credit:
		return &api.Violation{Field: "credit", Reason: "must be a different account from debit"}
	case p.Amount == nil || *p.Amount < 0 || *p.Amount > ledger.MaxAmount:
		return wrongAmount()
	}
	return nil
}

func wrongAmount() *api.Violation {
	return &api.Violation{Field: "amount", Reason: "must be an integer from 1 to 9007199254740991"}
}

func (p posting) isZero() bool { return p.Amount != nil && *p.Amount == 0 }

// dropZeros removes the postings with an amount of 0, such as a fee that was rounded down. It refuses a list that has only
// such postings, because some requests take an empty list to mean everything.
func dropZeros(postings *[]posting) *api.Violation {
	if !slices.ContainsFunc(*postings, posting.isZero) {
		return nil
	}
	moving := slices.DeleteFunc(slices.Clone(*postings), posting.isZero)
	if len(moving) == 0 {
		return &api.Violation{Field: "amount", Reason: "must be an integer from 1 to 9007199254740991 in at least one posting"}
	}
	*postings = moving
	return nil
}

func (p posting) stored() book.Posting {
	return book.Posting{Debit: p.Debit, Credit: p.Credit, Amount: *p.Amount, UpTo: p.UpTo}
}

func showPostings(stored []book.Posting) []posting {
	shown := make([]posting, len(stored))
	for i := range stored {
		p := &stored[i]
		shown[i] = posting{Debit: p.Debit, Credit: p.Credit, Amount: &p.Amount, UpTo: p.UpTo}
	}
	return shown
}

func postingsOf(given []posting) []book.Posting {
	postings := make([]book.Posting, len(given))
	for i, p := range given {
		postings[i] = p.stored()
	}
	return postings
}

// described holds the description and the metadata of a request.
type described struct {
	Description string `json:"description,omitempty" validate:"max=1000" doc:"Stored encrypted"`
	annotated
}

func (d *described) texts() texts { return texts{d.Description, d.pairs} }

// dated holds the value date and the reference of a request.
type dated struct {
	Reference string `json:"reference,omitempty" validate:"max=200" doc:"Unique among the ledger's transactions for ever, and stored in clear. An empty reference counts as none"`
	Date      string `json:"date,omitempty" format:"date" doc:"The value date, such as 2026-11-30: today unless given, never later"`

	day ledger.Day
}

// Check reads the date.
func (d *dated) Check() *api.Violation { return books.ReadDay("date", d.Date, &d.day) }

type draft struct {
	dated
	described
	screened
	Postings []posting   `json:"postings" validate:"required,min=1,max=128"`
	Assert   []assertion `json:"assert,omitempty" null:"strict" validate:"max=256"`
	Force    bool        `json:"force,omitempty" doc:"Passes overdrafts, ceilings and freezes, as a fee or a chargeback may"`
	Key      *string     `json:"idempotencyKey,omitempty" rowkey:"true" doc:"Only in a batch: what the header Idempotency-Key is to a single request. The two share their keys"`
}

// Check leaves out postings of 0, and validates the date, the metadata, the screening id and the idempotency key.
func (d *draft) Check() *api.Violation {
	wrong := cmp.Or(dropZeros(&d.Postings), d.dated.Check(), d.annotated.Check(), d.screened.Check())
	if wrong == nil && d.Key != nil {
		return api.CheckKey("idempotencyKey", *d.Key)
	}
	return wrong
}

func (a *area) draftOf(c *api.Call, in *draft, offset book.Offset) (d book.Draft, err error) {
	d = book.Draft{Postings: postingsOf(in.Postings), Day: in.day, Offset: offset, Force: in.Force, Screening: in.screeningID()}
	for _, want := range in.Assert {
		want.addTo(&d)
	}
	encoded := books.Texts(in.texts()).Encode()
	d.Texts, err = encoded.Stored(c, a.Personal, c.Actor().Tenant, books.OfTransactions)
	if err == nil && in.Reference != "" {
		d.Reference, err = books.Reference(c, a.Personal, in.Reference, in.Postings, encoded)
	}
	return d, err
}

type postedTransaction struct {
	transactionView
	made `json:"-"`
}

func (a *area) post(c *api.Call, in draft) (postedTransaction, error) {
	if in.Key != nil {
		return postedTransaction{}, api.Invalid("idempotencyKey", "is only for the rows of a batch: send the header Idempotency-Key instead")
	}
	offset, err := a.offset(c)
	if err != nil {
		return postedTransaction{}, err
	}
	d, err := a.draftOf(c, &in, offset)
	if err != nil {
		return postedTransaction{}, err
	}
	done, err := book.Post.Submit(c, a.Proposer, d)
	if err != nil {
		return postedTransaction{}, err
	}
	return showPosted(&in, &d, &done), nil
}

// showPosted builds the response for a booked draft. It needs the request too, because the result of
// the command does not repeat what the request said.
func showPosted(in *draft, d *book.Draft, done *book.Booked) postedTransaction {
	if done.Repeated {
		return postedTransaction{showTransaction(done.First, in.texts()), made{true}}
	}
	t := book.Transaction{
		ID: done.ID, Entry: done.Entry, At: done.At, Day: done.Day, Reference: in.Reference, Postings: book.Fitted(d.Postings, done.Amounts), Forced: d.Force,
		Screening: d.Screening,
	}
	for _, p := range t.Postings {
		for _, name := range [...]string{p.Debit, p.Credit} {
			if !slices.ContainsFunc(t.Balances, func(b book.Balance) bool { return b.Account == name }) {
				t.Balances = append(t.Balances, book.Balance{Account: name, Amount: done.Balances[len(t.Balances)]})
			}
		}
	}
	return postedTransaction{transactionView: showTransaction(&t, in.texts())}
}
