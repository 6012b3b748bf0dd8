package qmaskcard

import (
	"encoding/json/jsontext"
	"math"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

type chargesRequest struct {
	wire.Page
	MaskID store.ID          `query:"maskId" validate:"omitempty,id"`
	Status mask.ChargeStatus `query:"status" validate:"omitempty,oneof=authorized declined refunded"`
	Role   string            `query:"role" validate:"omitempty,oneof=owner merchant" doc:"merchant lists charges that the caller has made"`
}

type chargeView struct {
	ID               store.ID          `json:"id"`
	MaskID           store.ID          `json:"maskId"`
	AmountCents      ledger.Amount     `json:"amountCents"`
	RefundedCents    ledger.Amount     `json:"refundedCents"`
	Currency         string            `json:"currency"`
	MerchantName     string            `json:"merchantName"`
	MerchantCategory string            `json:"merchantCategory"`
	GeoCountry       *string           `json:"geoCountry"`
	Status           mask.ChargeStatus `json:"status"`
	DeclineReason    *string           `json:"declineReason"`
	RiskScore        int64             `json:"riskScore"`
	RiskRules        []string          `json:"riskRules,omitzero" doc:"The fixed rules that make up the score, for the owner of the mask; absent while a model decides"`
	RiskModel        string            `json:"riskModel,omitzero" doc:"The model that has given the score; absent if the rules have"`
	RiskInputs       []string          `json:"riskInputs,omitzero" doc:"The three inputs that have raised the model's score most, for the owner of the mask"`
	ShadowRisk       *shadowView       `json:"shadowRisk,omitzero" doc:"What a model on trial has said, without effect, for the owner of the mask"`
	Report           *reportView       `json:"report,omitzero" doc:"The owner's report of fraud, for the owner"`
	Flagged          bool              `json:"flagged"`
	PaymentRef       *string           `json:"paymentRef" doc:"For who has charged"`
	LedgerEntryID    *string           `json:"ledgerEntryId"`
	CreatedAt        api.Time          `json:"createdAt"`
}

type shadowView struct {
	Model  string   `json:"model"`
	Score  int64    `json:"score"`
	Inputs []string `json:"inputs"`
}

// chargeOf shows a charge to one of its two sides.
func chargeOf(c *mask.Charge, to store.ID, text func(string) string) chargeView {
	view := chargeView{
		ID: c.ID, MaskID: c.Card, AmountCents: c.Amount, RefundedCents: c.Refunded, Currency: c.Currency,
		MerchantName: text(c.Merchant), MerchantCategory: text(c.Category), GeoCountry: wire.Given(c.Country), Status: c.Status(),
		RiskScore: c.Risk, Flagged: c.Flagged(), LedgerEntryID: wire.Given(c.Entry), CreatedAt: api.Time(c.At),
	}
	if c.Refusal != "" {
		view.DeclineReason = wire.Given(reasonOf(c.Refusal))
	}
	if to == c.By {
		view.PaymentRef = wire.Given(c.Reference)
	}
	if c.Verdict != nil {
		view.RiskModel = c.Verdict.Model
	}
	if to != c.Owner {
		return view
	}
	view.RiskRules = c.Fired
	if c.Verdict != nil {
		view.RiskInputs = c.Verdict.Reasons()
	}
	if c.Shadow != nil {
		view.ShadowRisk = &shadowView{Model: c.Shadow.Model, Score: c.Shadow.Score, Inputs: c.Shadow.Reasons()}
	}
	return view
}

type chargesResponse struct {
	Charges []chargeView `json:"charges"`
	Total   int64        `json:"total"`
	Next    api.Cursor   `json:"nextCursor,omitzero"`
}

// source is the list in which to look.
func (r *chargesRequest) source(v *store.View, who store.ID) mask.List {
	switch _, own := mask.Owned(v, who, r.MaskID); {
	case r.Role == "merchant":
		return mask.ChargesBy(v, who)
	case r.MaskID == "":
		return mask.ChargesOf(v, who)
	case own:
		return mask.ChargesOn(v, r.MaskID)
	}
	return mask.ChargesOn(v, "") // what is not the caller's does not exist
}

func (a *Area) charges(c *api.Call, in chargesRequest) (chargesResponse, error) {
	out := chargesResponse{Charges: []chargeView{}}
	behind, err := in.Behind()
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		people, examined, last := a.Personal.In(v), 0, uint64(0)
		source := in.source(v, user(c))
		out.Total = source.Counts.Of(in.Status)
		for number, charge := range source.Behind(behind) {
			if len(out.Charges) == in.Limit || examined == ledger.MaxExamined {
				out.Next = wire.CursorBehind(last)
				break
			}
			examined, last = examined+1, number
			if (in.Status == "" || in.Status == charge.Status()) && (in.MaskID == "" || in.MaskID == charge.Card) {
				view := chargeOf(&charge, user(c), people.Text)
				if charge.Owner == user(c) {
					view.Report = reportOf(mask.ReportOf(v, charge.ID))
				}
				out.Charges = append(out.Charges, view)
			}
		}
		c.Examined(examined)
		return nil
	})
	return out, err
}

type statsResponse struct {
	Service           string         `json:"service"`
	ActiveMasks       int64          `json:"active_masks"`
	TotalMasks        int64          `json:"total_masks"`
	AuthorizedCharges int64          `json:"authorized_charges" doc:"Those that were refunded later, too"`
	DeclinedCharges   int64          `json:"declined_charges"`
	Spend             jsontext.Value `json:"spend" validate:"object" values:"integer" doc:"Minor units by currency, less refunds"`
	DeclineRate       float64        `json:"decline_rate"`
	MeanRiskScore     float64        `json:"mean_risk_score"`
}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	err = c.Read(func(v *store.View) (err error) {
		s := mask.StatsOf(v, user(c))
		declined, all := s.Charges.Declined, s.Charges.Of("")
		out = statsResponse{
			Service: name, ActiveMasks: s.Active, TotalMasks: s.Cards("", true), AuthorizedCharges: all - declined, DeclinedCharges: declined,
			DeclineRate: share(declined, all, 10_000), MeanRiskScore: share(s.Risk, all, 10),
		}
		spend := wire.Members{}
		for _, sum := range s.Paid {
			spend = append(spend, fsm.Number(sum.Currency, int64(sum.Amount)))
		}
		out.Spend, err = binding.AppendJSON(nil, spend)
		return err
	})
	return out, err
}

// share is a part of a whole, rounded to one part in so many; 0 of nothing.
func share(part, whole int64, precision float64) float64 {
	return math.Round(float64(part)/float64(max(whole, 1))*precision) / precision
}
