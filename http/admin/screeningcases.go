package admin

import (
	"cmp"
	"fmt"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/identified"
	"coffer/store"
)

// Case is a screening case, with the decisions that are currently possible for it.
type Case struct {
	cases.Case
	Party   string              `json:"party,omitempty" doc:"The id that the ledger's program has given the subject, if that is a party"`
	Takes   []screening.Verdict `json:"takes"`
	Waiting []WaitingDecision   `json:"waiting,omitempty" doc:"Decisions that need a second person"`
	Facts   *cases.Facts        `json:"facts,omitempty" doc:"What is on record of the subject now. Only the request for one case has it"`
}

// WaitingDecision is a decision on a case that somebody has requested, and that a second person has yet to approve.
type WaitingDecision struct {
	Approval store.ID          `json:"approval"`
	Decision screening.Verdict `json:"decision"`
	AskedBy  string            `json:"askedBy" doc:"An officer's id, or an operator's account"`
}

func (a *area) caseOf(v *store.View, c *screening.Case) Case {
	party, _ := book.PartyOf(v, c.Subject.ID)
	shown := Case{Case: cases.Show(v, a.Personal.In(v), c), Party: party.Name, Takes: cases.Takes(v, c)}
	for _, home := range [...]string{"", identity.AEVION, identity.VirtuOZ} {
		for _, w := range approval.In(v, home, approval.Waiting, nil) {
			if d := approval.InputOf(w.Act, screening.Decide); d.Case == c.ID {
				shown.Waiting = append(shown.Waiting, WaitingDecision{Approval: w.ID, Decision: d.Verdict, AskedBy: askerOf(&w)})
			}
		}
	}
	return shown
}

func askerOf(w *approval.Wish) string {
	if w.Operator {
		return w.From
	}
	return string(w.AskedBy)
}

// Cases is one page of cases.
type Cases struct {
	Cases []Case     `json:"cases"`
	Next  api.Cursor `json:"next,omitzero" doc:"As after, it gives the next page"`
}

const casesPerPage = 50

type casesRequest struct {
	Status  screening.Status `query:"status" validate:"omitempty,oneof=open cleared blocked rejected released reported"`
	Unfiled bool             `query:"unfiled" doc:"Only those whose report is a draft, oldest first"`
	After   api.Cursor       `query:"after"`
}

func (a *area) listCases(c *api.Call, in casesRequest) (out Cases, err error) {
	out.Cases = []Case{}
	err = c.Read(func(v *store.View) error {
		rows := screening.Cases(v, in.Status, in.After.Store())
		if in.Unfiled {
			rows = screening.Unfiled(v, in.After.Store())
		}
		for cursor, row := range rows {
			if row.Sees(v, c.Actor()) && row.Status == cmp.Or(in.Status, row.Status) {
				out.Cases = append(out.Cases, a.caseOf(v, &row))
			}
			if len(out.Cases) == casesPerPage {
				out.Next = api.Cursor(append(store.Cursor(nil), cursor...))
				break
			}
		}
		return nil
	})
	return out, err
}

type caseID struct {
	ID string `path:"id" validate:"required,max=100"`
}

func (a *area) showCase(c *api.Call, in caseID) (out Case, err error) {
	err = c.Read(func(v *store.View) error {
		row, found := screening.CaseOf(v, store.ID(in.ID))
		if !found || !row.Sees(v, c.Actor()) {
			return screening.ErrNoCase
		}
		out = a.caseOf(v, &row)
		out.Facts = new(cases.FactsOf(v, a.Personal.In(v), row.Subject))
		return nil
	})
	return out, err
}

// changed builds the response for a case that a command has just returned.
func (a *area) changed(c *api.Call, row *screening.Case) (out Case, err error) {
	err = c.Read(func(v *store.View) error {
		out = a.caseOf(v, row)
		return nil
	})
	return out, err
}

// CaseDecision is the request that decides a case. The reason for the decision comes from the header api.HeaderReason.
type CaseDecision struct {
	Decision screening.Verdict `json:"decision" validate:"required,oneof=clear block reject release report"`
	Revision int64             `json:"revision,omitzero" validate:"min=0" doc:"Of the case as it was read. Default: the newest"`
}

type decideRequest struct {
	caseID
	CaseDecision
}

func (a *area) decideCase(c *api.Call, in decideRequest) (Case, error) {
	now, err := a.showCase(c, in.caseID)
	if err != nil {
		return Case{}, err
	}
	decision := screening.Decision{Case: now.ID, Revision: cmp.Or(uint64(in.Revision), now.Revision), Verdict: in.Decision}
	decided, err := screening.Decide.Submit(c, a.Proposer, decision)
	if err != nil {
		return Case{}, err
	}
	return a.changed(c, &decided)
}

// describeDecision describes a decision on a case for the second operator. It does not name the subject of the case, because
// every operator can read the description.
func describeDecision(d screening.Decision) string {
	return fmt.Sprintf("decide %s on the screening case %s (%s)", d.Verdict, d.Case, verdictEffects[d.Verdict])
}

// verdictEffects says in a few words what each verdict does.
var verdictEffects = map[screening.Verdict]string{
	screening.FalseAlarm: "it was a false alarm, so any sanctions hold ends",
	screening.Block:      "a customer stays on sanctions hold, or a payment's money is blocked",
	screening.Reject:     "the payment's money goes back",
	screening.Release:    "an earlier block ends",
	screening.Report:     "the case ends with a report to the authority",
}

// CaseReport is the request that records that the report of a case has been filed with the authority.
type CaseReport struct {
	Reference string `json:"reference" validate:"required,max=200" doc:"The authority's number"`
}

type reportFiling struct {
	caseID
	CaseReport
}

func (a *area) fileReport(c *api.Call, in reportFiling) (Case, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return Case{}, err
	}
	filing := screening.Filing{Case: store.ID(in.ID), Reference: key.Seal(in.Reference)}
	err = identified.CompleteFiling(c, a.Personal, &filing)
	if err != nil {
		return Case{}, err
	}
	filed, err := screening.FileReport.Submit(c, a.Proposer, filing)
	if err != nil {
		return Case{}, err
	}
	return a.changed(c, &filed)
}
