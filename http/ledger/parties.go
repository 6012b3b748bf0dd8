package ledger

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

func (a *area) partyRoutes() []api.Route {
	return []api.Route{
		api.Put("/parties/{id}", a.putParty, screeningSpec(api.Spec{
			Summary: "Say who stands behind accounts, and have them screened", Operation: "putParty", Follows: true,
			Description: "It replaces all that is known of the party. While the party is not clear its accounts act as frozen, and it keeps those that are left out. " +
				"Those accounts cannot be closed, and no posting may lower their balances, not even with force, a reversal or a capture. No event account.updated reports that. " +
				"The balances of its asset and expense accounts cannot be raised either, so a loan can be neither drawn nor repaid. " +
				"Meanwhile, book a repayment to a liability account of the party, and interest to an asset account without a party. Move both to the loan when the hold has ended. " +
				"An account that mirrors the bank account still accepts incoming money. " +
				"The event party.updated follows each check that you request, each new hit and each decision, and screening.updated does the same for a screening.",
			Rejections: book.PutParty.Rejects, NotFound: book.ErrInvalid.With(fsm.Text("field", "id"), fsm.Text("reason", "must be at most 200 characters")),
		})),
		api.Get("/parties/{id}", a.party, screeningSpec(api.Spec{Summary: "Show a party", Operation: "getParty", Rejections: fsm.Rejections{book.ErrNoParty}})),
	}
}

type partyID struct {
	ID string `path:"id" validate:"max=200" doc:"Your own, of the same characters as the name of an account. It is stored in clear"`
}

type partyRequest struct {
	partyID
	stated
	Accounts []string `json:"accounts,omitempty" validate:"max=100" doc:"Up to 100 parties may name one account"`
}

// Check validates the id, the party's details and the names of its accounts.
func (r *partyRequest) Check() *api.Violation {
	wrong := cmp.Or(checkName("id", r.ID), r.stated.Check())
	for _, name := range r.Accounts {
		wrong = cmp.Or(wrong, checkName("accounts", name))
	}
	return wrong
}

func (a *area) putParty(c *api.Call, in partyRequest) (statusView, error) {
	who, err := a.sealWho(c, in.facts())
	if err != nil {
		return statusView{}, err
	}
	p, err := book.PutParty.Submit(c, a.Proposer, book.Naming{Name: in.ID, Who: who, Accounts: in.Accounts})
	if err != nil {
		return statusView{}, err
	}
	return showStatus(p.Name, a.afterCheck(c, p.Subject)), nil
}

type partyView struct {
	statusView
	stated
	Accounts []string `json:"accounts"`
	Case     store.ID `json:"caseId,omitempty" doc:"Its latest case"`
}

func (a *area) party(c *api.Call, in partyID) (out partyView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		p, found := book.FindParty(v, l.Name, in.ID)
		if !found {
			return unknownInPath["parties"]
		}
		facts := personal.Value[screener.Stated](a.Personal.In(v), p.Who.Sealed)
		subject, _ := screening.SubjectOf(v, p.Subject)
		out = partyView{statusView: showStatus(p.Name, book.ScreenedOf(v, p.Subject)), stated: showStated(&facts), Accounts: []string{}, Case: subject.Case}
		for _, id := range p.Accounts {
			out.Accounts = append(out.Accounts, ledger.NameOf(v, id))
		}
		return nil
	})
	return out, err
}
