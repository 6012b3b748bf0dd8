package book

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Capture is the input of CaptureHold. If it has neither postings nor an amount, all that remains of
// the hold is captured.
type Capture struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint,omitempty"`
	Postings  []Posting     `cbor:"3,keyasint,omitempty"` // each must debit the held account
	Partial   bool          `cbor:"4,keyasint,omitempty"` // the rest stays held
	Texts     Texts         `cbor:"5,keyasint,omitempty"`
	Offset    Offset        `cbor:"6,keyasint,omitempty"`
	Reference Reference     `cbor:"7,keyasint,omitempty" since:"3"` // of the transaction
	Day       ledger.Day    `cbor:"8,keyasint,omitempty" since:"3"` // today unless it is set
	Screening store.ID      `cbor:"9,keyasint,omitempty" since:"3"` // a newer screening of the same payee, used instead of the hold's
	// Also are further postings of the same transaction. They do not draw on the hold, so all limits and freezes apply to them.
	Also []Posting `cbor:"10,keyasint,omitempty" since:"4"`
}

// CaptureHold posts held money. It overrides the limit and the freeze of the held account, but of no
// other account, and it never overrides a stop by screening. A repeated request returns the hold in
// its current state, with the original transaction.
var CaptureHold = fsm.Command[Capture, Hold]{
	Name: "book.capture_hold/1", Since: 2, Rejects: fsm.Rejections{
		ErrReadOnly, ledger.ErrNoHold, ErrHoldEnded, ErrHoldOfPayout, ErrExceedsHold, ErrInvalid, ErrNoAccount, ErrReference, ErrFuture, ErrPeriodClosed,
		ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge, ledger.ErrCeiling, ErrNotClear, ErrTransferBooked,
	},
	Words: fsm.Words{Title: "Capture of a hold"},
}

// findRepeated returns the result for a capture whose reference was used before, or a zero Hold for a new capture. Call
// it before checking that the hold is open, because the original capture may have ended the hold.
func (c *Capture) findRepeated(ctx *fsm.Context) (Hold, error) {
	name, err := writableLedger(ctx)
	if err != nil || c.Reference.Text == "" {
		return Hold{}, err
	}
	h, err := FindHold(ctx, name, c.ID)
	if err != nil {
		return Hold{}, err
	}
	first, err := c.Reference.findRepeated(ctx, name, c.Day)
	if first == nil {
		return Hold{}, err
	}
	named := DescribeHold(ctx, h)
	named.Transaction = first.TransactionID()
	named.Repeated = true
	return named, nil
}

func captureHold(ctx *fsm.Context, c Capture) (Hold, error) {
	first, err := c.findRepeated(ctx)
	if err != nil || first.Repeated {
		return first, err
	}
	h, err := findOpenHold(ctx, c.ID)
	if err != nil {
		return Hold{}, err
	}
	c.Screening, err = screeningOfCapture(ctx, h.ID, c.Screening)
	if err != nil {
		return Hold{}, err
	}
	named, member, sum := DescribeHold(ctx, h), "postings", ledger.Amount(0)
	if len(c.Postings) == 0 {
		member = "amount"
		c.Postings = []Posting{{Debit: named.Debit, Credit: named.Credit, Amount: cmp.Or(c.Amount, h.Remaining())}}
	}
	for _, p := range c.Postings {
		sum += p.Amount
		if p.Debit != named.Debit {
			return Hold{}, invalid("debit", "must be the account of the hold, "+named.Debit)
		}
	}
	if sum > h.Remaining() {
		return Hold{}, ErrExceedsHold.With(field(member), fsm.Number("remaining", int64(h.Remaining())))
	}
	var before ledger.Account
	isCovered := c.isCovered(named.Debit, sum)
	if !isCovered {
		before, _ = ledger.Get(ctx, h.Account)
	}
	named.State, err = ledger.Take(ctx, h, sum, !c.Partial)
	if err != nil {
		return Hold{}, err
	}
	err = withPostingContext(ctx, func(books *postingContext) error {
		t := ledger.Transaction{Private: []ledger.Member{ledger.Text(holdMember, string(h.ID))}}
		if isCovered {
			t.Covered = h.Account
		}
		postings := append(slices.Clip(c.Postings), c.Also...)
		done, err := books.book(&Draft{Postings: postings, Day: c.Day, Reference: c.Reference, Texts: c.Texts, Offset: c.Offset, Screening: c.Screening}, t)
		if err != nil {
			return err
		}
		recordCapture(ctx, named.State, done.ID)
		named.Transaction = done.ID
		named.addCapture(done.ID)
		return nil
	})
	return named, withAvailable(err, named.Debit, before.Free())
}

// withAvailable corrects a ledger.ErrFunds that concerns the held account. The new rejection reports the amount that was
// available before the capture freed the held money, and names "also" as the request field at fault. Any other error is
// returned unchanged.
func withAvailable(err error, held string, available ledger.Amount) error {
	if !ledger.ErrFunds.Is(err) {
		return err
	}
	lack, _ := fsm.AsRejection(err)
	if account, _ := lack.Detail("account"); account.Text != held {
		return err
	}
	return ledger.ErrFunds.With(fsm.Text("account", held), fsm.Number("available", int64(available)), field("also"))
}

// isCovered reports whether the hold covers all that the transaction does to the held account. If the further postings
// take more from that account, or raise it, the account's limits and freeze apply to the whole transaction.
func (c *Capture) isCovered(held string, captured ledger.Amount) bool {
	net := -captured
	for _, p := range c.Also {
		switch held {
		case p.Debit:
			net -= p.Amount
		case p.Credit:
			net += p.Amount
		}
	}
	return -captured <= net && net <= 0
}

func recordCapture(ctx *fsm.Context, h ledger.Hold, transaction string) {
	e := holdEvent(ctx, HoldCaptured, h)
	e.Height = ledger.HeightOf(transaction)
	e.Capture = transaction
	record(ctx, e)
}

// MaxCaptures is the maximum length of Hold.Captures. A hold with more captures lists only the latest ones.
const MaxCaptures = 100

// Captured is the transaction of one capture.
type Captured struct {
	Height uint64 `cbor:"1,keyasint"`
	// Transaction is the transaction's id. It is empty for a capture from before version 4. The id of such a capture can
	// be read only from its entry, which may be archived.
	Transaction string `cbor:"2,keyasint,omitempty"`
}

var captures = store.AddIndex(events, "captures", func(e *Event) (store.Pair[store.ID, store.Newest], bool) {
	return store.PairOf(e.Subject, store.Newest(e.At)), e.Type == HoldCaptured
}).Since(4)

// capturesOf returns up to MaxCaptures of the latest captures that a hold had at the time through, oldest first. It
// reports false while the index of captures is still being built.
func capturesOf(r store.Reader, h *ledger.Hold, through store.Time) (latest []Captured, isKnown bool) {
	if !captures.Ready(r) {
		return nil, false
	}
	if h.Taken == 0 {
		return nil, true
	}
	for _, e := range captures.Scan(r, h.ID, store.CursorBefore(store.Newest(through))) {
		latest = append(latest, Captured{Height: e.Height, Transaction: e.Capture})
		if len(latest) == MaxCaptures {
			break
		}
	}
	slices.Reverse(latest)
	return latest, true
}

func (h *Hold) addCapture(transaction string) {
	if h.HasCaptures {
		all := append(h.Captures, Captured{Height: ledger.HeightOf(transaction), Transaction: transaction})
		h.Captures = all[max(0, len(all)-MaxCaptures):]
	}
}
