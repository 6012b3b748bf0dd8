package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Rejections about restores.
var (
	ErrPaused    = fsm.Reject(fsm.Conflict, "exports_paused")
	ErrNoRestore = fsm.Reject(fsm.Conflict, "not_restored")
)

// resumption records the latest restore after which an operator has run ResumeExports for a tenant.
type resumption struct {
	Tenant string `cbor:"1,keyasint"`
	Epoch  uint32 `cbor:"2,keyasint"`
}

var resumptions = store.NewTable("payment.resumptions", func(r *resumption) store.Text { return store.Text(r.Tenant) }).Since(2)

// lostPayout is a payout that was sent to the bank, but that the books do not have because a restore has lost it. It may
// also be the return of a credit to its payer.
type lostPayout struct {
	ID    store.ID  `cbor:"1,keyasint"`
	Batch uint64    `cbor:"2,keyasint"`
	Lines []Receipt `cbor:"3,keyasint,omitempty" since:"3"` // a ledger's lines that name it, kept for Enter
	Terms Terms     `cbor:"4,keyasint,omitempty" since:"3"`

	ACH     ACHEntry    `cbor:"5,keyasint,omitempty" since:"5"`
	Answers []ACHAnswer `cbor:"6,keyasint,omitempty" since:"5"` // a ledger's ACH responses to it, kept for Enter

	// BankAccount names the ledger's bank account from which it was sent. It is empty for MainAccount.
	BankAccount string `cbor:"7,keyasint,omitempty" since:"6"`
}

var lostPayouts = store.NewTable("payment.lost_payouts", func(l *lostPayout) store.ID { return l.ID }).Since(2)

// lostOf finds a lost payout by its full id, or by the first ACHDigits digits of the id, which are all that a NACHA file
// carries.
func lostOf(r store.Reader, id store.ID) (lostPayout, bool) {
	lost, found := lostPayouts.Get(r, id)
	if cut := len("po_") + ACHDigits; !found && len(id) > cut {
		return lostPayouts.Get(r, id[:cut])
	}
	return lost, found
}

// Restore describes the last restore or recovery from the viewpoint of one bank account. Either may have lost batches that
// were already sent to the bank. It is zero if the installation has had neither.
type Restore struct {
	fsm.EpochBegun
	// Resumed says that an operator has said which batches the bank has. In a ledger that must be so for every bank
	// account, because a payout that one bank has had could otherwise be sent to another.
	Resumed  bool
	Exported bool // a batch was made since
}

// RestoreOf returns the last restore as it concerns the bank account of a tenant.
func RestoreOf(r store.Reader, tenant string) Restore {
	epochs := fsm.Restores(r)
	if len(epochs) == 0 {
		return Restore{}
	}
	begun, last := epochs[len(epochs)-1], lastBatch(r, tenant)
	return Restore{EpochBegun: begun, Resumed: len(UnresumedTenants(r, LedgerOf(tenant))) == 0, Exported: last.At > begun.Time && !last.Forgotten}
}

// UnresumedTenants lists the tenants of a ledger or a payment API for which nobody has run ResumeExports since the last restore.
func UnresumedTenants(r store.Reader, ledger string) []string {
	epochs := fsm.Restores(r)
	if len(epochs) == 0 {
		return nil
	}
	return slices.DeleteFunc(TenantsOf(r, ledger), func(tenant string) bool {
		resumed, _ := resumptions.Get(r, store.Text(tenant))
		return resumed.Epoch == epochs[len(epochs)-1].Epoch
	})
}

// inheritResumption keeps a bank account that is about to be added from pausing a ledger whose last restore is dealt with.
func inheritResumption(ctx *fsm.Context, tenant string) {
	restore := RestoreOf(ctx, LedgerOf(tenant))
	if restore.Epoch == 0 || restore.Open() {
		return
	}
	for _, resumed := range append(UnresumedTenants(ctx, LedgerOf(tenant)), tenant) {
		resumptions.Put(ctx, resumption{Tenant: resumed, Epoch: restore.Epoch})
	}
}

// Open reports whether it is still unknown which batches the bank has: there was a restore, and since then nobody has run
// ResumeExports or made a new batch.
func (r Restore) Open() bool { return r.Epoch != 0 && !r.Resumed && !r.Exported }

// FirstNumber is the lowest number that a new batch gets after the restore. See nextNumber.
func (r Restore) FirstNumber() uint64 { return uint64(int64(r.Time) / store.Second) }

// Paused reports whether the tenant must run ResumeExports before it can make a new batch.
func Paused(r store.Reader, tenant string) bool {
	return !legacyExportsWithoutResuming(r) && RestoreOf(r, tenant).Open()
}

// BankTenants lists the tenants whose bank account is set: the payment APIs, and then the bank accounts of the ledgers.
func BankTenants(r store.Reader) (tenants []string) {
	for _, bank := range banks {
		if _, set := bank.account.Of(r); set {
			tenants = append(tenants, bank.tenant)
		}
	}
	return append(tenants, BoundTenants(r)...)
}

// nextNumber returns the number of a new batch. After a restore, numbering continues from the time of the restore in seconds
// since 1970. So no number of a lost batch is used again, even if the operator overlooks a file or restores the same backup
// twice.
func nextNumber(ctx *fsm.Context, tenant string) uint64 {
	next := lastBatch(ctx, tenant).Number + 1
	if restore := RestoreOf(ctx, tenant); !legacyReusesBatchNumbers(ctx) && !restore.Exported {
		return max(next, restore.FirstNumber())
	}
	return next
}

// Sent describes a batch as it was read back from a file that went to the bank.
type Sent struct {
	Number  uint64   `cbor:"1,keyasint"`
	Message string   `cbor:"2,keyasint,omitempty"`           // see Batch
	Payouts []string `cbor:"3,keyasint"`                     // see PayoutByDigits
	Terms   []Terms  `cbor:"4,keyasint,omitempty" since:"3"` // for a ledger, the terms of each payout

	// ACH, Entries and Date are set for a NACHA file, whose Payouts have only the first ACHDigits digits. Date is as in
	// Batch.
	ACH     ACHFile    `cbor:"5,keyasint,omitempty" since:"5"`
	Entries []ACHEntry `cbor:"6,keyasint,omitempty" since:"5"`
	Date    store.Time `cbor:"7,keyasint,omitempty" since:"5"`

	// BankAccount names the bank account that has sent the file, if Resume.OfAll is set. It is empty for MainAccount.
	BankAccount string `cbor:"8,keyasint,omitempty" since:"6"`
}

// Terms is a keyed hash of a payout's amount and destination account, or zero if they are not known.
type Terms uint64

// Resume is the input of ResumeExports.
type Resume struct {
	Tenant string `cbor:"1,keyasint"`
	Epoch  uint32 `cbor:"2,keyasint"`           // of the restore, so that an approval does not count for a later one
	Sent   []Sent `cbor:"3,keyasint,omitempty"` // the files sent to the bank since the backup
	// OfAll says that Tenant is a ledger with several bank accounts, and that Sent has the files of all of them.
	OfAll bool `cbor:"4,keyasint,omitempty" since:"6"`
}

// TenantOf returns the tenant that has sent one of the files.
func (c *Resume) TenantOf(file *Sent) string {
	if !c.OfAll {
		return c.Tenant
	}
	return TenantOf(c.Tenant, file.BankAccount)
}

// Tenants lists the tenants whose exports the command resumes.
func (c *Resume) Tenants(r store.Reader) []string {
	if !c.OfAll {
		return []string{c.Tenant}
	}
	return TenantsOf(r, c.Tenant)
}

// Missed is fired with the id and the tenant of a payout that is in a sent file but is not stored in this package. A domain
// that keeps its payouts in its own tables until they are approved responds by handing the payout over with Dispatch.
var Missed = fsm.NewHook[Payment]("payment.missed")

// ResumeExports ends the pause of exports after a restore. It marks the payouts in the given files as sent, whether or not
// the restored state has them as approved, and returns how many it has marked. It may be repeated with files that were
// overlooked.
var ResumeExports = fsm.Command[Resume, int64]{
	Name: "payment.resume_exports/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoRestore, ErrUnbindable},
	Words: fsm.Words{
		RequestTitle: "Resumption of payout exports",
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
	tenants := c.Tenants(ctx)
	for _, file := range c.Sent {
		sender := c.TenantOf(&file)
		if !slices.Contains(tenants, sender) {
			return 0, ErrUnbindable.With(fsm.Text("reason", "a file is of the bank account "+file.BankAccount+", which the ledger does not have"))
		}
		if file.IsRefused(ctx, sender) {
			continue
		}
		count, err := file.enter(ctx, sender)
		if err != nil {
			return 0, err
		}
		marked += count
	}
	for _, tenant := range tenants {
		resumptions.Put(ctx, resumption{Tenant: tenant, Epoch: c.Epoch})
	}
	return marked, nil
}

// enter marks the unsent payouts of a file as Submitted, and records those that the books lack as lost. It puts them into a
// batch with the file's number, because the bank's reports refer to that number. A batch that an export has made never
// changes, so if such a batch has the number, the payouts get a new one.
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
		if p, isElsewhere := payoutAtOtherBank(ctx, tenant, digits); isElsewhere {
			if !p.Unsent() {
				continue // Two banks have had it. The operator is told, and the debit of this file will stay unmatched.
			}
			if err := p.moveTo(ctx, tenant); err != nil {
				return 0, err
			}
		}
		if _, ok := PayoutByDigits(ctx, tenant, digits); !ok {
			if err := Missed.Fire(ctx, Payment{ID: store.ID("pay_" + digits), Tenant: tenant}); err != nil {
				return 0, err
			}
		}
		if p, known := PayoutByDigits(ctx, tenant, digits); !known {
			id := store.ID("po_" + digits)
			if before, isLost := lostOf(ctx, id); isLost && !before.isOf(tenant) {
				continue // Two banks have had it. It stays with the first, which may have lines for it already.
			}
			lost, _ := lostPayouts.Get(ctx, id)
			lost.ID = id
			lost.Batch = b.Number
			lost.ACH = entry
			lost.BankAccount = furtherNameOf(tenant)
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
		} else if !taken && p.followLostRequeue(ctx, &b, entry) {
			b.Count++
		}
	}
	if marked > 0 || !taken {
		b.Count += marked
		if !legacyOmitsCountInFile(ctx) {
			b.InFile = int64(len(s.Payouts))
		}
		b.Message = cmp.Or(b.Message, s.Message)
		batches.Put(ctx, b)
	}
	return marked, nil
}

// Unsent reports whether the payout goes over the bank rail and is still open, with no record that it was sent to the bank.
func (p *Payment) Unsent() bool {
	return p.Rail == Bank && p.Undispatched()
}
