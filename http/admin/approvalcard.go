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

// listedFileRows is how many lines of a bank file the list of all approval requests shows for each request.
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

// addCard adds the preview of a pending approval request to out: the effects that approving it would have, and what has changed
// since the request was made. If the request imports a bank file, the preview lists at most maxFileRows of its lines.
func (a *area) addCard(c *api.Call, v *store.View, w *approval.Wish, out *Approval, maxFileRows int) {
	people := a.Personal.In(v)
	reader := effects.Reader{View: v, People: people, Name: func(tenant string, user store.ID) string {
		u, _ := identity.Get(v, tenant, user)
		return people.Text(u.Name)
	}}
	review := w.Review(v, store.TimeOf(c.Time()), a.Services.Preview)
	// The effects of a screening decision would name the subject of the case, and every operator can read this preview.
	if w.Act.Command == screening.Decide.Name {
		if review.IsStale() {
			out.Changed = []string{"the customer or payment in the screening case has changed since the request was made; to see the case, run coffer screening case show ID"}
		}
		return
	}
	out.Effects = reader.Lines(&review.Asked)
	out.Changed = reader.Differences(&review)
	if review.Refusal != nil {
		out.Changed = []string{"the request would now be refused: " + review.Refusal.Error()}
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
		out.Effects = append(out.Effects, fmt.Sprintf("%d statement lines with smaller amounts are not shown; to see them, run coffer approval show %s", all-len(rows), w.ID))
	}
}

// wordsFor returns the error messages for the routes that approve or renew a request. The argument acts lists the rejections of
// the commands that can need an approval. A rejection without a message gets one made from its code, so that no message has to
// be added here when another command starts to need approval.
func wordsFor(acts fsm.Rejections) api.Codes {
	words, ofArea := maps.Clone(payoutApprovalCodes), codes()
	for _, r := range acts {
		problem := &api.Problem{Kind: r.Kind, Code: r.Code}
		if words.Answer(problem).Message == "" && ofArea.Answer(problem).Message == "" {
			words[r.Code] = api.Answer{Message: "Nothing was done, because the requested action was refused: " + strings.ReplaceAll(r.Code, "_", " ") + "."}
		}
	}
	return words
}
