package console

import (
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/store"
)

// Timeline is a block that shows the history of a payout, oldest step first. An empty Timeline renders nothing.
type Timeline []Step

// Step is one event in a Timeline. At is zero if the time of the event is not stored.
type Step struct {
	At   store.Time
	What HTML
}

func (Timeline) name() string { return "timeline" }

// Add inserts a step in the order of time, behind any steps with the same time. A zero time means that the step has not
// happened, so Add ignores it.
func (t *Timeline) Add(at store.Time, what HTML) {
	if at == 0 {
		return
	}
	later := slices.IndexFunc(*t, func(s Step) bool { return s.At > at })
	if later < 0 {
		later = len(*t)
	}
	*t = slices.Insert(*t, later, Step{at, what})
}

// Append puts a step whose time is not stored at the end.
func (t *Timeline) Append(what HTML) { *t = append(*t, Step{What: what}) }

// Time lets templates format the time of a step.
func (s scope) Time(at store.Time) HTML { return s.v.Time(at) }

// PayoutTimeline returns the whole history of a payout. The caller must check that the reader may see the payout's tenant.
func (v *Visit) PayoutTimeline(p *payment.Payment) (t Timeline) {
	person := func(id store.ID) HTML { return v.Person(identity.TenantOf(v.View, id), id) }
	switch {
	case p.Out.AskedBy != "":
		t.Add(p.CreatedAt, Text("Requested by %v", person(p.Out.AskedBy)))
	case p.Platform != "":
		t.Add(p.CreatedAt, Text("Ordered for %v", person(p.Owner)))
	default:
		t.Add(p.CreatedAt, Text("Requested by %v", person(p.Owner)))
	}
	if p.DecidedBy != "" {
		t.Add(p.ApprovedAt, Text("Approved by %v", person(p.DecidedBy)))
	}
	return append(t, v.RailTimeline(p)...)
}

// findingSteps holds the timeline text for each thing that a bank's status report can say about a payout.
var findingSteps = map[payment.Finding]HTML{
	payment.Checked:      "The bank has accepted the payout file",
	payment.Accepted:     "The bank has accepted the payout",
	payment.Paid:         "The bank has paid the payout",
	payment.Duplicate:    "The bank has rejected the payout as a duplicate, so an earlier submission of the same payout may still be paid",
	payment.Unexplained:  "The bank has rejected or stopped the payout without giving a reason. That is not proof that it failed: the bank may still pay it",
	payment.Contradicted: "The bank first accepted the payout, and then rejected it. The two reports conflict, so the bank may still pay it",
	payment.NameMismatch: "The payee’s bank has a different holder name for the account",
}

// RailTimeline returns the history of a payout after its approval. An API that stores the earlier steps itself uses it instead
// of PayoutTimeline.
func (v *Visit) RailTimeline(p *payment.Payment) (t Timeline) {
	if speed := SpeedOf(p.Out.Speed); speed != "" {
		t.Append(Text("Ordered as %v", speed))
	}
	batch, exported := payment.BatchOf(v.View, identity.PlatformOf(v.View, p.Tenant), p.Out.Batch)
	switch {
	case exported && !batch.Forgotten:
		t.Add(batch.At, Text("Exported in file %v", batch.Number))
	case p.Out.Batch != 0: // A restore has lost the time of the export.
		t.Append(Text("Exported in file %v", p.Out.Batch))
	}
	if p.Out.ACH.Trace != "" {
		t.Append(Text("The payout’s ACH trace number is %v", Mono(p.Out.ACH.Trace)))
	}
	if correction := v.Correction(p); correction != "" {
		t.Append(Text("The payee’s bank has corrected the details: %v", correction))
	}
	for _, finding := range []payment.Finding{p.Out.Taken, p.Out.Doubt} {
		if finding != "" {
			t.Append(findingSteps[finding])
		}
	}
	if name := v.People.Text(p.Out.Report.Name); name != "" {
		t.Append(Text("The payee’s bank reports the account holder as %v", name))
	}
	if p.Out.Report.Status != "" {
		t.Append(Text("The bank’s latest status is %v", Mono(strings.TrimSpace(p.Out.Report.Status+" "+p.Out.Report.Reason))))
	}
	if p.Attention() == payment.Restored {
		t.Append(RevivedAdvice(p))
	}
	if p.Status == payment.Settled || p.Status == payment.Returned {
		t.Add(p.EndedAt, "Settled"+underID(p.External))
	}
	t.Add(p.Out.ReturnedAt, v.payoutFailure(p))
	return t
}

// SpeedOf returns the display name of a payout speed, or an empty string for the standard speed.
func SpeedOf(s payment.Speed) string {
	return map[payment.Speed]string{payment.Instant: "SEPA Instant", payment.SameDay: "Same Day ACH"}[s]
}

// Correction describes the ACH notification of change that a payout has received, or returns an empty string if there is none.
func (v *Visit) Correction(p *payment.Payment) string {
	words := []string{p.Out.ACH.Correction.Code}
	details := personal.Value[payment.CorrectedDetails](v.People, p.Out.ACH.Correction.Details)
	for _, detail := range [][2]string{{"account ", details.Number}, {"routing number ", details.BankCode}, {"type ", details.AccountType}} {
		if detail[1] != "" {
			words = append(words, detail[0]+detail[1])
		}
	}
	return strings.Join(words, ", ")
}

// RevivedAdvice explains why a payout that a restore has revived needs another approval, and names the command that gives it.
func RevivedAdvice(p *payment.Payment) HTML {
	return Text("This payout was restored from a backup, and may have been cancelled after that backup was made. If it should still be paid, an operator must run %v", Mono("coffer payment approve "+p.ID))
}

// payoutFailure returns the timeline text for a payout that was rejected or returned, with the reason if one is known.
func (v *Visit) payoutFailure(p *payment.Payment) HTML {
	what := HTML("Rejected")
	if p.Status == payment.Returned || p.Out.ReturnedBy != "" {
		what = "Returned" + underID(p.Out.ReturnedBy)
	}
	reason := v.People.Text(p.Reason)
	if reason == "" || reason == payment.ReturnedByBank {
		return what
	}
	return Text("%v: %v", what, reason)
}

func underID(external string) HTML {
	if external == "" {
		return ""
	}
	return Text(" under the bank’s id %v", Mono(external))
}

// entryTimeline is the timeline of the payout that an entry belongs to, if it belongs to one.
func (v *Visit) entryTimeline(f *ledger.Fact) Timeline {
	p, found := payment.OfEntry(v.View, f)
	if !found || p.Direction != payment.Out || !v.Sees(p.Ledger()) {
		return nil
	}
	return v.PayoutTimeline(&p)
}
