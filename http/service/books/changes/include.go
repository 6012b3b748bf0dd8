package changes

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// IncludeAll is the value of Query.Include that asks for every optional list.
const IncludeAll = "holds,limits,erasures"

// Hold is one version of a hold.
type Hold struct {
	ID          store.ID      `json:"id"`
	Sequence    int64         `json:"sequence" doc:"Rises in the order of booking, with gaps"`
	Debit       string        `json:"debit"`
	Credit      string        `json:"credit"`
	Amount      ledger.Amount `json:"amount"`
	Captured    ledger.Amount `json:"captured"`
	Remaining   ledger.Amount `json:"remaining" doc:"What it still reserves, which is 0 once it has ended"`
	Currency    string        `json:"currency"`
	Status      string        `json:"status" validate:"oneof=held captured released expired"`
	ExpiresAt   api.Time      `json:"expiresAt,omitzero"`
	Reference   string        `json:"reference,omitempty"`
	Description string        `json:"description,omitempty"`
	Metadata    api.JSON      `json:"metadata,omitzero" validate:"omitempty,object" values:"string"`
	ChangedAt   api.Time      `json:"changedAt"`
}

// Limits are those of one version of an account.
type Limits struct {
	Account   string   `json:"account"`
	Sequence  int64    `json:"sequence" doc:"That of the account's version"`
	Overdraft *int64   `json:"overdraft" doc:"Null for unlimited"`
	Ceiling   *int64   `json:"ceiling" doc:"Null for unlimited"`
	ChangedAt api.Time `json:"changedAt"`
}

// Erasure says that the earlier versions of a transaction, a hold or an account have lost their texts.
type Erasure struct {
	Transaction string   `json:"transactionId" doc:"Empty for a hold or an account"`
	Hold        store.ID `json:"holdId,omitempty"`
	Account     string   `json:"account,omitempty"`
	Sequence    int64    `json:"sequence" doc:"That of the version without texts, which is on the same page. That of a hold is there only if holds are included"`
	Height      uint64   `json:"height" doc:"The place in the hash chain at which the erasure is recorded"`
	ErasedAt    api.Time `json:"erasedAt"`
}

// include gives the page the optional lists that a query names. The others stay nil.
func (p *pageWriter) include(names string) error {
	if names == "" {
		return nil
	}
	for name := range strings.SplitSeq(names, ",") {
		switch name {
		case "holds":
			p.Holds = []Hold{}
		case "limits":
			p.Limits = []Limits{}
		case "erasures":
			p.Erasures = []Erasure{}
		default:
			return api.Invalid("include", "must be one or more of holds, limits and erasures, separated by commas")
		}
	}
	return nil
}

// addIncluded adds the rows that an event has only because of Query.Include.
func (p *pageWriter) addIncluded(e *book.Event) {
	switch e.Type {
	case book.HoldCreated, book.HoldAdjusted, book.HoldCaptured, book.HoldReleased, book.HoldExpired, book.HoldErased:
		p.addHold(e)
	case book.AccountCreated, book.AccountUpdated, book.AccountErased:
		p.addLimits(e)
	default:
	}
	if p.Erasures != nil && (e.Type == book.TransactionErased || e.Type == book.HoldErased || e.Type == book.AccountErased) {
		p.addErasure(e)
	}
}

func (p *pageWriter) addHold(e *book.Event) {
	if p.Holds == nil {
		return
	}
	h := e.Hold(p.view)
	s := &h.State
	row := Hold{
		ID: s.ID, Sequence: int64(e.At), Debit: h.Debit, Credit: h.Credit, Amount: s.Amount, Captured: s.Taken, Remaining: s.Remaining(),
		Currency: p.currencyOf(h.Debit), Status: string(s.Status), ExpiresAt: api.Time(s.ExpiresAt), Reference: s.Reference, ChangedAt: api.Time(e.At),
	}
	row.Description, row.Metadata = p.open(h.Texts)
	p.Holds = append(p.Holds, row)
}

func (p *pageWriter) addLimits(e *book.Event) {
	if p.Limits == nil {
		return
	}
	a := e.Account(p.view)
	p.Limits = append(p.Limits, Limits{
		Account: a.Name, Sequence: int64(e.At), ChangedAt: api.Time(e.At),
		Overdraft: limitOrNull(book.OverdraftOf(&a.State)), Ceiling: limitOrNull(book.CeilingOf(&a.State)),
	})
}

func limitOrNull(limit ledger.Amount) *int64 {
	if limit == book.Unlimited {
		return nil
	}
	return new(int64(limit))
}

// addErasure also adds a transaction's version without texts, so that a reader of the latest versions forgets them. A hold
// and an account get that version as they get any other.
func (p *pageWriter) addErasure(e *book.Event) {
	row := Erasure{Sequence: int64(e.At), Height: ledger.HeightAfter(p.view, e.At), ErasedAt: api.Time(e.At)}
	if p.ledger.BuiltIn() {
		row.Sequence = int64(row.Height) // Its other sequences are heights too.
	}
	switch e.Type {
	case book.HoldErased:
		row.Hold = e.Subject
	case book.AccountErased:
		row.Account = e.Account(p.view).Name
	default:
		t := e.Transaction(p.view)
		row.Transaction = t.ID
		p.addTransaction(t, e, row.Sequence)
	}
	p.Erasures = append(p.Erasures, row)
}
