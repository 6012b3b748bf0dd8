package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Attention says why a payout needs a person's decision. It never reveals that screening holds a payout.
type Attention string

// The reasons. Each has an alarm.
const (
	InDoubt   Attention = "in_doubt"   // the bank may or may not pay it
	NameCheck Attention = "name_check" // the payee's name does not match, so the bank may hold it until the sender releases it
	Restored  Attention = "restored"   // see Outgoing.Revived
	IsLeftOut Attention = "left_out"   // see Outgoing.Omission
)

// Attention returns why the payout needs a person's decision, or "" if it needs none.
func (p *Payment) Attention() Attention {
	switch {
	case p.Status == Approved && p.Out.Revived:
		return Restored
	case p.Status == Approved && p.Out.Omission != "":
		return IsLeftOut
	case !p.InDoubt():
		return ""
	case p.Out.Doubt == NameMismatch:
		return NameCheck
	}
	return InDoubt
}

// NameResult is the result of the bank's comparison of the payee's name with the name of the account holder.
type NameResult string

// The results of a name check.
const (
	Match        NameResult = "match"
	CloseMatch   NameResult = "close_match"
	Mismatch     NameResult = "no_match"
	NotPossible  NameResult = "not_possible"
	UnknownMatch NameResult = "unknown" // the payout's file has mismatches, but the bank has not said in which payouts
)

// Report holds what the bank's status reports say about one payout.
type Report struct {
	Status    string     `cbor:"1,keyasint,omitempty"` // a code such as ACSP
	Reason    string     `cbor:"2,keyasint,omitempty"` // a code such as AC04
	NameCheck NameResult `cbor:"3,keyasint,omitempty"`
	Name      string     `cbor:"4,keyasint,omitempty"` // the name reported for a close match, encrypted like the payee's
	At        store.Time `cbor:"5,keyasint,omitempty"` // by the bank's clock; zero if it gives none
}

func (r *Report) isOlderThan(other *Report) bool { return r.At != 0 && r.At < other.At }

func (r *Report) learnsNameCheck(from *Report) bool {
	if from.NameCheck == "" || from.NameCheck == r.NameCheck {
		return false
	}
	isOpen := r.NameCheck == "" || r.NameCheck == UnknownMatch
	return isOpen || from.NameCheck != UnknownMatch && !from.isOlderThan(r)
}

// update merges another status report into r. The status with the latest time wins, whatever the order of the imports.
func (r *Report) update(from Report) {
	if r.learnsNameCheck(&from) {
		r.NameCheck = from.NameCheck
		r.Name = from.Name
	}
	if !from.isOlderThan(r) {
		r.Status = from.Status
		r.Reason = from.Reason
		r.At = cmp.Or(from.At, r.At)
	}
}

// BankState is the information from the bank that every API shows for a payout in addition to its status. The time in its
// Report is always zero.
type BankState struct {
	Attention  Attention  `cbor:"1,keyasint,omitempty"`
	Report     Report     `cbor:"2,keyasint,omitempty"`
	Trace      string     `cbor:"3,keyasint,omitempty"`
	Correction Correction `cbor:"4,keyasint,omitempty"`
	Omission   string     `cbor:"5,keyasint,omitempty" since:"6"` // set if Attention is IsLeftOut
}

// BankState returns the payout's current BankState. It is zero if the payout needs no attention, has no trace number, and
// the bank has reported nothing about it.
func (p *Payment) BankState() BankState {
	s := BankState{Attention: p.Attention(), Report: p.Out.Report, Trace: p.Out.ACH.Trace, Correction: p.Out.ACH.Correction}
	s.Report.At = 0
	if s.Attention == IsLeftOut {
		s.Omission = p.Out.Omission
	}
	return s
}

// Facts returns the state as the details of an event. BankStateOf reads them back.
func (s BankState) Facts() []fsm.Detail {
	facts := []fsm.Detail{
		fsm.Text("attention", string(s.Attention)),
		fsm.Text("bank_status", s.Report.Status),
		fsm.Text("bank_reason", s.Report.Reason),
		fsm.Text("name_check", string(s.Report.NameCheck)),
		fsm.Text("name", s.Report.Name),
	}
	if s.Omission != "" {
		facts = append(facts, fsm.Text("omission", s.Omission))
	}
	if s.Trace == "" && s.Correction.Code == "" {
		return facts
	}
	return append(facts, fsm.Text("trace_number", s.Trace), fsm.Text("correction", s.Correction.Code), fsm.Text("corrected", s.Correction.Details))
}

// BankStateOf returns the state that an event has stored, or zero.
func BankStateOf(e *outbox.Event) BankState {
	report := Report{Status: e.Text("bank_status"), Reason: e.Text("bank_reason"), NameCheck: NameResult(e.Text("name_check")), Name: e.Text("name")}
	correction := Correction{Code: e.Text("correction"), Details: e.Text("corrected")}
	return BankState{
		Attention: Attention(e.Text("attention")), Report: report, Trace: e.Text("trace_number"), Correction: correction, Omission: e.Text("omission"),
	}
}

// RewindTo makes a copy of a payout show an earlier BankState. The caller sets the earlier status.
func (p *Payment) RewindTo(s BankState) {
	p.Out.Report = s.Report
	p.Out.ACH.Trace = s.Trace
	p.Out.ACH.Correction = s.Correction
	p.Out.Omission = s.Omission
	p.Out.Revived = s.Attention == Restored
	p.Out.Doubt = map[Attention]Finding{InDoubt: Unexplained, NameCheck: NameMismatch}[s.Attention]
}

// UpdatedEvent is emitted when the BankState of an open payout changes, or when an ACH return or notification of change
// alters the BankState of a payout that has already ended.
const UpdatedEvent = "payout.updated"

// Updated is fired instead of UpdatedEvent for a payout that belongs to another domain's transaction. See Payment.Carried.
var Updated = fsm.NewHook[*Payment]("payment.updated")

// announce fires the hook or emits the event that reports a change of a payout which has just been stored. Except for a
// ledger's payouts, it does not report that a payout has ended, because each payment API has its own events for that.
func (p *Payment) announce(ctx *fsm.Context, before *Payment) {
	hasNews := !legacyHidesBankState(ctx) && p.BankState() != before.BankState()
	isAnsweredLate := p.Status == before.Status && p.Out.ACH.Codes != before.Out.ACH.Codes
	switch {
	case p.OfLedger() && (hasNews || p.Status != before.Status):
		_ = Advanced.Fire(ctx, Advance{Payout: p, IsNew: before.ID == ""}) // The listener only records the change, so there is no error to handle.
	case !hasNews || !p.open() && !isAnsweredLate || p.ReturnsLine():
	case p.Carried():
		_ = Updated.Fire(ctx, p) // These listeners also only record the change.
	case p.Owner != "":
		facts := append(p.BankState().Facts(), fsm.Text(payoutID, string(p.ID)), fsm.Text("status", string(p.Status)))
		outbox.Emit(ctx, outbox.Event{Kind: UpdatedEvent, Users: []store.ID{p.Owner}, Facts: facts})
	}
}
