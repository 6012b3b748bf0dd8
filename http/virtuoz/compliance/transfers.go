package compliance

import (
	"cmp"

	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// VASP is the provider on the other side.
type VASP struct {
	Name    string `json:"name" mod:"trim" validate:"required,max=140"`
	Country string `json:"country" validate:"required,iso3166_1_alpha2"`
}

// Provider is a VASP as it is shown: a customer need not name its country.
type Provider struct {
	Name    string  `json:"name"`
	Country *string `json:"country"`
}

// Transfer is a Travel Rule exchange in the clear.
type Transfer struct {
	ID          store.ID                  `json:"transfer_id"`
	ExternalID  *string                   `json:"external_id"`
	Direction   string                    `json:"direction" validate:"oneof=outgoing incoming"`
	Asset       string                    `json:"asset"`
	Network     string                    `json:"network"`
	Amount      string                    `json:"amount"`
	Originator  *Person                   `json:"originator"`
	Beneficiary *Person                   `json:"beneficiary"`
	Stated      *string                   `json:"stated_customer_name,omitzero" doc:"The name that an imported IVMS101 message gives our own customer"`
	VASP        *Provider                 `json:"counterparty_vasp"`
	TxID        *string                   `json:"txid" doc:"What the signer has reported, or else what an officer has entered"`
	To          *string                   `json:"to_address" doc:"That its withdrawal pays, whatever the beneficiary's account says; null without a withdrawal"`
	Status      compliance.TransferStatus `json:"status" validate:"oneof=pending accepted rejected"`
	Note        *string                   `json:"note"`
	USD         *string                   `json:"usd_value" doc:"When it was made; null without a rate"`
	Withdrawal  *string                   `json:"withdrawal_id" doc:"null for a deposit, and for one that an officer has made"`
	Version     uint64                    `json:"version"`
	UpdatedBy   *string                   `json:"updated_by"`
	CreatedAt   api.Time                  `json:"created_at"`
	UpdatedAt   api.Time                  `json:"updated_at"`
}

// ShowTransfer shows a transfer. Text decrypts.
func ShowTransfer(t compliance.Transfer, chain compliance.OnChain, text func(string) string) Transfer {
	f, p := t.Facts, t.Particulars
	shown := Transfer{
		ID: t.ID, ExternalID: wire.Text(text(p.ExternalID)), Direction: f.Direction, Asset: f.Asset, Network: f.Network, Amount: wire.Format(f.Amount, f.Asset),
		Originator: personal.Parse[*Person](text(p.Originator)), Beneficiary: personal.Parse[*Person](text(p.Beneficiary)),
		VASP: personal.Parse[*Provider](text(p.VASP)), TxID: wire.Text(text(cmp.Or(chain.TxID, p.TxID))), To: wire.Text(chain.Address),
		Status: t.Status, Note: wire.Text(text(p.Note)),
		Withdrawal: wire.Text(t.Withdrawal), Version: t.Version, UpdatedBy: wire.Text(t.UpdatedBy), CreatedAt: api.Time(t.CreatedAt), UpdatedAt: api.Time(t.UpdatedAt),
	}
	ours := p.Beneficiary
	if f.Direction == outgoing {
		ours = p.Originator
	}
	shown.Stated = wire.Text(personal.Parse[side](text(ours)).Stated)
	if t.USD != asset.Unrated {
		shown.USD = wire.Text(wire.Format(t.USD, "USD"))
	}
	return shown
}

type transferQuery struct {
	Status compliance.TransferStatus `query:"status" validate:"omitempty,oneof=pending accepted rejected"`
	wire.Page
}

func (a area) transfers(c *api.Call, in transferQuery) (out wire.List[Transfer], err error) {
	err = c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		out = wire.ListOf(compliance.Transfers(v, in.Status, in.Cursor.Store()), in.Page, func(t compliance.Transfer) Transfer {
			return ShowTransfer(t, t.OnChain(v), people.Text)
		})
		return nil
	})
	return out, err
}
