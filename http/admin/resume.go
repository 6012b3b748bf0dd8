package admin

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// MaxSentPayouts is the maximum number of payouts in all files of one Resume request together.
const MaxSentPayouts = 4 * payment.MaxBatch

var errSent = fsm.Reject(fsm.Invalid, "invalid_sent_files")

// SentFile describes the batch in a payout file that was sent to the bank.
type SentFile struct {
	Number  int64            `json:"number" validate:"min=1,max=999999999999"`
	Message string           `json:"message,omitempty" validate:"max=35" doc:"Its MsgId; CSV has none"`
	Payouts []string         `json:"payouts" validate:"required,min=1,max=5000,dive,min=15,max=32,hexadecimal,lowercase" doc:"The 32 digits of their ids, or the first 15 in a NACHA file"`
	Terms   []bankfile.Terms `json:"terms,omitempty" validate:"max=5000,dive,max=16" doc:"For a ledger: a hash of amount and payee of each payout"`
	ACH     *SentACH         `json:"ach,omitempty"`
	Sender  *bankfile.Sender `json:"sender,omitempty" doc:"Of a NACHA file whose reference code holds its batch number"`

	BankAccount string `json:"bankAccount,omitempty" validate:"max=100" doc:"That has sent it, if the request has ofAll. The default is main"`
}

// Resume is the request that resumes payout exports after a restore. It lists the files that the bank has received since the
// backup.
type Resume struct {
	Tenant   string     `json:"tenant" validate:"required,max=100"`
	Files    []SentFile `json:"files,omitempty" validate:"max=1000"`
	NoneSent bool       `json:"noneSent,omitzero" doc:"Takes the place of files"`
	Preview  bool       `json:"preview,omitzero" doc:"Changes nothing"`
	OfAll    bool       `json:"ofAll,omitzero" doc:"The tenant is a ledger with several bank accounts, and the request covers all of them"`
}

// Resumed is the response to Resume. It reports how the payouts in the sent files compare with the restored state.
type Resumed struct {
	Marked     int        `json:"marked" doc:"Payouts that count as sent from now on"`
	Known      int        `json:"known" doc:"Payouts of which the books know that the bank has had them"`
	Unknown    []string   `json:"unknown,omitempty" doc:"Digits of payouts that were asked for after the backup: the money has left, and the books still have it"`
	GivenBack  []store.ID `json:"givenBack,omitempty" doc:"Payouts that were rejected here: the money has left, and is back in the wallet"`
	Twice      []store.ID `json:"twice,omitempty" doc:"Payouts that are in another batch too"`
	Gaps       []uint64   `json:"gaps,omitempty" doc:"Batches after which the numbers leap, so that a file may be missing"`
	Reused     []uint64   `json:"reused,omitempty" doc:"Numbers of batches under which different files were made, as by nodes that were rolled back"`
	Other      []store.ID `json:"other,omitempty" doc:"Payouts of a ledger that the bank has had with another amount or payee"`
	PassedOver []store.ID `json:"passedOver,omitempty" doc:"Payouts that the backup has as approved, and that none of the files has: they may have been cancelled since"`
	Restored   []store.ID `json:"restored,omitempty" doc:"Such payouts that wait until an operator approves or rejects them"`
	OfLedger   bool       `json:"ofLedger,omitzero" doc:"The tenant is a ledger"`

	Numbers []BatchNumbers `json:"numbers,omitempty" doc:"Takes the place of gaps and reused if the request has ofAll"`
	Waiting []string       `json:"waiting,omitempty" doc:"The other bank accounts of the ledger that have to be resumed before any of them exports"`
}

// BatchNumbers says what is irregular about the batch numbers of one of a ledger's bank accounts. See Resumed.
type BatchNumbers struct {
	BankAccount string   `json:"bankAccount"`
	Gaps        []uint64 `json:"gaps,omitempty"`
	Reused      []uint64 `json:"reused,omitempty"`
}

func (a *area) resume(c *api.Call, in Resume) (out Resumed, err error) {
	hashes, err := a.Personal.Hashes(c)
	if err != nil {
		return out, err
	}
	command, err := in.command(hashes)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) (err error) {
		if err := (&tenantOf{in.Tenant}).checkHolder(v); err != nil {
			return err
		}
		if command.Epoch = payment.RestoreOf(v, in.Tenant).Epoch; command.Epoch == 0 {
			return payment.ErrNoRestore
		}
		if err := in.checkSenders(v); err != nil {
			return err
		}
		out, command.Sent = compareAccounts(v, command)
		out.Waiting = stillToResume(v, command)
		err = out.compareSent(v, command)
		out.OfLedger = payment.IsBound(v, in.Tenant)
		out.Other = in.withOtherTerms(v, a.Personal.In(v))
		return err
	})
	if err != nil || in.Preview {
		return out, err
	}
	marked, err := payment.ResumeExports.Submit(c, a.Proposer, command)
	out.Marked = int(marked)
	return out, err
}

// command validates the request, and converts it to a payment.Resume. It sorts the files, so that two operators who give the
// same files in different orders produce the same command.
func (in *Resume) command(hashes *secret.Tokens) (payment.Resume, error) {
	command, count := payment.Resume{Tenant: in.Tenant, OfAll: in.OfAll}, 0
	if in.NoneSent == (len(in.Files) > 0) {
		return command, errSent.With(fsm.Text("reason", "give either the payout files that were sent since the backup, or --none-sent"))
	}
	for _, file := range in.Files {
		if number, _ := bankfile.BatchNumber(file.Message); file.Message != "" && number != uint64(file.Number) {
			return command, errSent.With(fsm.Text("reason", fmt.Sprintf("the MsgId in the file of batch %d contains a different batch number; give the file as it was sent", file.Number)))
		}
		if len(file.Terms) > len(file.Payouts) {
			return command, errSent.With(fsm.Text("reason", fmt.Sprintf("the file of batch %d lists more amounts and payees than payouts; give the file as it was sent", file.Number)))
		}
		sent := payment.Sent{Number: uint64(file.Number), Message: file.Message, Payouts: file.Payouts, Terms: file.keyedTerms(hashes)}
		if in.OfAll && file.BankAccount != payment.MainAccount {
			sent.BankAccount = file.BankAccount
		}
		if err := file.addACH(&sent); err != nil {
			return command, err
		}
		command.Sent = append(command.Sent, sent)
		count += len(file.Payouts)
	}
	if count > MaxSentPayouts {
		return command, errSent.With(fsm.Text("reason", fmt.Sprintf("give files of at most %d payouts at a time, and all of them before the next export", MaxSentPayouts)))
	}
	slices.SortStableFunc(command.Sent, func(a, b payment.Sent) int {
		return cmp.Or(cmp.Compare(a.BankAccount, b.BankAccount), cmp.Compare(a.Number, b.Number), slices.Compare(a.Payouts, b.Payouts))
	})
	return command, nil
}

// gapsOf returns the batch numbers after which the numbering of the files skips ahead, so that a file may be missing.
func gapsOf(v *store.View, command payment.Resume) (gaps []uint64) {
	var before uint64
	for _, file := range command.Sent {
		below := payment.LatestBatch(v, command.Tenant, func(b *payment.Batch) bool { return b.Number <= file.Number })
		if last := max(before, below.Number); file.Number > last+1 {
			gaps = append(gaps, last)
		}
		before = file.Number
	}
	return gaps
}

// compareSent compares the payouts in the sent files with the state, and records the findings in out. A payout is counted once,
// however many files have it.
func (out *Resumed) compareSent(v *store.View, command payment.Resume) error {
	type sentFile struct {
		tenant  string
		number  uint64
		content string
	}
	fileOf := map[string]sentFile{}
	for _, file := range command.Sent {
		this := sentFile{command.TenantOf(&file), file.Number, contentOf(&file)}
		for _, digits := range file.Payouts {
			p, known := payment.PayoutInLedger(v, payment.LedgerOf(command.Tenant), digits)
			start := digits[:payment.ACHDigits] // Every file format has at least this prefix of the id.
			first, seen := fileOf[start]
			switch fileOf[start] = this; {
			case seen && first != this:
				out.addTwice(cmp.Or(p.ID, store.ID(digits)))
			case seen:
			case known:
				out.count(v, &p, this.tenant, file.Number)
			default:
				if err := out.countMissing(v, command.Tenant, digits); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (out *Resumed) addTwice(id store.ID) {
	if !slices.Contains(out.Twice, id) {
		out.Twice = append(out.Twice, id)
	}
}

// passedOver returns two lists of approved payouts that are in none of the sent files. The list ids has the unsent payouts that
// were approved before the restore. A batch made after the backup would have included them, so they may have been cancelled
// since. That list is empty unless one of the files is such a batch. The list revived has the payouts that the restore has
// revived, which need an operator's decision.
//
// The command is that of one bank account. All has the files of the ledger's other accounts too, because a payout may have left
// from another one.
func passedOver(v *store.View, command payment.Resume, all []payment.Sent) (ids, revived []store.ID) {
	sent, isLater := map[string]bool{}, false
	for _, file := range command.Sent {
		b, known := payment.BatchOf(v, command.Tenant, file.Number)
		isLater = isLater || !known || b.Forgotten
	}
	for _, file := range all {
		for _, digits := range file.Payouts {
			sent[digits] = true
		}
	}
	restored := payment.RestoreOf(v, command.Tenant).Time
	for _, p := range payment.PayoutsIn(store.Ascending, v, command.Tenant, payment.Approved, nil) {
		_, digits, _ := strings.Cut(string(p.ID), "_")
		isSent := sent[digits] || sent[digits[:min(len(digits), payment.ACHDigits)]]
		if p.Attention() == payment.Restored && !isSent {
			revived = append(revived, p.ID)
		}
		if isLater && p.Unsent() && p.ApprovedAt < restored && !isSent {
			ids = append(ids, p.ID)
		}
	}
	return ids, revived
}

// count classifies a known payout that the bank has received in the sender's batch with the given number, and records it in out.
func (out *Resumed) count(v *store.View, p *payment.Payment, sender string, number uint64) {
	tenant := cmp.Or(p.Platform, p.Tenant)
	b, batched := payment.BatchOf(v, tenant, p.Out.Batch)
	switch {
	case p.Unsent():
		out.Marked++
	case batched && (tenant != sender || !b.Forgotten && b.Number != number):
		out.Twice = append(out.Twice, p.ID)
	case !batched && p.Status == payment.Failed && !p.Out.Bounced && (p.Out.ReturnedBy == "" || strings.HasPrefix(p.Out.ReturnedBy, string(funds.Decline)+"_")):
		out.GivenBack = append(out.GivenBack, p.ID)
	default:
		out.Known++
	}
}

// countMissing classifies a payout in a sent file for which the tenant has no payment, and records it in out. It may still be a
// known VirtuOZ request, because VirtuOZ creates the payment only on approval. It returns an error if the payout belongs to the
// bank account of another tenant.
func (out *Resumed) countMissing(v *store.View, tenant, digits string) error {
	for _, other := range payment.BankTenants(v) {
		if _, theirs := payment.PayoutByDigits(v, other, digits); theirs {
			return errSent.With(fsm.Text("reason", "one of the files belongs to another ledger's bank account; give that file with --ledger "+payment.LedgerOf(other)))
		}
	}
	switch t, known := funds.PayoutByDigits(v, digits); {
	case !known:
		out.Unknown = append(out.Unknown, digits)
	case tenant != identity.VirtuOZ:
		return errSent.With(fsm.Text("reason", "one of the files belongs to another ledger's bank account; give that file with --ledger "+identity.VirtuOZ))
	case t.Undecided():
		out.Marked++
	default:
		out.GivenBack = append(out.GivenBack, t.ID)
	}
	return nil
}

// describeResume says in words what a second operator is asked to approve.
func describeResume(c payment.Resume) string {
	var files []string
	for _, file := range c.Sent {
		batch := fmt.Sprintf("batch %d", file.Number)
		if c.OfAll {
			batch += " of the bank account " + payment.BankAccountOf(c.TenantOf(&file))
		}
		files = append(files, fmt.Sprintf("%s with %d payouts", batch, len(file.Payouts)))
	}
	return fmt.Sprintf("resume the payout exports of %s after a restore; the requester states that since the backup the bank has received %s", describeTenant(c.Tenant), cmp.Or(strings.Join(files, ", "), "no batch"))
}
