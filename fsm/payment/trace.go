package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// A trace leads from a posting to the statement line that has booked it or was matched with it. A node reads traces from a
// table, and an auditor reads them from entries of the kind ledgerchain.KindBankLines. Both are written when a command
// finishes, so a step of an import adds one or two entries to the chain, and not one for each line.

// traceVersion is the state-machine version from which traces are recorded.
const traceVersion = 6

type trace struct {
	Height uint64 `cbor:"1,keyasint"` // of the posting's entry
	Line   uint64 `cbor:"2,keyasint"` // the line's number
	Tenant string `cbor:"3,keyasint"` // which holds the bank account
}

type traceKey = store.Pair[store.Uint64, store.Uint64]

func (t *trace) key() traceKey { return store.PairOf(store.Uint64(t.Height), store.Uint64(t.Line)) }

var (
	traces       = store.NewTable("payment.traces", (*trace).key).Since(traceVersion)
	tracesOfLine = store.AddIndex(traces, "line", func(t *trace) (numbered, bool) { return lineAt(t.Tenant, t.Line), true })
)

// tracing is a change of a trace that waits for the end of its command.
type tracing struct {
	tenant, external string
	height           uint64 // zero stands for the entry of the payment that the line belongs to by then
	isUndone         bool
	isRestated       bool // the trace exists, and its line has a new statement or date
}

func (t tracing) postpone(ctx *fsm.Context) {
	if !legacyLeavesNoTraces(ctx) && t.external != "" {
		ctx.Postpone(t)
	}
}

// Trace records that the line stands for the entry at a height. A repeated call changes nothing.
func (l *Line) Trace(ctx *fsm.Context, height uint64) {
	tracing{tenant: l.Tenant, external: l.External, height: height}.postpone(ctx)
}

// Untrace records that the line no longer stands for the entry at a height.
func (l *Line) Untrace(ctx *fsm.Context, height uint64) {
	tracing{tenant: l.Tenant, external: l.External, height: height, isUndone: true}.postpone(ctx)
}

// retrace writes the line's traces to the chain again, because a later file has told more about the line.
func (l *Line) retrace(ctx *fsm.Context) {
	if legacyLeavesNoTraces(ctx) {
		return
	}
	for _, t := range tracesOfLine.Scan(ctx, lineAt(l.Tenant, l.Number), nil) {
		tracing{tenant: l.Tenant, external: l.External, height: t.Height, isRestated: true}.postpone(ctx)
	}
}

// traceToPayment traces a payment API's line, if there is one with this id, to the posting of the payment that it belongs to.
// Call it whenever a line and a payment may have come together, whichever of them was first.
func traceToPayment(ctx *fsm.Context, tenant, external string) {
	tracing{tenant: tenant, external: external}.postpone(ctx)
}

// traceToPostingAfter traces the row's line to the first posting since the chain had the given size, if there is one.
func (u *Unmatched) traceToPostingAfter(ctx *fsm.Context, size uint64) {
	if height := firstPostingAfter(ctx, size); height != 0 {
		tracing{tenant: u.Tenant, external: u.External, height: height}.postpone(ctx)
	}
}

// firstPostingAfter returns the height of the first entry with postings since the chain had the given size, or zero.
func firstPostingAfter(r store.Reader, size uint64) uint64 {
	for index := size; index < ledger.Size(r); index++ {
		if len(ledger.FactAt(r, index).Legs) > 0 {
			return index + 1
		}
	}
	return 0
}

// keepPosting must be called after a payment is saved. It remembers the first posting since the chain had the given size as
// that of the payment, or of its return, because the statement line may come days later.
func (p *Payment) keepPosting(ctx *fsm.Context, size uint64, isReturn bool) {
	if legacyLeavesNoTraces(ctx) || p.Rail != Bank || p.OfLedger() {
		return
	}
	height := firstPostingAfter(ctx, size)
	if height == 0 {
		return
	}
	if isReturn {
		p.ReturnHeight = height
		traceToPayment(ctx, p.holder(), p.Out.ReturnedBy)
	} else {
		p.Height = height
		traceToPayment(ctx, p.holder(), p.External)
	}
	payments.Put(ctx, *p)
}

// heightOfPayment returns the height of the posting by which the line's payment has moved the line's money. It is zero for a
// line that is unmatched or belongs to no payment, and for any line of a ledger, which package book traces.
func (l *Line) heightOfPayment(r store.Reader) uint64 {
	id := externalOf(l.Tenant, Bank, l.External)
	u, isSetAside := unmatched.Get(r, id)
	p, isDebit, isBooked := booked(r, id)
	isAttached := isSetAside && u.Reason == Attached
	if isAttached {
		p, _ = payments.Get(r, u.Payment)
	}
	belongs := isAttached || isBooked && isDebit == (l.Amount < 0)
	isReturn := p.Direction != Funding && (p.Direction == Out) == (l.Amount > 0)
	switch {
	case !belongs, isSetAside && u.Waits(), p.OfLedger():
		return 0
	case isReturn:
		return p.ReturnHeight
	case p.Direction != Out && p.Transaction != "":
		return ledger.HeightOf(p.Transaction)
	}
	return p.Height
}

// apply changes the table. It returns what the chain has to say about that, and false if nothing has changed.
func (t tracing) apply(ctx *fsm.Context) (ledgerchain.BankLine, bool) {
	l, isStated := LineOf(ctx, t.tenant, t.external)
	if isStated && t.height == 0 {
		t.height = l.heightOfPayment(ctx)
	}
	row := trace{Height: t.height, Line: l.Number, Tenant: t.tenant}
	needsRow := t.isUndone || t.isRestated
	if !isStated || t.height == 0 || traces.Has(ctx, row.key()) != needsRow {
		return ledgerchain.BankLine{}, false
	}
	if t.isUndone {
		traces.Delete(ctx, row.key())
	} else {
		traces.Put(ctx, row)
	}
	line := l.BankLine(ctx, t.height)
	line.IsUndone = t.isUndone
	return line, true
}

// maxTraceBytes is the length at which a list of lines is full. It leaves an entry room for one more line and the authors.
const maxTraceBytes = ledgerchain.MaxPayload * 3 / 4

// recordTraces writes the traces that a command has changed.
func recordTraces(ctx *fsm.Context, items []any) error {
	var list []byte
	for _, item := range items {
		t, isTracing := item.(tracing)
		if !isTracing {
			continue
		}
		line, isChanged := t.apply(ctx)
		if !isChanged {
			continue
		}
		if len(list) >= maxTraceBytes {
			if err := postTraces(ctx, list); err != nil {
				return err
			}
			list = list[:0]
		}
		list = line.Append(append(list, ','))
	}
	return postTraces(ctx, list)
}

// postTraces writes one entry, unless the list is empty. Each line of the list has a comma in front.
func postTraces(ctx *fsm.Context, list []byte) error {
	if len(list) == 0 {
		return nil
	}
	member := ledger.Value(ledgerchain.BankLinesMember, "["+string(list[1:])+"]")
	_, err := ledger.Post(ctx, &ledger.Transaction{Module: ledger.AuditModule, Kind: ledgerchain.KindBankLines, Private: []ledger.Member{member}})
	return err
}
