package admin

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/aevion/risk"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

// RiskQuery is the query that selects a page of scored card charges.
type RiskQuery struct {
	Currency string `query:"currency" validate:"required,max=16"`
	From     string `query:"from" validate:"max=10" doc:"The first day, in UTC"`
	Next     int    `query:"next" validate:"min=0" doc:"The member next of the page before"`
}

// RiskCharges is one page of scored card charges. A page may be empty and still have a next page.
type RiskCharges struct {
	Charges []RiskCharge `json:"charges"`
	Next    int64        `json:"next,omitempty"`
}

// RiskCharge is a scored card charge, with the fields that are needed to train a model.
type RiskCharge struct {
	ID       store.ID `json:"id"`
	Time     int64    `json:"time" doc:"Seconds since 1970"`
	Owner    store.ID `json:"owner"`
	Merchant store.ID `json:"merchant,omitempty" doc:"Absent if the owner has charged"`
	Amount   int64    `json:"amount"`
	Fraud    bool     `json:"fraud,omitzero"`
	Declined bool     `json:"declined,omitzero"`
	Rules    int64    `json:"rules,omitempty" doc:"The score of the fixed rules"`
	Inputs   []int64  `json:"inputs,omitempty" doc:"Absent for a charge from before version 4"`
	Model    string   `json:"model,omitempty" doc:"The shadow model, or else the deciding one"`
	Sum      int64    `json:"sum,omitempty" doc:"Of that model"`

	DeclinedBy string `json:"declinedBy,omitempty" doc:"For a declined charge: model, rules or funds"`
}

// The causes for which a scored charge is declined.
const (
	DeclinedByModel = "model"
	DeclinedByRules = "rules"
	DeclinedByFunds = "funds"
)

func (a *area) riskCharges(c *api.Call, in RiskQuery) (RiskCharges, error) {
	out := RiskCharges{Charges: []RiskCharge{}}
	var from ledger.Day
	wrong := books.ReadDay("from", in.From, &from)
	if wrong != nil {
		return out, api.Violated(wrong)
	}
	err := checkCardCurrency(in.Currency)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		first := uint64(in.Next)
		if first == 0 {
			first = mask.FirstChargeAt(v, store.Time(int64(from)*store.Day))
		}
		for number, charge := range mask.ChargesFrom(v, first) {
			if number-first == ledger.MaxExamined {
				out.Next = int64(number)
				break
			}
			if charge.Currency == in.Currency && charge.WasScored() {
				out.Charges = append(out.Charges, riskChargeOf(v, &charge))
			}
		}
		return nil
	})
	return out, err
}

func riskChargeOf(v *store.View, c *mask.Charge) RiskCharge {
	shown := RiskCharge{
		ID: c.ID, Time: risk.Seconds(c.At), Owner: c.Owner, Merchant: c.MerchantAccount(), Amount: int64(c.Amount),
		Fraud: mask.ReportOf(v, c.ID).Stands(), Declined: c.Refusal != "", Rules: c.Risk, Inputs: c.Inputs,
		DeclinedBy: declinedBy(c),
	}
	if c.Verdict != nil {
		shown.Rules = c.RulesRisk
	}
	verdict := cmp.Or(c.Shadow, c.Verdict)
	if verdict != nil {
		shown.Model = verdict.Model
		shown.Sum = verdict.Sum
	}
	return shown
}

func declinedBy(c *mask.Charge) string {
	switch {
	case c.Refusal == "":
		return ""
	case c.Refusal == mask.ErrNoFunds.Code:
		return DeclinedByFunds
	case c.Verdict == nil:
		return DeclinedByRules
	}
	return DeclinedByModel
}
