package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Unwritable is the failure reason of a payout that could not be written into any file for the bank.
const Unwritable = "payee_details_insufficient"

// Omission is an approved payout that an export could not write.
type Omission struct {
	Payout store.ID `cbor:"1,keyasint"`
	Cause  string   `cbor:"2,keyasint"` // completes the sentence "payout ID …", and contains no data of the payee
}

// Omissions is the input of LeaveOut, and the row that it stores.
type Omissions struct {
	Tenant  string     `cbor:"1,keyasint"`
	Payouts []Omission `cbor:"2,keyasint,omitempty"`
}

var omissions = store.NewTable("payment.omissions", func(o *Omissions) store.Text { return store.Text(o.Tenant) }).Since(3)

// LeftOut returns the payouts of a bank account that exports have left out, and that are still Approved.
func LeftOut(r store.Reader, tenant string) (waiting []Omission) {
	row, _ := omissions.Get(r, store.Text(tenant))
	for _, o := range row.Payouts {
		p, _ := Get(r, tenant, o.Payout)
		if p.Direction == Out && p.Status == Approved {
			waiting = append(waiting, o)
		}
	}
	return waiting
}

// CauseOfOmission returns why an export has left out a payout. It reports false if the payout is not listed or is no longer
// Approved.
func CauseOfOmission(r store.Reader, tenant string, id store.ID) (cause string, left bool) {
	row, _ := omissions.Get(r, store.Text(tenant))
	at := slices.IndexFunc(row.Payouts, func(o Omission) bool { return o.Payout == id })
	p, _ := Get(r, tenant, id)
	if at < 0 || p.Direction != Out || p.Status != Approved {
		return "", false
	}
	return row.Payouts[at].Cause, true
}

// LeaveOut replaces the list of the payouts that exports have left out, and keeps at most MaxBatch of them. The caller has
// to find these payouts, because the state machine cannot read their encrypted destinations. The payouts stay Approved.
var LeaveOut = fsm.Command[Omissions, fsm.Nothing]{
	Name: "payment.leave_out/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Act: "leave {payouts:Payouts} of {Tenant} out of the file for the bank", Group: "money"},
}

func leaveOut(ctx *fsm.Context, c Omissions) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	c.Payouts = c.Payouts[:min(len(c.Payouts), MaxBatch)]
	if !legacyLeavesOmissionsUnmarked(ctx) {
		c.markPayouts(ctx)
	}
	omissions.Put(ctx, c)
	return fsm.Nothing{}, nil
}

// markPayouts stores the cause in each payout of the new list, and removes it from those that only the old list has. Saving
// a payout announces the change to its owner.
func (c *Omissions) markPayouts(ctx *fsm.Context) {
	causes := map[store.ID]string{}
	for _, o := range c.Payouts {
		causes[o.Payout] = o.Cause
	}
	for _, o := range slices.Concat(LeftOut(ctx, c.Tenant), c.Payouts) {
		p, _ := Get(ctx, c.Tenant, o.Payout)
		if p.Direction == Out && p.Status == Approved && p.Out.Omission != causes[p.ID] {
			p.Out.Omission = causes[p.ID]
			p.save(ctx)
		}
	}
}

// IsMarked reports whether the payout itself shows this omission. That is not so if it was left out before version 6.
func (o Omission) IsMarked(r store.Reader, tenant string) bool {
	p, _ := Get(r, tenant, o.Payout)
	return p.Out.Omission == o.Cause
}

// Omitted is the input of FailLeftOut.
type Omitted struct {
	Tenant string   `cbor:"1,keyasint"`
	Payout store.ID `cbor:"2,keyasint"`
}

// ErrNotLeftOut means that no export has left the payout out, or that the payout is not Payable at present.
var ErrNotLeftOut = fsm.Reject(fsm.Conflict, "payout_not_left_out")

// FailLeftOut fails a payout that an export has left out. Amount and fee go back to the customer. If the payout was the
// return of a credit, that credit becomes unmatched again. The command is rejected as long as the money may have left in
// another way: by a manual payment, in a file that a restore has lost, or in a refused file that the bank may have debited.
var FailLeftOut = fsm.Command[Omitted, Payment]{
	Name: "payment.fail_left_out/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNotLeftOut, ErrPaused, ErrMayBeDebited},
	Words: fsm.Words{Act: "give up {payout:Payout}, which no file for the bank could take", Group: "money"},
}

func failLeftOut(ctx *fsm.Context, c Omitted) (Payment, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Payment{}, fsm.ErrNotPermitted
	}
	_, left := CauseOfOmission(ctx, c.Tenant, c.Payout)
	p, _ := Get(ctx, c.Tenant, c.Payout)
	p.Out.Revived = false // Failing a revived payout takes the place of DecideRevived.
	if !left || !Payable(ctx, c.Tenant)(&p) {
		return Payment{}, ErrNotLeftOut
	}
	restore := RestoreOf(ctx, c.Tenant)
	mayBeInLostFile := restore.Epoch != 0 && !restore.Resumed && p.CreatedAt <= restore.Time
	if mayBeInLostFile {
		return Payment{}, ErrPaused
	}
	if err := p.checkRefund(ctx, ErrMayBeDebited); err != nil {
		return Payment{}, err
	}
	err := p.release(ctx, Unwritable, "")
	return p, err
}
