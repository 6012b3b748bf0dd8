package admin

import (
	"cmp"
	"fmt"
	"net/http"

	"coffer/fsm/money"
	"coffer/fsm/product/aevion/risk"
	"coffer/http/api"
	"coffer/store"
)

var riskCodes = api.Codes{
	risk.ErrBadModel.Code: {Status: http.StatusUnprocessableEntity, Message: "The file of the risk model is damaged:"},
	risk.ErrDecides.Code:  {Status: http.StatusConflict, Message: "This risk model is already installed and decides on card charges. To remove it, run coffer risk remove."},
	risk.ErrNoModel.Code:  {Status: http.StatusNotFound, Message: "No such risk model is installed. To see the installed models, run coffer risk status."},
}

func (a *area) riskRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Get("/risk", a.riskStatus, api.Spec{Summary: "The risk models, and what they have scored", Auth: auth}),
		api.Get("/risk/charges", a.riskCharges, api.Spec{Summary: "A page of the scored card charges in one currency, oldest first", Auth: auth}),
		api.Post("/risk/install", a.installModel, api.Spec{Summary: "Install a risk model", Auth: auth, Rejections: risk.Install.Rejects}),
		api.Post("/risk/remove", a.removeModels, api.Spec{Summary: "Remove risk models", Auth: auth, Rejections: risk.Remove.Rejects}),
	}
}

// RiskDays is how many days the status of a model covers.
const RiskDays = 30

// RiskStatus lists the installed models.
type RiskStatus struct {
	Models []RiskModel `json:"models"`
}

// RiskModel is one installed model, with what it has scored in the last RiskDays.
type RiskModel struct {
	ID          string     `json:"id"`
	Currency    string     `json:"currency"`
	Shadow      bool       `json:"shadow"`
	InstalledAt api.Time   `json:"installedAt"`
	From        string     `json:"trainedFrom"`
	Until       string     `json:"trainedUntil"`
	All         RiskCounts `json:"charges"`
	Reported    RiskCounts `json:"reported" doc:"Those of the charges whose report stands"`
}

// RiskCounts counts card charges by the result of their score. Flagged includes the charges that Declined counts.
type RiskCounts struct {
	Scored   int64 `json:"scored"`
	Flagged  int64 `json:"flagged"`
	Declined int64 `json:"declined"`
}

func (a *area) riskStatus(c *api.Call, _ api.Empty) (RiskStatus, error) {
	out := RiskStatus{Models: []RiskModel{}}
	err := c.Read(func(v *store.View) error {
		for _, models := range risk.AllModels(v) {
			for _, installed := range []*risk.Installed{models.Deciding, models.Shadow} {
				if installed == nil {
					continue
				}
				m := &installed.Model
				tally := risk.TallyOf(v, m.ID, store.TimeOf(c.Time()), RiskDays)
				out.Models = append(out.Models, RiskModel{
					ID: m.ID, Currency: m.Currency, Shadow: installed == models.Shadow, InstalledAt: api.Time(installed.At),
					From: m.From, Until: m.Until, All: RiskCounts(tally.All), Reported: RiskCounts(tally.Reported),
				})
			}
		}
		return nil
	})
	return out, err
}

// RiskInstallation is the request that installs a risk model. A shadow model only scores charges, and does not decide on them.
type RiskInstallation struct {
	Model  risk.Model `json:"model"`
	Shadow bool       `json:"shadow"`
}

func (a *area) installModel(c *api.Call, in RiskInstallation) (api.Empty, error) {
	err := checkCardCurrency(in.Model.Currency)
	if err != nil {
		return api.Empty{}, err
	}
	_, err = risk.Install.Submit(c, a.Proposer, risk.Installation(in))
	return api.Empty{}, err
}

// checkCardCurrency rejects an unknown currency code. No card would ever be charged in a misspelt currency, so the mistake
// would go unnoticed.
func checkCardCurrency(code string) error {
	if !money.Known(code) {
		return api.Invalid("currency", "must be an ISO 4217 code, such as USD")
	}
	return nil
}

// RiskRemoval says which models to remove.
type RiskRemoval struct {
	Currency   string `json:"currency,omitempty" validate:"max=16" doc:"Default: all"`
	OnlyShadow bool   `json:"onlyShadow"`
}

func (a *area) removeModels(c *api.Call, in RiskRemoval) (api.Empty, error) {
	_, err := risk.Remove.Submit(c, a.Proposer, risk.Removal(in))
	return api.Empty{}, err
}

func describeInstallation(in risk.Installation) string {
	m := &in.Model
	role := "decide on"
	if in.Shadow {
		role = "score (as a trial, declining nothing)"
	}
	return fmt.Sprintf("let the risk model %s %s card charges in %s; it was trained on the charges from %s until %s, and would have declined %.2f %% of them",
		m.ID, role, m.Currency, m.From, m.Until, 100*float64(m.Declines)/risk.Million)
}

func describeRemoval(in risk.Removal) string {
	return "remove the risk models of " + cmp.Or(in.Currency, "all currencies") + ", so that the built-in fixed rules decide on card charges"
}
