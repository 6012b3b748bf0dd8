package compliance

import (
	"cmp"
	"encoding/json/jsontext"
	"net/http"
	"slices"

	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type exchangeRequest struct {
	Transfer    store.ID                  `json:"transfer_id" validate:"omitempty,id"`
	ExternalID  string                    `json:"external_id" validate:"max=100" doc:"The other side's id; a known one names its transfer"`
	Direction   string                    `json:"direction" validate:"omitempty,oneof=outgoing incoming"`
	Asset       string                    `json:"asset" doc:"A currency that has networks"`
	Network     string                    `json:"network" validate:"max=40"`
	Amount      *wire.Amount              `json:"amount" code:"amount_invalid"`
	Originator  *Person                   `json:"originator"`
	Beneficiary *Person                   `json:"beneficiary"`
	VASP        *VASP                     `json:"counterparty_vasp"`
	IVMS101     jsontext.Value            `json:"ivms101,omitzero" validate:"omitempty,object" doc:"A message of IVMS101, of 2020 or 2023, from which both sides and the counterparty VASP are taken"`
	TxID        string                    `json:"txid" validate:"max=128"`
	Status      compliance.TransferStatus `json:"status" validate:"omitempty,oneof=pending accepted rejected" doc:"accepted needs originator and beneficiary"`
	Note        string                    `json:"note" mod:"trim" validate:"max=1000"`
	Version     api.Integer               `json:"version" validate:"min=0" doc:"The latest that the caller has seen; 0 for none"`
}

// Check refuses an asset that does not move on the network.
func (r *exchangeRequest) Check() *api.Violation {
	switch a, _ := asset.Find(r.Asset); {
	case r.Asset == "":
	case !a.Crypto():
		return &api.Violation{Field: "asset", Reason: "must be a cryptocurrency", Code: wire.CurrencyUnsupported.Code}
	case r.Network != "" && !slices.Contains(a.Networks, r.Network):
		return binding.NotOneOf("network", a.Networks)
	}
	return cmp.Or(r.Originator.check("originator"), r.Beneficiary.check("beneficiary"))
}

// seal makes the exchange, but for the amount, the parties and the hash of the external id.
func (r *exchangeRequest) seal(key *secret.Key) compliance.Exchange {
	e := compliance.Exchange{
		Transfer: r.Transfer, Status: r.Status, Facts: compliance.Facts{Direction: r.Direction, Asset: r.Asset, Network: r.Network},
		Particulars: compliance.Particulars{ExternalID: key.Seal(r.ExternalID), TxID: key.Seal(r.TxID), Note: key.Seal(r.Note)},
	}
	if r.Version.Set {
		e.Version = uint64(r.Version.Value) + 1
	}
	return e
}

func (r *exchangeRequest) imports() bool { return len(r.IVMS101) > 0 && r.IVMS101.Kind() != 'n' }

// sealParties gives an exchange the parties that the request names. What an officer types wins over an imported message.
func (r *exchangeRequest) sealParties(key *secret.Key, old parties, e *compliance.Exchange) (now parties, err error) {
	now = old
	now.isOursTyped = now.isOutgoing && r.Originator != nil || !now.isOutgoing && r.Beneficiary != nil
	imports := r.imports()
	if imports {
		err = now.take(r.IVMS101)
		if err != nil {
			return now, err
		}
	}
	if r.Originator != nil {
		now.originator = r.Originator.typedOver(now.originator)
	}
	if r.Beneficiary != nil {
		now.beneficiary = r.Beneficiary.typedOver(now.beneficiary)
	}
	if r.VASP != nil {
		now.vasp = r.VASP.typedOver(now.vasp)
	}
	sealNamed := func(isTyped bool, name string, value any) string {
		if name == "" || !isTyped && !imports {
			return ""
		}
		return personal.SealValue(key, value)
	}
	e.Particulars.Originator = sealNamed(r.Originator != nil, now.originator.Name, now.originator)
	e.Particulars.Beneficiary = sealNamed(r.Beneficiary != nil, now.beneficiary.Name, now.beneficiary)
	e.Particulars.VASP = sealNamed(r.VASP != nil, now.vasp.Name, now.vasp)
	return now, nil
}

type savedTransfer struct{ Transfer }

// StatusCode tells a new transfer from an update.
func (s savedTransfer) StatusCode() int {
	if s.Version == 1 {
		return http.StatusCreated
	}
	return http.StatusOK
}

func (a area) saveTransfer(c *api.Call, in exchangeRequest) (savedTransfer, error) {
	key, err := a.Personal.Of(c, institution)
	if err != nil {
		return savedTransfer{}, err
	}
	e := in.seal(key)
	if in.ExternalID != "" {
		e.Facts.External, err = a.Personal.Hash(c, personal.Facts, "travel rule "+in.ExternalID)
	}
	if err != nil {
		return savedTransfer{}, err
	}
	var chain compliance.OnChain
	err = c.Read(func(v *store.View) error {
		known, _ := e.Named(v)
		chain = known.OnChain(v)
		known.Facts.Direction = cmp.Or(known.Facts.Direction, in.Direction)
		old := partiesOf(v, a.Personal.In(v), &known)
		now, err := in.sealParties(key, old, &e)
		if err != nil {
			return err
		}
		if known.HasLeft(v) && now.extends(&old) {
			e.Extends = known.Version
		}
		if in.Amount == nil {
			return nil
		}
		return setAmount(v, &e, *in.Amount)
	})
	if err != nil {
		return savedTransfer{}, err
	}
	t, err := compliance.SaveTransfer.Submit(c, a.Proposer, e)
	return savedTransfer{ShowTransfer(t, chain, key.Text)}, err
}

// setAmount reads an amount in the asset of an exchange, which an update may leave out.
func setAmount(v *store.View, e *compliance.Exchange, amount wire.Amount) error {
	t, found := e.Named(v)
	currency := cmp.Or(e.Facts.Asset, t.Facts.Asset)
	if !found && e.Transfer != "" {
		return compliance.ErrNoTransfer
	}
	if currency == "" {
		return api.Invalid("asset", "is required")
	}
	var wrong *api.Violation
	if e.Facts.Amount, wrong = amount.In(currency, "amount"); wrong != nil {
		return api.Violated(wrong)
	}
	return nil
}
