package payment

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Intake records the progress of the statement imports of one bank account.
type Intake struct {
	Tenant  string     `cbor:"1,keyasint"`
	Steps   uint64     `cbor:"2,keyasint"`           // raised by each import step and each split of a line
	Lines   uint64     `cbor:"3,keyasint"`           // the highest number of a line
	Columns string     `cbor:"4,keyasint,omitempty"` // the column layout of the bank's CSV, as an operator last gave it
	Since   store.Time `cbor:"5,keyasint"`           // of the first step
	Formats []string   `cbor:"6,keyasint,omitempty"` // the file formats that have reported lines
}

// file records a CSV file that has been imported completely. If the same file is imported again with a different column
// layout, its lines must not be booked as new money.
type file struct {
	Tenant string `cbor:"1,keyasint"`
	Hash   uint64 `cbor:"2,keyasint"` // keyed hash of the file's bytes
}

var files = store.NewTable("payment.files", func(f *file) numbered { return lineAt(f.Tenant, f.Hash) }).Since(2)

// HasFile reports whether an import step with this hash in Step.File has been recorded.
func HasFile(r store.Reader, tenant string, hash uint64) bool {
	return files.Has(r, lineAt(tenant, hash))
}

var intakes = store.NewTable("payment.intakes", func(i *Intake) store.Text { return store.Text(i.Tenant) }).Since(2)

// IntakeOf returns the intake of a tenant's bank account. It is zero before the first import.
func IntakeOf(r store.Reader, tenant string) Intake {
	i, _ := intakes.Get(r, store.Text(tenant))
	return i
}

// Stated is one line as a file reports it. If Known is set, the line is already stored, and Line.Number is the number of the
// stored line. Otherwise Line.Number is a new number.
type Stated struct {
	Line Line `cbor:"1,keyasint"`
	// Receipt holds the reference, account or payout that the line names. Its External is the id under which a manual entry
	// or version 1 would have booked the line, and may be empty. Its amount, currency, direction and reversal flag are taken
	// from Line.
	Receipt Receipt `cbor:"2,keyasint"`
	Known   bool    `cbor:"3,keyasint,omitempty"`
	Certain bool    `cbor:"4,keyasint,omitempty"` // the file proves that it is not a duplicate of the line in Line.Like
	Closes  bool    `cbor:"5,keyasint,omitempty"` // it is the last part of its entry, so it clears the entry's Open

	// Check is the result of screening a credit's payer and text, made on the Basis of the step.
	Check *screening.Check `cbor:"6,keyasint,omitempty" since:"3"`
	// ByHand means that staff may have booked the money of a Known line in another way while the line was unmatched. The
	// line then becomes Doubtful.
	ByHand bool `cbor:"7,keyasint,omitempty" since:"4"`
}

// Step is the input of RecordLines.
type Step struct {
	Tenant     string      `cbor:"1,keyasint"`
	After      uint64      `cbor:"2,keyasint"` // Intake.Steps when the caller compared the file with the stored lines
	Lines      []Stated    `cbor:"3,keyasint,omitempty"`
	Statements []Statement `cbor:"4,keyasint,omitempty"` // the statements that this step completes
	Columns    string      `cbor:"5,keyasint,omitempty"` // replaces Intake.Columns
	File       uint64      `cbor:"6,keyasint,omitempty"` // keyed hash of a CSV file that ends with this step

	Basis  screening.Basis `cbor:"7,keyasint,omitempty" since:"3"`
	Offset int64           `cbor:"8,keyasint,omitempty" since:"3"` // replaces Binding.Offset

	Plan Plan `cbor:"9,keyasint,omitempty" since:"5"`
}

// ErrOtherImport rejects an import step because the lines of the bank account have changed since the step was prepared.
var ErrOtherImport = fsm.Reject(fsm.Conflict, "other_import")

// RecordLines stores statement lines as the bank has reported them, and books each to the payment or account that it names.
// A line that matches nothing stays unmatched until a person clears it. The caller has decided which lines are new by
// comparing the file with the stored lines. So a step is rejected with ErrOtherImport if any step has been recorded since
// that comparison, including an earlier submission of the same step.
var RecordLines = fsm.Command[Step, Credits]{
	Name: "payment.record_lines/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOtherImport, ledger.ErrUnfounded},
	Words: fsm.Words{Title: "Bank file", Act: "import {lines:Lines} for {Tenant}{lineSums:Lines}", Group: "money"},
}

func recordLines(ctx *fsm.Context, c Step) (Credits, error) {
	attributeToFile(ctx, c.Tenant, c.Plan.File)
	intake := IntakeOf(ctx, c.Tenant)
	switch {
	case ctx.Actor.Kind != fsm.Operator || len(c.Lines) > MaxBatch:
		return Credits{}, fsm.ErrNotPermitted
	case c.After != intake.Steps:
		return Credits{}, ErrOtherImport
	}
	ctx.Bulk()
	done, err := c.recordLines(ctx)
	if err != nil {
		return Credits{}, err
	}
	for i := range c.Lines {
		s := &c.Lines[i]
		intake.Lines = max(intake.Lines, s.Line.Number)
		for _, m := range s.Line.Mentions {
			if !slices.Contains(intake.Formats, m.Format) {
				intake.Formats = append(slices.Clip(intake.Formats), m.Format)
			}
		}
	}
	findRecalledCredits(ctx, c.Tenant)
	heedUnnamedDebits(ctx, c.Tenant)
	if c.File != 0 {
		files.Put(ctx, file{c.Tenant, c.File})
	}
	for _, s := range c.Statements {
		s.Tenant = c.Tenant
		s.At = ctx.Now
		statements.Put(ctx, s)
	}
	intake.Tenant = c.Tenant
	intake.Steps++
	intake.Since = cmp.Or(intake.Since, ctx.Now)
	intake.Columns = cmp.Or(c.Columns, intake.Columns)
	intakes.Put(ctx, intake)
	return done, nil
}

func (c *Step) recordLines(ctx *fsm.Context) (done Credits, err error) {
	done.Rows = make([]Credit, len(c.Lines))
	c.followZone(ctx)
	done.Followed, err = c.Plan.follow(ctx, len(c.Lines), func(row int, departs bool) (_ func(*RowEffect), err error) {
		if row == 0 && c.Plan.Agreed != nil { // The undo of an earlier pass also undid followZone.
			c.followZone(ctx)
		}
		s := c.Lines[row]
		done.Rows[row], err = s.record(ctx, c.Tenant, c.Basis, departs)
		return func(e *RowEffect) { e.completeForLine(ctx, &done.Rows[row]) }, err
	})
	return done, err
}

// record stores a new line, or merges new information into a stored one. It then books the line, unless its money is already
// booked.
func (s *Stated) record(ctx *fsm.Context, tenant string, basis screening.Basis, departs bool) (Credit, error) {
	l, stored := LineAt(ctx, tenant, s.Line.Number)
	if stored != s.Known { // This happens in a dry run, which does not keep its earlier steps.
		return Credit{Repeated: true}, nil
	}
	r := &s.Receipt
	r.Amount = max(s.Line.Amount, -s.Line.Amount)
	r.Currency = s.Line.Currency
	r.Debit = s.Line.Amount < 0
	splitBefore, twice := l.Parts > 0, false
	if stored {
		before := l
		l.Learn(&s.Line)
		if l.ReportedIn != before.ReportedIn || l.Undated != before.Undated {
			l.retrace(ctx)
		}
		twice = l.answerTo(ctx, r)
		if s.Certain {
			l.Doubt = ""
			l.Like = 0
		}
		if s.ByHand {
			l.Doubt = Doubtful
		}
	} else {
		l = s.Line
		l.Tenant = tenant
		l.At = ctx.Now
		if l.Undated {
			l.Day = DayOf(ctx.Now)
		}
		l.name(ctx, r)
	}
	if s.Line.Parts > 0 && !splitBefore {
		l.split(ctx, s.Line.Parts)
	}
	entry, _ := LineAt(ctx, tenant, l.Entry)
	if !stored && l.Doubt == "" && entry.Doubt != "" {
		l.Doubt = entry.Doubt
		l.Like = entry.Number
	}
	lines.Put(ctx, l)
	defer touchLine(ctx, tenant, l.External)
	if closed, ok := LineAt(ctx, tenant, s.Line.Entry); ok && s.Closes {
		closed.Open = false
		lines.Put(ctx, closed)
	}
	if l.Parts > 0 || entry.Whole || l.Amount == 0 {
		return Credit{Repeated: stored || l.Amount != 0}, nil
	}
	r.Reversal = l.Reversal
	if departs {
		return l.waitUnplanned(ctx, r), nil
	}
	credit, err := l.bookScreened(ctx, r, basis, s.Check)
	credit.Twice = twice && credit.Repeated
	return credit, err
}

// split records that an entry has parts, which are then booked instead of the entry. If the entry's total has already been
// booked or cut into pieces, the entry is marked as Whole, and its parts move no money.
func (l *Line) split(ctx *fsm.Context, parts int64) {
	l.Parts = parts
	l.Open = true
	id := externalOf(l.Tenant, Bank, l.External)
	u, stated := unmatched.Get(ctx, id)
	_, _, used := booked(ctx, id)
	l.Whole = used || u.Cleared == AsPosted || len(l.Pieces) > 0
	if l.Whole {
		return
	}
	if stated && u.Waits() {
		dropLine(ctx, id)
	}
	if stated && !u.Waits() || u.Reopened {
		l.Doubt = Doubtful
	}
	splits.Put(ctx, split{Tenant: l.Tenant, External: l.External, Debit: l.Amount < 0})
}

// book matches and books a line that is new or still unmatched. If nothing fits, it stores the line as unmatched and returns
// the reason.
func (l *Line) book(ctx *fsm.Context, r *Receipt) (credit Credit, err error) {
	ctx.Evidence = fsm.StatedByBank
	id := externalOf(l.Tenant, Bank, l.External)
	if p, _, used := booked(ctx, id); used || splits.Has(ctx, id) {
		return Credit{Payment: p.ID, Transaction: p.Transaction, Repeated: true}, nil
	}
	u, stated := unmatched.Get(ctx, id)
	if stated && !u.Waits() {
		_, err := l.bookAsPayout(ctx, u) // Version 1, which stored no lines, may have closed it.
		return Credit{Payment: u.Payment, Reason: u.Reason, Ended: true}, err
	}
	if u.Reopened {
		return Credit{Payment: u.Payment, Reason: u.Reason, Line: l.External}, nil
	}
	former := r.External
	r.External = l.External
	switch {
	case l.Doubt != "":
		like, _ := LineAt(ctx, l.Tenant, l.Like)
		p, _, _ := booked(ctx, externalOf(l.Tenant, Bank, like.External))
		named, namesPayout := PayoutByDigits(ctx, l.Tenant, r.Payout)
		if namesPayout && l.Doubt == Doubtful && !legacyIgnoresNamedPayout(ctx) {
			p = named
		}
		credit = Credit{Payment: p.ID, Reason: l.Doubt}
	case l.mustGoBack(ctx):
		credit = Credit{Reason: ReturnSent}
	case l.Batch:
		credit = Credit{Reason: BatchTotal}
	case l.ReturnSum != 0:
		credit, err = l.matchACHReturn(ctx, r)
	default:
		credit, err = l.match(ctx, r, former)
	}
	if err != nil {
		return Credit{}, err
	}
	credit, err = l.offer(ctx, r, credit)
	if err != nil {
		return Credit{}, err
	}
	if !stated {
		u = Unmatched{Tenant: l.Tenant, Rail: Bank, External: l.External, Payment: credit.Payment, Amount: r.Amount, Currency: r.Currency,
			Reason: credit.Reason, At: ctx.Now, Debit: r.Debit}
	}
	if credit.Reason != "" {
		if payout, err := l.bookAsPayout(ctx, u); payout {
			return Credit{}, err
		}
	}
	doubtEnds := u.Reason == Doubtful && credit.Reason != Doubtful
	isDoubtfulOrConflicting := credit.Reason == Doubtful || credit.Reason == Conflicting
	concernsOtherBank := credit.Reason == OwnTransfer || credit.Reason == MaybeOwnTransfer || credit.Reason == OtherBank
	learnsReason := !legacyKeepsStaleReason(ctx) && (isDoubtfulOrConflicting || concernsOtherBank)
	learnsPayment := u.Payment == "" && credit.Payment != ""
	switch {
	case credit.Reason == "":
		endWait(ctx, id, r.Amount, r.Currency)
		return credit, l.followRecall(ctx, true)
	case !stated:
		setAside(ctx, l.Tenant, Bank, r, credit)
	case doubtEnds, learnsReason && u.Reason != credit.Reason, learnsPayment, u.Reason == Screening, u.Reason == Unplanned:
		u.Reason = credit.Reason
		u.Payment = credit.Payment
		u.Reference = r.Reference
		unmatched.Put(ctx, u)
	}
	credit.Line = l.External
	l.openRecall(ctx)
	return credit, l.followRecall(ctx, false)
}

// linesAddUp checks the invariant that every line is booked, split or has an Unmatched row, unless it moves no money itself.
func linesAddUp(v *store.View) error {
	for _, l := range lines.Scan(v, store.All{}, nil) {
		entry, isPart := LineAt(v, l.Tenant, l.Entry)
		if isPart != (l.Entry != 0) || l.Number > IntakeOf(v, l.Tenant).Lines {
			return fmt.Errorf("line %d of %s has no entry, or a number that is not given out", l.Number, l.Tenant)
		}
		id := externalOf(l.Tenant, Bank, l.External)
		_, _, used := booked(v, id)
		accountedFor := used || unmatched.Has(v, id) || splits.Has(v, id)
		hasOwnMoney := !entry.Whole && l.Amount != 0
		if hasOwnMoney && !accountedFor {
			return fmt.Errorf("statement line %d of %s is neither booked nor listed as unmatched", l.Number, l.Tenant)
		}
	}
	return nil
}
