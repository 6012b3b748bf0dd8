package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Rejections about restores.
var (
	ErrPaused    = fsm.Reject(fsm.Conflict, "exports_paused")
	ErrNoRestore = fsm.Reject(fsm.Conflict, "not_restored")
)

// resumption says for which restore an operator has settled what the bank of a tenant has.
type resumption struct {
	Tenant string `cbor:"1,keyasint"`
	Epoch  uint32 `cbor:"2,keyasint"`
}

var resumptions = store.NewTable("payment.resumptions", func(r *resumption) store.Text { return store.Text(r.Tenant) }).Since(2)

// lostPayout is one that the bank has had and the books do not know. It may be the return of a line.
type lostPayout struct {
	ID    store.ID  `cbor:"1,keyasint"`
	Batch uint64    `cbor:"2,keyasint"`
	Lines []Receipt `cbor:"3,keyasint,omitempty" since:"3"` // that wait for it in a ledger
	Terms Terms     `cbor:"4,keyasint,omitempty" since:"3"`

	ACH     ACHEntry    `cbor:"5,keyasint,omitempty" since:"5"`
	Answers []ACHAnswer `cbor:"6,keyasint,omitempty" since:"5"` // that wait for it in a ledger
}

var lostPayouts = store.NewTable("payment.lost_payouts", func(l *lostPayout) store.ID { return l.ID }).Since(2)

// lostOf finds a lost payout by its whole id, or by the digits that a NACHA file has of that.
func lostOf(r store.Reader, id store.ID) (lostPayout, bool) {
	lost, found := lostPayouts.Get(r, id)
	if cut := len("po_") + ACHDigits; !found && len(id) > cut {
		return lostPayouts.Get(r, id[:cut])
	}
	return lost, found
}

// Restore is the last restore or recovery, as it concerns one bank account. Either may have
// lost batches that the bank has. It is zero for a ledger that has had neither.
type Restore struct {
	fsm.EpochBegun
	Resumed  bool // an operator has said which batches the bank has
	Exported bool // a batch was made since
}

// RestoreOf returns the last restore as it concerns the bank account of a tenant.
func RestoreOf(r store.Reader, tenant string) Restore {
	epochs := fsm.Restores(r)
	if len(epochs) == 0 {
		return Restore{}
	}
	begun, last := epochs[len(epochs)-1], lastBatch(r, tenant)
	resumed, _ := resumptions.Get(r, store.Text(tenant))
	return Restore{EpochBegun: begun, Resumed: resumed.Epoch == begun.Epoch, Exported: last.At > begun.Time && !last.Forgotten}
}

// Open reports whether nobody has said which batches the bank has, nor gone on without that.
func (r Restore) Open() bool { return r.Epoch != 0 && !r.Resumed && !r.Exported }

// FirstNumber is the lowest number that a new batch gets after the restore. See nextNumber.
func (r Restore) FirstNumber() uint64 { return uint64(int64(r.Time) / store.Second) }

// Paused reports whether a tenant can make no new batch before ResumeExports. It is false at version 1.
func Paused(r store.Reader, tenant string) bool {
	return settings.PauseExports.Of(r) && RestoreOf(r, tenant).Open()
}

// BankTenants lists the tenants whose bank account is set: the payment APIs, and then the ledgers.
func BankTenants(r store.Reader) (tenants []string) {
	for _, bank := range banks {
		if _, set := bank.account.Of(r); set {
			tenants = append(tenants, bank.tenant)
		}
	}
	return append(tenants, BoundLedgers(r)...)
}

// nextNumber is the number of a new batch. After a restore the numbers go on from its time in
// seconds since 1970. So they repeat none that it has lost, even if a file is overlooked or the
// same backup is restored twice.
func nextNumber(ctx *fsm.Context, tenant string) uint64 {
	next := lastBatch(ctx, tenant).Number + 1
	if restore := RestoreOf(ctx, tenant); ctx.Version >= 2 && !restore.Exported {
		return max(next, restore.FirstNumber())
	}
	return next
}

// Sent is what a file that went to the bank says of its batch.
type Sent struct {
	Number  uint64   `cbor:"1,keyasint"`
	Message string   `cbor:"2,keyasint,omitempty"`           // see Batch
	Payouts []string `cbor:"3,keyasint"`                     // see PayoutByDigits
	Terms   []Terms  `cbor:"4,keyasint,omitempty" since:"3"` // of each of them, for a ledger

	// A NACHA file has these, and only the first ACHDigits of each payout. Date is as in Batch.
	ACH     ACHFile    `cbor:"5,keyasint,omitempty" since:"5"`
	Entries []ACHEntry `cbor:"6,keyasint,omitempty" since:"5"`
	Date    store.Time `cbor:"7,keyasint,omitempty" since:"5"`
}

// Terms is a keyed hash of how much a payout pays to which account, or zero if that is not known.
type Terms uint64

// Resume is the input of ResumeExports.
type Resume struct {
	Tenant string `cbor:"1,keyasint"`
	Epoch  uint32 `cbor:"2,keyasint"`           // of the restore, so that an approval does not count for a later one
	Sent   []Sent `cbor:"3,keyasint,omitempty"` // since the backup
}

// Missed is fired with the id and the tenant of a payout that the bank has and that has no row
// here. A domain that keeps payouts to itself until they are approved hands it over by Dispatch.
var Missed = fsm.NewHook[Payment]("payment.missed")

// ResumeExports marks the payouts of some files as sent, approved or not, and ends the pause after
// a restore. It may be repeated with files that were overlooked. Its result counts the payouts
// that it has marked.
var ResumeExports = fsm.Command[Resume, int64]{
	Name: "payment.resume_exports/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoRestore},
	Words: fsm.Words{
		RequestTitle: "Resumption of payouts",
		Act:          "resume the files of {Tenant} for the bank after a restore",
		Group:        "money",
	},
}

func resumeExports(ctx *fsm.Context, c Resume) (marked int64, err error) {
	if ctx.Actor.Kind != fsm.Operator {
		return 0, fsm.ErrNotPermitted
	}
	if c.Epoch == 0 || c.Epoch != RestoreOf(ctx, c.Tenant).Epoch {
		return 0, ErrNoRestore
	}
	if err := ResumeExports.Agreed(ctx, c); err != nil {
		return 0, err
	}
	for _, file := range c.Sent {
		count, err := file.enter(ctx, c.Tenant)
		if err != nil {
			return 0, err
		}
		marked += count
	}
	resumptions.Put(ctx, resumption{Tenant: c.Tenant, Epoch: c.Epoch})
	return marked, nil
}

// enter puts the unsent payouts of a file into a batch under the file's number, by which the bank
// reports on them. A batch that the ledger has made itself never changes.
func (s *Sent) enter(ctx *fsm.Context, tenant string) (marked int64, err error) {
	b, known := BatchOf(ctx, tenant, s.Number)
	taken := known && !b.Forgotten
	if taken || !known {
		b = Batch{Tenant: tenant, Number: s.Number, At: ctx.Now, Forgotten: true, Date: s.Date, ACH: s.ACH}
	}
	if s.ACH.Created != 0 {
		o, _ := OriginatorOf(ctx, tenant)
		o.pass(ctx, &s.ACH)
	}
	if taken {
		b.Number = nextNumber(ctx, tenant)
	}
	for i, digits := range s.Payouts {
		var entry ACHEntry
		if i < len(s.Entries) {
			entry = s.Entries[i]
		}
		if _, ok := PayoutByDigits(ctx, tenant, digits); !ok {
			if err := Missed.Fire(ctx, Payment{ID: store.ID("pay_" + digits), Tenant: tenant}); err != nil {
				return 0, err
			}
		}
		if p, known := PayoutByDigits(ctx, tenant, digits); !known {
			id := store.ID("po_" + digits)
			lost, _ := lostPayouts.Get(ctx, id)
			lost.ID = id
			lost.Batch = b.Number
			lost.ACH = entry
			if i < len(s.Terms) {
				lost.Terms = s.Terms[i]
			}
			lostPayouts.Put(ctx, lost)
		} else if p.Unsent() {
			p.Status = Submitted
			p.Out.Revived = false
			p.ApprovedAt = cmp.Or(p.ApprovedAt, ctx.Now)
			p.Out.Batch = b.Number
			p.Out.ACH = entry
			p.save(ctx)
			marked++
		}
	}
	if marked > 0 || !taken {
		b.Count += marked
		if ctx.Version >= 4 {
			b.InFile = int64(len(s.Payouts))
		}
		b.Message = cmp.Or(b.Message, s.Message)
		batches.Put(ctx, b)
	}
	return marked, nil
}

// Unsent reports whether a payout is to be paid by the bank, and that the ledger has no record of sending it there.
func (p *Payment) Unsent() bool {
	return p.Rail == Bank && p.Undispatched()
}
