package payment

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/store"
)

// requeueVersion is the state-machine version from which the payouts of a refused file can return to the queue.
const requeueVersion = 6

// MaxRefusalReference is how many bytes the bank's reference of a refusal may have. That is enough for 100 characters.
const MaxRefusalReference = 400

// Rejections about refused files.
var (
	// ErrNotRequeued keeps the payouts of a batch where they are. Its detail "reason" says why.
	ErrNotRequeued = fsm.Reject(fsm.Conflict, "batch_not_requeued")
	// ErrRequeued refuses to write or send a batch whose payouts have left it.
	ErrRequeued = fsm.Reject(fsm.Conflict, "batch_requeued")
)

// Requeuing is the input of RequeueBatch.
type Requeuing struct {
	Tenant    string `cbor:"1,keyasint"`
	Number    uint64 `cbor:"2,keyasint"`
	Reference string `cbor:"3,keyasint"` // under which the bank has refused the file
}

// Requeued is the result of RequeueBatch.
type Requeued struct {
	Count int64 `cbor:"1,keyasint"`
}

// BatchRequeued is fired once the payouts of a batch have returned to the queue.
var BatchRequeued = fsm.NewHook[Requeuing]("payment.batch_requeued")

// RequeueBatch makes the Submitted payouts of a batch Approved again, after the bank has refused its whole file. They keep
// their ids and their held money, and are screened again. Nothing in the state proves a refusal, so in production the command
// needs two people even without dual control. It is rejected if anything suggests that the bank may pay the file.
var RequeueBatch = fsm.Command[Requeuing, Requeued]{
	Name: "payment.requeue_batch/1", Since: requeueVersion, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNotRequeued},
	Words: fsm.Words{
		RequestTitle: "Requeuing of a refused payout file",
		Act:          "requeue batch {Number} of {Tenant}, which the bank has refused under the reference {Reference}",
		Button:       "Requeue the payouts",
		Warning:      "Do this only if the bank got this file once, and has confirmed in writing that it will pay none of it. The payouts leave again with the next export.",
		Grave:        true,
		Group:        "money",
	},
	Guard: fsm.Guard[Requeuing]{
		Roles: []string{identity.Treasurer},
		Staff: requeueRule,
	},
}

// requeueRule lets two treasurers requeue a batch of a ledger.
func requeueRule(r store.Reader, name string, c Requeuing) (fsm.Rule, error) {
	if LedgerOf(c.Tenant) != name || !IsBound(r, c.Tenant) || len(c.Reference) > MaxRefusalReference {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	return fsm.Rule{Subject: fmt.Sprintf("batch %s %d", c.Tenant, c.Number)}, nil
}

func requeueBatch(ctx *fsm.Context, c Requeuing) (Requeued, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Requeued{}, fsm.ErrNotPermitted
	}
	b, _ := BatchOf(ctx, c.Tenant, c.Number)
	payouts := b.payouts(ctx)
	submitted := slices.DeleteFunc(slices.Clone(payouts), func(p Payment) bool { return p.Status != Submitted })
	refused := b.refusal(ctx.Now, payouts)
	refused.Reference = c.Reference
	if obstacle := refused.obstacle(ctx, &b, payouts); obstacle != "" {
		return Requeued{}, ErrNotRequeued.With(fsm.Text("reason", obstacle))
	}
	if err := RequeueBatch.StrictlyAgreed(ctx, c); err != nil {
		return Requeued{}, err
	}
	ctx.NoteObject(refused.preview(&b, submitted))
	refusals.Put(ctx, refused)
	for _, p := range submitted {
		p.leaveBatch(ctx)
		p.Status = Approved
		p.save(ctx)
	}
	return Requeued{Count: int64(len(submitted))}, BatchRequeued.Fire(ctx, c)
}

// obstacle says why the payouts of a batch cannot return to the queue, and is empty if they can.
func (f *Refusal) obstacle(ctx *fsm.Context, b *Batch, payouts []Payment) string {
	_, isRefused := RefusalOf(ctx, b.Tenant, b.Number)
	switch {
	case b.Number == 0:
		return "this bank account has no batch of that number"
	case strings.TrimSpace(f.Reference) == "":
		return "the bank's reference of its refusal is missing"
	case isRefused:
		return "its payouts have returned to the queue before"
	}
	if obstacle := b.whyNotSentOnce(ctx); obstacle != "" {
		return obstacle
	}
	byHand := paidByHand(ctx, b.Tenant)
	for i := range payouts {
		p := &payouts[i]
		if byHand[p.ID] || p.Out.Claims > 0 {
			return fmt.Sprintf("a request to end payout %s by hand is pending; decide that request first", p.ID)
		}
		if obstacle := p.whyMayBePaid(); obstacle != "" {
			return fmt.Sprintf("%s; %s", fmt.Sprintf(obstacle, p.ID), endByOutcomes)
		}
	}
	if !slices.ContainsFunc(payouts, func(p Payment) bool { return p.Status == Submitted }) {
		return "none of its payouts is submitted; order those that have failed again"
	}
	return f.debitObstacle(ctx, payouts)
}

// debitObstacle is empty unless an unmatched debit may be for the batch, or for an earlier file of one of its payouts.
func (f *Refusal) debitObstacle(r store.Reader, payouts []Payment) string {
	for _, s := range sumsByCurrency(payouts) {
		if debit := f.possibleDebit(r, s.Currency); debit != "" {
			return fmt.Sprintf("the unmatched debit %s may be for this batch; match, book or dismiss that line first", debit)
		}
	}
	whyMayBeDebited := WhyMayBeDebited(r)
	for i := range payouts {
		if cause := whyMayBeDebited(&payouts[i]); cause != "" {
			return fmt.Sprintf("payout %s %s", payouts[i].ID, cause)
		}
	}
	return ""
}

const endByOutcomes = "ask the bank about each payout, and import a CSV of outcomes with a different reference in each row; " +
	"the payouts that it gives as returned then fail, and must be ordered again"

// whyNotSentOnce is empty if nothing suggests that the bank has had the file more than once. Nobody but the two people
// knows how often a person has delivered a file, so a file that Coffer has written only once counts as sent once.
func (b *Batch) whyNotSentOnce(ctx *fsm.Context) string {
	copies := Copies{Tenant: b.Tenant, Batch: b.Number}
	_ = CopiesAsked.Fire(ctx, &copies) // The listener only reads, so there is no error to handle.
	restore := RestoreOf(ctx, b.Tenant)
	isOlderThanRestore := b.Forgotten || restore.Epoch != 0 && b.At <= restore.Time
	switch {
	case isOlderThanRestore, copies.MayHaveLostResend:
		return "it was made before a restore, so it is unknown how often it was sent; " + endByOutcomes
	case copies.Resent:
		return "the bank connection was told to send it again, so the bank may pay one copy; " + endByOutcomes
	case copies.AwaitsUpload:
		return "the bank connection has yet to send it"
	case b.Rewritten, copies.Rewritten:
		return "its file was written again with --batch, so the bank may have two copies and pay one; " + endByOutcomes
	case legacyHidesRewrites(b) && !copies.SentOnce:
		return "it was made before the upgrade was finalized, so it is unknown how often it was written; " + endByOutcomes
	}
	return ""
}

// whyMayBePaid returns a format for the payout's id that says why the bank may pay the payout, or "" if nothing suggests that.
// A rejection without a cause, such as an ACH reject, is no such sign. An ACH return or correction is one, because only an
// entry that has reached the payee's bank gets it.
func (p *Payment) whyMayBePaid() string {
	isAnswer := func(code string) bool { return !strings.HasPrefix(code, ACHRejectMark) }
	isRefusal := p.Out.Doubt == Unexplained && slices.Contains([]string{"", "RJCT", "CANC"}, p.Out.Report.Status)
	switch {
	case p.hasLeft():
		return "the bank has paid payout %s"
	case p.Out.Taken.Accepts():
		return "the bank has accepted payout %s"
	case slices.ContainsFunc(strings.Fields(p.Out.ACH.Codes), isAnswer):
		return "the payee's bank has answered payout %s"
	case p.Out.Doubt != "" && !isRefusal:
		return "the bank may still pay payout %s (" + string(p.Out.Doubt) + ")"
	}
	return ""
}

// MayBeRefused reports whether the payout is at the bank, and nothing that the bank has said about it rules out RequeueBatch.
func (p *Payment) MayBeRefused() bool { return p.Status == Submitted && p.whyMayBePaid() == "" }

// RefusedFileKind is the kind of the object that describes the file in the effects of RequeueBatch.
const RefusedFileKind = "file of batch"

// preview returns the file as the approver of the request sees it.
func (f *Refusal) preview(b *Batch, requeued []Payment) fsm.Object {
	sums := sumsByCurrency(requeued)
	var totals []string
	for _, s := range sums {
		totals = append(totals, money.Text(s.Amount, s.Currency))
	}
	file := fmt.Sprintf("%s-%d-%d", MessagePrefix(b.Tenant), DayOf(b.At), b.Number)
	if b.ACH.Created != 0 {
		file = fmt.Sprintf("NACHA file %d of %s", b.ACH.OfDay, DayOf(b.ACH.Created))
	}
	o := fsm.Object{Kind: RefusedFileKind, ID: fmt.Sprint(b.Number), Tenant: b.Tenant, Fields: []fsm.Field{
		{Name: "file", Value: file},
		{Name: "made on", Value: DayOf(b.At).String()},
		{Name: "payouts that return to the queue", Value: fmt.Sprint(len(requeued))},
		{Name: "their sum", Value: strings.Join(totals, ", ")},
		{Name: "bank’s reference of the refusal", Value: f.Reference, Changes: true},
	}}
	if len(sums) == 1 {
		o.Amount = int64(sums[0].Amount)
		o.Currency = sums[0].Currency
	}
	return o
}

// BatchNumber is the input of NoteRewrite.
type BatchNumber struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
}

// NoteRewrite comes before an operator gets the file of a batch a second time, so that RequeueBatch no longer counts the batch
// as sent once. It works while writes are frozen, because people may need the file most then.
var NoteRewrite = fsm.Command[BatchNumber, fsm.Nothing]{
	Name: "payment.note_rewrite/1", Since: requeueVersion, System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrRequeued},
	Words: fsm.Words{Act: "write the file of batch {Number} of {Tenant} again", Group: "money"},
}

func noteRewrite(ctx *fsm.Context, c BatchNumber) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if _, isRefused := RefusalOf(ctx, c.Tenant, c.Number); isRefused {
		return fsm.Nothing{}, ErrRequeued
	}
	b, found := BatchOf(ctx, c.Tenant, c.Number)
	if found {
		b.Rewritten = true
		batches.Put(ctx, b)
	}
	return fsm.Nothing{}, nil
}
