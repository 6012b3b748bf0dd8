package payment

import (
	"iter"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Batch is one file of payouts for a bank.
type Batch struct {
	Tenant string     `cbor:"1,keyasint"`
	Number uint64     `cbor:"2,keyasint"` // from 1
	Count  int64      `cbor:"3,keyasint"`
	At     store.Time `cbor:"4,keyasint"`
	// Version is that of the state machine, and says how the files of the batch are laid out. With
	// Debtor and Date it keeps their bytes the same. All three are empty in a batch of version 1.
	Version uint32           `cbor:"5,keyasint,omitempty" since:"2"`
	Debtor  settings.Account `cbor:"6,keyasint,omitempty" since:"2"`
	Date    store.Time       `cbor:"7,keyasint,omitempty" since:"2"` // start of the day on which the bank is to pay
	// Forgotten says that a restore had lost the batch, and that ResumeExports has entered it from its
	// file. At is then the time of that, and Message the file's MsgId, if it has one.
	Forgotten bool   `cbor:"8,keyasint,omitempty" since:"2"`
	Message   string `cbor:"9,keyasint,omitempty" since:"2"`
	// Unaddressed says that its payouts lack what their routes need, so that its files have the layout of version 2.
	Unaddressed bool `cbor:"10,keyasint,omitempty" since:"4"`
	// Initiator is the id by which the bank knows the sender of a pain.001.
	Initiator string `cbor:"11,keyasint,omitempty" since:"4"`
	// InFile is how many payouts the file of a Forgotten batch has. The books may know fewer of them.
	InFile int64 `cbor:"12,keyasint,omitempty" since:"4"`

	ACH ACHFile `cbor:"13,keyasint,omitempty" since:"5"`
	// Rewritten says that an operator has got its file more than once. The bank link records that for its own batches.
	Rewritten bool `cbor:"14,keyasint,omitempty" since:"6"`
}

type (
	numbered = store.Pair[store.Text, store.Uint64]
	inBatch  = store.Pair[numbered, store.ID]
)

// batchAt puts the latest batch first.
func batchAt(tenant string, number uint64) numbered {
	return store.PairOf(store.Text(tenant), ^store.Uint64(number))
}

var batches = store.NewTable("payment.batches", func(b *Batch) numbered { return batchAt(b.Tenant, b.Number) })

// BatchOf returns the batch of a number.
func BatchOf(r store.Reader, tenant string, number uint64) (Batch, bool) {
	return batches.Get(r, batchAt(tenant, number))
}

// LatestBatch returns the batch with the highest number among those that fit. It is zero if there is none.
func LatestBatch(r store.Reader, tenant string, fits func(*Batch) bool) Batch {
	for b := range Batches(r, tenant) {
		if fits(&b) {
			return b
		}
	}
	return Batch{}
}

// Batches iterates over the batches of a tenant, the highest number first.
func Batches(r store.Reader, tenant string) iter.Seq[Batch] {
	return func(yield func(Batch) bool) {
		for _, b := range batches.Scan(r, store.Text(tenant), nil) {
			if !yield(b) {
				return
			}
		}
	}
}

func lastBatch(r store.Reader, tenant string) Batch {
	return LatestBatch(r, tenant, func(*Batch) bool { return true })
}

// MaxBatch is how many rows a file of a bank may have.
const MaxBatch = 5000

// ErrNothingApproved answers who wants a file while no payout waits for one.
var ErrNothingApproved = fsm.Reject(fsm.Conflict, "nothing_to_export")

// Export is the input of ExportPayouts.
type Export struct {
	Tenant string `cbor:"1,keyasint"`
	// Only leaves all other payouts out. The caller chooses, because destinations are encrypted.
	Only        []store.ID `cbor:"2,keyasint,omitempty" since:"2"`
	Date        store.Time `cbor:"3,keyasint,omitempty" since:"2"` // see Batch, like the following
	Unaddressed bool       `cbor:"4,keyasint,omitempty" since:"4"`
	Initiator   string     `cbor:"5,keyasint,omitempty" since:"4"`
	ACH         ACHExport  `cbor:"6,keyasint,omitempty" since:"5"`
}

// ExportPayouts puts all approved payouts of the bank rail into a new batch. From now
// on the bank has them: only what it says, or a person, decides what became of them.
var ExportPayouts = fsm.Command[Export, Batch]{
	Name: "payment.export/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNothingApproved, ErrPaused},
	Words: fsm.Words{Title: "Export of a payout file", Act: "export the payouts of {Tenant} for the bank", Group: "money"},
}

func exportPayouts(ctx *fsm.Context, c Export) (Batch, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Batch{}, fsm.ErrNotPermitted
	}
	if Paused(ctx, c.Tenant) {
		return Batch{}, ErrPaused
	}
	var ready []Payment
	payable, short := Payable(ctx, c.Tenant), Short(ctx, c.Tenant)
	whyMayBeDebited := WhyMayBeDebited(ctx)
	for p := range c.approved(ctx) {
		if payable(&p) && !short(&p) && whyMayBeDebited(&p) == "" && len(ready) < MaxBatch {
			ready = append(ready, p)
		}
	}
	if len(ready) == 0 {
		return Batch{}, ErrNothingApproved
	}
	b := Batch{Tenant: c.Tenant, Number: nextNumber(ctx, c.Tenant), Count: int64(len(ready)), At: ctx.Now, Version: ctx.Version, Date: c.Date}
	b.Unaddressed = c.Unaddressed
	b.Initiator = c.Initiator
	b.Debtor, _ = BankOf(ctx, c.Tenant) // CSV needs none
	if c.ACH.Created != 0 {
		if err := c.ACH.number(ctx, &b, ready); err != nil {
			return Batch{}, err
		}
	}
	batches.Put(ctx, b)
	for _, p := range ready {
		p.Status, p.Out.Batch = Submitted, b.Number
		p.save(ctx)
	}
	return b, nil
}

// approved iterates over the approved payouts that an export may take, newest first. It reads no row that Only leaves out.
func (c *Export) approved(r store.Reader) iter.Seq[Payment] {
	chosen := map[store.ID]bool{}
	for _, id := range c.Only {
		chosen[id] = true
	}
	return func(yield func(Payment) bool) {
		for _, id := range byStatus.Keys(r, approvedOf(c.Tenant), nil) {
			if len(chosen) > 0 && !chosen[id] {
				continue
			}
			if p, _ := payments.Get(r, id); !yield(p) {
				return
			}
		}
	}
}

func approvedOf(tenant string) store.Pair[store.Text, store.Text] {
	return store.PairOf(store.Text(tenant+" "+string(Out)), store.Text(Approved))
}

// CountApproved returns how many approved payouts a bank account has, without reading them.
func CountApproved(r store.Reader, tenant string) (count int) {
	for range byStatus.Keys(r, approvedOf(tenant), nil) {
		count++
	}
	return count
}

// Payable tells of the payouts of a tenant which may be given to the bank now, and have not
// been yet. One that an operator says is paid stays here until the second has decided.
func Payable(r store.Reader, tenant string) func(*Payment) bool {
	byHand := paidByHand(r, tenant)
	return func(p *Payment) bool {
		return p.Status == Approved && p.Rail == Bank && !p.Out.Revived && !byHand[p.ID] && !p.stopped(r)
	}
}

// paidByHand has the payouts about whose end a request waits for its second person.
func paidByHand(r store.Reader, tenant string) map[store.ID]bool {
	byHand := map[store.ID]bool{}
	for _, w := range approval.In(r, tenant, approval.Waiting, nil) {
		byHand[approval.InputOf(w.Act, BookByHand).Payout], byHand[approval.InputOf(w.Act, SettlePayout).ID] = true, true
	}
	return byHand
}

// InBatch visits the payouts of a batch, always in the same order.
func InBatch(r store.Reader, tenant string, number uint64) iter.Seq2[store.Cursor, Payment] {
	return byBatch.Scan(r, store.PairOf(store.Text(tenant), store.Uint64(number)), nil)
}

// Outcome is what a bank says of one payout.
type Outcome struct {
	Payout   store.ID `cbor:"1,keyasint"`
	Returned bool     `cbor:"2,keyasint,omitempty"` // else it has arrived
	External string   `cbor:"3,keyasint"`           // the bank's id of this fact
	Reason   string   `cbor:"4,keyasint,omitempty"` // of a return, encrypted
}

// Outcomes is the input of ImportOutcomes.
type Outcomes struct {
	Tenant string    `cbor:"1,keyasint"`
	Rows   []Outcome `cbor:"2,keyasint"`

	Plan Plan `cbor:"3,keyasint,omitempty" since:"5"`
}

// Imported counts the outcomes that were new, and those that were known.
type Imported struct {
	New   int64 `cbor:"1,keyasint"`
	Known int64 `cbor:"2,keyasint"`

	Followed Followed `cbor:"3,keyasint,omitempty" since:"5"`
}

// ImportOutcomes books what a bank says, all or nothing. A refusal names the index of
// its row. The same facts once more change nothing.
var ImportOutcomes = fsm.Command[Outcomes, Imported]{
	Name:    "payment.import/1",
	Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout, ErrPayoutState, ErrWalletClosed, wallet.ErrRefConflict},
	Words: fsm.Words{
		RequestTitle: "Outcome of a payout",
		Act:          "import the bank’s answers on {payouts:Rows} of {Tenant}{returns:Rows}",
		Button:       "Settle {sum}",
		Warning:      "Do this only if the bank has confirmed that it paid the payout.",
		Grave:        true,
		Group:        "money",
		Variant:      fsm.VariantOf(func(in Outcomes) string { return strconv.FormatBool(len(in.Rows) == 1 && in.Rows[0].Returned) }),
		Variants: map[string]fsm.Words{
			"true": {Button: "Refund {sum}", Warning: "Do this only if the bank has confirmed that it will not pay. If the bank pays after all, the money has left twice."},
		},
	},
	Guard: fsm.Guard[Outcomes]{
		Roles: []string{identity.Treasurer},
		Staff: outcomeRule,
	},
}

// ErrNamesLine refuses to end a doubt under the bank's id of a waiting line. The command would end that line's wait too, even under screening.
var ErrNamesLine = fsm.Reject(fsm.Conflict, "reference_of_waiting_line")

// outcomeRule lets staff end the doubt about one payout.
func outcomeRule(r store.Reader, name string, c Outcomes) (fsm.Rule, error) {
	if len(c.Rows) != 1 {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	tenant := name
	if LedgerOf(c.Tenant) == name {
		tenant = c.Tenant
	}
	line, _ := FindUnmatched(r, tenant, Bank, c.Rows[0].External)
	if line.ID != "" && line.Waits() {
		return fsm.Rule{}, ErrNamesLine
	}
	return PayoutRule(r, name, c.Rows[0].Payout, (*Payment).InDoubt)
}

func importOutcomes(ctx *fsm.Context, c Outcomes) (done Imported, err error) {
	attributeToFile(ctx, c.Tenant, c.Plan.File)
	if ctx.Actor.Kind != fsm.Operator {
		return Imported{}, fsm.ErrNotPermitted
	}
	followed, err := c.Plan.follow(ctx, len(c.Rows), func(row int, departs bool) (func(*RowEffect), error) {
		if row == 0 {
			done = Imported{}
		}
		o := c.Rows[row]
		before, _ := Get(ctx, c.Tenant, o.Payout)
		complete := func(e *RowEffect) { e.completeForPayout(ctx, &before) }
		if departs {
			return complete, nil
		}
		known, err := o.book(ctx, c.Tenant)
		if rejection, refused := fsm.AsRejection(err); refused {
			return nil, rejection.With(fsm.Number("index", int64(row)))
		}
		if known {
			done.Known++
		} else {
			done.New++
		}
		return complete, err
	})
	done.Followed = followed
	return done, err
}

// book books one outcome, unless it is known.
func (o *Outcome) book(ctx *fsm.Context, tenant string) (known bool, err error) {
	p, ok := Get(ctx, tenant, o.Payout)
	if !ok || p.Direction != Out || p.Rail != Bank {
		return false, ErrNoPayout
	}
	o.External = bookingID(ctx, p.holder(), o.External, !o.Returned)
	endWait(ctx, externalOf(p.holder(), Bank, o.External), p.Amount, p.Currency)
	defer touchLine(ctx, tenant, o.External)
	if p.mayLeave() && !o.Returned {
		p.Out.SettledBy = ByOutcome
	}
	return p.conclude(ctx, o)
}

// mayLeave tells that a bank may have the payout, and has not said what became of it.
func (p *Payment) mayLeave() bool { return p.Status == Approved || p.Status == Submitted }
