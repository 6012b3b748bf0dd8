package payment

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// Intake is how far the imports of one bank account have come.
type Intake struct {
	Tenant  string     `cbor:"1,keyasint"`
	Steps   uint64     `cbor:"2,keyasint"`           // that were recorded
	Lines   uint64     `cbor:"3,keyasint"`           // the highest number of a line
	Columns string     `cbor:"4,keyasint,omitempty"` // of the bank's own CSV, as an operator has named them last
	Since   store.Time `cbor:"5,keyasint"`           // of the first step
	Formats []string   `cbor:"6,keyasint,omitempty"` // in which lines were mentioned
}

// file is a CSV file whose import has ended. Read by other columns, it must bring no new money.
type file struct {
	Tenant string `cbor:"1,keyasint"`
	Hash   uint64 `cbor:"2,keyasint"` // keyed, of its bytes
}

var files = store.NewTable("payment.files", func(f *file) numbered { return lineAt(f.Tenant, f.Hash) }).Since(2)

// HasFile reports whether a step has had this File.
func HasFile(r store.Reader, tenant string, hash uint64) bool {
	return files.Has(r, lineAt(tenant, hash))
}

var intakes = store.NewTable("payment.intakes", func(i *Intake) store.Text { return store.Text(i.Tenant) }).Since(2)

// IntakeOf returns the intake of a tenant's bank account. It is zero before the first import.
func IntakeOf(r store.Reader, tenant string) Intake {
	i, _ := intakes.Get(r, store.Text(tenant))
	return i
}

// Stated is one line of a file. Its Number is that of the stored line if it is Known, else a new one.
type Stated struct {
	Line Line `cbor:"1,keyasint"`
	// Receipt is what the line names. Its External is the id under which a person or version 1
	// would have booked it, and may be empty. Amount, currency, direction and reversal are Line's.
	Receipt Receipt `cbor:"2,keyasint"`
	Known   bool    `cbor:"3,keyasint,omitempty"`
	Certain bool    `cbor:"4,keyasint,omitempty"` // the file shows that it is no repeat of the line that it is like
	Closes  bool    `cbor:"5,keyasint,omitempty"` // it is the last part of its entry that is recorded

	Check *screening.Check `cbor:"6,keyasint,omitempty" since:"3"` // of a credit's payer and text, on the Basis of its step
	// ByHand says that people may have booked a Known line in another way while it waited, so it becomes Doubtful.
	ByHand bool `cbor:"7,keyasint,omitempty" since:"4"`
}

// Step is the input of RecordLines.
type Step struct {
	Tenant     string      `cbor:"1,keyasint"`
	After      uint64      `cbor:"2,keyasint"` // Intake.Steps of the state for which the lines were told apart
	Lines      []Stated    `cbor:"3,keyasint,omitempty"`
	Statements []Statement `cbor:"4,keyasint,omitempty"` // whose lines are all recorded with this step
	Columns    string      `cbor:"5,keyasint,omitempty"` // replaces Intake.Columns
	File       uint64      `cbor:"6,keyasint,omitempty"` // keyed hash of a CSV file that ends with this step

	Basis  screening.Basis `cbor:"7,keyasint,omitempty" since:"3"`
	Offset int64           `cbor:"8,keyasint,omitempty" since:"3"` // replaces that of a Binding

	Plan Plan `cbor:"9,keyasint,omitempty" since:"5"`
}

// ErrOtherImport answers a step that another import of the same bank account has overtaken.
var ErrOtherImport = fsm.Reject(fsm.Conflict, "other_import")

// RecordLines stores lines as the bank has stated them, and then books each for what it names.
// What fits nothing waits for a person. The caller has compared the file with the stored lines,
// so a step is refused if any other has been recorded since, and that includes its own repetition.
var RecordLines = fsm.Command[Step, Credits]{
	Name: "payment.record_lines/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOtherImport, ledger.ErrUnfounded},
	Words: fsm.Words{Title: "Bank file", Act: "import {lines:Lines} for {Tenant}{lineSums:Lines}", Group: "money"},
}

func recordLines(ctx *fsm.Context, c Step) (Credits, error) {
	ctx.AttributeToBank()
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
		if row == 0 && c.Plan.Agreed != nil { // A pass may have been undone.
			c.followZone(ctx)
		}
		s := c.Lines[row]
		done.Rows[row], err = s.record(ctx, c.Tenant, c.Basis, departs)
		return func(e *RowEffect) { e.completeForLine(ctx, &done.Rows[row]) }, err
	})
	return done, err
}

// record stores one line, or what is new about it, and books it unless its money counts already.
func (s *Stated) record(ctx *fsm.Context, tenant string, basis screening.Basis, departs bool) (Credit, error) {
	l, stored := LineAt(ctx, tenant, s.Line.Number)
	if stored != s.Known { // a dry run has not kept its earlier steps
		return Credit{Repeated: true}, nil
	}
	r := &s.Receipt
	r.Amount = max(s.Line.Amount, -s.Line.Amount)
	r.Currency = s.Line.Currency
	r.Debit = s.Line.Amount < 0
	splitBefore, twice := l.Parts > 0, false
	if stored {
		l.Learn(&s.Line)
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

// split lets the parts of an entry count in its place, unless its sum has been dealt with.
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

// book matches a line that is new or still waits.
func (l *Line) book(ctx *fsm.Context, r *Receipt) (credit Credit, err error) {
	ctx.Evidence = fsm.StatedByBank
	id := externalOf(l.Tenant, Bank, l.External)
	if p, _, used := booked(ctx, id); used || splits.Has(ctx, id) {
		return Credit{Payment: p.ID, Transaction: p.Transaction, Repeated: true}, nil
	}
	u, stated := unmatched.Get(ctx, id)
	if stated && !u.Waits() {
		_, err := l.bookAsPayout(ctx, u) // it may have been closed under version 1, which stored no lines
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
		if namesPayout && l.Doubt == Doubtful && settings.PayoutsCountOnce.On(ctx) {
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
	learnsReason := ctx.Version >= 4 && isDoubtfulOrConflicting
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

// linesAddUp wants each line to be booked, waiting or dealt with, unless it moves no money itself.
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
			return fmt.Errorf("line %d of %s is not booked and does not wait", l.Number, l.Tenant)
		}
	}
	return nil
}
