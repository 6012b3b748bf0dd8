package custody

import (
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/compliance"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type order struct {
	coin
	Amount      wire.Amount  `json:"amount" validate:"required" code:"amount_invalid" doc:"What arrives, such as 0.25"`
	To          string       `json:"to_address" validate:"required,max=100"`
	Beneficiary *Beneficiary `json:"beneficiary" doc:"Needed where the Travel Rule applies"`
	Note        string       `json:"note" mod:"trim" validate:"max=500"`

	minor ledger.Amount
}

// Check reads the amount in its asset.
func (in *order) Check() (wrong *api.Violation) {
	if wrong = wire.CheckCurrency(in.Asset, "asset"); wrong == nil {
		in.minor, wrong = in.Amount.In(in.Asset, "amount")
	}
	return wrong
}

func (a area) request(c *api.Call, in order) (Withdrawal, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return Withdrawal{}, err
	}
	o, err := a.sealOrder(c, &in, key, store.ID(c.Actor().ID))
	if err != nil {
		return Withdrawal{}, err
	}
	w, err := custody.Request.Submit(c, a.Proposer, o)
	return Viewer{text: key.Text}.Show(w), err
}

func (a area) sealOrder(c *api.Call, in *order, key *secret.Key, owner store.ID) (o custody.Order, err error) {
	o = custody.Order{Terms: custody.Terms{Asset: in.Asset, Network: in.Network, Amount: in.minor, To: in.To, Note: key.Seal(in.Note)}}
	if in.Beneficiary != nil {
		o.Terms.Beneficiary = personal.SealValue(key, in.Beneficiary)
		o.Parties, err = a.parties(c, owner, in.Beneficiary, in.To)
	}
	return o, err
}

// parties are the owner and a beneficiary, for the Travel Rule.
func (a area) parties(c *api.Call, owner store.ID, b *Beneficiary, account string) (p custody.Parties, err error) {
	key, err := a.Personal.Of(c, institution)
	if err != nil {
		return p, err
	}
	p.Beneficiary = personal.SealValue(key, compliance.Person{Name: b.Name, Account: account})
	if b.VASP != nil {
		p.VASP = personal.SealValue(key, compliance.Provider{Name: *b.VASP, Country: b.Country})
	}
	err = c.Read(func(v *store.View) error {
		p.Originator = a.sealCustomer(v, key, owner, store.TimeOf(c.Time()))
		return nil
	})
	return p, err
}

// sealCustomer is our side of a transfer. Without approved KYC it is left to an officer.
func (a area) sealCustomer(v *store.View, key *secret.Key, user store.ID, now store.Time) string {
	if user == "" || !kyc.Approved(v, identity.VirtuOZ, user, now) {
		return ""
	}
	people, k := a.Personal.In(v), kyc.Of(v, identity.VirtuOZ, user)
	p := compliance.Person{Name: people.Text(k.FullName), Account: string(user), Address: wire.Text(people.Text(k.Address))}
	if p.Name == "" { // the account is closed
		return ""
	}
	return personal.SealValue(key, p)
}
