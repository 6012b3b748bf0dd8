package escrow

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
)

func (a *area) contractRoutes() []api.Route {
	return []api.Route{
		api.Post("/escrow", a.create, api.Spec{
			Summary: "Draw up a contract", Description: "Without a counterparty it is self-held. It is cancelled unless funded within 30 days.",
			Permission: rbac.UseEscrow, Status: http.StatusCreated, Rejections: escrow.Create.Rejects,
			NoDryRun: true, // it would tell the name behind an address, unseen by its owner
		}),
		a.step("fund", "Move the buyer's money into escrow", escrow.Fund, api.RateMoney),
		a.step("release", "Pay the escrowed money to the seller", escrow.Release, api.RateMoney),
		a.step("cancel", "Drop a contract that is not funded", escrow.Cancel, api.RateWrite),
	}
}

// step is the route of a command that needs nothing but the contract.
func (a *area) step(verb, summary string, command fsm.Command[escrow.Subject, escrow.Shown], rate api.Rate) api.Route {
	return api.Post("/escrow/{escrow_id}/"+verb, func(c *api.Call, in contractPath) (Escrow, error) {
		return submit(a, c, command, escrow.Subject{ID: in.ID})
	}, api.Spec{Summary: summary, Permission: rbac.UseEscrow, Rate: rate, Rejections: command.Rejects})
}

type createRequest struct {
	Title       string  `json:"title" mod:"trim" validate:"required,max=140"`
	Description *string `json:"description" validate:"min=1,max=4000"`
	wire.Money
	Counterparty *string `json:"counterparty_email" mod:"mail" validate:"mail" doc:"The confirmed address of another customer"`
	Role         *string `json:"creator_role" validate:"oneof=buyer seller" doc:"buyer by default"`
	Reference    *string `json:"reference" validate:"min=1,max=64"`
}

func (a *area) create(c *api.Call, in createRequest) (Escrow, error) {
	key, err := a.ownKey(c)
	if err != nil {
		return Escrow{}, err
	}
	d := escrow.Draft{Selling: given(in.Role) == string(escrow.Seller), Terms: escrow.Terms{
		Title: key.Seal(in.Title), Description: key.Seal(given(in.Description)), Reference: key.Seal(given(in.Reference)),
		Amount: in.Minor(), Currency: in.Currency,
	}}
	if in.Counterparty != nil {
		if d.Counterparty, err = a.Personal.Hash(c, personal.Mail, *in.Counterparty); err != nil {
			return Escrow{}, err
		}
	}
	return submit(a, c, escrow.Create, d)
}

// given is an optional text, empty when absent.
func given(text *string) string {
	if text == nil {
		return ""
	}
	return *text
}
