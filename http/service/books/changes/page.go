package changes

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/store"
)

// pageWriter turns events into the rows of one page.
type pageWriter struct {
	Page
	view       *store.View
	ledger     book.Ledger
	people     *personal.Reader  // nil if the texts are left out
	currencies map[string]string // by the name of an account
	bytes      int
}

func newPageWriter(v *store.View, l book.Ledger) *pageWriter {
	page := Page{Ledger: l.Name, CreatedAt: api.Time(l.CreatedAt), TimeZone: cmp.Or(l.Zone, "UTC"), Accounts: []Account{}, Transactions: []Transaction{}, ChainSize: ledger.Size(v)}
	return &pageWriter{Page: page, view: v, ledger: l, currencies: map[string]string{}}
}

// add ignores the events that concern neither an account nor a transaction.
func (p *pageWriter) add(e *book.Event) {
	switch {
	case p.ledger.BuiltIn() && e.Type == book.TransactionCreated:
		p.addBuiltIn(e)
	case e.Type == book.AccountCreated, e.Type == book.AccountUpdated, e.Type == book.AccountErased:
		p.addAccount(e.Account(p.view), e, int64(e.At))
	case e.Type == book.TransactionCreated, e.Type == book.TransactionUpdated:
		p.addTransaction(e.Transaction(p.view), e, int64(e.At))
	}
}

// addBuiltIn adds an account with its first transaction, because a built-in ledger has no events of accounts.
// The sequence is the height, since the entries of the first release may share their times.
func (p *pageWriter) addBuiltIn(e *book.Event) {
	f := ledger.BookedAt(p.view, e.Height-1)
	if len(f.Legs) == 0 {
		return
	}
	for i, leg := range f.Legs {
		if f.IsFirstFor(p.view, i) {
			a, _ := ledger.Get(p.view, leg.Account)
			p.addAccount(book.Describe(p.view, a), e, int64(e.Height))
		}
	}
	p.addTransaction(book.TransactionOf(p.view, &f), e, int64(e.Height))
}

func (p *pageWriter) addAccount(a book.Account, e *book.Event, sequence int64) {
	row := Account{
		Name: a.Name, Sequence: sequence, Type: book.KindNames[a.State.Kind], Currency: a.State.Currency, Status: book.StatusOf(&a.State), ChangedAt: api.Time(e.At),
	}
	row.Decimals, _ = book.Decimals(p.view, p.ledger.Name, row.Currency)
	_, row.Metadata = p.open(a.Texts)
	p.Accounts = append(p.Accounts, row)
}

func (p *pageWriter) addTransaction(t book.Transaction, e *book.Event, sequence int64) {
	row := Transaction{
		ID: t.ID, Sequence: sequence, Date: t.Day.String(), Reference: t.Reference, Reverses: t.Reverses, Hold: t.Hold,
		CreatedAt: api.Time(t.At), ChangedAt: api.Time(e.At),
	}
	row.Description, row.Metadata = p.open(t.Texts)
	if p.people != nil {
		row.Description = cmp.Or(t.Kind, row.Description, books.OriginOf(p.view, p.people, &t).Description)
	}
	if e.Type == book.TransactionCreated {
		for _, posting := range t.Postings {
			row.Postings = append(row.Postings, Posting{posting.Debit, posting.Credit, posting.Amount, p.currencyOf(posting.Debit)})
			p.bytes += len(posting.Debit) + len(posting.Credit) + bytesAroundPosting
		}
	}
	p.Transactions = append(p.Transactions, row)
}

// bytesAroundPosting is about what the JSON of a posting has beside the names of its accounts.
const bytesAroundPosting = 64

// open decrypts texts, unless they are left out.
func (p *pageWriter) open(sealed string) (description string, metadata api.JSON) {
	if p.people == nil {
		return "", nil
	}
	texts := personal.Value[books.Texts](p.people, sealed)
	metadata = api.JSON("{}")
	if len(texts.Metadata) > 0 {
		metadata = books.AppendPairs(nil, texts.Metadata)
	}
	p.bytes += len(texts.Description) + len(metadata)
	return texts.Description, metadata
}

func (p *pageWriter) currencyOf(name string) string {
	currency, known := p.currencies[name]
	if !known {
		a, _ := ledger.Named(p.view, p.ledger.Name, name)
		currency = a.Currency
		p.currencies[name] = currency
	}
	return currency
}
