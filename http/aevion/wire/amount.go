package wire

import (
	"coffer/http/api"
)

// amounts are the three names that an amount of a request may have. All mean minor
// units; amountKzt also says which currency is meant.
type amounts struct {
	AmountKzt   api.Integer `json:"amountKzt,omitzero" null:"money,unless=amountCents amount" validate:"min=1" doc:"Minor units (tiyin) of a KZT wallet"`
	AmountCents api.Integer `json:"amountCents,omitzero" null:"money,unless=amountKzt amount" validate:"min=1" doc:"Minor units of any currency"`
	Amount      api.Integer `json:"amount,omitzero" null:"money,unless=amountKzt amountCents" validate:"min=1" doc:"Minor units of any currency"`
}

// Amount is the amount of a request under any one of its three names.
type Amount struct{ amounts }

// Check wants exactly one of the names.
func (a *Amount) Check() *api.Violation {
	if a.given() == 0 {
		return &api.Violation{Field: "amount", Reason: "is required"}
	}
	return a.once()
}

// Part is an amount that may be left out, for all that there is.
type Part struct{ amounts }

// Check wants at most one of the names.
func (p *Part) Check() *api.Violation { return p.once() }

func (a *amounts) given() (names int) {
	for _, amount := range [...]api.Integer{a.AmountKzt, a.AmountCents, a.Amount} {
		if amount.Set {
			names++
		}
	}
	return names
}

func (a *amounts) once() *api.Violation {
	if a.given() > 1 {
		return &api.Violation{Field: "amount", Reason: "give only one of amount, amountKzt and amountCents"}
	}
	return nil
}

// Minor is the amount in minor units.
func (a *amounts) Minor() int64 { return a.AmountKzt.Value + a.AmountCents.Value + a.Amount.Value }

// Currency is the one the name of the amount says, empty for any.
func (a *amounts) Currency() string {
	if a.AmountKzt.Set {
		return KZT
	}
	return ""
}

// KZT is the currency whose amounts are called ...Kzt; all others are ...Cents.
const KZT = "KZT"

// Memo is the free text of a payment under either of its names.
type Memo struct {
	Memo        string `json:"memo,omitempty" validate:"max=200" doc:"Free text for both sides"`
	Description string `json:"description,omitempty" validate:"max=200" doc:"The same as memo"`
}

// Text is the text that was given.
func (m *Memo) Text() string {
	if m.Memo != "" {
		return m.Memo
	}
	return m.Description
}
