package clerk

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// TaskIn returns the task for which a request asks. An operator's request becomes a task without a ledger.
func TaskIn(w *approval.Wish) Task {
	if w.Act.Command == Do.Name {
		return approval.InputOf(w.Act, Do)
	}
	return Task{Command: w.Act.Command, Payload: w.Act.Payload}
}

// BookingThrough returns the pending requests that would book into a ledger on or before a day.
func BookingThrough(r store.Reader, now store.Time, name string, through ledger.Day) approval.Pending {
	return approval.Stranded(r, now, func(w *approval.Wish) bool {
		t := TaskIn(w)
		if t.Command == book.BeginImport.Name { // The request does not have the dates of its file, so any of them may be in the period.
			file := InputOf(&t, book.BeginImport)
			return file.Ledger == name && file.Transactions > 0
		}
		if t.Ledger != name {
			return false
		}
		day, isDated := t.valueDate(r, w.ID)
		return isDated && day <= through
	})
}

// valueDate returns the date on which a pending task would book. It reports false if the task books nothing, books on the day
// of its approval, or is dated in a period that is closed already.
func (t *Task) valueDate(r store.Reader, wish store.ID) (day ledger.Day, isDated bool) {
	firstOpen := ledger.LockOf(r, t.Ledger).Through + 1
	effects, _ := approval.EffectsOf(r, wish)
	switch t.Command {
	case book.Post.Name:
		day = InputOf(t, book.Post).Day
	case book.Reverse.Name:
		day = InputOf(t, book.Reverse).Draft.Day
	case book.UndoLine.Name:
		reversal, _ := effects.First(book.ReversalKind)
		day, _ = ledger.ParseDay(reversal.Field(book.ValueDateField).Value)
	case book.BookLine.Name:
		line, _ := payment.LineInLedger(r, t.Ledger, InputOf(t, book.BookLine).Line)
		stated, isStated := ledger.ParseDay(line.Day.String())
		if isStated && !line.Undated && len(effects.Postings) > 0 {
			day = max(stated, firstOpen)
		}
	}
	return day, day >= firstOpen
}

func keepPeriodOpen(ctx *fsm.Context, c book.Closing) error {
	return BookingThrough(ctx, ctx.Now, c.Ledger, c.Through).Err()
}

// keepWayBack refuses to retire a bank account while the return of one of its credits waits, because a return is a payout.
func keepWayBack(ctx *fsm.Context, tenant string) error {
	return stillInUse("return a credit from it", approval.Stranded(ctx, ctx.Now, func(w *approval.Wish) bool {
		t := TaskIn(w)
		if clearing := InputOf(&t, payment.ClearLine); clearing.As == payment.AsReturn {
			return clearing.Tenant == tenant
		}
		booking := InputOf(&t, book.BookLine)
		if booking.Payer == "" {
			return false
		}
		line, _ := payment.LineInLedger(ctx, t.Ledger, booking.Line)
		return line.Tenant == tenant
	}))
}

// keepForImports refuses to remove a bank account while the import of one of its files waits.
func keepForImports(ctx *fsm.Context, tenant string) error {
	return stillInUse("import a file for it", approval.Stranded(ctx, ctx.Now, func(w *approval.Wish) bool {
		return InputOf(new(TaskIn(w)), payment.AllowFile).Tenant == tenant
	}))
}

func stillInUse(purpose string, waiting approval.Pending) error {
	if len(waiting) == 0 {
		return nil
	}
	return payment.ErrStillInUse.With(fsm.Text("reason", "requests to "+purpose+" wait for approval; first approve or reject "+waiting.String()))
}
