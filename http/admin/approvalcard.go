package admin

import (
	"fmt"
	"maps"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/effects"
	"coffer/store"
)

// listedFileRows is how many lines of a bank file the list of all requests has.
const listedFileRows = 10

type approvalPath struct {
	ID store.ID `path:"id" validate:"id"`
}

func (a *area) showApproval(c *api.Call, in approvalPath) (out Approval, err error) {
	err = c.Read(func(v *store.View) (err error) {
		w, found := approval.Get(v, "", in.ID)
		if !found {
			return approval.ErrNotFound
		}
		out, err = a.approvalOf(v, w)
		if w.Status == approval.Waiting {
			a.addCard(c, v, &w, &out, bankimport.WholePlan)
		}
		return err
	})
	return out, err
}

// addCard adds what a waiting request does, and what has changed since it was made.
func (a *area) addCard(c *api.Call, v *store.View, w *approval.Wish, out *Approval, maxFileRows int) {
	people := a.Personal.In(v)
	reader := effects.Reader{View: v, People: people, Name: func(tenant string, user store.ID) string {
		u, _ := identity.Get(v, tenant, user)
		return people.Text(u.Name)
	}}
	review := w.Review(v, store.TimeOf(c.Time()), a.Services.Preview)
	if w.Act.Command == screening.Decide.Name { // Its effects name the subject, and any operator reads this.
		if review.IsStale() {
			out.Changed = []string{"the subject of the case has changed: see coffer screening case show"}
		}
		return
	}
	out.Effects = reader.Lines(&review.Asked)
	out.Changed = reader.Differences(&review)
	if review.Refusal != nil {
		out.Changed = []string{"it would now be refused: " + review.Refusal.Error()}
	}
	tenant, plan := effects.PlanOf(v, w.Act.Command, w.Act.Payload)
	if plan == "" {
		return
	}
	rows, all, err := bankimport.ReadPlan(v, a.Personal, plan, 0, maxFileRows)
	if err != nil {
		out.Changed = append(out.Changed, err.Error())
	}
	for _, row := range rows {
		party := strings.TrimSpace(row.Party + " " + row.Account)
		out.Effects = append(out.Effects, fmt.Sprintf("%s, %q, %q: %s", money.Text(row.Amount, row.Currency), party, row.Text, strings.Join(reader.Row(tenant, &row), "; ")))
	}
	if all > len(rows) {
		out.Effects = append(out.Effects, fmt.Sprintf("%d smaller lines: see coffer approval show", all-len(rows)))
	}
}

// wordsFor spells out the code of each rejection that has no words yet, so that guarding a further command changes nothing here.
func wordsFor(acts fsm.Rejections) api.Codes {
	words, ofArea := maps.Clone(payoutApprovalCodes), codes()
	for _, r := range acts {
		problem := &api.Problem{Kind: r.Kind, Code: r.Code}
		if words.Answer(problem).Message == "" && ofArea.Answer(problem).Message == "" {
			words[r.Code] = api.Answer{Message: "Nothing was done: " + strings.ReplaceAll(r.Code, "_", " ") + "."}
		}
	}
	return words
}
