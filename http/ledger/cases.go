package ledger

import (
	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/screening/cases"
	"coffer/store"
)

// caseRoutes returns the routes for screening cases. They are read-only, because cases are decided by staff and never by an API
// key. The routes show no case of a built-in ledger. Such cases are about the customers and partners of another API, who may
// hold the ledger's keys.
func (a *area) caseRoutes() []api.Route {
	return []api.Route{
		api.Get("/cases", a.listCases, screeningSpec(api.Spec{
			Summary: "List the cases of the ledger, newest first", Operation: "listCases", Description: "A built-in ledger shows none.",
		})),
		api.Get("/cases/{id}", a.getCase, screeningSpec(api.Spec{
			Summary: "Show a case with both sides of its hits", Operation: "getCase", Rejections: fsm.Rejections{screening.ErrNoCase},
		})),
	}
}

type caseView struct {
	cases.Case
	Party string `json:"party,omitempty" doc:"Your id of the party that is its subject"`
}

func showCase(v *store.View, people *personal.Reader, c *screening.Case) caseView {
	p, _ := book.PartyOf(v, c.Subject.ID)
	return caseView{Case: cases.Show(v, people, c), Party: p.Name}
}

type casesRequest struct {
	Status screening.Status `query:"status" validate:"omitempty,oneof=open cleared blocked rejected released reported"`
	paging
}

type caseList struct {
	Items []caseView `json:"items"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *area) listCases(c *api.Call, in casesRequest) (caseList, error) {
	out := caseList{Items: []caseView{}}
	err := read(c, func(v *store.View, l book.Ledger) error {
		if l.BuiltIn() {
			return nil
		}
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, screening.CasesOf(v, l.Name, in.Cursor.Store()), storeCursor, func(row screening.Case) (caseView, bool) {
			if in.Status != "" && row.Status != in.Status {
				return caseView{}, false
			}
			return showCase(v, people, &row), true
		})
		return nil
	})
	return out, err
}

type caseID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

func (a *area) getCase(c *api.Call, in caseID) (out caseView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		row, found := screening.CaseOf(v, in.ID)
		if !found || row.Subject.Tenant != l.Name || l.BuiltIn() {
			return unknownInPath["cases"]
		}
		out = showCase(v, a.Personal.In(v), &row)
		return nil
	})
	return out, err
}
